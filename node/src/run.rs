//! A running node: everything is opened, recovered and wired, in the order of the pipeline, and closed in order.

mod drivers;
mod promises;
mod reload;
mod signals;
mod startup_log;
mod stores;
mod wiring;

use crate::inspection::Answering;
use crate::sync::state_sync;
use crate::systemd;
use crate::tasks::peer_admission::{self, Advertising};
use futures::StreamExt;
use futures::future::LocalBoxFuture;
use signals::Signals;
use std::sync::Arc;
use stores::Stores;
use syndic_api::Listeners;
use syndic_api::access::Access;
use syndic_api::inspection::Inspector;
use syndic_node_core::chain::members;
use syndic_node_core::config::Config;
use syndic_node_core::keys::identity::Identity;
pub use syndic_node_core::keys::identity::read_genesis;
use syndic_node_core::keys::node_key_rotation::OwnKey;
pub use syndic_node_core::process::run_error::RunError;
use syndic_node_core::process::run_error::said;
use syndic_node_core::process::status::StatusBoard;
use syndic_node_core::process::supervisor::Supervisor;
use syndic_node_core::process::{clock, fd_limit, host};
use syndic_types::signature::backend;
use tokio::sync::watch;
use wiring::wire;

/// So many institutions more than the genesis has may run nodes before this one has to be started again, if the system grants
/// it few connections.
const ADMITTED_MAX: usize = 16;
/// How a node ended that met no fault after which it must not go on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Ended {
    /// It was told to.
    Stopped,
    /// The disk, which refused to serve, serves again: start the node again.
    ToStartAgain,
}

/// Runs a node until it is told to stop (SIGTERM or SIGINT) or must. Its clients are served on `api_workers`.
///
/// # Errors
/// It can't start, or it met a fault after which it must not go on.
pub async fn run(config: Config, api_workers: &tokio::runtime::Handle) -> Result<Ended, RunError> {
    backend::on_disabled(
        |backend| tracing::error!(%backend, "the signature backend disagreed with dalek and was disabled"),
    );
    // A program may have built a configuration without this setting.
    if let Ok(selected) = config.signature_backend() {
        backend::select(selected).map_err(said)?;
    }
    tracing::info!(backend = %backend::current(), "signature backend selected");
    let reloads = signals::reloads().map_err(said)?;
    run_with(config, api_workers.clone(), signals::stops().map_err(said)?, reloads).await
}

/// Runs a node on the calling thread's `VirtualHost` and runtime, with streams in place of signals. Internal to Syndic's
/// crates.
#[doc(hidden)]
pub fn run_virtual(
    config: Config,
    stops: Signals,
    reloads: Signals,
) -> LocalBoxFuture<'static, Result<Ended, RunError>> {
    crate::logging::start_for_virtual_hosts();
    set_clock(&config);
    Box::pin(run_with(config, tokio::runtime::Handle::current(), stops, reloads))
}

/// Applies the configuration's `chain_time` and `clock_jumps`.
pub(crate) fn set_clock(config: &Config) {
    config.chain_time.into_iter().for_each(clock::follow);
    if !config.follows_clock_jumps {
        clock::trust();
    }
}

async fn run_with(
    config: Config,
    api_workers: tokio::runtime::Handle,
    mut stops: Signals,
    mut reloads: Signals,
) -> Result<Ended, RunError> {
    let watchdog = systemd::Watchdog::start();
    let identity = Identity::read(&config)?;
    let access = Arc::new(Access::open_for(&config)?.with_unsealer(crate::sealing_keys::unsealer(&config)?));
    access.load_names(&config)?;
    let connections = machines_max(identity.genesis.institutions.len(), &config);
    fd_limit::prepare(Listeners::handles_max(&config.access), connections).map_err(said)?;
    let inspector = Arc::new(Inspector::default());
    let _answering = Answering::start(&config.data, inspector.clone());
    let was_reloaded = tokio::select! {
        joined = state_sync::join(&config, &identity, (&access, &inspector), &mut reloads) => joined?,
        // The next start continues an interrupted state sync, as after a crash.
        () = signals::stop_requested(&mut stops) => return Ok(Ended::Stopped),
    };
    // The running node takes over the settings that were reloaded during state sync.
    let reloads = futures::stream::iter(was_reloaded.then_some(())).chain(reloads).boxed();
    let stores = Stores::open(&config, &identity)?;
    let listeners = Listeners::bind(&access).await.inspect_err(|_| stores.close_unused())?;
    let own_key = OwnKey::of(&config, &identity, stores.members.node_key_of(&config.institution))
        .inspect_err(|_| stores.close_unused())?;
    if let Some(key) = own_key.link_key().or(config.is_replica().then(|| identity.node_key.public())) {
        access.set_machine_key(key);
    }
    stores.members.standbys().configure(&config);
    let named = members::named_keys(&config, identity.set.chain(), stores.chain.head().height);
    let named_keys = members::unknown_keys(&stores.chain, &named).inspect_err(|_| stores.close_unused())?;
    let (list, epoch) = (stores.members.present(), stores.epochs.present());
    let allowed = if config.is_replica() {
        Vec::new()
    } else {
        members::allowed(&list, &epoch, &config.institution, &config.peers, &named_keys)
    };
    let (network, events) = host::start_network(own_key.network(allowed)).await.map_err(|error| {
        stores.close_unused();
        said(error)
    })?;
    // Before the slow wiring: a replica that is turned away backs off, and the log would call its key unlisted.
    network.set_replicas(config.replicas());
    let board = Arc::new(StatusBoard::default());
    let (stopper, stopping) = Supervisor::new(board.clone());
    tokio::spawn(stop_on_signal(stops, StopOnDrop(stopper.clone())));
    let running = wire(&config, identity, stores, network.clone(), events, board.clone(), &stopper, stopping.clone())?;
    let (peers, reloaded_peers) = watch::channel((config.peers.clone(), named_keys, Advertising::of(&config)));
    if !config.is_replica() {
        tokio::spawn(peer_admission::admit(running.shared.clone(), own_key, reloaded_peers));
    }
    let reloader = reload::Reloader { started_with: config.clone(), shared: running.shared.clone(), access, peers };
    tokio::spawn(reloader.on(reloads));
    for endpoint in config
        .access
        .api
        .iter()
        .skip(1)
        .chain(&config.access.grpc)
        .chain(&config.access.metrics)
        .chain(config.access.public.iter().map(|public| &public.endpoint))
    {
        tracing::info!("also listening on {endpoint}");
    }
    watchdog.follow(&running.shared);
    systemd::ready("running");
    tracing::info!(api = %config.api, listen = %config.listen, institution = %config.institution, chain = %running.shared.chain, "running");
    let served = listeners.inspected_by(inspector).serve(&api_workers, running.shared.clone(), stopping.clone()).await;
    if let Err(error) = served {
        stopper.fail(format!("the API server stopped: {error}"));
    }
    let closed = running.end(&network).await;
    match board.fault() {
        Some(fault) if !fault.is_passing => Err(RunError::Said(fault.report)),
        Some(_) if stopper.starts_again() => Ok(Ended::ToStartAgain),
        // Told to stop while it rested: there is nothing to close, the next start recovers.
        Some(_) => Ok(Ended::Stopped),
        None if stopper.starts_again() => closed.map(|()| Ended::ToStartAgain),
        None => closed.map(|()| Ended::Stopped),
    }
}

/// How many machines can be connected at once. Every institution can have a second one.
fn machines_max(founders: usize, config: &Config) -> usize {
    2 * (founders + ADMITTED_MAX) + config.replicas().len() + config.upstreams().len()
}

/// Stops the node's threads when it is dropped: after a signal, or with the runtime.
struct StopOnDrop(Supervisor);

impl Drop for StopOnDrop {
    fn drop(&mut self) {
        self.0.stop();
    }
}

async fn stop_on_signal(mut stops: Signals, _node: StopOnDrop) {
    signals::stop_requested(&mut stops).await;
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_node_core::testing::{found, key};

    #[test]
    fn the_file_budget_covers_second_machines_and_replicas() {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let file = directory.path().join("AB/node.toml");
        let text = format!("replicas = \"{}\"\n{}", key(77).public(), std::fs::read_to_string(&file).unwrap());
        assert_eq!(machines_max(100, &Config::parse(&file, &text).unwrap()), 2 * (100 + ADMITTED_MAX) + 1);
    }
}

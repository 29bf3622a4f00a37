//! A running node: everything is opened, recovered and wired here, in the order of the pipeline, and closed in order.

mod reload;
mod startup_log;

use crate::steps::consensus::restart;
use crate::steps::consensus::{EVENTS_MAX, Event, Host, Wiring};
use crate::steps::execute::{Executor, Speculation};
use crate::steps::fetch::{Fetcher, WANTED_MAX};
use crate::steps::persist::{BatchWriter, KEEP_QUEUE_MAX};
use crate::steps::seal::Sealer;
use crate::steps::serve::OpenBlocks;
use crate::sync::divergence;
use crate::sync::{resync, state_sync};
use crate::tasks::{backup, batch_gc, disk_monitor, duties, pruning};
use crate::tasks::{expiry, peer_admission};
use crate::{pipeline, systemd};
use std::sync::Arc;
use std::time::Duration;
use syndic_api::Listeners;
use syndic_api::access::Access;
use syndic_consensus::agreement::Recovered;
use syndic_network::{Network, NetworkEvents, NetworkHandle};
use syndic_node_core::chain::disaster_recovery::Recoveries;
use syndic_node_core::chain::epochs::{self, EpochInForce, Epochs};
use syndic_node_core::chain::expiry_index::ExpiryIndex;
use syndic_node_core::chain::members::{self, Members};
use syndic_node_core::chain::snapshots::Snapshots;
use syndic_node_core::chain::voter::Voter;
use syndic_node_core::config::Config;
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::{health, protocol};
pub use syndic_node_core::keys::identity::read_genesis;
use syndic_node_core::keys::identity::{Identity, open_genesis};
use syndic_node_core::keys::next_vote_key::NextKey;
use syndic_node_core::keys::node_key_rotation::OwnKey;
use syndic_node_core::mempool::author_quota::AuthorQuota;
use syndic_node_core::mempool::batch_cache::BatchCache;
use syndic_node_core::mempool::in_flight::InFlight;
use syndic_node_core::mempool::submit::StateAndWork;
use syndic_node_core::mempool::waiters::Waiters;
use syndic_node_core::process::alarm::Alarm;
pub use syndic_node_core::process::run_error::RunError;
use syndic_node_core::process::run_error::said;
use syndic_node_core::process::status::StatusBoard;
use syndic_node_core::process::supervisor::Supervisor;
use syndic_node_core::process::{clock, entropy, fd_limit};
use syndic_storage::{BatchStore, ChainStart, ChainStore, JournalContent, VoteJournal};
use syndic_types::institution::InstitutionCode;
use syndic_types::message::{Message, NodeStatus};
use syndic_types::numbers::Epoch;
use syndic_types::signature::PublicKey;
use tokio::sync::{mpsc, watch};

/// How often a node tells its peers where it is.
const STATUS_EVERY: Duration = Duration::from_secs(1);
/// So many institutions more than the genesis has may run nodes before this one has to be started again, if the system grants
/// it few connections.
const ADMITTED_MAX: usize = 16;
/// How long the threads get to end.
const END_PATIENCE: Duration = Duration::from_secs(20);

/// The stores of a node.
struct Stores {
    chain: Arc<ChainStore>,
    batches: Arc<BatchStore>,
    journal: Option<(VoteJournal, JournalContent)>,
    next_key: Arc<NextKey>,
    epochs: Arc<Epochs>,
    /// How the consortium went on where a quorum was lost.
    recoveries: Recoveries,
    members: Arc<Members>,
    /// Whether the last process ended without closing the chain.
    has_crashed: bool,
}

impl Stores {
    fn open(config: &Config, identity: &Identity) -> Result<Self, RunError> {
        let chain_id = identity.set.chain();
        // Where there is no room even opening fails, half way.
        disk_monitor::check_room(&config.data).map_err(said)?;
        // Checked before anything is bound to its chain for good.
        let founding = if ChainStore::is_there(&config.data)? { None } else { Some(read_genesis(config)?) };
        // The journal is read first: nothing below contradicts it. Whoever is no validator yet may be elected.
        VoteJournal::finish_succession(&config.data).map_err(said)?;
        let may_vote = identity.me.is_some() || VoteJournal::is_expected(&config.data);
        let journal = if may_vote && !config.observe {
            Some(VoteJournal::open(&config.data, chain_id).map_err(said)?)
        } else {
            None
        };
        let (chain, start) = ChainStore::open_with_cache(&config.data, chain_id, config.state_cache, || {
            founding.map_or_else(|| read_genesis(config), Ok)
        })?;
        let chain = chain.with_runs_of(config.table_every);
        let has_executed = crate::run::startup_log::report(&chain, &start)?;
        let (batches, is_new) = BatchStore::open_or_begin(&config.data, chain_id).map_err(said)?;
        if is_new && has_executed {
            tracing::warn!(
                "the batches of earlier blocks are missing: this node cannot serve them to peers or show their \
                 transactions"
            );
        }
        let has_crashed = matches!(start, ChainStart::Resumed { clean: false, .. });
        let recoveries = Recoveries::read(&config.data, chain_id).map_err(said)?;
        let hold_to_recoveries = || match &journal {
            Some((journal, _)) => {
                recoveries.hold_to(&config.data, journal, |epoch| Ok(chain.epoch(epoch)?.is_some())).map_err(said)
            }
            None => Ok(()),
        };
        hold_to_recoveries()?;
        let recovered = recoveries.in_force(&chain).map_err(said)?;
        // One may have come into force just now.
        hold_to_recoveries()?;
        let in_force = recovered.map_or_else(|| epochs::resume(&chain, &identity.terms), Ok)?;
        let next_key = Arc::new(NextKey::new(config.data.clone(), chain_id));
        let journal = match journal {
            Some((present, content)) => {
                // The process may have ended between the election and the epoch.
                let (journal, next) = next_key.take_over(present, &in_force.set, &chain, None).map_err(said)?;
                Some((journal, next.unwrap_or(content)))
            }
            None => None,
        };
        let epochs = Arc::new(Epochs::new(in_force));
        protocol::check(&epochs.present().terms, config.protocol).map_err(said)?;
        let members = Arc::new(Members::read(&chain)?);
        members.check_journal(config, journal.is_some()).map_err(said)?;
        let (chain, batches) = (Arc::new(chain), Arc::new(batches));
        Ok(Self { chain, batches, journal, next_key, epochs, recoveries, members, has_crashed })
    }
}

impl Stores {
    /// Nothing was done with them: the next start must not take this for a crash, unless the last one was.
    fn close_unused(&self) {
        if !self.has_crashed
            && let Err(error) = self.chain.close()
        {
            tracing::warn!("{error}");
        }
    }
}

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
    // Once SIGHUP is registered, it no longer ends the process. One that comes during the start is acted on afterwards.
    let hangups = tokio::signal::unix::signal(tokio::signal::unix::SignalKind::hangup()).map_err(said)?;
    let watchdog = systemd::Watchdog::start();
    let identity = Identity::read(&config)?;
    let access = Arc::new(Access::open(&config.access)?);
    access.load_names(&config)?;
    fd_limit::prepare(Listeners::handles_max(&config.access), identity.genesis.institutions.len() + ADMITTED_MAX)
        .map_err(said)?;
    state_sync::join(&config, &identity, &access).await?;
    let stores = Stores::open(&config, &identity)?;
    let listeners = Listeners::bind(&access).await.inspect_err(|_| stores.close_unused())?;
    let own_key = OwnKey::new(&config, &identity, stores.members.node_key_of(&config.institution));
    let named = members::named_keys(&config, identity.set.chain(), stores.chain.head().height);
    let named_keys = members::unknown_keys(&stores.chain, &named).inspect_err(|_| stores.close_unused())?;
    let (list, epoch) = (stores.members.present(), stores.epochs.present());
    let allowed = members::allowed(&list, &epoch, &config.institution, &config.peers, &named_keys);
    let (network, events) = Network::start(own_key.network(allowed)).await.map_err(|error| {
        stores.close_unused();
        said(error)
    })?;
    let board = Arc::new(StatusBoard::default());
    let (stopper, stopping) = Supervisor::new(board.clone());
    tokio::spawn(stop_on_signal(stopper.clone()));
    let running = wire(&config, identity, stores, network.clone(), events, board.clone(), &stopper, stopping.clone())?;
    let (peers, reloaded_peers) = watch::channel((config.peers.clone(), named_keys));
    tokio::spawn(peer_admission::admit(running.shared.clone(), own_key, reloaded_peers));
    let reloader = reload::Reloader { started_with: config.clone(), shared: running.shared.clone(), access, peers };
    tokio::spawn(reloader.on(hangups));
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
    let served = listeners.serve(api_workers, running.shared.clone(), stopping.clone()).await;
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

async fn stop_on_signal(stopper: Supervisor) {
    use tokio::signal::unix::{SignalKind, signal};
    let (Ok(mut terminate), Ok(mut interrupt)) = (signal(SignalKind::terminate()), signal(SignalKind::interrupt()))
    else {
        tracing::error!("cannot install signal handlers: stop this node with SIGKILL, which is safe");
        return;
    };
    tokio::select! {
        _ = terminate.recv() => {}
        _ = interrupt.recv() => {}
    }
    tracing::info!("stopping");
    systemd::stopping();
    stopper.stop();
}

/// What has to be ended.
struct Running {
    shared: Arc<NodeContext>,
    events: std::sync::mpsc::SyncSender<Event>,
    threads: Vec<std::thread::JoinHandle<()>>,
}

#[expect(clippy::too_many_arguments, reason = "the one place where everything comes together")]
fn wire(
    config: &Config,
    identity: Identity,
    stores: Stores,
    network: NetworkHandle,
    incoming: NetworkEvents,
    board: Arc<StatusBoard>,
    stopper: &Supervisor,
    stopping: watch::Receiver<bool>,
) -> Result<Running, RunError> {
    let chain = identity.set.chain();
    let (events, event_queue) = std::sync::mpsc::sync_channel(EVENTS_MAX);
    let (blocks, block_queue) = std::sync::mpsc::channel();
    let (keep, keep_queue) = mpsc::channel(KEEP_QUEUE_MAX);
    let (wanted, wanted_queue) = mpsc::channel(WANTED_MAX);
    let (executed, executed_height) = watch::channel(stores.chain.head().height.get());
    let (cache, waiters) = (Arc::new(BatchCache::default()), Arc::new(Waiters::default()));
    let open: OpenBlocks = Arc::default();
    let arriving = Arc::new(InFlight::default());

    let outstanding: Arc<AuthorQuota> = Arc::default();
    let (epochs, members) = (stores.epochs, stores.members);
    let view = StateAndWork {
        store: stores.chain.clone(),
        executed: executed_height.clone(),
        cache: cache.clone(),
        board: board.clone(),
        own: config.institution,
        members: members.clone(),
        node_keys: identity.node_keys.clone(),
        outstanding: outstanding.clone(),
        epochs: epochs.clone(),
    };
    let (submitter, waiting) = pipeline::submit(chain, view);
    if stores.has_crashed {
        submitter.expect_lost_blocks();
    }
    if let Err(error) = submitter.references().reload(&stores.chain, &stores.batches) {
        tracing::warn!("the references of recent transactions could not be read: {error}");
    }
    let snapshots = Arc::new(Snapshots::open(&config.data, Duration::from_secs(config.snapshot_every), &stores.chain));
    let shared = Arc::new(NodeContext {
        institution: config.institution,
        chain,
        genesis: identity.genesis,
        genesis_file: Arc::new(open_genesis(config)?),
        epochs: epochs.clone(),
        members: members.clone(),
        protocol: config.protocol,
        ready: config.ready,
        data: config.data.clone(),
        vote_key: stores.journal.as_ref().map(|(journal, _)| journal.vote_key().public()),
        known: Arc::default(),
        store: stores.chain.clone(),
        snapshots: snapshots.clone(),
        batches: stores.batches.clone(),
        arriving: arriving.clone(),
        network: network.clone(),
        submitter: submitter.clone(),
        waiters: waiters.clone(),
        reservations: Arc::new(ExpiryIndex::within(config.state_cache)),
        outstanding: outstanding.clone(),
        board: board.clone(),
        executed: executed_height,
        stopping: stopping.clone(),
    });
    let (alarm, alarmed) = Alarm::new(stopper.clone());
    alarm.look_back(&shared.store)?;
    tokio::spawn(divergence::report(shared.clone(), stopper.clone(), alarmed));
    let (voter, journal, recovered) = read_promises(&shared, stores.journal, stores.recoveries.signs_from())?;
    if let Some(vote_key) = voter.vote_key() {
        tokio::spawn(duties::run(shared.clone(), vote_key.clone(), stores.next_key.clone()));
    }
    let wiring = Wiring {
        next_key: stores.next_key,
        executor: blocks,
        fetcher: wanted.clone(),
        open: Arc::clone(&open),
        stopper: stopper.clone(),
        alarm,
    };
    let (host, first) = Host::start(&shared, wiring, (voter, journal), recovered);
    let overdue = shared.reservations.clone();
    tokio::spawn(expiry::refill(shared.clone()));
    tokio::spawn(expiry::run(shared.clone(), overdue.clone(), identity.node_key));
    let sealer = Sealer {
        chain,
        epochs: epochs.clone(),
        author: config.institution,
        members: members.clone(),
        node_keys: identity.node_keys,
        keep: keep.clone(),
        pending: submitter.pending(),
        board: board.clone(),
    };
    let keeper = BatchWriter {
        store: stores.batches.clone(),
        arriving,
        cache: cache.clone(),
        outstanding: outstanding.clone(),
        references: submitter.references(),
        agreement: events.clone(),
        network: network.clone(),
        runtime: tokio::runtime::Handle::current(),
        board: board.clone(),
    };
    let executor = Executor {
        store: stores.chain,
        epochs,
        members,
        snapshots,
        overdue,
        ahead: Speculation::default(),
        recoveries: stores.recoveries.clone(),
        turns: None,
        batches: stores.batches,
        cache,
        outstanding,
        agreement: events.clone(),
        fetcher: wanted.clone(),
        waiters,
        pending: submitter.pending(),
        executed,
        board,
        stopping,
    };
    let fetcher = Fetcher::new(shared.clone(), keep.clone(), events.clone(), stores.recoveries);

    pipeline::seal(sealer, waiting, stopper);
    pipeline::gossip(shared.clone(), incoming.batches, keep, stopper);
    let threads = vec![
        pipeline::keep(keeper, keep_queue, stopper).map_err(said)?,
        pipeline::listen(shared.clone(), incoming.messages, events.clone(), wanted, stopper).map_err(said)?,
        pipeline::agree(host, first, event_queue, stopper).map_err(said)?,
        pipeline::execute(executor, block_queue, stopper).map_err(said)?,
    ];
    pipeline::greet(incoming.changes, events.clone(), stopper);
    pipeline::fetch(fetcher, wanted_queue, stopper);
    pipeline::serve(shared.clone(), open, incoming.requests, stopper);
    tokio::spawn(tell_status(shared.clone()));
    health::start(shared.clone(), stopper);
    tokio::spawn(protocol::watch(shared.clone()));
    tokio::spawn(disk_monitor::watch(shared.clone(), stopper.clone()));
    tokio::spawn(batch_gc::remove(shared.clone(), stopper.clone()));
    tokio::spawn(backup::watch(shared.clone()));
    pruning::warning(config, &identity.terms.parameters).inspect(|warning| tracing::warn!("{warning}"));
    tokio::spawn(pruning::prune(shared.clone(), stopper.clone(), config.keep));
    tokio::spawn(resync::watch(shared.clone(), stopper.clone(), config.clone(), identity.terms));
    Ok(Running { shared, events, threads })
}

fn read_promises(
    shared: &NodeContext,
    journal: Option<(VoteJournal, JournalContent)>,
    signs_from: Epoch,
) -> Result<(Voter, Option<VoteJournal>, Recovered), RunError> {
    let (journal, content) = journal.unzip();
    let epoch = shared.epoch();
    let vote_key = journal.as_ref().map(|journal| journal.vote_key().clone());
    if let Some(vote_key) = &vote_key {
        check_vote_key(shared, &epoch, vote_key.public())?;
    }
    let start_counter = content.as_ref().map_or(0, JournalContent::starts);
    let recovered =
        restart::recover(&shared.genesis, &epoch.set, &shared.store, &shared.batches, content).map_err(said)?;
    tracing::info!(
        epoch = epoch.terms.epoch().get(),
        start = start_counter,
        promises = recovered.promises.len(),
        certificates = recovered.certificates.len(),
        batches = recovered.batches.len(),
        "loaded the vote journal and the batches"
    );
    if let Some(attested) = &recovered.attested {
        let height = attested.attestation.height.get();
        shared.board.attested.store(height, std::sync::atomic::Ordering::Release);
    }
    let voter = Voter::new(vote_key, (start_counter, entropy::bytes().map_err(said)?), signs_from);
    Ok((voter, journal, recovered))
}

/// A journal of another institution's is one of another node: files were mixed up. A key that nobody has registered is new.
fn check_vote_key(shared: &NodeContext, epoch: &EpochInForce, vote_key: PublicKey) -> Result<(), RunError> {
    let members = shared.members.present();
    // Anybody can register any key. It is another institution's only once its node has signed with it.
    let proved = members.iter().filter(|(code, member)| **code == shared.institution || member.ready.is_some());
    let registered = proved.filter_map(|(code, member)| Some((*code, member.candidate?.vote_key)));
    let sitting = epoch.set.validators().iter().map(|validator| (validator.institution, validator.vote_key));
    let owners: Vec<InstitutionCode> =
        registered.chain(sitting).filter(|(_, key)| *key == vote_key).map(|(code, _)| code).collect();
    match owners.first() {
        _ if owners.contains(&shared.institution) => Ok(()),
        Some(owner) => Err(RunError::Contradiction(format!(
            "{}: the vote journal belongs to {owner} (vote key {vote_key}), but this is the node of {}; put this \
             node's own journal back, and never use an older copy of it",
            shared.data.display(),
            shared.institution
        ))),
        None => {
            tracing::warn!(
                %vote_key,
                "this node's vote key is not registered: the node follows the chain, but cannot be elected until its \
                 institution is admitted with this key or its operator registers it: syndic institution stand {} \
                 --file institution.json",
                shared.institution
            );
            Ok(())
        }
    }
}

async fn tell_status(shared: Arc<NodeContext>) {
    let mut tick = tokio::time::interval(STATUS_EVERY);
    let mut stopping = shared.stopping.clone();
    loop {
        tokio::select! {
            _ = tick.tick() => {}
            _ = stopping.changed() => return,
        }
        let Some(report) = shared.board.agreement() else { continue };
        let status =
            NodeStatus { epoch: report.epoch, view: report.view, height: report.final_height, clock: clock::now() };
        shared.network.send_all(&Message::Status(status));
    }
}

impl Running {
    /// Ends agreement first, so that nothing more is promised, then the network, then execution; closes the stores.
    async fn end(self, network: &NetworkHandle) -> Result<(), RunError> {
        let Self { shared, events, threads } = self;
        let (store, batches, snapshots) = (shared.store.clone(), shared.batches.clone(), shared.snapshots.clone());
        drop(shared);
        let _ = tokio::task::spawn_blocking(move || events.send(Event::Stop).is_ok()).await;
        network.shutdown().await;
        let ended = tokio::task::spawn_blocking(move || {
            threads.into_iter().for_each(|thread| drop(thread.join()));
            snapshots.end();
        });
        if tokio::time::timeout(END_PATIENCE, ended).await.is_err() {
            tracing::warn!(
                "a thread did not stop in time; shutting down without it, which loses no signed votes or finalized \
                 blocks"
            );
        }
        // So that the next start finds no logs to read.
        store.close().and_then(|()| batches.close()).map_err(said)
    }
}

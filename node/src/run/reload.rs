//! SIGHUP: the node reads its peers, replicas, backfill target, log level, certificates, credentials and customer names
//! again. If a file is invalid, it keeps what it had, and its status warns until a reload succeeds.

use super::signals::Signals;
use crate::logging;
use crate::sync::backfill;
use crate::tasks::peer_admission::Advertising;
use futures::StreamExt;
use std::sync::Arc;
use std::time::Duration;
use syndic_api::access::Access;
use syndic_node_core::chain::members::{self, Addresses, NamedKeys};
use syndic_node_core::config::Config;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::host;
use syndic_node_core::process::run_error::{RunError, said};
use tokio::sync::watch;

/// The keys that take effect without a restart.
const RELOADED: &[&str] = &[
    "advertise",
    "backfill",
    "customer_names",
    "dial_published",
    "peers",
    "standby_peers",
    "replicas",
    "upstream",
    "log_level",
    "tls_certificate",
    "tls_key",
    "tls_client_ca",
    "public_tls_certificate",
    "public_tls_key",
];

/// Certificates expire and files get damaged without a signal.
const REVIEW_EVERY: Duration = Duration::from_secs(1);

pub(super) struct Reloader {
    pub(super) started_with: Config,
    pub(super) shared: Arc<NodeContext>,
    pub(super) access: Arc<Access>,
    pub(super) peers: watch::Sender<(Addresses, NamedKeys, Advertising)>,
}

impl Reloader {
    pub(super) async fn on(self, mut hangups: Signals) {
        let (mut stopping, this) = (self.shared.stopping.clone(), Arc::new(self));
        let mut pending: Option<String> = None;
        loop {
            let access = this.access.clone();
            if let Ok(mut warnings) = host::blocking(move || access.warnings()).await {
                warnings.extend(pending.clone().map(|text| ("restart".to_owned(), text)));
                this.shared.board.post_access_warnings(warnings);
            }
            tokio::select! {
                Some(()) = hangups.next() => {}
                () = tokio::time::sleep(REVIEW_EVERY) => continue,
                _ = stopping.wait_for(|stops| *stops) => return,
            }
            let reloader = this.clone();
            let reloaded = host::blocking(move || reloader.reload()).await.unwrap_or_else(|error| Err(said(error)));
            this.access.note_reload_fault(reloaded.as_ref().err().map(ToString::to_string));
            match reloaded {
                Ok(keys) => {
                    pending = (!keys.is_empty())
                        .then(|| format!("changed settings take effect only after a restart: {}", keys.join(", ")));
                }
                Err(error) => tracing::error!("the reload failed, and the node keeps its previous settings: {error}"),
            }
        }
    }

    /// Returns the changed keys that await a restart.
    fn reload(&self) -> Result<Vec<&'static str>, RunError> {
        let (config, store) = (self.started_with.reload().map_err(said)?, &self.shared.store);
        // First, so that removing a replica never waits for a certificate.
        crate::replica::reload(&self.shared.network, &config);
        let named_keys =
            members::unknown_keys(store, &members::named_keys(&config, self.shared.chain, store.head().height))?;
        self.access.reload(&config.access)?;
        self.shared.members.standbys().configure(&config);
        self.peers.send_replace((config.peers.clone(), named_keys, Advertising::of(&config)));
        logging::set_level(config.log_level);
        backfill::configure(&self.shared, &config, self.started_with.keep);
        // Last, so that a faulty export of names does not hold up a renewed certificate.
        self.access.load_names(&config)?;
        tracing::info!("reloaded the peers, log level, certificates and credentials");
        let keys = awaiting_restart(&self.started_with, &config);
        for key in &keys {
            tracing::warn!("the new value of `{key}` takes effect only after a restart");
        }
        Ok(keys)
    }
}

fn awaiting_restart(started_with: &Config, config: &Config) -> Vec<&'static str> {
    let changes_role = started_with.is_replica() != config.is_replica();
    let mut keys = Vec::new();
    for ((key, before, _), (_, now, _)) in started_with.effective.iter().zip(&config.effective) {
        if before != now && (!RELOADED.contains(key) || (changes_role && *key == "upstream")) {
            keys.push(*key);
        }
    }
    keys
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;
    use syndic_node_core::testing::key;

    #[test]
    fn a_new_role_awaits_a_restart_and_a_new_upstream_does_not() {
        let parse =
            |text: &str| Config::parse(Path::new("node.toml"), &format!("institution = \"AB\"\n{text}")).unwrap();
        let replica = |port: u16| parse(&format!("upstream = \"{}@a:{port}\"", key(1).public()));
        assert!(awaiting_restart(&replica(1), &replica(2)).is_empty());
        assert_eq!(awaiting_restart(&replica(1), &parse("")), ["upstream"]);
        assert_eq!(awaiting_restart(&parse(""), &parse("ready_late = 6")), ["ready_late"]);
    }
}

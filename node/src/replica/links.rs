//! What this node has last heard from its upstream nodes and its replicas.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use syndic_network::{Peer, PeerState};
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::machines::MachineLink;
use syndic_types::numbers::Height;
use syndic_types::signature::PublicKey;
use tokio::time::Instant;

/// A poll is answered within a second, so a machine that has been silent for this long is frozen or cut off.
const SILENCE_MAX: Duration = Duration::from_secs(5);
/// How old an answer may be for a replica to be current by it.
const ANSWER_AGE_MAX: Duration = Duration::from_secs(8);
/// How often the links are published if nothing is heard.
const POST_EVERY: Duration = Duration::from_millis(250);

#[derive(Debug, Clone, Copy)]
struct Heard {
    at: Instant,
    /// When the poll was sent. Its answer may have been delayed, so it counts as that old.
    asked: Instant,
    height: Height,
    is_healthy: bool,
}

/// One entry for each listed machine that has been heard.
pub(super) struct Links {
    pub(super) shared: Arc<NodeContext>,
    heard: Mutex<BTreeMap<PublicKey, Heard>>,
}

impl Links {
    pub(super) fn new(shared: Arc<NodeContext>) -> Self {
        Self { shared, heard: Mutex::default() }
    }

    fn heard(&self) -> MutexGuard<'_, BTreeMap<PublicKey, Heard>> {
        self.heard.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn hear(&self, key: PublicKey, asked: Instant, height: Height, is_healthy: bool) {
        self.heard().insert(key, Heard { at: Instant::now(), asked, height, is_healthy });
    }

    pub(super) fn forget(&self, key: &PublicKey) {
        self.heard().remove(key);
    }

    /// The upstream nodes that answer polls, in the configured order. Unhealthy ones count only if all are.
    pub(super) fn available(&self) -> Vec<PublicKey> {
        let (upstreams, heard) = (self.shared.network.upstreams(), self.heard().clone());
        let fresh =
            |peer: &Peer| Some((peer.key, *heard.get(&peer.key).filter(|last| last.at.elapsed() < SILENCE_MAX)?));
        let fresh: Vec<(PublicKey, Heard)> = upstreams.iter().filter_map(fresh).collect();
        let has_healthy = fresh.iter().any(|(_, last)| last.is_healthy);
        fresh.into_iter().filter(|(_, last)| last.is_healthy == has_healthy).map(|(key, _)| key).collect()
    }

    /// Publishes the links for the status, the health monitor and the mempool.
    pub(super) fn post(&self) {
        let network = &self.shared.network;
        let (upstreams, replicas) = (network.upstreams(), network.replicas());
        let mut heard = self.heard();
        let link = |key: PublicKey, address: Option<String>| {
            let last = heard.get(&key);
            let is_connected = last.is_some_and(|last| last.at.elapsed() < SILENCE_MAX);
            MachineLink { key, is_connected, address, height: last.map(|last| last.height) }
        };
        let upstreams: Vec<MachineLink> = upstreams.into_iter().map(|peer| link(peer.key, Some(peer.name))).collect();
        let replica = |peer: PeerState| {
            let link = link(peer.key, peer.address);
            MachineLink { is_connected: link.is_connected && peer.connected, ..link }
        };
        let replicas: Vec<MachineLink> = replicas.into_iter().map(replica).collect();
        heard.retain(|key, _| upstreams.iter().chain(&replicas).any(|link| link.key == *key));
        let is_current = |link: &MachineLink| {
            link.is_connected
                && heard.get(&link.key).is_some_and(|last| last.is_healthy && last.asked.elapsed() < ANSWER_AGE_MAX)
        };
        self.shared.board.post_machines(|machines| {
            machines.are_upstreams_stale = !upstreams.iter().any(is_current);
            machines.upstreams = upstreams;
            machines.replicas = replicas;
        });
    }

    pub(super) async fn keep_posting(&self) {
        loop {
            tokio::time::sleep(POST_EVERY).await;
            self.post();
        }
    }
}

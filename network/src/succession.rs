//! Succession: a node goes on with another key, and is never cut off from its peers meanwhile.
//!
//! - it connects with the new key too, and uses the old connections until its peers have let it in with that: all of them, or
//!   after a while more than half of those whom it can call, so that no single one can draw it away from the others;
//! - what was handed to the old connections still leaves, and what comes on them still arrives: for a while much comes twice.

use crate::bounds::{FAREWELL, SUCCESSION_PATIENCE};
use crate::config::NetworkConfig;
use crate::error::NetworkError;
use crate::handle::Command;
use crate::handle::{Link, NetworkHandle};
use crate::swarm;
use std::collections::BTreeSet;
use std::sync::{Arc, PoisonError};
use std::time::Duration;
use syndic_types::signature::PublicKey;
use tokio::sync::oneshot;
use tokio::time::Instant;

/// Between two looks at who has let this node in.
const LOOK_AGAIN: Duration = Duration::from_millis(20);
/// Where both sides dialled at once, one of two connections closes within this, and what is on it may be lost.
const SETTLED_AFTER: Duration = Duration::from_millis(200);

impl NetworkHandle {
    /// Goes on with the key and the peers of another configuration, as soon as they let this node in with that; it takes
    /// seconds at most. `false` if nobody does, or no more than half of those who let it in now and whom it can call: then nothing
    /// changes. To be dropped only when the network ends.
    ///
    /// # Errors
    /// As at a start.
    pub async fn change_key(&self, config: &NetworkConfig) -> Result<bool, NetworkError> {
        let (old, (done, lent)) = (self.link(), oneshot::channel());
        // A network that was shut down lends nothing.
        let _ = old.commands.send(Command::LendQueues { done }).await;
        let Ok(queues) = lent.await else { return Ok(false) };
        // Both listen on one port, which the system allows to one user: who reaches the wrong one tries again.
        let new = swarm::begin(config, queues, Arc::clone(&old.shared.counters)).await?;
        let before = let_in_by(&old);
        if !new.is_let_in_by(&before, SUCCESSION_PATIENCE).await {
            let now = let_in_by(&new);
            // Whoever this node has no address of comes by itself when it misses the old connection.
            let callable = config.peers.iter().filter(|peer| before.contains(&peer.key) && !peer.addresses.is_empty());
            if now.is_empty() || now.len().saturating_mul(2) <= callable.count() {
                return Ok(false);
            }
            let peers = config.peers.iter().filter(|peer| now.contains(&peer.key)).cloned().collect();
            let _ = old.commands.send(Command::SetAllowed(peers)).await;
            new.is_let_in_by(&before, FAREWELL).await;
        }
        tokio::time::sleep(SETTLED_AFTER).await;
        if !self.replace(&old, new) {
            return Ok(false);
        }
        tokio::spawn(async move {
            tokio::time::sleep(FAREWELL).await;
            old.shutdown().await;
        });
        Ok(true)
    }

    /// Puts a link in the place of another, unless that was shut down meanwhile: then nobody would end the new one.
    fn replace(&self, old: &Link, new: Link) -> bool {
        let mut link = self.link.write().unwrap_or_else(PoisonError::into_inner);
        let goes_on = !old.commands.is_closed();
        if goes_on {
            *self.leaving.lock().unwrap_or_else(PoisonError::into_inner) = Some(old.clone());
            *link = new;
        }
        goes_on
    }
}

impl Link {
    /// Waits until these peers, and at least one, have let this node in; `false` if the time is over before.
    async fn is_let_in_by(&self, peers: &BTreeSet<PublicKey>, patience: Duration) -> bool {
        let begun = Instant::now();
        loop {
            let now = let_in_by(self);
            if !now.is_empty() && peers.is_subset(&now) {
                return true;
            }
            if begun.elapsed() >= patience {
                return false;
            }
            tokio::time::sleep(LOOK_AGAIN).await;
        }
    }
}

/// Who has answered this node on a connection. One that stands may still be refused by the far side.
fn let_in_by(link: &Link) -> BTreeSet<PublicKey> {
    let records = link.shared.peers.all();
    records.iter().filter(|record| record.state().round_trip.is_some()).map(|record| record.key).collect()
}

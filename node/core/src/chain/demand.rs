//! What peers that are catching up still need from this node: a snapshot, and the blocks after it.
//!
//! A request counts for [`LEASE`]. The snapshot is not replaced meanwhile and its blocks are not pruned, so a download that
//! takes days can finish, and the replay after it too. [`HOLD_MAX`] bounds what a peer can make a node keep.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use syndic_storage::{ChainStore, StorageError};
use syndic_types::numbers::Height;
use syndic_types::signature::PublicKey;
use tokio::time::Instant;

/// For how long a peer's request counts.
pub const LEASE: Duration = Duration::from_secs(30 * 60);
/// Nothing is held for a peer whose block is older than this, in chain time.
pub const HOLD_MAX: Duration = Duration::from_secs(7 * 24 * 60 * 60);

/// Who continues from a block.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Asker {
    Peer(PublicKey),
    /// Whoever asked an earlier process for the snapshot of this height.
    Earlier(Height),
}

/// The block from which each peer continues.
#[derive(Default)]
pub struct Demand(Mutex<BTreeMap<Asker, (Height, Instant)>>);

impl Demand {
    /// Notes that a peer got parts of the snapshot of a height, or the blocks after it. `None` is a peer of an earlier process.
    pub fn note(&self, peer: Option<PublicKey>, height: Height) {
        self.current().insert(peer.map_or(Asker::Earlier(height), Asker::Peer), (height, Instant::now()));
    }

    /// The blocks from which peers continue, each with its age in milliseconds of chain time.
    ///
    /// # Errors
    /// The disk fails.
    pub fn held(&self, store: &ChainStore) -> Result<BTreeMap<Height, u64>, StorageError> {
        let heights: Vec<Height> = self.current().values().map(|(height, _)| *height).collect();
        let (now, mut held) = (store.head().timestamp, BTreeMap::new());
        for height in heights {
            let age = store.block(height)?.map(|block| now.since(block.timestamp));
            held.extend(age.filter(|age| Duration::from_millis(*age) <= HOLD_MAX).map(|age| (height, age)));
        }
        Ok(held)
    }

    fn current(&self) -> MutexGuard<'_, BTreeMap<Asker, (Height, Instant)>> {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.retain(|_, (_, asked)| asked.elapsed() < LEASE);
        all
    }
}

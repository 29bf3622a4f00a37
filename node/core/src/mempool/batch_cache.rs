//! An in-memory cache of batches, from when they are stored until they are executed.

use std::collections::{HashMap, VecDeque};
use std::sync::{Arc, Mutex};
use syndic_types::batch::CheckedBatch;
use syndic_types::hash::Digest;
use syndic_types::numbers::Timestamp;

/// The cache's capacity in bytes. Evicted batches are read from the batch store again.
const CACHE_BYTES_MAX: u64 = 64 * 1024 * 1024;

/// How many stale digests `order` may hold, beyond one per cached batch, before it is compacted.
const PLACES_SPARE: usize = 1024;

/// A size-bounded batch cache with first-in, first-out eviction.
#[derive(Default)]
pub struct BatchCache(Mutex<Content>);

#[derive(Default)]
struct Content {
    batches: HashMap<Digest, Arc<CheckedBatch>>,
    order: VecDeque<Digest>,
    /// The sum of `counted_bytes`, not of encoded sizes: short instructions are far larger once decoded.
    bytes: u64,
}

impl BatchCache {
    /// Inserts a batch, evicting the oldest ones if the cache is full.
    pub fn insert(&self, batch: Arc<CheckedBatch>) {
        let Ok(mut content) = self.0.lock() else { return };
        let (digest, bytes) = (batch.digest, batch.counted_bytes());
        if content.batches.insert(digest, batch).is_none() {
            content.bytes += bytes;
            content.order.push_back(digest);
        }
        // Evict while over capacity, and drop the digests of removed batches as they reach the front.
        while content.bytes > CACHE_BYTES_MAX
            || content.order.front().is_some_and(|first| !content.batches.contains_key(first))
        {
            let Some(oldest) = content.order.pop_front() else { break };
            if let Some(gone) = content.batches.remove(&oldest) {
                content.bytes -= gone.counted_bytes();
            }
        }
    }

    /// Whether a cached batch was created at or after `since`, and so may be executed soon. Older batches are no sign
    /// of work: a batch that arrives a second time can stay cached after its execution.
    pub fn has_one_since(&self, since: Timestamp) -> bool {
        let is_recent = |batch: &Arc<CheckedBatch>| batch.batch.content.created >= since;
        self.0.lock().is_ok_and(|content| content.batches.values().any(is_recent))
    }

    /// A batch, if it is in memory.
    pub fn get(&self, digest: &Digest) -> Option<Arc<CheckedBatch>> {
        self.0.lock().ok()?.batches.get(digest).cloned()
    }

    /// Removes a batch. Its entry in the eviction order is dropped lazily.
    pub fn remove(&self, digest: &Digest) {
        if let Ok(mut content) = self.0.lock()
            && let Some(gone) = content.batches.remove(digest)
        {
            content.bytes -= gone.counted_bytes();
            // A batch that lingers at the front would otherwise let stale digests pile up behind it.
            if content.order.len() > 2 * content.batches.len() + PLACES_SPARE {
                let Content { batches, order, .. } = &mut *content;
                order.retain(|digest| batches.contains_key(digest));
            }
        }
    }
}

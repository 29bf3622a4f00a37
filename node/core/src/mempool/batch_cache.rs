//! Batches in memory between the moment they are held and the moment they are executed.

use std::collections::{HashMap, VecDeque};
use std::sync::{Arc, Mutex};
use syndic_types::batch::CheckedBatch;
use syndic_types::hash::Digest;
use syndic_types::numbers::Timestamp;

/// What the cache may hold; older batches are read from the store again.
const CACHE_BYTES_MAX: u64 = 64 * 1024 * 1024;

/// Places of batches that went which are left standing.
const PLACES_SPARE: usize = 1024;

/// The cache.
#[derive(Default)]
pub struct BatchCache(Mutex<Content>);

#[derive(Default)]
struct Content {
    batches: HashMap<Digest, Arc<CheckedBatch>>,
    order: VecDeque<Digest>,
    /// What they count for: short instructions are far longer once they are decoded.
    bytes: u64,
}

impl BatchCache {
    /// Puts a batch in; the oldest ones go if there is no room.
    pub fn insert(&self, batch: Arc<CheckedBatch>) {
        let Ok(mut content) = self.0.lock() else { return };
        let (digest, bytes) = (batch.digest, batch.counted_bytes());
        if content.batches.insert(digest, batch).is_none() {
            content.bytes += bytes;
            content.order.push_back(digest);
        }
        // Places of batches that were taken out go as they come to the front.
        while content.bytes > CACHE_BYTES_MAX
            || content.order.front().is_some_and(|first| !content.batches.contains_key(first))
        {
            let Some(oldest) = content.order.pop_front() else { break };
            if let Some(gone) = content.batches.remove(&oldest) {
                content.bytes -= gone.counted_bytes();
            }
        }
    }

    /// Whether there is one made at or after a time: it may be executed soon. An older one stays only if it came twice.
    pub fn has_one_since(&self, since: Timestamp) -> bool {
        let is_recent = |batch: &Arc<CheckedBatch>| batch.batch.content.created >= since;
        self.0.lock().is_ok_and(|content| content.batches.values().any(is_recent))
    }

    /// A batch, if it is in memory.
    pub fn get(&self, digest: &Digest) -> Option<Arc<CheckedBatch>> {
        self.0.lock().ok()?.batches.get(digest).cloned()
    }

    /// Takes a batch out; its place in the order goes when it comes up.
    pub fn remove(&self, digest: &Digest) {
        if let Ok(mut content) = self.0.lock()
            && let Some(gone) = content.batches.remove(digest)
        {
            content.bytes -= gone.counted_bytes();
            // One that stays keeps the places of all that came after it and went.
            if content.order.len() > 2 * content.batches.len() + PLACES_SPARE {
                let Content { batches, order, .. } = &mut *content;
                order.retain(|digest| batches.contains_key(digest));
            }
        }
    }
}

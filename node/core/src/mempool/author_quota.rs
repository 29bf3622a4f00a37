//! The per-institution quota on batches that this node holds and has not executed yet.
//!
//! - The quota keeps a flood from one institution from filling disks or blocks for long. A batch over the quota is
//!   ignored until earlier ones are executed or can no longer be ordered; its author keeps it and offers it again.
//! - A batch that a finalized block lists, or that an honest validator holds, is fetched regardless of the quota. A
//!   proposal alone does not bypass it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard, PoisonError};
use syndic_types::batch::{BATCH_WINDOW_MILLISECONDS, BatchContent, CheckedBatch};
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Epoch, Timestamp};

/// The quota of one institution, in bytes as blocks count them: a few seconds of full load, or two maximum-size blocks.
const BYTES_MAX: u64 = 8 * 1024 * 1024;
/// At this many bytes the node stops accepting transactions. It is below `BYTES_MAX`, so that peers still accept the
/// batches that the node has already sealed.
const OWN_BYTES_MAX: u64 = 7 * 1024 * 1024;
/// Up to this many bytes it queues transactions of expired batches again. It is above `OWN_BYTES_MAX`, so that new ones cannot keep
/// them out.
const AGAIN_BYTES_MAX: u64 = OWN_BYTES_MAX + 512 * 1024;

/// The assumed size of a transaction that is not sealed yet, in bytes.
const TRANSACTION_BYTES: u64 = 256;

/// Tracks the bytes of unexecuted batches per author.
#[derive(Default)]
pub struct AuthorQuota(Mutex<Table>);

/// The name up to release 0.2.0.
#[doc(hidden)]
pub use AuthorQuota as Outstanding;

#[derive(Default)]
struct Table {
    batches: BTreeMap<Digest, Entry>,
    by_time: BTreeSet<(Timestamp, Digest)>,
    bytes: BTreeMap<InstitutionCode, u64>,
}

struct Entry {
    author: InstitutionCode,
    bytes: u64,
    created: Timestamp,
    epoch: Epoch,
}

impl Table {
    fn remove(&mut self, digest: &Digest) {
        let Some(Entry { author, bytes, created, epoch: _ }) = self.batches.remove(digest) else { return };
        self.by_time.remove(&(created, *digest));
        if let Some(sum) = self.bytes.get_mut(&author) {
            *sum = sum.saturating_sub(bytes);
        }
    }

    fn bytes_of(&mut self, author: &InstitutionCode, now: Timestamp) -> u64 {
        while let Some((created, digest)) = self.by_time.first().copied()
            && now.since(created) >= BATCH_WINDOW_MILLISECONDS
        {
            self.remove(&digest);
        }
        self.bytes.get(author).copied().unwrap_or_default()
    }
}

impl AuthorQuota {
    fn table(&self) -> MutexGuard<'_, Table> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Whether `author` is below its quota, so that another of its batches may be accepted.
    pub fn has_room(&self, author: &InstitutionCode, now: Timestamp) -> bool {
        self.table().bytes_of(author, now) < BYTES_MAX
    }

    /// Whether this node may accept more transactions, given that `waiting` of them are already queued for sealing.
    pub fn has_own_room(&self, own: &InstitutionCode, now: Timestamp, waiting: u64) -> bool {
        self.own_bytes(own, now, waiting) < OWN_BYTES_MAX
    }

    /// The same for the transactions of an expired batch.
    pub(crate) fn has_room_again(&self, own: &InstitutionCode, now: Timestamp, waiting: u64) -> bool {
        self.own_bytes(own, now, waiting) < AGAIN_BYTES_MAX
    }

    fn own_bytes(&self, own: &InstitutionCode, now: Timestamp, waiting: u64) -> u64 {
        self.table().bytes_of(own, now).saturating_add(waiting.saturating_mul(TRANSACTION_BYTES))
    }

    /// Internal: how many institutions have unexecuted batches.
    #[doc(hidden)]
    pub fn active_authors(&self) -> usize {
        self.table().bytes.values().filter(|bytes| **bytes > 0).count()
    }

    /// Charges a batch to its author's quota. Charging the same batch again has no effect.
    pub fn keep(&self, batch: &CheckedBatch) {
        let mut table = self.table();
        let BatchContent { author, created, epoch, .. } = batch.batch.content;
        let bytes = batch.counted_bytes();
        if table.batches.insert(batch.digest, Entry { author, bytes, created, epoch }).is_none() {
            table.by_time.insert((created, batch.digest));
            let sum = table.bytes.entry(author).or_default();
            *sum = sum.saturating_add(bytes);
        }
    }

    /// Releases the batches that can no longer be ordered once `epoch` begins. A batch can be ordered only in its own
    /// epoch and the next.
    pub fn begin(&self, epoch: Epoch) {
        let mut table = self.table();
        let over = table.batches.iter().filter(|(_, entry)| entry.epoch.saturating_add(1) < epoch);
        let over: Vec<Digest> = over.map(|(digest, _)| *digest).collect();
        over.iter().for_each(|digest| table.remove(digest));
    }

    /// Releases executed batches from their authors' quotas.
    pub fn executed<'a>(&self, digests: impl Iterator<Item = &'a Digest>) {
        let mut table = self.table();
        digests.for_each(|digest| table.remove(digest));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::codec::{List, Version};
    use syndic_types::numbers::Epoch;
    use syndic_types::signature::SecretKey;

    fn batch(author: &str, sequence: u64, created: u64) -> CheckedBatch {
        let content = BatchContent {
            version: Version,
            chain: syndic_types::genesis::ChainId(Digest::ZERO),
            epoch: Epoch::ZERO,
            author: author.parse().unwrap(),
            created: Timestamp::new(created),
            sequence,
            transactions: List::new(),
        };
        let digest = content.digest();
        let batch = content.sign(&SecretKey::from_seed(&[1; 32]));
        CheckedBatch { digest, ids: Vec::new(), batch, bytes: 1024 * 1024 }
    }

    #[test]
    fn an_institution_has_room_again_when_its_batches_are_executed_or_too_old() {
        let outstanding = AuthorQuota::default();
        let (author, other) = ("AB".parse().unwrap(), "CD".parse().unwrap());
        let now = Timestamp::new(BATCH_WINDOW_MILLISECONDS);
        let batches: Vec<CheckedBatch> = (0..8).map(|sequence| batch("AB", sequence, sequence + 1)).collect();
        batches.iter().take(7).for_each(|batch| outstanding.keep(batch));
        assert!(outstanding.has_room(&author, now) && !outstanding.has_own_room(&author, now, 0));
        assert!(outstanding.has_own_room(&other, now, 1000) && !outstanding.has_own_room(&other, now, 50_000));
        // The same batch is not counted twice.
        outstanding.keep(&batches[0]);
        assert!(outstanding.has_room(&author, now));
        outstanding.keep(&batches[7]);
        assert!(!outstanding.has_room(&author, now) && outstanding.has_room(&other, now));
        outstanding.executed([batches[3].digest].iter());
        assert!(outstanding.has_room(&author, now));
        outstanding.keep(&batch("AB", 9, 9));
        assert!(!outstanding.has_room(&author, now));
        assert!(outstanding.has_room(&author, now.saturating_add(2)));
        let table = outstanding.table();
        assert_eq!((table.batches.len(), table.by_time.len()), (6, 6));
        drop(table);
        let left = [1, 2].map(|epoch| {
            outstanding.begin(Epoch::new(epoch));
            outstanding.table().batches.len()
        });
        assert_eq!(left, [6, 0]);
    }
}

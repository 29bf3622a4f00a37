//! Group commit for blocks: under a steady stream of single payments, the leader waits for the next batch of each busy author.
//!
//! A node seals its next small batch when its previous one is executed. A leader that proposed the first to arrive would give
//! each author a block of its own. One that waits keeps the authors in step, so that they share one round of votes.

use super::Simplex;
use super::timing::FILLED_AFTER;
use std::collections::BTreeSet;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;

/// A batch of this size has two payments or more, so its author probably has more. A larger one is bulk traffic, which is sealed
/// without waiting for execution.
const BUSY_BYTES: std::ops::Range<u64> = 448..24 * 1024;
/// Finalizing and executing a block, and spreading the next batches, takes about four times as long as notarizing it.
const WAIT_FACTOR: u64 = 6;

/// The authors whose next batches are expected in the present view, and until when.
#[derive(Debug, Clone, Default)]
pub(super) struct Gathering {
    authors: BTreeSet<InstitutionCode>,
    until: Timestamp,
}

impl Simplex {
    /// Internal: whether the network is busy, so that this node will soon vote again.
    #[doc(hidden)]
    pub fn expects_proposal(&self, now: Timestamp) -> bool {
        self.timing.gathering.as_ref().is_some_and(|gathering| now < gathering.until)
    }

    /// Whether a batch that the leader waits for has yet to arrive here.
    pub(super) fn expects_batch(&self, now: Timestamp) -> bool {
        self.timing
            .gathering
            .as_ref()
            .is_some_and(|gathering| gathering.waits_until(now, self.pool.authors()).is_some())
    }

    /// What to expect after a block that was notarized just now. Nothing if its batch had the network to itself, or if the
    /// links are slow, where blocks must overlap.
    pub(super) fn gathering_after(&self, now: Timestamp, block: &Digest) -> Option<Gathering> {
        let block = self.chain.block(block).filter(|_| !self.distance.is_long())?;
        let took = now.since(block.timestamp);
        let batches = block.batches.iter().filter_map(|digest| self.pool.held(digest));
        let authors: BTreeSet<_> =
            batches.filter(|batch| BUSY_BYTES.contains(&batch.bytes)).map(|batch| batch.author).collect();
        let wait = took.saturating_mul(WAIT_FACTOR).min(self.longest_pause().saturating_sub(took));
        (took < FILLED_AFTER && self.pool.authors().len() > 1 && !authors.is_empty())
            .then(|| Gathering { authors, until: now.saturating_add(wait) })
    }
}

impl Gathering {
    /// The end of the wait, unless it is over or all expected authors are among those present.
    pub(super) fn waits_until(
        &self,
        now: Timestamp,
        present: impl Iterator<Item = InstitutionCode>,
    ) -> Option<Timestamp> {
        (now < self.until && !self.authors.is_subset(&present.collect())).then_some(self.until)
    }
}

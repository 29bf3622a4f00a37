//! Queues accepted transactions again when their batch can no longer be ordered.
//!
//! A batch is valid in its epoch and the next. An overload or an outage can last longer than that, while its transactions are
//! still valid. They were accepted, so they get no second dry run: a block gives each its receipt. The ledger skips a
//! transaction that it has executed, so queueing one twice does no harm.

use super::{Submitter, Waiting};
use crate::process::clock;
use crate::process::status::add;
use std::collections::BTreeSet;
use std::sync::atomic::Ordering;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;
use syndic_storage::{BatchStore, StateView, StorageError};
use syndic_types::codec::encoded_length;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::transaction::{TransactionId, verify_all};
use tokio::sync::Notify;

/// How often the quota is checked while it is full.
const QUOTA_PAUSE: Duration = Duration::from_millis(50);

/// This institution's batches that expired without being ordered. It has at most those that the node holds.
#[derive(Default)]
pub(super) struct Expired {
    batches: Mutex<Vec<Digest>>,
    /// The batches of an earlier process that a block can still list. They may have those transactions already.
    live: Mutex<Vec<Digest>>,
    added: Notify,
}

impl Submitter {
    /// Internal: reports batches of this institution that no block can list any more, oldest first.
    #[doc(hidden)]
    pub fn report_expired(&self, batches: Vec<Digest>) {
        // A replica seals nothing.
        if !batches.is_empty() && self.forwarding.is_none() {
            self.expired.batches.lock().unwrap_or_else(PoisonError::into_inner).extend(batches);
            self.expired.added.notify_one();
        }
    }

    /// Internal: reports, at the start and before the expired ones, this institution's batches that a block can still list.
    #[doc(hidden)]
    pub fn report_live(&self, batches: Vec<Digest>) {
        *self.expired.live.lock().unwrap_or_else(PoisonError::into_inner) = batches;
    }

    /// Internal: the transactions of those batches, unless they have expired meanwhile. It gives them once, and reads the disk.
    ///
    /// # Errors
    /// A batch cannot be read.
    #[doc(hidden)]
    pub fn take_live(&self, batches: &BatchStore, expired: &[Digest]) -> Result<BTreeSet<TransactionId>, StorageError> {
        let live = std::mem::take(&mut *self.expired.live.lock().unwrap_or_else(PoisonError::into_inner));
        let mut ids = BTreeSet::new();
        for digest in live.iter().filter(|digest| !expired.contains(digest)) {
            let Some(stored) = batches.get(digest)? else { continue };
            ids.extend(stored.batch.content.transactions.iter().map(|signed| signed.content.id()));
        }
        Ok(ids)
    }

    /// Internal: waits for expired batches.
    #[doc(hidden)]
    pub async fn next_expired(&self) -> Vec<Digest> {
        self.expired.added.notified().await;
        std::mem::take(&mut self.expired.batches.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Internal: the transactions of an expired batch that a block could still execute. It reads the disk and verifies signatures.
    ///
    /// # Errors
    /// The batch cannot be read.
    #[doc(hidden)]
    pub fn still_valid(&self, batches: &BatchStore, digest: &Digest) -> Result<Vec<Waiting>, StorageError> {
        let Some(stored) = batches.get(digest)? else { return Ok(Vec::new()) };
        if !self.has_blocks_since(stored.batch.content.created)? {
            return Ok(Vec::new());
        }
        let now = clock::now().max(self.view.store.head().timestamp);
        let mut unexpired = stored.batch.content.transactions.to_vec();
        unexpired.retain(|signed| signed.content.valid_until >= now);
        let mut transactions: Vec<_> = verify_all(unexpired, self.chain).into_iter().flatten().collect();
        self.view.store.with_state(|state: &StateView<'_>| {
            transactions.retain(|transaction| {
                let reason = syndic_ledger::skip_reason(state, self.chain, now, transaction);
                !matches!(reason, Ok(Some(syndic_ledger::SkipReason::Duplicate)))
            });
        });
        let waiting = transactions.into_iter();
        Ok(waiting.map(|transaction| Waiting { bytes: encoded_length(&transaction.signed), transaction }).collect())
    }

    /// Whether the chain store has every block from a time on. Otherwise one that it lacks may have listed the batch.
    fn has_blocks_since(&self, time: Timestamp) -> Result<bool, StorageError> {
        let store = &self.view.store;
        let Some(first) = store.first_block_above(Height::ZERO)?.filter(|first| first.get() > 1) else {
            return Ok(true);
        };
        Ok(store.block(first)?.is_some_and(|block| block.timestamp <= time))
    }

    /// Internal: queues those transactions that no client has submitted again, and gives their number. It first waits for room in
    /// the institution's quota, beyond which peers would ignore the new batches.
    #[doc(hidden)]
    pub async fn queue_again(&self, transactions: Vec<Waiting>) -> usize {
        let (view, mut count) = (&self.view, 0);
        let waiting = || view.board.waiting_to_seal.load(Ordering::Relaxed);
        while !self.queue.is_closed() && !view.outstanding.has_room_again(&view.own, clock::now(), waiting()) {
            tokio::time::sleep(QUOTA_PAUSE).await;
        }
        for waiting in transactions {
            let Ok(place) = self.queue.reserve().await else { break };
            let (id, epoch) = (waiting.transaction.id, self.view.epochs.present().terms.epoch());
            if !self.pending.contains(&id, epoch) {
                add(&self.view.board.waiting_to_seal, 1);
                self.pending.add(id, waiting.transaction.signed.content.valid_until, epoch, clock::now());
                place.send(waiting);
                count += 1;
            }
        }
        count
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{TestNode, key};
    use syndic_types::batch::{BatchLabel, CheckedBatch, seal};
    use syndic_types::numbers::Epoch;

    #[tokio::test]
    async fn a_restart_knows_what_its_live_batches_have_and_queues_only_within_the_quota() {
        let mut node = TestNode::new().await;
        let (shared, payments) = (node.shared.clone(), [1, 2].map(|amount| node.pay(amount, None)));
        let store = |sequence: u64, count: usize| {
            let (chain, author, created) = (shared.chain, shared.institution, clock::now());
            let transactions = verify_all(payments[..count].to_vec(), chain).into_iter().flatten().collect();
            let label = BatchLabel { chain, epoch: Epoch::ZERO, author, created, sequence };
            let batch = seal(label, transactions, &key(1)).unwrap();
            shared.batches.put_all(&[&batch]).unwrap();
            batch.into_inner()
        };
        let (expired, live, submitter) = (store(1, 2), store(2, 1), &shared.submitter);
        submitter.report_live(vec![live.digest, expired.digest]);
        let take_live = || Vec::from_iter(submitter.take_live(&shared.batches, &[expired.digest]).unwrap());
        assert_eq!([take_live(), take_live()], [live.ids.clone(), Vec::new()]);
        let valid = submitter.still_valid(&shared.batches, &expired.digest).unwrap();
        submitter.view.outstanding.keep(&CheckedBatch { bytes: 8 << 20, ..live.clone() });
        let mut queueing = std::pin::pin!(submitter.queue_again(valid));
        assert!(tokio::time::timeout(QUOTA_PAUSE * 2, &mut queueing).await.is_err());
        submitter.view.outstanding.executed([live.digest].iter());
        assert_eq!((queueing.await, node.waiting.try_recv().unwrap().transaction.id), (2, expired.ids[0]));
    }
}

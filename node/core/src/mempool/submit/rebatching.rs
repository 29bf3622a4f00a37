//! Queues accepted transactions again when their batch can no longer be ordered.
//!
//! A batch is valid in its epoch and the next. An overload or an outage can last longer than that, while its transactions are
//! still valid. They were accepted, so they get no second dry run: a block gives each its receipt. The ledger skips a
//! transaction that it has executed, so queueing one twice does no harm.

use super::{Submitter, Waiting};
use crate::process::clock;
use crate::process::status::add;
use std::sync::{Mutex, PoisonError};
use syndic_storage::{BatchStore, StateView, StorageError};
use syndic_types::codec::encoded_length;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::transaction::verify_all;
use tokio::sync::Notify;

/// This institution's batches that expired without being ordered. It has at most those that the node holds.
#[derive(Default)]
pub(super) struct Expired {
    batches: Mutex<Vec<Digest>>,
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

    /// Internal: waits for such batches.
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

    /// Internal: queues those transactions that no client has submitted again, and gives their number.
    #[doc(hidden)]
    pub async fn queue_again(&self, transactions: Vec<Waiting>) -> usize {
        let mut count = 0;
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

//! The transactions that this node has accepted but not executed yet. Resubmitting one succeeds without queueing it
//! again.

use foldhash::fast::RandomState;
use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use syndic_types::numbers::{Epoch, Timestamp};
use syndic_types::transaction::TransactionId;
use tokio::sync::Notify;

/// The most ids tracked. Beyond that, resubmissions are queued again and the ledger skips them as duplicates.
const PENDING_MAX: usize = 200_000;

/// The pending transaction ids, each with its `valid_until` and the epoch in which it was accepted.
#[derive(Default)]
pub struct Pending(Mutex<HashMap<TransactionId, (Timestamp, Epoch), RandomState>>, Notify);

impl Pending {
    fn lock(&self) -> MutexGuard<'_, HashMap<TransactionId, (Timestamp, Epoch), RandomState>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Whether a transaction is still pending in `epoch`. Its batch can be ordered only in the epoch of acceptance and
    /// the next; after that, a resubmission must go into a new batch.
    pub fn contains(&self, id: &TransactionId, epoch: Epoch) -> bool {
        let oldest = epoch.saturating_sub(1);
        self.lock().get(id).is_some_and(|(_, taken)| *taken >= oldest)
    }

    /// Records a queued transaction. If the table is full, expired entries are dropped first.
    pub fn add(&self, id: TransactionId, valid_until: Timestamp, epoch: Epoch, now: Timestamp) {
        let mut pending = self.lock();
        if pending.len() >= PENDING_MAX {
            pending.retain(|_, (until, _)| *until > now);
        }
        if pending.len() < PENDING_MAX {
            pending.insert(id, (valid_until, epoch));
        }
    }

    /// Forgets transactions that a block has processed, after which the ledger detects duplicates, or that were dropped
    /// before sealing.
    pub fn forget<'a>(&self, ids: impl Iterator<Item = &'a TransactionId>) {
        let mut pending = self.lock();
        ids.for_each(|id| {
            pending.remove(id);
        });
        drop(pending);
        self.1.notify_waiters();
    }

    /// Internal: waits until a transaction is not pending.
    #[doc(hidden)]
    pub async fn forgotten(&self, id: &TransactionId) {
        loop {
            let changed = self.1.notified();
            if !self.lock().contains_key(id) {
                return;
            }
            changed.await;
        }
    }
}

//! The transactions that this node took in and has not executed yet: the same one again is accepted without being queued
//! again.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use syndic_types::numbers::{Epoch, Timestamp};
use syndic_types::transaction::TransactionId;

/// The ids that are remembered; beyond that repeats are queued again, which the ledger tells apart.
const PENDING_MAX: usize = 200_000;

/// What is under way, until when it is valid, and the epoch in which it was taken.
#[derive(Default)]
pub struct Pending(Mutex<HashMap<TransactionId, (Timestamp, Epoch)>>);

impl Pending {
    fn lock(&self) -> MutexGuard<'_, HashMap<TransactionId, (Timestamp, Epoch)>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Whether a transaction is under way in this epoch. Its batch can be ordered in its epoch and the next; then the
    /// transaction has to go into another one.
    pub fn contains(&self, id: &TransactionId, epoch: Epoch) -> bool {
        let oldest = epoch.saturating_sub(1);
        self.lock().get(id).is_some_and(|(_, taken)| *taken >= oldest)
    }

    /// Remembers one that was queued.
    pub fn add(&self, id: TransactionId, valid_until: Timestamp, epoch: Epoch, now: Timestamp) {
        let mut pending = self.lock();
        if pending.len() >= PENDING_MAX {
            pending.retain(|_, (until, _)| *until > now);
        }
        if pending.len() < PENDING_MAX {
            pending.insert(id, (valid_until, epoch));
        }
    }

    /// Forgets what was executed, which the ledger knows from now on, or what no batch will have.
    pub fn forget<'a>(&self, ids: impl Iterator<Item = &'a TransactionId>) {
        let mut pending = self.lock();
        ids.for_each(|id| {
            pending.remove(id);
        });
    }
}

//! Load shedding for single transactions, whose senders wait for an answer: past its capacity, the node refuses them at once.
//!
//! It is past its capacity while many are unexecuted and the oldest is overdue. Neither alone is enough: a fast network has many
//! in flight, and one between two leaders has a few that wait long.

use crate::Service;
use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use syndic_node_core::mempool::submit::SubmitError;
use syndic_node_core::process::status::add;
use syndic_types::transaction::{SignedTransaction, TransactionId};
use tokio::time::Instant;

/// So many unexecuted transactions are always accepted.
const BACKLOG_MIN: usize = 512;
/// Further ones are refused once the oldest has waited so long, for its check or for its block.
const OVERDUE: Duration = Duration::from_secs(1);
/// The most that are tracked.
const TRACKED_MAX: usize = 16 * BACKLOG_MIN;
/// The least time between two searches for executed ones.
const SWEEP_PAUSE: Duration = Duration::from_millis(10);

/// The accepted single transactions with the times of their arrival, oldest first, and the time of the last sweep.
#[derive(Default)]
pub(crate) struct Backlog(Mutex<Tracked>);

type Tracked = (VecDeque<(Instant, TransactionId)>, Option<Instant>);

impl Backlog {
    fn lock(&self) -> MutexGuard<'_, Tracked> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn add(&self, arrived: Instant, id: TransactionId) {
        let (waiting, _) = &mut *self.lock();
        waiting.extend((waiting.len() < TRACKED_MAX).then_some((arrived, id)));
    }

    fn is_full(&self, now: Instant, is_pending: impl Fn(&TransactionId) -> bool) -> bool {
        let (waiting, swept) = &mut *self.lock();
        let is_full = |waiting: &VecDeque<(Instant, TransactionId)>| {
            waiting.len() >= BACKLOG_MIN && waiting.front().is_some_and(|(arrived, _)| now >= *arrived + OVERDUE)
        };
        if is_full(waiting) && swept.is_none_or(|swept| now >= swept + SWEEP_PAUSE) {
            waiting.retain(|(_, id)| is_pending(id));
            *swept = Some(now);
        }
        is_full(waiting)
    }
}

impl Service {
    /// Submits a transaction that came alone. `admit` can refuse it just before its check.
    pub async fn submit_single<E>(
        &self,
        id: TransactionId,
        signed: SignedTransaction,
        admit: impl FnOnce() -> Result<(), E>,
    ) -> Result<Result<TransactionId, SubmitError>, E> {
        let arrived = Instant::now();
        let pending = self.shared.submitter.pending();
        let epoch = self.shared.epoch().terms.epoch();
        let is_pending = |id: &TransactionId| pending.contains(id, epoch);
        // A repeat must not be told that nothing was queued, and no load may keep an operator from governing.
        let may_shed = !is_pending(&id) && !syndic_ledger::governs(&signed.content);
        let place = Arc::clone(&self.singles).acquire_owned();
        let place = match may_shed {
            true if self.backlog.is_full(arrived, is_pending) => None,
            true => tokio::time::timeout(OVERDUE, place).await.ok(),
            false => Some(place.await),
        };
        let Some(place) = place else {
            add(&self.shared.board.tallies.transactions_refused_at_entry, 1);
            return Ok(Err(SubmitError::Backlog));
        };
        admit()?;
        let verdict = self.shared.submitter.submit_all(vec![Ok(signed)], place.ok()).await.pop();
        if may_shed && matches!(verdict, Some(Ok(_))) {
            self.backlog.add(arrived, id);
        }
        Ok(verdict.unwrap_or(Err(SubmitError::Unreadable)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::hash::{Context, hash};

    #[test]
    fn the_backlog_is_full_only_while_many_wait_and_the_oldest_is_overdue() {
        let backlog = Backlog::default();
        let begun = Instant::now();
        let id = |number: usize| TransactionId(hash(Context::Document, &number.to_be_bytes()));
        (1..BACKLOG_MIN).for_each(|number| backlog.add(begun, id(number)));
        assert!(!backlog.is_full(begun + 9 * OVERDUE, |_| true), "few");
        backlog.add(begun, id(0));
        assert!(!backlog.is_full(begun + OVERDUE / 2, |_| true), "young");
        assert!(backlog.is_full(begun + OVERDUE, |_| true));
        assert!(!backlog.is_full(begun + 2 * OVERDUE, |pending| *pending == id(1)), "all but the oldest were executed");
    }
}

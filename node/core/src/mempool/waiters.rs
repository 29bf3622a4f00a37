//! Notifies requests that are waiting for a transaction's outcome.

use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, Mutex};
use syndic_types::transaction::TransactionId;
use tokio::sync::oneshot;

/// Enough for 1,000 clients with 100 payments in flight each. Further requests are told to retry.
const WAITERS_MAX: usize = 100_000;

/// The registered waiters, by transaction id. A waiter is removed when it is woken or dropped.
#[derive(Default)]
pub struct Waiters(Mutex<Table>);

#[derive(Default)]
struct Table {
    /// Keyed by waiter number for fast removal: all waiters may share one transaction, and a removal holds the lock
    /// that the executor needs.
    by_transaction: HashMap<TransactionId, BTreeMap<u64, oneshot::Sender<()>>>,
    count: usize,
    next: u64,
}

/// One registration. Dropping it unregisters.
pub struct Waiter {
    waiters: Arc<Waiters>,
    transaction: TransactionId,
    number: u64,
    woken: oneshot::Receiver<()>,
}

impl Waiter {
    /// Waits until the transaction has been executed and stored.
    pub async fn executed(&mut self) {
        // An error means that the sender was dropped; the caller then looks up the outcome itself.
        let _ = (&mut self.woken).await;
    }
}

impl Drop for Waiter {
    fn drop(&mut self) {
        let Ok(mut table) = self.waiters.0.lock() else { return };
        let Some(waiting) = table.by_transaction.get_mut(&self.transaction) else { return };
        let (was_there, is_empty) = (waiting.remove(&self.number).is_some(), waiting.is_empty());
        table.count -= usize::from(was_there);
        if is_empty {
            table.by_transaction.remove(&self.transaction);
        }
    }
}

impl Waiters {
    /// Registers to be woken when a transaction has been executed and stored. Register before looking up the outcome,
    /// so that no wake-up is lost. Returns `None` if there are too many waiters.
    pub fn register(self: &Arc<Self>, transaction: TransactionId) -> Option<Waiter> {
        let mut table = self.0.lock().ok()?;
        if table.count >= WAITERS_MAX {
            return None;
        }
        let (sender, woken) = oneshot::channel();
        let number = table.next;
        table.next += 1;
        table.count += 1;
        table.by_transaction.entry(transaction).or_default().insert(number, sender);
        Some(Waiter { waiters: Arc::clone(self), transaction, number, woken })
    }

    /// Wakes the waiters of these transactions.
    pub fn wake<'a>(&self, transactions: impl Iterator<Item = &'a TransactionId>) {
        if let Ok(mut table) = self.0.lock()
            && table.count > 0
        {
            for transaction in transactions {
                let woken = table.by_transaction.remove(transaction).unwrap_or_default();
                table.count -= woken.len();
                for sender in woken.into_values() {
                    // The send fails only if the waiter is already gone.
                    let _ = sender.send(());
                }
            }
        }
    }

    /// The number of waiters.
    pub fn len(&self) -> usize {
        self.0.lock().map_or(0, |table| table.count)
    }

    /// Whether there are no waiters.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The bound of [`Waiters::len`].
    pub const fn limit(&self) -> usize {
        WAITERS_MAX
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::hash::Digest;

    fn id(mark: u8) -> TransactionId {
        TransactionId(Digest::from_bytes([mark; 32]))
    }

    #[test]
    fn who_waits_for_one_transaction_again_and_again_leaves_nothing_behind() {
        let waiters = Arc::new(Waiters::default());
        for _ in 0..3 * WAITERS_MAX {
            assert!(waiters.register(id(1)).is_some());
        }
        assert_eq!((waiters.len(), waiters.0.lock().unwrap().by_transaction.len()), (0, 0));
    }

    #[test]
    fn the_number_of_the_waiting_is_bounded_also_for_one_transaction() {
        let waiters = Arc::new(Waiters::default());
        let mut waiting: Vec<Waiter> = (0..WAITERS_MAX).map_while(|_| waiters.register(id(1))).collect();
        assert!(waiting.len() == WAITERS_MAX && waiters.register(id(2)).is_none());
        waiting.truncate(WAITERS_MAX / 2);
        assert_eq!(waiters.len(), WAITERS_MAX / 2);
        waiters.wake([id(1)].iter());
        assert_eq!(waiters.len(), 0);
        drop(waiting);
        assert!(waiters.register(id(2)).is_some());
    }

    #[tokio::test]
    async fn who_is_woken_has_been_waiting_for_that_transaction() {
        let waiters = Arc::new(Waiters::default());
        let (mut one, mut other) = (waiters.register(id(1)).unwrap(), waiters.register(id(2)).unwrap());
        waiters.wake([id(1)].iter());
        one.executed().await;
        assert!(other.woken.try_recv().is_err() && waiters.len() == 1);
    }
}

//! A replica's mempool: transactions on their way to an upstream node, and those that an upstream has taken but this
//! replica has not executed yet. Internal to Syndic's crates.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use syndic_ledger::SkipReason;
use syndic_storage::{ChainStore, StorageError};
use syndic_types::codec;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::Refusal;
use syndic_types::transaction::{SignedTransaction, TransactionId};
use tokio::sync::{mpsc, oneshot};

/// The most transactions that wait to be forwarded; also the number of unconfirmed ones at which no more are taken.
pub const FORWARDED_MAX: usize = 50_000;
/// How long after an upstream took a transaction it is sent again, unless it was executed. The wait then doubles.
const RESEND_FIRST: Duration = Duration::from_secs(2);
/// The longest wait between two resends.
const RESEND_MAX: Duration = Duration::from_secs(16);

/// An upstream's answer for one transaction.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Answer {
    /// It is in the upstream's mempool, or may be.
    Accepted,
    /// The upstream's dry run refused it.
    Refused(Box<Refusal>),
    /// Its reference belongs to this other transaction.
    ReferenceReused(TransactionId),
    /// A block would skip it.
    Skipped(SkipReason),
    /// The mempool is full.
    QueueFull,
    /// The institution's quota of unexecuted batches is full.
    Backlog,
    /// The institution is suspended or removed.
    Inactive,
    /// The institution cannot create batches in this epoch.
    NoAuthor,
    /// The upstream cannot be reached, is in read-only mode or is behind.
    Unavailable,
}

impl Answer {
    /// Whether the refusal is about the upstream, so that another one may accept the transaction.
    pub const fn invites_another(&self) -> bool {
        matches!(self, Self::QueueFull | Self::NoAuthor | Self::Unavailable)
    }
}

/// A transaction as it is forwarded.
#[derive(Debug, Clone)]
pub struct Encoded {
    /// Its id.
    pub id: TransactionId,
    /// No block after this time can include it.
    pub valid_until: Timestamp,
    /// The signed transaction.
    pub bytes: Arc<[u8]>,
}

/// A transaction to forward, and the client that waits for the answer.
pub struct Offer {
    /// The transaction.
    pub transaction: Encoded,
    /// Receives the answer.
    pub done: oneshot::Sender<Answer>,
}

struct Unconfirmed {
    transaction: Encoded,
    resend_at: Instant,
    wait: Duration,
}

/// The queue to the forwarder, and the unconfirmed transactions.
pub struct Forwarding {
    queue: mpsc::Sender<Offer>,
    unconfirmed: Mutex<HashMap<TransactionId, Unconfirmed>>,
}

impl Forwarding {
    /// Creates it, with the receiving end of its queue.
    pub fn new() -> (Arc<Self>, mpsc::Receiver<Offer>) {
        let (queue, offers) = mpsc::channel(FORWARDED_MAX);
        (Arc::new(Self { queue, unconfirmed: Mutex::default() }), offers)
    }

    fn table(&self) -> MutexGuard<'_, HashMap<TransactionId, Unconfirmed>> {
        self.unconfirmed.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Queues a transaction for the forwarder; `None` if there is no room.
    pub(super) fn offer(&self, id: TransactionId, signed: &SignedTransaction) -> Option<oneshot::Receiver<Answer>> {
        if self.unconfirmed() >= FORWARDED_MAX {
            return None;
        }
        let transaction = Encoded { id, valid_until: signed.content.valid_until, bytes: codec::encode(signed).into() };
        let (done, answer) = oneshot::channel();
        self.queue.try_send(Offer { transaction, done }).ok().map(|()| answer)
    }

    /// Keeps a transaction that an upstream has taken, until it is executed or has expired.
    pub fn keep(&self, transaction: Encoded, now: Instant) {
        let id = transaction.id;
        self.table().entry(id).or_insert(Unconfirmed {
            transaction,
            resend_at: now + RESEND_FIRST,
            wait: RESEND_FIRST,
        });
    }

    /// Whether a transaction is kept.
    pub fn contains(&self, id: &TransactionId) -> bool {
        self.table().contains_key(id)
    }

    /// How many transactions are kept.
    pub fn unconfirmed(&self) -> usize {
        self.table().len()
    }

    /// Forgets the transactions that were executed or have expired. Blocks.
    ///
    /// # Errors
    /// The disk fails.
    pub fn confirm(&self, store: &ChainStore) -> Result<(), StorageError> {
        let kept: Vec<_> = self.table().iter().map(|(id, kept)| (*id, kept.transaction.valid_until)).collect();
        let now = store.head().timestamp;
        for (id, valid_until) in kept {
            if now > valid_until || store.transaction_location(&id)?.is_some() {
                self.table().remove(&id);
            }
        }
        Ok(())
    }

    /// The transactions to send again now: the longest overdue first, and at most `count`.
    pub fn overdue(&self, now: Instant, count: usize) -> Vec<Encoded> {
        let mut table = self.table();
        let mut due: Vec<&mut Unconfirmed> = table.values_mut().filter(|kept| kept.resend_at <= now).collect();
        due.sort_unstable_by_key(|kept| kept.resend_at);
        let postpone = |kept: &mut Unconfirmed| {
            kept.wait = (kept.wait * 2).min(RESEND_MAX);
            kept.resend_at = now + kept.wait;
            kept.transaction.clone()
        };
        due.into_iter().take(count).map(postpone).collect()
    }
}

//! The references of recent transactions, so that a reference reused with other content can be refused.
//!
//! - A reference is scoped to a set of signers, so no client can occupy another's.
//! - This is a node-local check, not a ledger rule. It covers the transactions that this node accepted, received in
//!   batches, or executed in the hour before it started, and remembers at least the last [`REMEMBERED_MIN`].
//! - A reference is free again once its transaction was refused or has expired.

use foldhash::fast::RandomState;
use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use syndic_storage::{BatchStore, ChainStore, StorageError};
use syndic_types::hash::{self, Context};
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::receipt::Outcome;
use syndic_types::transaction::{Transaction, TransactionId, VALIDITY_MILLISECONDS_MAX};

/// The entries in each of the two generations; together they take about 35 MB when full.
const REMEMBERED_MIN: usize = 200_000;

type Key = [u8; 16];

/// The transaction that holds a reference.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Holder {
    pub id: TransactionId,
    pub valid_until: Timestamp,
    /// Set once its receipt was read, so that retries do not read it again.
    is_applied: bool,
}

/// Recent references, in a newer and an older generation.
#[derive(Default)]
pub struct References(Mutex<[HashMap<Key, Holder, RandomState>; 2]>);

/// The lookup key: a hash of reference and signers. `None` for the all-zero reference, which means "no reference".
fn key_of(content: &Transaction) -> Option<Key> {
    if content.reference == [0; 16] {
        return None;
    }
    let digest = hash::hash_of(Context::Document, &(content.reference, &content.signers));
    digest.as_bytes().first_chunk().copied()
}

fn insert([newer, older]: &mut [HashMap<Key, Holder, RandomState>; 2], key: Key, holder: Holder) {
    if newer.len() >= REMEMBERED_MIN {
        std::mem::swap(newer, older);
        newer.clear();
    }
    newer.insert(key, holder);
}

impl Holder {
    const fn of(id: TransactionId, content: &Transaction) -> Self {
        Self { id, valid_until: content.valid_until, is_applied: false }
    }

    /// Whether the transaction was applied or still can be.
    fn is_standing(&mut self, store: &ChainStore) -> Result<bool, StorageError> {
        // Read the head first, so that a transaction executed between the two reads does not look expired.
        let now = store.head().timestamp;
        if !self.is_applied {
            let Some(at) = store.transaction_location(&self.id)? else { return Ok(now < self.valid_until) };
            let receipt = store.receipt(at.height, at.position)?;
            self.is_applied = receipt.is_none_or(|receipt| matches!(receipt.outcome, Outcome::Applied { .. }));
        }
        Ok(self.is_applied)
    }
}

impl References {
    fn lock(&self) -> MutexGuard<'_, [HashMap<Key, Holder, RandomState>; 2]> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The transaction that holds `content`'s reference for the same signers, unless it was refused or has expired.
    pub fn holder(&self, content: &Transaction, store: &ChainStore) -> Result<Option<Holder>, StorageError> {
        let Some(key) = key_of(content) else { return Ok(None) };
        let mut known = self.lock();
        let Some(holder) = known.iter_mut().find_map(|generation| generation.get_mut(&key)) else { return Ok(None) };
        Ok(holder.is_standing(store)?.then_some(*holder))
    }

    /// Claims the reference for transaction `id`. If another transaction holds it, returns that one's id instead.
    pub fn claim(
        &self,
        id: TransactionId,
        content: &Transaction,
        store: &ChainStore,
    ) -> Result<Option<TransactionId>, StorageError> {
        let Some(key) = key_of(content) else { return Ok(None) };
        let mut known = self.lock();
        if let Some(holder) = known.iter_mut().find_map(|generation| generation.get_mut(&key))
            && holder.id != id
            && holder.is_standing(store)?
        {
            return Ok(Some(holder.id));
        }
        insert(&mut known, key, Holder::of(id, content));
        Ok(None)
    }

    /// Records the references in a peer's batch. The latest use of a reference wins, unless an earlier one is known to
    /// be applied.
    pub fn note<'a>(&self, transactions: impl Iterator<Item = (TransactionId, &'a Transaction)>) {
        let keyed = transactions.filter_map(|(id, content)| Some((key_of(content)?, Holder::of(id, content))));
        let keyed: Vec<(Key, Holder)> = keyed.collect();
        let mut known = self.lock();
        for (key, holder) in keyed {
            if !known.iter().any(|generation| generation.get(&key).is_some_and(|known| known.is_applied)) {
                insert(&mut known, key, holder);
            }
        }
    }

    /// Reads the last hour of the chain into the older generation, newest block first.
    pub fn reload(&self, store: &ChainStore, batches: &BatchStore) -> Result<(), StorageError> {
        let head = store.head();
        let (since, mut count) = (head.timestamp.saturating_sub(VALIDITY_MILLISECONDS_MAX), 0);
        for height in (1..=head.height.get()).rev() {
            let Some(block) = store.block(Height::new(height))?.filter(|block| block.timestamp >= since) else { break };
            for digest in &block.batches {
                let Some(batch) = batches.get(digest)? else { continue };
                let [_, older] = &mut *self.lock();
                for (id, signed) in batch.ids.iter().zip(&batch.batch.content.transactions) {
                    if let Some(key) = key_of(&signed.content) {
                        older.entry(key).or_insert_with(|| Holder::of(*id, &signed.content));
                    }
                }
                count += batch.ids.len();
                if count >= REMEMBERED_MIN {
                    return Ok(());
                }
            }
        }
        Ok(())
    }
}

//! State entries by account, in the order of the accounts: those that have outstanding payments, or the accounts themselves.
//! Internal to Syndic's crates.
//!
//! - The first query builds the index by a scan of the state. From then on it follows the blocks.
//! - It is on disk, behind a small cache.
//! - An answer includes every entry that is listed in the caller's snapshot, even if blocks were executed since.
//! - Execution never waits for it: its changes queue until a query or [`EntryIndex::catch_up`] applies them.

mod table;

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::ops::Bound;
use std::sync::{Mutex, MutexGuard, PoisonError};
use syndic_ledger::outstanding::{listing, prefixes};
use syndic_storage::{StateSnapshot, StorageError};
use syndic_types::account::AccountId;
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};
use table::{Changes, Table, Term, Terms};

/// How many changes are queued before the first query, whose snapshot may be slightly old, and after it. Each block counts as one
/// too. With more, the oldest are dropped, and the next query builds the index again.
const QUEUED_UNUSED_MAX: usize = 1 << 12;
const QUEUED_MAX: usize = 1 << 20;
/// So many blocks are queued whatever they change.
const QUEUED_BLOCKS_MIN: usize = 8;

/// Which entries an index has.
struct Content {
    kinds: Vec<KeyPrefix>,
    terms_of: fn(StateKey, &StateValue) -> Terms,
}

#[derive(Default)]
struct Queue {
    blocks: VecDeque<Changes>,
    changes: usize,
    is_used: bool,
}

impl Queue {
    fn pop(&mut self) -> Option<Changes> {
        self.blocks.pop_front().inspect(|(_, changes)| self.changes -= changes.len() + 1)
    }
}

/// The index.
pub struct EntryIndex {
    content: Content,
    table: Mutex<Option<Table>>,
    queue: Mutex<Queue>,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl EntryIndex {
    /// The index of the entries that have outstanding payments.
    pub fn of_outstanding_payments() -> Self {
        Self::of(prefixes(), |key, value| {
            let Some(listing) = listing(key, value) else { return Terms::new() };
            let terms = listing.runs.iter().map(|run| Term::run(run)).chain([Term::LiveUntil(listing.live_until)]);
            terms.flat_map(|term| listing.accounts.iter().map(move |account| (*account, term))).collect()
        })
    }

    /// The index of the accounts. The state has them in the order of their encoding, which is not that of their numbers.
    pub fn of_accounts() -> Self {
        Self::of(vec![KeyPrefix::Account], |key, _| {
            let StateKey::Account(account) = key else { return Terms::new() };
            vec![(account, Term::LiveUntil(Timestamp::MAX))]
        })
    }

    fn of(kinds: Vec<KeyPrefix>, terms_of: fn(StateKey, &StateValue) -> Terms) -> Self {
        Self { content: Content { kinds, terms_of }, table: Mutex::default(), queue: Mutex::default() }
    }

    /// An account's entries that may be live at or after a time, and those of some runs. Labels match by their fingerprints.
    ///
    /// # Errors
    /// The disk fails.
    pub fn entries(
        &self,
        snapshot: &StateSnapshot<'_>,
        account: AccountId,
        live_at: Timestamp,
        runs: &[&str],
    ) -> Result<BTreeSet<StateKey>, StorageError> {
        let (height, live) = (snapshot.head().height, Term::LiveUntil(live_at)..=Term::LiveUntil(Timestamp::MAX));
        self.read(snapshot, |table| {
            let mut keys = BTreeSet::new();
            for terms in runs.iter().map(|run| Term::run(run)..=Term::run(run)).chain([live]) {
                keys.extend(table.entries(account, &terms, height)?);
            }
            Ok(keys)
        })
    }

    /// Up to `limit` wanted accounts that may have entries, in ascending order from `start` on. `skip` moves a bound past
    /// accounts that are not wanted, and gives `None` after the last wanted one.
    ///
    /// # Errors
    /// The disk fails.
    pub fn accounts(
        &self,
        snapshot: &StateSnapshot<'_>,
        mut start: Bound<AccountId>,
        limit: usize,
        skip: impl Fn(Bound<AccountId>) -> Option<Bound<AccountId>>,
    ) -> Result<Vec<AccountId>, StorageError> {
        self.read(snapshot, |table| {
            let mut accounts = Vec::new();
            while accounts.len() < limit
                && let Some(wanted) = skip(start)
                && let Some(found) = table.first_account(wanted)?
            {
                if skip(Bound::Included(found)) == Some(Bound::Included(found)) {
                    accounts.push(found);
                }
                start = Bound::Excluded(found);
            }
            Ok(accounts)
        })
    }

    /// Takes a block's changes before they are committed, so that no snapshot is ahead of the index.
    pub fn executed(&self, changes: &BTreeMap<StateKey, Option<StateValue>>) {
        let Some(Some(StateValue::Chain(chain))) = changes.get(&StateKey::Chain) else { return };
        let Content { kinds, terms_of } = &self.content;
        let own = changes.iter().filter(|(key, _)| kinds.contains(&key.kind()));
        let own = own.map(|(key, value)| (*key, value.as_ref().map_or_else(Terms::new, |value| terms_of(*key, value))));
        self.enqueue(chain.height, own.collect());
    }

    fn enqueue(&self, height: Height, changes: Vec<(StateKey, Terms)>) {
        let mut queue = lock(&self.queue);
        queue.changes += changes.len() + 1;
        queue.blocks.push_back((height, changes));
        let most = if queue.is_used { QUEUED_MAX } else { QUEUED_UNUSED_MAX };
        while queue.changes > most && queue.blocks.len() > QUEUED_BLOCKS_MIN {
            queue.pop();
        }
    }

    /// Whether [`Self::catch_up`] has work.
    pub fn is_behind(&self) -> bool {
        let queue = lock(&self.queue);
        queue.is_used && !queue.blocks.is_empty()
    }

    /// Applies the queued blocks, unless a query is at it. Call it regularly, where it may block.
    pub fn catch_up(&self) {
        if let Ok(mut table) = self.table.try_lock() {
            self.apply_queued(&mut table);
        }
    }

    /// After a gap, the table serves only the snapshots that it has reached, and a later one replaces it. If its disk fails, it is
    /// dropped.
    fn apply_queued(&self, held: &mut Option<Table>) {
        let Some(table) = held else { return };
        // Not beyond those that are there now, so that a query ends.
        let count = lock(&self.queue).blocks.len();
        for _ in 0..count {
            let mut queue = lock(&self.queue);
            if queue.blocks.front().is_none_or(|(height, _)| height.since(table.newest) > 1) {
                queue.is_used = false;
                return;
            }
            let Some(block) = queue.pop() else { return };
            drop(queue);
            if table.apply(block).is_err() {
                (*held, lock(&self.queue).is_used) = (None, false);
                return;
            }
        }
    }

    fn read<T>(
        &self,
        snapshot: &StateSnapshot<'_>,
        read: impl FnOnce(&Table) -> Result<T, StorageError>,
    ) -> Result<T, StorageError> {
        let (height, mut held) = (snapshot.head().height, lock(&self.table));
        self.apply_queued(&mut held);
        match held.as_ref() {
            Some(table) if height < table.oldest => {
                drop(held);
                read(&Table::scan(snapshot, &self.content)?)
            }
            Some(table) if height <= table.newest => read(table),
            _ => {
                *held = None;
                lock(&self.queue).is_used = true;
                let built = Table::scan(snapshot, &self.content);
                lock(&self.queue).is_used = built.is_ok();
                read(held.insert(built?))
            }
        }
    }
}

#[cfg(test)]
mod tests;

//! The state entries that have outstanding payments, by account. Internal to Syndic's crates.
//!
//! - The first query builds the index by a scan of the state. From then on each block updates it.
//! - An answer includes every entry that is listed in the caller's snapshot, even if blocks were executed since.
//! - Execution never waits for a query: its changes queue while one holds the index.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::ops::Bound;
use std::sync::{Mutex, MutexGuard, PoisonError};
use syndic_ledger::outstanding::{Listing, listing, prefixes};
use syndic_storage::{StatePrefix, StateSnapshot, StorageError};
use syndic_types::account::AccountId;
use syndic_types::families::payment_order::OrderKind;
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::state::{StateKey, StateValue};

/// For how many blocks a removed row still serves older snapshots. An even older snapshot costs a scan.
const RETIRED_BLOCKS: u64 = 512;
/// How many blocks are queued before the first query, whose snapshot may be slightly old.
const UNUSED_BLOCKS: usize = 8;
/// The least state key.
const FIRST_KEY: StateKey = StateKey::Parameters;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Term {
    Run([u8; 8]),
    LiveUntil(Timestamp),
}

impl Term {
    fn run(label: &str) -> Self {
        Self::Run(OrderKind::Payment.run_prefix(label))
    }
}

type Row = (AccountId, Term, StateKey);
type Changes = (Height, Vec<(StateKey, Option<Listing>)>);

fn rows_of(key: StateKey, listing: &Listing) -> Vec<Row> {
    let terms = listing.runs.iter().map(|run| Term::run(run)).chain([Term::LiveUntil(listing.live_until)]);
    terms.flat_map(|term| listing.accounts.iter().map(move |account| (*account, term, key))).collect()
}

/// The index for the heights from `oldest` to `newest`.
struct Table {
    oldest: Height,
    newest: Height,
    listings: BTreeMap<StateKey, Listing>,
    /// Each row, with the height that removed it.
    rows: BTreeMap<Row, Height>,
    retired: VecDeque<(Height, Row)>,
}

impl Table {
    fn at(height: Height) -> Self {
        Self {
            oldest: height,
            newest: height,
            listings: BTreeMap::new(),
            rows: BTreeMap::new(),
            retired: VecDeque::new(),
        }
    }

    fn scan(snapshot: &StateSnapshot<'_>) -> Result<Self, StorageError> {
        let mut table = Self::at(snapshot.head().height);
        for prefix in prefixes() {
            for entry in snapshot.scan(StatePrefix::Of(prefix), None)? {
                let (key, value) = entry?;
                table.put(key, listing(key, &value));
            }
        }
        Ok(table)
    }

    fn put(&mut self, key: StateKey, listing: Option<Listing>) {
        if self.listings.get(&key) == listing.as_ref() {
            return;
        }
        for row in self.listings.remove(&key).map(|old| rows_of(key, &old)).unwrap_or_default() {
            self.rows.insert(row, self.newest);
            self.retired.push_back((self.newest, row));
        }
        if let Some(listing) = listing {
            self.rows.extend(rows_of(key, &listing).into_iter().map(|row| (row, Height::MAX)));
            self.listings.insert(key, listing);
        }
    }

    /// Applies the next block. After a gap the table stays behind, and the next query replaces it.
    fn apply(&mut self, (height, changes): Changes) {
        if self.newest.next() != Some(height) {
            return;
        }
        self.newest = height;
        changes.into_iter().for_each(|(key, listing)| self.put(key, listing));
        while let Some((at, row)) = self.retired.front().copied().filter(|(at, _)| height.since(*at) > RETIRED_BLOCKS) {
            self.retired.pop_front();
            self.oldest = at;
            if self.rows.get(&row) == Some(&at) {
                self.rows.remove(&row);
            }
        }
    }
}

/// The index.
#[derive(Default)]
pub struct OutstandingIndex {
    table: Mutex<Option<Table>>,
    queued: Mutex<VecDeque<Changes>>,
}

impl OutstandingIndex {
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
        let (height, live) = (snapshot.head().height, (Term::LiveUntil(live_at), Term::LiveUntil(Timestamp::MAX)));
        self.read(snapshot, |table| {
            let mut keys = BTreeSet::new();
            for (first, last) in runs.iter().map(|run| Term::run(run)).map(|term| (term, term)).chain([live]) {
                let rows = table.rows.range((account, first, FIRST_KEY)..);
                let own = rows.take_while(|(row, _)| row.0 == account && row.1 <= last);
                keys.extend(own.filter(|(_, removed)| height < **removed).map(|(row, _)| row.2));
            }
            keys
        })
    }

    /// Up to `limit` wanted accounts that have entries, in ascending order from `first` on.
    ///
    /// # Errors
    /// The disk fails.
    pub fn accounts(
        &self,
        snapshot: &StateSnapshot<'_>,
        first: Option<AccountId>,
        limit: usize,
        is_wanted: impl Fn(AccountId) -> bool,
    ) -> Result<Vec<AccountId>, StorageError> {
        let start: Bound<Row> =
            first.map_or(Bound::Unbounded, |first| Bound::Included((first, Term::Run([0; 8]), FIRST_KEY)));
        self.read(snapshot, |table| {
            let (all, mut last) = (table.rows.range((start, Bound::Unbounded)).map(|(row, _)| row.0), None);
            all.filter(|account| last.replace(*account) != Some(*account) && is_wanted(*account)).take(limit).collect()
        })
    }

    /// Takes a block's changes before they are committed, so that no snapshot is ahead of the index.
    pub fn executed(&self, changes: &BTreeMap<StateKey, Option<StateValue>>) {
        let Some(Some(StateValue::Chain(chain))) = changes.get(&StateKey::Chain) else { return };
        let kinds = prefixes();
        let own = changes.iter().filter(|(key, _)| kinds.contains(&key.kind()));
        let listed = own.map(|(key, value)| (*key, value.as_ref().and_then(|value| listing(*key, value)))).collect();
        self.queue().push_back((chain.height, listed));
        let Ok(mut table) = self.table.try_lock() else { return };
        if let Some(table) = table.as_mut() {
            self.catch_up(table);
        }
        let mut queue = self.queue();
        while queue.len() > UNUSED_BLOCKS {
            queue.pop_front();
        }
    }

    fn queue(&self) -> MutexGuard<'_, VecDeque<Changes>> {
        self.queued.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn catch_up(&self, table: &mut Table) {
        let blocks = std::mem::take(&mut *self.queue());
        blocks.into_iter().for_each(|block| table.apply(block));
    }

    fn read<T>(&self, snapshot: &StateSnapshot<'_>, read: impl FnOnce(&Table) -> T) -> Result<T, StorageError> {
        let (height, mut held) = (snapshot.head().height, self.table.lock().unwrap_or_else(PoisonError::into_inner));
        if let Some(table) = held.as_mut() {
            self.catch_up(table);
            if height < table.oldest {
                drop(held);
                return Ok(read(&Table::scan(snapshot)?));
            }
            if height <= table.newest {
                return Ok(read(table));
            }
        }
        Ok(read(held.insert(Table::scan(snapshot)?)))
    }
}

//! The index of open reservations (`syndic_ledger::reservation`), ordered by when this node submits their release.
//!
//! - The node of the owner's institution submits a release as soon as the reservation expires. The other nodes do so
//!   later, in case that node is down.
//! - The index is built by a scan of the state and updated from each block's changes. Its size is bounded, and the scan
//!   is repeated while some reservations do not fit.
//! - One transaction releases many reservations. If the ledger refuses it, they are retried in small groups and then
//!   one by one, so that a blocked release (of frozen funds, for example) delays no other. A sealed-bid auction always
//!   gets its own transaction.
//! - The release of an agreement or contract is also tried whenever a state entry that it watches changes. The dry run
//!   decides whether it is due.

mod window;

use super::entry_index::EntryIndex;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;
use std::sync::{Mutex, MutexGuard, PoisonError};
use syndic_ledger::{Reservation, reservation, reservation_prefixes};
use syndic_storage::{ChainStore, StatePrefix, StorageError};
use syndic_types::account::AccountId;
use syndic_types::codec;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{STATE_ENTRY_BYTES_MAX, StateKey, StateValue};
use syndic_types::transaction::INSTRUCTIONS_MAX;
use window::{Window, group_of};

/// How much later than the owner's node the other nodes submit a release, in milliseconds.
const OTHERS_AFTER: u64 = 30_000;
/// A release that was submitted but not executed is retried after this many milliseconds.
const SEND_AGAIN: u64 = 10_000;
/// The most transactions per poll for first attempts, applied separately to grouped, single and woken releases.
const NEW_AT_ONCE: usize = 48;
/// The most transactions per poll for retries.
const AGAIN_AT_ONCE: usize = 16;
/// How many releases share a transaction on their first retry.
const SECOND_TIME: usize = 8;
/// The approximate memory use of one indexed reservation, in bytes.
const BYTES_EACH: usize = 2048;
/// The index's minimum capacity in reservations, however small the memory budget.
const KEPT_MIN: usize = 1024;
/// The most state entries scanned for one page of an account's reservations while the index is incomplete.
const SCANNED_MAX: usize = 100_000;

/// An open reservation, by its state key.
type Held = StateKey;

/// A reservation's expiry time and its owner's institution.
type End = (Timestamp, InstitutionCode);

/// Reservations whose release has not been submitted yet, by expiry time.
type New = BTreeSet<(Timestamp, Held, InstitutionCode)>;

/// The open reservations, sorted by due time so that a poll visits only those that are due.
#[derive(Default)]
struct Open {
    /// Not submitted yet, and can share a transaction.
    new: New,
    /// Not submitted yet, and need a transaction each.
    new_alone: New,
    /// Already submitted, by retry time.
    again: BTreeSet<(Timestamp, Held)>,
    /// Each reservation's release instructions, and whether they need a transaction of their own.
    releases: BTreeMap<Held, (Vec<Instruction>, bool)>,
    /// Each reservation's expiry and submission state, which locate it in the three queues above.
    places: BTreeMap<Held, (End, Option<Sent>)>,
    /// The state keys that each reservation watches. `watchers` is the reverse index.
    watches: BTreeMap<Held, Vec<StateKey>>,
    watchers: BTreeMap<StateKey, BTreeSet<Held>>,
    /// Reservations to try because a watched entry changed: whether the change is still untried, and when the
    /// `OTHERS_AFTER` delay of the fallback attempt began.
    woken: BTreeMap<Held, (bool, Option<Timestamp>)>,
    /// The accounts that are party to each reservation.
    parties: BTreeMap<Held, Vec<AccountId>>,
    /// The reverse of `parties`. Keys are encoded, so that they sort in the same order as a state scan.
    of_accounts: BTreeMap<AccountId, BTreeSet<Vec<u8>>>,
    window: Window,
    /// Whether every open reservation is in the index.
    is_complete: bool,
    /// Whether a reservation was left out for lack of room since the last scan began.
    has_left_out: bool,
}

/// The retry state of a submitted release.
#[derive(Debug, Clone, Copy)]
struct Sent {
    /// When to retry.
    again: Timestamp,
    /// Whether it has been retried before.
    repeatedly: bool,
}

impl Open {
    fn is_alone(&self, held: &Held) -> bool {
        self.releases.get(held).is_some_and(|(_, is_alone)| *is_alone)
    }

    fn put(&mut self, held: Held, reservation: Option<Reservation>) {
        if let Some(((until, by), _)) = self.places.get(&held) {
            self.window.remove((*by, self.watches.contains_key(&held)), *until, held);
        }
        self.set(held, None);
        self.releases.remove(&held);
        for key in self.watches.remove(&held).unwrap_or_default() {
            if self.watchers.get_mut(&key).is_some_and(|all| all.remove(&held) && all.is_empty()) {
                self.watchers.remove(&key);
            }
        }
        for account in self.parties.remove(&held).unwrap_or_default() {
            if self.of_accounts.get_mut(&account).is_some_and(|all| all.remove(&codec::encode(&held)) && all.is_empty())
            {
                self.of_accounts.remove(&account);
            }
        }
        if let Some(open) = &reservation {
            self.window.insert(group_of(open), open.until, held);
        }
        if let Some(Reservation { until, owner, others, release, followed_by, is_alone, watches, .. }) = reservation {
            let parties: Vec<AccountId> = others.into_iter().chain([owner]).collect();
            parties
                .iter()
                .for_each(|account| _ = self.of_accounts.entry(*account).or_default().insert(codec::encode(&held)));
            self.parties.insert(held, parties);
            if !watches.is_empty() {
                watches.iter().for_each(|key| _ = self.watchers.entry(*key).or_default().insert(held));
                self.watches.insert(held, watches);
                // Try it now: a watched entry may have changed before a restart, or in the same block.
                self.woken.entry(held).or_default().0 = true;
            }
            self.releases.insert(held, (std::iter::once(release).chain(followed_by).collect(), is_alone));
            self.set(held, Some((until, owner.institution)));
        }
        if let Some(surplus) = self.window.surplus() {
            (self.has_left_out, self.is_complete) = (true, false);
            self.woken.remove(&surplus);
            self.put(surplus, None);
        }
    }

    fn new_like(&mut self, held: Held) -> &mut New {
        if self.is_alone(&held) { &mut self.new_alone } else { &mut self.new }
    }

    fn set(&mut self, held: Held, end: Option<End>) {
        if let Some(((until, by), again)) = self.places.remove(&held) {
            self.new_like(held).remove(&(until, held, by));
            if let Some(sent) = again {
                self.again.remove(&(sent.again, held));
            }
        }
        if let Some((until, by)) = end {
            self.places.insert(held, ((until, by), None));
            self.new_like(held).insert((until, held, by));
        }
    }

    fn sent(&mut self, held: Held, now: Timestamp) {
        let Some((end, sent)) = self.places.get_mut(&held) else { return };
        let ((until, by), again) = (*end, now.saturating_add(SEND_AGAIN));
        match sent.replace(Sent { again, repeatedly: sent.is_some() }) {
            Some(before) => self.again.remove(&(before.again, held)),
            None => self.new_like(held).remove(&(until, held, by)),
        };
        self.again.insert((again, held));
    }

    /// Takes the woken reservations that this node should try now.
    fn due_woken(&mut self, own: InstitutionCode, now: Timestamp) -> Vec<Held> {
        let mut due = Vec::new();
        self.woken.retain(|held, (is_news, since)| {
            let Some(((_, by), _)) = self.places.get(held) else { return false };
            // Every node also tries once after the delay, because a full block may have skipped the first attempt.
            let is_late = since.get_or_insert(now).saturating_add(OTHERS_AFTER) <= now;
            let is_due = due.len() < NEW_AT_ONCE && (is_late || *by == own && *is_news);
            due.extend(is_due.then_some(*held));
            *is_news &= !is_due;
            !(is_due && is_late)
        });
        due
    }

    /// The releases to retry now, one group per transaction: small groups on the first retry, singly after that.
    fn due_again(&self, now: Timestamp) -> Vec<Vec<Held>> {
        let mut groups: Vec<Vec<Held>> = Vec::new();
        let mut few: Vec<Held> = Vec::new();
        for (_, held) in self.again.iter().take_while(|(at, _)| *at <= now) {
            match self.places.get(held) {
                Some((_, Some(Sent { repeatedly: true, .. }))) => groups.push(vec![*held]),
                _ if self.is_alone(held) => groups.push(vec![*held]),
                _ => few.push(*held),
            }
            if few.len() == SECOND_TIME {
                groups.push(std::mem::take(&mut few));
            }
            if groups.len() == AGAIN_AT_ONCE {
                return groups;
            }
        }
        groups.extend(Some(few).filter(|few| !few.is_empty()));
        groups
    }
}

/// The open reservations, indexed by expiry time and by account.
pub struct ExpiryIndex {
    open: Mutex<Open>,
    outstanding: EntryIndex,
    accounts: EntryIndex,
}

impl Default for ExpiryIndex {
    fn default() -> Self {
        Self {
            open: Mutex::default(),
            outstanding: EntryIndex::of_outstanding_payments(),
            accounts: EntryIndex::of_accounts(),
        }
    }
}

/// The name up to release 0.2.0.
#[doc(hidden)]
pub use ExpiryIndex as Overdue;

/// A page of reservations' state keys, and the cursor for the next page if there may be one.
pub type Page = (Vec<Held>, Option<Held>);

/// Visits the state entries that may be reservations, in encoded key order, until `goes_on` returns false. Returns
/// whether the scan reached the end.
fn scan(
    store: &ChainStore,
    after: Option<&Held>,
    mut goes_on: impl FnMut(Held, Option<Reservation>) -> Result<bool, StorageError>,
) -> Result<bool, StorageError> {
    let (snapshot, mut prefixes) = (store.snapshot()?, reservation_prefixes());
    prefixes.sort_by_key(|prefix| StatePrefix::Of(*prefix).bytes());
    for prefix in prefixes {
        let (bytes, last) = (StatePrefix::Of(prefix).bytes(), after.map(codec::encode).unwrap_or_default());
        if last > bytes && !last.starts_with(&bytes) {
            continue;
        }
        for entry in snapshot.scan(StatePrefix::Of(prefix), after)? {
            let (key, value) = entry?;
            if !goes_on(key, reservation(&key, &value))? {
                return Ok(false);
            }
        }
    }
    Ok(true)
}

impl ExpiryIndex {
    /// An empty index that uses at most about `bytes` of memory. [`Self::refill`] loads the existing reservations.
    pub fn within(bytes: usize) -> Self {
        Self::of((bytes / BYTES_EACH).max(KEPT_MIN))
    }

    fn of(capacity: usize) -> Self {
        Self { open: Mutex::new(Open { window: Window::of(capacity), ..Open::default() }), ..Self::default() }
    }

    /// Builds an index of all reservations in the state.
    ///
    /// # Errors
    /// The disk fails.
    pub fn read(store: &ChainStore) -> Result<Self, StorageError> {
        let found = Self::default();
        found.refill(store, || false).map(|()| found)
    }

    /// Whether the index holds every open reservation. If not, call [`Self::refill`].
    pub fn is_complete(&self) -> bool {
        self.lock().is_complete
    }

    /// Scans the state and adds the reservations that fit. Block execution continues meanwhile.
    ///
    /// # Errors
    /// The disk fails.
    pub fn refill(&self, store: &ChainStore, is_stopping: impl Fn() -> bool) -> Result<(), StorageError> {
        self.lock().has_left_out = false;
        let is_whole = scan(store, None, |key, found| {
            let mut open = self.lock();
            match found.filter(|_| !open.places.contains_key(&key)) {
                // Read again under the lock: the scan's snapshot may be stale and must not undo a later update.
                Some(found) if open.window.has_place(group_of(&found), found.until) => {
                    open.put(key, store.state(&key)?.and_then(|value| reservation(&key, &value)));
                }
                Some(_) => open.has_left_out = true,
                None => {}
            }
            Ok(!is_stopping())
        })?;
        let mut open = self.lock();
        open.is_complete = is_whole && !open.has_left_out;
        Ok(())
    }

    /// The index of outstanding payments. Internal to Syndic's crates.
    #[doc(hidden)]
    pub const fn outstanding(&self) -> &EntryIndex {
        &self.outstanding
    }

    /// The index of accounts. Internal to Syndic's crates.
    #[doc(hidden)]
    pub const fn accounts(&self) -> &EntryIndex {
        &self.accounts
    }

    /// Both of them. Internal to Syndic's crates.
    #[doc(hidden)]
    pub const fn entry_indexes(&self) -> [&EntryIndex; 2] {
        [&self.outstanding, &self.accounts]
    }

    fn lock(&self) -> MutexGuard<'_, Open> {
        self.open.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Applies an executed block's state changes, and wakes the reservations that watch a changed entry.
    pub fn executed(&self, changes: &BTreeMap<StateKey, Option<StateValue>>) {
        let prefixes = reservation_prefixes();
        for (key, value) in changes.iter().filter(|(key, _)| prefixes.contains(&key.kind())) {
            self.lock().put(*key, value.as_ref().and_then(|value| reservation(key, value)));
        }
        let Open { watchers, woken, .. } = &mut *self.lock();
        for held in changes.keys().filter_map(|key| watchers.get(key)).flatten() {
            woken.entry(*held).or_default().0 = true;
        }
    }

    /// Up to `limit` reservations that `account` is party to, starting after the key `after`. While the index is
    /// incomplete, this scans the state instead, and a page can be short without being the last.
    ///
    /// # Errors
    /// The disk fails.
    pub fn of_account(
        &self,
        store: &ChainStore,
        account: AccountId,
        after: Option<Held>,
        limit: usize,
    ) -> Result<Page, StorageError> {
        if let Some(open) = Some(self.lock()).filter(|open| open.is_complete) {
            let start = after.as_ref().map_or(Bound::Unbounded, |after| Bound::Excluded(codec::encode(after)));
            let own =
                open.of_accounts.get(&account).map(|all| all.range((start, Bound::Unbounded))).unwrap_or_default();
            let keys: Vec<Held> =
                own.take(limit).filter_map(|key| codec::decode(key, STATE_ENTRY_BYTES_MAX).ok()).collect();
            let next = keys.last().copied().filter(|_| keys.len() == limit);
            return Ok((keys, next));
        }
        let (mut keys, mut last, mut scanned) = (Vec::new(), None, 0);
        let is_whole = scan(store, after.as_ref(), |key, found| {
            keys.extend(found.filter(|open| open.owner == account || open.others.contains(&account)).map(|_| key));
            (last, scanned) = (Some(key), scanned + 1);
            Ok(keys.len() < limit && scanned < SCANNED_MAX)
        })?;
        Ok((keys, last.filter(|_| !is_whole)))
    }

    /// The release instructions of those reservations in `some` that are still open.
    pub fn releases(&self, some: &[Held]) -> Vec<Instruction> {
        let open = self.lock();
        some.iter().filter_map(|held| open.releases.get(held)).flat_map(|(release, _)| release.clone()).collect()
    }

    /// The reservations that this node should release now, one group per transaction. Marks them as submitted.
    pub fn due(&self, own: InstitutionCode, now: Timestamp) -> Vec<Vec<Held>> {
        let mut open = self.lock();
        let is_ours = |(until, _, by): &&(Timestamp, Held, InstitutionCode)| {
            *by == own || until.saturating_add(OTHERS_AFTER) <= now
        };
        let over = |new: &New, most: usize| {
            let over = new.iter().take_while(|(until, _, _)| *until <= now).filter(is_ours);
            over.map(|(_, held, _)| *held).take(most).collect::<Vec<Held>>()
        };
        let together = over(&open.new, NEW_AT_ONCE * INSTRUCTIONS_MAX);
        let mut due: Vec<Vec<Held>> = together.chunks(INSTRUCTIONS_MAX).map(<[Held]>::to_vec).collect();
        due.extend(over(&open.new_alone, NEW_AT_ONCE).into_iter().map(|held| vec![held]));
        due.extend(open.due_again(now));
        due.iter().flatten().for_each(|held| open.sent(*held, now));
        let woken: Vec<_> =
            open.due_woken(own, now).into_iter().map(|held| vec![held]).filter(|one| !due.contains(one)).collect();
        due.extend(woken);
        due
    }

    /// Schedules another attempt for those of `some` that watch state entries, after a submission that failed before
    /// the dry run gave a result.
    pub fn wake(&self, some: &[Held]) {
        let Open { watches, woken, .. } = &mut *self.lock();
        some.iter().filter(|held| watches.contains_key(held)).for_each(|held| woken.entry(*held).or_default().0 = true);
    }

    /// Marks these releases as never submitted, so that they are grouped again. For a submission that failed because
    /// the node was not accepting transactions, rather than because the ledger refused it.
    pub fn were_not_sent(&self, some: &[Held]) {
        let mut open = self.lock();
        for held in some {
            let end = open.places.get(held).map(|(end, _)| *end);
            open.set(*held, end);
        }
    }
}

#[cfg(test)]
mod tests;

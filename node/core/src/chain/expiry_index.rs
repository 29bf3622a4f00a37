//! The index of open reservations (`syndic_ledger::reservation`), by when this node submits their release.
//!
//! - the node of the giver's institution does it at once, the others after a while, should that one be away;
//! - what is open is known from a scan of the state, and from each block's changes since. Memory holds a bounded number; while
//!   some are left out, the scan is repeated;
//! - many are returned by one transaction. Where the ledger refused that, a few go together, and then each alone: one that has
//!   to wait, because something is frozen, holds up no other. An auction with sealed bids is alone from the beginning;
//! - an agreement or contract is also tried whenever an entry changes that it watches. The dry run says whether it is due.

mod window;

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

/// So many milliseconds later the nodes of other institutions do it.
const OTHERS_AFTER: u64 = 30_000;
/// What was sent and is not executed by then is sent again, in milliseconds.
const SEND_AGAIN: u64 = 10_000;
/// Transactions that are sent at a time for what was never sent.
const NEW_AT_ONCE: usize = 48;
/// The same for what was sent before.
const AGAIN_AT_ONCE: usize = 16;
/// How many of those that were sent once, with others, go together.
const SECOND_TIME: usize = 8;
/// About what one reservation takes of the memory.
const BYTES_EACH: usize = 2048;
/// So many are kept however little memory is given.
const KEPT_MIN: usize = 1024;
/// Entries that are read for one page of an account's reservations, where the index lacks some.
const SCANNED_MAX: usize = 100_000;

/// An open reservation, by its state key.
type Held = StateKey;

/// When something ends, and the institution of who set it aside.
type End = (Timestamp, InstitutionCode);

/// What was never sent, by its end.
type New = BTreeSet<(Timestamp, Held, InstitutionCode)>;

/// What is open, in the order in which it is looked at: a look costs what is due then, however much has to wait.
#[derive(Default)]
struct Open {
    /// What goes with others.
    new: New,
    /// What goes alone.
    new_alone: New,
    /// What was sent, by when it is sent again.
    again: BTreeSet<(Timestamp, Held)>,
    /// The instructions that release each, and whether they need a transaction of their own.
    releases: BTreeMap<Held, (Vec<Instruction>, bool)>,
    /// Where each stands.
    places: BTreeMap<Held, (End, Option<Sent>)>,
    /// What each watches, and the other way round.
    watches: BTreeMap<Held, Vec<StateKey>>,
    watchers: BTreeMap<StateKey, BTreeSet<Held>>,
    /// What is to be tried: whether that is news, and since when the later try has been waiting.
    woken: BTreeMap<Held, (bool, Option<Timestamp>)>,
    /// The accounts that are party to each, and the other way round.
    parties: BTreeMap<Held, Vec<AccountId>>,
    /// By encoded key, which is the order of a scan.
    of_accounts: BTreeMap<AccountId, BTreeSet<Vec<u8>>>,
    window: Window,
    /// Whether every open reservation is here.
    is_complete: bool,
    /// Whether one was left out since the last scan began.
    has_left_out: bool,
}

/// What was sent.
#[derive(Debug, Clone, Copy)]
struct Sent {
    /// When it is sent again.
    again: Timestamp,
    /// Whether that happened already.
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
                // What it watches may have changed before a restart, or in the same block.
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

    /// What was woken and is this node's turn now.
    fn due_woken(&mut self, own: InstitutionCode, now: Timestamp) -> Vec<Held> {
        let mut due = Vec::new();
        self.woken.retain(|held, (is_news, since)| {
            let Some(((_, by), _)) = self.places.get(held) else { return false };
            // Every node tries it later too, since a block may have had no room for it.
            let is_late = since.get_or_insert(now).saturating_add(OTHERS_AFTER) <= now;
            let is_due = due.len() < NEW_AT_ONCE && (is_late || *by == own && *is_news);
            due.extend(is_due.then_some(*held));
            *is_news &= !is_due;
            !(is_due && is_late)
        });
        due
    }

    /// What is sent again now, in groups: together if it was sent once, else alone.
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

/// The open reservations.
#[derive(Default)]
pub struct ExpiryIndex {
    open: Mutex<Open>,
}

/// The name up to release 0.2.0.
#[doc(hidden)]
pub use ExpiryIndex as Overdue;

/// The state keys of some reservations, and the key after which more may follow.
pub type Page = (Vec<Held>, Option<Held>);

/// The entries that may be reservations, in the order of their encoded keys.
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
    /// An index that takes about so many bytes at most. It knows no earlier reservation before [`Self::refill`].
    pub fn within(bytes: usize) -> Self {
        Self::of((bytes / BYTES_EACH).max(KEPT_MIN))
    }

    fn of(capacity: usize) -> Self {
        Self { open: Mutex::new(Open { window: Window::of(capacity), ..Open::default() }) }
    }

    /// Reads all of the state's reservations.
    ///
    /// # Errors
    /// The disk fails.
    pub fn read(store: &ChainStore) -> Result<Self, StorageError> {
        let found = Self::default();
        found.refill(store, || false).map(|()| found)
    }

    /// Whether it has every open reservation. If not, [`Self::refill`] is due.
    pub fn is_complete(&self) -> bool {
        self.lock().is_complete
    }

    /// Takes from the state what it has a place for, while blocks go on.
    ///
    /// # Errors
    /// The disk fails.
    pub fn refill(&self, store: &ChainStore, is_stopping: impl Fn() -> bool) -> Result<(), StorageError> {
        self.lock().has_left_out = false;
        let is_whole = scan(store, None, |key, found| {
            let mut open = self.lock();
            match found.filter(|_| !open.places.contains_key(&key)) {
                // Read again under the lock: the scan is of an older block, and a later change must come after this.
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

    fn lock(&self) -> MutexGuard<'_, Open> {
        self.open.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The changes of a block.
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

    /// Up to `limit` reservations that an account is party to, after a key. While the index lacks some they are searched in the
    /// state, and a page that is not the last can be short.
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

    /// The instructions that release some, as far as they are still open.
    pub fn releases(&self, some: &[Held]) -> Vec<Instruction> {
        let open = self.lock();
        some.iter().filter_map(|held| open.releases.get(held)).flat_map(|(release, _)| release.clone()).collect()
    }

    /// What this node should return now, in transactions. Notes that they are sent.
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

    /// The ledger has not judged these: those that watch something are tried again.
    pub fn wake(&self, some: &[Held]) {
        let Open { watches, woken, .. } = &mut *self.lock();
        some.iter().filter(|held| watches.contains_key(held)).for_each(|held| woken.entry(*held).or_default().0 = true);
    }

    /// The ledger has not judged these, since the node took no transactions: they go together again.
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

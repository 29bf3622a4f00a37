//! The index of open reservations (`syndic_ledger::reservation`), by when this node submits their release.
//!
//! - the node of the giver's institution does it at once, the others after a while, should that one be away;
//! - what is open is known from the state at the start, and from each block's changes since;
//! - many are returned by one transaction. Where the ledger refused that, a few go together, and then each alone: one that has
//!   to wait, because something is frozen, holds up no other. An auction with sealed bids is alone from the beginning;
//! - an agreement or contract is also tried whenever an entry changes that it watches. The dry run says whether it is due.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;
use std::sync::{Mutex, MutexGuard, PoisonError};
use syndic_ledger::{Reservation, reservation, reservation_prefixes};
use syndic_storage::{ChainStore, StatePrefix, StorageError};
use syndic_types::account::AccountId;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::INSTRUCTIONS_MAX;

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
    of_accounts: BTreeMap<AccountId, BTreeSet<Held>>,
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
        self.set(held, None);
        self.releases.remove(&held);
        for key in self.watches.remove(&held).unwrap_or_default() {
            if self.watchers.get_mut(&key).is_some_and(|all| all.remove(&held) && all.is_empty()) {
                self.watchers.remove(&key);
            }
        }
        for account in self.parties.remove(&held).unwrap_or_default() {
            if self.of_accounts.get_mut(&account).is_some_and(|all| all.remove(&held) && all.is_empty()) {
                self.of_accounts.remove(&account);
            }
        }
        if let Some(Reservation { until, owner, others, release, followed_by, is_alone, watches, .. }) = reservation {
            let parties: Vec<AccountId> = others.into_iter().chain([owner]).collect();
            parties.iter().for_each(|account| _ = self.of_accounts.entry(*account).or_default().insert(held));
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
pub struct Overdue {
    open: Mutex<Open>,
}

impl Overdue {
    /// Reads the state.
    ///
    /// # Errors
    /// The disk fails.
    pub fn read(store: &ChainStore) -> Result<Self, StorageError> {
        let found = Self::default();
        let snapshot = store.snapshot()?;
        for prefix in reservation_prefixes() {
            for entry in snapshot.scan(StatePrefix::Of(prefix), None)? {
                let (key, value) = entry?;
                found.lock().put(key, reservation(&key, &value));
            }
        }
        Ok(found)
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

    /// The state keys of up to `limit` reservations that an account is party to, in ascending order after a key.
    pub fn of_account(&self, account: AccountId, after: Option<Held>, limit: usize) -> Vec<Held> {
        let (open, start) = (self.lock(), after.map_or(Bound::Unbounded, Bound::Excluded));
        let own = open.of_accounts.get(&account).into_iter();
        own.flat_map(|all| all.range((start, Bound::Unbounded))).take(limit).copied().collect()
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
mod tests {
    use super::*;
    use syndic_types::account::AccountId;
    use syndic_types::hash::Digest;
    use syndic_types::instruction::PaymentId;
    use syndic_types::transaction::TransactionId;

    fn auction(number: u8) -> Held {
        StateKey::Auction(PaymentId { transaction: TransactionId(Digest::ZERO), instruction: number })
    }

    #[test]
    fn what_was_refused_together_is_tried_in_fewer_and_then_alone() {
        let own: InstitutionCode = "AB".parse().unwrap();
        let overdue = Overdue::default();
        (0..100).for_each(|number| overdue.lock().set(auction(number), Some((Timestamp::new(1_000), own))));
        let sizes = |now: u64| overdue.due(own, Timestamp::new(now)).iter().map(Vec::len).collect::<Vec<_>>();
        let nothing: [usize; 0] = [];
        assert_eq!(sizes(999), nothing);
        assert_eq!(sizes(1_000), [64, 36]);
        assert_eq!(sizes(1_001), nothing);
        // Many at once fill the node's queues: that is no reason to send them one by one.
        overdue.were_not_sent(&(0..100).map(auction).collect::<Vec<_>>());
        assert_eq!(sizes(1_001), [64, 36]);
        // However many wait, what is new goes first.
        overdue.lock().set(auction(100), Some((Timestamp::new(1_000), own)));
        let mut few = vec![1];
        few.extend([SECOND_TIME; 12]);
        few.push(100 % SECOND_TIME);
        assert_eq!(sizes(1_001 + SEND_AGAIN), few);
        assert_eq!(sizes(1_001 + 2 * SEND_AGAIN), [1; AGAIN_AT_ONCE]);
        // One whose end has moved is new again.
        overdue.lock().set(auction(0), Some((Timestamp::new(90_000), own)));
        overdue.lock().set(auction(1), None);
        (2..101).for_each(|number| overdue.lock().set(auction(number), None));
        assert_eq!(sizes(89_999), nothing);
        assert_eq!(sizes(90_000), [1]);
    }

    #[test]
    fn nothing_goes_together_with_sealed_bids() {
        let own: InstitutionCode = "AB".parse().unwrap();
        let overdue = Overdue::default();
        let sealed = auction;
        for number in 1..=4 {
            let (until, owner) = (Timestamp::new(1_000), AccountId { institution: own, number: 1.into() });
            let (release, is_alone) = (Instruction::AccountClose { account: owner }, number % 2 == 0);
            let reservation = Reservation { is_alone, ..Reservation::at(until, owner, String::new(), release) };
            overdue.lock().put(auction(number), Some(reservation));
        }
        let due = |now: u64| overdue.due(own, Timestamp::new(now));
        assert_eq!(due(1_000), [vec![auction(1), auction(3)], vec![sealed(2)], vec![sealed(4)]]);
        assert_eq!(due(1_000 + SEND_AGAIN), [vec![sealed(2)], vec![sealed(4)], vec![auction(1), auction(3)]]);
    }

    #[test]
    fn others_wait_for_the_node_of_who_set_it_aside() {
        let (own, other): (InstitutionCode, InstitutionCode) = ("AB".parse().unwrap(), "CD".parse().unwrap());
        let overdue = Overdue::default();
        overdue.lock().set(auction(1), Some((Timestamp::new(1_000), own)));
        overdue.lock().set(auction(2), Some((Timestamp::new(2_000), other)));
        let due = |now: u64| overdue.due(own, Timestamp::new(now)).concat();
        assert_eq!(due(2_000), [auction(1)]);
        overdue.lock().set(auction(1), None);
        assert_eq!(due(1_999 + OTHERS_AFTER), []);
        assert_eq!(due(2_000 + OTHERS_AFTER), [auction(2)]);
    }

    #[test]
    fn a_change_of_what_is_watched_is_tried_at_once_and_later_and_keeps_the_deadline() {
        let (own, other): (InstitutionCode, InstitutionCode) = ("AB".parse().unwrap(), "CD".parse().unwrap());
        let (overdue, owner) = (Overdue::default(), AccountId { institution: own, number: 1.into() });
        let open = Reservation::at(
            Timestamp::new(900_000),
            owner,
            String::new(),
            Instruction::AccountClose { account: owner },
        );
        overdue.lock().put(auction(1), Some(Reservation { watches: vec![StateKey::Roster], ..open }));
        let due = |by, now: u64| overdue.due(by, Timestamp::new(now)).concat();
        assert_eq!((due(own, 1), due(own, 2)), (vec![auction(1)], vec![]));
        overdue.executed(&BTreeMap::from([(StateKey::Chain, None)]));
        assert_eq!(due(own, 3), []);
        overdue.executed(&BTreeMap::from([(StateKey::Roster, None)]));
        assert_eq!((due(other, 4), due(other, 4 + OTHERS_AFTER)), (vec![], vec![auction(1)]));
        assert_eq!((due(own, 899_999), due(own, 900_000)), (vec![], vec![auction(1)]));
        overdue.lock().put(auction(1), None);
        assert!(overdue.lock().watchers.is_empty());
    }
}

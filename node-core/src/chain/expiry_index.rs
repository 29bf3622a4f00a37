//! What is over by time and still sets value aside: its instruction to return needs nobody's signature, and this node sends it.
//!
//! - the node of the giver's institution does it at once, the others after a while, should that one be away;
//! - what is open is known from the state at the start, and from each block's changes since;
//! - many are returned by one transaction. Where the ledger refused that, a few go together, and then each alone: one that has
//!   to wait, because something is frozen, holds up no other. An auction with sealed bids is alone from the beginning.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard, PoisonError};
use syndic_storage::{ChainStore, StatePrefix, StorageError};
use syndic_types::auction::AuctionKind;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::INSTRUCTIONS_MAX;
use syndic_types::voucher::{Shown, ShownCode};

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

/// What sets value aside until a time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Held {
    Gift(PublicKey),
    Offer(PaymentId),
    Shown(ShownCode),
    Auction(PaymentId),
    /// An auction with sealed bids: nothing follows its settlement in a transaction.
    Sealed(PaymentId),
}

impl Held {
    const fn is_alone(self) -> bool {
        matches!(self, Self::Sealed(_))
    }

    pub const fn returned(self) -> Instruction {
        match self {
            Self::Gift(gift) => Instruction::GiftReturn { gift },
            Self::Offer(offer) => Instruction::OfferReturn { offer },
            Self::Shown(code) => Instruction::VoucherWithdraw { code },
            Self::Auction(auction) | Self::Sealed(auction) => Instruction::AuctionSettle { auction },
        }
    }
}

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
    /// Where each stands.
    places: BTreeMap<Held, (End, Option<Sent>)>,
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
    const fn new_like(&mut self, held: Held) -> &mut New {
        if held.is_alone() { &mut self.new_alone } else { &mut self.new }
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

    /// What is sent again now, in groups: together if it was sent once, else alone.
    fn due_again(&self, now: Timestamp) -> Vec<Vec<Held>> {
        let mut groups: Vec<Vec<Held>> = Vec::new();
        let mut few: Vec<Held> = Vec::new();
        for (_, held) in self.again.iter().take_while(|(at, _)| *at <= now) {
            match self.places.get(held) {
                Some((_, Some(Sent { repeatedly: true, .. }))) => groups.push(vec![*held]),
                _ if held.is_alone() => groups.push(vec![*held]),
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

/// The gifts, offers, auctions and shown vouchers that still hold something.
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
        for prefix in [StatePrefix::Gifts, StatePrefix::Offers, StatePrefix::Shown, StatePrefix::Auctions] {
            for entry in snapshot.scan(prefix, None)? {
                let (key, value) = entry?;
                found.note(&key, Some(&value));
            }
        }
        Ok(found)
    }

    fn lock(&self) -> MutexGuard<'_, Open> {
        self.open.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// A value of the state, as a block left it.
    pub fn note(&self, key: &StateKey, value: Option<&StateValue>) {
        let (held, until, from, is_open) = match (key, value) {
            (StateKey::Gift(key), Some(StateValue::Gift(gift))) => {
                (Held::Gift(*key), gift.until, gift.from, !gift.left.is_empty())
            }
            (StateKey::Offer(id), Some(StateValue::Offer(state))) => {
                (Held::Offer(*id), state.offer.until, state.offer.from, !state.left.is_empty())
            }
            (StateKey::Shown(code), Some(StateValue::Shown(state))) => {
                (Held::Shown(*code), state.until, state.from, state.shown == Shown::Open)
            }
            (StateKey::Auction(id), Some(StateValue::Auction(state))) => {
                let is_sealed = matches!(state.auction.kind, AuctionKind::Sealed { .. });
                let held = if is_sealed { Held::Sealed(*id) } else { Held::Auction(*id) };
                (held, state.end(), state.auction.from, !state.is_settled)
            }
            _ => return,
        };
        self.lock().set(held, is_open.then_some((until, from.institution)));
    }

    /// The changes of a block.
    pub fn executed(&self, changes: &BTreeMap<StateKey, Option<StateValue>>) {
        changes.iter().for_each(|(key, value)| self.note(key, value.as_ref()));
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
        due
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
    use syndic_types::hash::Digest;
    use syndic_types::transaction::TransactionId;

    fn auction(number: u8) -> Held {
        Held::Auction(PaymentId { transaction: TransactionId(Digest::ZERO), instruction: number })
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
        let sealed = |number| Held::Sealed(PaymentId { transaction: TransactionId(Digest::ZERO), instruction: number });
        for held in [auction(1), sealed(2), auction(3), sealed(4)] {
            overdue.lock().set(held, Some((Timestamp::new(1_000), own)));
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
}

//! The replay of gift cards: their terms, balances and endings, and which card paid each purchase.

use crate::families::replay::Fact::Known;
use crate::families::replay::{Applied, Entries, Fact, Note, Rebuild, digest};
use crate::partition::Partition;
use syndic_types::asset::AssetCode;
use syndic_types::families::card::{Ending, Instruction, Key, State};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::signature::PublicKey;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::voucher::Worth;

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) enum Facts {
    Card(Card),
    Purchase {
        first: PublicKey,
        until: Fact<Timestamp>,
        paid: Note<Amount>,
    },
    /// When a voucher expires. The replay of vouchers compares it.
    Validity(Timestamp),
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Card {
    first: PublicKey,
    terms: Digest,
    until: Timestamp,
    left: Amount,
    ending: Option<Ending>,
}

fn card_of(entries: &Replay, key: PublicKey) -> Option<Card> {
    if let Facts::Card(card) = entries.get(StateKey::Card(Key::Card(key)))? { Some(*card) } else { None }
}

fn put(entries: &mut Replay, key: PublicKey, card: Card) {
    entries.put(StateKey::Card(Key::Card(key)), Facts::Card(card));
}

fn issue(entries: &mut Replay, first: PublicKey, asset: AssetCode, left: Amount, terms: Digest) {
    if let Some(&Facts::Validity(until)) = entries.get(StateKey::VoucherTerms(asset)) {
        put(entries, first, Card { first, terms, until, left, ending: None });
    }
}

fn end(entries: &mut Replay, key: PublicKey, ending: Ending) {
    if let Some(card) = card_of(entries, key) {
        put(entries, key, Card { ending: Some(ending), ..card });
    }
}

/// Gives back a part of a purchase, or all that is left of it.
fn refund(entries: &mut Replay, code: PublicKey, part: Option<Amount>) {
    let purchase = StateKey::Card(Key::Purchase(code));
    let Some(&Facts::Purchase { first, until, paid: Note(paid) }) = entries.get(purchase) else { return };
    let amount = part.unwrap_or(paid).get();
    entries.put(purchase, Facts::Purchase { first, until, paid: Note(paid.saturating_sub(amount)) });
    let key = match card_of(entries, first).and_then(|card| card.ending) {
        Some(Ending::Replaced(newest)) => newest,
        _ => first,
    };
    if let Some(card) = card_of(entries, key).filter(|card| card.ending.is_none()) {
        put(entries, key, Card { left: card.left.saturating_add(amount), ..card });
    }
}

fn replay_own(entries: &mut Replay, instruction: &Instruction, now: Fact<Timestamp>) {
    match *instruction {
        Instruction::Issue { card, from, asset, amount, till, .. } => {
            issue(entries, card, asset, amount, digest(&(from, asset, amount, till)));
        }
        Instruction::Convert { card, from, asset, amount } => {
            issue(entries, card, asset, amount, digest(&(from, asset, amount, None::<PublicKey>)));
        }
        Instruction::Pay { card: key, code, amount, .. } => {
            let Some(card) = card_of(entries, key) else { return };
            put(entries, key, Card { left: card.left.saturating_sub(amount.get()), ..card });
            let until = now.map(|now| now.saturating_add(1));
            entries.put(
                StateKey::Card(Key::Purchase(code)),
                Facts::Purchase { first: card.first, until, paid: Note(amount) },
            );
        }
        Instruction::Refund { code, amount, .. } => refund(entries, code, Some(amount)),
        Instruction::Cancel { card, .. } => end(entries, card, Ending::Cancelled),
        Instruction::Reissue { card: key, replacement, .. } => {
            let Some(card) = card_of(entries, key) else { return };
            put(entries, replacement, card);
            end(entries, key, Ending::Replaced(replacement));
            end(entries, card.first, Ending::Replaced(replacement));
        }
    }
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        match applied.instruction {
            Any::Card(own) => replay_own(entries, own, applied.now),
            Any::VoucherTerms { asset, terms } if terms.worth == Worth::Balance => {
                entries.put(StateKey::VoucherTerms(*asset), Self::Validity(terms.until));
            }
            Any::VoucherReverse { code } => refund(entries, *code, None),
            Any::GiftClaim { gift, to } => end(entries, *gift, Ending::Moved(to.account())),
            Any::GiftReturn { gift } => end(entries, *gift, Ending::Expired),
            _ => {}
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Card(state) = value else { return None };
        match &**state {
            State::Card(paper) => Some(Self::Card(Card {
                first: paper.first,
                terms: digest(&(paper.from, paper.asset, paper.amount, paper.till)),
                until: paper.until,
                left: paper.left,
                ending: paper.ended.map(|(_, ending)| ending),
            })),
            State::Purchase { first, until } => {
                Some(Self::Purchase { first: *first, until: Known(*until), paid: Note(Amount::ZERO) })
            }
            State::Listed => None,
        }
    }

    fn until(&self, retention: u64) -> Timestamp {
        match self {
            Self::Card(card) if card.ending.is_none() && !card.left.is_zero() => Timestamp::MAX,
            Self::Card(card) => card.until.saturating_add(retention),
            Self::Purchase { until, .. } => until.after(retention),
            Self::Validity(until) => *until,
        }
    }

    fn is_required(&self) -> bool {
        !self.is_shared()
    }

    fn is_in(&self, _: &StateKey, partition: Partition) -> bool {
        match self {
            Self::Card(Card { first, .. }) | Self::Purchase { first, .. } => partition.contains(first),
            Self::Validity(_) => true,
        }
    }

    fn is_shared(&self) -> bool {
        matches!(self, Self::Validity(_))
    }
}

//! The invariant and the audit of interbank bundles. They call nothing that execution uses.

use crate::checks::{TransactionChange, Violation};
use crate::families::Audit;
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::interbank::{Channel, ChannelState, Key, Mode, State};
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Amount;
use syndic_types::state::{StateKey, StateValue};

/// For each channel and sequence number: a stored bundle adds one, and a channel that lists it as open subtracts one.
type Surplus = BTreeMap<(Channel, u64), i64>;

fn state_of(value: Option<&StateValue>) -> Option<&State> {
    if let Some(StateValue::Interbank(state)) = value { Some(state) } else { None }
}

fn count(surplus: &mut Surplus, key: Key, state: Option<&State>, sign: i64) {
    let mut add = |channel, sequence, units: i64| {
        let sum: &mut i64 = surplus.entry((channel, sequence)).or_default();
        *sum = sum.saturating_add(units);
    };
    match (key, state) {
        (Key::Bundle(channel, sequence), Some(State::Bundle(_))) => add(channel, sequence, sign),
        (Key::Channel(channel), Some(State::Channel(state))) => {
            state.open.iter().for_each(|sequence| add(channel, *sequence, sign.saturating_neg()));
        }
        _ => {}
    }
}

/// How many of a channel's bundles have closed without being accepted; none if its numbers contradict each other.
fn unaccepted(state: &ChannelState) -> Option<u64> {
    let is_sent = |sequence: &u64| (1..state.next_sequence).contains(sequence);
    let closed = state.next_sequence.checked_sub(1)?.checked_sub(state.open.len() as u64)?;
    let is_ordered = state.open.is_sorted_by(|one, next| one < next) && state.open.iter().all(is_sent);
    closed.checked_sub(state.accepted).filter(|_| is_ordered)
}

/// Whether a channel may change like this: no count falls, and only new sequence numbers become open.
fn follows(before: &ChannelState, after: &ChannelState) -> bool {
    let was_not_closed = |sequence: &u64| *sequence >= before.next_sequence || before.open.contains(sequence);
    after.next_sequence >= before.next_sequence
        && after.accepted >= before.accepted
        && unaccepted(after).is_some_and(|count| Some(count) >= unaccepted(before))
        && after.open.iter().all(was_not_closed)
        && (after.next_sequence > before.next_sequence || after.bookmark == before.bookmark)
}

/// A channel stays and only moves on, an open bundle never changes, and each is stored exactly while its channel lists it. A
/// sender stays, with an account of its own. A charge comes and goes only with its bundle.
pub(super) fn bundles_close_once(change: &TransactionChange<'_>) -> bool {
    let mut surplus = Surplus::new();
    for touched in change.touched {
        let StateKey::Interbank(key) = *touched.key else { continue };
        let (before, after) = (state_of(touched.before), state_of(touched.after));
        let is_allowed = match (key, before, after) {
            (Key::Channel(_), Some(State::Channel(before)), Some(State::Channel(after))) => follows(before, after),
            (Key::Channel(_), None, Some(State::Channel(after))) => unaccepted(after).is_some(),
            (Key::Bundle(channel, _), None, Some(State::Bundle(bundle))) => {
                (bundle.currency, bundle.payer.institution) == (channel.currency, channel.from)
            }
            (Key::Bundle(..) | Key::Spender(..), _, None) => true,
            (Key::Sender(_, bank), _, Some(State::Sender(sender))) => sender.account.institution == bank,
            (Key::Charge(channel, sequence), None, Some(State::Charge { .. }))
            | (Key::Charge(channel, sequence), Some(_), None) => change.touched.iter().any(|other| {
                *other.key == StateKey::Interbank(Key::Bundle(channel, sequence))
                    && (other.before.is_some(), other.after.is_some()) == (before.is_some(), after.is_some())
            }),
            (Key::Spender(..), _, Some(State::Spender { open, .. })) => *open > 0,
            _ => before == after,
        };
        if !is_allowed {
            return false;
        }
        count(&mut surplus, key, before, -1);
        count(&mut surplus, key, after, 1);
    }
    surplus.values().all(|units| *units == 0)
}

#[derive(Default)]
pub(crate) struct Auditor {
    surplus: Surplus,
    /// The charged bundles of each series.
    charges: BTreeMap<PaymentId, BTreeSet<(Channel, u64)>>,
    /// The owner, the series and the count of each key with charges.
    spenders: Vec<(AccountId, PaymentId, u64)>,
}

impl Audit for Auditor {
    fn reserved(value: &StateValue, each: &mut impl FnMut(AccountId, AssetCode, Amount)) {
        if let Some(State::Bundle(bundle)) = state_of(Some(value))
            && bundle.mode == Mode::Gross
        {
            each(bundle.payer, bundle.currency, bundle.total);
        }
    }

    fn take(&mut self, key: &StateKey, value: &StateValue, found: &mut Vec<Violation>) {
        let StateKey::Interbank(key) = *key else { return };
        let state = state_of(Some(value));
        count(&mut self.surplus, key, state, 1);
        if let (Key::Charge(channel, sequence), Some(State::Charge { series, .. })) = (key, state) {
            self.charges.entry(*series).or_default().insert((channel, sequence));
        }
        if let (Key::Spender(owner, _), Some(State::Spender { series, open })) = (key, state) {
            self.spenders.push((owner, *series, *open));
        }
        if let (Key::Channel(channel), Some(State::Channel(state))) = (key, state)
            && unaccepted(state).is_none()
        {
            found.push(Violation::Family(format!("the sequence numbers of channel {channel} contradict each other")));
        }
    }

    fn finish(self) -> Vec<Violation> {
        let violation = |((channel, sequence), _): ((Channel, u64), i64)| {
            Violation::Family(format!("bundle {sequence} of {channel} is not both stored and listed as open"))
        };
        let mut found = Vec::new();
        for (channel, sequence) in self.charges.values().flatten().copied() {
            if !self.surplus.contains_key(&(channel, sequence)) {
                found.push(Violation::Family(format!("bundle {sequence} of {channel} has a charge, but is not open")));
            }
        }
        for (owner, series, open) in &self.spenders {
            if self.charges.get(series).map(|bundles| bundles.len() as u64) != Some(*open) {
                found.push(Violation::Family(format!("a restricted key of {owner} miscounts its open bundles")));
            }
        }
        found.extend(self.surplus.into_iter().filter(|(_, units)| *units != 0).map(violation));
        found
    }
}

//! The invariant and the audits of holds. They call nothing that execution uses.
#![allow(clippy::arithmetic_side_effects, reason = "128 bits hold the sum of far more amounts than a receipt has")]

use crate::checks::{TransactionChange, Violation};
use crate::families::Audit;
use crate::partition::Partition;
use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::hold::{Hold, HoldId, Key, State, Status};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{Change, Place};
use syndic_types::state::{StateKey, StateValue};

/// A closed hold or a fence is kept for at least two hours after its end.
fn is_retained(end: Timestamp, now: Timestamp, retention: u64) -> bool {
    now < end.saturating_add(retention.max(7_200_000))
}

fn state_of(value: Option<&StateValue>) -> Option<&State> {
    if let Some(StateValue::Hold(state)) = value { Some(state) } else { None }
}

fn name(id: &HoldId) -> String {
    format!("hold {:?} from {} to {}", id.reference, id.payer, id.payee)
}

/// Counts open holds down and stored counts up, for each payee: nothing may remain.
fn count(payees: &mut BTreeMap<AccountId, i128>, key: &StateKey, state: Option<&State>, sign: i128) {
    if let Some((payee, units)) = counted(key, state) {
        *payees.entry(payee).or_default() += sign * units;
    }
}

fn counted(key: &StateKey, state: Option<&State>) -> Option<(AccountId, i128)> {
    match (key, state) {
        (StateKey::Hold(Key::Incoming(payee)), Some(State::Incoming(count))) => Some((*payee, i128::from(*count))),
        (_, Some(State::Hold(hold))) if hold.status == Status::Open => Some((hold.id.payee, -1)),
        _ => None,
    }
}

fn is_consistent(hold: &Hold) -> bool {
    hold.captured <= hold.total && (hold.terms.multiple_captures || hold.captures <= 1)
}

/// The amount of the capture that was deferred before the transaction.
fn deferred(change: &TransactionChange<'_>, id: &HoldId) -> Option<i128> {
    change.touched.iter().find_map(|touched| match state_of(touched.before)? {
        State::Deferred(own, _, amount) if own == id => Some(amount.get().into()),
        _ => None,
    })
}

/// A hold keeps its terms, and is captured within its total, and before it expires unless the capture was deferred; what was captured was credited to the payee;
/// a closed hold and a fence stay as they are while they are retained; the count of each payee follows its open holds.
pub(super) fn holds_keep_their_terms(change: &TransactionChange<'_>) -> bool {
    let (mut payees, mut due) = (BTreeMap::new(), BTreeMap::<(AccountId, AssetCode), i128>::new());
    for touched in change.touched.iter().filter(|touched| matches!(touched.key, StateKey::Hold(_))) {
        let (before, after) = (state_of(touched.before), state_of(touched.after));
        count(&mut payees, touched.key, before, -1);
        count(&mut payees, touched.key, after, 1);
        let open = match before {
            Some(State::Hold(hold)) if hold.status == Status::Open => Some(hold),
            Some(State::Hold(hold)) if is_retained(hold.terms.expires, change.now, change.order_retention) => {
                return false;
            }
            Some(State::Fence(fence)) if is_retained(fence.created, change.now, change.order_retention) => {
                return false;
            }
            _ => None,
        };
        // One that expired longer ago than the retention can be released and replaced in one transaction.
        let open = open.filter(|hold| is_retained(hold.terms.expires, change.now, change.order_retention));
        let Some(State::Hold(after)) = after else {
            if open.is_some() {
                return false;
            }
            continue;
        };
        let is_new = after.created == change.now && open.is_none();
        let earlier =
            if let (Some(State::Hold(before)), false) = (before, is_new) { before.captured } else { Amount::ZERO };
        let captured = i128::from(after.captured.get()) - i128::from(earlier.get());
        let keeps_terms = open.is_none_or(|before| {
            let may_grow = before.terms.allow_increase && before.total <= after.total;
            (&before.id, &before.terms) == (&after.id, &after.terms) && (before.total == after.total || may_grow)
        });
        let is_late =
            captured > 0 && change.now >= after.terms.expires && deferred(change, &after.id) != Some(captured);
        if !keeps_terms || !is_consistent(after) || captured < 0 || is_late {
            return false;
        }
        *due.entry((after.id.payee, after.terms.asset)).or_default() += captured;
    }
    if !due.is_empty() {
        for posting in change.postings {
            if let (Place::Account(to), Change::Credit(amount)) = (posting.place, posting.change) {
                due.entry((to, posting.asset)).and_modify(|units| *units -= i128::from(amount.get()));
            }
        }
    }
    payees.values().all(|surplus| *surplus == 0) && due.values().all(|unpaid| *unpaid <= 0)
}

/// The audit of a state.
#[derive(Default)]
pub(crate) struct Auditor {
    partition: Partition,
    payees: BTreeMap<AccountId, i128>,
}

impl Audit for Auditor {
    fn of_partition(partition: Partition) -> Self {
        Self { partition, ..Self::default() }
    }

    fn items(&self) -> usize {
        self.payees.len()
    }

    fn reserved(value: &StateValue, each: &mut impl FnMut(AccountId, AssetCode, Amount)) {
        if let Some(State::Hold(hold @ Hold { status: Status::Open, .. })) = state_of(Some(value)) {
            each(hold.id.payer, hold.terms.asset, Amount::new(hold.total.get().saturating_sub(hold.captured.get())));
        }
    }

    fn take(&mut self, key: &StateKey, value: &StateValue, found: &mut Vec<Violation>) {
        let state = state_of(Some(value));
        if let Some((payee, units)) = counted(key, state).filter(|(payee, _)| self.partition.contains(payee)) {
            *self.payees.entry(payee).or_default() += units;
        }
        if let Some(State::Hold(hold)) = state
            && !is_consistent(hold)
        {
            found.push(Violation::Family(format!("{} was captured beyond its terms", name(&hold.id))));
        }
    }

    fn finish(self) -> Vec<Violation> {
        let wrong = self.payees.into_iter().filter(|(_, surplus)| *surplus != 0);
        wrong
            .map(|(payee, _)| Violation::Family(format!("the count of open holds in favour of {payee} is wrong")))
            .collect()
    }
}

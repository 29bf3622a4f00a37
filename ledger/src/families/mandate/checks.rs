//! The invariant and the audit of mandates. They call nothing that execution uses.

use crate::checks::{TransactionChange, Violation};
use crate::families::Audit;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::mandate::{Mandate, Meter, Scheme, State, Status};
use syndic_types::numbers::Amount;
use syndic_types::state::{StateKey, StateValue};

fn state_of(value: Option<&StateValue>) -> Option<&State> {
    if let Some(StateValue::Mandate(state)) = value { Some(state) } else { None }
}

/// A meter that counted a collection under an unchanged limit is within it, and never returns to an earlier period.
fn is_within(before: &Meter, after: &Meter) -> bool {
    before == after
        || before.limit != after.limit
        || after.count == 0
        || before.index <= after.index
            && after.limit.amount.is_none_or(|most| after.amount <= most)
            && after.limit.count.is_none_or(|most| after.count <= most)
}

fn keeps_terms(before: &Mandate, after: &Mandate, change: &TransactionChange<'_>) -> bool {
    let is_valid = after.terms.from <= change.now && change.now < after.terms.until;
    let is_first = before.collected.is_none();
    (&before.id, &before.terms) == (&after.id, &after.terms)
        && !matches!(before.status, Status::Revoked(_))
        && (before.collected == after.collected || is_valid && (is_first || after.terms.scheme != Scheme::Once))
}

/// A mandate keeps its terms, is used only while it is valid and within its limits, and stays as it is once revoked.
pub(super) fn mandates_keep_their_limits(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| match (state_of(touched.before), state_of(touched.after)) {
        // One that was forgotten can be granted again.
        (Some(State::Mandate(before)), Some(State::Mandate(after))) if before.granted != after.granted => {
            let ended = if let Status::Revoked(at) = before.status { at } else { before.terms.until };
            ended < change.now && after.granted == change.now
        }
        (Some(State::Mandate(before)), Some(State::Mandate(after))) => {
            let mut pairs = before.meters.iter().zip(&after.meters);
            keeps_terms(before, after, change) && pairs.all(|(before, after)| is_within(before, after))
        }
        (Some(State::Mandate(_)), _) => false,
        (_, Some(State::Arrears(after))) => {
            let is_in_reach =
                |(period, _): &(u64, Amount)| (1..=after.periods.into()).contains(&after.next.saturating_sub(*period));
            after.owed.iter().all(is_in_reach) && after.owed.is_sorted_by(|one, next| one.0 < next.0)
        }
        (Some(State::Ceiling(before, earlier)), Some(State::Ceiling(after, offset))) => {
            earlier != offset || is_within(before, after)
        }
        _ => true,
    })
}

/// The audit of a state.
#[derive(Default)]
pub(crate) struct Auditor;

impl Audit for Auditor {
    fn reserved(_: &StateValue, _: &mut impl FnMut(AccountId, AssetCode, Amount)) {}

    fn take(&mut self, key: &StateKey, value: &StateValue, found: &mut Vec<Violation>) {
        let Some(State::Mandate(mandate)) = state_of(Some(value)) else { return };
        let is_in_time = mandate.collected.is_none_or(|at| mandate.terms.from <= at && at < mandate.terms.until);
        if *key != StateKey::Mandate(mandate.id.key()) || !is_in_time {
            let (reference, payer) = (&mandate.id.reference, mandate.id.payer);
            found.push(Violation::Family(format!(
                "mandate {reference:?} of {payer} does not match its name or its validity"
            )));
        }
    }

    fn finish(self) -> Vec<Violation> {
        Vec::new()
    }
}

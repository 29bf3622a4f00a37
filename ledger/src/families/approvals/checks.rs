//! The invariant and the audit of approval requests. They call nothing that execution uses.

use crate::checks::{TransactionChange, Violation};
use crate::families::Audit;
use std::collections::BTreeSet;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::approvals::{State, Status};
use syndic_types::numbers::Amount;
use syndic_types::state::{StateKey, StateValue};

fn state_of(value: Option<&StateValue>) -> Option<&State> {
    if let Some(StateValue::Approvals(state)) = value { Some(state) } else { None }
}

/// A remembered request keeps its terms and approvals, and changes only while it is open. Only an approved one executes.
pub(super) fn requests_only_advance(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| {
        let before = state_of(touched.before).filter(|before| change.now < before.until);
        match (before, state_of(touched.after)) {
            (None, after) => after.is_none_or(|after| !matches!(after.status, Status::Executed(_))),
            (Some(_), None) => false,
            (Some(before), Some(after)) => {
                let advances = match before.status {
                    Status::Pending => !matches!(after.status, Status::Executed(_)),
                    Status::Approved(_) => after.status != Status::Pending,
                    Status::Executed(_) | Status::Rejected(_) | Status::Expired => false,
                };
                advances
                    && change.now < before.terms.expires
                    && (&before.terms, before.keys) == (&after.terms, after.keys)
                    && after.approvals.starts_with(&before.approvals)
            }
        }
    })
}

/// The audit of a state.
#[derive(Default)]
pub(crate) struct Auditor;

impl Audit for Auditor {
    fn reserved(_: &StateValue, _: &mut impl FnMut(AccountId, AssetCode, Amount)) {}

    fn take(&mut self, key: &StateKey, value: &StateValue, found: &mut Vec<Violation>) {
        let Some(state) = state_of(Some(value)) else { return };
        let needs_approval = matches!(state.status, Status::Approved(_) | Status::Executed(_) | Status::Expired);
        let distinct: BTreeSet<_> = state.approvals.iter().collect();
        if *key != StateKey::Approvals(state.terms.key())
            || distinct.len() != state.approvals.len()
            || (needs_approval && distinct.is_empty())
        {
            let (reference, owner) = (&state.terms.reference, state.terms.owner);
            found.push(Violation::Family(format!("the approval request {reference:?} of {owner} is inconsistent")));
        }
    }

    fn finish(self) -> Vec<Violation> {
        Vec::new()
    }
}

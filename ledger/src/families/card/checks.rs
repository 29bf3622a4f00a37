//! The invariant and the audit of gift cards.

use crate::checks::{TransactionChange, Violation};
use crate::families::Audit;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::card::{Ending, Paper};
use syndic_types::numbers::Amount;
use syndic_types::state::{StateKey, StateValue};

fn paper_of(value: &StateValue) -> Option<&Paper> {
    if let StateValue::Card(state) = value { state.paper() } else { None }
}

/// A card keeps its terms, never has more than it was sold with, stays as it ended, and is deleted by no transaction.
pub(super) fn cards_go_on(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| match (touched.before.and_then(paper_of), touched.after.and_then(paper_of)) {
        (before, Some(after)) => after.left <= after.amount && before.is_none_or(|before| goes_on(before, after)),
        (before, None) => before.is_none(),
    })
}

fn goes_on(before: &Paper, after: &Paper) -> bool {
    match (before.ended, after.ended) {
        (None, ended) => *after == Paper { left: after.left, ended, ..before.clone() },
        (Some((at, Ending::Replaced(_))), Some((_, newest @ Ending::Replaced(_)))) => {
            *after == Paper { ended: Some((at, newest)), ..before.clone() }
        }
        _ => before == after,
    }
}

#[derive(Default)]
pub(crate) struct Auditor;

impl Audit for Auditor {
    fn reserved(value: &StateValue, each: &mut impl FnMut(AccountId, AssetCode, Amount)) {
        if let Some(paper) = paper_of(value).filter(|paper| paper.ended.is_none() && !paper.left.is_zero()) {
            each(paper.from, paper.asset, paper.left);
        }
    }

    fn take(&mut self, _: &StateKey, _: &StateValue, _: &mut Vec<Violation>) {}

    fn finish(self) -> Vec<Violation> {
        Vec::new()
    }
}

//! What belongs to all is changed by all: who takes part, with which stake and keys, and the parameters, change only where a
//! proposal takes effect; a decided proposal and an institution that has left stay as they are.
#![allow(clippy::arithmetic_side_effects, reason = "128 bits hold the sum of far more amounts than a receipt has")]

use crate::checks::TransactionChange;
use syndic_types::families::{alias, authority};
use syndic_types::state::{InstitutionState, InstitutionStatus, ProposalOutcome, StateValue};

pub(crate) fn holds(change: &TransactionChange<'_>) -> bool {
    let enacted = |value: Option<&StateValue>| matches!(value, Some(StateValue::Proposal(state)) if matches!(state.outcome, ProposalOutcome::Enacted(_)));
    let is_decided = change.touched.iter().any(|touched| enacted(touched.after) && !enacted(touched.before));
    change.touched.iter().all(|touched| match (touched.before, touched.after) {
        (Some(StateValue::Institution(before)), Some(StateValue::Institution(after))) => {
            if before.status == InstitutionStatus::Removed {
                before == after
            } else {
                is_decided || is_own(before, after)
            }
        }
        (Some(StateValue::Proposal(before)), Some(StateValue::Proposal(after))) => {
            before.outcome == ProposalOutcome::Open && before.changes == after.changes && before.until == after.until
        }
        (Some(StateValue::Roster(before)), Some(StateValue::Roster(after))) => {
            before.proposals <= after.proposals && (is_decided || before.institutions == after.institutions)
        }
        (Some(StateValue::Parameters(_)), Some(StateValue::Parameters(_))) => is_decided,
        (_, Some(StateValue::Authority(state))) if matches!(**state, authority::State::Successor(_)) => is_decided,
        (_, Some(StateValue::Alias(state))) if matches!(**state, alias::State::BankCode(_)) => is_decided,
        (None, Some(StateValue::Institution(_))) | (_, Some(StateValue::AssetCode(_))) => is_decided,
        (
            Some(
                StateValue::Institution(_)
                | StateValue::Proposal(_)
                | StateValue::Roster(_)
                | StateValue::Parameters(_),
            ),
            _,
        ) => false,
        _ => true,
    })
}

/// What an institution changes by itself: whom it elects and how it stands; evidence can only be added to it, and none
/// that is settled.
fn is_own(before: &InstitutionState, after: &InstitutionState) -> bool {
    let own = InstitutionState {
        approvals: after.approvals.clone(),
        candidate: after.candidate,
        ready: after.ready,
        unjailed: after.unjailed,
        offence: before.offence.or(after.offence.filter(|offence| !after.settled.contains(&offence.set))),
        ..before.clone()
    };
    *after == own
}

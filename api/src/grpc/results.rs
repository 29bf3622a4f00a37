//! What an outcome means for the request: done, done earlier, or refused because its key was used for something else.

use super::messages;
use crate::routes::transactions::answer::StatusAnswer;
use syndic_api_schema::families::idempotency::is_outside_window;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::refusal::{ORDER_REPEATED, REFERENCE_REUSED, Refusal};
use syndic_api_schema::transaction::TransactionState;
use syndic_grpc::{Effect, Outcome, State, SubmitResult};
use syndic_service::failure::Failure;
use syndic_types::transaction::TransactionId;

/// The result of a transaction that was queued or executed.
pub(super) fn of_status(answer: StatusAnswer) -> SubmitResult {
    let StatusAnswer { status, missing_through, .. } = answer;
    let effect = match status.state {
        TransactionState::Applied => Effect::Done,
        TransactionState::Refused => Effect::Refused,
        TransactionState::Expired => Effect::Expired,
        TransactionState::Unknown => Effect::Unknown,
    };
    let refusal = status.refusal.clone();
    let missing_through = missing_through.map(|height| height.0);
    SubmitResult { missing_through, ..result(effect, messages::outcome(status), refusal) }
}

/// The result of a transaction that this node did not queue.
pub(super) fn of_rejection(id: Option<TransactionId>, failure: Failure) -> SubmitResult {
    let (effect, refusal) = (effect_of(&failure), failure.0.refusal.clone());
    result(effect, messages::rejection(id, failure), refusal)
}

pub(super) fn effect_of(failure: &Failure) -> Effect {
    match failure.0.code {
        ProblemKind::RefusedDryRun
        | ProblemKind::Malformed
        | ProblemKind::TooFarAhead
        | ProblemKind::NotAllowed
        | ProblemKind::NotFound => Effect::Refused,
        ProblemKind::Expired => Effect::Expired,
        ProblemKind::Duplicate | ProblemKind::TryLater | ProblemKind::NotReady | ProblemKind::Failed => Effect::Unknown,
    }
}

/// Whether an effect tells the caller that its key is free.
pub(super) const fn says_free(effect: Effect) -> bool {
    matches!(effect, Effect::Refused | Effect::Expired)
}

pub(super) fn is_about_window(failure: &Failure) -> bool {
    failure.0.refusal.as_ref().is_some_and(|refusal| is_outside_window(&refusal.code))
}

/// Corrects a result that calls a dated key free by the check of the key's date. Clients of `Ledger` get only the outcome, so
/// that changes too.
pub(super) fn check_window(result: &mut SubmitResult, checked: Result<(), Failure>) {
    let Err(failure) = checked else { return };
    let outcome = result.outcome.get_or_insert_default();
    if is_about_window(&failure) {
        if outcome.state() == State::Expired {
            outcome.set_state(State::Rejected);
        }
        outcome.error = messages::rejection(None, failure).error;
    } else if failure.0.refusal.is_none() {
        outcome.set_state(State::Unknown);
    } else {
        // No dated key was ever used before protocol 7.
        return;
    }
    result.set_effect(Effect::Unknown);
}

fn result(effect: Effect, mut outcome: Outcome, refusal: Option<Refusal>) -> SubmitResult {
    let Some(refusal) = refusal else {
        return SubmitResult {
            effect: effect.into(),
            outcome: Some(outcome),
            details_known: true,
            ..Default::default()
        };
    };
    let details_known = refusal.code != ORDER_REPEATED || refusal.differs.is_some();
    let differs = refusal.differs.unwrap_or_default();
    let effect = match refusal.code.as_str() {
        "idempotency_key_repeated" => Effect::AlreadyDone,
        ORDER_REPEATED if differs.is_empty() => Effect::AlreadyDone,
        "idempotency_key_conflict" | ORDER_REPEATED | REFERENCE_REUSED => Effect::KeyConflict,
        // The ledger cannot tell whether an earlier transaction used the key.
        code if is_outside_window(code) => Effect::Unknown,
        _ => effect,
    };
    // Clients of `Ledger` get only the outcome, so its message says it too.
    if let Some(error) = outcome.error.as_mut().filter(|_| !differs.is_empty()) {
        error.message = format!("{}; the earlier payment differs in: {}", error.message, differs.join(", "));
    }
    SubmitResult {
        effect: effect.into(),
        outcome: Some(outcome),
        earlier_transaction: refusal.payment_transaction.unwrap_or_default(),
        details_known,
        differs,
        instruction: Some(refusal.instruction.into()),
        missing_through: None,
    }
}

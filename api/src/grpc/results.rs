//! What an outcome means for the request: done, done earlier, or refused because its key was used for something else.

use super::messages;
use crate::routes::transactions::answer::StatusAnswer;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::refusal::{ORDER_REPEATED, REFERENCE_REUSED, Refusal};
use syndic_api_schema::transaction::TransactionState;
use syndic_grpc::{Effect, Outcome, SubmitResult};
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
    let effect = match failure.0.code {
        ProblemKind::RefusedDryRun
        | ProblemKind::Malformed
        | ProblemKind::TooFarAhead
        | ProblemKind::NotAllowed
        | ProblemKind::NotFound => Effect::Refused,
        ProblemKind::Expired => Effect::Expired,
        ProblemKind::Duplicate | ProblemKind::TryLater | ProblemKind::NotReady | ProblemKind::Failed => Effect::Unknown,
    };
    let refusal = failure.0.refusal.clone();
    result(effect, messages::rejection(id, failure), refusal)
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

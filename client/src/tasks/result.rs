//! The outcomes of a task, and how the end of a submission maps to them.

use super::error::TaskError;
use crate::client::ClientError;
use crate::outbound::Delivery;
use crate::submission::SubmitError;
use std::fmt;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::reason::{PAID_BEFORE, Reason};
use syndic_api_schema::refusal::{ORDER_REPEATED, Refusal};
use syndic_api_schema::review::Finding;
use syndic_api_schema::transaction::TransactionStatus;
use syndic_types::transaction::TransactionId;

pub(super) const CALL_AGAIN: &str = "call again with the same idempotency key and arguments";
/// A new key would pay the other lines of a list again.
const PAY_AGAIN: &str = "to pay again, use a new key; in a list, keep the key and use a new line id";

/// How a task ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum TaskOutcome {
    /// This call did it.
    Done,
    /// An earlier call with this key did it.
    AlreadyDone,
    /// The key was used for something else. This call did nothing, but see the outcome of each line of a list.
    KeyConflict,
    /// The ledger or the node refused it. The key is still free.
    Refused,
    /// The transaction expired. Call again with the same key.
    Expired,
    /// It may have been done, or may still be. Call again with the same key.
    Unknown,
    /// The payer is debited, but the payment to another bank is not settled or returned yet. Call again with the same key.
    Pending,
    /// The payment to another bank was returned. The key stays used.
    Returned,
}

impl TaskOutcome {
    /// Whether the task was done, now or earlier.
    pub const fn is_done(self) -> bool {
        matches!(self, Self::Done | Self::AlreadyDone)
    }
}

impl fmt::Display for TaskOutcome {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.pad(match self {
            Self::Done => "done",
            Self::AlreadyDone => "already_done",
            Self::KeyConflict => "key_conflict",
            Self::Refused => "refused",
            Self::Expired => "expired",
            Self::Unknown => "unknown",
            Self::Pending => "pending",
            Self::Returned => "returned",
        })
    }
}

/// The result of a task that changes the ledger.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
#[must_use = "the task may not have been done: check `outcome`, or call `require_done`"]
pub struct TaskResult {
    /// How it ended.
    pub outcome: TaskOutcome,
    /// The transaction that did it or used the key; otherwise this call's, unless a node refused to queue it.
    pub transaction: Option<TransactionId>,
    /// The block of this call's transaction, if the ledger applied or refused it.
    pub height: Option<u64>,
    /// The refusal code, the problem code of a request that a node rejected, or the ISO 20022 reason code of a return.
    /// `no_hold` for a release that is done, but found no hold.
    pub code: Option<String>,
    /// What happened, and what to do.
    pub message: String,
    /// False if the key was paid earlier, but the node cannot tell whether with the same details.
    pub details_known: bool,
    /// The details in which the earlier payment of an order key differs.
    pub differs: Vec<String>,
    /// What the node's review found, or what it advises after a return. A node of release 0.4.0 or earlier gives none.
    pub findings: Vec<Finding>,
}

impl TaskResult {
    /// Whether the task was done, now or earlier.
    pub const fn is_done(&self) -> bool {
        self.outcome.is_done()
    }

    /// The result, if the task was done now or earlier.
    ///
    /// # Errors
    /// [`TaskError::NotDone`] for any other outcome.
    pub fn require_done(&self) -> Result<&Self, TaskError> {
        if self.is_done() { Ok(self) } else { Err(TaskError::NotDone(Box::new(self.clone()))) }
    }

    pub(super) fn new(outcome: TaskOutcome, transaction: Option<TransactionId>, message: String) -> Self {
        Self {
            outcome,
            transaction,
            height: None,
            code: None,
            message,
            details_known: true,
            differs: Vec::new(),
            findings: Vec::new(),
        }
    }

    pub(super) fn done(status: &TransactionStatus) -> Self {
        let done =
            Self::new(TaskOutcome::Done, status.id.parse().ok(), format!("applied in transaction {}", status.id));
        Self { height: status.height.map(|height| height.0), ..done }
    }

    pub(super) fn already_done(first: Option<TransactionId>, details_known: bool) -> Self {
        let message = match details_known {
            true => "an earlier call did this: do not repeat it under another key",
            false => "this key was paid earlier, but the node cannot compare the details: do not pay it again",
        };
        Self { details_known, ..Self::new(TaskOutcome::AlreadyDone, first, message.to_owned()) }
    }

    pub(super) fn conflict(first: Option<TransactionId>, code: &str, differs: Vec<String>) -> Self {
        let other = if differs.is_empty() { "request".to_owned() } else { differs.join(", ") };
        let message = format!(
            "the idempotency key was used with another {other}, so nothing was done: to retry, repeat the first arguments \
             in the same order; a new key would be executed in addition, so check the earlier transaction"
        );
        Self { code: Some(code.to_owned()), differs, ..Self::new(TaskOutcome::KeyConflict, first, message) }
    }

    pub(super) fn refused(code: &str, message: String) -> Self {
        Self { code: Some(code.to_owned()), ..Self::new(TaskOutcome::Refused, None, message) }
    }

    /// The result of a task that is not sent, if one of these findings stops it.
    pub(super) fn stopped_by(findings: &[Finding]) -> Option<Self> {
        let stop = findings.iter().find(|finding| finding.stops())?;
        let advice = stop.advice.as_ref().map(|advice| format!("; {advice}")).unwrap_or_default();
        let confirm = stop
            .overridden_by
            .as_ref()
            .map(|name| format!("; or, if it is intended, set `{name}`"))
            .unwrap_or_default();
        let result = Self::refused(stop.refusal_code(), format!("{}{advice}{confirm}", stop.message));
        Some(Self { findings: findings.to_vec(), ..result })
    }

    pub(super) fn unknown(transaction: Option<TransactionId>, reason: impl fmt::Display) -> Self {
        Self::new(TaskOutcome::Unknown, transaction, format!("the outcome is not known ({reason}): {CALL_AGAIN}"))
    }

    /// This result of a payment to another bank, given what the gateway says about it.
    pub(super) fn after(&self, delivery: &Delivery) -> Self {
        if delivery.is_pending() {
            return self.pending(delivery);
        }
        let Some(reason) = delivery.reason() else { return self.clone() };
        let findings = delivery.answer.as_ref().map(|answer| answer.findings.clone()).unwrap_or_default();
        let of_older_node = if reason == Reason::AM05 { PAID_BEFORE } else { PAY_AGAIN };
        let advice = findings.iter().find_map(|finding| finding.advice.as_deref()).unwrap_or(of_older_node);
        let message = format!("the payment was {delivery}, and its amount goes back to the payer: {advice}");
        Self { outcome: TaskOutcome::Returned, code: Some(reason.to_string()), message, findings, ..self.clone() }
    }

    pub(super) fn pending(&self, state: impl fmt::Display) -> Self {
        let message = format!("the payer is debited, and the payment is {state}: {CALL_AGAIN}");
        Self { outcome: TaskOutcome::Pending, message, ..self.clone() }
    }

    /// The result of a submission that was not applied. With `has_fingerprint`, instruction 1 claims the request's fingerprint.
    pub(super) fn not_applied(error: SubmitError, has_fingerprint: bool) -> Result<Self, TaskError> {
        match error {
            SubmitError::Build(error) => Err(TaskError::input("signers", error)),
            SubmitError::Sign(error) => Err(error.into()),
            SubmitError::Unreachable(error) => Err(error.into()),
            SubmitError::RefusedBeforeSending(problem) => match &problem.refusal {
                Some(refusal) => Ok(Self::of_refusal(refusal, has_fingerprint)),
                None if matches!(problem.code, ProblemKind::NotAllowed | ProblemKind::NotFound) => {
                    Err(ClientError::Problem(problem).into())
                }
                None => {
                    let hint = problem.hint.as_ref().map(|hint| format!("; {hint}")).unwrap_or_default();
                    Ok(Self::refused(problem.code.code(), format!("{}{hint}", problem.detail)))
                }
            },
            SubmitError::Refused(status) => {
                let own: Option<TransactionId> = status.id.parse().ok();
                let Some(refusal) = &status.refusal else { return Ok(Self::unknown(own, "the refusal has no reason")) };
                let result = Self::of_refusal(refusal, has_fingerprint);
                if result.outcome != TaskOutcome::Refused {
                    return Ok(result);
                }
                Ok(Self { transaction: own, height: status.height.map(|height| height.0), ..result })
            }
            SubmitError::Expired { id } => {
                Ok(Self::new(TaskOutcome::Expired, Some(id), format!("transaction {id} expired: {CALL_AGAIN}")))
            }
            SubmitError::Unknown { id, reason } => Ok(Self::unknown(Some(id), reason)),
        }
    }

    pub(super) fn of_refusal(refusal: &Refusal, has_fingerprint: bool) -> Self {
        let first: Option<TransactionId> = refusal.payment_transaction.as_ref().and_then(|id| id.parse().ok());
        match (refusal.code.as_str(), &refusal.differs) {
            ("idempotency_key_repeated", _) => Self::already_done(first, true),
            ("idempotency_key_conflict", _) if has_fingerprint && refusal.instruction == 1 => {
                Self::already_done(first, true)
            }
            ("idempotency_key_conflict", _) => Self::conflict(first, &refusal.code, Vec::new()),
            (ORDER_REPEATED, None) => Self::already_done(first, false),
            (ORDER_REPEATED, Some(differs)) if differs.is_empty() => Self::already_done(first, true),
            (ORDER_REPEATED, Some(differs)) => Self::conflict(first, ORDER_REPEATED, differs.clone()),
            (code, _) => Self::refused(code, refusal.message.clone()),
        }
    }
}

//! Errors of handlers: a problem, and how it travels.

use http::StatusCode;
use std::fmt::Display;
use std::str::FromStr;
use syndic_api_schema::families::idempotency::is_outside_window;
use syndic_api_schema::problem::{Problem, ProblemKind};
use syndic_api_schema::refusal::REFERENCE_REUSED;
use syndic_api_schema::transaction::Refusal;
use syndic_ledger::SkipReason;
use syndic_node_core::mempool::submit::SubmitError;
use syndic_storage::StorageError;
use syndic_types::families::contract;
use syndic_types::receipt::{self, RefusalReason};
use syndic_types::transaction::{TransactionError, TransactionId};

/// Why a request is not answered.
#[derive(Debug)]
pub struct Failure(pub Box<Problem>);

impl Failure {
    pub fn new(kind: ProblemKind, detail: impl Into<String>) -> Self {
        Self(Box::new(Problem::new(kind, detail)))
    }

    pub fn malformed(detail: impl Into<String>) -> Self {
        Self::new(ProblemKind::Malformed, detail)
    }

    pub fn not_found(detail: impl Into<String>) -> Self {
        Self::new(ProblemKind::NotFound, detail)
    }

    pub fn failed(detail: impl Into<String>) -> Self {
        Self::new(ProblemKind::Failed, detail)
    }

    /// For a transaction that provably was not executed and never will be: nothing else may be answered like this, since
    /// whoever reads it pays anew.
    pub fn expired(id: TransactionId) -> Self {
        Self::new(ProblemKind::Expired, "the transaction expired: it was not executed and never will be")
            .with_hint("it is safe to sign and submit a replacement transaction")
            .with_instance(id)
    }

    /// The same with an HTTP status that says more than the kind's own.
    pub fn with_status(mut self, status: StatusCode) -> Self {
        self.0.status = status.as_u16();
        self
    }

    pub fn with_field(self, field: impl Into<String>) -> Self {
        Self(Box::new(self.0.with_field(field)))
    }

    pub fn with_hint(self, hint: impl Into<String>) -> Self {
        Self(Box::new(self.0.with_hint(hint)))
    }

    pub fn with_instance(self, instance: impl Display) -> Self {
        Self(Box::new(self.0.with_instance(instance.to_string())))
    }
}

/// The answer when one of the ledger's functions could not read the state.
pub fn unreadable(_: syndic_ledger::Unreadable) -> Failure {
    Failure::failed("the node cannot read its state")
}

impl From<StorageError> for Failure {
    /// Paths and causes are for the operator's log, not for whoever asks.
    fn from(error: StorageError) -> Self {
        tracing::error!("storage error while serving an API request: {error}");
        let failure = if matches!(error, StorageError::Disk { .. }) {
            Self::failed("the node's disk is full or failing").with_status(StatusCode::SERVICE_UNAVAILABLE)
        } else {
            Self::failed("the node cannot read its data")
        };
        failure.with_hint("use another node; the cause is in this node's log")
    }
}

pub(crate) fn not_active(instruction: u8, needed: u32, detail: String) -> Failure {
    let refusal = receipt::Refusal { instruction, reason: RefusalReason::NotActive(needed) };
    let hint = format!(
        "nothing was queued; once all nodes are upgraded, the members activate it with \
         `syndic proposal create --set protocol={needed}`"
    );
    let mut failure = Failure::new(ProblemKind::RefusedDryRun, detail.clone()).with_hint(hint);
    failure.0.refusal = Some(Refusal::in_words(&refusal, detail));
    failure
}

impl From<SubmitError> for Failure {
    fn from(error: SubmitError) -> Self {
        let detail = error.to_string();
        match error {
            SubmitError::Malformed(TransactionError::NotActive { instruction, needed, .. }) => {
                not_active(instruction, needed, detail)
            }
            SubmitError::Malformed(TransactionError::SchemeNotActive { needed, .. }) => not_active(0, needed, detail),
            SubmitError::Malformed(_) => Self::malformed(detail),
            SubmitError::DryRun { refusal, message, .. } => {
                let hint = match &refusal.reason {
                    // Transient for a node that is behind, but also refused for a deadline by this node's clock.
                    RefusalReason::AuctionOver(_) => {
                        "nothing was queued; if you sent this transaction before, query its outcome until it is final"
                    }
                    reason if is_outside_window(reason.code()) => {
                        "nothing was queued, but an earlier transaction may have used the key: do not take it for free"
                    }
                    RefusalReason::OrderRepeated(_) => {
                        "nothing was queued: the order is already paid, do not pay it again"
                    }
                    RefusalReason::Contract(contract::Refusal::Failed(contract::Failure::Rejected(code), _)) => {
                        match code {
                            1000 => "nothing was queued; with the SDK, code 1000 means that the terms lack a parameter",
                            1001 => "nothing was queued; with the SDK, code 1001 means that the call lacks an argument",
                            1002 => "nothing was queued; with the SDK, code 1002 means that there is no such method",
                            _ => "nothing was queued; the contract's source says what the code means",
                        }
                    }
                    RefusalReason::Contract(contract::Refusal::NoCode) => {
                        "nothing was queued; upload the module first, with `syndic contract deploy`"
                    }
                    reason if reason.is_transient() => {
                        "nothing was queued; if the cause goes away, the same transaction may be sent again while it is valid"
                    }
                    // A deadline has passed by this node's clock only: a block of an earlier time may still come, with an
                    // earlier sending in it.
                    _ => {
                        "nothing was queued, and retrying this transaction will not help; if you sent it before, query \
                         its outcome until it is final"
                    }
                };
                let mut failure = Self::new(ProblemKind::RefusedDryRun, detail).with_hint(hint);
                failure.0.refusal = Some(Refusal::in_words(&refusal, message));
                failure
            }
            SubmitError::ReferenceReused(first) => {
                let hint = format!("nothing was queued; check transaction {first} before you pay with a new reference");
                let mut failure = Self::new(ProblemKind::RefusedDryRun, detail.clone()).with_hint(hint);
                failure.0.refusal = Some(Refusal {
                    code: REFERENCE_REUSED.to_owned(),
                    instruction: 0,
                    message: detail,
                    payment_transaction: Some(first.to_string()),
                    first_payment: None,
                    differs: None,
                });
                failure
            }
            SubmitError::Skipped(SkipReason::WrongChain) => Self::malformed(detail),
            // By this node's clock only: `Failure::expired` is for those of which it is certain.
            SubmitError::Skipped(SkipReason::Expired) => Self::new(
                ProblemKind::TryLater,
                "the transaction's valid_until has passed, but it is not known yet whether it was executed",
            )
            .with_hint("query its outcome, or send the same transaction again, until the outcome is final"),
            SubmitError::Skipped(SkipReason::TooFarAhead) => Self::new(ProblemKind::TooFarAhead, detail),
            SubmitError::Skipped(SkipReason::Duplicate) => Self::new(ProblemKind::Duplicate, detail),
            SubmitError::Skipped(SkipReason::IdTableFull | SkipReason::BlockFull)
            | SubmitError::QueueFull
            | SubmitError::Backlog => Self::new(ProblemKind::TryLater, detail)
                .with_hint("nothing was queued; send the same transaction again later"),
            SubmitError::Unreadable
            | SubmitError::Resting
            | SubmitError::Inactive
            | SubmitError::NoAuthor
            | SubmitError::Behind { .. }
            | SubmitError::Crashed { .. } => Self::new(ProblemKind::NotReady, detail)
                .with_hint("nothing was queued; send the same transaction to another node"),
        }
    }
}

/// Reads a value that a caller wrote.
pub fn parsed<T: FromStr<Err: Display>>(field: &str, text: &str) -> Result<T, Failure> {
    text.parse().map_err(|reason| Failure::malformed(format!("{field}: {reason}")).with_field(field))
}

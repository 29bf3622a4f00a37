//! Why a task sent nothing, or did not end as done.

use super::result::TaskResult;
use crate::client::ClientError;
use crate::signer::SignError;
use syndic_api_schema::coverage::MISSING_HISTORY_HINT;

/// Why a task sent nothing that can be applied; or, from `require_done`, its result.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum TaskError {
    /// An argument is invalid.
    #[error("{argument}: {reason}")]
    Input {
        /// The argument's name.
        argument: String,
        /// The reason why it is invalid.
        reason: String,
    },
    /// A read failed, the credential was refused, or no node could be reached.
    #[error("{0}")]
    Client(#[from] ClientError),
    /// A signer did not sign.
    #[error("{0}")]
    Sign(#[from] SignError),
    /// The operating system gave no random bytes.
    #[error("the operating system gave no random bytes: {0}")]
    Random(String),
    /// The node lacks the history that the task needs.
    #[error("this node has no history up to block {through}: {MISSING_HISTORY_HINT}")]
    MissingHistory {
        /// The height of the last missing block.
        through: u64,
    },
    /// The date of a dated key is outside the ledger's window. This call did nothing, but **an earlier one may have been done**:
    /// look in the account's history before you use another key.
    #[error("{message}")]
    #[non_exhaustive]
    KeyOutsideWindow {
        /// `idempotency_key_too_old` or `idempotency_key_too_new`.
        code: String,
        /// What happened, and what to do.
        message: String,
    },
    /// The outcome is neither done nor already done.
    #[error("{}: {}", .0.outcome, .0.message)]
    NotDone(Box<TaskResult>),
}

impl TaskError {
    pub(super) fn input(argument: &str, reason: impl std::fmt::Display) -> Self {
        Self::Input { argument: argument.to_owned(), reason: reason.to_string() }
    }
}

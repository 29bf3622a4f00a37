//! Problem details (RFC 9457), the one shape of every error.

use syndic_api_schema_derive::json;

/// The media type of a [`Problem`].
pub const PROBLEM_MEDIA_TYPE: &str = "application/problem+json";
/// The `instance` of the `not-ready` problem of a node that is building its search index. Each request continues the work.
pub const SEARCH_INDEX: &str = "search-index";

/// The error code. Clients should branch on this code, not on the message text.
#[json]
#[derive(Copy, PartialOrd, Ord, Hash)]
#[serde(rename_all = "kebab-case")]
pub enum ProblemKind {
    /// The request or its transaction is malformed, or a signature is invalid. Nothing was queued.
    Malformed,
    /// The dry run shows that the ledger would refuse the transaction now. This is not final: nothing was queued, and
    /// the same transaction may be applied later.
    RefusedDryRun,
    /// The transaction was already executed. Query its outcome.
    Duplicate,
    /// The transaction was not executed and never will be, so it is safe to sign a replacement. Never returned while an
    /// earlier submission could still be included in a block.
    Expired,
    /// The transaction's `valid_until` is more than an hour ahead.
    TooFarAhead,
    /// The node is overloaded, or the transaction's outcome is not known yet. The same request may succeed later.
    TryLater,
    /// The resource does not exist.
    NotFound,
    /// The node cannot serve the request yet: it is starting or catching up, or the data is not available yet.
    NotReady,
    /// The request is not allowed: status 401 if its credential is missing or invalid, otherwise 403.
    NotAllowed,
    /// An internal error occurred. The request may or may not have taken effect.
    Failed,
}

/// An error response (RFC 9457 problem details).
#[json]
pub struct Problem {
    /// A URI that identifies the problem type: `urn:syndic:problem:` followed by the code.
    #[serde(rename = "type")]
    pub uri: String,
    /// A short summary of the problem type.
    pub title: String,
    /// The HTTP status.
    pub status: u16,
    /// A description of this error, with the values involved.
    pub detail: String,
    /// The error code.
    pub code: ProblemKind,
    /// The resource concerned, such as a transaction id or a path.
    pub instance: Option<String>,
    /// A suggested remedy.
    pub hint: Option<String>,
    /// The request field that caused the error.
    pub field: Option<String>,
    /// For `refused-dry-run`: the refusal, as it would appear in a receipt.
    pub refusal: Option<crate::refusal::Refusal>,
}

impl ProblemKind {
    /// The code, as the JSON has it.
    pub const fn code(self) -> &'static str {
        match self {
            Self::Malformed => "malformed",
            Self::RefusedDryRun => "refused-dry-run",
            Self::Duplicate => "duplicate",
            Self::Expired => "expired",
            Self::TooFarAhead => "too-far-ahead",
            Self::TryLater => "try-later",
            Self::NotFound => "not-found",
            Self::NotReady => "not-ready",
            Self::NotAllowed => "not-allowed",
            Self::Failed => "failed",
        }
    }

    /// The kind in words.
    pub const fn title(self) -> &'static str {
        match self {
            Self::Malformed => "malformed request",
            Self::RefusedDryRun => "transaction refused in the dry run (not final)",
            Self::Duplicate => "transaction already executed",
            Self::Expired => "transaction expired",
            Self::TooFarAhead => "the transaction's valid_until is more than an hour ahead",
            Self::TryLater => "temporarily unavailable, try later",
            Self::NotFound => "not found",
            Self::NotReady => "node not ready",
            Self::NotAllowed => "request not allowed",
            Self::Failed => "internal node error",
        }
    }

    /// The HTTP status that goes with the kind.
    pub const fn status(self) -> u16 {
        match self {
            Self::Malformed => 400,
            Self::NotAllowed => 403,
            Self::NotFound => 404,
            Self::Duplicate => 409,
            Self::Expired => 410,
            Self::RefusedDryRun | Self::TooFarAhead => 422,
            Self::TryLater => 429,
            Self::Failed => 500,
            Self::NotReady => 503,
        }
    }
}

impl Problem {
    /// A problem of a kind; `detail` says what was wrong.
    pub fn new(code: ProblemKind, detail: impl Into<String>) -> Self {
        Self {
            uri: format!("urn:syndic:problem:{}", code.code()),
            title: code.title().to_owned(),
            status: code.status(),
            detail: detail.into(),
            code,
            instance: None,
            hint: None,
            field: None,
            refusal: None,
        }
    }

    /// The same, saying what to do.
    #[must_use]
    pub fn with_hint(mut self, hint: impl Into<String>) -> Self {
        self.hint = Some(hint.into());
        self
    }

    /// The same, naming the field at fault.
    #[must_use]
    pub fn with_field(mut self, field: impl Into<String>) -> Self {
        self.field = Some(field.into());
        self
    }

    /// The same, naming what it is about.
    #[must_use]
    pub fn with_instance(mut self, instance: impl Into<String>) -> Self {
        self.instance = Some(instance.into());
        self
    }
}

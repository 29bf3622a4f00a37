//! Problem details (RFC 9457), the one shape of every error.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The media type of a [`Problem`].
pub const PROBLEM_MEDIA_TYPE: &str = "application/problem+json";

/// What kind of error it is; a client decides by this.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum ProblemKind {
    /// The request, or the transaction in it, is not well formed or a signature does not hold. Nothing was queued.
    Malformed,
    /// The dry run says that the ledger would refuse it now. Not final: nothing was queued, and the same
    /// transaction may be applied later.
    RefusedDryRun,
    /// The transaction was executed before; ask for its outcome.
    Duplicate,
    /// The transaction was not executed and never will be: what it was to do may be signed anew. Never said while an
    /// earlier sending may still be on its way into a block.
    Expired,
    /// The transaction's `valid_until` is more than an hour ahead.
    TooFarAhead,
    /// A queue or table is full, or what became of a transaction is not known yet; the same request may succeed later.
    TryLater,
    /// There is no such thing.
    NotFound,
    /// The node can't answer yet: it starts, catches up, or nothing of the kind exists so far.
    NotReady,
    /// The caller may not do this.
    NotAllowed,
    /// The node failed; what became of the request is not known.
    Failed,
}

/// An error.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Problem {
    /// A URI that names the kind: `urn:syndic:problem:` and the code.
    #[serde(rename = "type")]
    pub uri: String,
    /// The kind in words.
    pub title: String,
    /// The HTTP status.
    pub status: u16,
    /// What was wrong, with the values involved.
    pub detail: String,
    /// What kind of error it is.
    pub code: ProblemKind,
    /// What it is about: a transaction id, a path.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub instance: Option<String>,
    /// What to do.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub hint: Option<String>,
    /// Which field of the request is at fault.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub field: Option<String>,
    /// At a refusal by the dry run: why, as the receipt would say.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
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
            Self::Malformed => "the request is not well formed",
            Self::RefusedDryRun => "the dry run refuses the transaction; this is not final",
            Self::Duplicate => "the transaction was executed before",
            Self::Expired => "the transaction has expired",
            Self::TooFarAhead => "the transaction's valid_until is more than an hour ahead",
            Self::TryLater => "too busy, try later",
            Self::NotFound => "there is no such thing",
            Self::NotReady => "the node can't answer yet",
            Self::NotAllowed => "this is not allowed",
            Self::Failed => "the node failed",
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

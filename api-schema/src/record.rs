//! Notarised documents.

use crate::number::Whole;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

/// A document of an author.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct RecordQuery {
    /// The author: an account or an institution's code.
    pub author: String,
    /// The document's hash: `sha256:` or `blake3:` and 64 hexadecimal digits.
    pub document: String,
}

/// A notarised document.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Record {
    /// The author: an account or an institution's code.
    pub author: String,
    /// The document's hash.
    pub document: String,
    /// When it was recorded, in milliseconds since 1970.
    pub recorded: Whole,
    /// By which transaction.
    pub transaction: String,
    /// What it is about; empty for nothing.
    pub topic: String,
    /// The document that it replaces.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub supersedes: Option<String>,
    /// How many documents it stands for; 1 for a single one.
    pub count: Whole,
}

//! Notarised documents.

use crate::number::Whole;
use syndic_api_schema_derive::json;

/// The author and document hash of a record.
#[json(query)]
pub struct RecordQuery {
    /// The author: an account or an institution's code.
    pub author: String,
    /// The document's hash: `sha256:` or `blake3:` and 64 hexadecimal digits.
    pub document: String,
}

/// A notarised document.
#[json]
pub struct Record {
    /// The author: an account or an institution's code.
    pub author: String,
    /// The document's hash.
    pub document: String,
    /// When the document was recorded, in milliseconds since 1970.
    pub recorded: Whole,
    /// The transaction that recorded the document.
    pub transaction: String,
    /// The topic; empty if there is none.
    pub topic: String,
    /// The hash of the document that this one replaces.
    pub supersedes: Option<String>,
    /// The number of documents that the hash covers; 1 for a single document.
    pub count: Whole,
}

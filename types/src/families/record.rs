//! Records: notarised hashes of documents.

use crate::codec::{Decode, Encode};
use crate::schema::Schema;

/// The longest topic of a record, in bytes of UTF-8.
pub const TOPIC_BYTES_MAX: usize = 70;
/// The record by which an institution without a node declares that its accounts are proxy accounts. Its topic is the code of
/// the bank that owns the ledger. Only that institution's operator can write it. Internal to Syndic's crates.
#[doc(hidden)]
pub const PROXY_RECORD: DocumentHash = DocumentHash::Blake3(*b"syndic gateway: proxy of a bank.");

/// The algorithm of a notarised document's hash.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum DocumentHash {
    /// SHA-256 (FIPS 180-4).
    Sha256([u8; 32]),
    /// BLAKE3, 32 bytes.
    Blake3([u8; 32]),
}

//! Submitting transactions, and what became of them.
//!
//! As `application/octet-stream`, `POST /v1/transactions` takes the encoded signed transaction, and
//! `POST /v1/transactions/batch` each one behind its length as four bytes, little end first.

pub use crate::refusal::{Direction, Posting, Refusal};

use crate::instruction::InstructionFields;
use crate::number::Whole;
use crate::problem::Problem;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The most transactions of one [`BatchRequest`].
pub const BATCH_SUBMIT_MAX: usize = 1_000;

/// One transaction: either `transaction`, or `content` with `signatures`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SubmitRequest {
    /// The encoded signed transaction, in hexadecimal digits.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub transaction: Option<String>,
    /// The encoded unsigned content, in hexadecimal digits, as `prepare` answers it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub content: Option<String>,
    /// A signature of each key that the content lists, in any order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub signatures: Option<Vec<KeySignature>>,
}

/// A key's signature.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct KeySignature {
    /// The public key: `ed25519:` and 64 hexadecimal digits.
    pub key: String,
    /// Its signature of the bytes to sign: `ed25519:` and 128 hexadecimal digits.
    pub signature: String,
}

/// Many transactions, at most 1000.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BatchRequest {
    /// The encoded signed transactions, each in hexadecimal digits.
    pub transactions: Vec<String>,
}

/// The answer to [`BatchRequest`], an item for each transaction in its order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct BatchAnswer {
    /// What became of each.
    pub items: Vec<BatchItem>,
}

/// What became of one of many.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct BatchItem {
    /// The transaction's id; missing if it did not decode.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub id: Option<String>,
    /// Whether the node took it and will have it ordered.
    pub is_accepted: bool,
    /// Why not.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub problem: Option<Problem>,
}

/// Ask for the outcomes of many transactions at once, at most 1000.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct StatusesRequest {
    /// The ids.
    pub ids: Vec<String>,
    /// Milliseconds to wait until all are known before answering as it stands. A value above 60000 counts as 60000.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub wait: Option<u32>,
}

/// The answer to [`StatusesRequest`], in its order. It has at most some 20,000 postings; outcomes that do not fit are
/// answered `unknown`: ask again for those that are, and only for those.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct StatusesAnswer {
    /// The outcomes, without the transactions' content.
    pub transactions: Vec<TransactionStatus>,
}

/// What is known of a transaction.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum TransactionState {
    /// It happened. Final.
    Applied,
    /// The ledger refused it; nothing happened, and its id is consumed. Final.
    Refused,
    /// It was not executed and never will be. Final.
    Expired,
    /// Not known yet; to send the same transaction again is safe.
    Unknown,
}

/// What became of a transaction.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TransactionStatus {
    /// Its id.
    pub id: String,
    /// What is known of it.
    pub state: TransactionState,
    /// Whether sending the same signed transaction again can do no harm; always true, and said here for those
    /// who wonder.
    pub is_safe_to_repeat: bool,
    /// The height of its block.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub height: Option<Whole>,
    /// Its place among the block's transactions, from 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub position: Option<u32>,
    /// The digest of its block.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub block: Option<String>,
    /// The time of its block, in milliseconds since 1970.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub time: Option<Whole>,
    /// Why it was refused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub refusal: Option<Refusal>,
    /// What moved, in order.
    #[serde(default)]
    pub postings: Vec<Posting>,
    /// What it asked for, if this node still has it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub content: Option<TransactionContent>,
}

/// What a transaction asked for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TransactionContent {
    /// The keys that signed.
    pub signers: Vec<String>,
    /// Until when it could be executed, in milliseconds since 1970.
    pub valid_until: Whole,
    /// The client's reference, 32 hexadecimal digits.
    pub reference: String,
    /// The instructions.
    pub instructions: Vec<InstructionFields>,
    /// Each instruction in words.
    pub meaning: Vec<String>,
}

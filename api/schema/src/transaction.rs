//! Submitting transactions, and what became of them.
//!
//! As `application/octet-stream`, `POST /v1/transactions` takes the encoded signed transaction, and
//! `POST /v1/transactions/batch` each one behind its length as four bytes, little end first.

pub use crate::refusal::{Direction, Posting, Refusal};

use crate::extended::{extended, with_whole_list};
use crate::families::ReceiptEvent;
use crate::instruction::InstructionFields;
use crate::number::Whole;
use crate::problem::Problem;
use serde::{Serialize, Serializer};
use syndic_api_schema_derive::json;
use syndic_types::instruction::Instruction;

/// The most transactions of one [`BatchRequest`].
pub const BATCH_SUBMIT_MAX: usize = 1_000;

/// One transaction: either `transaction`, or `content` with `signatures`.
#[json]
#[derive(Default)]
#[serde(deny_unknown_fields)]
pub struct SubmitRequest {
    /// The encoded signed transaction, in hexadecimal digits.
    pub transaction: Option<String>,
    /// The encoded unsigned content, in hexadecimal digits, as returned by `/v1/transactions/prepare`.
    pub content: Option<String>,
    /// One signature for each signer listed in the content, in any order.
    pub signatures: Option<Vec<KeySignature>>,
}

/// A key's signature.
#[json]
#[serde(deny_unknown_fields)]
pub struct KeySignature {
    /// The public key: `ed25519:` and 64 hexadecimal digits, or `p256:` or `sm2:` and 66 (not the fingerprint).
    pub key: String,
    /// The signature: `ed25519:`, `p256:` or `sm2:`, and 128 hexadecimal digits (for the last two, `r` and `s`).
    pub signature: String,
}

/// Up to 1000 transactions to submit.
#[json]
#[serde(deny_unknown_fields)]
pub struct BatchRequest {
    /// The encoded signed transactions, each in hexadecimal digits.
    pub transactions: Vec<String>,
}

/// The result of a batch submission.
#[json]
pub struct BatchAnswer {
    /// One result per transaction, in request order.
    pub items: Vec<BatchItem>,
}

/// The submission result of one transaction in a batch.
#[json]
pub struct BatchItem {
    /// The transaction id; absent if the transaction could not be decoded.
    pub id: Option<String>,
    /// Whether the node accepted the transaction into its mempool. This does not mean that it was applied.
    pub is_accepted: bool,
    /// The reason why the transaction was not accepted.
    pub problem: Option<Problem>,
}

/// A query for the outcomes of up to 1000 transactions.
#[json]
#[serde(deny_unknown_fields)]
pub struct StatusesRequest {
    /// The transaction ids.
    pub ids: Vec<String>,
    /// How long to wait for all outcomes before returning those that are known, in milliseconds. Capped at 60000.
    pub wait: Option<u32>,
}

/// The outcomes, in request order. A response holds about 20,000 postings at most, and outcomes that do not fit are
/// reported as `unknown`. Repeat the query with only the `unknown` ids.
#[json]
pub struct StatusesAnswer {
    /// The outcomes, without the transactions' content.
    pub transactions: Vec<TransactionStatus>,
}

/// The outcome of a transaction. Every state except `unknown` is final.
#[json]
#[derive(Copy, PartialOrd, Ord, Hash)]
#[serde(rename_all = "kebab-case")]
pub enum TransactionState {
    /// The transaction was applied. Final.
    Applied,
    /// The ledger refused the transaction. It had no effect, and its id cannot be used again. Final.
    Refused,
    /// The transaction was not executed and never will be. Final.
    Expired,
    /// The outcome is not known yet. It is safe to resubmit the same transaction.
    Unknown,
}

extended! {
    /// The status of a transaction.
    pub struct TransactionStatus {
        /// The transaction id.
        pub id: String,
        /// The outcome.
        pub state: TransactionState,
        /// Always true: resubmitting the same signed transaction is idempotent.
        pub is_safe_to_repeat: bool,
        /// The height of its block.
        pub height: Option<Whole>,
        /// The transaction's zero-based index in the block.
        pub position: Option<u32>,
        /// The digest of its block.
        pub block: Option<String>,
        /// The time of its block, in milliseconds since 1970.
        pub time: Option<Whole>,
        /// The reason for the refusal, if the transaction was refused.
        pub refusal: Option<Refusal>,
        /// The debits and credits, in order.
        #[serde(default)]
        pub postings: Vec<Posting>,
        /// The transaction's content, if this node still has it.
        pub content: Option<TransactionContent>,
        /// What its instructions did beyond postings, such as reserving a hold. In JSON it lacks the events of
        /// protocol 4.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub events: Vec<ReceiptEvent>,
    }
    struct StatusJson = "StatusJson" {
        /// All events, if one of them needs protocol 4 or later, which clients of release 0.2.0 cannot read.
        all_events: Option<Vec<ReceiptEvent>>,
        /// All events, if one of them needs protocol 5, which clients of release 0.3.0 cannot read. `all_events` lacks those.
        events_v5: Option<Vec<ReceiptEvent>>,
    }
    struct StatusView;
}

with_whole_list!(TransactionStatus, StatusJson, StatusView, events, all_events, events_v5 if needs_protocol_5);

extended! {
    /// The content of a transaction.
    pub struct TransactionContent {
        /// The keys that signed.
        pub signers: Vec<String>,
        /// The expiry time, in milliseconds since 1970.
        pub valid_until: Whole,
        /// The client's reference, 32 hexadecimal digits.
        pub reference: String,
        /// The instructions. In JSON it is empty if `all_instructions` or one of `instructions_v5` to `instructions_v7` is present.
        pub instructions: Vec<InstructionFields>,
        /// A human-readable description of each instruction.
        pub meaning: Vec<String>,
    }
    struct ContentJson = "ContentJson" {
        /// The instructions, if the newest of them needs protocol 4, which clients of release 0.2.0 cannot read.
        all_instructions: Option<Vec<InstructionFields>>,
        /// The instructions, if one of them needs protocol 5, which clients of release 0.3.0 cannot read.
        instructions_v5: Option<Vec<InstructionFields>>,
        /// The instructions, if one of them needs protocol 6, which clients of release 0.4.0 cannot read.
        instructions_v6: Option<Vec<InstructionFields>>,
        /// The instructions, if one of them needs protocol 7, which clients of release 0.5.0 cannot read.
        instructions_v7: Option<Vec<InstructionFields>>,
    }
    struct ContentView;
}

/// Whether one of some instructions needs at least this protocol. Older clients would refuse a whole answer for it.
pub(crate) fn need_protocol(version: u32, instructions: &[InstructionFields]) -> bool {
    instructions.iter().any(|fields| {
        (fields.added.is_some() || fields.changes.is_some())
            && Instruction::try_from(fields).is_ok_and(|instruction| instruction.since() >= version)
    })
}

impl Serialize for TransactionContent {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let (none, mut view) = (Vec::new(), ContentView::of(self));
        // All or none, so that no index names another instruction.
        if need_protocol(7, &self.instructions) {
            (view.instructions, view.instructions_v7) = (&none, Some(&self.instructions));
        } else if need_protocol(6, &self.instructions) {
            (view.instructions, view.instructions_v6) = (&none, Some(&self.instructions));
        } else if need_protocol(5, &self.instructions) {
            (view.instructions, view.instructions_v5) = (&none, Some(&self.instructions));
        } else if need_protocol(4, &self.instructions) {
            (view.instructions, view.all_instructions) = (&none, Some(&self.instructions));
        }
        view.serialize(serializer)
    }
}

impl From<ContentJson> for TransactionContent {
    fn from(mut json: ContentJson) -> Self {
        let newer = json.instructions_v7.take().or(json.instructions_v6.take());
        let newer = newer.or(json.instructions_v5.take()).or(json.all_instructions.take());
        json.instructions = newer.unwrap_or(json.instructions);
        json.released()
    }
}

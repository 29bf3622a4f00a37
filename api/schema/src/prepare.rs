//! What to sign, and what it means, for clients without the codec.

use crate::families::idempotency::{IdempotencyKeyText, KeyDateText};
use crate::families::payment_return::ReasonCode;
use crate::instruction::InstructionFields;
use crate::number::Whole;
use crate::review::{Finding, Review};
use crate::text::ReasonText;
use syndic_api_schema_derive::json;

/// The validity of a transaction whose request names none, in seconds.
pub const VALID_FOR_SECONDS_DEFAULT: u32 = 300;
/// The longest validity, in seconds.
pub const VALID_FOR_SECONDS_MAX: u32 = 3_600;

/// A transaction to be built.
#[json]
#[serde(deny_unknown_fields)]
pub struct PrepareRequest {
    /// The instructions, 1 to 64.
    pub instructions: Vec<InstructionFields>,
    /// The public keys that will sign, in any order: each `ed25519:` and 64 hexadecimal digits, or `p256:` or `sm2:`
    /// and 66.
    pub signers: Vec<String>,
    /// The validity period, in seconds: 1 to 3600 (default 300).
    pub valid_for_seconds: Option<u32>,
    /// The expiry time, in milliseconds since 1970, as an alternative to `valid_for_seconds`. Repeating a request with
    /// the `reference` and `valid_until` of an earlier response produces the same transaction on every node.
    pub valid_until: Option<Whole>,
    /// The client's reference, 32 hexadecimal digits; random if omitted. If the node has seen a transaction with the
    /// same signers and reference, it returns that transaction, or `reference_reused` if the instructions differ.
    pub reference: Option<String>,
}

/// An unsigned transaction, with the bytes to sign and a description.
#[json]
pub struct PrepareAnswer {
    /// The encoded unsigned content, in hexadecimal digits; send it back with the signatures.
    pub content: String,
    /// The transaction's id.
    pub id: String,
    /// The 32 bytes that each Ed25519 or P-256 signer signs, in hexadecimal digits. An SM2 signer signs the SM3 hash of
    /// the text `syndic 2026 transaction id v1`, a zero byte, and `content`.
    pub signing_bytes: String,
    /// The signers, in the order in which `content` lists them.
    pub signers: Vec<String>,
    /// A human-readable description of each instruction, derived from `content`.
    pub meaning: Vec<String>,
    /// The transaction's reference.
    #[serde(default)]
    pub reference: String,
    /// When the transaction expires, in milliseconds since 1970.
    #[serde(default)]
    pub valid_until: Whole,
}

/// An unsigned transaction, with the bytes to sign, a description and the findings of its review.
#[json]
#[schema(as = PrepareAnswer)]
#[non_exhaustive]
pub struct ReviewedTransaction {
    /// The encoded unsigned content, in hexadecimal digits; send it back with the signatures.
    pub content: String,
    /// The transaction's id.
    pub id: String,
    /// The 32 bytes that each Ed25519 or P-256 signer signs, in hexadecimal digits. An SM2 signer signs the SM3 hash of
    /// the text `syndic 2026 transaction id v1`, a zero byte, and `content`.
    pub signing_bytes: String,
    /// The signers, in the order in which `content` lists them.
    pub signers: Vec<String>,
    /// A human-readable description of each instruction, derived from `content`.
    pub meaning: Vec<String>,
    /// The transaction's reference.
    #[serde(default)]
    pub reference: String,
    /// When the transaction expires, in milliseconds since 1970.
    #[serde(default)]
    pub valid_until: Whole,
    /// The findings of its review, as `POST /v1/reviews` gives them without overrides. Do not sign if one has the
    /// severity `stop`, unless the user confirms it.
    #[serde(default)]
    pub findings: Vec<Finding>,
    /// The instructions, if the node chose them. Compare them with your request before you sign.
    pub instructions: Option<Vec<InstructionFields>>,
}

impl ReviewedTransaction {
    /// Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn new(prepared: PrepareAnswer, review: Review) -> Self {
        let PrepareAnswer { content, id, signing_bytes, signers, meaning, reference, valid_until } = prepared;
        Self {
            content,
            id,
            signing_bytes,
            signers,
            meaning,
            reference,
            valid_until,
            findings: review.findings,
            instructions: None,
        }
    }
}

/// Prepares a return ([`PrepareReturnRequest`], [`ReviewedTransaction`]).
pub const RETURNS_PREPARE: &str = "/v1/returns/prepare";

/// A return to be built from its payment's record.
#[json]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct PrepareReturnRequest {
    /// The payment, as `TRANSACTION`, `TRANSACTION:INDEX` or `TRANSACTION:INDEX.PART`. It must name exactly one.
    pub payment: String,
    /// How much to give back, in minor units. By default, all that is left.
    pub amount: Option<Whole>,
    /// Names this return among the requests of the payment's payee. The SDKs' task `return_payment` uses the same keys.
    pub idempotency_key: IdempotencyKeyText,
    /// The date of `idempotency_key`, if that is a dated key. Needs protocol 7.
    pub key_date: Option<KeyDateText>,
    /// Why, as an ISO 20022 code.
    pub reason_code: Option<ReasonCode>,
    /// Why, in words. They are public, and so are left out for a customer in a bank's own books: see the finding `words_left_out`.
    pub reason: Option<ReasonText>,
    /// The public keys of the payment's payee that will sign.
    pub signers: Vec<String>,
    /// The validity period, in seconds: 1 to 3600 (default 300).
    pub valid_for_seconds: Option<u32>,
}

//! The review of a transaction before it is signed, and its findings.

use crate::instruction::InstructionFields;
use crate::text::{AccountText, AssetText, IdText, RunText};
use std::collections::BTreeMap;
use syndic_api_schema_derive::json;

/// Reviews unsigned instructions ([`ReviewRequest`], [`Review`]).
pub const REVIEWS: &str = "/v1/reviews";
/// The most `payments` of one request.
pub const REVIEW_PAYMENTS_MAX: usize = 1_000;
/// The override which says that a payment to a settlement account is meant for the bank itself.
pub const TO_BANK: &str = "to_bank";
/// The override which closes an account although something that depends on it can then never be paid.
pub const ALLOW_UNPAID: &str = "allow_unpaid";
/// The code of the finding which says that a reason in words would be public, and to which keys to seal it.
pub const PUBLIC_WORDS: &str = "public_words";
/// The code of the finding that a refund or a recall goes without its reason.
pub const WORDS_LEFT_OUT: &str = "words_left_out";

/// What to review. Nothing is signed, queued or stored.
#[json]
#[derive(Default)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ReviewRequest {
    /// The instructions of one transaction, up to 64.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub instructions: Vec<InstructionFields>,
    /// Instead of `instructions`: the binary encoding of each, in hexadecimal.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub encoded_instructions: Vec<String>,
    /// Up to 1000 plain payments, such as the rows of a file or the lines of a payout.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub payments: Vec<PlannedPayment>,
    /// The public keys that will sign, if they are known.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub signers: Vec<String>,
    /// What the user has confirmed: `to_bank` or `allow_unpaid`. A finding with one of these as its `override` does not stop.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub overrides: Vec<String>,
}

/// A payment of a list.
#[json]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct PlannedPayment {
    /// The account that pays.
    pub payer: AccountText,
    /// The account that is paid.
    pub payee: AccountText,
    /// The asset.
    pub asset: AssetText,
    /// The run of its order key. With `order`, it lets the node recognise a payment that was already made.
    pub run: Option<RunText>,
    /// Its order id.
    pub order: Option<IdText>,
}

impl PlannedPayment {
    /// A payment without an order key.
    pub const fn new(payer: AccountText, payee: AccountText, asset: AssetText) -> Self {
        Self { payer, payee, asset, run: None, order: None }
    }
}

/// What a client does with a finding.
#[json]
#[derive(Copy, Default, PartialOrd, Ord)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum FindingSeverity {
    /// Show it.
    #[default]
    Note,
    /// Show it before the user signs.
    Warning,
    /// Do not sign, unless the user confirms its `override`.
    Stop,
}

/// Something that the user should know about a transaction.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct Finding {
    /// What was found, such as `refund_to_settlement_account`. `not_checked` says that a check could not be made. Later
    /// releases add codes: for an unknown one, act on `severity`, and show `message` and `advice`.
    pub code: String,
    /// What to do with it.
    pub severity: FindingSeverity,
    /// The index of the instruction that it is about.
    pub instruction: Option<u32>,
    /// The index in `payments` of the payment that it is about.
    pub payment: Option<u32>,
    /// The values in the message, by name, for a translation. Amounts are in minor units.
    pub values: BTreeMap<String, String>,
    /// The finding in English.
    pub message: String,
    /// What to do about it, in English.
    pub advice: Option<String>,
    /// The entry of `overrides` with which the user can go on anyway.
    #[serde(rename = "override", default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub overridden_by: Option<String>,
    /// The code with which the node or the ledger would refuse the transaction, if it would.
    pub refusal: Option<String>,
}

impl Finding {
    /// Whether a client should not sign.
    pub fn stops(&self) -> bool {
        self.severity == FindingSeverity::Stop
    }

    /// The code under which a client reports that it did not sign.
    pub fn refusal_code(&self) -> &str {
        self.refusal.as_deref().unwrap_or(&self.code)
    }
}

/// The result of a review. Its findings are advice: a node admits a transaction whether or not it was reviewed.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct Review {
    /// The findings. They show only what the caller may read.
    pub findings: Vec<Finding>,
    /// False if a finding has the code `not_checked`.
    pub is_complete: bool,
}

//! Payments between banks that screening holds for a person. A node checks the caller, and the bank's gateway answers.

use crate::number::Whole;
use crate::text::{AccountText, AssetText};
use syndic_api_schema_derive::json;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;

/// The held payments ([`HeldPayments`]).
pub const HELD_PAYMENTS: &str = "/v1/bank/held-payments";
/// `POST`: releases or rejects one ([`HeldDecision`], [`HeldPayment`]).
pub const HELD_DECISION: &str = "/v1/bank/held-payments/decision";

/// The payments that wait for a decision, and the latest others.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct HeldPayments {
    /// Whether the node is connected to a gateway. Otherwise it knows of no held payment.
    pub has_gateway: bool,
    /// The number of payments that wait for a decision.
    pub undecided: u32,
    /// The 200 oldest of those, followed by the 50 others that changed last.
    pub payments: Vec<HeldPayment>,
}

/// How far the review of a payment has come.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum HeldStatus {
    /// It waits for a decision.
    Held,
    /// A person released it.
    Released,
    /// A person rejected it.
    Rejected,
    /// Nobody decided in time, which rejects it.
    Expired,
    /// It got its outcome without a decision, for example because the payee's account was closed.
    Ended,
}

/// A payment that screening has held.
#[json]
#[non_exhaustive]
pub struct HeldPayment {
    /// A hash of the payment's whole content, which a decision names.
    pub id: String,
    /// How far its review has come.
    pub status: HeldStatus,
    /// Whether the payer is this bank's customer. Otherwise the payee is.
    pub is_outgoing: bool,
    /// `payment`, `return`, `pull`, `recall` or `refusal`.
    pub kind: String,
    /// Its unique end-to-end transaction reference (UETR).
    pub uetr: String,
    /// The currency.
    pub asset: AssetText,
    /// The amount, in minor units.
    pub amount: Whole,
    /// The customer of the sending bank.
    pub payer: HeldParty,
    /// The customer of the receiving bank.
    pub payee: HeldParty,
    /// The payer's reference.
    pub end_to_end_id: Option<String>,
    /// The remittance information.
    pub remittance: Option<String>,
    /// The screening service's explanation.
    pub note: Option<String>,
    /// When it was held, in milliseconds since 1970.
    pub held: Whole,
    /// When it is rejected unless somebody has decided.
    pub expires: Whole,
    /// When it was released or rejected.
    pub decided: Option<Whole>,
    /// The key or credential that did so.
    pub decided_by: Option<String>,
    /// Once the payment has its outcome: whether it was settled. Otherwise it went back to the payer.
    pub is_settled: Option<bool>,
}

/// The payer or payee of a held payment.
#[json]
#[non_exhaustive]
pub struct HeldParty {
    /// The account.
    pub account: AccountText,
    /// The name in the payment.
    pub name: Option<String>,
    /// The postal address.
    pub address: Option<String>,
    /// The ultimate party, for which the account's holder pays or is paid.
    pub ultimate: Option<String>,
}

impl HeldPayment {
    /// A payment with only its accounts and amount. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn new(id: String, accounts: [AccountId; 2], asset: AssetCode, amount: u64) -> Self {
        let [payer, payee] =
            accounts.map(|id| HeldParty { account: AccountText(id), name: None, address: None, ultimate: None });
        Self {
            id,
            status: HeldStatus::Held,
            is_outgoing: false,
            kind: String::new(),
            uetr: String::new(),
            asset: AssetText(asset),
            amount: Whole(amount),
            payer,
            payee,
            end_to_end_id: None,
            remittance: None,
            note: None,
            held: Whole(0),
            expires: Whole(0),
            decided: None,
            decided_by: None,
            is_settled: None,
        }
    }
}

/// A person's decision. The first one counts, and repeating it is safe.
#[json]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct HeldDecision {
    /// The held payment's `id`.
    pub id: String,
    /// True lets the payment continue, and false returns it to the payer.
    pub release: bool,
}

impl HeldDecision {
    /// A decision about a held payment.
    pub const fn new(id: String, release: bool) -> Self {
        Self { id, release }
    }
}

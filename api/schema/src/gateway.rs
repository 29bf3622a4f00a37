//! Payments from a private ledger to customers of other banks.
//!
//! A node of the private ledger checks the caller's access and forwards these requests to a gateway, which serves the same
//! paths and the same JSON.

use crate::families::directory::NumberRangeText;
use crate::name::NameMatch;
use crate::number::Whole;
use crate::text::{AccountText, AssetText, DigestText, Format, InstitutionText, texts};
use std::fmt;
use std::str::FromStr;
use syndic_api_schema_derive::json;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
#[doc(hidden)]
pub use syndic_types::families::record::PROXY_RECORD;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{DocumentHash, PaymentId};
use syndic_types::numbers::Amount;
use syndic_types::payment_record::PaymentRecordId;

/// The banks that are paid through a gateway ([`GatewayInfo`]). A ledger without such banks answers `not-found`.
pub const GATEWAY: &str = "/v1/gateway";
/// `POST`: opens a payee's proxy account and confirms its name ([`PayeeRequest`], [`PayeeAnswer`]).
pub const PAYEES: &str = "/v1/payees";
/// The state of one payment to another bank ([`OutboundPayment`]).
pub const OUTBOUND: &str = "/v1/outbound/{payment}";
/// `POST`: the same for many ([`OutboundRequest`], [`OutboundAnswer`]).
pub const OUTBOUND_QUERY: &str = "/v1/outbound/query";
/// The proof of a payment's outcome ([`OutboundProof`]).
pub const OUTBOUND_PROOF: &str = "/v1/outbound/{payment}/proof";
/// The most payments in one [`OutboundRequest`].
pub const OUTBOUND_PER_REQUEST_MAX: usize = 1_000;
/// The longest wait that these routes grant, in milliseconds. A longer one is cut down to this.
pub const GATEWAY_WAIT_MILLISECONDS_MAX: u32 = 30_000;
/// The [`fact`] whose topic is the shared ledger's chain id. Internal to Syndic's crates.
#[doc(hidden)]
pub const SHARED_CHAIN: &str = "shared chain";

/// The hash under which the position account records one of the gateway's facts. Internal to Syndic's crates.
#[doc(hidden)]
pub fn fact(name: &str) -> DocumentHash {
    DocumentHash::Blake3(blake3::derive_key("syndic 2026 gateway fact v1", name.as_bytes()))
}

/// The id of a payment on the private ledger. It is read with or without its part, which defaults to 0.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OutboundId(pub PaymentRecordId);

impl From<PaymentId> for OutboundId {
    fn from(instruction: PaymentId) -> Self {
        Self(PaymentRecordId { instruction, part: 0 })
    }
}

impl fmt::Display for OutboundId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}", self.0)
    }
}

impl FromStr for OutboundId {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let expected = "expected a payment id of the form TRANSACTION:INSTRUCTION or TRANSACTION:INSTRUCTION.PART";
        if !text.contains(':') {
            return Err(expected);
        }
        let whole = || text.parse::<PaymentId>().ok().map(Self::from);
        text.parse().ok().map(Self).or_else(whole).ok_or(expected)
    }
}

texts! {
    /// A payment: `TRANSACTION:INSTRUCTION.PART`. A request may leave out `.0`.
    OutboundText(OutboundId) as Format::Named("outbound-payment", "^[0-9a-f]{64}:[0-9]{1,2}(\\.[0-9]{1,5})?$");
}

/// The bank that owns a private ledger, and the banks that its customers pay through the gateway.
#[json]
#[non_exhaustive]
pub struct GatewayInfo {
    /// The bank that owns this ledger.
    pub bank: InstitutionText,
    /// The institutions whose accounts on this ledger are proxy accounts, sorted by code. A payment to one of them is
    /// pending until it is settled or returned.
    pub other_banks: Vec<InstitutionText>,
    /// The shared ledger's chain id, by which payment codes name the network. A node gives it once a gateway has started.
    pub shared_chain: Option<String>,
    /// The numbers of the bank's own accounts on the shared ledger. On this ledger, these are proxy accounts too.
    pub shared_numbers: Option<Vec<NumberRangeText>>,
}

impl GatewayInfo {
    /// The answer for a bank's ledger.
    pub fn new(bank: InstitutionCode, other_banks: impl IntoIterator<Item = InstitutionCode>) -> Self {
        Self {
            bank: InstitutionText(bank),
            other_banks: other_banks.into_iter().map(InstitutionText).collect(),
            shared_chain: None,
            shared_numbers: None,
        }
    }

    /// Whether an account stands for one at another bank or on the shared ledger. It need not be open yet.
    pub fn is_proxy(&self, account: AccountId) -> bool {
        let has_number = |range: &NumberRangeText| (range.0.first..=range.0.last).contains(&account.number);
        self.other_banks.iter().any(|bank| bank.0 == account.institution)
            || (account.institution == self.bank.0 && self.shared_numbers.iter().flatten().any(has_number))
    }
}

/// A payee at another bank. Repeating the request is safe.
#[json]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct PayeeRequest {
    /// The customer that wants to pay. Its enquiries are limited.
    pub payer: AccountText,
    /// The payee's account at the other bank.
    pub payee: AccountText,
    /// The payee's name, at most 140 characters. Without it, the proxy account is opened and no enquiry is sent.
    pub name: Option<String>,
    /// How long to wait for the other bank's answer, in milliseconds. Capped at 30000.
    pub wait: Option<u32>,
}

impl PayeeRequest {
    /// A request that does not wait for the other bank.
    pub const fn new(payer: AccountId, payee: AccountId, name: Option<String>) -> Self {
        Self { payer: AccountText(payer), payee: AccountText(payee), name, wait: None }
    }
}

/// A [`PayeeRequest`] as a query, which the payer can sign at the public listener.
#[json(query)]
#[non_exhaustive]
pub struct PayeeQuery {
    /// The customer that wants to pay.
    pub payer: String,
    /// The payee's account at the other bank.
    pub payee: String,
    /// The payee's name, at most 140 characters.
    pub name: Option<String>,
    /// How long to wait for the other bank's answer, in milliseconds. Capped at 30000.
    pub wait: Option<u32>,
}

/// A payee whose proxy account is open.
#[json]
#[non_exhaustive]
pub struct PayeeAnswer {
    /// The payee's account.
    pub payee: AccountText,
    /// A height of the private ledger at which the proxy account exists.
    pub height: Whole,
    /// How the name compares with the other bank's records. Absent without a name, and until that bank has answered:
    /// repeat the request.
    pub result: Option<NameMatch>,
    /// With `not-available`, an ISO 20022 reason code, such as `AC01` for an unknown account.
    pub reason_code: Option<String>,
}

impl PayeeAnswer {
    /// An answer without a result.
    pub const fn new(payee: AccountId, height: u64) -> Self {
        Self { payee: AccountText(payee), height: Whole(height), result: None, reason_code: None }
    }
}

/// How far a payment to another bank has come.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum OutboundState {
    /// The payer is debited, and the payment is in no bundle yet.
    Queued,
    /// It is in an open bundle on the shared ledger.
    Sent,
    /// The payee's bank accepted it. This is final.
    Settled,
    /// It was rejected or has expired, and its amount goes back to the payer. This is final.
    Returned,
}

impl OutboundState {
    /// Whether the state no longer changes.
    pub const fn is_final(self) -> bool {
        matches!(self, Self::Settled | Self::Returned)
    }
}

impl fmt::Display for OutboundState {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.pad(match self {
            Self::Queued => "queued",
            Self::Sent => "sent",
            Self::Settled => "settled",
            Self::Returned => "returned",
        })
    }
}

/// A payment to a customer of another bank.
#[json]
#[non_exhaustive]
pub struct OutboundPayment {
    /// Its id on the private ledger.
    pub payment: OutboundText,
    /// How far it has come.
    pub state: OutboundState,
    /// The account that paid.
    pub payer: AccountText,
    /// The account at the other bank.
    pub payee: AccountText,
    /// The currency.
    pub asset: AssetText,
    /// The amount, in the asset's smallest unit.
    pub amount: Whole,
    /// Its unique end-to-end transaction reference (UETR).
    pub uetr: Option<String>,
    /// With `returned`, the ISO 20022 reason code, such as `AC04`.
    pub reason_code: Option<String>,
    /// The transaction on the shared ledger that decided the outcome.
    pub shared_transaction: Option<DigestText>,
    /// With `returned`, what the payer should do next.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub findings: Vec<crate::review::Finding>,
}

impl OutboundPayment {
    /// A payment in the state `queued`.
    pub const fn queued(id: OutboundId, payer: AccountId, payee: AccountId, asset: AssetCode, amount: Amount) -> Self {
        Self {
            payment: OutboundText(id),
            state: OutboundState::Queued,
            payer: AccountText(payer),
            payee: AccountText(payee),
            asset: AssetText(asset),
            amount: Whole(amount.get()),
            uetr: None,
            reason_code: None,
            shared_transaction: None,
            findings: Vec::new(),
        }
    }
}

/// How long to wait for a payment's outcome.
#[json(query)]
#[derive(Default)]
#[non_exhaustive]
pub struct OutboundQuery {
    /// How long to wait until the payment is settled or returned, in milliseconds. Capped at 30000.
    pub wait: Option<u32>,
}

/// The payments whose states are wanted.
#[json]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct OutboundRequest {
    /// At most 1000 payments.
    pub payments: Vec<OutboundText>,
    /// How long to wait until all are settled or returned, in milliseconds. Capped at 30000.
    pub wait: Option<u32>,
}

impl OutboundRequest {
    /// A request about these payments.
    pub fn new(payments: impl IntoIterator<Item = OutboundId>, wait: Option<u32>) -> Self {
        Self { payments: payments.into_iter().map(OutboundText).collect(), wait }
    }
}

/// The states of some payments.
#[json]
#[non_exhaustive]
pub struct OutboundAnswer {
    /// The payments, in request order. An id is left out if it names no payment to another bank, or if the payer is outside
    /// the caller's scope.
    pub payments: Vec<OutboundPayment>,
}

impl OutboundAnswer {
    /// An answer with these payments.
    pub const fn new(payments: Vec<OutboundPayment>) -> Self {
        Self { payments }
    }
}

/// The proof of a payment's outcome on the shared ledger.
#[json]
#[non_exhaustive]
pub struct OutboundProof {
    /// The payment's id on the private ledger.
    pub payment: OutboundText,
    /// The text of the proof file, which `syndic verify` checks against the shared ledger's genesis.
    pub file: String,
}

impl OutboundProof {
    /// The answer with a proof file's text.
    pub const fn new(id: OutboundId, file: String) -> Self {
        Self { payment: OutboundText(id), file }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_payment_id_is_read_with_or_without_its_part() {
        let transaction = "a1".repeat(32);
        let read = |rest: &str| format!("{transaction}{rest}").parse::<OutboundId>().map(|id| id.to_string());
        assert_eq!(read(":2"), Ok(format!("{transaction}:2.0")));
        assert_eq!(read(":2.7"), Ok(format!("{transaction}:2.7")));
        for malformed in ["", ":", ".1", ":2.", ":2.65536", ":2/proof"] {
            assert!(read(malformed).is_err(), "{malformed}");
        }
    }
}

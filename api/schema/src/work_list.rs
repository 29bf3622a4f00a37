//! Work lists: what about an account's or a bank's payments needs a person.

use crate::number::Whole;
use crate::text::{AccountText, AssetText};
use syndic_api_schema_derive::json;

/// Lists exceptions ([`ExceptionsQuery`], [`ExceptionList`]).
pub const EXCEPTIONS: &str = "/v1/exceptions";
/// Lists the refunds of direct debits that a bank has paid and not got back ([`RecourseClaims`]).
pub const RECOURSE_CLAIMS: &str = "/v1/recourse-claims";

/// Whose exceptions to list, and of which period. Give either `account` or `institution`.
#[json(query)]
#[derive(Default)]
#[non_exhaustive]
pub struct ExceptionsQuery {
    /// An account.
    pub account: Option<AccountText>,
    /// An institution, for all its accounts.
    pub institution: Option<String>,
    /// The first day, such as `2026-11-01`. By default, the period has 30 days.
    pub from: Option<String>,
    /// The last day, which is included. By default, the period has no end.
    pub to: Option<String>,
    /// The time zone in which days begin and times are shown, such as `Asia/Shanghai` or `+08:00` (default UTC).
    pub time_zone: Option<String>,
    /// List only the adopted customer checks that have ended, expire within 30 days, or have changed.
    pub only_checks: Option<bool>,
}

/// One thing that needs a person. A field that does not apply is empty.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct PaymentException {
    /// Its kind, such as `returned`, `recalled`, `refused` or `key-expiring`. Later releases may add values.
    pub kind: String,
    /// When it happened or when it is due, in RFC 3339.
    pub time: String,
    /// The account or institution that it concerns.
    pub account: String,
    /// The other party.
    pub counterparty: String,
    /// The amount as a decimal, such as `12.50`.
    pub amount: String,
    /// The asset.
    pub asset: String,
    /// The run of the order key.
    pub run: String,
    /// The order id.
    pub order: String,
    /// The end-to-end id.
    pub end_to_end_id: String,
    /// The reference of a standing order, a mandate or an approval request; or a key.
    pub reference: String,
    /// The id of the payment or the stored file.
    pub payment: String,
    /// The code of the refusal, the ISO 20022 reason code, or the cause for a customer check.
    pub reason_code: String,
    /// What happened, in words.
    pub detail: String,
    /// What to do.
    pub action: String,
}

/// The exceptions that were found.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct ExceptionList {
    /// The exceptions.
    pub exceptions: Vec<PaymentException>,
    /// The first day whose returns, recalls and refusals were searched.
    pub from: Option<String>,
    /// Whether the node could see everything.
    pub is_complete: bool,
    /// Why it could not.
    pub gaps: Vec<String>,
}

/// A refund of a direct debit that the creditor's side still owes to the payer's bank.
#[json]
#[non_exhaustive]
pub struct RecourseClaim {
    /// The id of the refund.
    pub refund: String,
    /// When the bank paid it, in milliseconds since 1970.
    pub time: Whole,
    /// The collection's UETR, by which the creditor's bank knows it.
    pub uetr: String,
    /// The creditor.
    pub creditor: String,
    /// The currency.
    pub asset: AssetText,
    /// What is still owed, in minor units.
    pub amount: Whole,
    /// `recall-pending`, `recalled`, `recall-declined`, `recall-failed`, `collection-rejected` or `unknown`.
    pub state: String,
}

/// The excess of a refund that was repaid twice, such as by the creditor and by its bank.
#[json]
#[non_exhaustive]
pub struct RecourseExcess {
    /// The collection's UETR.
    pub uetr: String,
    /// The currency.
    pub asset: AssetText,
    /// The excess, in minor units.
    pub amount: Whole,
    /// The ids of the repayments.
    pub payments: Vec<String>,
}

/// What is owed to a bank's guarantee account, and what it has received in excess.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct RecourseClaims {
    /// The refunds that are not repaid in full.
    pub owed: Vec<RecourseClaim>,
    /// The refunds that were repaid more than once.
    pub overpaid: Vec<RecourseExcess>,
}

#[doc(hidden)]
impl RecourseClaim {
    pub fn new(
        refund: &crate::payment_record::PaymentRecord,
        uetr: String,
        creditor: String,
        amount: u64,
        state: &str,
    ) -> Self {
        Self {
            refund: refund.id.clone(),
            time: refund.time,
            uetr,
            creditor,
            asset: refund.asset.clone(),
            amount: Whole(amount),
            state: state.to_owned(),
        }
    }
}

#[doc(hidden)]
impl RecourseExcess {
    pub const fn new(uetr: String, asset: AssetText, amount: u64, payments: Vec<String>) -> Self {
        Self { uetr, asset, amount: Whole(amount), payments }
    }
}

//! The sealed line of a direct payment, as the account on the shared ledger is shown it. No proof covers it.

use super::PaymentDetails;
use crate::text::{AccountText, PaymentText};
use syndic_api_schema_derive::json;
use syndic_types::account::AccountId;
use syndic_types::instruction::PaymentId;

/// The kind of a line that is taken from the payment that a return gives back.
const ORIGINAL: &str = "original";

/// What a sealed line says about the other party, a customer in a bank's own books. A node opens it with its bank's
/// sealing key, for that bank's accounts. No proof covers it.
#[json]
#[non_exhaustive]
pub struct UnsealedLine {
    /// The instruction that it describes.
    pub payment: PaymentText,
    /// The account on the shared ledger.
    pub account: AccountText,
    /// `payment`, `return`, `recall` or `refusal`. It is `original` for a return without a line of its own, which gets
    /// the party and the end-to-end id of the payment that it gives back.
    pub kind: String,
    /// The customer's account id.
    pub counterparty: AccountText,
    /// The customer's IBAN, if that id is derived from it. Show it in place of the id.
    pub iban: Option<String>,
    /// The customer's name.
    pub name: Option<String>,
    /// The end-to-end id.
    pub end_to_end_id: Option<String>,
    /// The remittance information, or the reason for a return, recall or refusal in words.
    pub remittance: Option<String>,
    /// The UETR, addresses, ultimate parties and structured data.
    pub details: PaymentDetails,
}

impl UnsealedLine {
    /// One without texts. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn new(payment: PaymentId, kind: &str, account: AccountId, counterparty: AccountId) -> Self {
        Self {
            payment: PaymentText(payment),
            account: AccountText(account),
            kind: kind.to_owned(),
            counterparty: AccountText(counterparty),
            iban: None,
            name: None,
            end_to_end_id: None,
            remittance: None,
            details: PaymentDetails::default(),
        }
    }

    /// What it says about a return of its payment. Internal to Syndic's crates.
    #[doc(hidden)]
    #[must_use]
    pub fn returned_by(self, payment: PaymentId) -> Self {
        let bare = Self::new(payment, ORIGINAL, self.account.0, self.counterparty.0);
        Self { iban: self.iban, name: self.name, end_to_end_id: self.end_to_end_id, ..bare }
    }

    /// Whether it describes a booking of this payment and account.
    pub fn describes(&self, payment: PaymentId, account: AccountId) -> bool {
        (self.payment.0, self.account.0) == (payment, account)
    }
}

//! A request to the bank as the bank store keeps it.

use serde::{Deserialize, Serialize};
use syndic_api_schema::bank::{
    BankRequestContent, BankRequestKind, SignedBankRequest, officer_reference_of, reference_of,
};
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::{DigestText, PublicKeyText};
use syndic_bank_store::{Error, Request, RequestState};
use syndic_types::account::AccountId;

pub(super) const FORMAT: u32 = 1;

/// A request whose signature and content were checked.
#[derive(Debug, Serialize, Deserialize)]
pub struct Entry {
    pub id: DigestText,
    pub key: PublicKeyText,
    pub content: BankRequestContent,
    /// Whether the bank's cash account decides it, instead of the bank.
    pub(crate) is_for_cash_account: bool,
    /// Whether its reference is one that a teller cannot claim.
    #[serde(default)]
    pub(crate) is_for_officers: bool,
    pub received: Whole,
    pub expires: Whole,
    pub(crate) kept_until: Whole,
}

/// A request with its signed text, which is kept as evidence.
#[derive(Serialize, Deserialize)]
pub(super) struct Document {
    pub(super) format: u32,
    pub(super) request: Entry,
    pub(super) signed: SignedBankRequest,
}

impl Entry {
    pub(super) fn of(row: &Request) -> Result<Self, Error> {
        Ok(serde_json::from_str::<Document>(&row.document)?.request)
    }

    pub fn reference(&self) -> String {
        if self.is_for_officers { officer_reference_of(&self.id.0) } else { reference_of(&self.id.0) }
    }

    /// The account whose own key signed it. A recovery names an account, but proves nothing.
    pub fn holder(&self) -> Option<AccountId> {
        let account = self.content.account.as_ref().filter(|_| self.content.kind != BankRequestKind::Recovery);
        account.map(|account| account.0)
    }

    pub fn into_row(self, signed: SignedBankRequest) -> Result<Request, Error> {
        let (class, sender) = match (self.holder(), self.content.kind) {
            (Some(account), _) => ("holder", account.to_string()),
            (None, BankRequestKind::Recovery) => ("recovery", self.key.0.to_string()),
            (None, _) => ("sign-up", self.key.0.to_string()),
        };
        Ok(Request {
            reference: reference_of(&self.id.0),
            place: format!("{:020}.{}", self.received.0, self.id.0),
            account: self.content.account.as_ref().map(|account| account.0.to_string()).unwrap_or_default(),
            class: class.to_owned(),
            sender,
            expires: self.expires.0,
            kept_until: self.kept_until.0,
            state: RequestState::Undecided,
            document: serde_json::to_string(&Document { format: FORMAT, request: self, signed })?,
            outcome: String::new(),
        })
    }
}

//! A line as JSON, for payment proofs and the command line. Empty texts are left out.

use super::Reason;
use super::line::{Line, LineKind, Party};
use super::uetr::Uetr;
use serde::{Deserialize, Serialize};
use syndic_api_schema::number::Whole;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Text;

/// A line.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineDocument {
    /// `payment`, `return` or `enquiry`.
    pub kind: String,
    /// Its UETR.
    pub uetr: Uetr,
    /// The currency.
    pub asset: String,
    /// The amount, in the currency's smallest unit.
    pub amount: Whole,
    /// The customer of the sending bank.
    pub payer: PartyDocument,
    /// The customer of the receiving bank.
    pub payee: PartyDocument,
    /// The payer's reference.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub end_to_end_id: Option<String>,
    /// The remittance information.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub remittance: Option<String>,
    /// The payment that a return gives back.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub returns: Option<Uetr>,
    /// Why it does.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub return_reason: Option<Reason>,
}

/// A payer or payee.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartyDocument {
    /// The account.
    pub account: String,
    /// The name, as the sending bank gave it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The street.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub street: Option<String>,
    /// The building's number.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub building: Option<String>,
    /// The post code.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub post_code: Option<String>,
    /// The town.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub town: Option<String>,
    /// The country's code.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    /// The rest of the address.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub other: Option<String>,
}

impl LineDocument {
    /// The document of a line in a channel of this currency.
    pub fn of(line: &Line, currency: AssetCode) -> Self {
        let (kind, returned) = match line.kind {
            LineKind::Payment => ("payment", None),
            LineKind::Return { original, reason } => ("return", Some((original, reason))),
            LineKind::Enquiry => ("enquiry", None),
        };
        let (returns, return_reason) = returned.unzip();
        Self {
            kind: kind.to_owned(),
            uetr: line.uetr,
            asset: currency.to_string(),
            amount: Whole(line.amount.get()),
            payer: PartyDocument::of(&line.payer),
            payee: PartyDocument::of(&line.payee),
            end_to_end_id: present(&line.end_to_end_id),
            remittance: present(&line.remittance),
            returns,
            return_reason,
        }
    }
}

impl PartyDocument {
    fn of(party: &Party) -> Self {
        Self {
            account: party.account.to_string(),
            name: present(&party.name),
            street: present(&party.address.street),
            building: present(&party.address.building),
            post_code: present(&party.address.post_code),
            town: present(&party.address.town),
            country: present(&party.address.country),
            other: present(&party.address.other),
        }
    }
}

fn present<const MAX: usize>(text: &Text<MAX>) -> Option<String> {
    Some(text.as_str()).filter(|text| !text.is_empty()).map(str::to_owned)
}

//! A line as JSON, for payment proofs and the command line. Empty texts are left out.

use super::Reason;
use super::line::{Line, Party};
use super::uetr::Uetr;
use serde::{Deserialize, Serialize};
use syndic_api_schema::number::Whole;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Text;

/// A line.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineDocument {
    /// `payment`, `return`, `enquiry`, `pull`, `recall` or `refusal`.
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
    /// The line that a recall or refusal is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub original: Option<Uetr>,
    /// Why that line is recalled or refused.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub original_reason: Option<Reason>,
    /// The party on whose behalf the payer pays.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ultimate_payer: Option<String>,
    /// The party on whose behalf the payee is paid.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ultimate_payee: Option<String>,
    /// The `Strd` elements of ISO 20022 remittance information.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub structured_remittance: Option<String>,
    /// The purpose, tax data and the like, in ISO 20022 XML.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub further_elements: Option<String>,
    /// The payee's IBAN, if its account id is derived from it and the line has no attachment.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub payee_iban: Option<String>,
    /// The payment request that it pays.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub request: Option<String>,
    /// The pull that it answers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answers: Option<Uetr>,
    /// The content of a pull, in hexadecimal.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub object: Option<String>,
    /// The transaction as a core system sent it, in ISO 20022 XML.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub attachment: Option<String>,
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
        let (subject, details) = (line.kind.subject(), &line.details);
        let (returns, return_reason) = subject.filter(|_| line.kind.moves_money()).unzip();
        let (original, original_reason) = subject.filter(|_| !line.kind.moves_money()).unzip();
        Self {
            kind: line.kind.name().to_owned(),
            uetr: line.uetr,
            asset: currency.to_string(),
            amount: Whole(line.amount.get()),
            payer: PartyDocument::of(&line.payer),
            payee: PartyDocument::of(&line.payee),
            end_to_end_id: present(&line.end_to_end_id),
            remittance: present(&line.remittance),
            returns,
            return_reason,
            original,
            original_reason,
            ultimate_payer: present(&details.ultimate_payer),
            ultimate_payee: present(&details.ultimate_payee),
            structured_remittance: Some(details.structured_remittance.clone()).filter(|xml| !xml.is_empty()),
            further_elements: Some(details.further_elements.clone()).filter(|xml| !xml.is_empty()),
            payee_iban: present(&details.payee_iban),
            request: details.request.map(|request| request.to_string()),
            answers: details.answers,
            object: Some(hex::encode(&details.object)).filter(|digits| !digits.is_empty()),
            attachment: Some(details.attachment.clone()).filter(|xml| !xml.is_empty()),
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

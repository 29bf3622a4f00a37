//! The details of a payment between banks for which a ledger's payment has no field, and how a private ledger stores them.
//!
//! They are JSON in an *open note*: a note that is not encrypted, because only its own bank reads a private ledger.
//! `docs/reference/sealed-formats.md` has the format.

#[doc(hidden)]
pub mod files;
#[cfg(test)]
mod tests;
mod unsealed;

pub use unsealed::UnsealedLine;

use crate::families::sealed::{ANYBODY, SealedNote, content_of};
use crate::mirror::Read;
use crate::text::PaymentText;
use crate::uetr::Uetr;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use syndic_api_schema_derive::json;
use syndic_types::account::AccountId;
use syndic_types::codec::{Bytes, List};
use syndic_types::families::sealed::{self, CIPHERTEXT_BYTES_MAX, Envelope, Note, READERS_MAX};
use syndic_types::hash::Digest;
use syndic_types::instruction::{Instruction, PaymentId};

/// `POST`: the details of some payments ([`PaymentDetailsRequest`], [`PaymentDetailsAnswer`]).
pub const PAYMENT_DETAILS: &str = "/v1/payment-details";
/// The most payments in one [`PaymentDetailsRequest`].
pub const DETAILS_PER_REQUEST_MAX: usize = 1_000;
/// The most bytes that an open note holds.
pub const NOTE_BYTES_MAX: usize = READERS_MAX * CIPHERTEXT_BYTES_MAX;
/// How the text of a deposit's transfer begins: a keyed hash of the sealed payee and text follows. Internal to Syndic's crates.
#[doc(hidden)]
pub const SEALED_TEXT: &str = "sealed ";

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// Declares a struct whose fields are left out when they are empty.
macro_rules! sparse {
    ($(#[$own:meta])* $Name:ident { $($(#[$text:meta])* $field:ident: $Type:ident,)* }) => {
        $(#[$own])*
        #[json]
        #[derive(Default)]
        #[non_exhaustive]
        pub struct $Name {
            $($(#[$text])* #[serde(default, skip_serializing_if = "is_default")] pub $field: $Type,)*
        }
    };
}

sparse! {
    /// The postal address of a payer or a payee.
    PartyAddress {
        /// The street, at most 70 characters.
        street: String,
        /// The building's number, at most 16 characters.
        building: String,
        /// The post code, at most 16 characters.
        post_code: String,
        /// The town, at most 35 characters.
        town: String,
        /// The country's ISO 3166 code: two capital letters.
        country: String,
        /// Address lines and further parts, at most 140 characters.
        other: String,
    }
}

sparse! {
    /// The details of a payment between banks. A name has at most 140 characters.
    PaymentDetails {
        /// The payer's name. A gateway sends the one in its bank's records instead.
        payer_name: String,
        /// The payer's address. A gateway sends the one in its bank's records instead.
        payer_address: PartyAddress,
        /// The payee's name.
        payee_name: String,
        /// The payee's address.
        payee_address: PartyAddress,
        /// The payer's IBAN, if its account id is derived from it. Only a gateway sets it.
        payer_iban: String,
        /// The payee's IBAN as the payer gave it, if the payee's account id is derived from it.
        payee_iban: String,
        /// The party on whose behalf the payer pays.
        ultimate_payer: String,
        /// The party on whose behalf the payee is paid.
        ultimate_payee: String,
        /// The whole end-to-end id, at most 36 characters, if the payment's 36 bytes cannot hold it.
        end_to_end_id: String,
        /// The unstructured remittance information, at most 140 characters, if the payment has only a part of it.
        remittance: String,
        /// The structured remittance information: the `Strd` elements of ISO 20022, as XML.
        structured_remittance: String,
        /// Further elements of an ISO 20022 transaction, as XML: `Purp`, `RgltryRptg`, `Tax`, `RltdRmtInf`, the parts of
        /// the four parties that have no field here, and `PmtTpInf/CtgyPurp`.
        further_elements: String,
        /// The id of the payment request to pay, on the payee's ledger.
        request: String,
        /// The UETR of the pull that the payment answers.
        answers: String,
        /// The UETR of an incoming payment.
        uetr: String,
    }
}

/// Why details cannot be sent.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum DetailsError {
    /// A text is too long.
    #[error("{field} has more than {characters} characters")]
    TooLong {
        /// The text's name.
        field: &'static str,
        /// Its limit.
        characters: usize,
    },
    /// This field has a control character, or is not of its form.
    #[error("{0} is malformed, or has a control character")]
    Malformed(&'static str),
    /// Together they exceed this limit, in bytes.
    #[error("the names, addresses and structured data take more than {0} bytes")]
    TooLarge(usize),
    /// A note is not the JSON of details.
    #[error("the payment's details cannot be read")]
    Unreadable,
}

fn check_texts(texts: &[(&'static str, &String, usize)]) -> Result<(), DetailsError> {
    for &(field, text, characters) in texts {
        if text.chars().count() > characters {
            return Err(DetailsError::TooLong { field, characters });
        }
        if text.contains(|each: char| each.is_control() || matches!(each, '\u{fffe}' | '\u{ffff}')) {
            return Err(DetailsError::Malformed(field));
        }
    }
    Ok(())
}

impl PartyAddress {
    fn check(&self) -> Result<(), DetailsError> {
        if !matches!(self.country.as_bytes(), [] | [b'A'..=b'Z', b'A'..=b'Z']) {
            return Err(DetailsError::Malformed("the country"));
        }
        check_texts(&[
            ("the street", &self.street, 70),
            ("the building number", &self.building, 16),
            ("the post code", &self.post_code, 16),
            ("the town", &self.town, 35),
            ("the rest of the address", &self.other, 140),
        ])
    }
}

/// Parses a note, unless the content of an unknown field would be lost. In a node's answer such a field is ignored.
fn read_whole<T: DeserializeOwned + Serialize>(content: &[u8]) -> Option<T> {
    let (read, given): (T, Value) = (serde_json::from_slice(content).ok()?, serde_json::from_slice(content).ok()?);
    let kept = serde_json::to_value(&read).ok()?;
    is_kept(&given, Some(&kept)).then_some(read)
}

fn is_kept(given: &Value, kept: Option<&Value>) -> bool {
    match given {
        Value::Object(fields) => fields.iter().all(|(name, field)| is_kept(field, kept.and_then(|own| own.get(name)))),
        Value::Array(items) => {
            items.iter().enumerate().all(|(at, item)| is_kept(item, kept.and_then(|own| own.get(at))))
        }
        other => other.as_str() == Some("") || kept == Some(other),
    }
}

fn open_note(payer: AccountId, payee: AccountId, content: &[u8]) -> Result<Instruction, DetailsError> {
    let envelope = |part: &[u8]| Some(Envelope { reader: ANYBODY, ciphertext: Bytes::try_from(part.to_vec()).ok()? });
    let envelopes: Option<Vec<Envelope>> = content.chunks(CIPHERTEXT_BYTES_MAX).map(envelope).collect();
    let envelopes = envelopes.and_then(|all| List::try_from(all).ok()).ok_or(DetailsError::TooLarge(NOTE_BYTES_MAX))?;
    Ok(sealed::Instruction::Attach { payer, payee, note: Note { commitment: Digest::ZERO, envelopes } }.into())
}

impl PaymentDetails {
    /// Whether they say nothing.
    pub fn is_empty(&self) -> bool {
        is_default(self)
    }

    /// Checks that they can reach another bank whole.
    ///
    /// # Errors
    /// The first fault.
    pub fn check(&self) -> Result<(), DetailsError> {
        self.encode().map(drop)
    }

    fn encode(&self) -> Result<Vec<u8>, DetailsError> {
        check_texts(&[
            ("the payer's name", &self.payer_name, 140),
            ("the payee's name", &self.payee_name, 140),
            ("the ultimate payer's name", &self.ultimate_payer, 140),
            ("the ultimate payee's name", &self.ultimate_payee, 140),
            ("the end-to-end id", &self.end_to_end_id, 36),
            ("the remittance text", &self.remittance, 140),
            ("the payer's IBAN", &self.payer_iban, 34),
            ("the payee's IBAN", &self.payee_iban, 34),
        ])?;
        self.payer_address.check()?;
        self.payee_address.check()?;
        if !self.request.is_empty() && self.request.parse::<PaymentId>().is_err() {
            return Err(DetailsError::Malformed("the payment request's id"));
        }
        if [&self.uetr, &self.answers].iter().any(|text| !text.is_empty() && text.parse::<Uetr>().is_err()) {
            return Err(DetailsError::Malformed("the UETR"));
        }
        let content = serde_json::to_vec(self).ok().filter(|content| content.len() <= NOTE_BYTES_MAX);
        content.ok_or(DetailsError::TooLarge(NOTE_BYTES_MAX))
    }

    /// The instruction that follows their payment on a private ledger; none if they are empty. It is not encrypted.
    ///
    /// # Errors
    /// As [`Self::check`].
    pub fn attach(&self, payer: AccountId, payee: AccountId) -> Result<Option<Instruction>, DetailsError> {
        (!self.is_empty()).then(|| open_note(payer, payee, &self.encode()?)).transpose()
    }

    /// The checked details in a note; none if it is encrypted.
    pub fn of_note(note: &Note) -> Option<Result<Self, DetailsError>> {
        let read = read_whole::<Self>(&content_of(note)?).ok_or(DetailsError::Unreadable);
        Some(read.and_then(Self::checked))
    }

    /// The same for the note of a booking.
    pub fn of_sealed(note: &SealedNote) -> Option<Result<Self, DetailsError>> {
        let note: Note = note.read_as("note").ok()?;
        Self::of_note(&note)
    }

    /// The same for an instruction; none if it is no open note of a payment.
    pub fn of_instruction(instruction: &Instruction) -> Option<Result<Self, DetailsError>> {
        let Instruction::Sealed(own) = instruction else { return None };
        match &**own {
            sealed::Instruction::Attach { payer, payee, note } if payer != payee => Self::of_note(note),
            _ => None,
        }
    }

    fn checked(self) -> Result<Self, DetailsError> {
        self.check().map(|()| self)
    }
}

/// The payments whose details are wanted.
#[json]
#[derive(Default)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct PaymentDetailsRequest {
    /// Up to 1000 payments.
    pub payments: Vec<PaymentText>,
}

/// A payment that has details.
#[json]
#[non_exhaustive]
pub struct DetailedPayment {
    /// The payment.
    pub payment: PaymentText,
    /// Absent if they are malformed. A gateway returns such a payment with `FF01`.
    pub details: Option<PaymentDetails>,
}

/// The details of some payments.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct PaymentDetailsAnswer {
    /// Those of the payments that have details, and of which the credential may see a party.
    pub payments: Vec<DetailedPayment>,
    /// On the shared ledger, the sealed lines of those payments that this node opens for the credential.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unsealed: Vec<UnsealedLine>,
}

//! One line of a bundle: a payment, a return or a message without an amount, with what screening and ISO 20022 need.
//!
//! A line has one encoding: that of version 1, followed by its details if it has any.

use super::Reason;
use super::details::{Details, WireDetails};
use super::uetr::Uetr;
use syndic_api_schema::addressing::is_iban_id_of;
use syndic_types::account::AccountId;
use syndic_types::codec::{self, Text, Version};
use syndic_types::families::alias::Alias;
use syndic_types::families::interbank::Channel;
use syndic_types::numbers::Amount;

/// The most bytes of UTF-8 that a character takes. A text of at most `MAX` bytes has at most `MAX / 4` characters.
const CHARACTER_BYTES_MAX: usize = 4;
/// More than the encoding of any line.
const LINE_BYTES_MAX: usize = 40 * 1024;

/// At most 140 characters.
pub type Text140 = Text<560>;
/// At most 35 characters.
pub type Text35 = Text<140>;
/// At most 36 characters, as on the ledger. ISO 20022 allows 35.
pub type EndToEndId = Text<144>;

/// A text that a line can hold: control characters become spaces, other characters that XML forbids become U+FFFD, and
/// the end is cut off after `MAX / 4` characters.
pub fn clean_text<const MAX: usize>(text: &str) -> Text<MAX> {
    let clean = |character: char| match character {
        _ if character.is_control() => ' ',
        _ if is_forbidden_in_xml(character) => char::REPLACEMENT_CHARACTER,
        _ => character,
    };
    let length = (MAX / CHARACTER_BYTES_MAX).min(codec::TEXT_CHARACTERS_MAX);
    Text::try_from(text.chars().take(length).map(clean).collect::<String>()).unwrap_or_default()
}

const fn is_forbidden_in_xml(character: char) -> bool {
    matches!(character, '\u{fffe}' | '\u{ffff}')
}

fn is_clean<const MAX: usize>(text: &Text<MAX>) -> bool {
    text.as_str().chars().count() <= MAX / CHARACTER_BYTES_MAX && !text.as_str().contains(is_forbidden_in_xml)
}

/// A structured postal address. An empty field is absent.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Address {
    /// The street's name, at most 70 characters.
    pub street: Text<280>,
    /// The building's number, at most 16 characters.
    pub building: Text<64>,
    /// The post code, at most 16 characters.
    pub post_code: Text<64>,
    /// The town.
    pub town: Text35,
    /// The country's ISO 3166 code: two capital letters.
    pub country: Text<8>,
    /// Address lines, and the parts that have no field, such as a district or a state.
    pub other: Text140,
}

/// The payer or the payee.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Party {
    /// The account in its bank's own books.
    pub account: AccountId,
    /// The name; empty if the sender has none.
    pub name: Text140,
    /// The address.
    pub address: Address,
}

/// What a line is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LineKind {
    /// A credit transfer.
    Payment,
    /// Gives back an accepted payment, or a part of it. Its payer is that payment's payee.
    Return {
        /// That payment's UETR.
        original: Uetr,
        /// Why it is returned.
        reason: Reason,
    },
    /// Asks whether the payee's name is that of the account's holder. It has no amount.
    Enquiry,
    /// Asks the receiving bank's customer to pay by payment code or mandate. It has no amount.
    Pull,
    /// Asks for the return of an accepted payment. It has that payment's parties, and no amount.
    Recall {
        /// That payment's UETR.
        original: Uetr,
        /// Why it is recalled.
        reason: Reason,
    },
    /// The negative answer to a recall or a pull. It has no amount.
    Refusal {
        /// The UETR of the recalled payment, or of the pull.
        original: Uetr,
        /// Why it is refused.
        reason: Reason,
    },
}

impl LineKind {
    /// Whether it is a payment or a return. Every other line has an amount of zero.
    pub const fn moves_money(self) -> bool {
        matches!(self, Self::Payment | Self::Return { .. })
    }

    /// The earlier line that a return, recall or refusal is about, and its reason.
    pub const fn subject(self) -> Option<(Uetr, Reason)> {
        match self {
            Self::Return { original, reason }
            | Self::Recall { original, reason }
            | Self::Refusal { original, reason } => Some((original, reason)),
            Self::Payment | Self::Enquiry | Self::Pull => None,
        }
    }

    /// Its name in JSON.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Payment => "payment",
            Self::Return { .. } => "return",
            Self::Enquiry => "enquiry",
            Self::Pull => "pull",
            Self::Recall { .. } => "recall",
            Self::Refusal { .. } => "refusal",
        }
    }

    fn to_wire(self) -> WireKind {
        let tag = match self {
            Self::Payment => 0,
            Self::Return { .. } => 1,
            Self::Enquiry => 2,
            Self::Pull => 3,
            Self::Recall { .. } => 4,
            Self::Refusal { .. } => 5,
        };
        (tag, self.subject().map(|(original, reason)| (original.0, reason.bytes())))
    }

    fn from_wire((tag, subject): WireKind) -> Option<Self> {
        Some(match (tag, subject.map(|(original, reason)| (Uetr(original), Reason::from_bytes(reason)))) {
            (0, None) => Self::Payment,
            (1, Some((original, Some(reason)))) => Self::Return { original, reason },
            (2, None) => Self::Enquiry,
            (3, None) => Self::Pull,
            (4, Some((original, Some(reason)))) => Self::Recall { original, reason },
            (5, Some((original, Some(reason)))) => Self::Refusal { original, reason },
            _ => return None,
        })
    }
}

/// A line of a bundle.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Line {
    /// The reference by which both banks know it.
    pub uetr: Uetr,
    /// What it is.
    pub kind: LineKind,
    /// The amount, in the channel's currency.
    pub amount: Amount,
    /// The customer of the sending bank.
    pub payer: Party,
    /// The customer of the receiving bank.
    pub payee: Party,
    /// The payer's reference; empty if there is none.
    pub end_to_end_id: EndToEndId,
    /// The remittance information; empty if there is none.
    pub remittance: Text140,
    /// What only version 2 carries.
    pub details: Details,
}

/// Why a line cannot travel on a channel. The messages name no customer, so they can be logged.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum LineFault {
    /// A party's account is at another bank.
    #[error("the payer must be a customer of the sending bank, and the payee of the receiving bank")]
    OtherBank,
    /// A payment or a return has no amount.
    #[error("the amount is zero")]
    NoAmount,
    /// A line that moves no money has an amount.
    #[error("only a payment or a return can have an amount")]
    EnquiryWithAmount,
    /// A UETR lacks its version or variant bits.
    #[error("a UETR is not a version 4 UUID")]
    Uetr,
    /// An ISO 20022 message could not hold a text.
    #[error("a text is too long or has a character that XML forbids, or a country is not two capital letters")]
    Text,
    /// The payee's account id is not derived from its IBAN.
    #[error("the payee's IBAN does not belong to its account id")]
    Iban,
}

impl LineFault {
    /// The code with which the payment is returned.
    pub const fn reason(self) -> Reason {
        match self {
            Self::OtherBank => Reason::RC01,
            Self::NoAmount => Reason::AM01,
            Self::EnquiryWithAmount => Reason::AM02,
            Self::Uetr | Self::Text => Reason::FF01,
            Self::Iban => Reason::AC03,
        }
    }
}

type WireAddress = (Text<280>, Text<64>, Text<64>, Text35, Text<8>, Text140);
type WireParty = (AccountId, Text140, WireAddress);
type WireKind = (u8, Option<([u8; 16], [u8; 4])>);
type WireLine = ([u8; 16], WireKind, Amount, WireParty, WireParty, EndToEndId, Text140);

impl Line {
    /// A line without an end-to-end id or remittance information.
    pub fn new(uetr: Uetr, kind: LineKind, amount: Amount, payer: Party, payee: Party) -> Self {
        Self {
            uetr,
            kind,
            amount,
            payer,
            payee,
            end_to_end_id: Text::default(),
            remittance: Text::default(),
            details: Details::default(),
        }
    }

    /// Whether only a bank that has published line version 2 can read it.
    pub fn needs_v2(&self) -> bool {
        !(self.details.is_empty() && (self.kind.moves_money() || self.kind == LineKind::Enquiry))
    }

    /// Checks what both banks require of every line. One line that fails makes its whole bundle invalid.
    ///
    /// # Errors
    /// The first fault.
    pub fn check(&self, channel: Channel) -> Result<(), LineFault> {
        if (self.payer.account.institution, self.payee.account.institution) != (channel.from, channel.to) {
            return Err(LineFault::OtherBank);
        }
        match (!self.kind.moves_money(), self.amount.is_zero()) {
            (false, true) => return Err(LineFault::NoAmount),
            (true, false) => return Err(LineFault::EnquiryWithAmount),
            _ => {}
        }
        let uetrs = [Some(self.uetr), self.kind.subject().map(|(original, _)| original), self.details.answers];
        if !uetrs.into_iter().flatten().all(Uetr::is_valid) {
            return Err(LineFault::Uetr);
        }
        let iban = self.details.payee_iban.as_str();
        if !iban.is_empty() && !is_iban_id_of(self.payee.account, iban) {
            return Err(LineFault::Iban);
        }
        let are_texts_clean = self.payer.is_clean()
            && self.payee.is_clean()
            && is_clean(&self.end_to_end_id)
            && is_clean(&self.remittance)
            && is_clean(&self.details.ultimate_payer)
            && is_clean(&self.details.ultimate_payee)
            && self.details.is_within_limits();
        if are_texts_clean { Ok(()) } else { Err(LineFault::Text) }
    }

    /// The canonical encoding.
    pub fn to_bytes(&self) -> Vec<u8> {
        let (kind, payer, payee) = (self.kind.to_wire(), self.payer.to_wire(), self.payee.to_wire());
        let mut bytes =
            codec::encode(&(self.uetr.0, kind, self.amount, payer, payee, &self.end_to_end_id, &self.remittance));
        if !self.details.payee_iban.as_str().is_empty() {
            codec::append(&(Version::<3>, self.details.to_wire(), &self.details.payee_iban), &mut bytes);
        } else if !self.details.is_empty() {
            codec::append(&(Version::<2>, self.details.to_wire()), &mut bytes);
        }
        bytes
    }

    /// The line with exactly this encoding, if there is one. It has not been [checked](Self::check).
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (line, details) = if let Ok(line) = codec::decode::<WireLine>(bytes, LINE_BYTES_MAX) {
            (line, Details::default())
        } else if let Ok((line, _, details)) =
            codec::decode::<(WireLine, Version<2>, WireDetails)>(bytes, LINE_BYTES_MAX)
        {
            (line, Details::from_wire(details).filter(|details| !details.is_empty())?)
        } else {
            let (line, _, details, iban): (WireLine, Version<3>, WireDetails, Alias) =
                codec::decode(bytes, LINE_BYTES_MAX).ok()?;
            let payee_iban = Some(iban).filter(|iban| !iban.as_str().is_empty())?;
            (line, Details { payee_iban, ..Details::from_wire(details)? })
        };
        let (uetr, kind, amount, payer, payee, end_to_end_id, remittance) = line;
        let kind = LineKind::from_wire(kind)?;
        let (payer, payee) = (Party::from_wire(payer), Party::from_wire(payee));
        Some(Self { uetr: Uetr(uetr), kind, amount, payer, payee, end_to_end_id, remittance, details })
    }
}

impl Party {
    /// A party without an address. The name is [cleaned](clean_text).
    pub fn new(account: AccountId, name: &str) -> Self {
        Self { account, name: clean_text(name), address: Address::default() }
    }

    fn is_clean(&self) -> bool {
        let Address { street, building, post_code, town, country, other } = &self.address;
        let is_country = matches!(country.as_str().as_bytes(), [] | [b'A'..=b'Z', b'A'..=b'Z']);
        let is_place = is_clean(street) && is_clean(building) && is_clean(post_code) && is_clean(town);
        is_country && is_place && is_clean(other) && is_clean(&self.name)
    }

    fn to_wire(&self) -> WireParty {
        let Address { street, building, post_code, town, country, other } = self.address.clone();
        (self.account, self.name.clone(), (street, building, post_code, town, country, other))
    }

    fn from_wire((account, name, (street, building, post_code, town, country, other)): WireParty) -> Self {
        Self { account, name, address: Address { street, building, post_code, town, country, other } }
    }
}

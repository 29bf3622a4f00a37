//! Messages between banks: credit transfers (pacs.008), status reports (pacs.002), returns (pacs.004), status
//! requests (pacs.028), recalls (camt.056) and their answers (camt.029).
//!
//! Internal: shared with `syndic-gateway` only.
//!
//! The reader never shortens a text, and never chooses between two values of one field. It reports either as a [`Fault`].

mod attachment;
mod further;
mod r_transaction;
mod read;
mod schema;
mod tree;
mod write;

#[cfg(test)]
mod tests;

use crate::decimal::Decimal;

pub use attachment::{Attachment, omissions, structured_remittance};
pub use further::FurtherElements;
pub(crate) use further::is_further;
pub use r_transaction::RTransaction;
pub use read::{TRANSACTIONS_MAX, read, read_attachment, read_r_transaction, read_whole};
pub use write::{
    Header, Original, TransactionStatus, write_recall, write_refusal, write_resolution, write_return, write_statuses,
    write_transfer,
};
pub(crate) use write::{write_address, write_optional_party};

/// The value of a mandatory reference that the sender does not have.
pub const NOT_PROVIDED: &str = "NOTPROVIDED";

/// The type of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// A customer credit transfer, pacs.008.
    Transfer,
    /// A payment status report, pacs.002.
    Status,
    /// A payment return, pacs.004.
    Return,
    /// A payment status request, pacs.028.
    StatusRequest,
    /// A payment cancellation request, camt.056.
    Recall,
    /// A resolution of investigation, camt.029.
    Resolution,
}

impl Kind {
    /// The name and version in which this type is written.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Transfer => "pacs.008.001.08",
            Self::Status => "pacs.002.001.10",
            Self::Return => "pacs.004.001.09",
            Self::StatusRequest => "pacs.028.001.03",
            Self::Recall => "camt.056.001.08",
            Self::Resolution => "camt.029.001.09",
        }
    }

    /// The element below `Document`.
    const fn root(self) -> &'static str {
        match self {
            Self::Transfer => "FIToFICstmrCdtTrf",
            Self::Status => "FIToFIPmtStsRpt",
            Self::Return => "PmtRtr",
            Self::StatusRequest => "FIToFIPmtStsReq",
            Self::Recall => "FIToFIPmtCxlReq",
            Self::Resolution => "RsltnOfInvstgtn",
        }
    }

    /// The type of a message of any version.
    pub fn of(name: &str) -> Option<Self> {
        [Self::Transfer, Self::Status, Self::Return, Self::StatusRequest, Self::Recall, Self::Resolution]
            .into_iter()
            .find(|kind| kind.name().get(..9) == name.get(..9))
    }
}

/// Why a message or a transaction is rejected.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{code}: {text}")]
pub struct Fault {
    /// An ISO 20022 external status reason code.
    pub code: String,
    /// The reason in words.
    pub text: String,
}

impl Fault {
    /// A fault with this code and explanation.
    pub fn new(code: &str, text: impl Into<String>) -> Self {
        Self { code: code.to_owned(), text: text.into() }
    }
}

/// A postal address. A part that is absent is empty.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Address {
    /// `StrtNm`.
    pub street: String,
    /// `BldgNb`.
    pub building: String,
    /// `PstCd`.
    pub post_code: String,
    /// `TwnNm`.
    pub town: String,
    /// `Ctry`.
    pub country: String,
    /// `AdrLine` and all other parts, separated by commas. It is written as address lines.
    pub other: String,
}

/// A debtor or creditor with its account and bank. A part that is absent is empty.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Party {
    /// `Nm`.
    pub name: String,
    /// `PstlAdr`.
    pub address: Address,
    /// The account's `IBAN`.
    pub iban: String,
    /// The account's `Othr/Id`.
    pub account: String,
    /// The bank's `BICFI`.
    pub bic: String,
    /// The bank's `ClrSysMmbId/MmbId` or `Othr/Id`.
    pub member: String,
}

/// A transaction of any type. Except in a credit transfer, the references and parties are those of the
/// original payment, and the parties are not read. A part that is absent is empty.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Transaction {
    /// `InstrId`, `RtrId`, `StsId`, `CxlId`, `CxlStsId`, or the `OrgnlInstrId` of a status request.
    pub id: String,
    /// `TxId`.
    pub transaction_id: String,
    /// `EndToEndId`, unless it is `NOTPROVIDED`.
    pub end_to_end_id: String,
    /// `UETR`.
    pub uetr: String,
    /// `IntrBkSttlmAmt` or `RtrdIntrBkSttlmAmt`.
    pub amount: Decimal,
    /// Its currency.
    pub currency: String,
    /// `IntrBkSttlmDt` of the transaction, or else of the group header.
    pub settlement_date: String,
    /// The party that pays.
    pub debtor: Party,
    /// The party that is paid.
    pub creditor: Party,
    /// The remittance text, creditor references and document numbers, separated by spaces.
    pub remittance: String,
    /// The `Strd` elements to write after the remittance text. The reader leaves them in the attachment.
    pub structured_remittance: String,
    /// The XML text of the [`FurtherElements`] to write. The reader leaves them in the attachment.
    pub further_elements: String,
    /// `UltmtDbtr/Nm`.
    pub ultimate_debtor: String,
    /// `UltmtCdtr/Nm`.
    pub ultimate_creditor: String,
    /// A whole credit transfer, which is written in place of the other fields.
    pub attachment: Option<Attachment>,
    /// A whole return, recall or answer, which the other fields complete when it is written; or why it cannot be carried whole.
    /// That is no [`Self::fault`], because its repetition must get the first answer.
    pub r_transaction: Option<Result<RTransaction, Fault>>,
    /// The `OrgnlMsgId` of a status report, a return, a recall or its answer, from the transaction or else from its group.
    pub original_message_id: String,
    /// Their `OrgnlInstrId`.
    pub original_instruction_id: String,
    /// The payment's amount, to write in a status report, or in a return of a part of it.
    pub original_amount: Option<Decimal>,
    /// The `AddtlInf` of the reason for a return, a recall or its answer.
    pub explanation: String,
    /// `TxSts` or `TxCxlSts`.
    pub status: String,
    /// The first reason code.
    pub reason: String,
    /// In a status request, the `OrgnlGrpInf` of the transaction, or else of the message.
    pub original: Original,
    /// Whether a credit transfer's `SttlmMtd` is `COVE`.
    pub is_cover: bool,
    /// Whether a credit transfer or its group header has the local instrument `INST`.
    pub is_instant: bool,
    /// A credit transfer's `AccptncDtTm`.
    pub acceptance_time: String,
    /// Whether `PmtId` has a defect, so that an empty reference may not be an absent one.
    pub has_invalid_reference: bool,
    /// The first defect that the reader found in this transaction.
    pub fault: Option<Fault>,
}

impl Transaction {
    /// Whether it names its payment by any id other than the UETR.
    fn has_other_id(&self) -> bool {
        let ids = [&self.original_message_id, &self.original_instruction_id, &self.transaction_id, &self.end_to_end_id];
        ids.iter().any(|id| !["", NOT_PROVIDED].contains(&id.as_str()))
    }
}

/// A message that is well-formed and agrees with its control totals.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Message {
    /// Its type.
    pub kind: Kind,
    /// Its name, version and id.
    pub original: Original,
    /// Its transactions, in order: at least one and at most [`TRANSACTIONS_MAX`].
    pub transactions: Vec<Transaction>,
}

/// A message that is rejected as a whole.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{fault}")]
pub struct Refusal {
    /// Its name, version and id, as far as they could be read.
    pub original: Original,
    /// The reason.
    pub fault: Fault,
}

/// Whether the schemas can hold an amount: it is not negative, and has at most 18 digits, of which at most 5 are decimals.
pub fn is_valid_amount(amount: Decimal) -> bool {
    let digits = amount.to_string().trim_start_matches('0').bytes().filter(u8::is_ascii_digit).count();
    amount >= Decimal::ZERO && amount.to_units(5).is_some() && digits <= 18
}

/// Whether a text has the form of an ISO 4217 currency code.
pub fn is_valid_currency(text: &str) -> bool {
    text.len() == 3 && text.bytes().all(|byte| byte.is_ascii_uppercase())
}

/// Whether a text has the form of a BIC.
pub fn is_valid_bic(text: &str) -> bool {
    let is_allowed =
        |(place, byte): (usize, u8)| byte.is_ascii_uppercase() || (byte.is_ascii_digit() && !matches!(place, 4 | 5));
    matches!(text.len(), 8 | 11) && text.bytes().enumerate().all(is_allowed)
}

/// Whether a text is a UETR: a version 4 UUID in lower case.
fn is_valid_uetr(text: &str) -> bool {
    let is_allowed = |(place, byte): (usize, u8)| match place {
        8 | 13 | 18 | 23 => byte == b'-',
        14 => byte == b'4',
        19 => matches!(byte, b'8' | b'9' | b'a' | b'b'),
        _ => matches!(byte, b'0'..=b'9' | b'a'..=b'f'),
    };
    text.len() == 36 && text.bytes().enumerate().all(is_allowed)
}

fn is_valid_country(text: &str) -> bool {
    text.len() == 2 && text.bytes().all(|byte| byte.is_ascii_uppercase())
}

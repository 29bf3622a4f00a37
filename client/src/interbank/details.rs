//! What lines of versions 2 and 3 carry beyond the fields of version 1.

use super::uetr::Uetr;
use syndic_types::codec::{Bytes, Encode, Text};
use syndic_types::families::alias::Alias;
use syndic_types::instruction::PaymentId;

/// The longest attachment, in bytes.
pub const ATTACHMENT_BYTES_MAX: usize = 16 * 1024;
/// The longest structured remittance information, and the longest further elements, in bytes.
pub(super) const REMITTANCE_BYTES_MAX: usize = 4096;
/// The longest content of a pull, in bytes.
pub const OBJECT_BYTES_MAX: usize = 8 * 1024;

/// The optional parts of a line. An empty field is absent.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Details {
    /// The transaction as a core system sent it, in ISO 20022 XML. The receiver must check that it agrees with the line.
    pub attachment: String,
    /// The `Strd` elements of ISO 20022 remittance information, in a line without an attachment.
    pub structured_remittance: String,
    /// The purpose, tax data and the like in ISO 20022 XML, in a line without an attachment.
    pub further_elements: String,
    /// The name of the party on whose behalf the payer pays.
    pub ultimate_payer: Text<560>,
    /// The name of the party on whose behalf the payee is paid.
    pub ultimate_payee: Text<560>,
    /// The payment request that the line pays, on the payee's ledger.
    pub request: Option<PaymentId>,
    /// The pull that the line answers.
    pub answers: Option<Uetr>,
    /// The content of a pull.
    pub object: Vec<u8>,
    /// In version 3, the payee's IBAN as the payer gave it, in a line without an attachment. The payee has its IBAN id.
    pub payee_iban: Alias,
}

pub(super) type WireDetails = (
    Bytes<ATTACHMENT_BYTES_MAX>,
    (Bytes<REMITTANCE_BYTES_MAX>, Bytes<REMITTANCE_BYTES_MAX>),
    Text<560>,
    Text<560>,
    Option<PaymentId>,
    Option<[u8; 16]>,
    Bytes<OBJECT_BYTES_MAX>,
);

impl Details {
    /// Whether every part is absent.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    pub(super) const fn is_within_limits(&self) -> bool {
        self.attachment.len() <= ATTACHMENT_BYTES_MAX
            && self.structured_remittance.len() <= REMITTANCE_BYTES_MAX
            && self.further_elements.len() <= REMITTANCE_BYTES_MAX
            && self.object.len() <= OBJECT_BYTES_MAX
    }

    pub(super) fn to_wire(&self) -> impl Encode {
        let Self {
            attachment,
            structured_remittance,
            further_elements,
            ultimate_payer,
            ultimate_payee,
            request,
            answers,
            object,
            payee_iban: _,
        } = self;
        (
            attachment.as_bytes(),
            (structured_remittance.as_bytes(), further_elements.as_bytes()),
            ultimate_payer,
            ultimate_payee,
            request,
            answers.map(|pull| pull.0),
            object,
        )
    }

    pub(super) fn from_wire(wire: WireDetails) -> Option<Self> {
        let (attachment, (remittance, further), ultimate_payer, ultimate_payee, request, answers, object) = wire;
        let (attachment, object) = (String::from_utf8(attachment.into_vec()).ok()?, object.into_vec());
        let structured_remittance = String::from_utf8(remittance.into_vec()).ok()?;
        Some(Self {
            attachment,
            structured_remittance,
            further_elements: String::from_utf8(further.into_vec()).ok()?,
            ultimate_payer,
            ultimate_payee,
            request,
            answers: answers.map(Uetr),
            object,
            payee_iban: Alias::default(),
        })
    }
}

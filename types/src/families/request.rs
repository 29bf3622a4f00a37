//! Payment requests: somebody asks for a payment, by a link or a picture; whoever is asked pays with one press.

use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::codec::{Decode, Encode, Text, Version};
use crate::families::payment::{ORDER_ID_BYTES_MAX, REMITTANCE_BYTES_MAX};
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;

/// What somebody asks for.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct PaymentRequest {
    /// Who is paid; its keys sign.
    pub to: AccountId,
    /// In what.
    pub asset: AssetCode,
    /// How much; as much as the payer wants if there is none.
    pub amount: Option<Amount>,
    /// Who may pay it; anybody if there is none.
    pub from: Option<AccountId>,
    /// How often it can be paid; as often as anybody wants if there is none.
    pub times: Option<u32>,
    /// Until when (exclusive).
    pub until: Timestamp,
    /// The number of the invoice; empty for none.
    pub reference: Text<ORDER_ID_BYTES_MAX>,
    /// What it is for; empty for nothing.
    pub note: Text<REMITTANCE_BYTES_MAX>,
}

/// A request as the ledger keeps it.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct RequestState {
    /// The format.
    pub version: Version<1>,
    /// What is asked for.
    pub request: PaymentRequest,
    /// When it was made.
    pub created: Timestamp,
    /// How often it was paid.
    pub paid: u32,
    /// Who paid it last, and when.
    pub last: Option<(AccountId, Timestamp)>,
    /// Whether who asked took it back.
    pub is_cancelled: bool,
}

//! Offers: swaps and exchanges.

use crate::number::Whole;
use syndic_api_schema_derive::json;
use syndic_types::instruction::PaymentId;

/// An amount of an asset.
#[json]
#[serde(deny_unknown_fields)]
pub struct Leg {
    /// The asset code.
    pub asset: String,
    /// The amount, in minor units.
    pub amount: Whole,
}

/// The status of an offer.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum OfferStatus {
    /// The offer can be taken.
    Open,
    /// The offer was filled completely.
    Taken,
    /// The offer has expired or was withdrawn.
    Over,
}

/// An offer.
#[json]
pub struct Offer {
    /// The id: the id of the creating transaction, a colon, and the instruction index.
    pub offer: String,
    /// The current status.
    pub status: OfferStatus,
    /// The account that made the offer.
    pub from: String,
    /// The only account that may take the offer. If absent, any account may.
    pub to: Option<String>,
    /// The total assets and amounts offered.
    pub give: Vec<Leg>,
    /// The assets and amounts asked in return.
    pub want: Vec<Leg>,
    /// The unfilled remainder of `give`, in the same order.
    pub left: Vec<Leg>,
    /// Whether the offer can be filled partially, at the ratio of `give` to `want`.
    pub is_divisible: bool,
    /// The expiry time (exclusive).
    pub until: Whole,
    /// A note from the account that made the offer.
    pub note: Option<String>,
    /// The account that most recently took the offer or a part of it.
    pub taken_by: Option<String>,
}

/// The open offers, newest first.
#[json]
pub struct OfferList {
    /// At most 1000 entries.
    pub offers: Vec<Offer>,
}

/// The id of an offer or auction as people copy it: the transaction, a colon, and the place of the instruction.
pub fn id_text(id: &PaymentId) -> String {
    id.to_string()
}

/// Reads the id of an offer or auction; without a place it is the first instruction.
///
/// # Errors
/// It is none.
pub fn parse_id(text: &str) -> Result<PaymentId, String> {
    text.parse().map_err(str::to_owned)
}

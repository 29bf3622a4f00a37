//! Offers: swaps and exchanges.

use crate::number::Whole;
use serde::{Deserialize, Serialize};
use syndic_types::instruction::PaymentId;
use utoipa::ToSchema;

/// An amount of an asset.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Leg {
    /// Of what.
    pub asset: String,
    /// How much, in minor units.
    pub amount: Whole,
}

/// Where an offer stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum OfferStatus {
    /// It can be taken.
    Open,
    /// All of it was taken.
    Taken,
    /// Its time is over, or it was taken back.
    Over,
}

/// An offer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Offer {
    /// Its id: the transaction that made it, and the place of the instruction there.
    pub offer: String,
    /// Where it stands.
    pub status: OfferStatus,
    /// Who offers.
    pub from: String,
    /// Who may take it; anybody if it is missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub to: Option<String>,
    /// What it gives in all.
    pub give: Vec<Leg>,
    /// What it wants for that.
    pub want: Vec<Leg>,
    /// What is left of what it gives, in the same order.
    pub left: Vec<Leg>,
    /// Whether parts can be taken, at the rate of the two amounts.
    pub is_divisible: bool,
    /// Until when it can be taken (exclusive).
    pub until: Whole,
    /// A line from who offers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub note: Option<String>,
    /// Who took from it last.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub taken_by: Option<String>,
}

/// The open offers, newest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OfferList {
    /// At most a thousand.
    pub offers: Vec<Offer>,
}

/// The id of an offer or auction as people copy it: the transaction, a colon, and the place of the instruction.
pub fn id_text(id: &PaymentId) -> String {
    format!("{}:{}", id.transaction, id.instruction)
}

/// Reads the id of an offer or auction; without a place it is the first instruction.
///
/// # Errors
/// It is none.
pub fn parse_id(text: &str) -> Result<PaymentId, String> {
    let (transaction, place) = text.split_once(':').unwrap_or((text, "0"));
    let fault = || "it is written as the id of its transaction, a colon and a number".to_owned();
    Ok(PaymentId {
        transaction: transaction.parse().map_err(|_| fault())?,
        instruction: place.parse().map_err(|_| fault())?,
    })
}

//! Auctions.

use crate::number::Whole;
use crate::offer::Leg;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Where an auction stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum AuctionStatus {
    /// Bids are taken.
    Open,
    /// Sealed bids are revealed.
    Revealing,
    /// It is over, and somebody has the lot, or will have it in a moment.
    Sold,
    /// It is over, and nobody has bought.
    Unsold,
}

/// How bids are made.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum AuctionKind {
    /// Everybody sees the highest bid and can exceed it.
    English,
    /// The price falls until somebody takes the lot.
    Dutch,
    /// Nobody sees a bid before all are made; the winner pays its own.
    Sealed,
    /// The same, and the winner pays what the second bid was.
    SealedSecondPrice,
}

/// Something that goes to whoever bids most.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Auction {
    /// Its id: the transaction that made it, a colon, and the place of the instruction.
    pub auction: String,
    /// Where it stands.
    pub status: AuctionStatus,
    /// How bids are made.
    pub kind: AuctionKind,
    /// Who sells.
    pub from: String,
    /// What.
    pub lot: Leg,
    /// The least that the next bid has to be; in a Dutch auction the price now.
    pub least: Leg,
    /// Until when bids are taken now (exclusive).
    pub until: Whole,
    /// Until when sealed bids are revealed (exclusive).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub reveal_until: Option<Whole>,
    /// What who seals a bid sets aside, in minor units; the seller has it if the bid is not revealed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub deposit: Option<Whole>,
    /// When the price of a Dutch auction falls next.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub falls_at: Option<Whole>,
    /// How many sealed bids there are.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub sealed: Option<u32>,
    /// How many of them are revealed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub revealed: Option<u32>,
    /// Whose bid is the highest; missing if none is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub best_by: Option<String>,
    /// How much that is, in minor units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub best: Option<Whole>,
    /// What who has it pays, in minor units, once it is over.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub price: Option<Whole>,
    /// A line from who sells.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub note: Option<String>,
}

/// The auctions in which something can be done, those that end first before others.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AuctionList {
    /// At most a thousand.
    pub auctions: Vec<Auction>,
}

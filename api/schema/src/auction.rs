//! Auctions.

use crate::number::Whole;
use crate::offer::Leg;
use syndic_api_schema_derive::json;

/// The status of an auction.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum AuctionStatus {
    /// The auction accepts bids.
    Open,
    /// Bidding has closed, and bidders can reveal their sealed bids.
    Revealing,
    /// The auction has a winner. The lot has been delivered, or will be shortly.
    Sold,
    /// The auction ended without a winner.
    Unsold,
}

/// The auction format.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum AuctionKind {
    /// Open ascending auction: the highest bid is public, and anyone can outbid it.
    English,
    /// Descending auction: the price falls until a bidder accepts it.
    Dutch,
    /// First-price sealed-bid auction: bids stay hidden until bidding closes, and the winner pays its own bid.
    Sealed,
    /// Second-price sealed-bid auction: the winner pays the second-highest bid.
    SealedSecondPrice,
}

/// An auction.
#[json]
pub struct Auction {
    /// The id: the id of the creating transaction, a colon, and the instruction index.
    pub auction: String,
    /// The current status.
    pub status: AuctionStatus,
    /// The auction format.
    pub kind: AuctionKind,
    /// The seller's account.
    pub from: String,
    /// The asset and amount for sale.
    pub lot: Leg,
    /// The minimum next bid. In a Dutch auction, the current price.
    pub least: Leg,
    /// The current bidding deadline (exclusive).
    pub until: Whole,
    /// The deadline for revealing sealed bids (exclusive).
    pub reveal_until: Option<Whole>,
    /// The deposit reserved for each sealed bid, in minor units. It is forfeited to the seller if the bid is not
    /// revealed.
    pub deposit: Option<Whole>,
    /// The time of the next price drop in a Dutch auction.
    pub falls_at: Option<Whole>,
    /// The number of sealed bids.
    pub sealed: Option<u32>,
    /// The number of sealed bids that have been revealed.
    pub revealed: Option<u32>,
    /// The highest bidder's account; absent if no bid is known.
    pub best_by: Option<String>,
    /// The highest bid, in minor units.
    pub best: Option<Whole>,
    /// The price that the winner pays, in minor units. Set once the auction has ended.
    pub price: Option<Whole>,
    /// A note from the seller.
    pub note: Option<String>,
}

/// Auctions that accept bids or reveals, sorted by end time, earliest first.
#[json]
pub struct AuctionList {
    /// At most 1000 entries.
    pub auctions: Vec<Auction>,
}

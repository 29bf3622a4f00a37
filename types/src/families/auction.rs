//! Auctions: something goes to whoever bids most. What is bid is set aside until somebody bids more, or the auction is over.

use crate::account::AccountId;
use crate::codec::{Decode, Encode, List, Text, Version};
use crate::families::offer::{Leg, OFFER_NOTE_BYTES_MAX};
use crate::hash::{self, Context, Digest};
use crate::ids::PaymentId;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;

/// How long a late bid can make an English auction last at most, in milliseconds: an hour.
pub const EXTENSION_MILLISECONDS_MAX: u64 = 60 * 60 * 1000;
/// Sealed bids are revealed for as long as they were made at least, or for so long, in milliseconds: an hour.
pub const REVEAL_MILLISECONDS_MIN: u64 = 60 * 60 * 1000;
/// For how long the end of an auction waits at most while something is frozen, in milliseconds: 30 days.
pub const BLOCKED_MILLISECONDS_MAX: u64 = 30 * 24 * 60 * 60 * 1000;
/// The most sealed bids of an auction, each of another account.
pub const SEALED_BIDS_MAX: usize = 200;

/// How bids are made, and what the winner pays.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum AuctionKind {
    /// The price rises: everybody sees the highest bid and can exceed it.
    English {
        /// By how much each bid exceeds the one before at least.
        step: Amount,
        /// A bid that comes later than this before the end moves the end to so long after itself, in milliseconds.
        extension: u64,
    },
    /// The price falls until somebody takes the lot.
    Dutch {
        /// The price at the beginning.
        start: Amount,
        /// By how much it falls each time.
        drop: Amount,
        /// How often it falls, in milliseconds.
        every: u64,
    },
    /// Nobody sees a bid before all are made.
    Sealed {
        /// What every bidder sets aside, and loses if the bid is not revealed.
        deposit: Amount,
        /// Until when bids are revealed (exclusive).
        reveal_until: Timestamp,
        /// Whether the winner pays only what the second bid was (Vickrey, 1961).
        is_second_price: bool,
    },
}

/// What somebody sells to whoever bids most.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Auction {
    /// Who sells; its keys sign.
    pub from: AccountId,
    /// What.
    pub lot: Leg,
    /// What is bid in, and the least price.
    pub least: Leg,
    /// How bids are made.
    pub kind: AuctionKind,
    /// Until when they are made (exclusive).
    pub until: Timestamp,
    /// A line for those who read it; empty for none.
    pub note: Text<OFFER_NOTE_BYTES_MAX>,
}

/// A bid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Bid {
    /// Whose.
    pub by: AccountId,
    /// How much.
    pub amount: Amount,
    /// When.
    pub at: Timestamp,
}

/// A bid that nobody can read until it is revealed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct SealedBid {
    /// Whose.
    pub by: AccountId,
    /// What [`sealed`] gives for the bid.
    pub seal: Digest,
    /// When it was made.
    pub at: Timestamp,
    /// How much it was, once that is revealed; nothing if its bidder was frozen then.
    pub revealed: Option<Amount>,
}

/// An auction as the ledger keeps it.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct AuctionState {
    /// The format.
    pub version: Version<1>,
    /// What is sold.
    pub auction: Auction,
    /// When it began.
    pub created: Timestamp,
    /// Until when bids are taken now (exclusive).
    pub until: Timestamp,
    /// The highest bid that is known.
    pub best: Option<Bid>,
    /// Sealed bids in the order in which they were made, of each account the last.
    pub sealed: List<SealedBid, SEALED_BIDS_MAX>,
    /// Whether the lot has gone to its new owner, or back: nothing is set aside any more.
    pub is_settled: bool,
}

impl AuctionState {
    /// The least that a bid has to be now; nothing if no bid can be higher. In a Dutch auction it is the price.
    pub fn least_bid(&self, now: Timestamp) -> Option<Amount> {
        let least = self.auction.least.amount;
        match (self.auction.kind, self.best) {
            (AuctionKind::English { step, .. }, Some(best)) => best.amount.plus(step),
            (AuctionKind::English { .. } | AuctionKind::Sealed { .. }, _) => Some(least),
            (AuctionKind::Dutch { start, drop, every }, _) => {
                let falls = now.since(self.created).checked_div(every).unwrap_or_default();
                Some(start.saturating_sub(drop.get().saturating_mul(falls)).max(least))
            }
        }
    }

    /// When nothing can happen in it any more but its settlement.
    pub const fn end(&self) -> Timestamp {
        match self.auction.kind {
            AuctionKind::English { .. } | AuctionKind::Dutch { .. } => self.until,
            AuctionKind::Sealed { reveal_until, .. } => reveal_until,
        }
    }

    /// What the winner of a sealed auction pays, whose bid is `best`: as much, or as the highest bid of another.
    pub fn price(&self, best: &Bid) -> Amount {
        let AuctionKind::Sealed { is_second_price: true, .. } = self.auction.kind else { return best.amount };
        let others = self.sealed.iter().filter(|sealed| sealed.by != best.by).filter_map(|sealed| sealed.revealed);
        others.max().unwrap_or_default().max(self.auction.least.amount)
    }
}

/// What stands for a bid until it is revealed: it says nothing about the amount without the salt, and serves no other bidder.
pub fn sealed(auction: &PaymentId, by: &AccountId, amount: Amount, salt: &[u8; 32]) -> Digest {
    hash::hash_of(Context::SealedBid, &(*auction, *by, amount, *salt))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::TransactionId;

    #[test]
    fn a_seal_serves_no_other_auction_bidder_or_amount() {
        let auction = |instruction: u8| PaymentId { transaction: TransactionId(Digest::ZERO), instruction };
        let account = |number: u64| AccountId { institution: "YZ".parse().unwrap(), number: number.into() };
        let salt = [1; 32];
        let seal = sealed(&auction(0), &account(1), Amount::new(5), &salt);
        let others = [
            sealed(&auction(1), &account(1), Amount::new(5), &salt),
            sealed(&auction(0), &account(2), Amount::new(5), &salt),
            sealed(&auction(0), &account(1), Amount::new(500), &salt),
            sealed(&auction(0), &account(1), Amount::new(5), &[2; 32]),
        ];
        assert_eq!(seal, sealed(&auction(0), &account(1), Amount::new(5), &salt));
        assert!(others.iter().all(|other| *other != seal));
    }
}

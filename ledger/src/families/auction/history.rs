//! The replay of auctions: their terms, whether they are settled, and the best open bid of those that are not.

use crate::families::replay::Fact::{Known, Unknown};
use crate::families::replay::{Applied, Entries, Fact, Rebuild, digest};
use syndic_types::account::AccountId;
use syndic_types::auction::{Auction, AuctionKind};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    terms: Digest,
    /// The end of the bidding, before any extension.
    until: Timestamp,
    is_dutch: bool,
    best: Fact<Option<(AccountId, Amount)>>,
    is_settled: bool,
}

impl Facts {
    fn of(auction: &Auction) -> Self {
        let is_dutch = matches!(auction.kind, AuctionKind::Dutch { .. });
        Self { terms: digest(auction), until: auction.until, is_dutch, best: Known(None), is_settled: false }
    }

    /// Whether the lot was sold or went back depends on the freezes and expiries of that moment.
    fn settle(&mut self) {
        (self.best, self.is_settled) = (Unknown, true);
    }
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        match applied.instruction {
            Instruction::AuctionCreate(auction) => entries.put(StateKey::Auction(applied.id), Self::of(auction)),
            Instruction::AuctionBid { auction, by, amount } => entries.change(StateKey::Auction(*auction), |facts| {
                facts.best = Known(Some((*by, *amount)));
                if facts.is_dutch {
                    facts.settle();
                }
            }),
            // The bid of a frozen account counts as nothing.
            Instruction::AuctionReveal { auction, .. } => {
                entries.change(StateKey::Auction(*auction), |facts| facts.best = Unknown)
            }
            Instruction::AuctionSettle { auction } => entries.change(StateKey::Auction(*auction), Self::settle),
            _ => {
                if let Some(key) = applied.ended_reservation() {
                    entries.change(key, Self::settle);
                }
            }
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Auction(state) = value else { return None };
        let best = Known(state.best.map(|best| (best.by, best.amount)));
        Some(Self { best, is_settled: state.is_settled, ..Self::of(&state.auction) })
    }

    fn until(&self, retention: u64) -> Timestamp {
        if self.is_settled { self.until.saturating_add(retention) } else { Timestamp::MAX }
    }
}

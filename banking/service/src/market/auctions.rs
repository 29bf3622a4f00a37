//! Auctions, as the API shows them.

use syndic_api_schema::auction::{Auction, AuctionKind, AuctionStatus};
use syndic_api_schema::number::Whole;
use syndic_api_schema::offer::{Leg, id_text};
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::clock;
use syndic_types::auction::{self as types, AuctionState};
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Amount;
use syndic_types::offer;

pub fn describe(shared: &NodeContext, id: &PaymentId, state: &AuctionState) -> Auction {
    let leg = |leg: &offer::Leg, amount: Amount| Leg { asset: leg.asset.to_string(), amount: Whole(amount.get()) };
    let (terms, now) = (&state.auction, clock::now());
    // Sealed bids are revealed once no block takes another one: before that no node passes a revealed one on.
    let bids_at = match terms.kind {
        types::AuctionKind::Sealed { .. } => shared.epoch().earliest_next(shared.store.head().timestamp, now),
        types::AuctionKind::English { .. } | types::AuctionKind::Dutch { .. } => now,
    };
    let status = match state.best {
        _ if !state.is_settled && bids_at < state.until => AuctionStatus::Open,
        _ if !state.is_settled && now < state.end() => AuctionStatus::Revealing,
        Some(_) => AuctionStatus::Sold,
        None => AuctionStatus::Unsold,
    };
    // Two hundred at most.
    let count = |bids: usize| u32::try_from(bids).unwrap_or(u32::MAX);
    let (kind, sealed, falls_at) = match terms.kind {
        types::AuctionKind::English { .. } => (AuctionKind::English, None, None),
        types::AuctionKind::Dutch { every, .. } => {
            let next = now.since(state.created) / every.max(1) + 1;
            let falls = state.least_bid(now).is_some_and(|price| price > terms.least.amount);
            (AuctionKind::Dutch, None, falls.then(|| state.created.saturating_add(next.saturating_mul(every))))
        }
        types::AuctionKind::Sealed { deposit, reveal_until, is_second_price } => {
            let kind = if is_second_price { AuctionKind::SealedSecondPrice } else { AuctionKind::Sealed };
            (kind, Some((deposit, reveal_until)), None)
        }
    };
    // A Dutch auction's price stops falling when it is sold, or at its end.
    let least = match (terms.kind, state.best) {
        (types::AuctionKind::Dutch { .. }, Some(best)) => Some(state.price(&best)),
        _ => state.least_bid(now.min(state.until)),
    };
    let revealed = state.sealed.iter().filter(|bid| bid.revealed.is_some()).count();
    Auction {
        auction: id_text(id),
        status,
        kind,
        from: terms.from.to_string(),
        lot: leg(&terms.lot, terms.lot.amount),
        least: leg(&terms.least, least.unwrap_or(Amount::MAX)),
        until: Whole(state.until.get()),
        reveal_until: sealed.map(|(_, until)| Whole(until.get())),
        deposit: sealed.map(|(deposit, _)| Whole(deposit.get())),
        falls_at: falls_at.filter(|_| status == AuctionStatus::Open).map(|at| Whole(at.get())),
        sealed: sealed.map(|_| count(state.sealed.len())),
        revealed: sealed.map(|_| count(revealed)),
        best_by: state.best.map(|best| best.by.to_string()),
        best: state.best.map(|best| Whole(best.amount.get())),
        price: state.best.filter(|_| status == AuctionStatus::Sold).map(|best| Whole(state.price(&best).get())),
        note: Some(terms.note.to_string()).filter(|note| !note.is_empty()),
    }
}

//! What is reserved in a holding changes by exactly what is left of its holder's gifts and offers, by its vouchers that
//! are shown, its lots and its highest bids. Of a gift nothing is lost: what is left, claimed and returned is its amount, and what was claimed stays so.

use super::TransactionChange;
use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::auction::{AuctionKind, AuctionState};
use syndic_types::gift::GiftState;
use syndic_types::offer::OfferState;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::voucher::{Shown, ShownState};

pub(super) fn holds(change: &TransactionChange<'_>) -> bool {
    let mut surplus: BTreeMap<(AccountId, AssetCode), i128> = BTreeMap::new();
    for touched in change.touched {
        match (touched.key, touched.before, touched.after) {
            (StateKey::Holding(account, asset), before, after) => {
                *surplus.entry((*account, *asset)).or_default() += reserved(after) - reserved(before);
            }
            (StateKey::Gift(_), before, Some(StateValue::Gift(after))) => {
                if let Some(StateValue::Gift(before)) = before {
                    // A key may serve again, for a gift of another time, once its first one is long over.
                    if before.created == after.created && !goes_on(before, after) {
                        return false;
                    }
                    *surplus.entry((before.from, before.asset)).or_default() += left(before);
                }
                if !adds_up(after) {
                    return false;
                }
                *surplus.entry((after.from, after.asset)).or_default() -= left(after);
            }
            (StateKey::Offer(_), before, Some(StateValue::Offer(after))) => {
                for (asset, units) in offered(Some(after)) {
                    *surplus.entry((after.offer.from, asset)).or_default() -= units;
                }
                let before = match before {
                    Some(StateValue::Offer(before)) if before.offer != after.offer => return false,
                    Some(StateValue::Offer(before)) => Some(&**before),
                    _ => None,
                };
                for (asset, units) in offered(before) {
                    *surplus.entry((after.offer.from, asset)).or_default() += units;
                }
            }
            (StateKey::Shown(_), before, Some(StateValue::Shown(after))) => {
                let is_open = |state: &ShownState| match state.shown {
                    Shown::Open => i128::from(state.amount.get()),
                    _ => 0,
                };
                if let Some(StateValue::Shown(before)) = before {
                    *surplus.entry((before.from, before.asset)).or_default() += is_open(before);
                }
                *surplus.entry((after.from, after.asset)).or_default() -= is_open(after);
            }
            (StateKey::Auction(_), before, Some(StateValue::Auction(after))) => {
                if let Some(StateValue::Auction(before)) = before {
                    for (place, units) in auctioned(before) {
                        *surplus.entry(place).or_default() += units;
                    }
                }
                for (place, units) in auctioned(after) {
                    *surplus.entry(place).or_default() -= units;
                }
            }
            // A transaction never forgets any of them.
            (StateKey::Gift(_) | StateKey::Offer(_) | StateKey::Shown(_) | StateKey::Auction(_), _, _) => return false,
            _ => {}
        }
    }
    surplus.values().all(|surplus| *surplus == 0)
}

fn reserved(value: Option<&StateValue>) -> i128 {
    match value {
        Some(StateValue::Holding(holding)) => i128::from(holding.held.get()),
        _ => 0,
    }
}

fn offered(state: Option<&OfferState>) -> impl Iterator<Item = (AssetCode, i128)> {
    let legs = state.into_iter().flat_map(|state| state.offer.give.iter().zip(state.left.iter()));
    legs.map(|(leg, left)| (leg.asset, i128::from(left.get())))
}

fn auctioned(state: &AuctionState) -> impl Iterator<Item = ((AccountId, AssetCode), i128)> {
    let (terms, is_open) = (&state.auction, !state.is_settled);
    let lot = is_open.then(|| ((terms.from, terms.lot.asset), i128::from(terms.lot.amount.get())));
    let best = state.best.filter(|_| is_open);
    let deposit = match terms.kind {
        AuctionKind::Sealed { deposit, .. } if is_open => i128::from(deposit.get()),
        _ => 0,
    };
    let hidden = state.sealed.iter().filter(|bid| bid.revealed.is_none());
    let deposits = hidden.map(move |bid| ((bid.by, terms.least.asset), deposit));
    let best = best.map(|best| ((best.by, terms.least.asset), i128::from(best.amount.get())));
    lot.into_iter().chain(best).chain(deposits)
}

fn left(gift: &GiftState) -> i128 {
    gift.left.iter().map(|share| i128::from(share.get())).sum()
}

fn adds_up(gift: &GiftState) -> bool {
    let claimed: i128 = gift.claimed.iter().map(|claimed| i128::from(claimed.amount.get())).sum();
    left(gift) + claimed + i128::from(gift.returned.get()) == i128::from(gift.amount.get())
}

fn goes_on(before: &GiftState, after: &GiftState) -> bool {
    let same = (before.from, before.asset, before.amount, before.shares, before.until, before.created)
        == (after.from, after.asset, after.amount, after.shares, after.until, after.created);
    same && after.claimed.iter().zip(before.claimed.iter()).filter(|(after, before)| after == before).count()
        == before.claimed.len()
}

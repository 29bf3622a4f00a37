//! The invariant and the audit of auctions.
#![allow(clippy::arithmetic_side_effects, reason = "128 bits hold the sum of far more amounts than a receipt has")]

use crate::checks::{TransactionChange, Violation};
use crate::families::Audit;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::auction::AuctionKind;
use syndic_types::numbers::Amount;
use syndic_types::state::{StateKey, StateValue};

/// No transaction deletes an auction.
pub(super) fn auctions_stay(change: &TransactionChange<'_>) -> bool {
    let mut entries = change.touched.iter().filter(|touched| matches!(touched.key, StateKey::Auction(_)));
    entries.all(|touched| matches!(touched.after, Some(StateValue::Auction(_))))
}

#[derive(Default)]
pub(crate) struct Auditor;

impl Audit for Auditor {
    fn reserved(value: &StateValue, each: &mut impl FnMut(AccountId, AssetCode, Amount)) {
        let StateValue::Auction(state) = value else { return };
        if state.is_settled {
            return;
        }
        let (terms, currency) = (&state.auction, state.auction.least.asset);
        each(terms.from, terms.lot.asset, terms.lot.amount);
        if let Some(best) = state.best {
            each(best.by, currency, best.amount);
        }
        if let AuctionKind::Sealed { deposit, .. } = terms.kind {
            state.sealed.iter().filter(|bid| bid.revealed.is_none()).for_each(|bid| each(bid.by, currency, deposit));
        }
    }

    fn take(&mut self, _: &StateKey, _: &StateValue, _: &mut Vec<Violation>) {}

    fn finish(self) -> Vec<Violation> {
        Vec::new()
    }
}

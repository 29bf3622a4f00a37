//! The invariant and the audit of offers.
#![allow(clippy::arithmetic_side_effects, reason = "128 bits hold the sum of far more amounts than a receipt has")]

use crate::checks::{TransactionChange, Violation};
use crate::families::Audit;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::numbers::Amount;
use syndic_types::state::{StateKey, StateValue};

/// No transaction changes the terms of an offer, or deletes one.
pub(super) fn offers_keep_their_terms(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| match (touched.key, touched.before, touched.after) {
        (StateKey::Offer(_), Some(StateValue::Offer(before)), Some(StateValue::Offer(after))) => {
            before.offer == after.offer
        }
        (StateKey::Offer(_), _, after) => matches!(after, Some(StateValue::Offer(_))),
        _ => true,
    })
}

#[derive(Default)]
pub(crate) struct Auditor;

impl Audit for Auditor {
    fn reserved(value: &StateValue, each: &mut impl FnMut(AccountId, AssetCode, Amount)) {
        if let StateValue::Offer(state) = value {
            for (leg, left) in state.offer.give.iter().zip(&state.left) {
                each(state.offer.from, leg.asset, *left);
            }
        }
    }

    fn take(&mut self, _: &StateKey, _: &StateValue, _: &mut Vec<Violation>) {}

    fn finish(self) -> Vec<Violation> {
        Vec::new()
    }
}

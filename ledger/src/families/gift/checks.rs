//! The invariant and the audit of gifts.
#![allow(clippy::arithmetic_side_effects, reason = "128 bits hold the sum of far more amounts than a receipt has")]

use crate::checks::{TransactionChange, Violation};
use crate::families::Audit;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::gift::GiftState;
use syndic_types::numbers::Amount;
use syndic_types::state::{StateKey, StateValue};

/// What is left, claimed and returned of a gift is its amount, what was claimed stays so, and no transaction deletes one.
pub(super) fn gifts_add_up(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| match (touched.key, touched.before, touched.after) {
        // A key may serve again, for a gift of another time, once its first one is long over.
        (StateKey::Gift(_), Some(StateValue::Gift(before)), Some(StateValue::Gift(after)))
            if before.created == after.created =>
        {
            goes_on(before, after) && adds_up(after)
        }
        (StateKey::Gift(_), _, Some(StateValue::Gift(after))) => adds_up(after),
        (StateKey::Gift(_), ..) => false,
        _ => true,
    })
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

#[derive(Default)]
pub(crate) struct Auditor;

impl Audit for Auditor {
    fn reserved(value: &StateValue, each: &mut impl FnMut(AccountId, AssetCode, Amount)) {
        if let StateValue::Gift(gift) = value {
            gift.left.iter().for_each(|share| each(gift.from, gift.asset, *share));
        }
    }

    fn take(&mut self, _: &StateKey, _: &StateValue, _: &mut Vec<Violation>) {}

    fn finish(self) -> Vec<Violation> {
        Vec::new()
    }
}

//! The terms of a voucher never change, and every redemption keeps to them. What they bound in all, the payments of the
//! fund and the redemptions of a holder, changes by exactly what was redeemed and reversed, and stays within its bound.
#![allow(clippy::arithmetic_side_effects, reason = "128 bits hold the sum of far more amounts than a receipt has")]

use super::redemptions::{Redeemed, redemptions, terms_of};
use crate::checks::TransactionChange;
use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::voucher::{VoucherTerms, VoucherTermsState, Worth};

pub(crate) fn holds(change: &TransactionChange<'_>) -> bool {
    let are_kept = redemptions(change).all(|redeemed| {
        terms_of(change, redeemed.code.asset).is_some_and(|state| is_by_terms(&redeemed, &state.terms, change.now))
    });
    are_kept && are_fixed(change) && are_holders_bounded(change)
}

fn is_by_terms(redeemed: &Redeemed<'_>, terms: &VoucherTerms, now: Timestamp) -> bool {
    let redemption = redeemed.redemption;
    if redeemed.is_reversed {
        return now < redemption.at.saturating_add(terms.reversible)
            && (redeemed.rest.is_zero() || terms.worth == Worth::Balance);
    }
    let (units, paid, spend) = (redemption.units, redemption.paid, redemption.spend);
    let is_worth = match terms.worth {
        Worth::Face(face) => units == Amount::new(1) && paid <= face,
        Worth::Share { basis_points, most } => {
            let (part, whole) = (u128::from(paid.get()) * 10_000, u128::from(spend.get()) * u128::from(basis_points));
            units == Amount::new(1) && paid <= most && part <= whole
        }
        Worth::Balance => units == paid,
    };
    let is_open = terms.from <= now && now < terms.until && terms.redeemers.contains(&redemption.by);
    is_open && is_worth && !paid.is_zero() && paid <= spend && terms.spend_min <= spend
}

/// Whether the terms are those that they were, and the fund's payments are counted and within its budget.
fn are_fixed(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| match (touched.before, touched.after) {
        (Some(StateValue::VoucherTerms(before)), Some(StateValue::VoucherTerms(after))) => {
            before.terms == after.terms && is_counted(change, touched.key, (before.redeemed, before.paid), after)
        }
        (_, Some(StateValue::VoucherTerms(after))) => is_counted(change, touched.key, (0, Amount::ZERO), after),
        (Some(StateValue::VoucherTerms(_)), _) => false,
        _ => true,
    })
}

fn is_counted(
    change: &TransactionChange<'_>,
    key: &StateKey,
    (redeemed, paid): (u64, Amount),
    after: &VoucherTermsState,
) -> bool {
    let of_kind = || redemptions(change).filter(move |redeemed| *key == StateKey::VoucherTerms(redeemed.code.asset));
    let redeemed = i128::from(redeemed) + of_kind().map(|redeemed| redeemed.one()).sum::<i128>();
    // Without a budget the sum is only told: where money goes round for long enough, it stays at the largest number.
    let paid = i128::from(paid.get()) + of_kind().map(|redeemed| redeemed.paid()).sum::<i128>();
    let is_paid = after.terms.budget.is_none() || i128::from(after.paid.get()) == paid;
    let is_within = after.terms.budget.is_none_or(|budget| after.paid <= budget);
    is_within && i128::from(after.redeemed) == redeemed && is_paid
}

/// Whether each holder counts its redemptions, of which none has 2^32, and has no more than it may. Once the terms are
/// over nobody counts.
fn are_holders_bounded(change: &TransactionChange<'_>) -> bool {
    // What is counted less what was redeemed.
    let mut surplus: BTreeMap<(AccountId, AssetCode), i128> = BTreeMap::new();
    for touched in change.touched {
        let StateKey::VoucherHolder(account, asset) = touched.key else { continue };
        let (before, after) = (count(touched.before), count(touched.after));
        if after > before {
            let most = terms_of(change, *asset).map(|state| state.terms.per_holder);
            if most.is_none_or(|most| most.is_some_and(|most| after > i128::from(most))) {
                return false;
            }
        }
        *surplus.entry((*account, *asset)).or_default() += after - before;
    }
    for redeemed in redemptions(change) {
        let asset = redeemed.code.asset;
        if terms_of(change, asset).is_some_and(|state| change.now < state.terms.until) {
            *surplus.entry((redeemed.code.from, asset)).or_default() -= redeemed.one();
        }
    }
    surplus.values().all(|surplus| *surplus == 0)
}

fn count(value: Option<&StateValue>) -> i128 {
    match value {
        Some(StateValue::VoucherHolder(state)) => i128::from(state.redeemed),
        _ => 0,
    }
}

//! A sale counts exactly what its vouchers were worth: together at most the purchase, all in one currency, and of a
//! group one.
#![allow(clippy::arithmetic_side_effects, reason = "128 bits hold the sum of far more amounts than a receipt has")]

use super::redemptions::{Redeemed, redemptions, terms_of};
use crate::checks::TransactionChange;
use syndic_types::account::AccountId;
use syndic_types::hash::Digest;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::voucher::{SALE_MILLISECONDS, SaleState, sale_digest};

pub(crate) fn holds(change: &TransactionChange<'_>) -> bool {
    are_noted(change)
        && change.touched.iter().all(|touched| match (touched.key, touched.before, touched.after) {
            (StateKey::Sale(by, number), Some(StateValue::Sale(before)), Some(StateValue::Sale(after)))
                if change.now < before.until =>
            {
                before.until == after.until && is_counted(change, (*by, *number), before.paid.get(), after)
            }
            // A new sale, or one with the number of one that is over.
            (StateKey::Sale(by, number), _, Some(StateValue::Sale(after))) => {
                let until = change.now.saturating_add(SALE_MILLISECONDS);
                after.until == until && is_counted(change, (*by, *number), 0, after)
            }
            (StateKey::Sale(..), ..) => false,
            _ => true,
        })
}

/// Whether whatever was redeemed for a sale is noted with it.
fn are_noted(change: &TransactionChange<'_>) -> bool {
    let mut with_number =
        redemptions(change).filter(|redeemed| !redeemed.is_reversed && !redeemed.redemption.sale.as_str().is_empty());
    with_number.all(|redeemed| {
        let key = StateKey::Sale(redeemed.redemption.by, sale_digest(&redeemed.redemption.sale));
        change.touched.iter().any(|touched| *touched.key == key)
    })
}

fn is_counted(
    change: &TransactionChange<'_>,
    (by, number): (AccountId, Digest),
    before: u64,
    after: &SaleState,
) -> bool {
    let is_of_sale = |redeemed: &Redeemed<'_>| {
        let redemption = redeemed.redemption;
        // An earlier sale may have had the number.
        let is_of_time = after.until <= redemption.at.saturating_add(SALE_MILLISECONDS);
        let has_number = !redemption.sale.as_str().is_empty() && sale_digest(&redemption.sale) == number;
        is_of_time && redemption.by == by && has_number
    };
    let all: Vec<Redeemed<'_>> = redemptions(change).filter(is_of_sale).collect();
    let paid = i128::from(before) + all.iter().map(Redeemed::paid).sum::<i128>();
    let added: Vec<&Redeemed<'_>> = all.iter().filter(|redeemed| !redeemed.is_reversed).collect();
    let is_same_currency = added.iter().all(|redeemed| {
        terms_of(change, redeemed.code.asset).is_some_and(|state| state.terms.currency == after.currency)
    });
    // The last one was worth no more than the others had left of its purchase.
    let is_within = added.is_empty() || added.iter().any(|redeemed| after.paid <= redeemed.redemption.spend);
    let mut groups = after.groups.iter().enumerate();
    let is_one_each = groups.all(|(place, group)| !after.groups.iter().take(place).any(|earlier| earlier == group));
    i128::from(after.paid.get()) == paid && is_same_currency && is_within && is_one_each
}

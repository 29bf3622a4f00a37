//! Whatever counts as paid was paid: who asked for it, the merchant who redeemed a voucher, and the fund that gets a
//! payment back have at least as much credited in the receipt. A fund that redeems its own voucher owes nothing.

use crate::checks::TransactionChange;
use crate::families::voucher::redemptions::{redemptions, terms_of};
use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::receipt::{Change, Place};
use syndic_types::state::StateValue;

pub(super) fn holds(change: &TransactionChange<'_>) -> bool {
    let mut due: BTreeMap<(AccountId, AssetCode), i128> = BTreeMap::new();
    for touched in change.touched {
        if let (Some(StateValue::Request(before)), Some(StateValue::Request(after))) = (touched.before, touched.after) {
            let (times, request) = (i128::from(after.paid) - i128::from(before.paid), &after.request);
            // Where the payer decides how much, it is something.
            let each = request.amount.map_or(1, |amount| i128::from(amount.get()));
            *due.entry((request.to, request.asset)).or_default() += times * each;
        }
    }
    for redeemed in redemptions(change) {
        let Some(state) = terms_of(change, redeemed.code.asset) else { return false };
        if redeemed.redemption.by == state.terms.fund {
            continue;
        }
        let to = if redeemed.is_reversed { state.terms.fund } else { redeemed.redemption.by };
        *due.entry((to, state.terms.currency)).or_default() += redeemed.paid().abs();
    }
    due.iter().all(|((to, asset), units)| {
        let theirs =
            change.postings.iter().filter(|posting| posting.place == Place::Account(*to) && posting.asset == *asset);
        let credited = theirs.map(|posting| match posting.change {
            Change::Credit(amount) => i128::from(amount.get()),
            Change::Debit(_) => 0,
        });
        credited.sum::<i128>() >= *units
    })
}

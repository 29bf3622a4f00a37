//! Whatever counts as paid was paid: who asked for it, the merchant who redeemed a voucher, and the fund that gets a
//! payment back have at least as much credited in the receipt. A fund that redeems its own voucher owes nothing.
//! A checkout that accepts vouchers is owed what its payer's redemptions leave of it.

use crate::checks::TransactionChange;
use crate::families::voucher::redemptions::{redemptions, terms_of};
use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::checkout;
use syndic_types::receipt::{Change, Place};
use syndic_types::state::{StateKey, StateValue};

pub(super) fn holds(change: &TransactionChange<'_>) -> bool {
    let mut due: BTreeMap<(AccountId, AssetCode), i128> = BTreeMap::new();
    let mut coverable: BTreeMap<(AccountId, AccountId, AssetCode), i128> = BTreeMap::new();
    for touched in change.touched {
        if let (Some(StateValue::Request(before)), Some(StateValue::Request(after))) = (touched.before, touched.after) {
            let (times, request) = (i128::from(after.paid) - i128::from(before.paid), &after.request);
            // Where the payer decides how much, it is something.
            let each = request.amount.map_or(1, |amount| i128::from(amount.get()));
            *due.entry((request.to, request.asset)).or_default() += times * each;
            if let Some((payer, _)) = after.last.filter(|_| accepts_vouchers(change, touched.key)) {
                *coverable.entry((payer, request.to, request.asset)).or_default() += times * each;
            }
        }
    }
    for redeemed in redemptions(change) {
        let Some(state) = terms_of(change, redeemed.code.asset) else { return false };
        let (shop, currency) = (redeemed.redemption.by, state.terms.currency);
        if let Some(left) = coverable.get_mut(&(redeemed.code.from, shop, currency)) {
            let covered = redeemed.paid().min(*left).max(0);
            *left -= covered;
            *due.entry((shop, currency)).or_default() -= covered;
        }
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

/// Paying a checkout completes it, so its entry is among those that the transaction touched.
fn accepts_vouchers(change: &TransactionChange<'_>, request: &StateKey) -> bool {
    let StateKey::Request(id) = request else { return false };
    change.touched.iter().any(|touched| {
        *touched.key == StateKey::Checkout(checkout::Key(*id))
            && matches!(touched.after, Some(StateValue::Checkout(own)) if own.kind == checkout::Kind::WithVouchers)
    })
}

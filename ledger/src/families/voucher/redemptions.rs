//! What rules about vouchers look at: the redemptions that a transaction made or reversed, read from the codes that it
//! touched, and the terms to which they belong.
#![allow(clippy::arithmetic_side_effects, reason = "128 bits hold the sum of far more amounts than a receipt has")]

use crate::checks::TransactionChange;
use syndic_types::asset::AssetCode;
use syndic_types::numbers::Amount;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::voucher::{Redemption, Shown, ShownState, VoucherTermsState};

/// A redemption that a transaction made, or reversed.
#[derive(Clone, Copy)]
pub(crate) struct Redeemed<'a> {
    pub(crate) code: &'a ShownState,
    pub(crate) redemption: &'a Redemption,
    pub(crate) is_reversed: bool,
    /// What stays redeemed after a partial reversal; otherwise zero.
    pub(crate) rest: Amount,
}

impl Redeemed<'_> {
    /// What it adds to a count of redemptions.
    pub(crate) fn one(&self) -> i128 {
        if self.is_reversed { -i128::from(self.rest.is_zero()) } else { 1 }
    }

    /// What it adds to a sum of what was paid for them.
    pub(crate) fn paid(&self) -> i128 {
        let paid = i128::from(self.redemption.paid.get());
        if self.is_reversed { i128::from(self.rest.get()) - paid } else { paid }
    }
}

/// All of them. What was made and reversed by the same transaction is none.
pub(crate) fn redemptions<'a>(change: &TransactionChange<'a>) -> impl Iterator<Item = Redeemed<'a>> + use<'a> {
    change.touched.iter().filter_map(|touched| {
        let Some(StateValue::Shown(code)) = touched.after else { return None };
        let before = match touched.before {
            Some(StateValue::Shown(ShownState { shown: Shown::Redeemed(before), .. })) => Some(before),
            _ => None,
        };
        // A code that serves again has a redemption of a later time.
        match (before, &code.shown) {
            (Some(redemption), Shown::Redeemed(after)) if redemption.at == after.at => {
                (redemption != after).then_some(Redeemed { code, redemption, is_reversed: true, rest: after.paid })
            }
            (Some(redemption), Shown::Reversed(after)) if redemption.at == after.at => {
                Some(Redeemed { code, redemption, is_reversed: true, rest: Amount::ZERO })
            }
            (_, Shown::Redeemed(redemption)) => {
                Some(Redeemed { code, redemption, is_reversed: false, rest: Amount::ZERO })
            }
            _ => None,
        }
    })
}

/// The terms of a voucher as the transaction left them: whatever redeems one counts it there.
pub(crate) fn terms_of<'a>(change: &TransactionChange<'a>, asset: AssetCode) -> Option<&'a VoucherTermsState> {
    change.touched.iter().find_map(|touched| match (touched.key, touched.after) {
        (StateKey::VoucherTerms(found), Some(StateValue::VoucherTerms(state))) if *found == asset => Some(state),
        _ => None,
    })
}

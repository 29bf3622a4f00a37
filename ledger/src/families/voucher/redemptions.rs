//! What rules about vouchers look at: the redemptions that a transaction made or reversed, read from the codes that it
//! touched, and the terms to which they belong.
#![allow(clippy::arithmetic_side_effects, reason = "128 bits hold the sum of far more amounts than a receipt has")]

use crate::checks::TransactionChange;
use syndic_types::asset::AssetCode;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::voucher::{Redemption, Shown, ShownState, VoucherTermsState};

/// A redemption that a transaction made, or reversed.
#[derive(Clone, Copy)]
pub(crate) struct Redeemed<'a> {
    pub(crate) code: &'a ShownState,
    pub(crate) redemption: &'a Redemption,
    pub(crate) is_reversed: bool,
}

impl Redeemed<'_> {
    /// What it adds to a count of redemptions.
    pub(crate) const fn one(&self) -> i128 {
        if self.is_reversed { -1 } else { 1 }
    }

    /// What it adds to a sum of what was paid for them.
    pub(crate) fn paid(&self) -> i128 {
        self.one() * i128::from(self.redemption.paid.get())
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
        match &code.shown {
            Shown::Redeemed(redemption) if before != Some(redemption) => {
                Some(Redeemed { code, redemption, is_reversed: false })
            }
            Shown::Reversed(redemption) if before == Some(redemption) => {
                Some(Redeemed { code, redemption, is_reversed: true })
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

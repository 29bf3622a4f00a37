//! The invariant and the audit of refunds.
#![allow(clippy::arithmetic_side_effects, reason = "128 bits hold the sum of far more amounts than a receipt has")]

use crate::checks::{TransactionChange, Violation};
use crate::families::Audit;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::numbers::Amount;
use syndic_types::state::PaymentState;
use syndic_types::state::{StateKey, StateValue};

/// What was refunded of a payment only grows, is at most the payment, and every growth has the next number. All
/// else about a payment stays as it was.
pub(super) fn refunds_are_bounded(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| match (touched.before, touched.after) {
        (None, Some(StateValue::Payment(after))) => after.refunded.get() == 0 && after.sequence == 0,
        (Some(StateValue::Payment(before)), Some(StateValue::Payment(after))) => is_refund(before, after),
        // A transaction never forgets a payment.
        (Some(StateValue::Payment(_)), _) => false,
        _ => true,
    })
}

fn is_refund(before: &PaymentState, after: &PaymentState) -> bool {
    let same = (before.from, before.to, before.asset, before.amount, before.until)
        == (after.from, after.to, after.asset, after.amount, after.until);
    // One transaction can refund several times; each time it gives back at least one unit.
    let numbers = u64::from(after.sequence).saturating_sub(u64::from(before.sequence));
    let growth = after.refunded.get().saturating_sub(before.refunded.get());
    same && numbers >= 1 && growth >= numbers && after.refunded.get() <= after.amount.get()
}

#[derive(Default)]
pub(crate) struct Auditor;

impl Audit for Auditor {
    fn reserved(_: &StateValue, _: &mut impl FnMut(AccountId, AssetCode, Amount)) {}

    fn take(&mut self, key: &StateKey, value: &StateValue, found: &mut Vec<Violation>) {
        if let (StateKey::Payment(payment), StateValue::Payment(state)) = (key, value)
            && state.refunded > state.amount
        {
            found.push(Violation::RefundedTooMuch {
                payment: *payment,
                amount: state.amount,
                refunded: state.refunded,
            });
        }
    }

    fn finish(self) -> Vec<Violation> {
        Vec::new()
    }
}

//! Refund: the payee gives back a transfer or a part of it.
//!
//! - all refunds of a payment together are at most the payment, and numbered from 1 without a gap;
//! - what goes home goes through whatever freezes its owner: it lands frozen.

use crate::execution::not_zero;
use crate::execution::{Execution, Stop};
use syndic_types::families::payment_return::Key;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Amount;
use syndic_types::receipt::RefusalReason;
use syndic_types::state::{PaymentState, StateKey, StateValue};

impl Execution<'_, '_> {
    pub(crate) fn refund(&mut self, payment: PaymentId, amount: Amount, sequence: u32) -> Result<(), Stop> {
        // That the payment exists and is not over was checked with its payee's authority.
        let state = *self.overlay.payment(payment)?.ok_or(RefusalReason::NoPayment(payment))?;
        let (payee, payer) = (self.standing(state.to)?, self.standing(state.from)?);
        let expected = state.sequence.saturating_add(1);
        if sequence != expected {
            return Err(RefusalReason::RefundSequence { expected, found: sequence }.into());
        }
        payee.not_closed()?;
        payer.not_closed()?;
        not_zero(amount)?;
        payee.may_act()?;
        self.holding(state.to, state.asset)?.may_pay()?;
        // Never below zero: no refund exceeds what is left.
        let left = state.amount.saturating_sub(state.refunded.get());
        if amount > left {
            return Err(RefusalReason::RefundExceeds { left, wanted: amount }.into());
        }
        self.reimburse((state.to, state.from), state.asset, amount)?;
        let refunded = state.refunded.saturating_add(amount.get());
        if self.config.refunds_count_as_returns {
            self.put_returned(Key::of(payment, state.from, state.to, state.asset), state.amount, refunded, sequence)?;
        }
        let state = PaymentState { refunded, sequence, ..state };
        Ok(self.overlay.set(StateKey::Payment(payment), Some(StateValue::Payment(state)))?)
    }
}

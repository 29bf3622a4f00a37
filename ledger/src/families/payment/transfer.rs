//! Transfer: one payment from one account to another.
//!
//! - an order key that is remembered is refused before all that may have changed since, so that whoever repeats a
//!   payment learns that it was made, even if the payee has closed the account meanwhile;
//! - what moves is at least 1 and at most what is free.

use crate::execution::expiry;
use crate::execution::holding::Holding;
use crate::execution::not_zero;
use crate::execution::{Execution, Stop};
use crate::state::StateRead;
use syndic_types::codec::Version;
use syndic_types::families::agreement;
use syndic_types::instruction::{Transfer, TransferAmount};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::RefusalReason;
use syndic_types::state::{EndingKey, PaymentState, StateKey, StateValue};

impl<S: StateRead> Execution<'_, '_, S> {
    pub(crate) fn transfer(&mut self, transfer: &Transfer) -> Result<(), Stop> {
        let Transfer { from, to, asset, .. } = *transfer;
        self.existing_asset(asset)?;
        let (payer, payee) = (self.standing(from)?, self.standing(to)?);
        let order = transfer.order.as_ref().map(|order| order.digest());
        if let Some(order) = order {
            self.check_order(from, order)?;
        }
        payer.not_closed()?;
        payee.not_closed()?;
        if from == to {
            return Err(RefusalReason::SelfTransfer(from).into());
        }
        check_form(transfer.amount)?;
        if let Some(time) = transfer.refundable_until {
            self.check_deadline(time)?;
        }
        payer.may_act()?;
        payee.may_receive()?;
        let source = self.holding(from, asset)?.may_pay()?;
        let target = self.holding(to, asset)?.may_receive()?;
        let amount = moved(transfer.amount, source)?;
        self.hand_over(source, target, amount)?;
        if let Some(id) = &transfer.end_to_end_id {
            self.count_expected(agreement::Key::expected(from, to, asset, id.as_str()), amount)?;
        }
        if let Some(order) = order {
            self.remember_order(from, order)?;
        }
        match transfer.refundable_until {
            Some(until) => self.remember_payment(transfer, amount, until),
            None => Ok(()),
        }
    }

    fn remember_payment(&mut self, transfer: &Transfer, amount: Amount, until: Timestamp) -> Result<(), Stop> {
        let Transfer { from, to, asset, .. } = *transfer;
        let (refunded, sequence) = (Amount::ZERO, 0);
        let state = PaymentState { version: Version, from, to, asset, amount, refunded, sequence, until };
        let payment = self.payment_id();
        self.overlay.set_new(StateKey::Payment(payment), StateValue::Payment(state));
        Ok(expiry::note(self.overlay, until, EndingKey::Payment(payment))?)
    }
}

fn check_form(amount: TransferAmount) -> Result<(), RefusalReason> {
    match amount {
        TransferAmount::Exact(amount) => not_zero(amount),
        TransferAmount::UpTo { min, max } => {
            not_zero(min)?;
            if min > max { Err(RefusalReason::AmountBounds { min, max }) } else { Ok(()) }
        }
        TransferAmount::AllBut(_) => Ok(()),
    }
}

/// How much a transfer takes from what is free.
fn moved(amount: TransferAmount, source: Holding) -> Result<Amount, RefusalReason> {
    let free = source.state.available;
    let (moved, least) = match amount {
        TransferAmount::Exact(exact) => (exact, exact),
        TransferAmount::UpTo { min, max } => (max.min(free), min),
        TransferAmount::AllBut(keep) => {
            // All but `keep` is worth moving from one unit more on; saturation only words the refusal.
            let least = keep.saturating_add(1);
            return free.minus(keep).filter(|moved| !moved.is_zero()).ok_or_else(|| source.short(least));
        }
    };
    if free < least { Err(source.short(least)) } else { Ok(moved) }
}

//! Transfer: one payment from one account to another.
//!
//! - A repeated order key is refused before any condition that may have changed since the first payment. A client that
//!   retries thus learns that the payment was made, even if the payee has closed the account meanwhile.
//! - The amount is at least one minor unit and at most the payer's available balance.

use crate::execution::expiry;
use crate::execution::holding::Holding;
use crate::execution::not_zero;
use crate::execution::{Execution, Stop};
use syndic_types::codec::Version;
use syndic_types::families::agreement;
use syndic_types::families::payment_order::{Details, OrderKind, remittance_digest};
use syndic_types::instruction::{Transfer, TransferAmount};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::RefusalReason;
use syndic_types::state::{EndingKey, PaymentState, StateKey, StateValue};

impl Execution<'_, '_> {
    pub(crate) fn transfer(&mut self, transfer: &Transfer) -> Result<(), Stop> {
        let Transfer { from, to, asset, .. } = *transfer;
        self.existing_asset(asset)?;
        let (payer, payee) = (self.standing(from)?, self.standing(to)?);
        let order = transfer.order.as_ref().map(|order| self.order_key(OrderKind::Payment, from, order));
        if let Some(order) = order {
            self.check_order(order)?;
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
        let route = self.route(payer, payee, asset)?;
        let amount = moved(transfer.amount, route.source())?;
        self.pay_along(route, amount)?;
        if let Some(id) = transfer.end_to_end_id.as_ref().filter(|_| !self.config.every_payment_counts_as_paid) {
            self.count_expected(agreement::Key::expected(from, to, asset, id.as_str()), amount)?;
        }
        if let Some(order) = order {
            self.remember_order(order, || Details {
                counterparty: to,
                collected_for: None,
                asset,
                amount,
                end_to_end_id: transfer.end_to_end_id.clone().unwrap_or_default(),
                remittance: remittance_digest(transfer.remittance.as_ref().map(|text| text.as_str())),
            })?;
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

/// The amount that a transfer takes from the available balance.
fn moved(amount: TransferAmount, source: Holding) -> Result<Amount, RefusalReason> {
    let free = source.state.available;
    let (moved, least) = match amount {
        TransferAmount::Exact(exact) => (exact, exact),
        TransferAmount::UpTo { min, max } => (max.min(free), min),
        TransferAmount::AllBut(keep) => {
            // At least one minor unit must move. Saturation affects only the amount that the refusal reports.
            let least = keep.saturating_add(1);
            return free.minus(keep).filter(|moved| !moved.is_zero()).ok_or_else(|| source.short(least));
        }
    };
    if free < least { Err(source.short(least)) } else { Ok(moved) }
}

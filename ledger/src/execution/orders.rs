//! Order keys, which transfers, payout lines and collections share: each is paid once within the retention.

use super::expiry::{self, is_over};
use super::{Execution, Stop};
use syndic_types::account::AccountId;
use syndic_types::codec::Version;
use syndic_types::families::payout::{Key, PayoutId, Refusal, State, Status};
use syndic_types::hash::Digest;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::RefusalReason;
use syndic_types::state::{EndingKey, OrderState, StateKey, StateValue};

impl Execution<'_, '_> {
    /// Refuses an order that was paid, or that an all-or-nothing payout may still pay.
    pub(crate) fn check_order(&mut self, payer: AccountId, order: Digest) -> Result<(), Stop> {
        let now = self.now;
        if let Some(state) = self.overlay.order(payer, order)?.filter(|state| !is_over(state.until, now)) {
            return Err(RefusalReason::OrderRepeated(state.payment).into());
        }
        let Some(&State::Claim(opened)) = self.overlay.payout(Key::Claim(payer, order))? else { return Ok(()) };
        let is_pending = match self.overlay.payout(Key::Payout(PayoutId { payer, opened }))? {
            Some(State::Payout(payout)) if payout.status == Status::Open => !is_over(payout.header.until, now),
            Some(State::Payout(payout)) => payout.status == Status::Committed,
            Some(_) | None => false,
        };
        if is_pending { Err(RefusalReason::Payout(Refusal::OrderPending(opened.transaction)).into()) } else { Ok(()) }
    }

    /// Records that the present instruction paid an order, and queues the record for deletion.
    pub(crate) fn remember_order(&mut self, payer: AccountId, order: Digest) -> Result<(), Stop> {
        let until = self.put_order(payer, order)?;
        Ok(expiry::note(self.overlay, until, EndingKey::Order(payer, order))?)
    }

    /// The same for a caller that deletes the record itself; gives the time from which it may.
    pub(crate) fn put_order(&mut self, payer: AccountId, order: Digest) -> Result<Timestamp, Stop> {
        // Saturation: remembered until the end of time.
        let until = self.now.saturating_add(self.parameters.order_retention);
        let state = OrderState { version: Version, payment: self.payment_id(), until };
        self.overlay.set(StateKey::Order(payer, order), Some(StateValue::Order(state)))?;
        Ok(until)
    }
}

//! The record of what was given back of a payment, which returns, refunds and the refunds of collections share.

use super::expiry::{self, is_over};
use super::{Execution, Stop};
use syndic_types::codec::Version;
use syndic_types::families::mandate::REFUND_WINDOW;
use syndic_types::families::payment_return::{Key, State};
use syndic_types::numbers::Amount;
use syndic_types::state::{EndingKey, StateKey, StateValue};

impl Execution<'_, '_> {
    /// What was given back of a payment, if anything.
    pub(crate) fn returned(&mut self, key: Key) -> Result<Option<State>, Stop> {
        let now = self.now;
        Ok(self.overlay.payment_return(key)?.copied().filter(|state| !is_over(state.until, now)))
    }

    /// Records how much of a payment's amount is given back by now, and the number of the last return.
    pub(crate) fn put_returned(
        &mut self,
        key: Key,
        amount: Amount,
        returned: Amount,
        sequence: u32,
    ) -> Result<(), Stop> {
        let until = match self.returned(key)? {
            Some(earlier) => earlier.until,
            None => {
                let until = self.now.saturating_add(self.parameters.order_retention.max(REFUND_WINDOW));
                expiry::note(self.overlay, until, EndingKey::Entry(StateKey::PaymentReturn(key)))?;
                until
            }
        };
        let state = State { version: Version, amount, returned, sequence, until };
        Ok(self.overlay.set(StateKey::PaymentReturn(key), Some(StateValue::PaymentReturn(Box::new(state))))?)
    }
}

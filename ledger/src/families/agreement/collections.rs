//! Refundable direct debits that count towards a `paid` condition.
//!
//! With a refund, the payer would keep both the money and the clause's outcome. So the agreement holds the refund right while
//! the clause is open. The right ends if the clause is performed, and otherwise goes back to the payer.

use super::{Open, expected};
use crate::execution::expiry::is_over;
use crate::execution::{Execution, Stop};
use std::collections::BTreeMap;
use syndic_types::codec::List;
use syndic_types::families::agreement::{Expected, Key, Outcome, State};
use syndic_types::families::approval::Status;
use syndic_types::families::mandate;
use syndic_types::instruction::PaymentId;
use syndic_types::state::{StateKey, StateValue};

/// The key of the refund rights that belong to an expected payment.
const fn held_for(expected: Key) -> Key {
    if let Key::Expected(payer, digest) = expected { Key::HeldRefunds(payer, digest) } else { expected }
}

impl Execution<'_, '_> {
    /// Takes the refund right of a collection that is expected. Returns whether the collection may count.
    pub(crate) fn hold_refund_right(&mut self, expected: Key, payment: PaymentId) -> Result<bool, Stop> {
        let Some(&State::Expected(Expected { left, met: None, .. })) = self.overlay.agreement(expected)? else {
            return Ok(false);
        };
        let key = mandate::Key::Collection(payment);
        let Some(&mandate::State::Collection(collection)) = self.overlay.mandate(key)? else { return Ok(true) };
        let mut held = match self.overlay.agreement(held_for(expected))? {
            None => List::new(),
            Some(State::HeldRefunds(held)) => held.clone(),
            Some(_) => return Ok(false),
        };
        // The payer agreed to pay no more than is left, so a larger collection stays refundable.
        if collection.amount > left || held.push((payment, collection)).is_err() {
            return Ok(false);
        }
        self.overlay.remove(StateKey::Mandate(key))?;
        self.put_agreement_entry(held_for(expected), Some(State::HeldRefunds(held)))?;
        Ok(true)
    }
}

impl Open<'_, '_, '_> {
    /// Ends or gives back the refund rights of the payments that no open clause waits for.
    pub(super) fn settle_refund_rights(&mut self) -> Result<(), Stop> {
        if !self.execution.config.every_payment_counts_as_paid {
            return Ok(());
        }
        // For each expected payment: whether a clause still waits for it, and whether one has paid out for it.
        let mut uses = BTreeMap::<Key, (bool, bool)>::new();
        for (clause, progress) in self.state.terms.clauses.iter().zip(&self.state.clauses) {
            for key in clause.conditions().filter_map(expected) {
                let (is_awaited, is_used) = uses.entry(key).or_default();
                *is_awaited |= progress.outcome.is_open();
                *is_used |= matches!(progress.outcome, Outcome::Performed | Outcome::Divided);
            }
        }
        for (key, (_, is_used)) in uses.into_iter().filter(|(_, (is_awaited, _))| !is_awaited) {
            let stored = self.execution.overlay.agreement(held_for(key))?.cloned();
            if let Some(State::HeldRefunds(held)) = stored.filter(|_| !is_used) {
                let now = self.execution.now;
                for (payment, collection) in held.iter().filter(|(_, collection)| !is_over(collection.until, now)) {
                    let value = StateValue::Mandate(Box::new(mandate::State::Collection(*collection)));
                    self.execution.overlay.set(StateKey::Mandate(mandate::Key::Collection(*payment)), Some(value))?;
                }
            }
            match self.state.status {
                Status::Active => self.execution.put_agreement_entry(held_for(key), Some(State::NoLongerAwaited))?,
                _ => self.execution.overlay.remove(StateKey::Agreement(held_for(key)))?,
            }
        }
        Ok(())
    }
}

//! Returns and recalls.
//!
//! - the returns and refunds of a payment are together at most its amount, and numbered from 1 without a gap;
//! - a return follows the freeze rules of a refund. Before protocol 4 it follows those of a transfer, unless the payment is
//!   still refundable;
//! - a recall moves nothing and stores nothing.

mod history;

use super::{Audit, Class, Expiry, Family, HoldingKey, Profile};
use crate::checks::{Rule, TransactionChange, Violation};
use crate::execution::expiry::{Reservation, is_over};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::payment_return::{Action, Event, Instruction, Key, Original, Refusal, State};
use syndic_types::families::restricted_key::Permission;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{EventKind, Invariant, RefusalReason};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = Auditor;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, returns_are_bounded)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: &Instruction) -> Profile {
        let is_first =
            matches!(instruction.action, Action::Return { sequence: 1, .. } | Action::ReturnPart { sequence: 1, .. });
        Profile { class: if is_first { Class::Corrects } else { Class::Ordinary }, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::Permission(Permission::Refund)
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        let Original { payer, payee, .. } = instruction.original;
        signers.account(if instruction.action == Action::Recall { payer } else { payee })
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let (Instruction { original, action, .. }, now) = (instruction, execution.now);
        let Original { id, payer, payee, asset, .. } = *original;
        execution.standing(payer)?;
        execution.standing(payee)?;
        let until = original.time.saturating_add(execution.parameters.order_retention);
        if is_over(until, now) {
            return Err(refused(Refusal::TooLate(until)));
        }
        // The event of either form is that of a return, which released clients can read.
        let (key, action) = match *action {
            Action::ReturnPart { part, amount, sequence } => {
                (Key::of_part(original, part), Action::Return { amount, sequence })
            }
            Action::Return { .. } | Action::Recall => (original.key(), *action),
        };
        // A recall names no part, so the returns of another payment between the same accounts say nothing about it.
        let is_other = |state: &State| action == Action::Recall && state.amount != original.amount;
        let is_lenient = execution.config.returns_are_refunds;
        let recorded = execution.returned(key)?.filter(|state| !is_lenient || !is_other(state));
        let refundable = execution.overlay.payment(id)?.copied().filter(|state| !is_over(state.until, now));
        let (amount, returned, last) = match (refundable, recorded) {
            (Some(state), _)
                if (state.from, state.to, state.asset) != (payer, payee, asset) || key != original.key() =>
            {
                return Err(refused(Refusal::Differs));
            }
            (Some(state), _) => (state.amount, state.refunded, state.sequence),
            (None, Some(state)) => (state.amount, state.returned, state.sequence),
            (None, None) => (original.amount, Amount::ZERO, 0),
        };
        if amount != original.amount || original.time > now {
            return Err(refused(Refusal::Differs));
        }
        let left = amount.minus(returned).filter(|left| !left.is_zero()).ok_or(refused(Refusal::Returned))?;
        if execution.config.direct_payments {
            execution.forward_return(instruction)?;
        }
        match action {
            Action::Recall | Action::ReturnPart { .. } => execution.concerned.push(payee),
            Action::Return { sequence, .. } if (1..=last).contains(&sequence) => {
                return Err(refused(Refusal::Repeated(sequence)));
            }
            Action::Return { sequence, .. } if last.checked_add(1) != Some(sequence) => {
                return Err(refused(Refusal::Sequence(last.saturating_add(1))));
            }
            Action::Return { amount: back, .. } if back > left => return Err(refused(Refusal::Exceeds(asset, left))),
            Action::Return { amount: back, sequence } if refundable.is_some() => {
                execution.refund(id, back, sequence)?
            }
            Action::Return { amount: back, sequence } => {
                if execution.config.returns_are_refunds {
                    execution.standing(payee)?.not_closed()?;
                    execution.reimburse((payee, payer), asset, back)?;
                } else {
                    execution.pay((payee, payer), asset, back)?;
                }
                execution.put_returned(key, amount, returned.saturating_add(back.get()), sequence)?;
            }
        }
        execution.emit(EventKind::PaymentReturn(Event { payment: id, payer, payee, action }));
        Ok(())
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::PaymentReturn(refusal))
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[];

    fn reservation(_: &StateKey, _: &StateValue) -> Option<Reservation> {
        None
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        let StateKey::PaymentReturn(key) = key else { return Ok(false) };
        Ok(overlay.payment_return(key)?.is_some_and(|state| is_over(state.until, now)))
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(_: &mut Execution<'_, '_>, _: StateKey, _: HoldingKey) -> Result<(), Stop> {
        Ok(())
    }
}

/// What was given back of a payment is at most the payment, and only grows while its record is kept.
fn returns_are_bounded(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| match (touched.before, touched.after) {
        (_, Some(StateValue::PaymentReturn(after))) if after.returned > after.amount => false,
        (Some(StateValue::PaymentReturn(before)), Some(StateValue::PaymentReturn(after))) => {
            before.until <= change.now || before.returned < after.returned
        }
        (Some(StateValue::PaymentReturn(_)), _) => false,
        _ => true,
    })
}

#[derive(Default)]
pub(crate) struct Auditor;

impl Audit for Auditor {
    fn reserved(_: &StateValue, _: &mut impl FnMut(AccountId, AssetCode, Amount)) {}

    fn take(&mut self, _: &StateKey, value: &StateValue, found: &mut Vec<Violation>) {
        if matches!(value, StateValue::PaymentReturn(state) if state.returned > state.amount) {
            found.push(Violation::Family("more was returned of a payment than was paid".to_owned()));
        }
    }

    fn finish(self) -> Vec<Violation> {
        Vec::new()
    }
}

#[cfg(test)]
pub(super) mod tests;

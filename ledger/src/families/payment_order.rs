//! Payment orders: standing orders with explicit dates, and the invariant and audit of paid order keys.
//!
//! `execution::orders` stores the order keys. `standing_order` runs and ends standing orders of both kinds, and replays them.

mod checks;

use super::{Class, Expiry, Family, HoldingKey, Nothing, Profile, standing_order};
use crate::checks::Rule;
use crate::execution::expiry::{Reservation, is_over};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::families::payment_order::{Instruction, Key, Refusal};
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::{Invariant, RefusalReason};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};
use syndic_types::used_keys;

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = checks::Auditor;
    type History = Nothing;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, checks::nothing_is_paid_twice)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(_: &Instruction) -> Profile {
        Profile { class: Class::Ordinary, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        let Instruction::CreateDated { order, .. } = instruction;
        signers.account(order.payer)
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let Instruction::CreateDated { order, terms, dates } = instruction;
        let is_valid = dates.first() == Some(&terms.first)
            && terms.count == u32::try_from(dates.len()).ok()
            && dates.is_sorted_by(|one, next| one < next);
        if !is_valid {
            return Err(RefusalReason::PaymentOrder(Refusal::DatesMalformed).into());
        }
        standing_order::create(execution, order, terms, dates.clone())
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[];

    fn reservation(_: &StateKey, _: &StateValue) -> Option<Reservation> {
        None
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        let StateKey::PaymentOrder(key) = key else { return Ok(false) };
        if let Key::Day(day) = key {
            return Ok(day < used_keys::day_of(now));
        }
        Ok(standing_order::ended(overlay, key)?.is_some_and(|ended| is_over(ended.until, now)))
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(_: &mut Execution<'_, '_>, _: StateKey, _: HoldingKey) -> Result<(), Stop> {
        Ok(())
    }
}

#[cfg(test)]
mod tests;

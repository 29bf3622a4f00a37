//! Payments: transfers, splits, refunds and requirements, one a file.

mod checks;
mod history;
mod refund;
mod require;
pub(crate) mod split;
mod transfer;

use crate::checks::Rule;
use crate::execution::expiry::Reservation;
use crate::execution::expiry::is_over;
use crate::execution::orders::is_order_over;
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::families::{Class, Expiry, Family, HoldingKey, Profile};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::families::restricted_key::Permission;
use syndic_types::instruction::PaymentInstruction;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::Invariant;
use syndic_types::receipt::RefusalReason;
use syndic_types::state::KeyPrefix;
use syndic_types::state::StateKey;
use syndic_types::state::StateValue;

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = PaymentInstruction<'a>;
    type Expiry = Self;
    type Audit = checks::Auditor;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::RefundsAreBounded, checks::refunds_are_bounded)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: PaymentInstruction<'_>) -> Profile {
        // A payment can be refunded unit by unit, so only its first refund is sure of room.
        let class = match instruction {
            PaymentInstruction::Refund { sequence: 1, .. } => Class::Releases,
            PaymentInstruction::Transfer(_)
            | PaymentInstruction::Split { .. }
            | PaymentInstruction::Refund { .. }
            | PaymentInstruction::Require(_) => Class::Ordinary,
        };
        Profile { class, long_entry: None }
    }

    fn permission(instruction: PaymentInstruction<'_>) -> Need {
        match instruction {
            PaymentInstruction::Transfer(_) | PaymentInstruction::Split { .. } => {
                Need::Permission(Permission::Transfer)
            }
            PaymentInstruction::Refund { .. } => Need::Permission(Permission::Refund),
            PaymentInstruction::Require(_) => Need::OwnKeys,
        }
    }

    fn authorise(instruction: PaymentInstruction<'_>, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            PaymentInstruction::Transfer(transfer) => signers.account(transfer.from),
            PaymentInstruction::Split { from, .. } => signers.account(*from),
            PaymentInstruction::Refund { payment, .. } => match signers.overlay.payment(*payment)?.copied() {
                Some(state) if !is_over(state.until, signers.now) => signers.account(state.to),
                Some(_) | None => signers.refuse(RefusalReason::NoPayment(*payment)),
            },
            PaymentInstruction::Require(_) => Ok(()),
        }
    }

    fn apply(instruction: PaymentInstruction<'_>, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match instruction {
            PaymentInstruction::Transfer(transfer) => execution.transfer(transfer),
            PaymentInstruction::Split { from, asset, amount, parts } => execution.split(*from, *asset, *amount, parts),
            PaymentInstruction::Refund { payment, amount, sequence, reason: _ } => {
                execution.refund(*payment, *amount, *sequence)
            }
            PaymentInstruction::Require(requirement) => execution.require(requirement),
        }
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[];

    fn reservation(_: &StateKey, _: &StateValue) -> Option<Reservation> {
        None
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        match key {
            StateKey::Order(payer, order) => is_order_over(overlay, payer, order, now),
            StateKey::Payment(payment) => Ok(overlay.payment(payment)?.is_some_and(|state| is_over(state.until, now))),
            _ => Ok(false),
        }
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(_: &mut Execution<'_, '_>, _: StateKey, _: HoldingKey) -> Result<(), Stop> {
        Ok(())
    }
}

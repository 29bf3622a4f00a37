//! Notices. They store nothing, and appear in the history of both accounts.
//!
//! A pull names a request that can be paid once, so that request alone decides whether its sender was paid.

use super::{Class, Family, Nothing, Profile};
use crate::checks::Rule;
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::Unreadable;
use syndic_types::families::notice::{Instruction, Refusal};
use syndic_types::families::restricted_key::Permission;
use syndic_types::receipt::{Invariant, RefusalReason};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Nothing;
    type Audit = Nothing;
    type History = Nothing;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[];
    const USES_WORK_BUDGET: bool = false;

    fn profile(_: &Instruction) -> Profile {
        Profile { class: Class::Ordinary, long_entry: None }
    }

    fn permission(instruction: &Instruction) -> Need {
        Need::Permission(match instruction {
            Instruction::PullCode { .. } => Permission::Request,
            Instruction::PullMandate { .. } => Permission::Collect,
            Instruction::Refuse { .. } => Permission::Refund,
        })
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        signers.account(instruction.heading().0)
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let (from, to, asset) = instruction.heading();
        execution.existing_asset(asset)?;
        let sender = execution.standing(from)?;
        execution.standing(to)?;
        execution.concerned.extend([from, to]);
        // A refusal passes a freeze, which is often its reason.
        let (Instruction::PullCode { amount, request, .. } | Instruction::PullMandate { amount, request, .. }) =
            *instruction
        else {
            return Ok(());
        };
        sender.not_closed()?.may_act()?;
        let asked = execution.request(request)?.request;
        if (asked.to, asked.asset, asked.amount, asked.times) != (from, asset, Some(amount), Some(1))
            || asked.from.is_some_and(|payer| payer != to)
        {
            return Err(RefusalReason::Notice(Refusal::RequestDiffers).into());
        }
        if matches!(instruction, Instruction::PullMandate { .. }) {
            execution.promised.push((asset, amount));
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests;

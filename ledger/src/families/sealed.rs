//! Sealed fields: keys are stored, and a note only has to stand in the right place.

mod history;

use super::{Class, Family, Nothing, Profile};
use crate::checks::Rule;
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::Unreadable;
use syndic_types::account::AccountId;
use syndic_types::codec::Version;
use syndic_types::families::mandate;
use syndic_types::families::restricted_key::Permission;
use syndic_types::families::sealed::{Event, Instruction, Key, Refusal, State};
use syndic_types::instruction::{Actor, Instruction as Any};
use syndic_types::receipt::{EventKind, Invariant, RefusalReason};
use syndic_types::state::{StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Nothing;
    type Audit = Nothing;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[];
    const USES_WORK_BUDGET: bool = false;

    fn profile(_: &Instruction) -> Profile {
        Profile { class: Class::Ordinary, long_entry: None }
    }

    fn permission(instruction: &Instruction) -> Need {
        match instruction {
            Instruction::Attach { .. } => Need::Permission(Permission::Transfer),
            Instruction::Register { .. } => Need::OwnKeys,
        }
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            Instruction::Register { institution, .. } => signers.institution(*institution),
            // The creditor has signed the collection.
            Instruction::Attach { payer, payee, .. }
                if signers.config.notes_carry_details
                    && signers.earlier().last().is_some_and(|last| is_collection(last, *payer, *payee)) =>
            {
                Ok(())
            }
            Instruction::Attach { payer, payee, .. } => match *signers.keys {
                // One key can prepare a payment file, so it can add that file's details.
                [key] if payer == payee && signers.config.notes_carry_details => {
                    signers.key_of(Actor::Account(*payer), key)
                }
                _ => signers.account(*payer),
            },
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match *instruction {
            Instruction::Register { institution, key, auditor } => {
                execution.emit(EventKind::Sealed(Event::Registered { institution }));
                let state = StateValue::Sealed(Box::new(State { version: Version, key, auditor }));
                Ok(execution.overlay.set(StateKey::Sealed(Key(institution)), Some(state))?)
            }
            Instruction::Attach { payer, payee, ref note } => {
                let is_placed = match execution.previous() {
                    Some(Any::Transfer(transfer)) if (transfer.from, transfer.to) == (payer, payee) => true,
                    _ if !execution.config.notes_carry_details => false,
                    _ if payer == payee => true,
                    Some(Any::RequestPay { by, .. }) => *by == payer,
                    Some(Any::PaymentReturn(own)) => (own.original.payee, own.original.payer) == (payer, payee),
                    other => other.is_some_and(|last| is_collection(last, payer, payee)),
                };
                if is_placed && !note.envelopes.is_empty() {
                    return Ok(());
                }
                Err(RefusalReason::Sealed(Refusal::Misplaced).into())
            }
        }
    }
}

fn is_collection(instruction: &Any, payer: AccountId, payee: AccountId) -> bool {
    let Any::Mandate(own) = instruction else { return false };
    matches!(&**own, mandate::Instruction::Mandate(id, mandate::Action::Collect(collect))
        if (id.payer, collect.payee) == (payer, payee))
}

#[cfg(test)]
mod tests;

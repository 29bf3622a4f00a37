//! Campaigns: pausing and resuming the claims of an account's gifts in one asset.
//!
//! A pause gives the account no power over holders: it could already take those gifts back.

mod history;

use super::{Class, Family, Nothing, Profile};
use crate::checks::Rule;
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::Unreadable;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Version;
use syndic_types::families::campaign::{Event, Instruction, Key, Refusal, State};
use syndic_types::families::restricted_key::Permission;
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

    fn permission(_: &Instruction) -> Need {
        Need::Permission(Permission::Gift)
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        let (Instruction::Pause { by, .. } | Instruction::Resume { by, .. }) = instruction;
        signers.account(*by)
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let (Instruction::Pause { by, asset } | Instruction::Resume { by, asset }) = *instruction;
        execution.existing_asset(asset)?;
        execution.standing(by)?.not_closed()?;
        let (state, event) = match instruction {
            Instruction::Pause { .. } => {
                execution.check_not_paused(by, asset)?;
                let state = State { version: Version, since: execution.now };
                (Some(StateValue::Campaign(Box::new(state))), Event::Paused { by, asset })
            }
            Instruction::Resume { .. } => {
                execution.overlay.campaign(Key(by, asset))?.ok_or(RefusalReason::Campaign(Refusal::NotPaused))?;
                (None, Event::Resumed { by, asset })
            }
        };
        execution.overlay.set(StateKey::Campaign(Key(by, asset)), state)?;
        execution.emit(EventKind::Campaign(event));
        Ok(())
    }
}

impl Execution<'_, '_> {
    /// Refuses while an account has paused its gifts in an asset.
    pub(crate) fn check_not_paused(&mut self, by: AccountId, asset: AssetCode) -> Result<(), Stop> {
        match self.overlay.campaign(Key(by, asset))? {
            Some(pause) => Err(RefusalReason::Campaign(Refusal::Paused(pause.since)).into()),
            None => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests;

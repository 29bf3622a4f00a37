//! Suspending an account's consents. `execution::authority` applies that, and the other entries of this family.
//!
//! Neither a freeze nor a full quota refuses a suspension: it is the answer to a stolen key.

mod history;

use super::{Class, Family, Nothing, Profile};
use crate::checks::{Rule, TransactionChange};
use crate::execution::authority::increment;
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::Unreadable;
use syndic_types::families::authority::{Instruction, Key, State};
use syndic_types::receipt::Invariant;
use syndic_types::state::{StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Nothing;
    type Audit = Nothing;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, counts_only_grow)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(_: &Instruction) -> Profile {
        Profile { class: Class::Releases, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        let Instruction::Suspend { account } = *instruction;
        signers.account(account)
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let Instruction::Suspend { account } = *instruction;
        execution.standing(account)?.not_closed()?;
        Ok(increment(execution.overlay, Key::Suspensions(account))?)
    }
}

/// The numbers of key changes and suspensions never fall, so nothing that they ended comes back.
fn counts_only_grow(change: &TransactionChange<'_>) -> bool {
    let count = |value: Option<&StateValue>| match value {
        Some(StateValue::Authority(state)) => {
            if let State::Count(count) = **state {
                count
            } else {
                0
            }
        }
        _ => 0,
    };
    change.touched.iter().all(|touched| {
        !matches!(touched.key, StateKey::Authority(Key::KeyChanges(_) | Key::Suspensions(_)))
            || count(touched.before) < count(touched.after)
    })
}

//! The replay of sealing keys: those of each institution and of its auditor.

use crate::families::replay::{Applied, Entries, Rebuild};
use syndic_types::families::sealed::{Instruction, Key, SealingKey};
use syndic_types::instruction::Instruction as Any;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts(SealingKey, Option<SealingKey>);

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        if let Any::Sealed(instruction) = applied.instruction
            && let Instruction::Register { institution, key, auditor } = **instruction
        {
            entries.put(StateKey::Sealed(Key(institution)), Self(key, auditor));
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        if let StateValue::Sealed(state) = value { Some(Self(state.key, state.auditor)) } else { None }
    }
}

//! The replay of aliases: the account or institution that each names.

use crate::families::replay::{Applied, Entries, Rebuild};
use syndic_types::families::alias::{self, Action, Key, State};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts(Actor);

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let Instruction::Alias(instruction) = applied.instruction else { return };
        let key = Key::Alias(alias::digest(&instruction.alias), instruction.institution());
        entries.set(StateKey::Alias(key), (instruction.action == Action::Add).then_some(Self(instruction.owner)));
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Alias(state) = value else { return None };
        if let State::Alias(owner) = **state { Some(Self(owner)) } else { None }
    }
}

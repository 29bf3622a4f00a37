//! The replay of paused campaigns: since when each is paused.

use crate::families::replay::Fact::Known;
use crate::families::replay::{Applied, Entries, Fact, Rebuild};
use syndic_types::families::campaign::{Instruction, Key};
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts(Fact<Timestamp>);

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let Any::Campaign(instruction) = applied.instruction else { return };
        match **instruction {
            Instruction::Pause { by, asset } => entries.put(StateKey::Campaign(Key(by, asset)), Self(applied.now)),
            Instruction::Resume { by, asset } => entries.set(StateKey::Campaign(Key(by, asset)), None),
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        if let StateValue::Campaign(state) = value { Some(Self(Known(state.since))) } else { None }
    }
}

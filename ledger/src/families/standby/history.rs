//! The replay of standbys: each one's link key, and its last take-over. The replay of candidacies follows the vote keys.

use crate::families::replay::{Applied, Entries, Rebuild};
use syndic_types::families::standby::{Instruction, Key};
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::Epoch;
use syndic_types::signature::PublicKey;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    link_key: PublicKey,
    is_swapped: bool,
    took_over: Option<Epoch>,
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let Any::Standby(instruction) = applied.instruction else { return };
        match **instruction {
            Instruction::Set { by, standby } => {
                let key = StateKey::Standby(Key(by));
                let before = entries.get(key);
                let facts = standby.map(|standby| Self {
                    link_key: standby.link_key,
                    is_swapped: before.is_some_and(|before| before.is_swapped && before.link_key == standby.link_key),
                    took_over: before.and_then(|before| before.took_over),
                });
                entries.set(key, facts);
            }
            Instruction::TakeOver { by, epoch } => entries.change(StateKey::Standby(Key(by)), |facts| {
                (facts.is_swapped, facts.took_over) = (!facts.is_swapped, Some(epoch));
            }),
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Standby(state) = value else { return None };
        Some(Self { link_key: state.link_key, is_swapped: state.is_swapped, took_over: state.took_over })
    }
}

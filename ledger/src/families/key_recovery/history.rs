//! The replay of pending key recoveries: the new keys, and from when they can take effect.

use crate::families::replay::Fact::Known;
use crate::families::replay::{Applied, Entries, Fact, Rebuild, digest};
use syndic_types::families::key_recovery::{Action, COMPLETION_PERIOD, Key};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    keys: Digest,
    effective: Fact<Timestamp>,
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        match applied.instruction {
            Instruction::KeyRecovery(instruction) => {
                let pending = match &instruction.action {
                    Action::Start { keys, delay } => {
                        Some(Self { keys: digest(keys), effective: applied.now.map(|now| now.saturating_add(*delay)) })
                    }
                    Action::Object | Action::Withdraw | Action::Complete => None,
                };
                entries.set(StateKey::KeyRecovery(Key(instruction.account)), pending);
            }
            Instruction::AccountSetKeys { account, .. } => entries.set(StateKey::KeyRecovery(Key(*account)), None),
            _ => {}
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::KeyRecovery(state) = value else { return None };
        Some(Self { keys: digest(&state.keys), effective: Known(state.effective) })
    }

    fn until(&self, _: u64) -> Timestamp {
        self.effective.after(COMPLETION_PERIOD)
    }
}

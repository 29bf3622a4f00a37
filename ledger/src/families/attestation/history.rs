//! The replay of attestations: the topic, value and time of each.

use crate::families::replay::Fact::Known;
use crate::families::replay::{Applied, Entries, Fact, Rebuild, digest};
use syndic_types::families::attestation::{Instruction, Key};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    terms: Digest,
    published: Fact<Timestamp>,
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let Any::Attestation(instruction) = applied.instruction else { return };
        let Instruction::Publish { by, topic, value } = &**instruction;
        let facts = Self { terms: digest(&(topic, value)), published: applied.now };
        entries.put(StateKey::Attestation(Key::of(*by, topic)), facts);
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Attestation(state) = value else { return None };
        Some(Self { terms: digest(&(&state.topic, state.value)), published: Known(state.published) })
    }

    fn until(&self, retention: u64) -> Timestamp {
        self.published.after(retention)
    }
}

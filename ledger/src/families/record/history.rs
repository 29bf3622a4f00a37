//! The replay of records: who recorded which document, in which transaction, and what it supersedes.

use crate::families::replay::{Applied, Entries, Rebuild, digest};
use syndic_types::hash::Digest;
use syndic_types::instruction::{DocumentHash, Instruction};
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts(Digest);

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let (by, document, topic, supersedes, count) = match applied.instruction {
            Instruction::RecordPut { by, document, topic, supersedes } => (by, document, topic, *supersedes, 1),
            Instruction::RecordBatch { by, root, count, topic } => (by, root, topic, None::<DocumentHash>, *count),
            _ => return,
        };
        let terms = digest(&(applied.id.transaction, topic, supersedes, count));
        entries.put(StateKey::Record(*by, *document), Self(terms));
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Record(state) = value else { return None };
        Some(Self(digest(&(state.transaction, &state.topic, state.supersedes, state.count))))
    }
}

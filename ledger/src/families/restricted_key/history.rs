//! The replay of restricted keys: the permissions, limits and expiry of each.

use crate::families::replay::{Applied, Entries, Rebuild, digest};
use syndic_types::families::restricted_key::{Instruction, Terms};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    terms: Digest,
    until: Timestamp,
}

fn granted(terms: &Terms) -> Facts {
    Facts { terms: digest(terms), until: terms.until }
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let Any::RestrictedKey(instruction) = applied.instruction else { return };
        match &**instruction {
            Instruction::Grant(key, terms) => entries.put(StateKey::RestrictedKey(*key), granted(terms)),
            Instruction::Revoke(key) => entries.set(StateKey::RestrictedKey(*key), None),
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        if let StateValue::RestrictedKey(state) = value { Some(granted(&state.terms)) } else { None }
    }

    fn until(&self, _: u64) -> Timestamp {
        self.until
    }
}

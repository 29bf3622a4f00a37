//! The replay of suspensions: how often each account has suspended its consents.
//!
//! Changes of keys count only from protocol 4 on, and successors are named by proposals. No receipt shows either.

use crate::families::replay::{Applied, Entries, Rebuild};
use syndic_types::families::authority::{Instruction, Key, State};
use syndic_types::instruction::Instruction as Any;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts(u64);

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let Any::Authority(instruction) = applied.instruction else { return };
        let Instruction::Suspend { account } = **instruction;
        let key = StateKey::Authority(Key::Suspensions(account));
        let earlier = entries.get(key).map_or(0, |facts| facts.0);
        entries.put(key, Self(earlier.saturating_add(1)));
    }

    fn stored(key: &StateKey, value: &StateValue) -> Option<Self> {
        let (StateKey::Authority(Key::Suspensions(_)), StateValue::Authority(state)) = (key, value) else {
            return None;
        };
        if let State::Count(count) = **state { Some(Self(count)) } else { None }
    }
}

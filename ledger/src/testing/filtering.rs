//! A node's filter of key groups depends on when the node started, so no filter may change what a block does.
//!
//! The model tests include this file too, so it names the ledger's items through its parent.

use super::{Effects, KeyGroup, StateRead, Unreadable, execute};
use std::collections::BTreeSet;
use syndic_types::batch::CheckedBatch;
use syndic_types::block::Block;
use syndic_types::codec;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// A state that knows exactly which groups have keys, as after a restart.
pub(super) struct Exact<'a, S> {
    pub(super) state: &'a S,
    pub(super) groups: BTreeSet<KeyGroup>,
}

impl<S: StateRead> StateRead for Exact<'_, S> {
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        self.state.get(key)
    }

    fn may_have(&self, group: KeyGroup) -> bool {
        self.groups.contains(&group)
    }

    fn entries(&self) -> u64 {
        self.state.entries()
    }

    fn is_executed(&self, id: &TransactionId, valid_until: Timestamp) -> Result<bool, Unreadable> {
        self.state.is_executed(id, valid_until)
    }
}

/// Executes a block on a state with these `keys`: with a filter that rules out nothing, and with an exact one.
pub(crate) fn execute_with_both_filters<'a>(
    state: &impl StateRead,
    keys: impl Iterator<Item = &'a StateKey>,
    block: &Block,
    protocol: u32,
    batches: &[&CheckedBatch],
) -> Effects {
    let effects = execute(state, block, protocol, batches).unwrap();
    let exact = Exact { state, groups: keys.filter_map(KeyGroup::of).collect() };
    assert_eq!(execute(&exact, block, protocol, batches).unwrap(), effects, "the filter changes the effects");
    for key in effects.changes.keys() {
        let bytes = codec::encode(key);
        let is_found_at_start = KeyGroup::prefixes().iter().any(|prefix| bytes.starts_with(prefix.as_bytes()));
        assert_eq!(
            is_found_at_start,
            KeyGroup::of(key).is_some(),
            "KeyGroup::prefixes and KeyGroup::of differ on {key:?}"
        );
    }
    effects
}

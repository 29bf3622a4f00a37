//! The state after a block that is still being committed, on which the next block executes meanwhile.
//!
//! Whatever the block changes is read from its effects. Everything else is the same before and after its commit, so each read
//! takes the store's lock by itself, and the commit waits for one read at most.

use crate::chain::store::ChainStore;
use crate::readers;
use foldhash::fast::RandomState;
use std::collections::{HashMap, HashSet};
use syndic_ledger::{Effects, KeyGroup, StateRead, Unreadable};
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// The most keys that are read under one hold of the store's lock. It is enough work for all readers.
const LOCKED_KEYS_MAX: usize = 4096;

/// Internal: a store's state with the effects of its next block. No later block may be committed while it is in use.
#[doc(hidden)]
pub struct PendingState<'a> {
    store: &'a ChainStore,
    changes: HashMap<&'a StateKey, &'a Option<StateValue>, RandomState>,
    executed: HashSet<&'a TransactionId, RandomState>,
    groups: HashSet<KeyGroup, RandomState>,
    entries: u64,
}

impl<'a> PendingState<'a> {
    /// Takes the result of [`syndic_ledger::execute_counting`].
    pub fn new(store: &'a ChainStore, (effects, entries): &'a (Effects, u64)) -> Self {
        let executed = effects.entries.iter().map(|entry| &entry.id).collect();
        let groups = effects.changes.keys().filter_map(KeyGroup::of).collect();
        Self { store, groups, changes: effects.changes.iter().collect(), executed, entries: *entries }
    }
}

impl StateRead for PendingState<'_> {
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        match self.changes.get(key) {
            Some(&value) => Ok(value.clone()),
            None => self.store.with_state(|state| state.get(key)),
        }
    }

    fn get_each(
        &self,
        keys: &[StateKey],
        mut take: impl FnMut(StateKey, Option<StateValue>),
    ) -> Result<(), Unreadable> {
        let mut values: Vec<_> = keys.iter().map(|key| self.changes.get(key).copied().cloned()).collect();
        for (keys, values) in keys.chunks(LOCKED_KEYS_MAX).zip(values.chunks_mut(LOCKED_KEYS_MAX)) {
            self.store.with_state(|state| state.read_unknown(keys, values))?;
        }
        keys.iter().zip(values).for_each(|(key, value)| take(*key, value.flatten()));
        Ok(())
    }

    fn may_have(&self, group: KeyGroup) -> bool {
        self.groups.contains(&group) || self.store.with_state(|state| state.may_have(group))
    }

    fn is_parallel(&self) -> bool {
        readers::has_spare_cores()
    }

    fn run_jobs(&self, jobs: usize, job: &(dyn Fn(usize) + Sync)) {
        readers::run_jobs(jobs, job);
    }

    fn entries(&self) -> u64 {
        self.entries
    }

    fn is_executed(&self, id: &TransactionId, valid_until: Timestamp) -> Result<bool, Unreadable> {
        Ok(self.executed.contains(id) || self.store.with_state(|state| state.is_executed(id, valid_until))?)
    }
}

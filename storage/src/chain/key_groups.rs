//! A filter of the [`KeyGroup`]s that have entries. It may report an empty group as present, but never the reverse.
//!
//! It is built from the state table at the start, and only grows until the next. Like the absence of a used key, it
//! trusts RocksDB's checksums. A node that has lost rows regardless computes another root than its peers, and stops.

use crate::chain::write_buffer::Runs;
use crate::engine::database::{Database, KeyRange};
use crate::engine::error::StorageError;
use crate::engine::table::Table;
use crate::tables::state::State;
use foldhash::fast::RandomState;
use rocksdb::Direction;
use std::collections::HashSet;
use std::mem::{Discriminant, discriminant};
use syndic_ledger::KeyGroup;

/// Bounds the memory, and the entries of each kind that a start reads.
const ENTRIES_MAX: usize = 50_000;

#[derive(Default)]
pub(crate) struct KeyGroups {
    groups: HashSet<KeyGroup, RandomState>,
    /// The kinds with too many entries. All their groups count as present.
    crowded: Vec<Discriminant<KeyGroup>>,
}

impl KeyGroups {
    pub(crate) fn read(database: &Database, runs: &Runs) -> Result<Self, StorageError> {
        let mut filter = Self::default();
        for prefix in KeyGroup::prefixes() {
            let range = KeyRange { is_read_once: true, ..KeyRange::prefix(prefix.as_bytes()) };
            let entries = runs.over::<State, _>(&range, database.scan_raw::<State>(&range, Direction::Forward)?);
            for (count, entry) in (1..=ENTRIES_MAX).zip(entries) {
                let group = State::decode_key(&entry?.0).as_ref().and_then(KeyGroup::of);
                let group = group.ok_or_else(|| database.damaged("a state key cannot be decoded"))?;
                filter.insert(group);
                if count == ENTRIES_MAX {
                    filter.give_up(group);
                }
            }
        }
        Ok(filter)
    }

    pub(crate) fn insert(&mut self, group: KeyGroup) {
        if !self.may_have(group) && self.groups.insert(group) && self.groups.len() > ENTRIES_MAX {
            self.give_up(group);
        }
    }

    fn give_up(&mut self, kind_of: KeyGroup) {
        self.crowded.push(discriminant(&kind_of));
        self.groups.retain(|group| discriminant(group) != discriminant(&kind_of));
    }

    pub(crate) fn may_have(&self, group: KeyGroup) -> bool {
        self.crowded.contains(&discriminant(&group)) || self.groups.contains(&group)
    }
}

//! Lean instances: chains whose indexes are switched off.
//!
//! - An empty column family marks them, so releases that would trust their incomplete indexes refuse to open them.
//! - Compaction discards their transaction ids below the floor.

use super::{Database, Durability, Family, Writes};
use crate::engine::error::StorageError;
use crate::engine::metadata::{self, Metadata};
use crate::engine::options::Reads;
use syndic_types::genesis::ChainId;

pub(super) const MARKER: Family = Family::plain("indexes_off", Reads::Ranges);

impl Database {
    pub(crate) const fn is_lean(&self) -> bool {
        self.is_lean
    }

    /// Marks the instance durably, and closes it: the compaction filter can only be set when it is opened.
    pub(crate) fn make_lean(self, chain: ChainId) -> Result<(), StorageError> {
        // Write a record first: opening treats an empty database as new, and would not look for the marker.
        let mut writes = Writes::default();
        writes.put::<Metadata>(&self, &metadata::CHAIN, &metadata::encode_chain(chain))?;
        self.write(writes, Durability::Disk)?;
        self.unless_failed(|db| db.create_cf(MARKER.name, &self.instance.family_options(MARKER, &self.caches)))
    }
}

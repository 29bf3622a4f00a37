//! Lean instances: chains whose indexes are switched off.
//!
//! - An empty column family marks them, so releases that would trust their incomplete indexes refuse to open them.
//! - Compaction discards their index entries below a height, which costs no deletions.

use super::{Database, Durability, Family, Writes};
use crate::engine::error::StorageError;
use crate::engine::metadata::{self, Metadata};
use crate::engine::options::Reads;
use rocksdb::Options;
use rocksdb::compaction_filter::Decision;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use syndic_types::genesis::ChainId;

pub(super) const MARKER: Family = Family::plain("indexes_off", Reads::Ranges);

/// The height below which index entries may be discarded. It starts at zero in each process.
#[derive(Clone, Default)]
pub(super) struct Floor(Arc<AtomicU64>);

impl Floor {
    /// Adds the compaction filter to the options of a family whose entries expire.
    pub(super) fn apply(&self, family: Family, options: &mut Options) {
        let Some(is_below) = family.is_below else { return };
        let floor = Arc::clone(&self.0);
        options.set_compaction_filter("index_floor", move |_: u32, _: &[u8], value: &[u8]| {
            if is_below(value, floor.load(Ordering::Relaxed)) { Decision::Remove } else { Decision::Keep }
        });
    }
}

impl Database {
    pub(crate) const fn is_lean(&self) -> bool {
        self.floor.is_some()
    }

    /// Marks the instance durably, and closes it: the compaction filter can only be set when it is opened.
    pub(crate) fn make_lean(self, chain: ChainId) -> Result<(), StorageError> {
        // Write a record first: opening treats an empty database as new, and would not look for the marker.
        let mut writes = Writes::default();
        writes.put::<Metadata>(&self, &metadata::CHAIN, &metadata::encode_chain(chain))?;
        self.write(writes, Durability::Disk)?;
        self.unless_failed(|db| db.create_cf(MARKER.name, &self.instance.family_options(MARKER, &self.caches)))
    }

    /// Lets a lean instance discard the index entries below a height.
    pub(crate) fn raise_floor(&self, height: u64) {
        if let Some(Floor(floor)) = &self.floor {
            floor.fetch_max(height, Ordering::Relaxed);
        }
    }
}

//! The floor: a height below which compaction discards index entries. That costs neither deletions nor a scan.
//!
//! Entries below it remain until their file is compacted, so readers must leave them out.

use super::{Database, Family};
use crate::engine::table::Expiry;
use rocksdb::Options;
use rocksdb::compaction_filter::Decision;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// It starts at zero in each process.
#[derive(Clone, Default)]
pub(super) struct Floor(Arc<AtomicU64>);

impl Floor {
    /// Adds the compaction filter to the options of a family whose entries expire.
    pub(super) fn apply(&self, family: Family, is_lean: bool, options: &mut Options) {
        let is_below = match family.expiry {
            Expiry::Always(is_below) => is_below,
            Expiry::IfLean(is_below) if is_lean => is_below,
            Expiry::IfLean(_) | Expiry::Never => return,
        };
        let floor = Arc::clone(&self.0);
        options.set_compaction_filter("index_floor", move |_: u32, key: &[u8], value: &[u8]| {
            if is_below(key, value, floor.load(Ordering::SeqCst)) { Decision::Remove } else { Decision::Keep }
        });
    }
}

impl Database {
    /// Lets compaction discard the entries below a height. Whatever makes them obsolete must be durable.
    pub(crate) fn raise_floor(&self, height: u64) {
        self.floor.0.fetch_max(height, Ordering::SeqCst);
    }

    /// Call it before entries from this height on are written.
    pub(crate) fn lower_floor(&self, height: u64) {
        self.floor.0.fetch_min(height, Ordering::SeqCst);
    }

    pub(crate) fn floor(&self) -> u64 {
        self.floor.0.load(Ordering::SeqCst)
    }
}

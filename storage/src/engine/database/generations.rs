//! Generations: the column families of the used keys. Each holds keys that expire up to a day, and is then dropped whole.
//!
//! The first is created with the first keys of protocol 4, so earlier releases can open the chain until then.
//!
//! Whole Bloom filters are fastest, but must stay in memory. Once they outgrow their share of it, a new generation begins, and
//! from then on filters are partitioned and cached. RocksDB 7 cannot change that option of an open column family.

use super::{Database, Family, Handle, disk_error, files, is_write_ahead_log};
use crate::engine::error::StorageError;
use crate::engine::options::Reads;
use crate::engine::scale;
use crate::engine::sorted_run::Change;
use rocksdb::properties::ESTIMATE_TABLE_READERS_MEM;
use std::collections::BTreeSet;
use std::ffi::CStr;
use std::path::Path;
use std::sync::atomic::Ordering;
use std::sync::{MutexGuard, PoisonError};

/// A generation's name is this one, a hyphen, and its last day.
pub(super) const KIND: Family = Family::plain("used_keys", Reads::Misses);

const PARTITIONED: Family = Family::plain(KIND.name, Reads::ManyMisses);
/// Precedes the day in the name of a generation with partitioned filters. Release 0.3.0 reads it as leading zeros.
const PARTITIONED_MARK: &str = "-00";
/// The most memory for whole filters, whatever the setting is, so that it can be lowered later: 64 million keys.
const WHOLE_FILTERS_BYTES_MAX: u64 = 128 * 1024 * 1024;
/// A generation that takes no more keys is compacted to so many sorted runs. A lookup checks one filter for each run.
pub(super) const CLOSED_RUNS_MAX: i32 = 2;

/// How the files of some generations are written. Each file is read as it was written.
pub(super) fn kind_of(generations: &[(u64, String)]) -> Family {
    if generations.last().is_some_and(|(_, name)| name.contains(PARTITIONED_MARK)) { PARTITIONED } else { KIND }
}

pub(crate) struct Generation<'a> {
    pub(crate) last_day: u64,
    pub(crate) family: Handle<'a>,
}

/// The last days and names of the generations among some column families, oldest first.
pub(super) fn among(names: &[String]) -> Vec<(u64, String)> {
    let parse = |name: &String| Some((name.strip_prefix(KIND.name)?.strip_prefix('-')?.parse().ok()?, name.clone()));
    let mut found: Vec<_> = names.iter().filter_map(parse).collect();
    found.sort_unstable();
    found
}

impl Database {
    /// All generations, newest first.
    pub(crate) fn generations(&self) -> Result<Vec<Generation<'_>>, StorageError> {
        let all = self.generations.read().unwrap_or_else(PoisonError::into_inner);
        all.iter().rev().map(|(last_day, name)| self.generation(*last_day, name)).collect()
    }

    fn generation(&self, last_day: u64, name: &str) -> Result<Generation<'_>, StorageError> {
        Ok(Generation { last_day, family: self.open_family(name)? })
    }

    pub(super) fn open_family(&self, name: &str) -> Result<Handle<'_>, StorageError> {
        self.db.cf_handle(name).ok_or_else(|| StorageError::defect(format!("table {name} is not open")))
    }

    /// Adds a file to the newest generation, if that lasts through `last_day` and its filters fit in memory. Otherwise it starts
    /// one that lasts `spare_days` longer. Only one thread at a time may add or drop.
    pub(crate) fn add_expiring(
        &self,
        changes: &[Change<'_>],
        last_day: u64,
        spare_days: u64,
    ) -> Result<(), StorageError> {
        let present = self.generation_kind();
        let whole_max =
            (scale::capacity(WHOLE_FILTERS_BYTES_MAX) as usize).min(self.key_memory.load(Ordering::Relaxed) / 2);
        let kind = if self.resident_key_bytes() > whole_max { PARTITIONED } else { present };
        let generation = match self.generations()?.into_iter().next() {
            Some(newest) if newest.last_day >= last_day && kind.reads == present.reads => newest,
            newest => self.begin_generation(kind, last_day.saturating_add(spare_days), newest)?,
        };
        self.add_file_to(kind, &generation.family, changes).map(|()| self.fit_caches())
    }

    fn generation_kind(&self) -> Family {
        kind_of(&self.generations.read().unwrap_or_else(PoisonError::into_inner))
    }

    fn begin_generation(
        &self,
        kind: Family,
        mut last_day: u64,
        previous: Option<Generation<'_>>,
    ) -> Result<Generation<'_>, StorageError> {
        if let Some(previous) = previous {
            // After a restart, only the days tell which generation is newer.
            last_day = last_day.max(previous.last_day.saturating_add(1));
            let runs = CLOSED_RUNS_MAX.to_string();
            let closed = [("level0_file_num_compaction_trigger", runs.as_str())];
            self.unless_failed(|db| db.set_options_cf(&previous.family, &closed))?;
        }
        let mark = if kind.reads == PARTITIONED.reads { PARTITIONED_MARK } else { "-" };
        let name = format!("{}{mark}{last_day}", kind.name);
        self.unless_failed(|db| db.create_cf(&name, &self.instance.family_options(kind, &self.caches)))?;
        self.generations.write().unwrap_or_else(PoisonError::into_inner).push((last_day, name.clone()));
        let generation = self.generation(last_day, &name)?;
        self.start_compaction(&generation.family).map(|()| generation)
    }

    /// Sets the memory for the filters and indexes of the generations, in bytes.
    pub(crate) fn set_key_memory(&self, bytes: usize) {
        self.key_memory.store(bytes, Ordering::Relaxed);
        self.fit_caches();
    }

    /// What the open files of the generations hold: whole filters, and the indexes of partitions.
    fn resident_key_bytes(&self) -> usize {
        usize::try_from(self.of_keys(ESTIMATE_TABLE_READERS_MEM).iter().sum::<u64>()).unwrap_or(usize::MAX)
    }

    /// Adjusts the caches for the memory of the open files.
    pub(crate) fn fit_caches(&self) {
        let (mut keys, mut tables) = (self.caches.keys.clone(), self.caches.tables.clone());
        keys.set_capacity(self.key_memory.load(Ordering::Relaxed).saturating_sub(self.resident_key_bytes()));
        // Each open file of another table pins a few kB, so thousands would leave no room for blocks.
        tables.set_capacity(self.instance.cache_bytes().saturating_add(self.caches.tables.get_pinned_usage()));
    }

    /// Merges the files of a large import. They do not overlap, so RocksDB may keep more of them than can stay open.
    pub(crate) fn merge_generations(&self) -> Result<(), StorageError> {
        if self.generation_kind().reads == PARTITIONED.reads {
            for Generation { family, .. } in self.generations()? {
                self.db.compact_range_cf(&family, None::<&[u8]>, None::<&[u8]>);
            }
        }
        for (_, family) in self.dated_families()? {
            self.db.compact_range_cf(&family, None::<&[u8]>, None::<&[u8]>);
        }
        Ok(())
    }

    /// Held while the keys of a running chain's generations change, or must not change.
    pub(crate) fn freeze_generations(&self) -> MutexGuard<'_, ()> {
        self.frozen.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Whether the files of this instance can have hard links in a directory.
    pub(crate) fn can_link_into(&self, directory: &Path) -> bool {
        let link = directory.join("link");
        std::fs::hard_link(self.path.join("CURRENT"), &link).and_then(|()| std::fs::remove_file(&link)).is_ok()
    }

    /// Deletes from a copy of the chain what [`Database::open_generations`] does not read.
    pub(crate) fn keep_only_generations(copy: &Path) -> Result<(), StorageError> {
        let database = Self::open_generations(copy)?;
        let live = database.db.live_files().map_err(|error| database.error(&error))?;
        drop(database);
        let live: BTreeSet<&str> = live.iter().map(|file| file.name.trim_start_matches('/')).collect();
        for (name, _) in files(copy)? {
            if is_write_ahead_log(&name) || (name.ends_with(".sst") && !live.contains(name.as_str())) {
                std::fs::remove_file(copy.join(name)).map_err(|error| disk_error(copy, &error))?;
            }
        }
        Ok(())
    }

    /// Drops the generations that ended before a day. Their files are deleted when the last reader is done.
    pub(crate) fn drop_generations_before(&self, today: u64) -> Result<(), StorageError> {
        let mut all = self.generations.write().unwrap_or_else(PoisonError::into_inner);
        let ended: Vec<_> = all.extract_if(.., |(last_day, _)| *last_day < today).collect();
        drop(all);
        ended.iter().try_for_each(|(_, name)| self.unless_failed(|db| db.drop_cf(name)))?;
        self.fit_caches();
        Ok(())
    }

    /// The sums of a RocksDB property over the generations, and over the families of dated keys.
    pub(super) fn of_keys(&self, property: &CStr) -> [u64; 2] {
        let of = |family: &Handle<'_>| self.db.property_int_value_cf(family, property).ok().flatten();
        let (undated, dated) = (self.generations().unwrap_or_default(), self.dated_families().unwrap_or_default());
        [
            undated.iter().filter_map(|each| of(&each.family)).sum(),
            dated.iter().filter_map(|(_, family)| of(family)).sum(),
        ]
    }
}

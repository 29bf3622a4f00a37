//! One RocksDB instance: typed reads and writes of its tables.
//!
//! - a write batch is written whole or not at all;
//! - once the disk refused a write nothing is written any more: the library aborts the process where it is asked to go
//!   on with a log that failed. Reading goes on;
//! - this file, `options.rs`, `lost_table.rs` and the snapshot in `state_view.rs` are the only ones that name the library.

mod dates;
mod floor;
mod generations;
mod lean;
mod merging;
mod opening;
#[cfg(test)]
mod tests;

pub(crate) use crate::engine::directory::{check_unlocked, create_directory, files, is_new, is_write_ahead_log};
use crate::engine::error::{CURE_RESYNC, StorageError, one_line};
use crate::engine::metadata::{self, Metadata};
use crate::engine::options::{Caches, Instance, Reads, WITHOUT_AGEING};
use crate::engine::sorted_run::Change;
use crate::engine::table::{DiskUsage, Expiry, Table, TableUsage};
use crate::engine::table_file;
use crate::engine::wal_check::LogsEnd;
pub(crate) use generations::Generation;
use rocksdb::checkpoint::Checkpoint;
use rocksdb::{
    BoundColumnFamily, DBPinnableSlice, DBWithThreadMode, Direction, ErrorKind, IngestExternalFileOptions,
    IteratorMode, MultiThreaded, ReadOptions, WriteBatch, WriteOptions,
};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicUsize;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError, RwLock};
use syndic_types::dated_keys::KeyDate;
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;

/// The mode in which column families can be created and dropped while others read.
pub(crate) type Db = DBWithThreadMode<MultiThreaded>;
/// A column family. It stays readable through its handle after it was dropped.
pub(crate) type Handle<'a> = Arc<BoundColumnFamily<'a>>;

/// Name and use of a table's column family.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Family {
    pub(crate) name: &'static str,
    pub(crate) reads: Reads,
    pub(crate) is_index: bool,
    pub(crate) expiry: Expiry,
}

impl Family {
    pub(crate) const fn of<T: Table>() -> Self {
        Self { name: T::NAME, reads: T::READS, is_index: T::IS_INDEX, expiry: T::EXPIRY }
    }

    /// A family that is no [`Table`].
    const fn plain(name: &'static str, reads: Reads) -> Self {
        Self { name, reads, is_index: false, expiry: Expiry::Never }
    }

    /// See [`WITHOUT_AGEING`]. The other families are far smaller, or their keys ascend, so that RocksDB only moves old files.
    pub(crate) const fn keeps_old_files(self) -> bool {
        self.is_index || matches!(self.reads, Reads::Misses | Reads::ManyMisses)
    }
}

/// An open instance.
pub(crate) struct Database {
    db: Db,
    path: PathBuf,
    instance: Instance,
    caches: Caches,
    /// The memory for the filters and indexes of the generations, in bytes.
    key_memory: AtomicUsize,
    /// See [`Database::freeze_generations`].
    frozen: Mutex<()>,
    families: Vec<Family>,
    /// The last day and the name of each [`Generation`], oldest first.
    generations: RwLock<Vec<(u64, String)>>,
    /// The name of each date's family of dated keys.
    dates: RwLock<BTreeMap<KeyDate, String>>,
    is_lean: bool,
    floor: floor::Floor,
    /// Why the first write failed.
    failed: OnceLock<StorageError>,
    /// The first checksum error since the instance was opened.
    damage: OnceLock<StorageError>,
    /// How the write-ahead logs ended that the start replayed.
    logs: LogsEnd,
    /// See [`Database::exclude_files`].
    adding: Mutex<()>,
}

/// The family that the library wants in every instance.
pub(crate) const DEFAULT_FAMILY: &str = "default";

/// When a write counts as done.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Durability {
    /// When the system has it: it survives the end of the process.
    Process,
    /// When the disk has it: it survives a power cut.
    Disk,
}

/// An entry as a scan finds it.
pub(crate) type RawEntry = (Box<[u8]>, Box<[u8]>);
/// An entry of a table, or why it can't be read.
pub(crate) type Entry<T> = Result<(<T as Table>::Key, <T as Table>::Value), StorageError>;

/// The part of a table to scan, in encoded keys: `from` inclusive, `to` exclusive.
#[derive(Debug, Clone, Default)]
pub(crate) struct KeyRange {
    pub(crate) from: Option<Vec<u8>>,
    pub(crate) to: Option<Vec<u8>>,
    /// Whether what is read will not be read again soon, and has no place in the read cache.
    pub(crate) is_read_once: bool,
}

impl KeyRange {
    /// All keys that begin with a prefix.
    pub(crate) fn prefix(prefix: &[u8]) -> Self {
        Self { from: Some(prefix.to_vec()), to: successor(prefix), is_read_once: false }
    }

    /// A scan with these options also finds keys of deleted ranges. In RocksDB 7, a scan that heeds them ends without an
    /// error where it cannot read the next file of a level (facebook/rocksdb#11782), even in a table without such ranges. In a
    /// table that deletes ranges, each key is therefore confirmed by a point lookup.
    pub(crate) fn read_options(&self) -> ReadOptions {
        let mut options = ReadOptions::default();
        options.set_ignore_range_deletions(true);
        options.fill_cache(!self.is_read_once);
        if let Some(from) = &self.from {
            options.set_iterate_lower_bound(from.clone());
        }
        if let Some(to) = &self.to {
            options.set_iterate_upper_bound(to.clone());
        }
        options
    }
}

/// An entry that a scan found, unless its range was deleted: see [`KeyRange::read_options`].
pub(crate) fn confirmed<T: Table, V>(
    entry: Result<RawEntry, rocksdb::Error>,
    get: impl FnOnce(&[u8]) -> Result<Option<V>, rocksdb::Error>,
) -> Option<Result<RawEntry, rocksdb::Error>> {
    match entry {
        Ok(entry) if T::DELETES_RANGES => get(&entry.0).map(|found| found.map(|_| entry)).transpose(),
        entry => Some(entry),
    }
}

/// The least key above all that begin with a prefix; `None` if there is none.
fn successor(prefix: &[u8]) -> Option<Vec<u8>> {
    let mut bytes = prefix.to_vec();
    while let Some(last) = bytes.pop() {
        if let Some(next) = last.checked_add(1) {
            bytes.push(next);
            return Some(bytes);
        }
    }
    None
}

/// The chain of an instance that belongs to none yet: no genesis hashes to zero.
pub(crate) const UNBOUND: ChainId = ChainId(Digest::ZERO);

impl Database {
    /// Notes format and chain, durably: from now on the instance is not new.
    pub(crate) fn finish_creation(&self, mut writes: Writes, chain: ChainId) -> Result<(), StorageError> {
        writes.put::<Metadata>(self, &metadata::FORMAT, &metadata::FORMAT_VALUE.to_vec())?;
        writes.put::<Metadata>(self, &metadata::CHAIN, &metadata::encode_chain(chain))?;
        self.write(writes, Durability::Disk)
    }

    pub(crate) fn path(&self) -> &Path {
        &self.path
    }

    pub(crate) fn damaged(&self, cause: impl Into<String>) -> StorageError {
        StorageError::Damaged { path: self.path.clone(), cause: cause.into(), cure: CURE_RESYNC }
    }

    pub(crate) fn library(&self) -> &Db {
        &self.db
    }

    pub(crate) fn error(&self, error: &rocksdb::Error) -> StorageError {
        let error = library_error(&self.path, error);
        self.note_damage(&error);
        error
    }

    pub(crate) fn note_damage(&self, error: &StorageError) {
        if matches!(error, StorageError::Damaged { .. }) {
            self.damage.get_or_init(|| error.clone());
        }
    }

    pub(crate) fn damage(&self) -> Option<&StorageError> {
        self.damage.get()
    }

    pub(crate) fn family<T: Table>(&self) -> Result<Handle<'_>, StorageError> {
        let missing = || StorageError::defect(format!("table {} is not open", T::NAME));
        self.db.cf_handle(T::NAME).ok_or_else(missing)
    }

    fn raw<T: Table>(&self, key: &T::Key) -> Result<Option<DBPinnableSlice<'_>>, StorageError> {
        let family = self.family::<T>()?;
        self.db.get_pinned_cf(&family, T::encode_key(key)).map_err(|error| self.error(&error))
    }

    pub(crate) fn get<T: Table>(&self, key: &T::Key) -> Result<Option<T::Value>, StorageError> {
        self.raw::<T>(key)?.map(|bytes| self.decode::<T>(&bytes)).transpose()
    }

    pub(crate) fn contains<T: Table>(&self, key: &T::Key) -> Result<bool, StorageError> {
        Ok(self.raw::<T>(key)?.is_some())
    }

    pub(crate) fn decode<T: Table>(&self, bytes: &[u8]) -> Result<T::Value, StorageError> {
        T::decode_value(bytes).map_err(|cause| self.damaged(format!("a value of table {}: {cause}", T::NAME)))
    }

    pub(crate) fn decode_key<T: Table>(&self, bytes: &[u8]) -> Result<T::Key, StorageError> {
        T::decode_key(bytes).ok_or_else(|| self.damaged(format!("a key of table {} is unreadable", T::NAME)))
    }

    /// Entries of a range, ascending or descending by their encoded keys.
    pub(crate) fn scan_raw<T: Table>(
        &self,
        range: &KeyRange,
        direction: Direction,
    ) -> Result<impl Iterator<Item = Result<RawEntry, StorageError>> + use<'_, T>, StorageError> {
        let mode = match direction {
            Direction::Forward => IteratorMode::Start,
            Direction::Reverse => IteratorMode::End,
        };
        let family = self.family::<T>()?;
        let entries = self.db.iterator_cf_opt(&family, range.read_options(), mode);
        let entries =
            entries.filter_map(move |entry| confirmed::<T, _>(entry, |key| self.db.get_pinned_cf(&family, key)));
        Ok(entries.map(|entry| entry.map_err(|error| self.error(&error))))
    }

    pub(crate) fn scan<T: Table>(
        &self,
        range: &KeyRange,
        direction: Direction,
    ) -> Result<impl Iterator<Item = Entry<T>> + use<'_, T>, StorageError> {
        let entries = self.scan_raw::<T>(range, direction)?;
        Ok(entries.map(|entry| {
            let (key, value) = entry?;
            Ok((self.decode_key::<T>(&key)?, self.decode::<T>(&value)?))
        }))
    }

    /// Reads every entry of every table, also of deleted ranges, past the read cache: so each piece of their files is
    /// compared with its checksum. Tells how many were read so far; gives their number.
    pub(crate) fn read_all(&self, mut tell: impl FnMut(u64)) -> Result<u64, StorageError> {
        let range = KeyRange { is_read_once: true, ..KeyRange::default() };
        let mut entries = 0u64;
        for Family { name, .. } in &self.families {
            let missing = || StorageError::defect(format!("table {name} is not open"));
            let family = self.db.cf_handle(name).ok_or_else(missing)?;
            for entry in self.db.iterator_cf_opt(&family, range.read_options(), IteratorMode::Start) {
                entry.map_err(|error| self.error(&error))?;
                entries = entries.saturating_add(1);
                tell(entries);
            }
        }
        Ok(entries)
    }

    /// Writes all or nothing.
    ///
    /// # Errors
    /// The disk refuses it, or refused an earlier write of this instance: then nothing is written until the instance
    /// is opened anew.
    pub(crate) fn write(&self, writes: Writes, durability: Durability) -> Result<(), StorageError> {
        let mut options = WriteOptions::default();
        options.set_sync(durability == Durability::Disk);
        self.unless_failed(|db| db.write_opt(writes.0, &options))
    }

    /// Puts changes into a table as a file of their own, ascending by key: durably, and past the log.
    pub(crate) fn add_file<T: Table>(&self, changes: &[Change<'_>]) -> Result<(), StorageError> {
        self.add_file_to(Family::of::<T>(), &self.family::<T>()?, changes)
    }

    fn add_file_to(&self, kind: Family, family: &Handle<'_>, changes: &[Change<'_>]) -> Result<(), StorageError> {
        if changes.is_empty() {
            return Ok(());
        }
        let path = self.path.join(kind.name).with_extension("new");
        // One that a crash left may be a table by now, under another name: it must not be written over.
        if let Err(error) = std::fs::remove_file(&path)
            && error.kind() != std::io::ErrorKind::NotFound
        {
            return Err(disk_error(&path, &error));
        }
        let options = self.instance.family_options(kind, &self.caches);
        table_file::write(&path, &options, changes).map_err(|error| self.error(&error))?;
        // If the disk fails just as the library enters the file in its list, it deletes the file, though the list may name it by
        // then; the one at this path stays, for the next start (`with_lost_table`).
        let mut moved = IngestExternalFileOptions::default();
        moved.set_move_files(true);
        // Before 7.10 the library can misorder level 0 if a file is ingested amid the writes of one memtable.
        let _alone = self.exclude_files();
        if self.has_unflushed(family) {
            self.unless_failed(|db| db.flush_cf(family))?;
        }
        self.unless_failed(|db| db.ingest_external_file_cf_opts(family, &moved, vec![path]))
    }

    /// Held while writing to a table that [`Database::add_file`] also fills, from another thread.
    pub(crate) fn exclude_files(&self) -> MutexGuard<'_, ()> {
        self.adding.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn has_unflushed(&self, family: &Handle<'_>) -> bool {
        let counts =
            [rocksdb::properties::NUM_ENTRIES_ACTIVE_MEM_TABLE, rocksdb::properties::NUM_ENTRIES_IMM_MEM_TABLES];
        counts.iter().any(|count| self.db.property_int_value_cf(family, *count).ok().flatten() != Some(0))
    }

    /// Lets compaction begin in a family that [keeps its old files](Family::keeps_old_files).
    fn start_compaction(&self, family: &Handle<'_>) -> Result<(), StorageError> {
        self.unless_failed(|db| db.set_options_cf(family, &WITHOUT_AGEING))
    }

    /// Makes durable what was written so far.
    pub(crate) fn sync(&self) -> Result<(), StorageError> {
        // The library's own call for this aborts where the log met an error that is not noted here yet; a write, also
        // an empty one, stands in its queue behind the one that failed, and is refused.
        self.write(Writes::default(), Durability::Disk)
    }

    /// Writes every table to its files, so that the next start has nothing to replay.
    pub(crate) fn flush_all(&self) -> Result<(), StorageError> {
        for family in &self.families {
            if let Some(handle) = self.db.cf_handle(family.name) {
                self.unless_failed(|db| db.flush_cf(&handle))?;
            }
        }
        self.sync()
    }

    /// Copies all that was written so far to a directory that does not exist; what is written meanwhile is copied as far as it
    /// came, as after a crash. On the same disk tables are linked: they never change.
    pub(crate) fn copy_to(&self, directory: &Path) -> Result<(), StorageError> {
        // A disk that refuses is found by this and noted: the library writes out what it copies, and would tell nobody else.
        self.flush_all()?;
        let copied = Checkpoint::new(&self.db).and_then(|checkpoint| checkpoint.create_checkpoint(directory));
        copied.map_err(|error| self.error(&error))
    }

    fn unless_failed(&self, act: impl FnOnce(&Db) -> Result<(), rocksdb::Error>) -> Result<(), StorageError> {
        if let Some(error) = self.failed.get() {
            return Err(error.clone());
        }
        act(&self.db).map_err(|error| self.failed.get_or_init(|| self.error(&error)).clone())
    }

    /// What the library holds in memory, by kind, in bytes.
    pub(crate) fn memory_usage(&self) -> [(&'static str, u64); 3] {
        let each = |family: &Family, property: &std::ffi::CStr| {
            let handle = self.db.cf_handle(family.name)?;
            self.db.property_int_value_cf(&handle, property).ok().flatten()
        };
        let sum = |property| {
            self.families
                .iter()
                .filter_map(|family| each(family, property))
                .chain(self.of_keys(property))
                .fold(0, u64::saturating_add)
        };
        let cache = self.caches.tables.get_usage() + self.caches.keys.get_usage();
        [
            ("memtables", sum(rocksdb::properties::CUR_SIZE_ALL_MEM_TABLES)),
            ("cache", cache as u64),
            ("tables", sum(rocksdb::properties::ESTIMATE_TABLE_READERS_MEM)),
        ]
    }

    pub(crate) fn disk_usage(&self) -> Result<DiskUsage, StorageError> {
        let mut usage = DiskUsage::of_files(&self.path)?;
        for Family { name, .. } in &self.families {
            let property = rocksdb::properties::TOTAL_SST_FILES_SIZE;
            let handle = self.db.cf_handle(name);
            let bytes = handle.and_then(|handle| self.db.property_int_value_cf(&handle, property).ok().flatten());
            usage.tables.push(TableUsage { name, bytes: bytes.unwrap_or(0) });
        }
        let [undated, dated] = self.of_keys(rocksdb::properties::TOTAL_SST_FILES_SIZE);
        usage.tables.push(TableUsage { name: generations::KIND.name, bytes: undated });
        usage.tables.push(TableUsage { name: dates::KIND.name, bytes: dated });
        Ok(usage)
    }
}

impl DiskUsage {
    /// What the vote journal of a data directory takes, also while its thread writes.
    ///
    /// # Errors
    /// There is none, or the disk fails.
    pub fn of_journal(data_directory: &Path) -> Result<Self, StorageError> {
        Self::of_files(&data_directory.join(Instance::Journal.directory_name()))
    }

    fn of_files(path: &Path) -> Result<Self, StorageError> {
        let mut usage = Self { total_bytes: 0, log_bytes: 0, tables: Vec::new() };
        for (name, bytes) in files(path)? {
            usage.total_bytes = usage.total_bytes.saturating_add(bytes);
            if is_write_ahead_log(&name) {
                usage.log_bytes = usage.log_bytes.saturating_add(bytes);
            }
        }
        Ok(usage)
    }
}

/// A write batch in the making.
#[derive(Default)]
pub(crate) struct Writes(WriteBatch);

impl Writes {
    pub(crate) fn put<T: Table>(
        &mut self,
        database: &Database,
        key: &T::Key,
        value: &T::Value,
    ) -> Result<(), StorageError> {
        self.0.put_cf(&database.family::<T>()?, T::encode_key(key), T::encode_value(value));
        Ok(())
    }

    /// The same with a key and a value that are encoded already.
    pub(crate) fn put_raw<T: Table>(
        &mut self,
        database: &Database,
        key: &[u8],
        value: &[u8],
    ) -> Result<(), StorageError> {
        self.0.put_cf(&database.family::<T>()?, key, value);
        Ok(())
    }

    pub(crate) fn delete<T: Table>(&mut self, database: &Database, key: &T::Key) -> Result<(), StorageError> {
        self.delete_raw::<T>(database, &T::encode_key(key))
    }

    pub(crate) fn delete_raw<T: Table>(&mut self, database: &Database, key: &[u8]) -> Result<(), StorageError> {
        self.0.delete_cf(&database.family::<T>()?, key);
        Ok(())
    }

    /// Deletes the encoded keys from one (inclusive) to another (exclusive).
    pub(crate) fn delete_range<T: Table>(
        &mut self,
        database: &Database,
        from: &[u8],
        to: &[u8],
    ) -> Result<(), StorageError> {
        const { assert!(T::DELETES_RANGES) };
        self.0.delete_range_cf(&database.family::<T>()?, from, to);
        Ok(())
    }

    /// How many bytes it has grown to.
    pub(crate) fn bytes(&self) -> usize {
        self.0.size_in_bytes()
    }
}

pub(crate) fn disk_error(path: &Path, error: &std::io::Error) -> StorageError {
    StorageError::Disk { path: path.to_owned(), cause: error.to_string() }
}

pub(crate) fn library_error(path: &Path, error: &rocksdb::Error) -> StorageError {
    let cause = one_line(error.as_ref());
    match error.kind() {
        ErrorKind::Corruption => StorageError::Damaged { path: path.to_owned(), cause, cure: CURE_RESYNC },
        ErrorKind::InvalidArgument | ErrorKind::NotSupported | ErrorKind::ColumnFamilyDropped => {
            StorageError::defect(cause)
        }
        ErrorKind::NotFound
        | ErrorKind::IOError
        | ErrorKind::MergeInProgress
        | ErrorKind::Incomplete
        | ErrorKind::ShutdownInProgress
        | ErrorKind::TimedOut
        | ErrorKind::Aborted
        | ErrorKind::Busy
        | ErrorKind::Expired
        | ErrorKind::TryAgain
        | ErrorKind::CompactionTooLarge
        | ErrorKind::Unknown => StorageError::Disk { path: path.to_owned(), cause },
    }
}

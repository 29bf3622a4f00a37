//! Opening a RocksDB instance.
//!
//! - a directory with unexpected content is reported, never replaced, repaired or emptied (but see `lost_table.rs`);
//! - the conditions on which RocksDB aborts the process are checked before it sees the directory: a full disk, stray files
//!   and duplicated write-ahead logs;
//! - writes that are lost with a damaged write-ahead log are reported, with the place of the damage.

use super::floor::Floor;
use super::lean;
use super::{DEFAULT_FAMILY, Database, Db, Durability, Family, UNBOUND, Writes, dates, generations, library_error};
use crate::engine::directory::{check_room, create_directory, is_new};
use crate::engine::error::{CURE_RESYNC, StorageError, one_line};
use crate::engine::lost_table::with_lost_table;
use crate::engine::metadata::{self, Metadata};
use crate::engine::options::{Caches, Instance, KEY_CACHE_BYTES, Reads, SNAPSHOT_FILES_MAX, enlarge_thread_pools};
use crate::engine::table::Table;
use crate::engine::wal_check::{LogsEnd, check_logs};
use rocksdb::ColumnFamilyDescriptor;
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::{Mutex, OnceLock, RwLock};
use syndic_types::dated_keys::KeyDate;
use syndic_types::genesis::ChainId;

/// What the column families that not every chain has say about it, and the floor that its families share.
#[derive(Default)]
struct Optional {
    generations: Vec<(u64, String)>,
    dates: BTreeMap<KeyDate, String>,
    is_lean: bool,
    floor: Floor,
}

impl Database {
    /// Opens an instance below the data directory. The second value tells whether it is new, or its creation was
    /// interrupted: then the caller fills it and ends with [`Database::finish_creation`].
    pub(crate) fn open(
        path: &Path,
        instance: Instance,
        tables: &[Family],
        chain: ChainId,
    ) -> Result<(Self, bool), StorageError> {
        let is_new = is_new(path)?;
        let (optional, logs) = if is_new {
            create_directory(path)?;
            (Optional::default(), LogsEnd::Whole)
        } else {
            (check_families(path, instance, tables)?, check_logs(path)?)
        };
        check_room(path)?;
        enlarge_thread_pools();
        let (caches, families) = (instance.caches(path)?, with_metadata(tables));
        let open = || {
            Db::open_cf_descriptors(
                &instance.database_options(is_new),
                path,
                descriptors(instance, &families, &optional, &caches),
            )
        };
        let db = open()
            .or_else(|error| with_lost_table(path, &error, open).ok_or(error))
            .map_err(|error| with_log(open_error(path, &error), &logs))?;
        if let LogsEnd::Damaged { file, cause } = &logs {
            tracing::warn!("{}: {cause}: {}", file.display(), lost_with_log(instance));
        }
        let database = Self::with(db, path, instance, caches, families, optional, logs);
        let is_new = match database.stored_chain()? {
            None => true,
            Some(found) if found == chain => false,
            // A vote journal is made before its chain is founded; the first chain it meets is its chain for ever.
            Some(UNBOUND) => {
                let mut writes = Writes::default();
                writes.put::<Metadata>(&database, &metadata::CHAIN, &metadata::encode_chain(chain))?;
                database.write(writes, Durability::Disk)?;
                false
            }
            Some(found) => return Err(StorageError::WrongChain { path: path.to_owned(), found, expected: chain }),
        };
        let indexes = database.families.iter().filter(|family| family.keeps_old_files());
        let indexes = indexes.filter_map(|family| database.db.cf_handle(family.name));
        let generations = database.generations()?.into_iter().map(|generation| generation.family);
        let dated = database.dated_families()?.into_iter().map(|(_, family)| family);
        indexes.chain(generations).chain(dated).try_for_each(|family| database.start_compaction(&family))?;
        Ok((database, is_new))
    }

    /// Opens an instance that no process writes to, without changing any of its files. Gives `None` where
    /// [`Database::open`] would find a new one. A damaged write-ahead log is an error.
    pub(crate) fn open_read_only(
        path: &Path,
        instance: Instance,
        tables: &[Family],
        chain: ChainId,
    ) -> Result<Option<Self>, StorageError> {
        if is_new(path)? {
            return Ok(None);
        }
        let optional = check_families(path, instance, tables)?;
        let logs = check_logs(path)?;
        if let LogsEnd::Damaged { file, cause } = logs {
            return Err(StorageError::Damaged { path: file, cause, cure: CURE_RESYNC });
        }
        let (caches, families) = (instance.caches(path)?, with_metadata(tables));
        let options = instance.database_options(false);
        let db = Db::open_cf_descriptors_read_only(
            &options,
            path,
            descriptors(instance, &families, &optional, &caches),
            false,
        )
        .map_err(|error| open_error(path, &error))?;
        let database = Self::with(db, path, instance, caches, families, optional, logs);
        match database.stored_chain()? {
            None => Ok(None),
            Some(found) if found == chain => Ok(Some(database)),
            Some(found) => Err(StorageError::WrongChain { path: path.to_owned(), found, expected: chain }),
        }
    }

    /// Opens only the used keys of a copy of the chain, read-only and for scans: without filters, and with a small cache
    /// and few open files.
    pub(crate) fn open_generations(path: &Path) -> Result<Self, StorageError> {
        let instance = Instance::Search;
        let (mut options, caches) = (instance.database_options(false), instance.caches(path)?);
        options.set_max_open_files(SNAPSHOT_FILES_MAX as i32);
        let found = Db::list_cf(&options, path).map_err(|error| open_error(path, &error))?;
        let (generations, dates) = (generations::among(&found), dates::among(&found));
        let kind = Family::plain(DEFAULT_FAMILY, Reads::Ranges);
        let names =
            generations.iter().map(|(_, name)| name).chain(dates.values()).map(String::as_str).chain([DEFAULT_FAMILY]);
        let families = names.map(|name| ColumnFamilyDescriptor::new(name, instance.family_options(kind, &caches)));
        let db = Db::open_cf_descriptors_read_only(&options, path, families, false)
            .map_err(|error| open_error(path, &error))?;
        Ok(Self::with(
            db,
            path,
            instance,
            caches,
            Vec::new(),
            Optional { generations, dates, ..Optional::default() },
            LogsEnd::Whole,
        ))
    }

    /// Opens only some tables of a copy of the chain, read-only and with few open files.
    pub(crate) fn open_tables(path: &Path, tables: &[Family]) -> Result<Self, StorageError> {
        let (instance, families, optional) = (Instance::Journal, with_metadata(tables), Optional::default());
        let (options, caches) = (instance.database_options(false), instance.caches(path)?);
        let descriptors = descriptors(instance, &families, &optional, &caches);
        let db = Db::open_cf_descriptors_read_only(&options, path, descriptors, false)
            .map_err(|error| open_error(path, &error))?;
        Ok(Self::with(db, path, instance, caches, families, optional, LogsEnd::Whole))
    }

    fn with(
        db: Db,
        path: &Path,
        instance: Instance,
        caches: Caches,
        families: Vec<Family>,
        Optional { generations, dates, is_lean, floor }: Optional,
        logs: LogsEnd,
    ) -> Self {
        let (failed, adding, generations) = (OnceLock::new(), Mutex::new(()), RwLock::new(generations));
        Self {
            db,
            path: path.to_owned(),
            instance,
            caches,
            key_memory: KEY_CACHE_BYTES.into(),
            frozen: Mutex::new(()),
            families,
            generations,
            dates: RwLock::new(dates),
            is_lean,
            floor,
            failed,
            damage: OnceLock::new(),
            logs,
            adding,
        }
    }

    /// Whether an instance exists and is lean, without opening it.
    pub(crate) fn is_lean_at(path: &Path, instance: Instance, tables: &[Family]) -> Result<bool, StorageError> {
        Ok(!is_new(path)? && check_families(path, instance, tables)?.is_lean)
    }

    /// The chain that the instance belongs to; `None` if its creation is unfinished. Another data format is an error.
    fn stored_chain(&self) -> Result<Option<ChainId>, StorageError> {
        let Some(format) = self.get::<Metadata>(&metadata::FORMAT)? else { return Ok(None) };
        if format != metadata::FORMAT_VALUE {
            let found = String::from_utf8_lossy(&format).into_owned();
            return Err(StorageError::WrongFormat { path: self.path.clone(), found, known: metadata::FORMAT_TEXT });
        }
        let chain = self.get::<Metadata>(&metadata::CHAIN)?.and_then(metadata::decode_chain);
        chain.map(Some).ok_or_else(|| self.damaged("the chain id record is missing or unreadable"))
    }

    /// What the start finds wrong with the tables, with the damaged log that is why, if there is one.
    pub(crate) fn with_log(&self, error: StorageError) -> StorageError {
        with_log(error, &self.logs)
    }
}

fn with_metadata(tables: &[Family]) -> Vec<Family> {
    let mut families = vec![Family::of::<Metadata>()];
    families.extend_from_slice(tables);
    families
}

fn descriptors(
    instance: Instance,
    families: &[Family],
    Optional { generations, dates, is_lean, floor }: &Optional,
    caches: &Caches,
) -> Vec<ColumnFamilyDescriptor> {
    let default = Family::plain(DEFAULT_FAMILY, Reads::Ranges);
    let missing = families.iter().all(|family| family.name != DEFAULT_FAMILY).then_some(&default);
    let all = families.iter().chain(missing).map(|family| (family.name, *family));
    let all = all.chain(generations.iter().map(|(_, name)| (name.as_str(), generations::kind_of(generations))));
    let all = all.chain(dates.values().map(|name| (name.as_str(), dates::KIND)));
    let all = all.chain(is_lean.then_some((lean::MARKER.name, lean::MARKER)));
    let descriptor = |(name, kind): (&str, Family)| {
        let mut options = instance.family_options(kind, caches);
        if generations.iter().rev().skip(1).any(|(_, closed)| closed == name) {
            options.set_level_zero_file_num_compaction_trigger(generations::CLOSED_RUNS_MAX);
        }
        floor.apply(kind, *is_lean, &mut options);
        ColumnFamilyDescriptor::new(name, options)
    };
    all.map(descriptor).collect()
}

fn open_error(path: &Path, error: &rocksdb::Error) -> StorageError {
    let text = one_line(error.as_ref());
    if text.contains("lock file") || text.contains("lock hold by") {
        return StorageError::Locked { path: path.to_owned() };
    }
    let a_file_is_missing = text.contains("No such file");
    match library_error(path, error) {
        StorageError::Disk { path, cause } if a_file_is_missing => {
            StorageError::Damaged { path, cause, cure: CURE_RESYNC }
        }
        StorageError::Defect { what } => {
            StorageError::Damaged { path: path.to_owned(), cause: what, cure: CURE_RESYNC }
        }
        other => other,
    }
}

/// The library, or the root of the state, shows that tables are ahead of a damaged log, and neither names the log.
fn with_log(error: StorageError, logs: &LogsEnd) -> StorageError {
    match (error, logs) {
        (StorageError::Damaged { path: _, cause, cure }, LogsEnd::Damaged { file, cause: of_log }) => {
            StorageError::Damaged { path: file.clone(), cause: format!("{of_log} ({cause})"), cure }
        }
        (error, _) => error,
    }
}

/// What becomes of the writes behind a damaged part of a log.
const fn lost_with_log(instance: Instance) -> &'static str {
    match instance {
        Instance::Search => "the next search indexes the lost blocks again",
        Instance::Chain => {
            "the blocks after that point are lost on this node, which will fetch and re-execute them if the remaining \
             data is consistent; check the disk unless there was a power failure"
        }
        Instance::Batches => {
            "the batches after that point are lost on this node, which will fetch those that a block lists; check the \
             disk unless there was a power failure"
        }
        Instance::Journal => "the journal must not be used for voting",
    }
}

/// Refuses a directory that holds the tables of another instance, before anything is opened for writing.
fn check_families(path: &Path, instance: Instance, tables: &[Family]) -> Result<Optional, StorageError> {
    let found = Db::list_cf(&instance.database_options(false), path).map_err(|error| open_error(path, &error))?;
    let generations = if instance == Instance::Chain { generations::among(&found) } else { Vec::new() };
    let dates = if instance == Instance::Chain { dates::among(&found) } else { BTreeMap::new() };
    let is_marker = |name: &String| instance == Instance::Chain && name == lean::MARKER.name;
    let is_known = |name: &String| {
        name == DEFAULT_FAMILY
            || name == Metadata::NAME
            || is_marker(name)
            || tables.iter().any(|family| family.name == name)
            || generations.iter().any(|(_, own)| own == name)
            || dates.values().any(|own| own == name)
    };
    match found.iter().find(|name| !is_known(name)) {
        None => Ok(Optional { generations, dates, is_lean: found.iter().any(is_marker), floor: Floor::default() }),
        Some(foreign) => Err(StorageError::Damaged {
            path: path.to_owned(),
            cause: format!("it contains the table {foreign}, which belongs to a different store"),
            cure: "move the chain, batches and journal directories back to their original places",
        }),
    }
}

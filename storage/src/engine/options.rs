//! How the RocksDB instances are set up. Every constant stands beside its reason; the recovery modes are
//! argued in `docs/decisions/0001-rocksdb-recovery-modes.md`.
//!
//! - nothing is repaired and nothing is created unless the caller says that the instance is new;
//! - memory, open files, write-ahead logs and the library's own log files are bounded for each instance.

use crate::engine::database::Family;
use crate::engine::error::StorageError;
use crate::engine::scale;
use rocksdb::{
    BlockBasedIndexType, BlockBasedOptions, Cache, DBCompactionStyle, DBCompressionType, DBRecoveryMode, Env, LogLevel,
    Options,
};
use rustix::process::{Resource, getrlimit};
use std::hash::{BuildHasher, RandomState};
use std::path::Path;
use std::sync::Once;

/// Which instance.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Instance {
    /// Blocks, receipts, state, indexes.
    Chain,
    /// Batches.
    Batches,
    /// The vote journal.
    Journal,
    /// The search index, which can be rebuilt from the chain.
    Search,
}

/// The read caches of an instance.
pub(crate) struct Caches {
    /// For all column families but those with [`Reads::ManyMisses`].
    pub(crate) tables: Cache,
    pub(crate) keys: Cache,
}

/// What a column family is read like.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Reads {
    /// By single keys, often ones that are not there: a bloom filter pays.
    Points,
    /// The same, but seldom: the state tree has nearly all of it too.
    Seldom,
    /// By a key that is not there, for every payment: the filters stay in memory.
    Misses,
    /// The same with too many keys for that: the filters are partitioned, and read through a cache.
    ManyMisses,
    /// By ranges: a filter would only cost memory.
    Ranges,
}

/// Replaying a write-ahead log ends at its first bad record, and the instance is whole as of then. For the chain
/// and the batches that is a point from which everything can be had again; for the journal it would hide damage,
/// so its logs are checked before (`log_check.rs`) and its groups are numbered.
const RECOVERY_MODE: DBRecoveryMode = DBRecoveryMode::PointInTime;

/// Read cache of the chain instance, in bytes, for indexes, filters and blocks together: what the API reads
/// repeatedly. The state tree has a cache of its own, and the system's cache is behind it.
const CHAIN_CACHE_BYTES: usize = 16 * 1024 * 1024;
/// The default memory for the filters and indexes of used keys, in bytes.
pub(crate) const KEY_CACHE_BYTES: usize = 256 * 1024 * 1024;
/// Read cache of the batches: bodies are read once, so this holds little but indexes.
const BATCHES_CACHE_BYTES: usize = 4 * 1024 * 1024;
/// The journal is read once, at the start.
const JOURNAL_CACHE_BYTES: usize = 1024 * 1024;

/// All memtables of the chain together; a block of 1,000 transfers writes about 1 MB. Larger ones are slower to write to.
const CHAIN_MEMTABLES_BYTES: usize = 16 * 1024 * 1024;
/// Sixty of the largest batches.
const BATCHES_MEMTABLES_BYTES: usize = 16 * 1024 * 1024;
/// Votes are small; what is not flushed is replayed at the start.
const JOURNAL_MEMTABLES_BYTES: usize = 8 * 1024 * 1024;

/// Write-ahead logs together, beyond which the families that pin the oldest are flushed: so a family that is
/// touched once a month pins no more than this (about 5 s of replay at the start).
const CHAIN_LOGS_BYTES: u64 = 256 * 1024 * 1024;
/// The same for batches.
const BATCHES_LOGS_BYTES: u64 = 192 * 1024 * 1024;
/// The same for the journal.
const JOURNAL_LOGS_BYTES: u64 = 32 * 1024 * 1024;

/// What the write-ahead logs of all instances together can take, in bytes.
pub const LOGS_BYTES_MAX: u64 = CHAIN_LOGS_BYTES + BATCHES_LOGS_BYTES + JOURNAL_LOGS_BYTES;

/// Open table files of the chain: with 64 MiB a file, 16 GiB are open at once; the others are opened when read.
const CHAIN_FILES_MAX: i32 = 256;
/// The same if the process may open [`OPEN_FILES_WANTED`]. Every file of used keys must stay open, because lookups hit all
/// of them evenly, and RocksDB reads a file's whole filter when it opens the file, even a partitioned one.
const CHAIN_FILES_WANTED: i32 = 4096;
/// With this open file limit, the stores keep more files open than [`OPEN_FILES_MAX`] counts. Internal to Syndic's crates.
pub const OPEN_FILES_WANTED: u64 = 4 * CHAIN_FILES_WANTED as u64;
/// The same as [`CHAIN_FILES_MAX`] for batches, which are read by time and seldom when old.
const BATCHES_FILES_MAX: i32 = 96;
/// The same as [`CHAIN_FILES_WANTED`] for the batches and for the search index, whose lookups hit all files of an index evenly.
const INDEX_FILES_WANTED: i32 = 1024;
/// The same as [`CHAIN_FILES_MAX`] for the journal.
const JOURNAL_FILES_MAX: i32 = 32;
/// The open files of a snapshot that serves linked keys. Internal to Syndic's crates.
pub const SNAPSHOT_FILES_MAX: u64 = JOURNAL_FILES_MAX as u64;
/// The segments of the state tree's pages.
const TREE_FILES_MAX: i32 = 96;

/// The files that all instances together can have open: tables, and for each instance the write-ahead log,
/// manifest, log, lock and directory, with room for those being replaced. The node adds its own.
pub const OPEN_FILES_MAX: u64 =
    (CHAIN_FILES_MAX + BATCHES_FILES_MAX + JOURNAL_FILES_MAX + TREE_FILES_MAX) as u64 + 4 * 16;

/// The library's own log: this many files of this size for each instance.
const LIBRARY_LOG_FILES_MAX: usize = 4;
const LIBRARY_LOG_BYTES_MAX: usize = 4 * 1024 * 1024;
/// The manifest is rolled over at this size. It begins with about 100 bytes for each table file, and one that begins above the
/// limit would be rewritten at every flush.
const MANIFEST_BYTES_MAX: usize = 256 * 1024 * 1024;
/// The same for the journal, which has few files and may have a small disk.
const JOURNAL_MANIFEST_BYTES_MAX: usize = 16 * 1024 * 1024;
/// Concurrent background jobs of an instance: one flush and one compaction.
const BACKGROUND_JOBS_MAX: i32 = 2;
/// The chain and the search index have up to three compactions, so that a long one of a deep level does not stall their writes.
const CHAIN_JOBS_MAX: i32 = 4;
/// The size of each of the process's two thread pools, for flushes and for compactions: enough for every [`Instance`] at once.
const POOL_THREADS: i32 = 8;
/// Bits of bloom filter for each key: about 1 in 100 lookups of an absent key reads a block for nothing.
const FILTER_BITS_PER_KEY: f64 = 10.0;
/// The same for used keys, which are looked for in a dozen files: about 1 in 1,000 for each file.
const MISSES_BITS_PER_KEY: f64 = 16.0;
/// The format of table files. RocksDB 9 defaults to 6, which a build with RocksDB 7 cannot read.
const TABLE_FORMAT: i32 = 5;
/// Size of a block of a table file. Values are about 100 bytes.
const BLOCK_BYTES: usize = 8 * 1024;
/// RocksDB's defaults for the steps in which a memtable grows, and for the base level.
const ARENA_BLOCK_BYTES: u64 = 1024 * 1024;
const BASE_LEVEL_BYTES: u64 = 256 * 1024 * 1024;
/// The size of a table file, unless one of the following applies.
pub(super) const FILE_BYTES: u64 = 256 * 1024 * 1024;
/// RocksDB's default for the input of one compaction. It also bounds what pruning's tombstones drag along.
const COMPACTION_BYTES_MAX: u64 = 1600 * 1024 * 1024;
/// The size of a file of used keys with partitioned filters: 3,000 open files hold 25 TB. Writing one keeps its filter of 80 MB in memory.
const MANY_MISSES_FILE_BYTES: u64 = 8 * 1024 * 1024 * 1024;
/// So many new files of a table are merged into its base level at once. Their keys lie scattered, so each time that whole level
/// is written again; a scan looks into each.
const CHAIN_NEW_FILES_MAX: i32 = 12;
/// The same for the state. With a million accounts, writing it again after twelve took a twentieth of a node's time.
const SELDOM_NEW_FILES_MAX: i32 = 24;
/// The base level of an index is about as large as the new files that are merged into it. With RocksDB's default of 256 MiB, the
/// histories of the first 20 million payments would be one level, and each entry would be rewritten 28 times instead of 7.
const INDEX_BASE_LEVEL_BYTES: u64 = 16 * 1024 * 1024;
/// Each level of an index is so many times the one above it, so that RocksDB's seven levels hold 16 TiB. Beyond that only the last
/// one grows, and write amplification with it. Earlier releases could not open a store with more levels.
const INDEX_LEVEL_FACTOR: u64 = 16;
/// The size of an index's files in its first two levels. It then doubles with each level, so that 16 TiB are 32,000 files.
const INDEX_FILE_BYTES: u64 = 32 * 1024 * 1024;
/// Room for a file of the last level but one, and for the files below it.
const INDEX_COMPACTION_BYTES_MAX: u64 = 32 * INDEX_FILE_BYTES * INDEX_LEVEL_FACTOR;
/// Table files are written back in steps of this size, so that the disk never gets a burst that delays a vote.
const BYTES_PER_SYNC: u64 = 1024 * 1024;

/// All instances of a process share RocksDB's thread pools, which by default have one thread each. A long compaction of the
/// chain would then stall the writes of the batches and the vote journal.
pub(crate) fn enlarge_thread_pools() {
    static ENLARGED: Once = Once::new();
    ENLARGED.call_once(|| match Env::new() {
        // This is a handle to the default environment, which outlives it.
        Ok(mut environment) => {
            environment.set_low_priority_background_threads(POOL_THREADS);
            environment.set_high_priority_background_threads(POOL_THREADS);
        }
        Err(error) => tracing::warn!("the stores share one compaction thread: {error}"),
    });
}

/// A size less up to a quarter, at random. All nodes store the same bytes, so with equal write buffers they would all flush at the
/// same moment, and no quorum could go on at full speed.
fn with_jitter(bytes: usize) -> usize {
    bytes - RandomState::new().hash_one(bytes) as usize % (bytes / 4).max(1)
}

impl Instance {
    /// The directory of the instance below the data directory.
    pub(crate) const fn directory_name(self) -> &'static str {
        match self {
            Self::Chain => "chain",
            Self::Batches => "batches",
            Self::Journal => "journal",
            Self::Search => "search",
        }
    }

    pub(crate) fn cache_bytes(self) -> usize {
        let bytes = match self {
            Self::Chain => CHAIN_CACHE_BYTES,
            Self::Batches => BATCHES_CACHE_BYTES,
            Self::Journal | Self::Search => JOURNAL_CACHE_BYTES,
        };
        scale::capacity(bytes as u64) as usize
    }

    fn memtables_bytes(self) -> usize {
        let bytes = match self {
            Self::Chain => CHAIN_MEMTABLES_BYTES,
            Self::Batches | Self::Search => BATCHES_MEMTABLES_BYTES,
            Self::Journal => JOURNAL_MEMTABLES_BYTES,
        };
        scale::buffer(bytes as u64) as usize
    }

    const fn logs_bytes(self) -> u64 {
        match self {
            Self::Chain => CHAIN_LOGS_BYTES,
            Self::Batches => BATCHES_LOGS_BYTES,
            Self::Journal | Self::Search => JOURNAL_LOGS_BYTES,
        }
    }

    fn files_max(self) -> i32 {
        let has_room = getrlimit(Resource::Nofile).current.is_none_or(|limit| limit >= OPEN_FILES_WANTED);
        match self {
            Self::Chain if has_room => CHAIN_FILES_WANTED,
            Self::Batches | Self::Search if has_room => INDEX_FILES_WANTED,
            Self::Chain => CHAIN_FILES_MAX,
            Self::Batches => BATCHES_FILES_MAX,
            Self::Journal | Self::Search => JOURNAL_FILES_MAX,
        }
    }

    /// The table cache divides the open files evenly among its shards, and a full shard closes files even if others are
    /// empty. RocksDB's default of 64 shards would leave each with one to four files.
    const fn table_cache_shard_bits(self) -> i32 {
        match self {
            // Many threads read it at once.
            Self::Chain => 2,
            Self::Batches | Self::Journal | Self::Search => 0,
        }
    }

    /// Options of the whole instance.
    pub(crate) fn database_options(self, is_new: bool) -> Options {
        let mut options = Options::default();
        options.create_if_missing(is_new);
        options.create_missing_column_families(is_new);
        options.set_paranoid_checks(true);
        options.set_wal_recovery_mode(RECOVERY_MODE);
        options.set_db_write_buffer_size(with_jitter(self.memtables_bytes()));
        options.set_max_total_wal_size(self.logs_bytes());
        options.set_max_open_files(self.files_max());
        options.set_table_cache_num_shard_bits(self.table_cache_shard_bits());
        options.set_keep_log_file_num(LIBRARY_LOG_FILES_MAX);
        options.set_max_log_file_size(LIBRARY_LOG_BYTES_MAX);
        options.set_max_manifest_file_size(if self == Self::Journal {
            JOURNAL_MANIFEST_BYTES_MAX
        } else {
            scale::with_files(MANIFEST_BYTES_MAX as u64) as usize
        });
        options.set_max_background_jobs(if matches!(self, Self::Chain | Self::Search) {
            CHAIN_JOBS_MAX
        } else {
            BACKGROUND_JOBS_MAX
        });
        options.set_bytes_per_sync(BYTES_PER_SYNC);
        // The library's own log lies on the same disk, and the library aborts the process when it goes on with a log
        // file of which a write failed: beyond what it says while it opens it only says what is fatal. What fails
        // comes back as an error, and this program says it.
        options.set_log_level(LogLevel::Fatal);
        // Statistics for the library's authors only; they would fill its log.
        options.set_stats_dump_period_sec(0);
        options
    }

    /// The read caches of the instance.
    pub(crate) fn caches(self, path: &Path) -> Result<Caches, StorageError> {
        let cache = |bytes| {
            Cache::new_lru_cache(bytes)
                .map_err(|error| StorageError::Disk { path: path.to_owned(), cause: error.to_string() })
        };
        Ok(Caches { tables: cache(self.cache_bytes())?, keys: cache(KEY_CACHE_BYTES)? })
    }

    /// Options of one column family.
    pub(crate) fn family_options(self, family: Family, caches: &Caches) -> Options {
        let Family { reads, is_index, .. } = family;
        let has_keys = matches!(reads, Reads::Misses | Reads::ManyMisses);
        let mut tables = BlockBasedOptions::default();
        tables.set_block_cache(if reads == Reads::ManyMisses { &caches.keys } else { &caches.tables });
        tables.set_block_size(BLOCK_BYTES);
        tables.set_format_version(TABLE_FORMAT);
        // Partitions are always in the cache. A whole filter of used keys stays with its open file instead, because one that
        // was evicted would be read again for a single lookup.
        tables.set_cache_index_and_filter_blocks(!has_keys);
        // In pieces: the filter of a large file is more than a shard of the cache holds, and would be read whole for each key.
        tables.set_index_type(BlockBasedIndexType::TwoLevelIndexSearch);
        tables.set_pin_top_level_index_and_filter(true);
        if reads != Reads::Ranges {
            tables.set_bloom_filter(if has_keys { MISSES_BITS_PER_KEY } else { FILTER_BITS_PER_KEY }, false);
            tables.set_partition_filters(reads != Reads::Misses);
        }
        let mut options = Options::default();
        if self == Self::Chain || is_index {
            options.set_level_zero_file_num_compaction_trigger(CHAIN_NEW_FILES_MAX);
        }
        if reads == Reads::Seldom {
            options.set_level_zero_file_num_compaction_trigger(SELDOM_NEW_FILES_MAX);
            // As far above it as the library's own bounds are above the other.
            options.set_level_zero_slowdown_writes_trigger(SELDOM_NEW_FILES_MAX + 8);
            options.set_level_zero_stop_writes_trigger(SELDOM_NEW_FILES_MAX + 24);
        }
        options.set_block_based_table_factory(&tables);
        options.set_compression_type(DBCompressionType::Lz4);
        options.set_level_compaction_dynamic_level_bytes(true);
        options.set_arena_block_size(scale::buffer(ARENA_BLOCK_BYTES) as usize);
        options.set_max_bytes_for_level_base(scale::capacity(BASE_LEVEL_BYTES));
        options.set_target_file_size_base(scale::buffer(FILE_BYTES));
        options.set_max_compaction_bytes(scale::buffer(COMPACTION_BYTES_MAX));
        if is_index {
            options.set_max_bytes_for_level_base(scale::capacity(INDEX_BASE_LEVEL_BYTES));
            options.set_max_bytes_for_level_multiplier(INDEX_LEVEL_FACTOR as f64);
            options.set_target_file_size_base(scale::buffer(INDEX_FILE_BYTES));
            options.set_target_file_size_multiplier(2);
            options.set_max_compaction_bytes(scale::buffer(INDEX_COMPACTION_BYTES_MAX));
        }
        if has_keys {
            // Used keys are mostly digests, which do not compress. Each write touches the whole key range, so leveled compaction
            // would rewrite them more often than this does.
            options.set_compression_type(DBCompressionType::None);
            // With this style, ingestion relies on overlapping key ranges: see `used_keys::write`.
            options.set_compaction_style(DBCompactionStyle::Universal);
            // Zero is RocksDB's default, which follows the size of the files.
            options.set_max_compaction_bytes(0);
        }
        if reads == Reads::ManyMisses {
            options.set_target_file_size_base(scale::buffer(MANY_MISSES_FILE_BYTES));
        }
        options.set_disable_auto_compactions(family.keeps_old_files());
        options
    }
}

/// By default, RocksDB rewrites files once they are 30 days old, which costs more with every month. The bindings can change that
/// only in an open family, so one that [keeps its old files](Family::keeps_old_files) is opened without compaction, and then gets
/// these options.
pub(crate) const WITHOUT_AGEING: [(&str, &str); 3] =
    [("ttl", "0"), ("periodic_compaction_seconds", "0"), ("disable_auto_compactions", "false")];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::database::{Database, Durability, Family, UNBOUND, Writes};
    use crate::engine::metadata::{self, Metadata};
    use crate::tables::batch_bodies::BatchBodies;

    #[test]
    fn a_table_that_is_written_once_does_not_keep_the_logs_of_the_others() {
        const VALUE_BYTES: usize = 1024 * 1024;
        let directory = tempfile::tempdir().unwrap();
        let open =
            || Database::open(directory.path(), Instance::Chain, &[Family::of::<BatchBodies>()], UNBOUND).unwrap();
        let (database, is_new) = open();
        assert!(is_new);
        // The notes of the instance: for them alone its first log is needed.
        database.finish_creation(Writes::default(), UNBOUND).unwrap();
        let (value, mut written) = (vec![7u8; VALUE_BYTES], 0u64);
        while written <= CHAIN_LOGS_BYTES / 4 * 5 {
            let mut writes = Writes::default();
            writes.put_raw::<BatchBodies>(&database, &written.to_be_bytes(), &value).unwrap();
            database.write(writes, Durability::Process).unwrap();
            written += VALUE_BYTES as u64;
            let logs = database.disk_usage().unwrap().log_bytes;
            assert!(logs <= CHAIN_LOGS_BYTES, "{logs} bytes of logs after {written} were written");
        }
        drop(database);
        let (database, is_new) = open();
        assert!(!is_new && database.get::<Metadata>(&metadata::CHAIN).unwrap().is_some());
    }

    #[test]
    fn flushed_ingested_and_compacted_tables_have_the_format_of_every_release() {
        const XXH3: u8 = 4;
        let directory = tempfile::tempdir().unwrap();
        let (database, _) =
            Database::open(directory.path(), Instance::Chain, &[Family::of::<BatchBodies>()], UNBOUND).unwrap();
        let check = |count: usize| {
            let paths = std::fs::read_dir(directory.path()).unwrap().map(|file| file.unwrap().path());
            let tables: Vec<_> = paths.filter(|path| path.extension().is_some_and(|end| end == "sst")).collect();
            assert_eq!(tables.len(), count);
            for table in tables {
                // The footer: the checksum's type, 40 bytes of positions, the format and a magic number.
                let bytes = std::fs::read(table).unwrap();
                let footer = bytes.last_chunk::<53>().unwrap();
                assert_eq!((footer[0], footer[41]), (XXH3, 5));
            }
        };
        let mut writes = Writes::default();
        writes.put_raw::<BatchBodies>(&database, b"a", b"1").unwrap();
        database.write(writes, Durability::Process).unwrap();
        database.add_file::<BatchBodies>(&[(b"a", Some(b"2"))]).unwrap();
        check(2);
        database.rewrite_all();
        check(1);
    }

    #[test]
    fn a_store_of_few_files_has_one_table_cache_and_each_store_has_its_threads() {
        let directory = tempfile::tempdir().unwrap();
        let _open = Database::open(directory.path(), Instance::Search, &[], UNBOUND).unwrap();
        let read = |directory: &Path, name: &str| -> Vec<String> {
            let paths = std::fs::read_dir(directory).unwrap().map(|file| file.unwrap().path());
            paths
                .filter_map(|path| std::fs::read_to_string(if name.is_empty() { path } else { path.join(name) }).ok())
                .collect()
        };
        assert!(read(directory.path(), "").iter().any(|text| text.contains("table_cache_numshardbits=0\n")));
        for pool in ["rocksdb:low", "rocksdb:high"] {
            let threads = read(Path::new("/proc/self/task"), "comm");
            assert_eq!(threads.iter().filter(|name| name.starts_with(pool)).count(), POOL_THREADS as usize, "{pool}");
        }
    }

    #[test]
    fn no_file_is_ingested_amid_the_writes_of_a_memtable() {
        let directory = tempfile::tempdir().unwrap();
        let (database, _) =
            Database::open(directory.path(), Instance::Chain, &[Family::of::<BatchBodies>()], UNBOUND).unwrap();
        let mut writes = Writes::default();
        writes.delete_raw::<BatchBodies>(&database, b"a").unwrap();
        database.write(writes, Durability::Process).unwrap();
        let family = &database.family::<BatchBodies>().unwrap();
        assert!(database.has_unflushed(family));
        // The library itself flushes only where the keys overlap.
        database.add_file::<BatchBodies>(&[(b"z", Some(b"1"))]).unwrap();
        assert!(!database.has_unflushed(family));
    }
}

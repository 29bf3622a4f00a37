//! Measures lookups in a scaled-down store of used keys, for the tests below and the example `key_lookups`.

use crate::chain::used_keys::find_each;
use crate::engine::database::{Database, UNBOUND};
use crate::engine::error::StorageError;
use crate::engine::options::Instance;
use crate::engine::sorted_run::Change;
use rocksdb::perf::{PerfContext, PerfMetric, PerfStatsLevel, set_perf_stats};
use std::path::Path;
use std::time::{Duration, Instant};

const LOOKUPS: u32 = 4000;
const INGESTIONS: u64 = 10;
/// About what a key of this store takes in a file.
const KEY_BYTES: u64 = 16;

/// The cost of looking up a new key. Internal to Syndic's crates.
#[derive(Debug)]
#[non_exhaustive]
pub struct KeyLookups {
    /// How many table files the store has.
    pub files: usize,
    /// Bytes read from files, for each lookup.
    pub bytes_read: u64,
    /// The time of each lookup.
    pub time: Duration,
    /// Bytes in the caches and with the open files.
    pub memory: u64,
}

/// Fills a new store with about so many files, and looks up absent keys all over it. Internal to Syndic's crates.
///
/// # Errors
/// The disk fails.
pub fn measure_key_lookups(
    directory: &Path,
    files: u64,
    keys_per_file: u64,
    key_cache: usize,
) -> Result<KeyLookups, StorageError> {
    let (database, _) = Database::open(directory, Instance::Chain, &[], UNBOUND)?;
    database.set_key_memory(key_cache);
    let at_once = files * keys_per_file / INGESTIONS;
    for step in 0..INGESTIONS {
        let keys: Vec<_> = (0..at_once).map(|key| ((step * at_once + key) * 2).to_be_bytes()).collect();
        let changes: Vec<Change<'_>> = keys.iter().map(|key| (key.as_slice(), Some(b"old".as_slice()))).collect();
        database.add_expiring(&changes, 1, 0)?;
    }
    let (library, file_bytes) = (database.library(), (keys_per_file * KEY_BYTES).to_string());
    for generation in database.generations()? {
        let scaled = library.set_options_cf(&generation.family, &[("target_file_size_base", file_bytes.as_str())]);
        scaled.map_err(|error| database.error(&error))?;
        library.compact_range_cf(&generation.family, None::<&[u8]>, None::<&[u8]>);
    }
    database.set_key_memory(key_cache);
    let look_up = || {
        (0..u64::from(LOOKUPS)).try_for_each(|number| {
            let key = (number.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 8) % (files * keys_per_file).max(1) * 2 + 1;
            find_each(&database, &[key.to_be_bytes().to_vec()], &mut [None])
        })
    };
    // The first round fills the caches.
    look_up()?;
    set_perf_stats(PerfStatsLevel::EnableCount);
    let (mut counts, begun) = (PerfContext::default(), Instant::now());
    counts.reset();
    look_up()?;
    let time = begun.elapsed() / LOOKUPS;
    let [_, (_, cached), (_, resident)] = database.memory_usage();
    let bytes_read = counts.metric(PerfMetric::BlockReadByte) / u64::from(LOOKUPS);
    let files = library.live_files().map_err(|error| database.error(&error))?.len();
    Ok(KeyLookups { files, bytes_read, time, memory: cached + resident })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::options::{KEY_CACHE_BYTES, OPEN_FILES_WANTED};
    use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

    #[test]
    fn lookups_in_hundreds_of_files_reopen_none() {
        let limit = Rlimit { current: Some(OPEN_FILES_WANTED), ..getrlimit(Resource::Nofile) };
        setrlimit(Resource::Nofile, limit).expect("this test needs a higher hard limit of open files");
        let directory = tempfile::tempdir().unwrap();
        let cost = measure_key_lookups(directory.path(), 320, 500, KEY_CACHE_BYTES).unwrap();
        assert!(cost.files > 280 && cost.bytes_read == 0, "{cost:?}");
    }

    #[test]
    fn filters_beyond_the_memory_cost_a_lookup_one_partition() {
        const MEMORY: usize = 512 * 1024;
        let directory = tempfile::tempdir().unwrap();
        // The filters have 1.2 MB, and 100 kB in each file.
        let cost = measure_key_lookups(directory.path(), 12, 50_000, MEMORY).unwrap();
        // The cache of the other tables has a few blocks of the first generation.
        assert!(cost.memory < MEMORY as u64 + 100_000 && cost.bytes_read < 5000, "{cost:?}");
    }

    #[test]
    fn a_checksum_error_fails_the_lookup_and_is_kept_for_the_status() {
        let directory = tempfile::tempdir().unwrap();
        let open = || Database::open(directory.path(), Instance::Chain, &[], UNBOUND).unwrap().0;
        open().add_expiring(&[(b"a", Some(b"1"))], 10, 0).unwrap();
        let mut paths = std::fs::read_dir(directory.path()).unwrap().map(|file| file.unwrap().path());
        let table = paths.find(|path| path.extension().is_some_and(|end| end == "sst")).unwrap();
        let mut bytes = std::fs::read(&table).unwrap();
        bytes[3] ^= 1;
        std::fs::write(table, bytes).unwrap();
        let database = open();
        assert!(find_each(&database, &[b"a".to_vec()], &mut [None]).is_err() && database.damage().is_some());
    }

    #[test]
    fn the_newest_value_wins_across_the_change_to_partitioned_filters_and_a_restart() {
        let directory = tempfile::tempdir().unwrap();
        let open = || Database::open(directory.path(), Instance::Chain, &[], UNBOUND).unwrap().0;
        let database = open();
        database.add_expiring(&[(b"a", Some(b"1")), (b"b", Some(b"1"))], 10, 5).unwrap();
        database.set_key_memory(0);
        database.add_expiring(&[(b"b", Some(b"2"))], 10, 0).unwrap();
        drop(database);
        let database = open();
        database.add_expiring(&[(b"c", Some(b"3"))], 11, 0).unwrap();
        database.merge_generations().unwrap();
        assert_eq!(database.generations().unwrap().len(), 2);
        let mut values = [None, None, None, None];
        find_each(&database, &[b"b", b"c", b"a", b"b"].map(|key| key.to_vec()), &mut values).unwrap();
        assert_eq!(values.map(Option::unwrap).concat(), b"2312");
    }
}

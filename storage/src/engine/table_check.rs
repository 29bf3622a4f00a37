//! Checking one table file against its checksums.
//!
//! RocksDB's C API reads a table file only as a part of a store, so the file gets a temporary store of its own. Source of the
//! manifest's format: RocksDB, "MANIFEST", which every later version reads.

use crate::engine::database::{KeyRange, disk_error, library_error};
use crate::engine::error::StorageError;
use crate::engine::wal_check::whole_record;
use rocksdb::{DB, LogLevel, Options};
use std::path::Path;

/// The tags of a manifest's fields.
const LOG_NUMBER: u64 = 2;
const NEXT_FILE_NUMBER: u64 = 3;
const LAST_SEQUENCE: u64 = 4;
const NEW_FILE: u64 = 100;
/// With this as its last sequence number, RocksDB takes an ingested file's own number on trust.
const SEQUENCE_MAX: u64 = (1 << 56) - 1;
const TABLE_NAME: &str = "000002.sst";

/// A manifest whose only file has so many bytes. In level 0, its range of keys does not matter to a scan.
fn manifest(bytes: u64) -> Vec<u8> {
    // Its length, no user key, the type of a value, and a sequence number of zero.
    let key = [8, 1, 0, 0, 0, 0, 0, 0, 0];
    let store = [LOG_NUMBER, 0, NEXT_FILE_NUMBER, 3, LAST_SEQUENCE, SEQUENCE_MAX - 1];
    let file = [NEW_FILE, 0, 2, bytes].into_iter().chain(key).chain(key).chain([0, SEQUENCE_MAX]);
    let mut edit = Vec::new();
    for mut number in store.into_iter().chain(file) {
        while number >= 0x80 {
            edit.push(number as u8 | 0x80);
            number >>= 7;
        }
        edit.push(number as u8);
    }
    whole_record(&edit)
}

/// Internal: reads every entry of a table file, with a few small files in `scratch`.
///
/// # Errors
/// The file is damaged, or a disk fails.
#[doc(hidden)]
pub fn check_table_file(path: &Path, scratch: &Path) -> Result<(), StorageError> {
    let prepare = || {
        let store = tempfile::tempdir_in(scratch)?;
        std::os::unix::fs::symlink(path.canonicalize()?, store.path().join(TABLE_NAME))?;
        std::fs::write(store.path().join("MANIFEST-000001"), manifest(path.metadata()?.len()))?;
        std::fs::write(store.path().join("CURRENT"), "MANIFEST-000001\n").map(|()| store)
    };
    let store = prepare().map_err(|error| disk_error(path, &error))?;
    let read = || {
        let mut options = Options::default();
        options.set_log_level(LogLevel::Fatal);
        options.set_max_file_opening_threads(1);
        let database = DB::open_for_read_only(&options, store.path(), false)?;
        let mut entries =
            database.raw_iterator_opt(KeyRange { is_read_once: true, ..KeyRange::default() }.read_options());
        entries.seek_to_first();
        while entries.valid() {
            entries.next();
        }
        entries.status()
    };
    read().map_err(|error| match library_error(path, &error) {
        StorageError::Damaged { path, cause, cure } => {
            let cause = cause.replace(&*store.path().join(TABLE_NAME).to_string_lossy(), "this file");
            StorageError::Damaged { path, cause, cure }
        }
        other => other,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::database::{Database, Durability, Family, UNBOUND, Writes};
    use crate::engine::options::Instance;
    use crate::tables::journal_groups::JournalGroups;
    use syndic_types::hash::{Context, hash_of};

    #[test]
    fn a_changed_byte_of_any_entry_is_found_in_flushed_and_ingested_files() {
        let [directory, scratch] = [(); 2].map(|()| tempfile::tempdir().unwrap());
        let (database, _) =
            Database::open(directory.path(), Instance::Chain, &[Family::of::<JournalGroups>()], UNBOUND).unwrap();
        let keys: Vec<_> = (0..2000u32).map(|key| (key.to_be_bytes(), hash_of(Context::Name, &key))).collect();
        let mut writes = Writes::default();
        keys.iter().for_each(|(key, value)| writes.put_raw::<JournalGroups>(&database, key, value.as_bytes()).unwrap());
        writes.delete_range::<JournalGroups>(&database, &[], &[9]).unwrap();
        database.write(writes, Durability::Process).unwrap();
        // Deletions are entries too.
        let changes: Vec<_> =
            keys.iter().map(|(key, value)| (&key[..], (key[3] > 9).then_some(&value.as_bytes()[..]))).collect();
        database.add_file::<JournalGroups>(&changes).unwrap();
        let files = database.library().live_files().unwrap();
        drop(database);
        assert_eq!(files.len(), 2);
        for path in files.iter().map(|file| directory.path().join(&file.name[1..])) {
            assert_eq!(check_table_file(&path, scratch.path()), Ok(()));
            let intact = std::fs::read(&path).unwrap();
            let changed = (0..intact.len() * 3 / 4).step_by(4000).map(|at| {
                let mut bytes = intact.clone();
                bytes[at] ^= 1;
                bytes
            });
            for bytes in changed.chain([intact[..intact.len() - 1].to_vec(), Vec::new()]) {
                std::fs::write(&path, bytes).unwrap();
                let found = check_table_file(&path, scratch.path());
                assert!(
                    matches!(&found, Err(StorageError::Damaged { path: named, .. }) if *named == path),
                    "{found:?}"
                );
            }
        }
        assert_eq!(std::fs::read_dir(scratch.path()).unwrap().count(), 0);
    }
}

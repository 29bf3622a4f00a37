//! A scan that cannot read a file gives an error, and never fewer entries.

use super::*;
use crate::tables::journal_groups::JournalGroups;

fn open(directory: &Path) -> Database {
    Database::open(directory, Instance::Chain, &[Family::of::<JournalGroups>()], UNBOUND).unwrap().0
}

fn table_files(directory: &Path) -> Vec<PathBuf> {
    let paths = std::fs::read_dir(directory).unwrap().map(|file| file.unwrap().path());
    paths.filter(|path| path.extension().is_some_and(|end| end == "sst")).collect()
}

fn keys(database: &Database, direction: Direction) -> Result<Vec<u64>, StorageError> {
    database.scan::<JournalGroups>(&KeyRange::default(), direction)?.map(|entry| Ok(entry?.0)).collect()
}

#[test]
fn a_read_error_in_any_file_of_a_level_fails_the_scan_also_beside_a_deleted_range() {
    let directory = tempfile::tempdir().unwrap();
    let database = open(directory.path());
    // Files whose keys do not overlap go into one level.
    for first in [0, 10, 20] {
        let [one, two] = [first, first + 1].map(|key| JournalGroups::encode_key(&key));
        database.add_file::<JournalGroups>(&[(&one, Some(b"value")), (&two, Some(b"value"))]).unwrap();
    }
    let level = table_files(directory.path());
    assert_eq!(level.len(), 3);
    let mut writes = Writes::default();
    let [from, to] = [0, 1].map(|key| JournalGroups::encode_key(&key));
    writes.delete_range::<JournalGroups>(&database, &from, &to).unwrap();
    database.finish_creation(writes, UNBOUND).unwrap();
    database.flush_all().unwrap();
    assert_eq!(keys(&database, Direction::Forward).unwrap(), [1, 10, 11, 20, 21]);
    drop(database);
    for path in level {
        let intact = std::fs::read(&path).unwrap();
        let mut damaged = intact.clone();
        // The only data block is at the start of the file.
        *damaged.get_mut(4).unwrap() ^= 1;
        std::fs::write(&path, damaged).unwrap();
        let database = open(directory.path());
        for direction in [Direction::Forward, Direction::Reverse] {
            let found = keys(&database, direction);
            assert!(found.is_err(), "{}: {found:?}", path.display());
        }
        drop(database);
        std::fs::write(&path, intact).unwrap();
    }
}

/// RocksDB inserts the batches of concurrent writers in parallel, and only then heeds `memtable_insert_hint_per_batch`. It applies
/// the hint of a table's entries to its deleted ranges too, which corrupts the memtable.
#[test]
fn a_write_of_entries_and_deleted_ranges_stays_whole_beside_other_writers() {
    const WRITES: u64 = 300;
    let directory = tempfile::tempdir().unwrap();
    let database = open(directory.path());
    let write = |first: u64| {
        for key in (first..).step_by(20).take(WRITES as usize) {
            let mut writes = Writes::default();
            for key in key..key + 20 {
                writes.put_raw::<JournalGroups>(&database, &JournalGroups::encode_key(&key), b"value").unwrap();
            }
            let [from, to] = [key + 1, key + 20].map(|key| JournalGroups::encode_key(&key));
            writes.delete_range::<JournalGroups>(&database, &from, &to).unwrap();
            // The others queue while one waits for the disk.
            database.write(writes, Durability::Disk).unwrap();
        }
    };
    std::thread::scope(|scope| (0..4).for_each(|writer| drop(scope.spawn(move || write(writer * WRITES * 20)))));
    database.flush_all().unwrap();
    assert!(keys(&database, Direction::Forward).unwrap().into_iter().eq((0..4 * WRITES * 20).step_by(20)));
}

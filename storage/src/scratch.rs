//! An ordered map for what a process derives from the state, and what may be too large for its memory.
//!
//! It is an SQLite table in a file without a name, so nothing is left after a crash, and the data directory's format does not
//! know it. Only what exceeds the cache is written. Unlike a RocksDB instance, it starts no threads and needs no sync.

use crate::chain::view::StateSnapshot;
use crate::engine::error::StorageError;
use rusqlite::{Connection, OptionalExtension};
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};

/// The cache has 16 MiB. The transaction never ends, because a commit would write it out.
const SETUP: &str = "PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA locking_mode = EXCLUSIVE;
    PRAGMA cache_size = -16384; BEGIN; CREATE TABLE map (key BLOB PRIMARY KEY, value BLOB NOT NULL) WITHOUT ROWID;";

/// What a large map leaves free on the disk.
const FREE_BYTES_MIN: u64 = 2 << 30;

/// The map. After an error its content is undefined.
pub struct ScratchMap {
    connection: Connection,
    directory: PathBuf,
}

impl StateSnapshot<'_> {
    /// An empty map on the disk of this chain. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The disk fails.
    #[doc(hidden)]
    pub fn scratch_map(&self) -> Result<ScratchMap, StorageError> {
        let chain = self.database().path();
        ScratchMap::new(chain.parent().unwrap_or(chain))
    }
}

impl ScratchMap {
    fn new(directory: &Path) -> Result<Self, StorageError> {
        let open = |path: &Path| Connection::open(path).and_then(|new| new.execute_batch(SETUP).map(|()| new));
        let beside = tempfile::NamedTempFile::with_prefix_in("scratch", directory).ok();
        // A node whose disk is full or read-only still answers. For an empty path, SQLite uses the system's temporary directory.
        let opened = beside.and_then(|file| open(file.path()).ok()).map_or_else(|| open(Path::new("")), Ok);
        let connection = opened.map_err(|error| failed(directory, &error))?;
        Ok(Self { connection, directory: directory.to_owned() })
    }

    /// Call it before each large addition.
    ///
    /// # Errors
    /// The disk has so little room that the chain needs it.
    pub fn check_room(&self) -> Result<(), StorageError> {
        let system = rustix::fs::statvfs(&self.directory).ok().filter(|system| system.f_blocks > 0);
        if system.is_none_or(|system| system.f_bavail.saturating_mul(system.f_frsize) >= FREE_BYTES_MIN) {
            return Ok(());
        }
        let cause = "a temporary index was not built, because less than 2 GiB are free".to_owned();
        Err(StorageError::Disk { path: self.directory.clone(), cause })
    }

    /// The value of a key.
    ///
    /// # Errors
    /// The disk fails.
    pub fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StorageError> {
        self.run("SELECT value FROM map WHERE key = ?", |select| select.query_row([key], |row| row.get(0)).optional())
    }

    /// Adds or replaces an entry.
    ///
    /// # Errors
    /// The disk fails.
    pub fn put(&self, key: &[u8], value: &[u8]) -> Result<(), StorageError> {
        self.run("INSERT OR REPLACE INTO map VALUES (?, ?)", |insert| insert.execute([key, value]).map(drop))
    }

    /// Removes an entry, if it is there.
    ///
    /// # Errors
    /// The disk fails.
    pub fn remove(&self, key: &[u8]) -> Result<(), StorageError> {
        self.run("DELETE FROM map WHERE key = ?", |delete| delete.execute([key]).map(drop))
    }

    /// Visits the entries from a key on, in ascending order, until `visit` breaks.
    ///
    /// # Errors
    /// The disk fails.
    pub fn scan(
        &self,
        from: &[u8],
        mut visit: impl FnMut(&[u8], &[u8]) -> ControlFlow<()>,
    ) -> Result<(), StorageError> {
        self.run("SELECT key, value FROM map WHERE key >= ? ORDER BY key", |select| {
            let mut rows = select.query([from])?;
            while let Some(row) = rows.next()?
                && visit(row.get_ref(0)?.as_blob()?, row.get_ref(1)?.as_blob()?).is_continue()
            {}
            Ok(())
        })
    }

    fn run<T>(
        &self,
        sql: &str,
        run: impl FnOnce(&mut rusqlite::Statement<'_>) -> rusqlite::Result<T>,
    ) -> Result<T, StorageError> {
        let done = self.connection.prepare_cached(sql).and_then(|mut statement| run(&mut statement));
        done.map_err(|error| failed(&self.directory, &error))
    }
}

fn failed(directory: &Path, error: &rusqlite::Error) -> StorageError {
    StorageError::Disk { path: directory.to_owned(), cause: format!("a temporary index: {error}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_map_larger_than_its_cache_keeps_its_order_and_shows_no_file() {
        let directory = tempfile::tempdir().unwrap();
        // The second one has no directory to write to.
        for place in [directory.path(), &directory.path().join("missing")] {
            let map = ScratchMap::new(place).unwrap();
            (0..40u8).rev().for_each(|number| map.put(&[number], &vec![number; 1 << 20]).unwrap());
            map.remove(&[38]).unwrap();
            let mut seen = Vec::new();
            let visit = |key: &[u8], value: &[u8]| {
                seen.push((key[0], value[999_999]));
                ControlFlow::Continue(())
            };
            map.scan(&[37], visit).unwrap();
            assert_eq!(seen, [(37, 37), (39, 39)]);
            assert_eq!(map.get(&[38]).unwrap(), None);
            assert_eq!(std::fs::read_dir(directory.path()).unwrap().count(), 0);
        }
    }
}

//! Writing a table file for RocksDB to ingest.

use crate::engine::sorted_run::Change;
use rocksdb::{Options, SstFileWriter};
use std::fs::File;
use std::io::{self, BufReader};
use std::path::Path;

/// Writes changes that are sorted by key.
pub(super) fn write(path: &Path, options: &Options, changes: &[Change<'_>]) -> Result<(), rocksdb::Error> {
    let mut file = SstFileWriter::create(options);
    file.open(path)?;
    for (key, value) in changes {
        match value {
            Some(value) => file.put(key, value)?,
            None => file.delete(key)?,
        }
    }
    file.finish()
}

/// RocksDB evicts such a file from the system's page cache as it writes it. One sequential read is much cheaper than a
/// disk access for each entry later. If it fails, those accesses report the error.
pub(super) fn load_into_page_cache(path: &Path) {
    let _ = File::open(path).and_then(|file| io::copy(&mut BufReader::with_capacity(1 << 20, file), &mut io::sink()));
}

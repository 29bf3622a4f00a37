//! Writing a table file for RocksDB to ingest.

use crate::engine::sorted_run::Change;
use rocksdb::{Options, SstFileWriter};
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

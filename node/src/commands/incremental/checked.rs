//! What earlier incremental backups have checked, in a file of the data directory. Without it, the next one reads everything again.

use super::copy_hashing;
use crate::commands::copying::at;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fs::File;
use std::os::unix::fs::MetadataExt;
use std::path::Path;
use syndic_node_core::process::run_error::{RunError, said};

const NAME: &str = "backed-up-tables.json";

/// A file's size, the time of its last change in seconds and nanoseconds, and its hash.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Fingerprint {
    pub(super) bytes: u64,
    modified: (i64, i64),
    pub(super) hash: String,
}

impl Fingerprint {
    /// Reads a file, unless it is the known one. The second value says whether it was read.
    pub(super) fn of(path: &Path, known: Option<Self>) -> Result<(Self, bool), RunError> {
        let found = path.metadata().map_err(at(path))?;
        let (bytes, modified) = (found.len(), (found.mtime(), found.mtime_nsec()));
        if let Some(known) = known.filter(|known| (known.bytes, known.modified) == (bytes, modified)) {
            return Ok((known, false));
        }
        let hash = File::open(path).and_then(|file| copy_hashing(file, std::io::sink())).map_err(at(path))?;
        Ok((Self { bytes, modified, hash }, true))
    }
}

#[derive(Default, Serialize, Deserialize)]
pub(super) struct Checked {
    /// Tells this data directory's lock in a repository from those of others.
    pub(super) id: String,
    /// The height up to which every block had its batches.
    pub(super) height: u64,
    /// The table files, by their paths in a backup.
    pub(super) tables: BTreeMap<String, Fingerprint>,
}

impl Checked {
    pub(super) fn read(data: &Path) -> Result<Self, RunError> {
        if let Some(checked) = std::fs::read(data.join(NAME)).ok().and_then(|text| serde_json::from_slice(&text).ok()) {
            return Ok(checked);
        }
        let new = Self { id: format!("{:016x}", getrandom::u64().map_err(said)?), ..Self::default() };
        new.write(data).map(|()| new)
    }

    pub(super) fn write(&self, data: &Path) -> Result<(), RunError> {
        let (path, unfinished) = (data.join(NAME), data.join(NAME).with_extension("new"));
        let write = || {
            std::fs::write(&unfinished, serde_json::to_vec(self)?)?;
            File::open(&unfinished)?.sync_all()?;
            std::fs::rename(&unfinished, &path)
        };
        write().map_err(at(&path))
    }
}

//! Incremental backups: a repository in which backups share the table files, which never change.
//!
//! - `parts/` has each file once, named by its hash and its recipients. `backups/` has a list of files for each backup.
//! - A list is written after its parts, and a part gets its name only when it is whole.
//! - No backup depends on another. The next backup deletes the parts that no list names, while it holds a lock in `locks/`.

mod checked;
mod making;
mod place;
mod reading;
#[cfg(test)]
mod tests;

pub use making::execute;
pub(super) use place::RCLONE;
pub(super) use reading::Saved;

use place::Place;
use serde::{Deserialize, Serialize};
use std::io::{self, Read, Write};
use syndic_node_core::process::run_error::{RunError, said};

const LISTS: &str = "backups";
const PARTS: &str = "parts";
const LOCKS: &str = "locks";
const LIST_ENDING: &str = ".json";
const ENCRYPTED_ENDING: &str = ".age";
/// The version of a list.
const FORMAT: u32 = 1;

/// The files of one backup.
#[derive(Serialize, Deserialize)]
struct List {
    format: u32,
    chain: String,
    files: Vec<Listed>,
    /// The hash of `[chain, files]` as compact JSON. Without it, damage to a list would look like damage to a part.
    checksum: String,
}

#[derive(Serialize, Deserialize)]
struct Listed {
    /// Its path in a self-contained backup.
    path: String,
    bytes: u64,
    /// The BLAKE3 hash of its content.
    hash: String,
    /// Its name in [`PARTS`].
    part: String,
    /// The size of that part.
    part_bytes: u64,
}

impl List {
    fn of(chain: String, files: Vec<Listed>) -> Self {
        let checksum = blake3::hash(&serde_json::to_vec(&(&chain, &files)).unwrap_or_default()).to_string();
        Self { format: FORMAT, chain, files, checksum }
    }

    fn read(place: &Place, name: &str) -> Result<Self, RunError> {
        let (path, mut text) = (format!("{LISTS}/{name}"), Vec::new());
        place.read(&path, |input| input.read_to_end(&mut text))?;
        let damaged = || said(format!("{place}/{path} is damaged: delete it, and use another backup"));
        let Self { format, chain, files, checksum } = serde_json::from_slice(&text).map_err(|_| damaged())?;
        if format != FORMAT {
            return Err(said(format!("{place}/{path} has format {format}: use the release that wrote it")));
        }
        Some(Self::of(chain, files)).filter(|list| list.checksum == checksum).ok_or_else(damaged)
    }

    /// The names of all lists, oldest first.
    fn names(place: &Place) -> Result<Vec<String>, RunError> {
        Ok(place.list(LISTS)?.into_keys().filter(|name| name.ends_with(LIST_ENDING)).collect())
    }
}

/// Copies a stream, and returns its hash.
fn copy_hashing(mut from: impl Read, mut to: impl Write) -> io::Result<String> {
    let (mut hasher, mut buffer) = (blake3::Hasher::new(), vec![0; 256 * 1024]);
    loop {
        let length = from.read(&mut buffer)?;
        let Some(piece @ [_, ..]) = buffer.get(..length) else { return Ok(hasher.finalize().to_string()) };
        hasher.update(piece);
        to.write_all(piece)?;
    }
}

//! The used keys of a snapshot, as hard links to the chain's table files. Their parts are encoded when a peer asks for them.
//!
//! - A part has the same bytes as if it had been written with the snapshot.
//! - Only the keys that were still in the runs are copied.

use super::export::key_part;
use crate::chain::store::Head;
use crate::chain::used_keys::{self, Retention, UsedKeys};
use crate::chain::view::StateSnapshot;
use crate::chain::write_buffer::Runs;
use crate::engine::database::{Database, KeyRange, disk_error, files};
use crate::engine::error::StorageError;
use crate::engine::sorted_run::Run;
use crate::tables::state::State;
use std::fmt;
use std::fs::File;
use std::io::{self, Read, Write};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use syndic_types::codec;
use syndic_types::hash::{self, Context};
use syndic_types::snapshot::PART_USED_KEYS;
use syndic_types::state::StateValue;
use syndic_types::used_keys::WINDOW;

/// The checkpoint of the chain in a snapshot's directory.
pub(super) const DIRECTORY: &str = "keys";
/// Files in the checkpoint: the keys of the runs, and the range of part numbers.
const RECENT: &str = "recent";
const NUMBERS: &str = "numbers";
/// The file of [`Starts`]. It grows, so it is beside the checkpoint, where the snapshot's checksum does not cover it.
const STARTS: &str = "key-starts";
/// A part's first key is found by scanning the parts before it, once. This bounds the work of one request; a peer's
/// concurrent requests are closer together.
const SCANNED_PARTS_MAX: usize = 256;

#[derive(Clone)]
pub(super) struct LinkedKeys {
    pub(super) numbers: Range<u32>,
    directory: PathBuf,
    /// Opened by the first request.
    reader: Arc<Mutex<Option<Reader>>>,
}

struct Reader {
    database: Database,
    runs: Runs,
    starts: Starts,
}

/// The lower bound of each part's keys, as far as they are known. They are logged, so that a download resumes after a restart.
struct Starts {
    known: Vec<Option<Vec<u8>>>,
    log: File,
}

impl Starts {
    /// Reads the log, which is never synced, and truncates it at the first damaged record.
    fn open(path: &Path) -> io::Result<Self> {
        let log = File::options().create(true).read(true).append(true).open(path)?;
        let (mut starts, mut bytes) = (Self { known: vec![used_keys::all().from], log }, Vec::new());
        starts.log.read_to_end(&mut bytes)?;
        let mut rest = bytes.as_slice();
        while let Some((length, after)) = rest.split_first_chunk::<4>()
            && let Some(key) = after.get(..u32::from_le_bytes(*length) as usize)
            && let Some(next) = rest.strip_prefix(starts.next_record(key).as_slice())
        {
            starts.known.push(Some(key.to_vec()));
            rest = next;
        }
        starts.log.set_len((bytes.len() - rest.len()) as u64)?;
        Ok(starts)
    }

    /// The key's length, the key, and a checksum that also covers the record's position.
    fn next_record(&self, key: &[u8]) -> Vec<u8> {
        let position = (self.known.len() as u64).to_le_bytes();
        let checksum = hash::hash(Context::Document, &[position.as_slice(), key].concat());
        [(key.len() as u32).to_le_bytes().as_slice(), key, checksum.as_bytes()].concat()
    }

    fn push(&mut self, key: Vec<u8>) -> io::Result<()> {
        let record = self.next_record(&key);
        self.log.write_all(&record)?;
        self.known.push(Some(key));
        Ok(())
    }
}

impl LinkedKeys {
    /// Completes the checkpoint in a snapshot's directory.
    pub(super) fn write(
        snapshot: &Path,
        runs: &Runs,
        window: Option<&StateValue>,
        numbers: Range<u32>,
    ) -> Result<Self, StorageError> {
        let directory = snapshot.join(DIRECTORY);
        Database::keep_only_generations(&directory)?;
        let mut recent = Run::default();
        // The checkpoint has no state table, and the window says which dated keys count.
        window.into_iter().for_each(|window| recent.encode::<State>(&WINDOW, Some(window)));
        for (key, value) in runs.range::<UsedKeys>(&used_keys::all()) {
            recent.put::<UsedKeys>(key, value);
        }
        std::fs::write(directory.join(RECENT), recent.bytes())
            .and_then(|()| std::fs::write(directory.join(NUMBERS), codec::encode(&(numbers.start, numbers.end))))
            .map_err(|error| disk_error(&directory, &error))?;
        Ok(Self { numbers, directory, reader: Arc::default() })
    }

    /// Those of a snapshot's directory, if it has any. The snapshot's checksum tells whether that is right.
    pub(super) fn find(snapshot: &Path) -> Option<Self> {
        let directory = snapshot.join(DIRECTORY);
        let (start, end) = crate::tables::decode::<(u32, u32)>(&std::fs::read(directory.join(NUMBERS)).ok()?).ok()?;
        Some(Self { numbers: start..end, directory, reader: Arc::default() })
    }

    /// What the snapshot's checksum covers. Table files have their own checksums, so their names and sizes suffice.
    pub(super) fn summary(&self) -> Result<Vec<u8>, StorageError> {
        let mut all = files(&self.directory)?;
        all.sort_unstable();
        let mut summary = Vec::new();
        for (name, bytes) in all {
            summary.extend_from_slice(format!("{name} {bytes}\n").as_bytes());
            if !name.ends_with(".sst") {
                summary.extend(self.read(&name)?);
            }
        }
        Ok(summary)
    }

    /// An encoded part. `None` if it is far beyond all that were asked for; each such request gets nearer to it.
    pub(super) fn part(&self, head: Head, number: u32) -> Result<Option<Vec<u8>>, StorageError> {
        let mut reader = self.reader.lock().unwrap_or_else(PoisonError::into_inner);
        let opened = reader.take().map_or_else(|| self.open(), Ok)?;
        let Reader { database, runs, starts } = reader.insert(opened);
        let snapshot = StateSnapshot::new(database, head, runs.clone())?;
        let wanted = number.saturating_sub(self.numbers.start) as usize;
        let known = wanted.min(starts.known.len().saturating_sub(1));
        let range = KeyRange { from: starts.known.get(known).cloned().flatten(), ..used_keys::all() };
        let window = runs.get::<State>(&codec::encode(&WINDOW)).flatten().map(|bytes| database.decode::<State>(bytes));
        let mut keys =
            snapshot.used_keys_of(&range, Retention::at(database, head.timestamp, window.transpose()?.as_ref())?);
        for place in (known..=wanted).take(SCANNED_PARTS_MAX) {
            let part = keys.by_ref().take(PART_USED_KEYS).collect::<Result<Vec<_>, _>>()?;
            let (last, _) = part.last().ok_or_else(|| snapshot.database().damaged(used_keys::KEYS_DIFFER))?;
            if starts.known.len() == place + 1 {
                let next = last.iter().copied().chain([0]).collect();
                starts.push(next).map_err(|error| disk_error(&self.directory.with_file_name(STARTS), &error))?;
            }
            if place == wanted {
                return Ok(Some(codec::encode(&key_part(part)?)));
            }
        }
        Ok(None)
    }

    fn open(&self) -> Result<Reader, StorageError> {
        let (database, mut runs) = (Database::open_generations(&self.directory)?, Runs::default());
        runs.push(Run::parse(self.read(RECENT)?).ok_or_else(|| database.damaged("its recent keys are unreadable"))?);
        let path = self.directory.with_file_name(STARTS);
        let starts = Starts::open(&path).map_err(|error| disk_error(&path, &error))?;
        Ok(Reader { database, runs, starts })
    }

    fn read(&self, name: &str) -> Result<Vec<u8>, StorageError> {
        let path = self.directory.join(name);
        std::fs::read(&path).map_err(|error| disk_error(&path, &error))
    }
}

impl PartialEq for LinkedKeys {
    fn eq(&self, other: &Self) -> bool {
        self.numbers == other.numbers && self.directory == other.directory
    }
}

impl Eq for LinkedKeys {}

impl fmt::Debug for LinkedKeys {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("LinkedKeys").field("numbers", &self.numbers).finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn starts_survive_a_restart_up_to_the_first_damaged_record() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join(STARTS);
        let open = || Starts::open(&path).unwrap();
        for key in 1..=3 {
            open().push(vec![key]).unwrap();
        }
        let mut bytes = std::fs::read(&path).unwrap();
        let middle = bytes.len() / 2;
        bytes[middle] ^= 1;
        std::fs::write(&path, bytes).unwrap();
        open().push(vec![4]).unwrap();
        assert_eq!(open().known, [used_keys::all().from, Some(vec![1]), Some(vec![4])]);
    }
}

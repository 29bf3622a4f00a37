//! What a machine remembers of its bank's database, in `bank-position` of its data directory.
//!
//! - The node and the commands share the files, under a lock on the directory.
//! - A process also keeps the position in memory, so a full disk does not make it forget.
//! - The log names this machine's changes by account or reference. It has no names, and is only used to list lost changes.

use crate::position::{Position, random_id};
use crate::session::Error;
use serde::{Deserialize, Serialize};
use std::fs::{self, DirBuilder, File};
use std::io::{self, ErrorKind, Write};
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, SystemTime};
use syndic_types::numbers::Timestamp;
use syndic_types::time_text::utc;

const DIRECTORY: &str = "bank-position";
const POSITION: &str = "position.json";
/// The older and the newer part of the log. A line has the machine's id, the change's number, its time and its description.
const LOGS: [&str; 2] = ["changes.1.log", "changes.log"];
/// The size of one part: about 200,000 changes.
const LOG_BYTES_MAX: u64 = 16 * 1024 * 1024;
const MISSING: &str = "missing.txt";
/// The positions of the stores that work for the running node and for its neighbours.
const IN_USE: &str = "in-use.json";
/// A running node renews that file well within this time.
const IN_USE_LIFETIME: Duration = Duration::from_secs(30);

pub(crate) fn now() -> u64 {
    SystemTime::UNIX_EPOCH.elapsed().map_or(0, |since| since.as_millis().try_into().unwrap_or(u64::MAX))
}

/// The changes that a store lacks.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Missing {
    /// How many there are, as far as this machine knows.
    pub count: u64,
    /// Whether the store is empty or another one, and so also lacks the records from before changes were counted.
    pub is_unrelated: bool,
    /// The time and description of those that this machine made, as far as its log reaches.
    pub own: Vec<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Remembered {
    owner: String,
    /// The id under which this machine counts its changes.
    pub(crate) machine: String,
    pub(crate) position: Position,
}

pub(crate) struct Memory {
    data: PathBuf,
    /// The bank and the chain. A position of another owner is ignored.
    owner: String,
    /// A position that could not be written to the disk.
    unsaved: Mutex<Option<Remembered>>,
}

impl Memory {
    pub(crate) fn new(data: &Path, owner: &str) -> Self {
        Self { data: data.to_owned(), owner: owner.to_owned(), unsaved: Mutex::default() }
    }

    fn path(&self, name: &str) -> PathBuf {
        self.data.join(DIRECTORY).join(name)
    }

    fn read(&self, unsaved: Option<&Remembered>) -> Result<Option<Remembered>, Error> {
        let path = self.path(POSITION);
        let unusable = |cause: &dyn std::fmt::Display| {
            Error(format!(
                "{}: {cause}; check that the database is the right one, and delete this file",
                path.display()
            ))
        };
        let saved = match fs::read(&path) {
            Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => None,
            Err(error) => return Err(unusable(&error)),
            Ok(bytes) => Some(serde_json::from_slice::<Remembered>(&bytes).map_err(|error| unusable(&error))?),
        };
        Ok(match (saved.filter(|saved| saved.owner == self.owner), unsaved) {
            (Some(mut saved), Some(unsaved)) if saved.position.continues(&unsaved.position) => {
                saved.position.join(&unsaved.position);
                Some(saved)
            }
            (Some(saved), Some(unsaved)) if saved.position.supersedes(&unsaved.position) => Some(saved),
            (saved, unsaved) => unsaved.cloned().or(saved),
        })
    }

    pub(crate) fn recall(&self) -> Result<Option<Remembered>, Error> {
        self.read(self.unsaved.lock().unwrap_or_else(PoisonError::into_inner).as_ref())
    }

    /// It never creates the data directory: a command may run before the first start.
    fn lock(&self) -> io::Result<File> {
        let path = self.data.join(DIRECTORY);
        match DirBuilder::new().mode(0o700).create(&path) {
            Ok(()) => File::open(&self.data)?.sync_all()?,
            Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
            Err(error) => return Err(error),
        }
        let directory = File::open(path)?;
        directory.lock()?;
        Ok(directory)
    }

    fn save(&self, directory: &File, remembered: &Remembered) -> io::Result<()> {
        let next = self.path("position.new");
        let mut file = File::create(&next)?;
        file.write_all(&serde_json::to_vec(remembered)?)?;
        file.sync_all()?;
        fs::rename(next, self.path(POSITION))?;
        directory.sync_all()
    }

    /// Takes note of a position that a store or another machine has. One of an unrelated store is ignored, unless the known
    /// store never had a change. Returns what is remembered afterwards.
    pub(crate) fn learn(&self, position: &Position) -> Result<Remembered, Error> {
        let mut unsaved = self.unsaved.lock().unwrap_or_else(PoisonError::into_inner);
        let directory = self.lock();
        let before = self.read(unsaved.as_ref())?;
        let mut after = match &before {
            Some(before) => before.clone(),
            None => Remembered { owner: self.owner.clone(), machine: random_id()?, position: position.clone() },
        };
        if position.continues(&after.position) {
            after.position.join(position);
        } else if position.mismatch(&after.position).is_none() {
            self.list_missing(&after.position, position);
            after = Remembered { machine: random_id()?, position: position.clone(), ..after };
        }
        if before.as_ref() != Some(&after) || unsaved.is_some() {
            let saved = directory.and_then(|directory| self.save(&directory, &after));
            if let (Err(error), None, true) = (&saved, &*unsaved, self.data.exists()) {
                tracing::warn!("{}: {error}", self.path(POSITION).display());
            }
            *unsaved = saved.is_err().then(|| after.clone());
        }
        Ok(after)
    }

    pub(crate) fn forget(&self) -> Result<(), Error> {
        [POSITION].iter().chain(&LOGS).try_for_each(|name| match fs::remove_file(self.path(name)) {
            Err(error) if error.kind() != ErrorKind::NotFound => Err(error.into()),
            _ => Ok(()),
        })
    }

    /// Adds to the log. A failure only shortens the list of lost changes.
    pub(crate) fn log(&self, machine: &str, changes: &[(u64, String)]) {
        let [older, newer] = LOGS.map(|name| self.path(name));
        let time = utc(Timestamp::new(now()));
        let line = |(number, text): &(u64, String)| {
            format!("{machine} {number} {time}  {}\n", text.replace(char::is_control, " "))
        };
        let _ = self.lock().and_then(|_lock| {
            if fs::metadata(&newer).is_ok_and(|file| file.len() > LOG_BYTES_MAX) {
                fs::rename(&newer, older)?;
            }
            append(&newer, &String::from_iter(changes.iter().map(line)))
        });
    }

    /// The known changes that a store lacks. None stands for an empty store.
    pub(crate) fn missing(&self, known: &Position, found: Option<&Position>) -> Missing {
        let stored = |machine: &str| found.map_or(0, |found| found.count_of(machine));
        let lost = |line: &str| {
            let (machine, rest) = line.split_once(' ')?;
            let (number, description) = rest.split_once(' ')?;
            let number = number.parse::<u64>().ok()?;
            (number > stored(machine) && number <= known.count_of(machine)).then(|| description.to_owned())
        };
        let logs =
            LOGS.map(|name| String::from_utf8_lossy(&fs::read(self.path(name)).unwrap_or_default()).into_owned());
        let lacking = known.changes.iter().map(|(machine, count)| count.saturating_sub(stored(machine)));
        Missing {
            count: lacking.fold(0, u64::saturating_add),
            is_unrelated: found.is_none_or(|found| found.identity != known.identity),
            own: logs.iter().flat_map(|log| log.lines()).filter_map(lost).collect(),
        }
    }

    fn list_missing(&self, known: &Position, accepted: &Position) {
        let (lost, list) = (self.missing(known, Some(accepted)).own, self.path(MISSING));
        if lost.is_empty() {
            return;
        }
        if let Err(error) = append(&list, &(lost.join("\n") + "\n")) {
            tracing::warn!("{}: {error}", list.display());
        }
        tracing::warn!(
            "the accepted bank store lacks {} of this machine's changes: see {}",
            lost.len(),
            list.display()
        );
    }

    /// Leaves the positions of the stores in use for `accept-store`, which is another process.
    pub(crate) fn save_in_use(&self, positions: &[Position], now: Timestamp) {
        let _ = self.lock().and_then(|_lock| {
            let mut file = File::create(self.path(IN_USE))?;
            file.write_all(&serde_json::to_vec(positions)?)?;
            // The reader judges its age by the machine's clock, which a network file system does not share.
            file.set_modified(SystemTime::UNIX_EPOCH + Duration::from_millis(now.get()))
        });
    }

    /// Those positions, if the node has just saved them.
    pub(crate) fn in_use(&self) -> Option<Vec<Position>> {
        let _lock = self.lock().ok()?;
        let age = fs::metadata(self.path(IN_USE)).ok()?.modified().ok()?.elapsed().unwrap_or_default();
        serde_json::from_slice(&fs::read(self.path(IN_USE)).ok().filter(|_| age < IN_USE_LIFETIME)?).ok()
    }

    /// The file that lists this machine's changes which accepted stores lacked, if there were any.
    pub(crate) fn missing_list(&self) -> Option<PathBuf> {
        Some(self.path(MISSING)).filter(|path| path.exists())
    }
}

fn append(path: &Path, text: &str) -> io::Result<()> {
    File::options().append(true).create(true).open(path)?.write_all(text.as_bytes())
}

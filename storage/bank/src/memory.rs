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
use std::time::SystemTime;
use syndic_types::numbers::Timestamp;
use syndic_types::time_text::utc;

const DIRECTORY: &str = "bank-position";
const POSITION: &str = "position.json";
/// The older and the newer part of the log. A line has the change's number, its time and its description.
const LOGS: [&str; 2] = ["changes.1.log", "changes.log"];
/// The size of one part: about 200,000 changes.
const LOG_BYTES_MAX: u64 = 16 * 1024 * 1024;
const MISSING: &str = "missing.txt";

pub(crate) fn now() -> u64 {
    SystemTime::UNIX_EPOCH.elapsed().map_or(0, |since| since.as_millis().try_into().unwrap_or(u64::MAX))
}

/// The changes that a store lacks.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Missing {
    /// How many there are, as far as this machine knows.
    pub count: u64,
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
            self.give_up(&after, position);
            after.position = position.clone();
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
    pub(crate) fn log(&self, changes: &[(u64, String)]) {
        let [older, newer] = LOGS.map(|name| self.path(name));
        let time = utc(Timestamp::new(now()));
        let line = |(number, text): &(u64, String)| format!("{number} {time}  {}\n", text.escape_debug());
        let _ = self.lock().and_then(|_lock| {
            if fs::metadata(&newer).is_ok_and(|file| file.len() > LOG_BYTES_MAX) {
                fs::rename(&newer, older)?;
            }
            append(&newer, &String::from_iter(changes.iter().map(line)))
        });
    }

    /// The lines of the log that a store has, and the descriptions of those that it lacks.
    fn divide_log(&self, known: &Remembered, found: Option<&Position>) -> (String, Vec<String>) {
        let same = found.filter(|found| found.identity == known.position.identity);
        let stored = same.map_or(0, |found| found.count_of(&known.machine));
        let (mut kept, mut lost) = (String::new(), Vec::new());
        for name in LOGS {
            for line in String::from_utf8_lossy(&fs::read(self.path(name)).unwrap_or_default()).lines() {
                match line.split_once(' ').and_then(|(number, rest)| Some((number.parse::<u64>().ok()?, rest))) {
                    Some((number, rest)) if number > stored => lost.push(rest.to_owned()),
                    Some(_) => kept.extend([line, "\n"]),
                    None => {}
                }
            }
        }
        (kept, lost)
    }

    /// What a store lacks. None stands for an empty one.
    pub(crate) fn missing(&self, known: &Remembered, found: Option<&Position>) -> Missing {
        let all = || known.position.changes.values().fold(0, |sum: u64, count| sum.saturating_add(*count));
        let count = found.map_or_else(all, |found| found.lacks(&known.position));
        Missing { count, own: self.divide_log(known, found).1 }
    }

    /// Moves the changes that an accepted store lacks out of the log, because their numbers will be used again.
    fn give_up(&self, known: &Remembered, accepted: &Position) {
        let (kept, lost) = self.divide_log(known, Some(accepted));
        if lost.is_empty() {
            return;
        }
        let ([older, newer], list) = (LOGS.map(|name| self.path(name)), self.path(MISSING));
        match append(&list, &(lost.join("\n") + "\n")).and_then(|()| fs::write(newer, kept)) {
            Ok(()) => drop(fs::remove_file(older)),
            Err(error) => tracing::warn!("{}: {error}", list.display()),
        }
        tracing::warn!(
            "the accepted bank store lacks {} of this machine's changes: see {}",
            lost.len(),
            list.display()
        );
    }

    /// The file that lists this machine's changes which accepted stores lacked, if there were any.
    pub(crate) fn missing_list(&self) -> Option<PathBuf> {
        Some(self.path(MISSING)).filter(|path| path.exists())
    }
}

fn append(path: &Path, text: &str) -> io::Result<()> {
    File::options().append(true).create(true).open(path)?.write_all(text.as_bytes())
}

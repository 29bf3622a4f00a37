//! One journal takes the place of another, with another vote key: a node that is killed meanwhile finds either the old one whole,
//! or finishes. The old one is erased with its key: whoever trusts an old set of validators believes what its keys sign.

use super::mark::{mark_path, sync_directory};
use super::{JournalError, VoteJournal, disk_error, new_path};
use crate::engine::database;
use crate::engine::error::StorageError;
use crate::engine::options::Instance;
use std::path::{Path, PathBuf};

/// Where the journal of the next vote key waits: like a data directory of its own, in which it is made and opened.
pub fn next_journal_directory(data_directory: &Path) -> PathBuf {
    data_directory.join("next-vote-key")
}

/// Where the old journal lies until the new one is in its place.
fn retired_directory(data_directory: &Path) -> PathBuf {
    next_journal_directory(data_directory).join("retired")
}

impl VoteJournal {
    /// Moves a journal aside that must not vote again, whatever its state; gives where it is, if there was one.
    ///
    /// # Errors
    /// A process uses it, or the disk fails.
    pub fn retire(data_directory: &Path) -> Result<Option<PathBuf>, JournalError> {
        let numbered = |number: u32| data_directory.join(format!("retired-journal-{number}"));
        let retired = (1..).map(numbered).find(|place| !place.exists());
        Self::retire_to(data_directory, retired.unwrap_or_else(|| numbered(0)))
    }

    fn retire_to(data_directory: &Path, retired: PathBuf) -> Result<Option<PathBuf>, JournalError> {
        let path = data_directory.join(Instance::Journal.directory_name());
        let is_there = path.try_exists().map_err(|error| disk_error(&path, &error))?;
        if is_there && let Err(error @ StorageError::Locked { .. }) = database::check_unlocked(&path) {
            return Err(error.into());
        }
        let parts = [mark_path(data_directory), path, new_path(data_directory)];
        let left: Vec<PathBuf> = parts.into_iter().filter(|part| part.exists()).collect();
        if left.is_empty() {
            return Ok(None);
        }
        std::fs::create_dir_all(&retired).map_err(|error| disk_error(&retired, &error))?;
        // The mark goes first: without it nothing votes.
        for part in left {
            let to = retired.join(part.file_name().unwrap_or_default());
            std::fs::rename(&part, &to).map_err(|error| disk_error(&part, &error))?;
        }
        sync_directory(data_directory)?;
        Ok(Some(retired))
    }

    /// Erases the journal of a data directory, and puts the one of the next vote key there. No process may use either.
    ///
    /// # Errors
    /// One is in use, or the disk fails.
    pub fn succeed(data_directory: &Path) -> Result<(), JournalError> {
        Self::retire_to(data_directory, retired_directory(data_directory))?;
        Self::finish_succession(data_directory)
    }

    /// Finishes what a process was killed at; else does nothing.
    ///
    /// # Errors
    /// The disk fails.
    pub fn finish_succession(data_directory: &Path) -> Result<(), JournalError> {
        let next = next_journal_directory(data_directory);
        let (from, to) = (mark_path(&next), mark_path(data_directory));
        // The mark comes last: until it is there, nothing votes.
        if to.exists() || !from.exists() {
            let retired = retired_directory(data_directory);
            if to.exists() && retired.exists() {
                std::fs::remove_dir_all(&retired).map_err(|error| disk_error(&retired, &error))?;
            }
            return Ok(());
        }
        let journal = next.join(Instance::Journal.directory_name());
        if journal.exists() {
            // The process may have been killed when only the mark of the old journal was retired: the new mark is not for that one.
            Self::retire_to(data_directory, retired_directory(data_directory))?;
            let place = new_path(data_directory);
            std::fs::rename(&journal, &place).map_err(|error| disk_error(&place, &error))?;
        }
        std::fs::rename(&from, &to).map_err(|error| disk_error(&to, &error))?;
        sync_directory(data_directory)?;
        std::fs::remove_dir_all(&next).map_err(|error| disk_error(&next, &error))?;
        Ok(())
    }
}

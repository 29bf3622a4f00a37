//! Moving a journal to another directory, which may be on another file system.
//!
//! A journal votes only with its mark. The source loses its mark before the copy gets one, so at most one of them can
//! ever vote, wherever the move is interrupted. Repeating the move completes it.

use super::mark::{self, mark_path, sync_directory};
use super::{JournalError, VoteJournal, disk_error, finish_move, new_path, next_journal_directory};
use crate::engine::database;
use crate::engine::error::StorageError;
use crate::engine::options::Instance;
use std::fs::File;
use std::path::{Path, PathBuf};

/// The source's mark, from when the copy is complete until the source is deleted.
fn departed(directory: &Path) -> PathBuf {
    mark_path(directory).with_extension("departed")
}

/// The copy's mark, until the source has lost its own.
fn arriving(directory: &Path) -> PathBuf {
    mark_path(directory).with_extension("arriving")
}

fn journal_in(directory: &Path) -> PathBuf {
    directory.join(Instance::Journal.directory_name())
}

fn at(path: &Path) -> impl Fn(std::io::Error) -> StorageError + '_ {
    move |error| disk_error(path, &error)
}

impl VoteJournal {
    /// Moves the journal, and that of the next vote key, between two directories. Returns whether there was one. Internal to
    /// Syndic's crates.
    ///
    /// # Errors
    /// The journal is in use or damaged, the destination has one already, or a disk fails.
    #[doc(hidden)]
    pub fn relocate(from: &Path, to: &Path) -> Result<bool, JournalError> {
        let _lock = lock(from)?;
        Self::finish_succession(from)?;
        if mark_path(from).exists() && Self::is_expected(to) {
            return Err(JournalError::Exists { path: journal_in(to) });
        }
        // The next key goes first: left alone in the source, it would be taken for an interrupted succession.
        let next = next_journal_directory(from);
        let had_next = move_one(&next, &next_journal_directory(to))?;
        if had_next {
            std::fs::remove_dir_all(&next).map_err(at(&next))?;
        }
        Ok(move_one(from, to)? || had_next)
    }
}

/// Takes the storage engine's lock, so that no node opens the journal while it is copied.
fn lock(directory: &Path) -> Result<Option<File>, StorageError> {
    let path = journal_in(directory);
    let Ok(file) = File::options().write(true).open(path.join("LOCK")) else { return Ok(None) };
    rustix::fs::fcntl_lock(&file, rustix::fs::FlockOperation::NonBlockingLockExclusive)
        .map_err(|_| StorageError::Locked { path })?;
    Ok(Some(file))
}

fn move_one(from: &Path, to: &Path) -> Result<bool, JournalError> {
    if mark_path(from).exists() {
        copy(from, to)?;
        finish_move(from, &mark_path(from), &departed(from))?;
    } else if !departed(from).exists() {
        if journal_in(from).exists() {
            return Err(super::damaged(&mark_path(from), "the file is missing, although a vote journal exists").into());
        }
        return Ok(false);
    }
    let key_in = |path: &Path| Some(mark::parse(&std::fs::read_to_string(path).ok()?)?.0);
    let is_copy = |path: &Path| key_in(path).is_some_and(|key| Some(key) == key_in(&departed(from)));
    if !mark_path(to).exists() && is_copy(&arriving(to)) {
        finish_move(to, &arriving(to), &mark_path(to))?;
    }
    // The copy may have voted since, so the source never takes its place again.
    if !is_copy(&mark_path(to)) {
        return Err(JournalError::Missing { path: journal_in(to) });
    }
    if !journal_in(to).exists() {
        finish_move(to, &new_path(to), &journal_in(to))?;
    }
    if journal_in(from).exists() {
        std::fs::remove_dir_all(journal_in(from)).map_err(at(from))?;
    }
    std::fs::remove_file(departed(from)).map_err(at(from))?;
    sync_directory(from)?;
    Ok(true)
}

/// Copies a journal and its mark under names with which they cannot vote.
fn copy(from: &Path, to: &Path) -> Result<(), JournalError> {
    if VoteJournal::is_expected(to) {
        return Err(JournalError::Exists { path: journal_in(to) });
    }
    let (source, target) = (journal_in(from), new_path(to));
    if !source.exists() {
        if !new_path(from).exists() {
            return Err(JournalError::Missing { path: source });
        }
        finish_move(from, &new_path(from), &source)?;
    }
    if target.exists() {
        std::fs::remove_dir_all(&target).map_err(at(&target))?;
    }
    database::create_directory(&target)?;
    let copy_file = |from: &Path, to: &Path| {
        std::fs::copy(from, to).and_then(|_| File::open(to)?.sync_all()).map_err(|error| disk_error(to, &error))
    };
    // Closing any handle of the lock file would release the lock.
    for (name, _) in database::files(&source)?.into_iter().filter(|(name, _)| name != "LOCK") {
        copy_file(&source.join(&name), &target.join(&name))?;
    }
    sync_directory(&target)?;
    copy_file(&mark_path(from), &arriving(to))?;
    sync_directory(to)?;
    // For the next key's directory, which is new itself.
    sync_directory(&to.join(".."))?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::genesis::ChainId;
    use syndic_types::hash::Digest;
    use syndic_types::signature::SecretKey;

    fn starts(directory: &Path) -> Option<u64> {
        VoteJournal::open(directory, ChainId(Digest::from_bytes([1; 32]))).ok().map(|(_, content)| content.starts())
    }

    fn directories() -> [tempfile::TempDir; 2] {
        let both = [(); 2].map(|()| tempfile::tempdir().unwrap());
        VoteJournal::create(both[0].path(), &SecretKey::from_seed(&[1; 32])).unwrap();
        assert_eq!(starts(both[0].path()), Some(1));
        both
    }

    #[test]
    fn an_interrupted_move_never_leaves_two_journals_and_is_completed_by_the_next() {
        for done in 0..4 {
            let both = directories();
            let (from, to) = (both[0].path(), both[1].path());
            if done == 0 {
                VoteJournal::create(&next_journal_directory(from), &SecretKey::from_seed(&[2; 32])).unwrap();
            } else {
                copy(from, to).unwrap();
            }
            let renames = [(2, mark_path(from), departed(from)), (3, arriving(to), mark_path(to))];
            for (_, before, after) in renames.iter().filter(|(step, ..)| *step <= done) {
                std::fs::rename(before, after).unwrap();
            }
            let usable = [from, to].map(|directory| starts(directory).is_some());
            assert_eq!(usable, [done < 2, done == 3], "after {done} steps");
            assert!(VoteJournal::relocate(from, to).unwrap());
            assert_eq!(starts(to), Some(if done == 2 { 2 } else { 3 }), "after {done} steps");
            assert_eq!(starts(&next_journal_directory(to)).is_some(), done == 0);
            assert_eq!(std::fs::read_dir(from).unwrap().count(), 0);
            assert!(!VoteJournal::relocate(from, to).unwrap());
        }
    }

    #[test]
    fn a_move_neither_replaces_a_journal_nor_revives_the_source_for_an_empty_volume() {
        let ([from, empty], [other, _]) = (directories(), directories());
        assert!(matches!(VoteJournal::relocate(from.path(), other.path()), Err(JournalError::Exists { .. })));
        assert_eq!([from.path(), other.path()].map(starts), [Some(2); 2]);
        std::fs::rename(mark_path(from.path()), departed(from.path())).unwrap();
        assert!(matches!(VoteJournal::relocate(from.path(), empty.path()), Err(JournalError::Missing { .. })));
        assert_eq!([from.path(), empty.path()].map(starts), [None; 2]);
    }
}

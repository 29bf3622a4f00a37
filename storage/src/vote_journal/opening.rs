//! Creating and opening a journal. Opening never creates one.

use super::mark::{Mark, mark_path};
use super::{JournalContent, JournalError, TABLES, VoteJournal, damaged, finish_move, new_path, with_cure};
use crate::engine::database::{self, Database, UNBOUND, Writes, disk_error};
use crate::engine::error::StorageError;
use crate::engine::metadata::{self, Metadata};
use crate::engine::options::Instance;
use crate::engine::wal_check::{LogsEnd, check_logs};
use std::path::Path;
use syndic_types::genesis::ChainId;
use syndic_types::signature::{PublicKey, SecretKey};

impl VoteJournal {
    /// Creates the journal for a new vote key, which is stored nowhere else. Keys are generated before the genesis
    /// exists, so the journal is bound to a chain only when it is first opened.
    ///
    /// # Errors
    /// The data directory has or had a journal, or the disk fails.
    pub fn create(data_directory: &Path, vote_key: &SecretKey) -> Result<(), JournalError> {
        Self::create_with(data_directory, vote_key.public(), &vote_key.seed()[..])
    }

    /// The same for a key in any stored form: its seed, or the seed wrapped by another key. Internal to Syndic's crates.
    ///
    /// # Errors
    /// As for [`Self::create`].
    #[doc(hidden)]
    pub fn create_with(data_directory: &Path, vote_key: PublicKey, stored: &[u8]) -> Result<(), JournalError> {
        let path = data_directory.join(Instance::Journal.directory_name());
        for path in [mark_path(data_directory), path.clone()] {
            if path.try_exists().map_err(|error| disk_error(&path, &error))? {
                return Err(JournalError::Exists { path });
            }
        }
        let new = new_path(data_directory);
        if new.try_exists().map_err(|error| disk_error(&new, &error))? {
            // Without a mark file, the earlier creation never finished, so its key has signed nothing.
            std::fs::remove_dir_all(&new).map_err(|error| disk_error(&new, &error))?;
        }
        let (database, _) = Database::open(&new, Instance::Journal, &TABLES, UNBOUND)?;
        let mut writes = Writes::default();
        writes.put::<Metadata>(&database, &metadata::VOTE_KEY, &stored.to_vec())?;
        writes.put::<Metadata>(&database, &metadata::STARTS, &0u64.to_be_bytes().to_vec())?;
        database.finish_creation(writes, UNBOUND)?;
        database.flush_all()?;
        drop(database);
        Mark::create(data_directory, vote_key)?;
        finish_move(data_directory, &new, &path)?;
        Ok(())
    }

    /// Whether the data directory has, or had, a journal.
    pub fn is_expected(data_directory: &Path) -> bool {
        mark_path(data_directory).exists() || data_directory.join(Instance::Journal.directory_name()).exists()
    }

    /// Opens the journal, reads its records, and durably increments the incarnation number.
    ///
    /// # Errors
    /// The journal is missing, corrupt or locked, or belongs to another chain.
    pub fn open(data_directory: &Path, chain: ChainId) -> Result<(Self, JournalContent), JournalError> {
        Self::open_with(data_directory, chain, |stored| {
            let seed = <[u8; 32]>::try_from(stored).map_err(|_| StorageError::Damaged {
                path: data_directory.join(Instance::Journal.directory_name()),
                cause: "the vote key is not stored in plain form".to_owned(),
                cure: "open the journal with the `key_wrap` setting that wrapped the key",
            })?;
            Ok(SecretKey::from_seed(&seed))
        })
    }

    /// The same with a function that gets the vote key from its stored form. Internal to Syndic's crates.
    ///
    /// # Errors
    /// As for [`Self::open`], or the function fails or returns another key than the journal's.
    #[doc(hidden)]
    pub fn open_with<E: From<JournalError>>(
        data_directory: &Path,
        chain: ChainId,
        key_of: impl FnOnce(&[u8]) -> Result<SecretKey, E>,
    ) -> Result<(Self, JournalContent), E> {
        let (database, mark) = open_database(data_directory, chain)?;
        let vote_key = key_of(&stored_key(&database).map_err(JournalError::from)?)?;
        Self::read(database, mark, vote_key).map_err(|error| JournalError::from(with_cure(error)).into())
    }
}

pub(super) fn stored_key(database: &Database) -> Result<Vec<u8>, StorageError> {
    let stored = database.get::<Metadata>(&metadata::VOTE_KEY).map_err(with_cure)?;
    stored.ok_or_else(|| damaged(database.path(), "the vote key is missing"))
}

pub(super) fn open_database(data_directory: &Path, chain: ChainId) -> Result<(Database, Mark), JournalError> {
    let path = data_directory.join(Instance::Journal.directory_name());
    let is_there = path.try_exists().map_err(|error| disk_error(&path, &error))?;
    let mark = match (Mark::open(data_directory)?, is_there) {
        (None, false) => return Err(JournalError::NeverMade { path }),
        (None, true) => {
            return Err(
                damaged(&mark_path(data_directory), "the file is missing, although a vote journal exists").into()
            );
        }
        (Some(mark), true) => mark,
        (Some(mark), false) if new_path(data_directory).exists() => {
            finish_move(data_directory, &new_path(data_directory), &path)?;
            mark
        }
        (Some(_), false) => return Err(JournalError::Missing { path }),
    };
    // Check before opening, because opening would create an empty database.
    if database::is_new(&path).map_err(with_cure)? {
        return Err(damaged(&path, "the journal is empty, although one was created here").into());
    }
    refuse_damaged_logs(&path).map_err(with_cure)?;
    let (database, is_new) = Database::open(&path, Instance::Journal, &TABLES, chain).map_err(with_cure)?;
    if is_new {
        return Err(damaged(&path, "the journal is empty, although one was created here").into());
    }
    Ok((database, mark))
}

/// Fails if RocksDB's write-ahead log is corrupt before its end. A torn last write is fine: it was never confirmed.
fn refuse_damaged_logs(path: &Path) -> Result<(), StorageError> {
    match check_logs(path)? {
        LogsEnd::Whole => {}
        LogsEnd::Torn { file, at } => tracing::warn!(
            file = %file.display(),
            at,
            "discarded an incomplete last write to the vote journal; its messages were never sent"
        ),
        LogsEnd::Damaged { file, cause } => return Err(damaged(&file, cause)),
    }
    Ok(())
}

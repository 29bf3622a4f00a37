//! Replacing the stored form of a vote key, so that no file of the journal keeps the earlier form.

use super::opening::{open_database, stored_key};
use super::{JournalError, VoteJournal};
use crate::engine::database::{self, Durability, UNBOUND, Writes, disk_error};
use crate::engine::error::StorageError;
use crate::engine::metadata::{self, Metadata};
use std::path::Path;
use syndic_types::signature::SecretKey;

const CURE_LEFTOVER: &str =
    "run this command again; if the file remains, replace the key with `syndic-node new-vote-key`";

impl VoteJournal {
    /// Replaces the stored form of the vote key by the one that `convert` returns with the key. Then it rewrites the table files and drops
    /// the write-ahead logs, also if the form is unchanged, so that a second call completes an interrupted one. Internal
    /// to Syndic's crates.
    ///
    /// # Errors
    /// The journal is missing, corrupt or in use, `convert` fails, or a file still contains the plain key.
    #[doc(hidden)]
    pub fn convert_key<E: From<JournalError>>(
        directory: &Path,
        convert: impl FnOnce(&[u8]) -> Result<(SecretKey, Vec<u8>), E>,
    ) -> Result<(), E> {
        // The genesis may not exist yet, and the chain makes no difference here.
        let (database, _) = match open_database(directory, UNBOUND) {
            Err(JournalError::Storage(StorageError::WrongChain { found, .. })) => open_database(directory, found),
            opened => opened,
        }?;
        let before = stored_key(&database).map_err(JournalError::from)?;
        let (key, after) = convert(&before)?;
        let replace = move || -> Result<(), StorageError> {
            let mut writes = Writes::default();
            writes.put::<Metadata>(&database, &metadata::VOTE_KEY, &after)?;
            database.write(writes, Durability::Disk)?;
            database.flush_all()?;
            database.rewrite_all();
            let path = database.path().to_owned();
            drop(database);
            if after == key.seed() { Ok(()) } else { check_gone(&path, &key.seed()) }
        };
        replace().map_err(|error| JournalError::from(error).into())
    }
}

fn check_gone(journal: &Path, secret: &[u8; 32]) -> Result<(), StorageError> {
    // Table files are compressed, which can merge the key's first or last bytes with those around them.
    let middle = &secret[8..24];
    for (name, _) in database::files(journal)? {
        let file = journal.join(name);
        let bytes = std::fs::read(&file).map_err(|error| disk_error(&file, &error))?;
        if bytes.windows(middle.len()).any(|window| window == middle) {
            let cause = "the file still contains the plain vote key".to_owned();
            return Err(StorageError::Damaged { path: file, cause, cure: CURE_LEFTOVER });
        }
    }
    super::mark::sync_directory(journal)
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::genesis::ChainId;
    use syndic_types::hash::Digest;

    #[test]
    fn a_converted_key_is_in_no_file_and_the_journal_keeps_its_content() {
        let (directory, chain) = (tempfile::tempdir().unwrap(), ChainId(Digest::from_bytes([1; 32])));
        let (place, files) = (directory.path(), directory.path().join("journal"));
        let seed: [u8; 32] = std::array::from_fn(|index| u8::try_from(index).unwrap().wrapping_mul(37));
        let key = SecretKey::from_seed(&seed);
        VoteJournal::create(place, &key).unwrap();
        VoteJournal::open(place, chain).unwrap().0.follow(3, Digest::ZERO).unwrap();
        assert!(check_gone(&files, &seed).is_err());

        VoteJournal::convert_key::<JournalError>(place, |_| Ok((key.clone(), vec![9; 60]))).unwrap();
        check_gone(&files, &seed).unwrap();
        assert!(VoteJournal::open(place, chain).err().unwrap().to_string().contains("`key_wrap`"));
        let open = |key: SecretKey| VoteJournal::open_with::<JournalError>(place, chain, |_| Ok(key));
        assert!(open(SecretKey::from_seed(&[2; 32])).is_err());
        let (journal, content) = open(key).unwrap();
        assert_eq!((journal.followed().unwrap(), content.starts()), (Some((3, Digest::ZERO)), 2));
    }
}

//! The mark beside the journal: a small file in the data directory that says whose journal there must be, and the
//! number of the last group that was confirmed. A journal that is missing, another one, or shorter than the mark
//! says is thus noticed.
//!
//! The number is overwritten in place after each confirmed group, without a sync: after a power cut it may lag,
//! which loses sharpness and never raises a false alarm.

use crate::engine::database::disk_error;
use crate::engine::error::StorageError;
use std::fs::File;
use std::io::Read;
use std::os::unix::fs::{FileExt, OpenOptionsExt};
use std::path::{Path, PathBuf};
use syndic_types::hash::parse_hex;
use syndic_types::signature::PublicKey;

const FILE_NAME: &str = "vote-journal.mark";
const TITLE: &str = "syndic vote journal 1\n";
const NUMBER_DIGITS: usize = 20;

pub(crate) struct Mark {
    file: File,
    path: PathBuf,
    pub(crate) vote_key: PublicKey,
    pub(crate) confirmed: u64,
}

pub(crate) fn mark_path(data_directory: &Path) -> PathBuf {
    data_directory.join(FILE_NAME)
}

pub(crate) fn content(vote_key: &PublicKey, confirmed: u64) -> String {
    let key: String = vote_key.as_bytes().iter().map(|byte| format!("{byte:02x}")).collect();
    format!("{TITLE}{key}\n{confirmed:0NUMBER_DIGITS$}\n")
}

/// Reads a mark; only what [`content`] writes is one.
pub(crate) fn parse(text: &str) -> Option<(PublicKey, u64)> {
    let mut lines = text.strip_prefix(TITLE)?.lines();
    let key = PublicKey::Ed25519(parse_hex(lines.next()?)?);
    let confirmed = lines.next()?.parse().ok()?;
    (content(&key, confirmed) == text).then_some((key, confirmed))
}

pub(crate) fn sync_directory(path: &Path) -> Result<(), StorageError> {
    File::open(path).and_then(|directory| directory.sync_all()).map_err(|error| disk_error(path, &error))
}

impl Mark {
    pub(crate) fn create(data_directory: &Path, vote_key: PublicKey) -> Result<(), StorageError> {
        let path = mark_path(data_directory);
        let make = || {
            let file = File::options().write(true).create_new(true).mode(0o600).open(&path)?;
            file.write_all_at(content(&vote_key, 0).as_bytes(), 0)?;
            file.sync_all()
        };
        make().map_err(|error| disk_error(&path, &error))?;
        sync_directory(data_directory)
    }

    /// The mark, or `None` if there never was a journal.
    pub(crate) fn open(data_directory: &Path) -> Result<Option<Self>, StorageError> {
        let path = mark_path(data_directory);
        let mut text = String::new();
        let mut open = || {
            let mut file = File::options().read(true).write(true).open(&path)?;
            file.read_to_string(&mut text)?;
            Ok(file)
        };
        let file = match open() {
            Ok(file) => file,
            Err(error) if std::io::Error::kind(&error) == std::io::ErrorKind::NotFound => return Ok(None),
            Err(error) => return Err(disk_error(&path, &error)),
        };
        let (vote_key, confirmed) = parse(&text).ok_or_else(|| StorageError::Damaged {
            path: path.clone(),
            cause: "not a valid vote journal mark file".to_owned(),
            cure: super::CURE,
        })?;
        Ok(Some(Self { file, path, vote_key, confirmed }))
    }

    pub(crate) fn confirm(&mut self, number: u64) -> Result<(), StorageError> {
        self.confirmed = number;
        let text = content(&self.vote_key, number);
        self.file.write_all_at(text.as_bytes(), 0).map_err(|error| disk_error(&self.path, &error))
    }

    pub(crate) fn sync(&self) -> Result<(), StorageError> {
        self.file.sync_data().map_err(|error| disk_error(&self.path, &error))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_is_written_as_a_mark_is_one() {
        let key = PublicKey::Ed25519([7; 32]);
        let text = content(&key, 1207);
        assert_eq!(parse(&text), Some((key, 1207)));
        assert_eq!(content(&key, u64::MAX).len(), text.len(), "it is overwritten in place");
        let changed = [
            text.replace("0001207", "+001207"),
            text.replace("00001207", "1207"),
            format!("{text}x"),
            text.trim_end().to_owned(),
            text.replace('\n', "\r\n"),
            String::new(),
        ];
        for changed in changed {
            assert_eq!(parse(&changed), None, "{changed:?}");
        }
    }
}

//! The time of the newest block in the last successful backup, in a file of the data directory, for monitoring.

use crate::engine::database::disk_error;
use crate::engine::error::StorageError;
use std::fs::File;
use std::io::Write;
use std::path::Path;
use syndic_types::numbers::Timestamp;

/// It holds milliseconds since the Unix epoch, in decimal.
const NAME: &str = "last-backup";
/// The same for a backup that counts only once it is uploaded.
const UNRECORDED: &str = "last-backup-unrecorded";

/// Internal: the time up to which a data directory is backed up; `None` if never, or if the record is unreadable.
#[doc(hidden)]
pub fn last_backup(data_directory: &Path) -> Option<Timestamp> {
    read(&data_directory.join(NAME))
}

/// Internal: the time of the newest block in the last backup, if that backup did not record itself.
#[doc(hidden)]
pub fn unrecorded_backup(data_directory: &Path) -> Option<Timestamp> {
    read(&data_directory.join(UNRECORDED))
}

/// Internal: replaces or deletes the time that [`unrecorded_backup`] returns.
///
/// # Errors
/// The disk fails.
#[doc(hidden)]
pub fn set_unrecorded_backup(data_directory: &Path, time: Option<Timestamp>) -> Result<(), StorageError> {
    let path = data_directory.join(UNRECORDED);
    match time {
        Some(time) => replace(&path, time),
        None if path.exists() => std::fs::remove_file(&path).map_err(|error| disk_error(&path, &error)),
        None => Ok(()),
    }
}

fn read(path: &Path) -> Option<Timestamp> {
    std::fs::read_to_string(path).ok()?.trim().parse::<u64>().ok().map(Timestamp::new)
}

/// Internal: atomically replaces the time that [`last_backup`] returns.
///
/// # Errors
/// The disk fails.
#[doc(hidden)]
pub fn record_backup(data_directory: &Path, time: Timestamp) -> Result<(), StorageError> {
    replace(&data_directory.join(NAME), time)
}

fn replace(path: &Path, time: Timestamp) -> Result<(), StorageError> {
    let unfinished = path.with_extension("new");
    let write = || {
        let mut file = File::create(&unfinished)?;
        writeln!(file, "{}", time.get())?;
        file.sync_all()?;
        std::fs::rename(&unfinished, path)
    };
    write().map_err(|error| disk_error(path, &error))
}

//! The time of the last successful backup, in a file of the data directory, for monitoring.

use crate::engine::database::disk_error;
use crate::engine::error::StorageError;
use std::fs::File;
use std::io::Write;
use std::path::Path;
use syndic_types::numbers::Timestamp;

/// It holds milliseconds since the Unix epoch, in decimal.
const NAME: &str = "last-backup";

/// Internal: when a data directory was last backed up; `None` if never, or if the record is unreadable.
#[doc(hidden)]
pub fn last_backup(data_directory: &Path) -> Option<Timestamp> {
    std::fs::read_to_string(data_directory.join(NAME)).ok()?.trim().parse::<u64>().ok().map(Timestamp::new)
}

/// Internal: replaces that time atomically.
///
/// # Errors
/// The disk fails.
#[doc(hidden)]
pub fn record_backup(data_directory: &Path, time: Timestamp) -> Result<(), StorageError> {
    let path = data_directory.join(NAME);
    let unfinished = path.with_extension("new");
    let write = || {
        let mut file = File::create(&unfinished)?;
        writeln!(file, "{}", time.get())?;
        file.sync_all()?;
        std::fs::rename(&unfinished, &path)
    };
    write().map_err(|error| disk_error(&path, &error))
}

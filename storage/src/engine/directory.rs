//! The directory of a RocksDB instance, looked at without the library: whether it is new, locked, or has stray files.

use crate::engine::database::disk_error;
use crate::engine::error::{CURE_RESYNC, StorageError};
use std::os::unix::fs::DirBuilderExt;
use std::path::Path;

/// Refuses an instance that a process has open.
pub(crate) fn check_unlocked(path: &Path) -> Result<(), StorageError> {
    // The library locks this file; one that is missing is locked by nobody.
    let Ok(file) = std::fs::File::options().write(true).open(path.join("LOCK")) else { return Ok(()) };
    rustix::fs::fcntl_lock(&file, rustix::fs::FlockOperation::NonBlockingLockExclusive)
        .map_err(|_| StorageError::Locked { path: path.to_owned() })
}

/// Names and sizes of a directory's files.
pub(crate) fn files(path: &Path) -> Result<Vec<(String, u64)>, StorageError> {
    let entries = std::fs::read_dir(path).map_err(|error| match error.kind() {
        std::io::ErrorKind::NotADirectory => StorageError::Damaged {
            path: path.to_owned(),
            cause: "expected a directory, found a file".to_owned(),
            cure: CURE_RESYNC,
        },
        _ => disk_error(path, &error),
    })?;
    let mut files = Vec::new();
    for entry in entries {
        let entry = entry.map_err(|error| disk_error(path, &error))?;
        // A file that compaction deletes in this moment counts as nothing.
        let bytes = entry.metadata().map_or(0, |metadata| metadata.len());
        files.push((entry.file_name().to_string_lossy().into_owned(), bytes));
    }
    Ok(files)
}

/// Whether a file of an instance is a write-ahead log: `000012.log`. The library's own log has no such ending.
pub(crate) fn is_write_ahead_log(name: &str) -> bool {
    name.strip_suffix(".log").is_some_and(is_number)
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether the library would take a file for one of its own, though it never writes such a name. It aborts on some.
fn is_stray(name: &str) -> bool {
    let number = name.strip_prefix("MANIFEST-").or_else(|| {
        let (number, ending) = name.split_once('.')?;
        ["log", "sst", "ldb", "blob"].contains(&ending).then_some(number)
    });
    let is_canonical =
        |text: &str| text.parse::<u64>().is_ok_and(|number| number > 0 && format!("{number:06}") == text);
    number.is_some_and(|number| is_number(number) && !is_canonical(number))
}

/// Whether nothing was ever stored here. The library writes `CURRENT` first; tables or logs without it are what
/// is left of an instance.
pub(crate) fn is_new(path: &Path) -> Result<bool, StorageError> {
    if !path.try_exists().map_err(|error| disk_error(path, &error))? {
        return Ok(true);
    }
    let files = files(path)?;
    if let Some((name, _)) = files.iter().find(|(name, _)| is_stray(name)) {
        return Err(StorageError::Stray { path: path.join(name) });
    }
    if files.iter().any(|(name, _)| name == "CURRENT") {
        // The first start may have been killed while the library made the column families.
        let holds_data =
            |(name, bytes): &(String, u64)| name.ends_with(".sst") || (is_write_ahead_log(name) && *bytes > 0);
        return Ok(!files.iter().any(holds_data));
    }
    let remains = files.iter().find(|(name, _)| name.ends_with(".sst") || is_write_ahead_log(name));
    match remains {
        None => Ok(true),
        Some((name, _)) => Err(StorageError::Damaged {
            path: path.join("CURRENT"),
            cause: format!("the file is missing, although {name} exists"),
            cure: CURE_RESYNC,
        }),
    }
}

pub(crate) fn create_directory(path: &Path) -> Result<(), StorageError> {
    let mut builder = std::fs::DirBuilder::new();
    builder.recursive(true).mode(0o700).create(path).map_err(|error| disk_error(path, &error))
}

#[cfg(test)]
mod tests {
    use crate::engine::database::{Database, Family, UNBOUND, Writes};
    use crate::engine::error::StorageError;
    use crate::engine::options::Instance;
    use crate::tables::batch_bodies::BatchBodies;

    fn open(path: &std::path::Path) -> Result<(Database, bool), StorageError> {
        Database::open(path, Instance::Batches, &[Family::of::<BatchBodies>()], UNBOUND)
    }

    #[test]
    fn a_store_whose_creation_was_interrupted_is_new() {
        let directory = tempfile::tempdir().unwrap();
        drop(Database::open(directory.path(), Instance::Batches, &[], UNBOUND).unwrap());
        assert!(open(directory.path()).unwrap().1);
    }

    #[test]
    fn a_stray_file_is_named_or_does_no_harm() {
        let directory = tempfile::tempdir().unwrap();
        open(directory.path()).unwrap().0.finish_creation(Writes::default(), UNBOUND).unwrap();
        for (name, is_refused) in
            [("000000.log", true), ("1.log", true), ("0.sst", true), (".log", false), ("notes.txt", false)]
        {
            let path = directory.path().join(name);
            std::fs::write(&path, "x").unwrap();
            match open(directory.path()) {
                Err(StorageError::Stray { path: named }) => assert!(is_refused && named == path, "{name}"),
                opened => assert!(!is_refused && !opened.unwrap().1, "{name}"),
            }
            std::fs::remove_file(path).unwrap();
        }
    }
}

//! The directory of a RocksDB instance, looked at without the library: whether it is new or locked, has stray files,
//! or lacks room.

use crate::engine::database::disk_error;
use crate::engine::error::{CURE_RESYNC, StorageError};
use std::io::Write;
use std::os::unix::fs::DirBuilderExt;
use std::path::Path;

/// The free space without which no instance is opened. RocksDB's text log needs about 200 KiB; the rest is a margin for
/// concurrent writers.
const OPENING_BYTES_MIN: u64 = 2 * 1024 * 1024;
/// The size of a trial write, which also detects a quota.
const PROBE_BYTES: usize = 256 * 1024;

/// No instance numbers its files this high. RocksDB continues from the highest number that it finds, and aborts at 2^62.
const FILE_NUMBER_END: u64 = 1 << 48;

/// Refuses to open an instance on a full disk. While it opens one, RocksDB writes its options to a text log in the directory,
/// at every log level, and version 7 aborts the process if that write fails.
pub(crate) fn check_room(path: &Path) -> Result<(), StorageError> {
    // Some file systems report no size.
    if let Ok(system) = rustix::fs::statvfs(path)
        && system.f_blocks > 0
    {
        check_free(path, system.f_bavail.saturating_mul(system.f_frsize))?;
    }
    let probe = tempfile::tempfile_in(path).and_then(|mut file| file.write_all(&vec![0x5a; PROBE_BYTES]));
    probe.map_err(|error| disk_error(path, &error))
}

fn check_free(path: &Path, free: u64) -> Result<(), StorageError> {
    if free >= OPENING_BYTES_MIN {
        return Ok(());
    }
    let cause =
        format!("the disk is full: {free} bytes are free, and opening the store needs {OPENING_BYTES_MIN} bytes");
    Err(StorageError::Disk { path: path.to_owned(), cause })
}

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
    let is_canonical = |text: &str| {
        text.parse::<u64>().is_ok_and(|number| (1..FILE_NUMBER_END).contains(&number) && format!("{number:06}") == text)
    };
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
    fn a_duplicated_log_is_named_in_every_kind_of_store() {
        for instance in [Instance::Chain, Instance::Batches, Instance::Journal, Instance::Search] {
            let directory = tempfile::tempdir().unwrap();
            let open = || Database::open(directory.path(), instance, &[Family::of::<BatchBodies>()], UNBOUND);
            open().unwrap().0.finish_creation(Writes::default(), UNBOUND).unwrap();
            let logs = super::files(directory.path()).unwrap().into_iter();
            let (log, _) = logs.filter(|(name, _)| super::is_write_ahead_log(name)).max_by_key(|log| log.1).unwrap();
            let (original, copy) = (directory.path().join(&log), directory.path().join("009999.log"));
            std::fs::copy(&original, &copy).unwrap();
            let error = open().err().unwrap().to_string();
            assert!(error.contains("009999.log") && error.contains(&log), "{error}");
            std::fs::remove_file(copy).unwrap();

            let bytes = std::fs::read(&original).unwrap();
            std::fs::write(&original, bytes.repeat(2)).unwrap();
            assert!(matches!(open(), Err(StorageError::Damaged { path, .. }) if path == original));
            std::fs::write(&original, bytes).unwrap();
            assert!(!open().unwrap().1);
        }
    }

    #[test]
    fn a_stray_file_is_named_or_does_no_harm() {
        let directory = tempfile::tempdir().unwrap();
        open(directory.path()).unwrap().0.finish_creation(Writes::default(), UNBOUND).unwrap();
        for (name, is_refused) in [
            ("000000.log", true),
            ("1.log", true),
            ("0.sst", true),
            ("4611686018427387904.sst", true),
            ("18446744073709551615.log", true),
            (".log", false),
            ("notes.txt", false),
        ] {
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

//! Copying the directories of a backup from one disk to another: on the disk when it returns.

use std::fs::{DirBuilder, File};
use std::io::{ErrorKind, IsTerminal, Read, Write};
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use syndic_node_core::process::run_error::RunError;

/// What a backup has of a data directory. The chain comes last: where it is, the others are.
pub(super) const STORES: [&str; 2] = ["batches", "chain"];

/// How often it is said how far it is.
const SAY_EVERY: Duration = Duration::from_secs(1);

/// Reports on standard error how many bytes are done.
pub(super) struct Progress {
    verb: &'static str,
    bytes: u64,
    all: Option<u64>,
    told: Instant,
}

impl Progress {
    pub(super) fn new(verb: &'static str, all: Option<u64>) -> Self {
        Self { verb, bytes: 0, all, told: Instant::now() }
    }

    pub(super) fn add(&mut self, bytes: u64) {
        self.bytes = self.bytes.saturating_add(bytes);
        if self.told.elapsed() >= SAY_EVERY {
            self.told = Instant::now();
            let all = self.all.map(|all| format!(" of {}", all / 1_000_000)).unwrap_or_default();
            let end = if std::io::stderr().is_terminal() { "\r" } else { "\n" };
            eprint!("{} {}{all} MB{end}", self.verb, self.bytes / 1_000_000);
        }
    }
}

/// A reader or writer that reports its [`Progress`].
pub(super) struct Metered<T> {
    inner: T,
    progress: Progress,
}

impl<T> Metered<T> {
    pub(super) fn new(inner: T, verb: &'static str) -> Self {
        Self { inner, progress: Progress::new(verb, None) }
    }
}

impl<T: Read> Read for Metered<T> {
    fn read(&mut self, buffer: &mut [u8]) -> std::io::Result<usize> {
        self.inner.read(buffer).inspect(|bytes| self.progress.add(*bytes as u64))
    }
}

impl<T: Write> Write for Metered<T> {
    fn write(&mut self, buffer: &[u8]) -> std::io::Result<usize> {
        self.inner.write(buffer).inspect(|bytes| self.progress.add(*bytes as u64))
    }

    fn flush(&mut self) -> std::io::Result<()> {
        self.inner.flush()
    }
}

/// An error about a place.
pub(super) fn at(place: &Path) -> impl Fn(std::io::Error) -> RunError {
    move |error: std::io::Error| RunError::Said(format!("{}: {error}", place.display()))
}

/// Whether nothing is at a place, or an empty directory.
///
/// # Errors
/// It is a file, or can't be read.
pub(super) fn is_free(place: &Path) -> Result<bool, RunError> {
    match std::fs::read_dir(place) {
        Ok(mut entries) => Ok(entries.next().is_none()),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(true),
        Err(error) => Err(at(place)(error)),
    }
}

/// Makes a directory that only its owner can read.
///
/// # Errors
/// The disk fails.
pub(super) fn create(directory: &Path) -> Result<(), RunError> {
    DirBuilder::new().recursive(true).mode(0o700).create(directory).map_err(at(directory))
}

/// Copies directories of files from below one place to below another, and says how far it is.
///
/// # Errors
/// The disk fails, or a file is there already.
pub(super) fn copy(from: &Path, to: &Path, directories: &[&str]) -> Result<(), RunError> {
    let mut files: Vec<(PathBuf, u64)> = Vec::new();
    for name in directories {
        let directory = from.join(name);
        for entry in std::fs::read_dir(&directory).map_err(at(&directory))? {
            let entry = entry.map_err(at(&directory))?;
            let bytes = entry.metadata().map_err(at(&directory))?.len();
            files.push((Path::new(name).join(entry.file_name()), bytes));
        }
        create(&to.join(name))?;
    }
    let mut progress = Progress::new("copied", Some(files.iter().map(|(_, bytes)| bytes).sum()));
    for (file, bytes) in files {
        copy_file(&from.join(&file), &to.join(&file))?;
        progress.add(bytes);
    }
    directories.iter().try_for_each(|name| sync(&to.join(name)))?;
    sync(to)
}

fn copy_file(from: &Path, to: &Path) -> Result<(), RunError> {
    let mut source = File::open(from).map_err(at(from))?;
    // With the rights of a new file: a backup may lie where nothing can be written.
    let mut copy = File::create_new(to).map_err(at(to))?;
    std::io::copy(&mut source, &mut copy).and_then(|_| copy.sync_all()).map_err(at(to))
}

/// Makes durable which names a directory has.
///
/// # Errors
/// The disk fails.
pub(super) fn sync(directory: &Path) -> Result<(), RunError> {
    File::open(directory).and_then(|opened| opened.sync_all()).map_err(at(directory))
}

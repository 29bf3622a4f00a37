//! The access log: one JSON object a line, in a file of its own.
//!
//! - no request waits for the disk: a line that finds the queue full is dropped and counted;
//! - visitors can't fill the disk: a full file replaces the one before it, which ends in `.1`.

use std::fs::{File, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};

/// A few seconds of lines at full load.
const QUEUE_MAX: usize = 16_384;
/// About 400,000 lines.
const FILE_BYTES_MAX: u64 = 64 * 1024 * 1024;

pub(super) struct AccessLog {
    lines: SyncSender<String>,
    flags: Arc<Flags>,
}

#[derive(Default)]
struct Flags {
    dropped: AtomicU64,
    must_reopen: AtomicBool,
}

impl AccessLog {
    pub(super) fn open(path: &Path) -> Result<Self, String> {
        Self::with_limit(path, FILE_BYTES_MAX).map_err(|error| format!("access log {}: {error}", path.display()))
    }

    fn with_limit(path: &Path, bytes_max: u64) -> io::Result<Self> {
        path.parent().map_or(Ok(()), std::fs::create_dir_all)?;
        let (file, (lines, queue), flags) = (append_to(path)?, sync_channel(QUEUE_MAX), Arc::<Flags>::default());
        let writer = Writer { path: path.to_owned(), file, bytes_max, flags: flags.clone() };
        std::thread::Builder::new().name("access-log".to_owned()).spawn(move || writer.run(&queue))?;
        Ok(Self { lines, flags })
    }

    pub(super) fn write(&self, line: String) {
        if self.lines.try_send(line).is_err() {
            self.flags.dropped.fetch_add(1, Ordering::Relaxed);
        }
    }

    /// The next line goes to a new file, if this one was moved away.
    pub(super) fn reopen(&self) {
        self.flags.must_reopen.store(true, Ordering::Relaxed);
    }

    pub(super) fn dropped(&self) -> u64 {
        self.flags.dropped.load(Ordering::Relaxed)
    }
}

fn append_to(path: &Path) -> io::Result<File> {
    OpenOptions::new().create(true).append(true).mode(0o640).open(path)
}

struct Writer {
    path: PathBuf,
    file: File,
    bytes_max: u64,
    flags: Arc<Flags>,
}

impl Writer {
    fn run(mut self, queue: &Receiver<String>) {
        while let Ok(first) = queue.recv() {
            let lines: Vec<String> = std::iter::once(first).chain(queue.try_iter().take(QUEUE_MAX)).collect();
            if self.append(&(lines.join("\n") + "\n")).is_err() {
                self.flags.dropped.fetch_add(lines.len() as u64, Ordering::Relaxed);
            }
        }
    }

    fn append(&mut self, text: &str) -> io::Result<()> {
        if self.flags.must_reopen.swap(false, Ordering::Relaxed) {
            self.file = append_to(&self.path)?;
        }
        if self.file.metadata()?.len() >= self.bytes_max {
            let mut former = self.path.clone().into_os_string();
            former.push(".1");
            // Somebody else may have moved it away.
            std::fs::rename(&self.path, former)
                .or_else(|error| if self.path.exists() { Err(error) } else { Ok(()) })?;
            self.file = append_to(&self.path)?;
        }
        self.file.write_all(text.as_bytes())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_full_file_replaces_the_one_before_it() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("access.log");
        let mut writer = Writer { file: append_to(&path).unwrap(), path, bytes_max: 4, flags: Arc::default() };
        ["a\n", "b\n", "c\n", "d\n", "e\n"].iter().for_each(|line| writer.append(line).unwrap());
        let read = |name: &str| std::fs::read_to_string(directory.path().join(name)).unwrap();
        assert_eq!([read("access.log.1"), read("access.log")], ["c\nd\n", "e\n"]);
        assert_eq!(std::fs::read_dir(directory.path()).unwrap().count(), 2);
    }
}

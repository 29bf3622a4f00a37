//! What Linux counts for this process, and the table files in a directory.

use std::collections::BTreeMap;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// Reads and writes, whether or not the page cache served them.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) struct Traffic {
    pub(crate) reads: f64,
    pub(crate) read_bytes: f64,
    pub(crate) written_bytes: f64,
}

impl Traffic {
    pub(crate) fn of_process() -> Self {
        Self::read("/proc/self/io")
    }

    fn read(path: &str) -> Self {
        let text = std::fs::read_to_string(path).unwrap();
        let field = |name| text.lines().find_map(|line| line.strip_prefix(name)?.trim().parse().ok()).unwrap();
        Self { reads: field("syscr:"), read_bytes: field("rchar:"), written_bytes: field("wchar:") }
    }

    /// What the calling thread does during some work.
    pub(crate) fn of<T>(work: impl FnOnce() -> T) -> (T, Self) {
        let before = Self::read("/proc/thread-self/io");
        let result = work();
        (result, Self::read("/proc/thread-self/io").since(before))
    }

    pub(crate) fn since(self, before: Self) -> Self {
        Self {
            reads: self.reads - before.reads,
            read_bytes: self.read_bytes - before.read_bytes,
            written_bytes: self.written_bytes - before.written_bytes,
        }
    }
}

/// The CPU seconds of `self` or of `thread-self`.
pub(crate) fn cpu_seconds(of: &str) -> f64 {
    let stat = std::fs::read_to_string(format!("/proc/{of}/stat")).unwrap();
    let fields = stat.rsplit_once(')').unwrap().1.split_whitespace();
    fields.skip(11).take(2).map(|ticks| ticks.parse::<f64>().unwrap()).sum::<f64>() / 100.0
}

/// Waits until compaction has stopped writing.
pub(crate) fn settle() {
    let mut written = -1.0;
    while std::mem::replace(&mut written, Traffic::of_process().written_bytes) < written {
        std::thread::sleep(Duration::from_millis(300));
    }
}

/// The paths and sizes of a store's table files, by their inodes.
pub(crate) fn table_files(store: &Path) -> BTreeMap<u64, (PathBuf, u64)> {
    let paths = std::fs::read_dir(store).unwrap().map(|entry| entry.unwrap().path());
    let tables = paths.filter(|path| path.extension().is_some_and(|end| end == "sst"));
    tables.filter_map(|path| path.metadata().ok().map(|found| (found.ino(), (path, found.len())))).collect()
}

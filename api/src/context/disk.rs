//! What the data directory takes on the disk, for the status and the metrics.
//!
//! Measuring looks at every file, and an old node has hundreds of thousands. So once that takes long, requests get the last
//! measurement, and the next one runs in the background, for no more than a hundredth of the time.

use super::Api;
use std::collections::BTreeSet;
use std::os::unix::fs::MetadataExt;
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use syndic_api_schema::number::Whole;
use syndic_api_schema::status::DiskPart;
use syndic_node_core::context::NodeContext;
use syndic_storage::{DiskUsage, StorageError};
use tokio::time::Instant;

/// A measurement serves for at least so long, and for so many times as long as it took.
const SERVES_MIN: Duration = Duration::from_secs(10);
const SERVES_FACTOR: u32 = 100;

/// The last measurement.
#[derive(Default)]
pub(crate) struct MeasuredDisk(Mutex<Option<Measured>>);

struct Measured {
    parts: Vec<DiskPart>,
    took: Duration,
    /// When this measurement ended, or the next one began.
    at: Instant,
}

impl MeasuredDisk {
    fn lock(&self) -> MutexGuard<'_, Option<Measured>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// `None` while the last measurement serves. Otherwise, whether a new one is quick enough to wait for.
    fn begin(&self) -> Option<bool> {
        let mut last = self.lock();
        let Some(last) = last.as_mut() else {
            // Until the first one has ended, other requests go without.
            *last = Some(Measured { parts: Vec::new(), took: SERVES_MIN, at: Instant::now() });
            return Some(true);
        };
        let serves = last.took.saturating_mul(SERVES_FACTOR);
        if last.at.elapsed() < serves.max(SERVES_MIN) {
            return None;
        }
        last.at = Instant::now();
        Some(serves <= SERVES_MIN)
    }
}

impl Api {
    /// What the data directory takes; nothing while it can't be measured, which is no reason to say nothing else.
    pub(crate) async fn disk(self: &Arc<Self>) -> Vec<DiskPart> {
        if let Some(is_quick) = self.disk.begin() {
            let api = Arc::clone(self);
            let work = |api: &Self| {
                let (begun, parts) = (Instant::now(), measure(&api.shared).unwrap_or_default());
                *api.disk.lock() = Some(Measured { parts, took: begun.elapsed(), at: Instant::now() });
                Ok(())
            };
            let measuring = tokio::spawn(async move { api.long_read(work).await });
            if is_quick {
                let _ = measuring.await;
            }
        }
        self.disk.lock().as_ref().map(|last| last.parts.clone()).unwrap_or_default()
    }
}

fn measure(shared: &NodeContext) -> Result<Vec<DiskPart>, StorageError> {
    let mut parts = disk_parts("chain", &shared.store.disk_usage()?);
    parts.extend(disk_parts("batches", &shared.batches.disk_usage()?));
    let directory = shared.board.journal_directory().unwrap_or_else(|| shared.data.clone());
    // An observer has none.
    if let Ok(journal) = DiskUsage::of_journal(&directory) {
        parts.extend(disk_parts("journal", &journal));
    }
    // Snapshots have hard links to the chain's files, which are counted above.
    let mut counted = BTreeSet::new();
    directory_bytes(&shared.data.join("chain"), &mut counted);
    for name in ["search", "snapshots", "backfill"] {
        let bytes = Whole(directory_bytes(&shared.data.join(name), &mut counted));
        parts.push(DiskPart { part: name.to_owned(), bytes });
    }
    Ok(parts)
}

/// The size of all files below a directory. Files that vanish meanwhile do not count, and symbolic links are not followed.
/// `counted` has the device and inode of each file with several hard links, so that it counts once.
fn directory_bytes(directory: &Path, counted: &mut BTreeSet<(u64, u64)>) -> u64 {
    let size = |entry: std::fs::DirEntry| match entry.metadata() {
        Ok(found) if found.is_dir() => directory_bytes(&entry.path(), counted),
        Ok(found) if found.nlink() > 1 && !counted.insert((found.dev(), found.ino())) => 0,
        Ok(found) => found.len(),
        Err(_) => 0,
    };
    std::fs::read_dir(directory).into_iter().flatten().flatten().map(size).fold(0, u64::saturating_add)
}

/// The parts of one store; together they are all of its files.
fn disk_parts(store: &str, usage: &DiskUsage) -> Vec<DiskPart> {
    let part = |name: &str, bytes: u64| DiskPart { part: format!("{store}/{name}"), bytes: Whole(bytes) };
    let tables: u64 = usage.tables.iter().map(|table| table.bytes).sum();
    let rest = usage.total_bytes.saturating_sub(tables).saturating_sub(usage.log_bytes);
    let named = usage.tables.iter().map(|table| part(table.name, table.bytes));
    named.chain([part("log", usage.log_bytes), part("other", rest)]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_with_several_hard_links_counts_once() {
        let (chain, snapshots) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
        let table = chain.path().join("table");
        std::fs::write(&table, "12345").unwrap();
        for name in ["older", "newer"] {
            std::fs::hard_link(&table, snapshots.path().join(name)).unwrap();
        }
        let sizes = || {
            let mut counted = BTreeSet::new();
            [chain.path(), snapshots.path()].map(|path| directory_bytes(path, &mut counted))
        };
        assert_eq!(sizes(), [5, 0]);
        std::fs::remove_file(table).unwrap();
        assert_eq!(sizes(), [0, 5]);
    }

    #[tokio::test(start_paused = true)]
    async fn a_slow_measurement_is_repeated_rarely_and_once_at_a_time_and_nobody_waits_for_it() {
        for (took, serves, is_awaited) in [(1, 10, true), (3000, 300, false)] {
            let last = Measured { parts: Vec::new(), took: Duration::from_millis(took), at: Instant::now() };
            let disk = MeasuredDisk(Mutex::new(Some(last)));
            tokio::time::advance(Duration::from_secs(serves - 1)).await;
            assert_eq!(disk.begin(), None);
            tokio::time::advance(Duration::from_secs(1)).await;
            assert_eq!([disk.begin(), disk.begin()], [Some(is_awaited), None]);
        }
    }
}

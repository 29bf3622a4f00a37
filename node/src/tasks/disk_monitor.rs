//! The disks under the data and the vote journal: the node turns read-only before one is full, and resumes when both work.
//!
//! - what is left when the node begins to rest is what starting again needs;
//! - the bounds for resting and for going on lie apart, so that a disk at a bound does not make the node flap.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::free_space::free_bytes;
use syndic_node_core::process::host;
use syndic_node_core::process::supervisor::Supervisor;
use syndic_storage::StorageError;
use tokio::time::{Instant, MissedTickBehavior};

/// With less than this free the node rests.
const FREE_BYTES_MIN: u64 = 32 * 1024 * 1024;
/// A resting node goes on when this much is free, and as much as the write-ahead logs that it then writes to tables.
const ROOM_BYTES: u64 = 64 * 1024 * 1024;
/// How often the disk is looked at.
const LOOK_EVERY: Duration = Duration::from_secs(1);
/// The shortest rest: a disk that fails now and then must not have the node start all the time.
const REST_MIN: Duration = Duration::from_secs(5);
/// What is written and read to see whether the disk serves, in bytes.
const PROBE_BYTES: usize = 64 * 1024;
const PROBE_NAME: &str = "disk-probe";

/// Watches until the node ends. `journal` is the directory that holds the vote journal, if the node has one.
pub(crate) async fn watch(shared: Arc<NodeContext>, journal: PathBuf, stopper: Supervisor) {
    let journal = Some(journal).filter(|journal| *journal != shared.data && journal.is_dir());
    let mut stopping = shared.stopping.clone();
    let mut tick = tokio::time::interval(LOOK_EVERY);
    tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut rests_since: Option<Instant> = None;
    loop {
        tokio::select! {
            _ = tick.tick() => {}
            _ = stopping.wait_for(|stops| *stops) => return,
        }
        // It rests for another reason, and will not go on.
        if shared.board.fault().is_some_and(|fault| !fault.is_passing) {
            continue;
        }
        let (looking, journal) = (shared.clone(), journal.clone());
        if !shared.board.is_resting() {
            let looked = host::blocking(move || {
                looking.snapshots.make_room();
                check_room(&looking.data).and_then(|()| journal.as_deref().map_or(Ok(()), check_room))
            })
            .await;
            if let Ok(Err(error)) = looked {
                stopper.rest(&error);
            }
            continue;
        }
        if rests_since.get_or_insert_with(Instant::now).elapsed() >= REST_MIN
            && host::blocking(move || serves_again(&looking, journal.as_deref())).await.unwrap_or(false)
        {
            tracing::info!("the disk is usable again: restarting in the same process to leave read-only mode");
            return stopper.start_again();
        }
    }
}

/// Whether there is room enough to work.
///
/// # Errors
/// There is not.
pub(crate) fn check_room(data: &Path) -> Result<(), StorageError> {
    match free_bytes(data) {
        Ok(free) if free < FREE_BYTES_MIN => Err(StorageError::Disk {
            path: data.to_owned(),
            cause: format!("only {free} bytes are free, but at least {FREE_BYTES_MIN} bytes are required"),
        }),
        // Where the system does not say, the first write that fails does.
        _ => Ok(()),
    }
}

fn serves_again(shared: &NodeContext, journal: Option<&Path>) -> bool {
    shared.snapshots.make_room();
    let logs = |usage: Result<syndic_storage::DiskUsage, StorageError>| usage.map_or(0, |usage| usage.log_bytes);
    let needed =
        ROOM_BYTES.saturating_add(logs(shared.store.disk_usage())).saturating_add(logs(shared.batches.disk_usage()));
    let serves = |directory: &Path, needed: u64| {
        free_bytes(directory).is_ok_and(|free| free >= needed) && probe(directory).is_ok()
    };
    serves(&shared.data, needed) && journal.is_none_or(|journal| serves(journal, ROOM_BYTES))
}

/// Writes a file, syncs it and takes it away.
fn probe(data: &Path) -> std::io::Result<()> {
    let path = data.join(PROBE_NAME);
    let write = || {
        let mut file = std::fs::File::create(&path)?;
        file.write_all(&[0x5a; PROBE_BYTES])?;
        file.sync_all()
    };
    let written = write();
    std::fs::remove_file(&path)?;
    written
}

//! A command's side of [`crate::inspection`].

use crate::inspection::{ANSWER, LOCK, REQUEST};
use std::fs::{File, TryLockError};
use std::io::ErrorKind;
use std::path::Path;
use std::time::{Duration, Instant};
use syndic_api::inspection::Inspection;

/// A node that takes longer has stalled, by its own health monitor's measure too.
const PATIENCE: Duration = Duration::from_secs(10);
const PAUSE: Duration = Duration::from_millis(20);

/// Whether a node that answers runs on a data directory.
pub(in crate::commands) fn is_answering(data: &Path) -> bool {
    File::open(data.join(LOCK)).is_ok_and(|file| matches!(file.try_lock_shared(), Err(TryLockError::WouldBlock)))
}

/// The answer of the node that runs on a data directory, or why there is none; `None` if no such node runs.
pub(in crate::commands) fn ask(data: &Path) -> Option<Result<Inspection, String>> {
    is_answering(data).then(|| {
        await_answer(data).map_err(|error| format!("the node cannot be asked through {}: {error}", data.display()))
    })
}

fn await_answer(data: &Path) -> std::io::Result<Inspection> {
    let (begun, request) = (Instant::now(), data.join(REQUEST));
    while begun.elapsed() < PATIENCE {
        // Another command's request serves this one too.
        File::create_new(&request)
            .map(drop)
            .or_else(|error| if error.kind() == ErrorKind::AlreadyExists { Ok(()) } else { Err(error) })?;
        while request.exists() && begun.elapsed() < PATIENCE {
            std::thread::sleep(PAUSE);
        }
        match std::fs::read(data.join(ANSWER)) {
            Ok(bytes) if !request.exists() => return Ok(serde_json::from_slice(&bytes)?),
            Err(error) if error.kind() != ErrorKind::NotFound => return Err(error),
            _ => {}
        }
    }
    Err(std::io::Error::other(format!("it has not answered for {} s", PATIENCE.as_secs())))
}

//! How `syndic-node take-over` asks the running node: with a file in the data directory, where only the node's owner can write.
//!
//! The file is locked while the command waits. A request that is not locked is abandoned, and has no effect.

use rustix::fs::{FlockOperation, flock};
use std::fs::File;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use syndic_node_core::process::run_error::{RunError, said};

/// How long the node tries before it answers that it has failed.
pub(super) const TRIED_FOR: Duration = Duration::from_secs(45);
/// How long the command waits for any answer.
const PATIENCE: Duration = Duration::from_secs(60);
const PAUSE: Duration = Duration::from_millis(50);
/// How often the command tries to lock the request, which the node holds for a moment when it looks.
const TRIES: u32 = 10;

fn request_file(data: &Path) -> PathBuf {
    data.join("take-over-request")
}

fn answer_file(data: &Path) -> PathBuf {
    data.join("take-over-answer")
}

/// Asks the node to take over, and waits for its answer.
///
/// # Errors
/// It did not take over, or did not answer.
pub(crate) fn ask(data: &Path) -> Result<String, RunError> {
    let path = request_file(data);
    let failed = |error: std::io::Error| said(format!("{}: {error}", path.display()));
    let request = File::create(&path).map_err(failed)?;
    let is_locked = (0..TRIES).any(|_| {
        std::thread::sleep(PAUSE);
        flock(&request, FlockOperation::NonBlockingLockExclusive).is_ok()
    });
    if !is_locked {
        return Err(said("another `syndic-node take-over` is waiting for this node"));
    }
    // An answer that an interrupted command left.
    let _ = std::fs::remove_file(answer_file(data));
    let begun = Instant::now();
    let answer = loop {
        match std::fs::read(answer_file(data)) {
            Ok(bytes) => break serde_json::from_slice::<Result<String, String>>(&bytes).map_err(said),
            Err(error) if error.kind() != ErrorKind::NotFound => break Err(failed(error)),
            Err(_) if begun.elapsed() < PATIENCE => std::thread::sleep(PAUSE),
            Err(_) => break Err(said("the node did not answer: check its log and `syndic status`")),
        }
    };
    let _ = std::fs::remove_file(&path);
    let _ = std::fs::remove_file(answer_file(data));
    answer?.map_err(said)
}

/// How long a command has been waiting for an answer, if one is.
pub(super) fn age(data: &Path) -> Option<Duration> {
    let request = File::open(request_file(data)).ok()?;
    if flock(&request, FlockOperation::NonBlockingLockShared).is_ok() || answer_file(data).exists() {
        return None;
    }
    Some(request.metadata().ok()?.modified().ok()?.elapsed().unwrap_or_default())
}

/// Answers the command that waits.
pub(super) fn answer(data: &Path, outcome: &Result<String, String>) {
    let path = answer_file(data);
    let (new, bytes) = (path.with_extension("new"), serde_json::to_vec(outcome).unwrap_or_default());
    if let Err(error) = std::fs::write(&new, bytes).and_then(|()| std::fs::rename(&new, &path)) {
        tracing::warn!("{}: cannot answer `syndic-node take-over`: {error}", path.display());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_counts_only_while_its_command_waits() {
        let directory = tempfile::tempdir().unwrap();
        let data = directory.path();
        std::fs::write(request_file(data), "").unwrap();
        answer(data, &Ok("left by an interrupted command".to_owned()));
        assert_eq!(age(data), None);
        let said = std::thread::scope(|scope| {
            let asking = scope.spawn(|| ask(data));
            while age(data).is_none() && !asking.is_finished() {
                std::thread::sleep(PAUSE);
            }
            answer(data, &Err("not now".to_owned()));
            asking.join().unwrap()
        });
        assert_eq!((said.unwrap_err().to_string().as_str(), age(data)), ("not now", None));
    }
}

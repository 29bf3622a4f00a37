//! Shutdown and read-only mode. The node shuts down on request or after a fatal fault. It enters read-only mode while
//! the disk is failing or full, and while it diagnoses a fatal fault before exiting.
//!
//! - In read-only mode the node serves reads, but does not vote, accept transactions or write to disk.
//! - A disk error says nothing about the validity of a block or batch, so no peer is penalised for it.
//! - A panic in a pipeline step shuts the node down. Otherwise the other steps would continue, and vote for blocks that
//!   this node never executes.
//! - The node leaves read-only mode by restarting within the same process, as if after a crash. Partial writes are thus
//!   repaired by startup recovery and nowhere else.

use crate::process::status::StatusBoard;
use futures::FutureExt;
use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::JoinHandle;
use syndic_storage::{JournalError, StorageError};
use tokio::sync::watch;

/// Runs the pipeline's steps, and shuts the node down or puts it in read-only mode. Cheap to clone.
#[derive(Clone)]
pub struct Supervisor {
    stopping: Arc<watch::Sender<bool>>,
    board: Arc<StatusBoard>,
    starts_again: Arc<AtomicBool>,
}

/// The name up to release 0.2.0.
#[doc(hidden)]
pub use Supervisor as Stopper;

impl Supervisor {
    /// Creates a supervisor and a receiver that becomes true at shutdown.
    pub fn new(board: Arc<StatusBoard>) -> (Self, watch::Receiver<bool>) {
        let (stopping, receiver) = watch::channel(false);
        (Self { stopping: Arc::new(stopping), board, starts_again: Arc::default() }, receiver)
    }

    /// Starts a graceful shutdown.
    pub fn stop(&self) {
        self.stopping.send_replace(true);
    }

    /// Shuts the node down because of a fault. The report becomes the last line that the node prints.
    pub fn fail(&self, report: impl std::fmt::Display) {
        tracing::error!("{report}");
        self.board.post_fault(report.to_string(), false);
        self.stop();
    }

    /// Enters read-only mode until shutdown, while a fatal fault is being diagnosed. A later call replaces the report,
    /// and the last one is printed on exit.
    pub fn rest_to_end(&self, report: String) {
        tracing::error!("{report}");
        self.board.post_end(report);
    }

    /// Enters read-only mode because of a disk error.
    pub fn rest(&self, error: &StorageError) {
        let report = format!(
            "{error}; the node is in read-only mode: it serves reads, but does not vote or accept transactions, and \
             resumes automatically once the disk is usable"
        );
        // Several threads hit the same disk error; log it once.
        if !self.board.is_resting() {
            tracing::error!("{report}");
        }
        self.board.post_fault(report, true);
    }

    /// Handles a storage error: read-only mode for a disk error, shutdown for any other.
    pub fn meet(&self, error: &StorageError) {
        match error {
            StorageError::Disk { .. } => self.rest(error),
            StorageError::Damaged { .. }
            | StorageError::WrongChain { .. }
            | StorageError::WrongFormat { .. }
            | StorageError::Locked { .. }
            | StorageError::Stray { .. }
            | StorageError::Defect { .. } => self.fail(error),
        }
    }

    /// Handles a vote journal error: like `meet` for a storage error, shutdown for any other.
    pub fn meet_journal(&self, error: &JournalError) {
        match error {
            JournalError::Storage(error) => self.meet(error),
            other => self.fail(format!("cannot write the vote journal, so this node must not vote: {other}")),
        }
    }

    /// Runs a pipeline step on its own thread, and shuts the node down if it panics.
    ///
    /// # Errors
    /// The operating system cannot create the thread.
    pub fn thread(
        &self,
        name: &'static str,
        step: impl FnOnce(&Self) + Send + 'static,
    ) -> std::io::Result<JoinHandle<()>> {
        let stopper = self.clone();
        let supervised = move || {
            if let Err(panic) = catch_unwind(AssertUnwindSafe(|| step(&stopper))) {
                stopper.fail_step(name, &*panic);
            }
        };
        super::host::spawn(name, Box::new(supervised))
    }

    /// Runs a pipeline step as an async task, and shuts the node down if it panics.
    pub fn task(&self, name: &'static str, step: impl Future<Output = ()> + Send + 'static) {
        let stopper = self.clone();
        tokio::spawn(async move {
            if let Err(panic) = AssertUnwindSafe(step).catch_unwind().await {
                stopper.fail_step(name, &*panic);
            }
        });
    }

    fn fail_step(&self, name: &str, panic: &(dyn Any + Send)) {
        let words = words_of(panic);
        self.fail(format!("internal error in node task `{name}`: {words}; restart the node and report this bug"));
    }

    /// Starts a graceful shutdown, after which the node restarts within the same process.
    pub fn start_again(&self) {
        self.starts_again.store(true, Ordering::Relaxed);
        self.stop();
    }

    /// Whether the shutdown is for such a restart.
    pub fn starts_again(&self) -> bool {
        self.starts_again.load(Ordering::Relaxed)
    }
}

/// The message of a panic payload.
pub fn words_of(panic: &(dyn Any + Send)) -> String {
    let text = panic.downcast_ref::<&str>().map(|text| (*text).to_owned());
    text.or_else(|| panic.downcast_ref::<String>().cloned()).unwrap_or_else(|| "no panic message".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(board: &StatusBoard, stopping: &watch::Receiver<bool>, step: &str) {
        let report = board.fault().map(|fault| fault.report).unwrap_or_default();
        assert!(*stopping.borrow() && report.contains(step) && report.contains("on purpose, 7"), "{report:?}");
    }

    #[test]
    fn a_step_that_panics_ends_the_node_and_is_named() {
        let board = Arc::new(StatusBoard::default());
        let (stopper, stopping) = Supervisor::new(board.clone());
        stopper.thread("listen", |_| {}).unwrap().join().unwrap();
        assert!(board.fault().is_none() && !*stopping.borrow());
        stopper.thread("listen", |_| panic!("on purpose, {}", 3 + 4)).unwrap().join().unwrap();
        check(&board, &stopping, "listen");
    }

    #[tokio::test]
    async fn a_waiting_step_that_panics_ends_the_node_and_is_named() {
        let board = Arc::new(StatusBoard::default());
        let (stopper, mut stopping) = Supervisor::new(board.clone());
        stopper.task("seal", async { panic!("on purpose, 7") });
        stopping.changed().await.unwrap();
        check(&board, &stopping, "seal");
    }
}

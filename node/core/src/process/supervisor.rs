//! How the node ends or rests: ends on request or because something happened after which it must not go on; rests
//! while the disk refuses to serve, or while it finds out what to say before it ends.
//!
//! - a node that rests votes for nothing, takes nothing in and writes nothing; it answers what it can read;
//! - what a disk refuses says nothing about a block, a batch or a peer, so nobody is judged by it;
//! - a step of the pipeline that panics ends the node: the others would go on, and vote for blocks that nobody executes here;
//! - from resting the node goes on by starting again in the same process, as after a crash: what was half written is
//!   recovered then, and nowhere else.

use crate::process::status::StatusBoard;
use futures::FutureExt;
use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::{self, JoinHandle};
use syndic_storage::{JournalError, StorageError};
use tokio::sync::watch;

/// Ends the node, or has it rest. Cheap to clone.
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
    /// A stopper, and what turns true when the node ends.
    pub fn new(board: Arc<StatusBoard>) -> (Self, watch::Receiver<bool>) {
        let (stopping, receiver) = watch::channel(false);
        (Self { stopping: Arc::new(stopping), board, starts_again: Arc::default() }, receiver)
    }

    /// Ends the node in order.
    pub fn stop(&self) {
        self.stopping.send_replace(true);
    }

    /// Ends the node because of a fault, which becomes the last line it prints.
    pub fn fail(&self, report: impl std::fmt::Display) {
        tracing::error!("{report}");
        self.board.post_fault(report.to_string(), false);
        self.stop();
    }

    /// Has the node rest until it ends, because of a fault of which more will be found out: what is said last becomes the last
    /// that it prints.
    pub fn rest_to_end(&self, report: String) {
        tracing::error!("{report}");
        self.board.post_end(report);
    }

    /// Has the node rest because of its disk.
    pub fn rest(&self, error: &StorageError) {
        let report = format!(
            "{error}; the node is in read-only mode: it serves reads, but does not vote or accept transactions, and \
             resumes automatically once the disk is usable"
        );
        // Several threads meet the same disk; one line is enough.
        if !self.board.is_resting() {
            tracing::error!("{report}");
        }
        self.board.post_fault(report, true);
    }

    /// Rests or ends, as the error demands.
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

    /// The same for the vote journal.
    pub fn meet_journal(&self, error: &JournalError) {
        match error {
            JournalError::Storage(error) => self.meet(error),
            other => self.fail(format!("cannot write the vote journal, so this node must not vote: {other}")),
        }
    }

    /// Runs a step of the pipeline on a thread of its own, and ends the node if it panics.
    ///
    /// # Errors
    /// The system gives no thread.
    pub fn thread(
        &self,
        name: &'static str,
        step: impl FnOnce(&Self) + Send + 'static,
    ) -> std::io::Result<JoinHandle<()>> {
        let stopper = self.clone();
        thread::Builder::new().name(name.to_owned()).spawn(move || {
            if let Err(panic) = catch_unwind(AssertUnwindSafe(|| step(&stopper))) {
                stopper.fail_step(name, &*panic);
            }
        })
    }

    /// Runs a step of the pipeline that waits on queues and sockets, and ends the node if it panics.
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

    /// Ends the node in order, to start again in the same process.
    pub fn start_again(&self) {
        self.starts_again.store(true, Ordering::Relaxed);
        self.stop();
    }

    /// Whether the node ends only to start again.
    pub fn starts_again(&self) -> bool {
        self.starts_again.load(Ordering::Relaxed)
    }
}

/// What a panic said.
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

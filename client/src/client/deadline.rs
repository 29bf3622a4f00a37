//! The time limit of a task, which every read inside it observes.

use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

/// How much longer than it was asked to wait a node may take to answer.
pub(crate) const ANSWER_GRACE: Duration = Duration::from_secs(2);

struct Limit {
    timeout: Duration,
    /// `None` if each step has the whole timeout.
    started: Option<Instant>,
}

tokio::task_local! {
    static LIMIT: Mutex<Limit>;
}

fn with_limit<T>(act: impl FnOnce(&mut Limit) -> T) -> Option<T> {
    LIMIT.try_with(|limit| act(&mut limit.lock().unwrap_or_else(PoisonError::into_inner))).ok()
}

/// Runs a task whose steps share one timeout.
pub(crate) fn within<F: Future>(timeout: Duration, task: F) -> impl Future<Output = F::Output> {
    LIMIT.scope(Mutex::new(Limit { timeout, started: Some(Instant::now()) }), Box::pin(task))
}

/// Runs a task of any length, in which each read and each transaction has the whole timeout.
pub(crate) fn each_step_within<F: Future>(timeout: Duration, task: F) -> impl Future<Output = F::Output> {
    LIMIT.scope(Mutex::new(Limit { timeout, started: None }), Box::pin(task))
}

/// The time that the next step may take; none outside a task.
pub(crate) fn left() -> Option<Duration> {
    left_with(Duration::ZERO)
}

/// When a read that begins now is cut off; none outside a task.
pub(super) fn end_of_read() -> Option<Instant> {
    Instant::now().checked_add(left_with(ANSWER_GRACE)?)
}

fn left_with(grace: Duration) -> Option<Duration> {
    with_limit(|limit| {
        limit.timeout.saturating_add(grace).saturating_sub(limit.started.map_or(Duration::ZERO, |at| at.elapsed()))
    })
}

/// Gives back time that does not count: a signer may wait for a person.
pub(crate) fn extend(by: Duration) {
    with_limit(|limit| limit.timeout = limit.timeout.saturating_add(limit.started.map_or(Duration::ZERO, |_| by)));
}

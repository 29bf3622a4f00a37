//! A test's time: virtual on the thread of a [`Cluster`], and real everywhere else.
#![allow(clippy::unwrap_used, reason = "a test without a runtime can't go on")]

use super::cluster::Cluster;
use std::sync::LazyLock;
use std::time::{Duration, Instant};
use syndic_types::numbers::Timestamp;
use tokio::runtime::{Builder, Handle, Runtime};

static REAL: LazyLock<Runtime> =
    LazyLock::new(|| Builder::new_multi_thread().worker_threads(2).enable_all().build().unwrap());

/// The date.
pub fn now() -> Timestamp {
    Cluster::current().map_or_else(syndic_client::submission::now, |cluster| cluster.now())
}

/// The date a while from now.
pub fn valid_for(validity: Duration) -> Timestamp {
    now().saturating_add(validity.as_millis() as u64)
}

/// The monotonic clock. Subtract two readings: `Instant::elapsed` reads the real clock.
pub fn instant() -> Instant {
    let Some(cluster) = Cluster::current() else { return Instant::now() };
    let _entered = cluster.clients().enter();
    tokio::time::Instant::now().into_std()
}

/// Lets the nodes run for a while.
pub fn sleep(duration: Duration) {
    match Cluster::current() {
        Some(cluster) => cluster.block_on(async { tokio::time::sleep(duration).await }),
        None => std::thread::sleep(duration),
    }
}

/// The runtime for clients that work in the background.
pub fn runtime() -> Handle {
    Cluster::current().map_or_else(|| REAL.handle().clone(), |cluster| cluster.clients().clone())
}

/// Runs a client's future to its end. In real time, this also works inside an async test.
pub fn block_on<T>(future: impl Future<Output = T>) -> T {
    match Cluster::current() {
        Some(cluster) => cluster.block_on(future),
        None => {
            let _entered = REAL.enter();
            futures::executor::block_on(tokio::task::unconstrained(future))
        }
    }
}

/// Whether a measured time says something about the product: in virtual time, and on the soak's idle machine.
pub fn is_reliable() -> bool {
    Cluster::current().is_some() || syndic_testkit::is_quiet_machine()
}

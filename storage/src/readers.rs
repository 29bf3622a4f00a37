//! The threads that read and hash the state, and the number of cores that a node's limits follow.

use rayon::prelude::*;
use rayon::{ThreadPool, ThreadPoolBuilder};
use std::num::NonZeroUsize;
use std::sync::LazyLock;

const READERS_MAX: usize = 16;
/// Bounds the threads and the memory that a mistyped `SYNDIC_CORES` can ask for.
const CORES_MAX: usize = 256;

static CORES: LazyLock<usize> = LazyLock::new(|| {
    let given = std::env::var("SYNDIC_CORES").ok().and_then(|text| text.parse::<NonZeroUsize>().ok());
    given.or_else(|| std::thread::available_parallelism().ok()).map_or(1, usize::from).min(CORES_MAX)
});

/// One thread for each core. With one core, or if the system refuses them, the caller does the work.
static READERS: LazyLock<Option<ThreadPool>> = LazyLock::new(|| {
    let pool = ThreadPoolBuilder::new().num_threads(cores().min(READERS_MAX)).thread_name(|_| "pages".to_owned());
    (cores() > 1).then(|| pool.build().ok())?
});

/// Internal: the cores that this process may use, or the number in `SYNDIC_CORES`.
#[doc(hidden)]
pub fn cores() -> usize {
    *CORES
}

/// Internal: whether there are more cores than the two that the pipeline keeps busy.
#[doc(hidden)]
pub fn has_spare_cores() -> bool {
    cores() > 2
}

/// Maps tasks in order: on the readers if that is wanted and there are several tasks, and otherwise on this thread.
pub(crate) fn map<T: Sync, R: Send>(is_wanted: bool, tasks: &[T], run: impl Fn(&T) -> R + Sync) -> Vec<R> {
    match (is_wanted && tasks.len() > 1).then(|| READERS.as_ref()).flatten() {
        Some(pool) => pool.install(|| tasks.par_iter().map(&run).collect()),
        None => tasks.iter().map(run).collect(),
    }
}

/// Runs two tasks, at the same time if that is wanted.
pub(crate) fn join<A: Send, B: Send>(
    is_wanted: bool,
    one: impl FnOnce() -> A + Send,
    other: impl FnOnce() -> B + Send,
) -> (A, B) {
    match is_wanted.then(|| READERS.as_ref()).flatten() {
        Some(pool) => pool.join(one, other),
        None => (one(), other()),
    }
}

/// [`syndic_ledger::StateRead::run_jobs`] of a store.
pub(crate) fn run_jobs(jobs: usize, job: &(dyn Fn(usize) + Sync)) {
    map(has_spare_cores(), &Vec::from_iter(0..jobs), |number| job(*number));
}

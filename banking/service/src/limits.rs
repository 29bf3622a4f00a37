//! Bounds on the work that requests cause, and the answers of a node that is not current.

pub mod current;
pub mod eviction;
pub(crate) mod read_queue;
pub mod readiness;
pub mod recovery;

/// Long reads (pages of history and blocks) that run at a time: they compete with execution for the disk.
pub(crate) const LONG_READS_MAX: usize = 8;
/// Single transactions that are verified at a time, also of those who hung up; a further one waits.
pub const SINGLES_MAX: usize = 16;
/// Audits that run at a time; a further one is told to try later.
pub(crate) const AUDITS_MAX: usize = 1;
/// Event streams at a time; a further one is told to try later.
pub(crate) const EVENT_STREAMS_MAX: usize = 256;
/// Requests that wait for the outcome of transactions at a time: half of the seats. For a further one the one that has
/// waited longest is answered with what is known.
pub(crate) const WAITS_MAX: usize = 512;

/// How many processors one kind of costly requests may take (many transactions at once, streams, scans); a further request
/// waits. The other half is for agreement and execution.
pub fn processors_shared() -> usize {
    std::thread::available_parallelism().map_or(1, |all| (all.get() / 2).max(1))
}

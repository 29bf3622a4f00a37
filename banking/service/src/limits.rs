//! Bounds on the work that requests cause, and the answers of a node that is not current.

pub mod current;
pub mod eviction;
pub(crate) mod read_queue;
pub mod readiness;
pub mod recovery;
pub mod waiting;

/// Long reads (pages of history and blocks) that run at a time: they compete with execution for the disk.
pub(crate) const LONG_READS_MAX: usize = 8;
/// Single transactions that are verified at a time for each of [`processors_shared`], also of those who hung up; a further one waits.
pub const SINGLES_MAX: usize = 16;
/// Audits that run at a time; a further one is told to try later.
pub(crate) const AUDITS_MAX: usize = 1;
/// Event streams at a time; a further one is told to try later.
pub(crate) const EVENT_STREAMS_MAX: usize = 256;
/// Waits at a time that have no [reserved place](waiting): those of visitors, and those for many transactions. For a further one the
/// one that has waited longest is answered with what is known.
pub(crate) const WAITS_MAX: usize = 512;

/// How many processors one kind of costly requests may take (many transactions at once, streams, scans); a further request
/// waits. The other half is for agreement and execution.
pub fn processors_shared() -> usize {
    (syndic_storage::cores() / 2).max(1)
}

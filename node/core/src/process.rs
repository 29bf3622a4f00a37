//! The process: its clock, randomness, limits, status and supervision. This is the only clock and randomness of a node.

pub mod alarm;
#[doc(hidden)]
pub mod backfill;
pub mod clock;
pub mod entropy;
pub mod fd_limit;
pub mod file_error;
pub mod free_space;
#[doc(hidden)]
pub mod host;
pub mod latencies;
pub mod log_queue;
#[doc(hidden)]
pub mod machines;
pub mod run_error;
#[doc(hidden)]
pub mod signals;
pub mod status;
pub mod supervisor;
#[doc(hidden)]
pub mod topology;

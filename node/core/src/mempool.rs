//! The mempool: transactions and batches from submission until they are executed.

pub mod author_quota;
pub mod batch_cache;
#[doc(hidden)]
pub mod forwarding;
pub mod in_flight;
pub mod invalid_batches;
pub mod pending;
pub mod references;
pub mod submit;
pub mod waiters;

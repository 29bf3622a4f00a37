//! The HTTP server's defences: limits on connections, bodies and reads, request parsing, and problem details.

pub(crate) mod body_budget;
pub(crate) mod connection_limit;
pub(crate) mod current;
pub(crate) mod error;
pub(crate) mod eviction;
pub(crate) mod extract;
pub(crate) mod guard;
pub(crate) mod read_queue;

//! The HTTP server's defences: limits on connections and bodies, request parsing, and problem details.

pub(crate) mod answers;
pub(crate) mod body_budget;
pub(crate) mod connection_limit;
pub(crate) mod extract;
pub(crate) mod guard;
pub(crate) mod steps;

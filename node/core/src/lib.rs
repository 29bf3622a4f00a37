//! The state of a running node, which its pipeline (`syndic-node`) and its HTTP API (`syndic-api`) share.
//!
//! Each module imports only those below it in this list.

pub mod context;

pub mod mempool;

pub mod chain;

pub mod keys;

pub mod config;

pub mod process;

#[cfg(any(test, feature = "testing"))]
pub mod testing;

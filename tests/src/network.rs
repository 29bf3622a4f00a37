//! Networks of real nodes, as processes or in virtual time, and what a test does with them as a user would.

pub mod accounts;
pub mod cluster;
pub mod conditions;
pub mod dev;
pub mod fixture;
pub mod http;
pub mod market;
pub mod members;
pub mod meters;
pub mod ports;
pub(crate) mod preloaded_clock;
pub mod processes;
pub mod replicas;
pub mod shell;
pub mod snapshots;
pub mod time;

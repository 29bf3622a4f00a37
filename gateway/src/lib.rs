//! `syndic-gateway`: joins a bank's own books to the shared ledger, so that each payment between banks is credited or
//! returned exactly once. The library is internal: it is shared with the program and the tests.
#![doc(hidden)]

mod attachment;
mod bookmark;
pub mod books;
pub mod config;
pub mod connection;
pub mod core_banking;
pub mod engine;
pub mod fault;
mod handlers;
mod ibans;
pub mod metrics;
pub mod private;
pub mod resume;
pub mod run;
pub mod screening;
mod server;
pub mod settings;
pub mod shared;
#[cfg(test)]
mod simulation;
pub mod upgrade;
mod waiting;

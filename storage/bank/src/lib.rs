//! The bank store: a bank's own records, in SQLite or in PostgreSQL. Internal: no part of Syndic's public interface.
//!
//! - both databases run the same SQL, and one write transaction at a time;
//! - a write is durable when it returns, and can be repeated, because its answer can be lost;
//! - a machine writes nothing into a database that lacks changes which the bank has recorded;
//! - it decides nothing about money: cases and staff actions are copied from final blocks;
//! - every call blocks, for a bounded time.
#![doc(hidden)]

mod actions;
mod cases;
mod coverage;
mod customers;
mod memory;
mod merge;
mod position;
mod requests;
mod revocations;
mod search;
mod session;
mod store;
mod terms;
mod tills;
mod trust;

#[cfg(test)]
mod tests;

pub use actions::Action;
pub use memory::Missing;
pub use position::Position;
pub use requests::{Request, RequestState};
pub use session::{Error, PAGE_LENGTH, Page, Session};
pub use store::{DIRECTORY, Postgres, Store};
pub use syndic_postgres::{Server, Settings};
pub use trust::Claim;

//! Connecting to PostgreSQL as libpq does, for the bridge and the bank store. Internal: no part of Syndic's public interface.
#![doc(hidden)]

mod conninfo;
mod error;
mod server;
mod tls;

pub use error::{Error, with_causes};
pub use server::{Driver, Server, Settings};

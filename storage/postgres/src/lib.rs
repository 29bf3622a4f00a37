//! Connecting to PostgreSQL as libpq does, for the bridge, the gateway and the bank store. Internal to Syndic's crates.
#![doc(hidden)]

mod conninfo;
mod error;
mod hosts;
mod server;
mod tls;

pub use error::{Error, with_causes};
pub use server::{Driver, Server, Settings};

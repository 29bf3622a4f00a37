//! The HTTP API: what `syndic_api_schema` describes, answered from the stores and the node's status.
//!
//! - whoever asks is hostile until shown otherwise: `guard` looks at hosts, origins and deadlines, `connection_limit` at
//!   connections, `extract` at bodies and queries, each with bounds; where room is short, who waits longest makes it;
//! - `access` decides who may call which route, and whose data they see;
//! - every error is a problem (RFC 9457), also those of the routing itself;
//! - handlers only read, and hand transactions to the submitter; nothing here decides about votes or money.
#![cfg_attr(not(feature = "openapi"), allow(unused_imports, dead_code, reason = "used by the OpenAPI description"))]

#[doc(hidden)]
pub mod bank;
mod brand;
mod context;
#[doc(hidden)]
pub mod dev;
#[doc(hidden)]
pub mod inspection;
mod listener;
mod progress;
mod routes;

mod grpc;

pub mod access;

mod server;

pub mod decoders;

#[cfg(test)]
mod tests;

pub use listener::{Listeners, serve};
pub use progress::Progress;
#[doc(hidden)]
pub use routes::conditions::upkeep as conditions;
pub use routes::{metrics, router};
pub use server::connection_limit::HANDLES_MAX;

#[cfg(feature = "openapi")]
#[doc(hidden)]
pub use routes::description::document as generate_openapi;

//! The Rust client of a node's HTTP API: what is asked and answered ([`api`]), building, signing, submitting and
//! waiting ([`client`], [`submission`]), the readable genesis file, and proofs checked offline.
//! Most applications need only the [`tasks`].
//!
//! - repeating is always safe: a transaction is signed once and resent unchanged until its outcome is known;
//! - what cannot be known is said as such, and never taken for a refusal.

pub use syndic_api_schema::{self as api, genesis_file, recovery_file, time_text};

pub mod client;
pub mod events;
pub mod outbound;
pub mod profile;
pub mod signer;
#[doc(hidden)]
pub mod sizing;
pub mod submission;
pub mod tasks;
pub mod test_network;
pub mod transaction_file;

pub mod checkpoint;
pub mod proof_file;
pub mod trust;

pub mod decoders;
#[doc(hidden)]
pub mod display_name;
#[doc(hidden)]
pub mod interbank;
#[doc(hidden)]
pub mod routing;
#[doc(hidden)]
pub mod sealing;
#[doc(hidden)]
pub mod tls;

#[cfg(test)]
mod genesis_file_tests;
#[cfg(test)]
mod test_chain;

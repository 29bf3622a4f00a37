//! The contract engine: runs a WebAssembly module as a pure function from an [`abi::Context`] to [`abi::Command`]s.
//!
//! A module imports nothing, so all that it knows is in its input, and all that it does is in its output. Each run has a new
//! instance. `docs/reference/contract-abi.md` is the specification.

pub mod abi;
mod engine;

pub use engine::{HostFailure, Run, check, run, verdict};

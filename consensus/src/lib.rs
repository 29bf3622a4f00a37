//! How the validators agree: who they are (election), who leads when (leader schedule), and the agreement core,
//! a state machine without I/O that turns messages, timers and disk confirmations into messages, promises and
//! final blocks.
//!
//! This crate is pure: no clock, no randomness, no I/O, no floating point, no hash-map order. The same inputs
//! give the same outputs on every machine, so that the simulator runs the very code that the node runs.
#![cfg_attr(
    not(test),
    warn(clippy::arithmetic_side_effects, clippy::float_arithmetic, clippy::wildcard_enum_match_arm)
)]

pub mod distance;
pub mod election;
pub mod leader_schedule;
pub mod progress;
pub mod received;
pub mod recovery;
pub mod turns;

pub mod agreement;

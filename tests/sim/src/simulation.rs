//! The deterministic simulator: real agreement cores and the real ledger under seeded schedules of faults.
//!
//! - clock, network, disks and faults come from one seed, so a failure replays exactly;
//! - signatures are real, but each message is verified once, however many nodes receive it;
//! - each promise of the protocol has a checker that restates it in arithmetic of its own.
#![allow(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    reason = "test code: a broken expectation of the simulator itself should stop it at that place"
)]

pub mod byzantine;
pub mod checkers;
pub mod disk;
pub mod latency;
pub mod ledger;
pub mod members;
pub mod node;
pub mod plan;
pub mod random;
pub mod run;
pub mod stage;
pub mod totals;
pub mod traffic;
pub mod wire;
pub mod world;

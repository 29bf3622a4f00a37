//! The whole system, as its users meet it: simulation, fuzzing, local networks of real processes.

pub mod bench;
pub mod browser;
pub mod crashes;
pub mod cutting_proxy;
pub mod exhaustive;
pub mod fixture;
pub mod fuzz;
pub mod hostile;
pub mod lateness;
pub mod links;
pub mod lossy_proxy;
pub mod market;
pub mod members;
pub mod mutated_copy;
pub mod mutations;
pub mod processes;
pub mod pure_copy;
pub mod quick_signatures;
pub mod second_codec;
pub mod simulation;
pub mod snapshots;
pub mod tools;
pub mod wrong_clock;

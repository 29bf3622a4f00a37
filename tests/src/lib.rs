//! The whole system, as its users meet it: fuzzing, faults, benchmarks and local networks of real processes.

pub mod bench;
pub mod browser;
pub mod crashes;
pub mod cutting_proxy;
pub mod fixture;
pub mod fuzz;
pub mod hostile;
pub mod lateness;
pub mod links;
pub mod lossy_proxy;
pub mod market;
pub mod members;
pub mod ports;
pub mod processes;
pub mod second_codec;
pub mod shell;
pub mod snapshots;
pub mod wrong_clock;

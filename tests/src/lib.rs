//! The whole system, as its users meet it: fuzzing, faults, benchmarks and local networks of real processes.

pub mod bench;
pub mod byzantine;
pub mod faults;
pub mod fuzz;
pub mod network;
pub mod second_codec;

//! The whole system, as its users meet it: fuzzing, faults and local networks of real nodes.

pub mod byzantine;
pub mod faults;
pub mod fuzz;
pub mod network;
pub mod second_codec;
pub mod seeded;

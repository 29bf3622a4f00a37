//! Deterministic simulation of consensus: seeded fault schedules, exhaustive search, and mutation testing. It needs only the
//! pure crates, so it builds without RocksDB and libp2p.

pub mod exhaustive;
pub mod mutated_copy;
pub mod mutations;
pub mod pure_copy;
pub mod quick_signatures;
pub mod simulation;

//! Faults of links, disks, clocks and processes.

pub mod crashes;
pub mod cutting_proxy;
pub mod lateness;
pub mod links;
pub mod lossy_proxy;
pub mod wrong_clock;

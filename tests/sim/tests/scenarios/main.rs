//! Scripted scenarios and exhaustive search on the simulated network.

mod batches;
mod distance;
mod epochs;
mod exhaustive;
mod gathering;
mod liveness;
mod refusals;
mod safety;
mod standbys;

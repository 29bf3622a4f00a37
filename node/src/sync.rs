//! Catching up: state sync, resync of a node that fell too far behind, backfill of history, and the search for a divergence.

pub(crate) mod backfill;
pub(crate) mod divergence;
pub(crate) mod resync;
pub(crate) mod state_sync;
#[cfg(test)]
pub(crate) mod test_chain;

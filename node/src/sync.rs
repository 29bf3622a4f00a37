//! Catching up: state sync of a new node, resync of one that fell too far behind, and the search for a divergence.

pub(crate) mod divergence;
pub(crate) mod resync;
pub(crate) mod state_sync;
#[cfg(test)]
pub(crate) mod test_chain;

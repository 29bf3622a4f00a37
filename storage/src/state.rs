//! The state in memory: its Merkle tree and its cache.

pub(crate) mod cache;
pub(crate) mod tree;

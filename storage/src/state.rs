//! The state in memory: its Merkle tree and its cache.

pub(crate) mod cache;
pub(crate) mod decoded;
pub(crate) mod page_store;
pub(crate) mod stored;
pub(crate) mod tree;

//! The batch store and its garbage collection.

pub(crate) mod gc;
pub(crate) mod store;

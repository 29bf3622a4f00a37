//! Snapshots of the state: export and import.

pub(crate) mod export;
pub(crate) mod import;
mod linked_keys;

//! Background tasks beside the pipeline, one a file.

pub(crate) mod backup;
pub(crate) mod batch_gc;
pub(crate) mod disk_monitor;
pub(crate) mod duties;
pub(crate) mod expiry;
pub(crate) mod peer_admission;
pub(crate) mod pruning;
pub(crate) mod rebatching;

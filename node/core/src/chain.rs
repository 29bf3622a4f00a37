//! What the node derives from its chain: epochs, members, snapshots and the index of expiring reservations.

pub mod certificate_cache;
#[doc(hidden)]
pub mod demand;
pub mod disaster_recovery;
#[doc(hidden)]
pub mod entry_index;
pub mod epoch_proofs;
pub mod epochs;
pub mod expiry_index;
pub mod members;
pub mod snapshots;
pub mod voter;

//! Networks whose nodes are killed, lose their power, or meet a failing disk, while orders are paid.
//!
//! - what a client was told is final stays as it was told, at every node, for ever;
//! - whatever is signed agrees with all that was signed before, also with what the signer has meanwhile lost;
//! - every order is paid exactly once, however often its client has to repeat it.

mod backups;
pub mod disks;
pub mod faults;
pub mod journals;
pub mod long;
pub mod payer;
pub mod rounds;
pub mod sets;
pub mod usage;

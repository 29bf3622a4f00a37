//! The status of payments: outstanding, pending, returned, recalled or refused.

pub(crate) mod incidents;
pub mod other_banks;
pub(crate) mod outbound_deposits;
pub mod outstanding;
pub mod stored_files;
pub(crate) mod tracking;

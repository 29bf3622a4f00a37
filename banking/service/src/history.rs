//! Reading the history: blocks, outcomes, bookings and their references.

pub mod account_opening;
pub mod actions;
pub mod block_cache;
pub mod bookings;
pub mod content;
pub mod epochs;
pub mod governance;
pub mod indexes;
pub(crate) mod merged_history;
pub mod missing;
pub mod outcome;
pub mod references;
pub mod terms;
pub mod unsealing;

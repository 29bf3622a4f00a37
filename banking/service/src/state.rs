//! Reading the state: snapshots, pages and cursors.

pub mod cursor;
pub(crate) mod due_work;
pub mod leaders;
pub mod ledger_view;
pub mod pagination;
pub mod parameters;
pub mod stakes;
pub mod top_k;

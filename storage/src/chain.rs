//! The chain store: blocks, receipts, histories and the state, committed together.

pub(crate) mod commit;
pub(crate) mod executed_ids;
pub(crate) mod key_groups;
pub(crate) mod key_trial;
pub(crate) mod lean;
pub(crate) mod pending;
pub(crate) mod reads;
pub(crate) mod recount;
pub(crate) mod store;
pub(crate) mod used_keys;
pub(crate) mod view;
pub(crate) mod write_buffer;

//! The checks that a transaction passes before it is queued.

pub(crate) mod gateway_accounts;
pub mod paid_orders;
pub mod retail;
pub mod returns;
pub mod singles;

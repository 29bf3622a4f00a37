//! The duplicate check, and the keys under which payments were made.

pub mod checks;
pub(crate) mod claimed;
mod claims;
pub(crate) mod debtors;
mod former_payees;
pub(crate) mod gathering;
pub(crate) mod key_checks;
pub mod order_keys;
pub(crate) mod recent_payments;
pub(crate) mod same_request;

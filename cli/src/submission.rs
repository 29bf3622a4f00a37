//! Signing and submitting a transaction, or writing it to a file, and reporting its outcome.

pub(crate) mod acting;
pub(crate) mod approving;
pub(crate) mod funding;
pub(crate) mod paying;
mod reach;
pub(crate) mod reference;
pub(crate) mod retrying;
pub(crate) mod sending;
pub(crate) mod similar;
pub(crate) mod unsigned;

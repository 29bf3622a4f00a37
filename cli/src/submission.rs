//! Signing and submitting a transaction, or writing it to a file, and reporting its outcome.

pub(crate) mod acting;
pub(crate) mod approving;
pub(crate) mod invoice;
pub(crate) mod paying;
pub(crate) mod recalling;
pub(crate) mod reference;
pub(crate) mod retrying;
pub(crate) mod review;
pub(crate) mod sending;
pub(crate) mod similar;
pub(crate) mod unsigned;
pub(crate) mod words;

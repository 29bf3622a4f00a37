//! Whose data a caller may see, and which keys may act for an account.

pub mod caller;
pub mod grants;
pub(crate) mod redact;

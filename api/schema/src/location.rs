//! On which side of a bank's gateway an account id is. The Rust items are internal to Syndic's crates.

use crate::text::AccountText;
use syndic_api_schema_derive::json;

/// Locates an account id ([`AccountLocation`]).
pub const LOCATION: &str = "/v1/locations/{account}";

/// How an account of the shared ledger pays an account id.
#[json]
pub struct AccountLocation {
    /// The id.
    pub account: AccountText,
    /// Whether the id can only be in its bank's own books, so that a payment must be a deposit.
    pub is_in_books: bool,
}

//! Queries that several routes share: waiting, and reading long lists in pages.

use syndic_api_schema_derive::json;

/// The longest that a request may wait for an outcome, in milliseconds; more is cut down to this.
pub const WAIT_MILLISECONDS_MAX: u32 = 60_000;
/// The most entries of a page; more is cut down to this.
pub const PAGE_LIMIT_MAX: u32 = 1_000;
/// The entries of a page whose query names no limit.
pub const PAGE_LIMIT_DEFAULT: u32 = 100;

/// How long to wait for the outcome.
#[json(query)]
#[derive(Default)]
pub struct WaitQuery {
    /// How long to wait for the outcome before returning `unknown`, in milliseconds. Capped at 60000.
    pub wait: Option<u32>,
}

/// Pagination for a list that is sorted newest first.
#[json(query)]
#[derive(Default)]
pub struct BeforeQuery {
    /// Return only entries older than this cursor. Pass `next` from the previous page.
    pub before: Option<String>,
    /// Maximum number of entries to return (default 100). Values are clamped to the range 1 to 1000.
    pub limit: Option<u32>,
}

/// Pagination for a list keyed by asset code. A page has at most 1000 entries, sorted by code. The pages themselves
/// follow the node's storage order.
#[json(query)]
#[derive(Default)]
pub struct AfterQuery {
    /// The pagination cursor. Pass `next` from the previous page.
    pub after: Option<String>,
}

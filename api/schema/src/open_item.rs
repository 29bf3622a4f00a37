//! The owners of standing orders, approval requests, stored files and claims that may need attention.

use crate::text::AccountText;
use syndic_api_schema_derive::json;

/// Lists the accounts of an institution that have open items ([`OpenItemsQuery`], [`OpenItemPage`]).
pub const OPEN_ITEMS: &str = "/v1/open-items";
/// A standing order of several dates is about to end when it has at most so many left.
pub const LAST_DATES: u32 = 2;

/// The kind of an open item. Each has a route that lists those of an account.
#[json]
#[derive(Copy, PartialOrd, Ord)]
#[serde(rename_all = "kebab-case")]
pub enum OpenItemKind {
    /// A standing order that has at most two of its dates left.
    StandingOrder,
    /// An approval request that was neither executed nor rejected.
    Approval,
    /// A stored file that was neither completed nor cancelled.
    StoredFile,
    /// A coupon, dividend or principal that could not be paid yet.
    Claim,
}

/// An open item.
#[json]
pub struct OpenItem {
    /// The account that has it.
    pub account: AccountText,
    /// Its kind.
    pub kind: OpenItemKind,
}

/// Whose open items to list.
#[json(query)]
pub struct OpenItemsQuery {
    /// The institution's code.
    pub institution: String,
    /// The `next` of the page before.
    pub after: Option<String>,
}

/// A page of open items. It can be empty even if more pages follow.
#[json]
pub struct OpenItemPage {
    /// The items. An account appears once for each.
    pub items: Vec<OpenItem>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
}

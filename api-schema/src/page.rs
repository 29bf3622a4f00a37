//! Queries that several routes share: waiting, and reading long lists in pages.

use serde::{Deserialize, Serialize};
use utoipa::IntoParams;

/// The longest that a request may wait for an outcome, in milliseconds; more is cut down to this.
pub const WAIT_MILLISECONDS_MAX: u32 = 60_000;
/// The most entries of a page; more is cut down to this.
pub const PAGE_LIMIT_MAX: u32 = 1_000;
/// The entries of a page whose query names no limit.
pub const PAGE_LIMIT_DEFAULT: u32 = 100;

/// How long to wait for the outcome.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct WaitQuery {
    /// Milliseconds to wait for the outcome before answering `unknown`. A value above 60000 counts as 60000.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub wait: Option<u32>,
}

/// A page of what is newest first.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct BeforeQuery {
    /// Only what is older than this: the `next` of the page before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub before: Option<String>,
    /// The most entries to answer with, 100 if missing. A value above 1000 counts as 1000, and 0 as 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub limit: Option<u32>,
}

/// A page of what belongs to assets. It has 1000 entries at most, in ascending order; pages follow each other in the order in which the
/// node stores the codes.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct AfterQuery {
    /// Where to read on: the `next` of the page before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub after: Option<String>,
}

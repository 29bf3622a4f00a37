//! The names of account holders. They are not on the chain: a node answers from its own institution's records.

use crate::text::AccountText;
use syndic_api_schema_derive::json;

/// `POST`: compares payee names with the institution's records.
pub const NAMES_CHECK: &str = "/v1/names/check";
/// `POST`: the names of the holders of accounts in the caller's scope.
pub const NAMES_QUERY: &str = "/v1/names/query";
/// The most accounts in one request to either route.
pub const NAMES_PER_REQUEST_MAX: usize = 500;
/// The longest name, in characters.
pub const NAME_CHARACTERS_MAX: usize = 140;

/// An account and a name.
#[json]
pub struct AccountName {
    /// The account.
    pub account: AccountText,
    /// The name, at most 140 characters.
    pub name: String,
}

/// The payees to check.
#[json]
#[serde(deny_unknown_fields)]
pub struct NameCheckRequest {
    /// At most 500 payees. An empty list asks only whether the node has records.
    pub payees: Vec<AccountName>,
}

/// How a name compares with the institution's records.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum NameMatch {
    /// The name is a holder's, apart from case, accents, punctuation, titles and the order of its words.
    Match,
    /// The name resembles a holder's: it has a typing error, initials, or another middle name or legal form.
    CloseMatch,
    /// The name is not a holder's.
    NoMatch,
    /// This node has no record of the account's holder.
    NotAvailable,
}

/// The results of a name check. They never include a name.
#[json]
pub struct NameCheckAnswer {
    /// The institution that runs this node. It has no records of other institutions' accounts.
    pub institution: String,
    /// Whether the node was given its institution's records.
    pub has_records: bool,
    /// One result for each payee, in request order.
    pub results: Vec<NameMatch>,
}

/// The accounts whose holders' names are wanted.
#[json]
#[serde(deny_unknown_fields)]
pub struct NamesRequest {
    /// At most 500 accounts.
    pub accounts: Vec<AccountText>,
}

/// The names of some accounts' holders.
#[json]
pub struct NamesAnswer {
    /// The first recorded name of each account. Accounts without a record or outside the caller's scope are omitted.
    pub names: Vec<AccountName>,
}

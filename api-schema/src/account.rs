//! Accounts: who controls them, what they hold, what touched them.

pub use crate::freeze::FreezeGrade;
pub use crate::keys::WeightedKey;

use crate::number::Whole;
use crate::refusal::Posting;
use crate::transaction::TransactionState;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

/// Which accounts.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct AccountsQuery {
    /// Only those of this institution.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub institution: Option<String>,
    /// Only those above this account: the `next` of the page before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub after: Option<String>,
    /// The most accounts to answer with, 100 if missing. A value above 1000 counts as 1000, and 0 as 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub limit: Option<u32>,
}

/// Accounts in ascending order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AccountPage {
    /// The accounts.
    pub accounts: Vec<Account>,
    /// Give it as `after` to read on; missing at the end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub next: Option<String>,
}

/// Whether an account can act.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum AccountStatus {
    /// It can.
    Active,
    /// Its institution froze it.
    Frozen,
    /// It is closed for good.
    Closed,
}

/// An account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Account {
    /// The account, such as `YZ17-87144583`.
    pub account: String,
    /// The institution that opened it.
    pub institution: String,
    /// Its name; empty for none.
    pub label: String,
    /// Whether it can act.
    pub status: AccountStatus,
    /// How far it is frozen.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub freeze_grade: Option<FreezeGrade>,
    /// Why it is frozen.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub freeze_reason: Option<String>,
    /// When it was opened, in milliseconds since 1970.
    pub opened: Whole,
    /// The weight that has to sign.
    pub threshold: u32,
    /// Its keys.
    pub keys: Vec<WeightedKey>,
    /// How many of its holdings are not zero.
    pub holdings: u32,
}

/// What an account holds.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Balances {
    /// The account.
    pub account: String,
    /// After which height.
    pub height: Whole,
    /// Its holdings, in ascending order of the assets' codes.
    pub balances: Vec<Balance>,
    /// Give it as `after` to read on; missing at the end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub next: Option<String>,
}

/// A holding.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Balance {
    /// The asset.
    pub asset: String,
    /// Digits after the decimal sign.
    pub decimals: u8,
    /// What can be spent, in minor units.
    pub available: Whole,
    /// What is reserved, in minor units.
    pub held: Whole,
    /// Set if the issuer froze the holding.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub frozen: Option<FreezeGrade>,
}

/// What touched an account, newest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct HistoryPage {
    /// The account.
    pub account: String,
    /// The entries.
    pub entries: Vec<HistoryEntry>,
    /// Give it as `before` to read on; missing at the end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub next: Option<String>,
    /// On the last page of a node that keeps less, or began with a snapshot: what touched the account in blocks up to this one
    /// may be missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub missing_through: Option<Whole>,
}

/// A transaction that touched an account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct HistoryEntry {
    /// The height of its block.
    pub height: Whole,
    /// Its place there, from 0.
    pub position: u32,
    /// The time of its block, in milliseconds since 1970.
    pub time: Whole,
    /// The transaction.
    pub transaction: String,
    /// What became of it.
    pub state: TransactionState,
    /// What moved on this account, in order.
    pub postings: Vec<Posting>,
    /// Its instructions in words.
    pub meaning: Vec<String>,
}

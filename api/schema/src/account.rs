//! Accounts: who controls them, what they hold, what touched them.

pub use crate::freeze::FreezeGrade;
pub use crate::keys::WeightedKey;

use crate::extended::{extended, with_whole_list};
use crate::families::ReceiptEvent;
use crate::number::Whole;
use crate::payment::Movement;
use crate::refusal::Posting;
use crate::text::AccountText;
use crate::transaction::TransactionState;
use syndic_api_schema_derive::json;

/// Filter and pagination for the account list.
#[json(query)]
#[derive(Default)]
pub struct AccountsQuery {
    /// Return only accounts of this institution.
    pub institution: Option<String>,
    /// Return only accounts after this one. Pass `next` from the previous page.
    pub after: Option<String>,
    /// Maximum number of accounts to return (default 100). Values are clamped to the range 1 to 1000.
    pub limit: Option<u32>,
    /// Return only accounts whose name contains this text, in any case. A page can then be empty even if more follow.
    pub label: Option<String>,
}

/// Accounts in ascending order.
#[json]
pub struct AccountPage {
    /// The accounts.
    pub accounts: Vec<Account>,
    /// Cursor for the next page: pass it as `after`. Absent on the last page.
    pub next: Option<String>,
}

/// The status of an account.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum AccountStatus {
    /// The account is open and not frozen.
    Active,
    /// The account's institution has frozen it.
    Frozen,
    /// The account is permanently closed.
    Closed,
}

/// An account.
#[json]
pub struct Account {
    /// The account id, such as `YZ17-87144583`.
    pub account: String,
    /// The institution that opened the account.
    pub institution: String,
    /// The account's display name; empty if it has none.
    pub label: String,
    /// The account status.
    pub status: AccountStatus,
    /// The freeze grade, if the account is frozen.
    pub freeze_grade: Option<FreezeGrade>,
    /// The reason for the freeze.
    pub freeze_reason: Option<String>,
    /// When the account was opened, in milliseconds since 1970.
    pub opened: Whole,
    /// The total key weight required to authorize a transaction.
    pub threshold: u32,
    /// The keys that control the account.
    pub keys: Vec<WeightedKey>,
    /// The number of assets with a non-zero balance.
    pub holdings: u32,
}

/// The balances of an account.
#[json]
pub struct Balances {
    /// The account.
    pub account: String,
    /// The block height at which the state was read.
    pub height: Whole,
    /// One balance per asset, sorted by asset code.
    pub balances: Vec<Balance>,
    /// Cursor for the next page: pass it as `after`. Absent on the last page.
    pub next: Option<String>,
}

/// An account's balance of one asset.
#[json]
pub struct Balance {
    /// The asset.
    pub asset: String,
    /// Number of decimal places.
    pub decimals: u8,
    /// The available balance, in minor units.
    pub available: Whole,
    /// The reserved balance, in minor units.
    pub held: Whole,
    /// The freeze grade, if the issuer has frozen the holding.
    pub frozen: Option<FreezeGrade>,
}

/// A page of an account's transaction history, newest first.
#[json]
pub struct HistoryPage {
    /// The account.
    pub account: String,
    /// The entries.
    pub entries: Vec<HistoryEntry>,
    /// Cursor for the next page: pass it as `before`. Absent on the last page.
    pub next: Option<String>,
    /// Set on the last page if the node has pruned its history or started from a snapshot. Transactions in blocks up to
    /// this height may be missing.
    pub missing_through: Option<Whole>,
}

extended! {
    /// A transaction that affected an account.
    pub struct HistoryEntry {
        /// The block height.
        pub height: Whole,
        /// The transaction's zero-based index in the block.
        pub position: u32,
        /// The block time, in milliseconds since 1970.
        pub time: Whole,
        /// The transaction id.
        pub transaction: String,
        /// The outcome.
        pub state: TransactionState,
        /// The postings to this account, in order.
        pub postings: Vec<Posting>,
        /// A human-readable description of each instruction.
        pub meaning: Vec<String>,
        /// The account's payments in it, with counterparty and references.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub payments: Vec<Movement>,
        /// What its instructions did beyond postings, such as reserving a hold. In JSON it lacks the events of
        /// protocol 4.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub events: Vec<ReceiptEvent>,
    }
    struct HistoryEntryJson = "HistoryEntryJson" {
        /// All events, if one of them needs protocol 4 or later, which clients of release 0.2.0 cannot read.
        all_events: Option<Vec<ReceiptEvent>>,
        /// All events, if one of them needs protocol 5, which clients of release 0.3.0 cannot read. `all_events` lacks those.
        events_v5: Option<Vec<ReceiptEvent>>,
    }
    struct HistoryEntryView;
}

with_whole_list!(HistoryEntry, HistoryEntryJson, HistoryEntryView, events, all_events, events_v5 if needs_protocol_5);

/// Accounts whose status is wanted.
#[json]
#[serde(deny_unknown_fields)]
pub struct AccountsRequest {
    /// Up to 1000 accounts.
    pub accounts: Vec<AccountText>,
}

/// An account that is frozen or closed.
#[json]
pub struct RestrictedAccount {
    /// The account.
    pub account: AccountText,
    /// Its status.
    pub status: AccountStatus,
    /// How far it is frozen.
    pub freeze_grade: Option<FreezeGrade>,
}

/// Those of some accounts that are not known to be active.
#[json]
#[derive(Default)]
pub struct AccountsAnswer {
    /// Those that do not exist.
    pub missing: Vec<AccountText>,
    /// Those that are frozen or closed.
    pub restricted: Vec<RestrictedAccount>,
    /// Those outside the credential's scope.
    pub hidden: Vec<AccountText>,
}

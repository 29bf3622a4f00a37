//! The whole state, added up by the node, and the whole history, read again.

use crate::number::Whole;
use syndic_api_schema_derive::json;

/// The scope of an audit.
#[json(query)]
#[derive(Default)]
pub struct AuditQuery {
    /// Also audit the history: every block, receipt and order.
    pub history: Option<bool>,
}

/// The result of auditing the whole state at one height.
#[json]
pub struct Audit {
    /// The block height at which the state was read.
    pub height: Whole,
    /// The state root recorded at that height.
    pub state_root: String,
    /// The state root recomputed from every entry.
    pub recomputed_root: String,
    /// Whether the audit found no inconsistencies.
    pub is_sound: bool,
    /// The number of accounts.
    pub accounts: Whole,
    /// The number of state entries.
    pub entries: Whole,
    /// Totals per asset.
    pub assets: Vec<AssetAudit>,
    /// Totals of the audited history; absent unless `history` was requested.
    pub history: Option<HistoryTotals>,
    /// A description of each inconsistency; empty if there are none.
    pub findings: Vec<String>,
}

/// Totals of the audited history.
#[json]
#[derive(Default)]
pub struct HistoryTotals {
    /// The number of blocks, including the genesis block.
    pub blocks: Whole,
    /// The number of receipts. The audit checks that no transaction has more than one.
    pub receipts: Whole,
    /// The number of postings. The audit checks that they add up to every balance and supply.
    pub postings: Whole,
    /// The number of payments with an idempotency key. The audit checks that no retained key was paid twice.
    pub orders: Whole,
}

/// The totals of one asset.
#[json]
pub struct AssetAudit {
    /// The asset.
    pub asset: String,
    /// Number of decimal places.
    pub decimals: u8,
    /// The recorded supply, in minor units.
    pub supply: Whole,
    /// The sum of all holdings, in minor units.
    pub holdings: Whole,
    /// The number of accounts that hold the asset.
    pub holders: Whole,
    /// Totals per institution, sorted by institution code.
    pub institutions: Vec<InstitutionTotal>,
}

/// The total that an institution's accounts hold of one asset.
#[json]
pub struct InstitutionTotal {
    /// The institution.
    pub institution: String,
    /// The sum, in minor units.
    pub amount: Whole,
}

//! The whole state, added up by the node, and the whole history, read again.

use crate::number::Whole;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

/// What an audit reads.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct AuditQuery {
    /// Whether to read the history too: every block, receipt and order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub history: Option<bool>,
}

/// What an audit of the whole state at one height found.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Audit {
    /// The height after which the state was read.
    pub height: Whole,
    /// The state root that was recorded there.
    pub state_root: String,
    /// The state root recomputed from every entry.
    pub recomputed_root: String,
    /// Whether everything fits.
    pub is_sound: bool,
    /// How many accounts there are.
    pub accounts: Whole,
    /// How many entries the state has.
    pub entries: Whole,
    /// Each asset.
    pub assets: Vec<AssetAudit>,
    /// What of the history was read; missing if it was not asked for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub history: Option<HistoryTotals>,
    /// What does not fit, in words; empty if everything does.
    pub findings: Vec<String>,
}

/// What of the history was read.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct HistoryTotals {
    /// Blocks, with that of the genesis.
    pub blocks: Whole,
    /// Receipts, each of which is the only one of its transaction.
    pub receipts: Whole,
    /// Postings, which together give every holding and supply.
    pub postings: Whole,
    /// Payments with an order's key, each of which is the only one while the key is remembered.
    pub orders: Whole,
}

/// One asset, added up.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AssetAudit {
    /// The asset.
    pub asset: String,
    /// Digits after the decimal sign.
    pub decimals: u8,
    /// The recorded supply, in minor units.
    pub supply: Whole,
    /// What all holdings sum to, in minor units.
    pub holdings: Whole,
    /// How many accounts hold some.
    pub holders: Whole,
    /// What the accounts of each institution hold together, in ascending order of codes.
    pub institutions: Vec<InstitutionTotal>,
}

/// What the accounts of an institution hold together.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct InstitutionTotal {
    /// The institution.
    pub institution: String,
    /// The sum, in minor units.
    pub amount: Whole,
}

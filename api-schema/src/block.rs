//! Blocks.

use crate::number::Whole;
use crate::transaction::TransactionState;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

/// A final block.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Block {
    /// Its height.
    pub height: Whole,
    /// Its digest.
    pub digest: String,
    /// The digest of the block below.
    pub parent: String,
    /// Its epoch.
    pub epoch: Whole,
    /// Its view.
    pub view: Whole,
    /// Its time, in milliseconds since 1970.
    pub time: Whole,
    /// The institution that led the view; missing at height 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub leader: Option<String>,
    /// The digests of the batches that it lists.
    pub batches: Vec<String>,
    /// How many transactions it executed.
    pub transactions: u32,
    /// How many of them were applied.
    pub applied: u32,
    /// The root of the state after it.
    pub state_root: String,
    /// The root of its receipts.
    pub receipts_root: String,
    /// The institutions whose attestations are known here.
    pub attested_by: Vec<String>,
    /// Whether they are a quorum.
    pub is_attested: bool,
}

/// Blocks, newest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct BlockPage {
    /// The blocks.
    pub blocks: Vec<Block>,
    /// Give it as `before` to read on; missing at the end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub next: Option<String>,
}

/// Which of a block's transactions.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct BlockQuery {
    /// Only transactions from this place on: the `next` of the answer before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub from: Option<u32>,
    /// The most transactions to answer with, 100 if missing. A value above 1000 counts as 1000, and 0 as 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub limit: Option<u32>,
}

/// A block with its transactions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct BlockDetail {
    /// The block.
    pub block: Block,
    /// Its transactions, in order.
    pub transactions: Vec<BlockTransaction>,
    /// Give it as `from` to read on; missing at the end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub next: Option<u32>,
}

/// A transaction of a block.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct BlockTransaction {
    /// Its place, from 0.
    pub position: u32,
    /// Its id.
    pub id: String,
    /// What became of it.
    pub state: TransactionState,
}

//! Blocks.

use crate::number::Whole;
use crate::transaction::TransactionState;
use syndic_api_schema_derive::json;

/// A final block.
#[json]
pub struct Block {
    /// The block height.
    pub height: Whole,
    /// The block digest.
    pub digest: String,
    /// The digest of the parent block.
    pub parent: String,
    /// The epoch of the block.
    pub epoch: Whole,
    /// The consensus view in which the block was proposed.
    pub view: Whole,
    /// The block time, in milliseconds since 1970.
    pub time: Whole,
    /// The institution that proposed the block; absent at height 0.
    pub leader: Option<String>,
    /// The digests of the block's batches.
    pub batches: Vec<String>,
    /// The number of transactions executed.
    pub transactions: u32,
    /// The number of transactions applied, that is, not refused.
    pub applied: u32,
    /// The state root after the block.
    pub state_root: String,
    /// The Merkle root of the block's receipts.
    pub receipts_root: String,
    /// The institutions whose attestations of the block this node has.
    pub attested_by: Vec<String>,
    /// Whether a quorum has attested the block.
    pub is_attested: bool,
}

/// Blocks, newest first.
#[json]
pub struct BlockPage {
    /// The blocks.
    pub blocks: Vec<Block>,
    /// Cursor for the next page: pass it as `before`. Absent on the last page.
    pub next: Option<String>,
}

/// Pagination for a block's transactions.
#[json(query)]
#[derive(Default)]
pub struct BlockQuery {
    /// Return transactions from this index onwards. Pass `next` from the previous page.
    pub from: Option<u32>,
    /// Maximum number of transactions to return (default 100). Values are clamped to the range 1 to 1000.
    pub limit: Option<u32>,
}

/// A block with its transactions.
#[json]
pub struct BlockDetail {
    /// The block.
    pub block: Block,
    /// The block's transactions, in order.
    pub transactions: Vec<BlockTransaction>,
    /// Cursor for the next page: pass it as `from`. Absent on the last page.
    pub next: Option<u32>,
}

/// A transaction of a block.
#[json]
pub struct BlockTransaction {
    /// The transaction's zero-based index in the block.
    pub position: u32,
    /// The transaction id.
    pub id: String,
    /// The outcome.
    pub state: TransactionState,
}

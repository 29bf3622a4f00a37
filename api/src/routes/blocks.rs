//! Blocks, as this node executed them.

use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::{Arguments, Segment};
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::block::{Block, BlockDetail, BlockPage, BlockQuery, BlockTransaction};
use syndic_api_schema::number::Whole;
use syndic_api_schema::page::BeforeQuery;
use syndic_api_schema::routes;
use syndic_api_schema::transaction::TransactionState;
use syndic_service::access::caller::{Caller, Scope};
use syndic_service::failure::{Failure, parsed};
use syndic_service::history::block_cache::ExecutedBlock;
use syndic_service::history::outcome::state_of;
use syndic_service::state::pagination::page_limit;
use syndic_types::numbers::Height;
use syndic_types::receipt::Receipt;
use syndic_types::receipt_tree::receipts_root;

/// Lists blocks, newest first.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::BLOCKS,
    tag = "blocks",
    params(BeforeQuery),
    responses((status = 200, description = "A page of blocks.", body = BlockPage), Problems)
))]
pub(crate) async fn list_blocks(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<BeforeQuery>,
) -> Result<Json<BlockPage>, Failure> {
    let before: Option<Whole> = query.before.as_deref().map(|height| parsed("before", height)).transpose()?;
    let limit = page_limit(query.limit);
    let read = move |api: &Api| {
        let end = api.shared.store.head().height.get().saturating_add(1);
        let end = before.map_or(end, |before| before.0.min(end));
        // Where the chain began with a snapshot there are none before it.
        let first = api.shared.store.origin()?.map_or(0, |origin| origin.height.get() + 1);
        let start = end.saturating_sub(limit as u64).max(first).min(end);
        // Read upwards, since who led a view follows from who led those before.
        let blocks: Result<Vec<Block>, Failure> =
            (start..end).map(|height| Ok(api.block(Height::new(height))?.0)).collect();
        let mut blocks = blocks?;
        blocks.reverse();
        Ok(BlockPage { blocks, next: (start > first).then(|| start.to_string()) })
    };
    api.long_read(read).await.map(Json)
}

/// Returns a block and its transactions.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::BLOCK,
    tag = "blocks",
    params(("height" = String, Path, description = "The block's height, or `latest`."), BlockQuery),
    responses((status = 200, description = "The block and its transactions.", body = BlockDetail), Problems)
))]
pub(crate) async fn get_block(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Segment(height): Segment,
    Arguments(query): Arguments<BlockQuery>,
) -> Result<Json<BlockDetail>, Failure> {
    let height = match height.as_str() {
        "latest" => api.shared.store.head().height,
        digits => Height::new(parsed::<Whole>("height", digits)?.0),
    };
    let (from, limit) = (query.from.unwrap_or_default(), page_limit(query.limit));
    api.long_read(move |api| api.block_detail(&caller.scope, height, from, limit)).await.map(Json)
}

impl Api {
    /// The code of the institution that led a view.
    pub(crate) fn leader_of(&self, block: &syndic_types::block::Block) -> Option<String> {
        let epoch = self.shared.epochs.of(&self.shared.store, block.epoch).ok()?;
        self.leaders.of(&epoch.set, block.view).map(|index| epoch.code_of(index))
    }

    fn block(&self, height: Height) -> Result<(Block, Arc<ExecutedBlock>), Failure> {
        let store = &self.shared.store;
        let executed = self.executed_block(height)?;
        let (block, receipts) = (&executed.block, &executed.receipts);
        let attested = store.attested(height)?;
        let epoch = self.shared.epochs.of(store, block.epoch)?;
        // The genesis has no receipts, and its state root is what the first block starts from.
        let (state_root, receipts_root) = match store.roots(height)? {
            Some((state, receipts)) => (state.to_string(), receipts),
            None => (String::new(), receipts_root(&[])),
        };
        let attested_by: Vec<String> = attested
            .iter()
            .flat_map(|certificate| certificate.signatures.signers())
            .map(|index| epoch.code_of(index))
            .collect();
        let shown = Block {
            height: Whole(height.get()),
            digest: executed.digest.to_string(),
            parent: block.parent.to_string(),
            epoch: Whole(block.epoch.get()),
            view: Whole(block.view.get()),
            time: Whole(block.timestamp.get()),
            leader: self.leader_of(block),
            batches: block.batches.iter().map(ToString::to_string).collect(),
            transactions: count(receipts.len()),
            applied: applied(receipts),
            state_root,
            receipts_root: receipts_root.to_string(),
            attested_by,
            is_attested: attested.is_some(),
        };
        Ok((shown, executed))
    }

    fn block_detail(&self, scope: &Scope, height: Height, from: u32, limit: usize) -> Result<BlockDetail, Failure> {
        let (block, executed) = self.block(height)?;
        let receipts = &executed.receipts;
        let start = usize::try_from(from).unwrap_or(usize::MAX);
        let mut shown: Vec<(u32, &Receipt)> = (0u32..).zip(receipts).skip(start).take(limit).collect();
        if !scope.is_all() {
            let contents = self.contents_of(&executed.block, &shown);
            shown.retain(|(_, receipt)| scope.is_concerned_by(receipt, contents.get(&receipt.transaction)));
        }
        let transactions: Vec<BlockTransaction> = shown
            .into_iter()
            .map(|(position, receipt)| BlockTransaction {
                position,
                id: receipt.transaction.to_string(),
                state: state_of(receipt),
            })
            .collect();
        let end = start.saturating_add(limit);
        let next = (end < receipts.len()).then(|| count(end));
        Ok(BlockDetail { block, transactions, next })
    }
}

/// A count of receipts; a block has far fewer than 2^32.
pub(crate) fn count(length: usize) -> u32 {
    u32::try_from(length).unwrap_or(u32::MAX)
}

/// How many receipts say that the transaction was applied.
pub(crate) fn applied(receipts: &[Receipt]) -> u32 {
    count(receipts.iter().filter(|receipt| state_of(receipt) == TransactionState::Applied).count())
}

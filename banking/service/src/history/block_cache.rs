//! Executed blocks with their receipts. The stores keep a block's receipts as one value, and under load thousands
//! ask for one receipt each of the newest blocks: those are read once and kept.
//!
//! - an executed block never changes, so what is kept is never wrong;
//! - only blocks near the head are kept, within a bound, so that nobody who reads old ones pushes them out.

use super::missing::missing_history;
use crate::Service as Api;
use crate::failure::Failure;
use crate::history::outcome::postings_of;
use std::collections::VecDeque;
use std::sync::{Arc, Mutex};
use syndic_api_schema::coverage::MISSING_HISTORY_HINT;
use syndic_storage::ChainStore;
use syndic_types::block::Block;
use syndic_types::hash::Digest;
use syndic_types::numbers::Height;
use syndic_types::receipt::Receipt;

/// How far below the head a block may be to be kept.
const HEIGHTS_KEPT: u64 = 64;
/// How many blocks are kept, however small they are: all that are so near.
const BLOCKS_KEPT_MAX: usize = HEIGHTS_KEPT as usize + 1;
/// How many receipts and postings are kept together: some tens of megabytes. The newest block stays in any case.
const PARTS_KEPT_MAX: usize = 200_000;

/// A block as this node executed it.
pub struct ExecutedBlock {
    pub block: Block,
    pub digest: Digest,
    pub receipts: Vec<Receipt>,
}

impl ExecutedBlock {
    /// The receipt at a position.
    pub fn receipt(&self, position: u32) -> Result<&Receipt, Failure> {
        let receipt = self.receipts.get(usize::try_from(position).unwrap_or(usize::MAX));
        receipt.ok_or_else(|| not_whole(self.block.height))
    }

    fn parts(&self) -> usize {
        self.receipts.iter().map(|receipt| 1 + postings_of(receipt).len()).sum()
    }
}

/// The newest blocks, the last used at the end.
#[derive(Default)]
pub struct ExecutedBlocks(Mutex<Kept>);

#[derive(Default)]
struct Kept {
    blocks: VecDeque<Arc<ExecutedBlock>>,
    parts: usize,
}

impl Kept {
    fn get(&mut self, height: Height) -> Option<Arc<ExecutedBlock>> {
        let place = self.blocks.iter().position(|kept| kept.block.height == height)?;
        let found = self.blocks.remove(place)?;
        self.blocks.push_back(Arc::clone(&found));
        Some(found)
    }

    fn keep(&mut self, block: &Arc<ExecutedBlock>) {
        self.parts += block.parts();
        self.blocks.push_back(Arc::clone(block));
        while self.blocks.len() > BLOCKS_KEPT_MAX || (self.blocks.len() > 1 && self.parts > PARTS_KEPT_MAX) {
            if let Some(gone) = self.blocks.pop_front() {
                self.parts -= gone.parts();
            }
        }
    }
}

impl Api {
    /// A block and its receipts.
    pub fn executed_block(&self, height: Height) -> Result<Arc<ExecutedBlock>, Failure> {
        let head = self.shared.store.head().height;
        if height > head {
            let detail = format!("this node has not executed block {height}; its latest block is {head}");
            return Err(Failure::not_found(detail).with_instance(height));
        }
        if head.since(height) > HEIGHTS_KEPT {
            return read(&self.shared.store, height).map(Arc::new);
        }
        // Held while a block is read: whoever asks meanwhile finds it read.
        let mut kept = self.executed.0.lock().map_err(|_| not_whole(height))?;
        if let Some(found) = kept.get(height) {
            return Ok(found);
        }
        let found = Arc::new(read(&self.shared.store, height)?);
        kept.keep(&found);
        Ok(found)
    }

    /// The same if it is kept and nobody reads another one just now: never waits.
    pub(crate) fn kept_block(&self, height: Height) -> Option<Arc<ExecutedBlock>> {
        self.executed.0.try_lock().ok()?.get(height)
    }

    /// The same for who reads many, sorted by height: the last one stays until the next is another.
    pub fn executed_after<'a>(
        &self,
        last: &'a mut Option<Arc<ExecutedBlock>>,
        height: Height,
    ) -> Result<&'a ExecutedBlock, Failure> {
        let executed = match last.take().filter(|last| last.block.height == height) {
            Some(last) => last,
            None => self.executed_block(height)?,
        };
        Ok(last.insert(executed))
    }
}

/// Whatever is there is read: histories and the index of transactions lead to the block with which a pruned chain begins, and to those
/// that are yet to be deleted.
fn read(store: &ChainStore, height: Height) -> Result<ExecutedBlock, Failure> {
    let (block, receipts) = match (store.block(height)?, store.receipts(height)?) {
        (Some(block), Some(receipts)) if height > Height::ZERO => (block, receipts),
        (block, _) => {
            if let Some(missing) = missing_history(store)?.filter(|missing| height <= missing.through) {
                // Programs read the first height from this text, so it stays as released.
                let first = missing.through.saturating_add(1);
                let detail =
                    format!("the block is outside this node's history: it has the blocks from {first} onwards");
                return Err(Failure::not_found(detail).with_hint(MISSING_HISTORY_HINT));
            }
            // The genesis has no receipts, whether or not a list of none is stored.
            (block.filter(|_| height == Height::ZERO).ok_or_else(|| not_whole(height))?, Vec::new())
        }
    };
    Ok(ExecutedBlock { digest: block.digest(), block, receipts })
}

fn not_whole(height: Height) -> Failure {
    Failure::failed(format!("block {height} is incomplete in this node's storage")).with_instance(height)
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::codec::Version;
    use syndic_types::genesis::ChainId;
    use syndic_types::numbers::Timestamp;
    use syndic_types::receipt::Outcome;
    use syndic_types::transaction::TransactionId;

    fn block(height: u64, receipts: usize) -> Arc<ExecutedBlock> {
        let receipt = Receipt {
            events: Default::default(),
            version: Version,
            transaction: TransactionId(Digest::ZERO),
            outcome: Outcome::Applied { postings: syndic_types::codec::List::new() },
        };
        let block = Block { height: Height::new(height), ..Block::genesis(ChainId(Digest::ZERO), Timestamp::ZERO) };
        Arc::new(ExecutedBlock { digest: block.digest(), block, receipts: vec![receipt; receipts] })
    }

    #[test]
    fn blocks_without_receipts_do_not_pile_up() {
        let mut kept = Kept::default();
        (1..=1_000).for_each(|height| kept.keep(&block(height, 0)));
        assert_eq!(kept.blocks.len(), BLOCKS_KEPT_MAX);
    }

    #[test]
    fn what_is_kept_stays_within_its_bound_and_loses_what_was_not_used_longest() {
        let mut kept = Kept::default();
        for height in 1..=4 {
            kept.keep(&block(height, PARTS_KEPT_MAX / 4));
        }
        assert!(kept.get(Height::new(1)).is_some());
        kept.keep(&block(5, PARTS_KEPT_MAX / 4));
        let heights: Vec<u64> = kept.blocks.iter().map(|kept| kept.block.height.get()).collect();
        assert_eq!((heights, kept.parts), (vec![3, 4, 1, 5], PARTS_KEPT_MAX));
        kept.keep(&block(6, 2 * PARTS_KEPT_MAX));
        assert_eq!((kept.blocks.len(), kept.get(Height::new(6)).is_some()), (1, true));
    }
}

//! Speculative execution: computes the effects of the block that this node voted for while the other validators are
//! still voting. The effects are used if that block is finalized, and discarded if another one is.

use super::Executor;
use std::sync::Arc;
use syndic_ledger::Effects;
use syndic_types::batch::CheckedBatch;
use syndic_types::block::Block;
use syndic_types::hash::Digest;

/// Without spare cores, blocks with more transactions are not executed speculatively: execution cannot be interrupted, and another
/// block may be finalized meanwhile.
const TRANSACTIONS_MAX: usize = 1_000;

/// Whether a block with these batches is worth executing before it is final.
pub(super) fn pays(batches: &[Arc<CheckedBatch>]) -> bool {
    syndic_storage::has_spare_cores() || batches.iter().map(|batch| batch.ids.len()).sum::<usize>() <= TRANSACTIONS_MAX
}

/// The block that is likely to be finalized next, and its effects once computed.
#[derive(Debug, Default)]
pub struct Speculation {
    /// The newest block that this node voted for, until it is executed.
    pub(super) voted: Option<Box<Block>>,
    /// A block's digest, its effects on the state after its parent, and the number of state entries then.
    pub(super) effects: Option<(Digest, (Effects, u64))>,
}

impl Speculation {
    /// Makes `block` the candidate for speculative execution.
    pub fn voted(&mut self, block: Box<Block>) {
        self.voted = Some(block);
    }

    /// Takes the effects of a finalized block, if they were computed. Effects of any other block are discarded.
    pub fn take(&mut self, block: &Digest) -> Option<Effects> {
        self.take_counted(block).map(|(effects, _)| effects)
    }

    pub(super) fn take_counted(&mut self, block: &Digest) -> Option<(Effects, u64)> {
        self.effects.take().filter(|(of, _)| of == block).map(|(_, effects)| effects)
    }
}

impl Executor {
    /// Executes the candidate if it extends the head, is worth it, and has all its batches in the cache. Nothing is
    /// stored. An error is ignored here: it recurs, and is reported, when the block is finalized.
    pub(super) fn execute_ahead(&mut self) {
        let head = self.store.head();
        // The height test excludes closing blocks, which repeat their epoch's last height and are never executed.
        let follows = |block: &mut Box<Block>| block.parent == head.block && Some(block.height) == head.height.next();
        let Some(block) = self.ahead.voted.take_if(follows) else { return };
        if self.ahead.effects.as_ref().is_some_and(|(of, _)| *of == block.digest()) {
            return;
        }
        let batches: Option<Vec<_>> = block.batches.iter().map(|digest| self.cache.get(digest)).collect();
        let Some(batches) = batches.filter(|batches| pays(batches)) else { return };
        if let Ok(effects) = self.execute(&block, &batches) {
            self.ahead.effects = Some((block.digest(), effects));
        }
    }
}

//! Execution ahead of finality: while the others vote on the block that this node voted for, its effects are worked out. If it
//! becomes final they are there; if another one does, they are dropped.

use super::Executor;
use std::sync::Arc;
use syndic_ledger::Effects;
use syndic_types::batch::CheckedBatch;
use syndic_types::block::Block;
use syndic_types::hash::Digest;

/// A block of more transactions is not executed ahead: that can't be interrupted, and another block may become final meanwhile.
const TRANSACTIONS_MAX: usize = 1_000;

/// What is likely to become final next.
#[derive(Debug, Default)]
pub struct Speculation {
    /// The newest block that this node voted for, until it is executed.
    voted: Option<Box<Block>>,
    /// A block's effects on the state that its parent left.
    effects: Option<(Digest, Effects)>,
}

impl Speculation {
    /// This node votes for a block.
    pub fn voted(&mut self, block: Box<Block>) {
        self.voted = Some(block);
    }

    /// The effects of a block that is final now, if they are known; what else was known is over.
    pub fn take(&mut self, block: &Digest) -> Option<Effects> {
        self.effects.take().filter(|(of, _)| of == block).map(|(_, effects)| effects)
    }
}

impl Executor {
    /// Executes the block that this node voted for, if it follows the last one, is small and lies in memory. Nothing is stored. What
    /// fails here fails again once the block is final, and is told then.
    pub(super) fn execute_ahead(&mut self) {
        let head = self.store.head();
        // A closing block has the height of its epoch's last one, and is never executed.
        let follows = |block: &mut Box<Block>| block.parent == head.block && Some(block.height) == head.height.next();
        let Some(block) = self.ahead.voted.take_if(follows) else { return };
        let batches: Option<Vec<_>> = block.batches.iter().map(|digest| self.cache.get(digest)).collect();
        let is_small = |batches: &Vec<Arc<CheckedBatch>>| {
            batches.iter().map(|batch| batch.ids.len()).sum::<usize>() <= TRANSACTIONS_MAX
        };
        let Some(batches) = batches.filter(is_small) else { return };
        if let Ok(effects) = self.execute(&block, &batches) {
            self.ahead.effects = Some((block.digest(), effects));
        }
    }
}

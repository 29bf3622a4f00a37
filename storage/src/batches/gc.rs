//! Abandoned batches: those that no block listed within their hour. Nobody can order them any more, and nobody asks for
//! them; without this a member could fill the disks of all others, slowly, with what its quota allows.
//!
//! - what a final block lists is never removed: the chain is executed again from it;
//! - an hour of the chain is looked at once, and noted together with what was removed of it.

use crate::batches::store::BatchStore;
use crate::chain::store::ChainStore;
use crate::engine::error::StorageError;
use std::collections::BTreeSet;
use syndic_types::batch::BATCH_WINDOW_MILLISECONDS;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Height, Timestamp};

/// How far the batches were looked through.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct LookedThrough {
    /// Batches made before this.
    pub(crate) before: Timestamp,
    /// Blocks up to this height are older than that.
    pub(crate) height: Height,
}

impl BatchStore {
    /// Removes what was abandoned in the next hour that was not looked at; gives how many batches went, or none if that
    /// hour may still be listed. Ask again until there is none.
    ///
    /// # Errors
    /// The disk fails; what went before it failed stays gone.
    pub fn remove_abandoned(&self, chain: &ChainStore) -> Result<Option<u64>, StorageError> {
        // A block that went under the walk below would end it, and what later ones list would go.
        let _no_pruning = chain.lock_past();
        let from = match self.looked_through()? {
            Some(from) => from,
            None => match self.first_created()? {
                Some(before) => LookedThrough { before, height: Height::ZERO },
                None => return Ok(None),
            },
        };
        let until = from.before.saturating_add(BATCH_WINDOW_MILLISECONDS);
        // A block can list them for an hour more; that one must be final.
        let listed_until = until.saturating_add(BATCH_WINDOW_MILLISECONDS);
        if chain.head().timestamp < listed_until {
            return Ok(None);
        }
        let mut listed: BTreeSet<Digest> = BTreeSet::new();
        // The recorded height may have skipped missing blocks that a backfill has added since.
        let mut older = from.height;
        while older > Height::ZERO && chain.block(older)?.is_some_and(|block| block.timestamp >= from.before) {
            older = older.saturating_sub(1);
        }
        // A chain that began with a snapshot, or was pruned, has no blocks before some height.
        let first = chain.first_block_above(older)?.unwrap_or(older);
        let below = first.saturating_sub(1).max(older);
        let (mut height, mut reached) = (below, below);
        while let Some(next) = height.next()
            && let Some(block) = chain.block(next)?
            && block.timestamp < listed_until
        {
            if block.timestamp >= from.before {
                listed.extend(block.batches.iter());
            }
            height = next;
            if block.timestamp < until {
                reached = next;
            }
        }
        let through = LookedThrough { before: until, height: reached };
        // Blocks that are not in this chain may have listed what is older: one that was set aside for it shares the batches.
        let known_from = chain.origin()?.map_or(Timestamp::ZERO, |origin| origin.timestamp.saturating_add(1));
        self.remove_between(known_from.clamp(from.before, until), through, |digest| !listed.contains(digest)).map(Some)
    }
}

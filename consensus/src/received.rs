//! Rules for batches and blocks that a peer sends, checked before any signature.

use syndic_types::batch::{BATCH_WINDOW_MILLISECONDS, BatchContent};
use syndic_types::block::Block;
use syndic_types::certificate::Finality;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, Timestamp};

/// How far ahead of a node's clock a batch may have been made, in milliseconds.
const CREATED_AHEAD_MAX: u64 = 60_000;

/// Whether a block may list a batch now or soon, by a node's clock and epoch. Its author may be an epoch ahead.
pub fn can_be_ordered(batch: &BatchContent, now: Timestamp, epoch: Epoch) -> bool {
    let is_stale =
        now.since(batch.created) >= BATCH_WINDOW_MILLISECONDS || batch.created.since(now) > CREATED_AHEAD_MAX;
    !is_stale && batch.epoch.since(epoch) <= 1 && epoch.since(batch.epoch) <= 1
}

/// Whether each block is the parent of the next, and the certificate names the last: if it is valid, all are final.
pub fn lead_up_to(blocks: &[Block], finality: &Finality) -> bool {
    let digests: Vec<Digest> = blocks.iter().map(Block::digest).collect();
    let are_linked = digests.iter().zip(blocks.iter().skip(1)).all(|(digest, next)| next.parent == *digest);
    are_linked && digests.last().is_some_and(|last| finality.block() == Some(*last))
}

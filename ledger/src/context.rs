//! When something is executed, and by which rules.

use syndic_types::block::Block;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, Timestamp};

/// When something is executed, and by which rules.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BlockContext {
    /// The time of the block.
    pub now: Timestamp,
    /// Its epoch.
    pub epoch: Epoch,
    /// The version of the protocol that is in force there, by the epoch's terms.
    pub protocol: u32,
    /// What nobody knew before the block but its leader: the reveals of all blocks up to it, mixed. Zero where nothing is drawn for
    /// good, as in a dry run.
    pub randomness: Digest,
}

impl BlockContext {
    /// That of a block.
    pub(crate) const fn of(block: &Block, protocol: u32, randomness: Digest) -> Self {
        Self { now: block.timestamp, epoch: block.epoch, protocol, randomness }
    }
}

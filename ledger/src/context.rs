//! The block-level inputs of execution.

use syndic_types::block::Block;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, Timestamp};

/// The time, epoch, protocol version and randomness with which a transaction is executed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BlockContext {
    /// The block's timestamp.
    pub now: Timestamp,
    /// The block's epoch.
    pub epoch: Epoch,
    /// The protocol version in that epoch's terms.
    pub protocol: u32,
    /// The mix of all leaders' reveals up to and including this block, which only its leader knew in advance. Zero when
    /// the result is not binding, as in a dry run.
    pub randomness: Digest,
}

impl BlockContext {
    pub(crate) const fn of(block: &Block, protocol: u32, randomness: Digest) -> Self {
        Self { now: block.timestamp, epoch: block.epoch, protocol, randomness }
    }
}

//! The last final block, the blocks above it that are known, and the batches ordered recently.
//!
//! - the epoch's last block is the first one whose time reaches the epoch's end. Blocks above it repeat its height and carry
//!   nothing: they only serve to make it final;
//! - a block is stored only if its digest was asked for by a certificate, a link from such a block, or our own
//!   vote, so nobody fills this store;
//! - every stored block has a later view than the last final one, whose view is 0 if it is of the epoch before.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use syndic_types::batch::BATCH_WINDOW_MILLISECONDS;
use syndic_types::block::Block;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, Height, Timestamp, View};

/// The place a new block is put on, and what its unfinal ancestors order.
#[derive(Debug, Clone)]
pub(super) struct Branch {
    pub(super) parent: Digest,
    pub(super) height: Height,
    pub(super) timestamp: Timestamp,
    /// Whether the epoch's last block is on it: what follows only makes that one final.
    pub(super) is_over: bool,
    /// Batches that blocks between the last final one and here list.
    pub(super) ordered: BTreeSet<Digest>,
}

impl Branch {
    /// The height of the next block.
    pub(super) const fn next_height(&self) -> Option<Height> {
        if self.is_over { Some(self.height) } else { self.height.next() }
    }
}

/// The way from the last final block to a block.
pub(super) enum Path {
    /// The blocks' digests, from the block downwards.
    Complete(Vec<Digest>),
    /// A block on the way is not known; the one above it has this height, if any is known.
    Missing { digest: Digest, above: Option<Height> },
    /// The block does not descend from the last final one.
    Elsewhere(Height),
}

/// The blocks of this node, as far as agreement needs them.
#[derive(Debug, Clone)]
pub(super) struct Chain {
    epoch: Epoch,
    ends: Timestamp,
    last_final: Block,
    last_final_digest: Digest,
    /// The time of the block before that one, if this core saw it.
    before_final: Option<Timestamp>,
    blocks: BTreeMap<Digest, Block>,
    has_new_blocks: bool,
    /// Blocks that are lacking, with the view of the certificate that asks for them.
    wanted: BTreeMap<Digest, View>,
    ordered: BTreeSet<Digest>,
    /// The ordered batches in the order in which they may be forgotten.
    ordered_until: VecDeque<(Timestamp, Digest)>,
}

impl Chain {
    /// The chain of an epoch, which ends with the first block at or after `ends`.
    pub(super) fn new(
        (epoch, ends): (Epoch, Timestamp),
        (last_final, last_final_digest): (Block, Digest),
        ordered: Vec<(Digest, Timestamp)>,
    ) -> Self {
        let mut ordered_until: Vec<(Timestamp, Digest)> =
            ordered.into_iter().map(|(digest, until)| (until, digest)).collect();
        ordered_until.sort_unstable();
        let ordered = ordered_until.iter().map(|(_, digest)| *digest).collect();
        let (blocks, wanted) = (BTreeMap::new(), BTreeMap::new());
        let ordered_until = ordered_until.into();
        Self {
            epoch,
            ends,
            last_final,
            last_final_digest,
            before_final: None,
            blocks,
            has_new_blocks: false,
            wanted,
            ordered,
            ordered_until,
        }
    }

    /// The view of a block, as one of this epoch counts: the block before the epoch comes before its first view.
    pub(super) fn view_of(&self, block: &Block) -> View {
        if block.epoch == self.epoch { block.view } else { View::ZERO }
    }

    /// The view of the last final block: everything up to it is decided.
    pub(super) fn final_view(&self) -> View {
        self.view_of(&self.last_final)
    }

    /// Whether a block ends the epoch, or comes after the one that does.
    fn is_over(&self, block: &Block) -> bool {
        block.epoch == self.epoch && block.timestamp >= self.ends
    }

    /// Whether the epoch's last block is final: nothing is proposed or voted on any more.
    pub(super) fn is_closed(&self) -> bool {
        self.is_over(&self.last_final)
    }

    /// The batches that were ordered within the window, each with the time until which it is remembered.
    pub(super) fn ordered_until(&self) -> Vec<(Digest, Timestamp)> {
        self.ordered_until.iter().map(|(until, digest)| (*digest, *until)).collect()
    }

    pub(super) const fn last_final(&self) -> &Block {
        &self.last_final
    }

    pub(super) const fn last_final_digest(&self) -> Digest {
        self.last_final_digest
    }

    pub(super) fn block(&self, digest: &Digest) -> Option<&Block> {
        if *digest == self.last_final_digest { Some(&self.last_final) } else { self.blocks.get(digest) }
    }

    /// The time of a block's parent, if that is known.
    pub(super) fn time_before(&self, digest: &Digest) -> Option<Timestamp> {
        let parent = self.blocks.get(digest).and_then(|block| self.block(&block.parent));
        if *digest == self.last_final_digest { self.before_final } else { parent.map(|parent| parent.timestamp) }
    }

    /// Stores a block; false if it was there, or is of a view that is over for good.
    pub(super) fn insert(&mut self, digest: Digest, block: Block) -> bool {
        self.wanted.remove(&digest);
        self.has_new_blocks = true;
        if block.view <= self.final_view() || self.blocks.contains_key(&digest) {
            return false;
        }
        self.blocks.insert(digest, block);
        true
    }

    /// Whether a block came since this was last asked.
    pub(super) fn take_new_blocks(&mut self) -> bool {
        std::mem::take(&mut self.has_new_blocks)
    }

    /// Notes that a block is lacking; true if that is new.
    pub(super) fn want(&mut self, digest: Digest, view: View) -> bool {
        self.block(&digest).is_none() && self.wanted.insert(digest, view).is_none()
    }

    pub(super) fn wants(&self, digest: &Digest) -> Option<View> {
        self.wanted.get(digest).copied()
    }

    pub(super) fn wanted(&self) -> impl Iterator<Item = &Digest> {
        self.wanted.keys()
    }

    /// The blocks above the last final one.
    pub(super) fn known(&self) -> impl Iterator<Item = Digest> {
        self.blocks.keys().copied()
    }

    /// Whether a final block listed a batch that could still be listed.
    pub(super) fn has_ordered(&self, batch: &Digest) -> bool {
        self.ordered.contains(batch)
    }

    /// The way from a block down to the last final one.
    pub(super) fn path_to(&self, digest: Digest) -> Path {
        let mut path = Vec::new();
        let (mut next, mut above) = (digest, None);
        while next != self.last_final_digest {
            let Some(block) = self.blocks.get(&next) else {
                return Path::Missing { digest: next, above };
            };
            if block.height <= self.last_final.height {
                return Path::Elsewhere(block.height);
            }
            path.push(next);
            (next, above) = (block.parent, Some(block.height));
            // What comes after the last block of the epoch has the height of that one.
            if above == self.last_final.height.next() && next != self.last_final_digest && !self.is_over(block) {
                return Path::Elsewhere(self.last_final.height);
            }
        }
        Path::Complete(path)
    }

    /// The branch that ends in a block, if every block on it is known.
    pub(super) fn branch_to(&self, digest: Digest) -> Option<Branch> {
        let Path::Complete(path) = self.path_to(digest) else { return None };
        let tip = self.block(&digest)?;
        let lists = path.iter().filter_map(|digest| self.blocks.get(digest)).flat_map(|block| &block.batches);
        let (height, timestamp, is_over) = (tip.height, tip.timestamp, self.is_over(tip));
        Some(Branch { parent: digest, height, timestamp, is_over, ordered: lists.copied().collect() })
    }

    /// Takes the next block as final.
    pub(super) fn finalize(&mut self, digest: Digest) -> Option<&Block> {
        let block = self.blocks.remove(&digest)?;
        // The path was complete: a block that does not follow is a bug of ours.
        assert!(block.parent == self.last_final_digest && Some(block.height) == self.last_final.height.next());
        let until = block.timestamp.saturating_add(BATCH_WINDOW_MILLISECONDS);
        for batch in &block.batches {
            if self.ordered.insert(*batch) {
                self.ordered_until.push_back((until, *batch));
            }
        }
        while self.ordered_until.front().is_some_and(|(until, _)| *until <= block.timestamp) {
            if let Some((_, batch)) = self.ordered_until.pop_front() {
                self.ordered.remove(&batch);
            }
        }
        self.last_final_digest = digest;
        self.before_final = Some(std::mem::replace(&mut self.last_final, block).timestamp);
        Some(&self.last_final)
    }

    /// Forgets what the last final block has abandoned.
    pub(super) fn forget_abandoned(&mut self) {
        let over = self.final_view();
        self.blocks.retain(|_, block| block.view > over);
        self.wanted.retain(|_, view| *view > over);
    }
}

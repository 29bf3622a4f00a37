//! No two honest nodes have different final blocks at a height; each node's heights follow each other, and each block
//! links to the one below.

use super::Broken;
use std::collections::BTreeMap;
use syndic_types::block::Block;
use syndic_types::hash::Digest;

/// Remembers which block is final at each height, and where each node is.
#[derive(Debug)]
pub struct FinalBlocksChecker {
    by_height: BTreeMap<u64, Digest>,
    heights: BTreeMap<usize, u64>,
    listed: BTreeMap<Digest, u64>,
    /// Every block that is final, ascending by height.
    pub blocks: Vec<Block>,
}

impl FinalBlocksChecker {
    /// Nothing but the genesis block is final.
    pub fn new(genesis: &Block) -> Self {
        Self {
            by_height: BTreeMap::from([(0, genesis.digest())]),
            heights: BTreeMap::new(),
            listed: BTreeMap::new(),
            blocks: Vec::new(),
        }
    }

    /// A node started with this height on its disk.
    pub fn started(&mut self, node: usize, height: u64) {
        self.heights.insert(node, height);
    }

    /// A node took a block as final.
    pub fn finalized(&mut self, node: usize, block: &Block, digest: Digest) -> Result<(), Broken> {
        let height = block.height.get();
        let before = self.heights.insert(node, height).unwrap_or_default();
        if height != before + 1 {
            return Err(format!("node {node} finalized height {height} after {before}"));
        }
        if !self.by_height.contains_key(&height) {
            self.blocks.push(block.clone());
        }
        let known = *self.by_height.entry(height).or_insert(digest);
        if known != digest {
            return Err(format!("fork at height {height}: node {node} finalized {digest:?}, another {known:?}"));
        }
        if self.by_height.get(&before) != Some(&block.parent) {
            return Err(format!("node {node}: block {height} does not link to the final block below it"));
        }
        let parent = before.checked_sub(1).and_then(|place| self.blocks.get(usize::try_from(place).ok()?));
        if parent.is_some_and(|parent| {
            parent.timestamp >= block.timestamp || (parent.epoch, parent.view) >= (block.epoch, block.view)
        }) {
            return Err(format!("node {node}: block {height} is not later than the one below it"));
        }
        for batch in &block.batches {
            if *self.listed.entry(*batch).or_insert(height) != height {
                return Err(format!("batch {batch:?} is ordered again at height {height}"));
            }
        }
        Ok(())
    }

    /// The last final block of a node.
    pub fn last_of(&self, node: usize) -> Option<Digest> {
        self.by_height.get(self.heights.get(&node)?).copied()
    }

    /// The highest final height of any node.
    pub fn highest(&self) -> u64 {
        self.by_height.last_key_value().map_or(0, |(height, _)| *height)
    }
}

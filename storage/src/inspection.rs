//! Inspection: whether what a chain store has is still what was written.
//!
//! - each piece of a table file has a checksum, and reading every entry compares them all;
//! - a block has the digest under which it was executed, and its receipts have the root that they had then;
//! - what the store notes of its last block and of executed ids is what that block and the state say.

use crate::chain::recount::Recount;
use crate::chain::store::ChainStore;
use crate::engine::database::KeyRange;
use crate::engine::error::StorageError;
use crate::snapshot::import::IdDigests;
use crate::tables::block_heights::BlockHeights;
use crate::tables::executed_ids::{ExecutedIds, minute_of};
use crate::tables::receipts::Receipts;
use rocksdb::Direction;
use syndic_types::block::Block;
use syndic_types::hash::Digest;
use syndic_types::numbers::Height;
use syndic_types::receipt_tree::receipts_root;
use syndic_types::state::StateKey;
use syndic_types::transaction::VALIDITY_MILLISECONDS_MAX;

/// A block that was compared with what else is stored of it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InspectedBlock {
    /// The block.
    pub block: Block,
    /// Its digest.
    pub digest: Digest,
    /// The state root and the receipts root that this node found after it; none for a block that it did not execute.
    pub roots: Option<(Digest, Digest)>,
    /// How many receipts it has; none where they are not kept.
    pub receipts: Option<u64>,
}

impl ChainStore {
    /// Reads everything that is stored. Tells how many entries were read so far; gives their number.
    ///
    /// # Errors
    /// A piece of a file has another checksum than when it was written, and is named; the state does not have
    /// the recorded root; or the disk fails.
    pub fn inspect_tables(&self, mut tell: impl FnMut(u64)) -> Result<u64, StorageError> {
        let entries = self.database.read_all(&mut tell)?;
        Recount::new(&self.snapshot()?, &self.location.data_directory)?.check()?;
        let published = self.read_published();
        let Some(pages) = published.state.pages.store() else { return Ok(entries) };
        let more = pages.read_all(|more| tell(entries.saturating_add(more)))?;
        Ok(entries.saturating_add(more))
    }

    /// Compares what is noted beside the state, and has no root of its own: the last block's place and time, and the executed ids. No
    /// block may be committed meanwhile.
    ///
    /// # Errors
    /// They are not those of the chain, or the disk fails.
    pub fn inspect_notes(&self) -> Result<(), StorageError> {
        let head = self.head();
        let noted =
            |block: Block| (block.epoch, block.view, block.timestamp) == (head.epoch, head.view, head.timestamp);
        if !self.block(head.height)?.is_some_and(noted) {
            return Err(self.database.damaged(format!("block {} does not match the chain head record", head.height)));
        }
        let (mut committed, mut found) = (IdDigests::default(), IdDigests::default());
        for minute in minute_of(head.timestamp)..=minute_of(head.timestamp.saturating_add(VALIDITY_MILLISECONDS_MAX)) {
            let key = StateKey::TransactionIds(minute);
            if let Some(slot) = self.state(&key)? {
                committed.note(&key, &slot);
            }
        }
        let all = KeyRange { is_read_once: true, ..KeyRange::default() };
        for entry in self.database.scan::<ExecutedIds>(&all, Direction::Forward)? {
            let ((minute, _), ids) = entry?;
            ids.iter().for_each(|id| found.add(minute, id));
        }
        if found != committed {
            return Err(self
                .database
                .damaged("the stored ids of executed transactions do not match the state".to_owned()));
        }
        Ok(())
    }

    /// The block at a height, compared with its digest and its receipts' root.
    ///
    /// # Errors
    /// One of them is not what was stored, or the disk fails.
    pub fn inspect_block(&self, height: Height) -> Result<Option<InspectedBlock>, StorageError> {
        let named = |error: StorageError| error.about(&format!("block {height}"));
        let Some(block) = self.block(height).map_err(named)? else { return Ok(None) };
        let digest = block.digest();
        if self.database.get::<BlockHeights>(&digest)? != Some(height) {
            return Err(self.damaged(format!("block {height} is not the block that was executed at that height")));
        }
        let roots = self.roots(height).map_err(named)?;
        let leaves = self.database.get::<Receipts>(&height).map_err(named)?.map(|receipts| receipts.leaves());
        if let Some(leaves) = &leaves
            && roots.is_none_or(|(_, expected)| expected != receipts_root(leaves))
        {
            return Err(self.damaged(format!("the receipts of block {height} do not match its receipts root")));
        }
        Ok(Some(InspectedBlock { block, digest, roots, receipts: leaves.map(|leaves| leaves.len() as u64) }))
    }

    /// What is said of a chain in which something is not as it was written, with what to do about it.
    pub fn damaged(&self, cause: impl Into<String>) -> StorageError {
        self.database.damaged(cause)
    }
}

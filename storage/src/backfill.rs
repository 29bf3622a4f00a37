//! Backfill: extends a chain's history backwards with blocks that were executed again in a temporary chain store.
//!
//! - Nothing is copied unless the temporary chain arrives at this chain's origin with the same block and the same roots.
//! - Blocks, receipts, certificates, indexes and the new origin are one atomic write, so readers never see a gap.
//! - Afterwards the chain has the layout of one that began at the genesis and was pruned, or of an archive.

use crate::batches::store::BatchStore;
use crate::chain::commit::run_of;
use crate::chain::store::ChainStore;
use crate::chain::write_buffer::Runs;
use crate::engine::database::{Durability, KeyRange, Writes};
use crate::engine::error::StorageError;
use crate::engine::metadata::{self, Metadata};
use crate::engine::sorted_run::Scattered;
use crate::engine::table::Table;
use crate::snapshot::export::EncodedOrigin;
use crate::tables::attestations::Attestations;
use crate::tables::block_heights::BlockHeights;
use crate::tables::blocks::Blocks;
use crate::tables::epochs::Epochs;
use crate::tables::finalizations::Finalizations;
use crate::tables::histories::Histories;
use crate::tables::receipts::Receipts;
use crate::tables::roots::Roots;
use crate::tables::staged_indexes::StagedIndexes;
use crate::tables::transactions::Transactions;
use rocksdb::Direction;
use syndic_ledger::Effects;
use syndic_types::block::Block;
use syndic_types::codec::{self, List};
use syndic_types::numbers::{Height, Timestamp};

/// A write ends with the block that takes it over this size, because a commit may have to wait for it.
const WRITE_BYTES: usize = 256 * 1024;

/// The result of one call of [`ChainStore::extend_history`]. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Extension {
    /// The origin moved back; call again.
    Moved,
    /// The chain durably holds all blocks from the requested time on.
    Complete,
    /// The next block was not staged, or one of its batches is gone. It has to be executed again.
    NotStaged,
    /// The temporary chain has another block or other roots at the origin.
    OtherChain,
}

impl ChainStore {
    /// Records a block's index entries in a temporary chain for [`Self::extend_history`]. Call it before the block is
    /// committed. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The disk fails.
    #[doc(hidden)]
    pub fn stage(&self, height: Height, effects: &Effects) -> Result<(), StorageError> {
        let mut writes = Writes::default();
        writes.put::<StagedIndexes>(&self.database, &height, &run_of(effects, height, &Default::default(), true))?;
        self.database.write(writes, Durability::Process)
    }

    /// Copies some of the blocks up to the origin from `replayed`, newest first and none dated before `from`. Their
    /// batches must be in `batches`. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The disk fails. The origin is then unchanged.
    #[doc(hidden)]
    pub fn extend_history(
        &self,
        replayed: &Self,
        batches: &BatchStore,
        from: Timestamp,
    ) -> Result<Extension, StorageError> {
        let _no_pruning_or_backup = self.lock_past();
        let Some(origin) = self.origin()?.filter(|origin| origin.timestamp >= from) else {
            return self.database.sync().map(|()| Extension::Complete);
        };
        let Some(mut block) = replayed.block(origin.height)? else { return Ok(Extension::NotStaged) };
        if self.block(origin.height)?.as_ref() != Some(&block)
            || self.roots(origin.height)? != replayed.roots(origin.height)?
        {
            return Ok(Extension::OtherChain);
        }
        // The epochs replace the snapshot's proof, which leads to a later epoch than those of the new blocks.
        if !origin.steps.is_empty() {
            self.copy_epochs(replayed, origin.height)?;
        }
        let mut writes = Writes::default();
        while block.height > Height::ZERO && block.timestamp >= from && writes.bytes() < WRITE_BYTES {
            let parent = replayed.block(block.height.saturating_sub(1))?;
            let Some(parent) = parent.filter(|parent| parent.digest() == block.parent) else {
                return Ok(Extension::NotStaged);
            };
            if !self.copy_results(replayed, batches, &block, &mut writes)? {
                return Ok(Extension::NotStaged);
            }
            block = parent;
            writes.put::<Blocks>(&self.database, &block.height, &block)?;
            writes.put::<BlockHeights>(&self.database, &block.digest(), &block.height)?;
            self.copy::<Roots>(replayed, &block.height, &mut writes)?;
            self.copy::<Attestations>(replayed, &block.height, &mut writes)?;
        }
        if block.height == Height::ZERO {
            self.copy::<Receipts>(replayed, &block.height, &mut writes)?;
            writes.delete::<Metadata>(&self.database, &metadata::ORIGIN)?;
        } else {
            let origin: EncodedOrigin = (block.height, block.timestamp, List::new());
            writes.put::<Metadata>(&self.database, &metadata::ORIGIN, &codec::encode(&origin))?;
        }
        self.database.lower_floor(0);
        let _no_ingestion = self.database.exclude_files();
        self.database.write(writes, Durability::Process).map(|()| Extension::Moved)
    }

    /// Adds a block's receipts, certificates and index entries to a write; `false` if they or its batches are missing.
    fn copy_results(
        &self,
        replayed: &Self,
        batches: &BatchStore,
        block: &Block,
        writes: &mut Writes,
    ) -> Result<bool, StorageError> {
        let Some(staged) = replayed.database.get::<StagedIndexes>(&block.height)? else { return Ok(false) };
        for digest in &block.batches {
            if !batches.contains(digest)? {
                return Ok(false);
            }
        }
        self.copy::<Receipts>(replayed, &block.height, writes)?;
        self.copy::<Finalizations>(replayed, &block.height, writes)?;
        // The origin that an earlier backfill left may have no certificate.
        if self.attested(block.height)?.is_none() {
            self.copy::<Attestations>(replayed, &block.height, writes)?;
        }
        let mut indexes = Runs::default();
        indexes.push(staged);
        if self.has_indexes() {
            self.copy_index::<Histories>(&indexes, writes)?;
        }
        self.copy_index::<Transactions>(&indexes, writes)?;
        Ok(true)
    }

    fn copy_index<T: Scattered>(&self, indexes: &Runs, writes: &mut Writes) -> Result<(), StorageError> {
        for (key, value) in indexes.range::<T>(&KeyRange::default()) {
            writes.put_raw::<T>(&self.database, key, value.unwrap_or_default())?;
        }
        Ok(())
    }

    fn copy<T: Table>(&self, replayed: &Self, key: &T::Key, writes: &mut Writes) -> Result<(), StorageError> {
        match replayed.database.get::<T>(key)? {
            Some(value) => writes.put::<T>(&self.database, key, &value),
            None => Ok(()),
        }
    }

    /// Copies the terms of the epochs that began below a height, each with the certificate that names them. The newest go
    /// first, because an epoch-change proof that starts at a stored epoch needs all later ones.
    fn copy_epochs(&self, replayed: &Self, below: Height) -> Result<(), StorageError> {
        let mut writes = Writes::default();
        for entry in replayed.database.scan::<Epochs>(&KeyRange::default(), Direction::Reverse)? {
            let (epoch, terms) = entry?;
            if terms.after >= below {
                continue;
            }
            writes.put::<Epochs>(&self.database, &epoch, &terms)?;
            self.copy::<Attestations>(replayed, &terms.after, &mut writes)?;
            if writes.bytes() >= WRITE_BYTES {
                self.database.write(std::mem::take(&mut writes), Durability::Process)?;
            }
        }
        self.database.write(writes, Durability::Process)
    }
}

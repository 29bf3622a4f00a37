//! Pruning: a chain that does not keep everything begins at the end of an epoch, which moves on, as that of a node that joined
//! with a snapshot does.
//!
//! - the new beginning is noted durably before anything goes, so nobody is shown a chain with holes, and what an interrupted
//!   attempt left goes with the next one;
//! - account histories are hidden at once, and compaction discards them;
//! - the state stays whole, and so does what proves later epochs from the genesis on.

use crate::batches::store::BatchStore;
use crate::chain::store::ChainStore;
use crate::engine::database::{Database, Durability, KeyRange, Writes};
use crate::engine::error::StorageError;
use crate::engine::metadata::{self, Metadata};
use crate::engine::table::Table;
use crate::snapshot::export::EncodedOrigin;
use crate::tables;
use crate::tables::attestations::Attestations;
use crate::tables::block_heights::BlockHeights;
use crate::tables::blocks::Blocks;
use crate::tables::epochs::Epochs;
use crate::tables::finalizations::Finalizations;
use crate::tables::receipts::Receipts;
use crate::tables::roots::Roots;
use crate::tables::runs::Runs;
use crate::tables::transactions::Transactions;
use rocksdb::Direction;
use std::collections::BTreeSet;
use syndic_types::batch::BATCH_WINDOW_MILLISECONDS;
use syndic_types::block::Block;
use syndic_types::codec::{self, List};
use syndic_types::numbers::{Height, Timestamp};

/// What goes with one write.
const DELETED_AT_ONCE: usize = 4096;

/// What a chain no longer has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Pruned {
    /// It begins after this height.
    pub height: Height,
    /// How many blocks went.
    pub blocks: u64,
    /// How many batches went.
    pub batches: u64,
}

impl ChainStore {
    /// Forgets blocks, receipts, histories and batches up to the last end of an epoch that is so many milliseconds older than the
    /// last block: more than two hours. Gives what went, if anything did; `goes_on` is asked now and then.
    ///
    /// No clock counts: it may be wrong, and after an outage of all who was behind needs what the others had then.
    ///
    /// # Errors
    /// The disk fails. What is left goes with the next call.
    pub fn prune(
        &self,
        batches: &BatchStore,
        keep_milliseconds: u64,
        goes_on: impl Fn() -> bool,
    ) -> Result<Option<Pruned>, StorageError> {
        let _no_copy = self.lock_past();
        let before = self.head().timestamp.saturating_sub(keep_milliseconds);
        let origin = self.origin()?;
        let known = origin.as_ref().map_or(Height::ZERO, |origin| origin.height);
        if let Some(end) = self.last_end(known, before)? {
            // They were in such a list.
            let steps = List::try_from(origin.map(|origin| origin.steps).unwrap_or_default()).unwrap_or_default();
            let beginning: EncodedOrigin = (end.height, end.timestamp, steps);
            let mut writes = Writes::default();
            writes.put::<Metadata>(&self.database, &metadata::ORIGIN, &codec::encode(&beginning))?;
            self.database.write(writes, Durability::Disk)?;
        }
        let Some(origin) = self.origin()?.filter(|origin| origin.timestamp < before) else { return Ok(None) };
        let mut deleting = Deleting { database: &self.database, writes: Writes::default(), count: 0 };
        self.database.raise_floor(origin.height.get());
        // The genesis block stays: it is every chain's.
        let left = self.first_block_above(Height::ZERO)?.filter(|first| *first < origin.height);
        // A run would bring its transaction ids back.
        if left.is_some() && self.database.contains::<Runs>(&origin.height.saturating_sub(1))? {
            self.write_runs_to_tables()?;
        }
        if !goes_on() {
            return Ok(None);
        }
        let blocks = left.map_or(Ok(0), |first| self.forget_blocks(&mut deleting, (first, origin.height), &goes_on))?;
        deleting.flush()?;
        // What a later block lists is no older than this.
        let batches = batches.remove_before(origin.timestamp.saturating_sub(BATCH_WINDOW_MILLISECONDS))?;
        Ok((blocks > 0 || batches > 0).then_some(Pruned { height: origin.height, blocks, batches }))
    }

    /// Merges the small table files of the chain and the batches, for as long as `goes_on` agrees. Call it every few minutes, and
    /// not during [`Self::prune`]. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The disk fails.
    #[doc(hidden)]
    pub fn merge_small_files(&self, batches: &BatchStore, goes_on: impl Fn() -> bool) -> Result<(), StorageError> {
        self.database.merge_small_files(&goes_on)?;
        batches.merge_small_files(&goes_on)
    }

    /// The heights at which the epochs end, from that of a stored block on.
    fn epoch_ends(&self, from: Height) -> Result<impl Iterator<Item = Result<Height, StorageError>>, StorageError> {
        let from = self.block(from)?.map(|block| Epochs::encode_key(&block.epoch));
        let epochs = self.database.scan::<Epochs>(&KeyRange { from, ..KeyRange::default() }, Direction::Forward)?;
        Ok(epochs.map(|epoch| Ok(epoch?.1.after)))
    }

    /// The last block of an epoch above a height and before a time.
    fn last_end(&self, above: Height, before: Timestamp) -> Result<Option<Block>, StorageError> {
        let mut last = None;
        for end in self.epoch_ends(above)? {
            match Some(end?).filter(|end| *end > above).map(|end| self.block(end)).transpose()?.flatten() {
                Some(block) if block.timestamp >= before => break,
                block => last = block.or(last),
            }
        }
        Ok(last)
    }

    fn forget_blocks(
        &self,
        deleting: &mut Deleting<'_>,
        (first, below): (Height, Height),
        goes_on: &impl Fn() -> bool,
    ) -> Result<u64, StorageError> {
        let ends = self.epoch_ends(first)?.take_while(|end| !end.as_ref().is_ok_and(|end| *end >= below));
        let ends = ends.collect::<Result<BTreeSet<Height>, StorageError>>()?;
        let range = KeyRange {
            from: Some(tables::encode_height(&first)),
            to: Some(tables::encode_height(&below)),
            is_read_once: true,
        };
        let mut blocks = 0u64;
        for entry in self.database.scan::<Blocks>(&range, Direction::Forward)? {
            let (height, block) = entry?;
            // Without indexes, compaction discards the ids.
            if self.has_indexes() {
                for receipt in self.receipts(height)?.unwrap_or_default() {
                    deleting.delete::<Transactions>(&receipt.transaction)?;
                }
            }
            deleting.delete::<BlockHeights>(&block.digest())?;
            deleting.delete::<Finalizations>(&height)?;
            deleting.delete::<Roots>(&height)?;
            deleting.delete::<Receipts>(&height)?;
            if !ends.contains(&height) {
                deleting.delete::<Attestations>(&height)?;
            }
            // Last: by this an interrupted attempt is found again.
            deleting.delete::<Blocks>(&height)?;
            blocks = blocks.saturating_add(1);
            if deleting.count >= DELETED_AT_ONCE {
                deleting.flush()?;
                if !goes_on() {
                    break;
                }
            }
        }
        Ok(blocks)
    }
}

/// Deletions that are written together.
struct Deleting<'a> {
    database: &'a Database,
    writes: Writes,
    count: usize,
}

impl Deleting<'_> {
    fn delete<T: Table>(&mut self, key: &T::Key) -> Result<(), StorageError> {
        self.count = self.count.saturating_add(1);
        self.writes.delete::<T>(self.database, key)
    }

    fn flush(&mut self) -> Result<(), StorageError> {
        self.count = 0;
        let _alone = self.database.exclude_files();
        self.database.write(std::mem::take(&mut self.writes), Durability::Process)
    }
}

//! Pruning: a chain that does not keep everything begins at the end of an epoch, which moves on, as that of a node that joined
//! with a snapshot does.
//!
//! - the new beginning is noted durably before anything goes, so nobody is shown a chain with holes, and what an interrupted
//!   attempt left goes with the next one;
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
use crate::tables::histories::Histories;
use crate::tables::receipts::Receipts;
use crate::tables::roots::Roots;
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
        // While there are old blocks, there may be old histories: the blocks go last.
        let is_left = self.first_block_above(Height::ZERO)?.is_some_and(|first| first < origin.height);
        if is_left {
            self.write_runs_to_tables()?;
            deleting.histories(origin.height, &goes_on)?;
        }
        if !goes_on() {
            deleting.flush()?;
            return Ok(None);
        }
        let blocks = if is_left { self.forget_blocks(&mut deleting, origin.height, &goes_on)? } else { 0 };
        deleting.flush()?;
        // What a later block lists is no older than this.
        let batches = batches.remove_before(origin.timestamp.saturating_sub(BATCH_WINDOW_MILLISECONDS))?;
        Ok((blocks > 0 || batches > 0).then_some(Pruned { height: origin.height, blocks, batches }))
    }

    /// The last block of an epoch above a height and before a time.
    fn last_end(&self, above: Height, before: Timestamp) -> Result<Option<Block>, StorageError> {
        for entry in self.database.scan::<Epochs>(&KeyRange::default(), Direction::Reverse)? {
            let (_, terms) = entry?;
            if terms.after <= above {
                break;
            }
            if let Some(end) = self.block(terms.after)?.filter(|end| end.timestamp < before) {
                return Ok(Some(end));
            }
        }
        Ok(None)
    }

    fn forget_blocks(
        &self,
        deleting: &mut Deleting<'_>,
        below: Height,
        goes_on: &impl Fn() -> bool,
    ) -> Result<u64, StorageError> {
        let ends: Result<BTreeSet<Height>, StorageError> = self
            .database
            .scan::<Epochs>(&KeyRange::default(), Direction::Forward)?
            .map(|epoch| Ok(epoch?.1.after))
            .collect();
        let ends = ends?;
        // The genesis block stays: it is every chain's.
        let range = KeyRange {
            from: Some(tables::encode_height(&Height::new(1))),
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

    /// Of each account what lies below a height. What lies above is passed over, not read.
    fn histories(&mut self, below: Height, goes_on: &impl Fn() -> bool) -> Result<(), StorageError> {
        let mut from = None;
        loop {
            let range = KeyRange { from: from.take(), to: None, is_read_once: true };
            for entry in self.database.scan_raw::<Histories>(&range, Direction::Forward)? {
                let (key, _) = entry?;
                let (account, height) = self.database.decode_key::<Histories>(&key)?;
                if height >= below {
                    from = Some(Histories::encode_key(&(account, Height::new(u64::MAX))));
                    break;
                }
                self.delete::<Histories>(&(account, height))?;
                // One account may have taken part in every block for years.
                if self.count >= DELETED_AT_ONCE {
                    self.flush()?;
                    if !goes_on() {
                        return Ok(());
                    }
                }
            }
            if from.is_none() || !goes_on() {
                return Ok(());
            }
        }
    }
}

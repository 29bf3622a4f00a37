//! Where a node's complete history begins, and the reads and writes that copy history between machines. Internal to
//! Syndic's crates.
//!
//! - The history begins after the origin, or after the newest block that lacks a batch.
//! - Copied blocks and index entries lie below the origin until all are there. One write then moves the origin.

use crate::batches::store::BatchStore;
use crate::chain::store::ChainStore;
use crate::engine::database::{Database, Durability, KeyRange, Writes};
use crate::engine::error::StorageError;
use crate::engine::metadata::{self, Metadata};
use crate::engine::table::Table;
use crate::snapshot::export::{EncodedOrigin, Origin};
use crate::tables;
use crate::tables::attestations::Attestations;
use crate::tables::block_heights::BlockHeights;
use crate::tables::blocks::Blocks;
use crate::tables::epochs::Epochs;
use crate::tables::finalizations::Finalizations;
use crate::tables::histories::Histories;
use crate::tables::receipts::{BlockReceipts, Receipts};
use crate::tables::roots::Roots;
use crate::tables::transactions::Transactions;
use rocksdb::Direction;
use std::collections::BTreeMap;
use syndic_types::codec::{self, List};
use syndic_types::epoch::EpochStep;
use syndic_types::hash::Digest;
use syndic_types::history::{IndexKey, IndexPage, PAGE_BYTES, PastBlock};
use syndic_types::message::ASKED_BATCHES_MAX;
use syndic_types::numbers::{Height, Timestamp};

/// The most blocks whose batches one call checks.
const CHECKED_BLOCKS_MAX: u64 = 4096;
/// The most index entries that are read for one page.
const INDEX_READS_MAX: usize = 20_000;

#[doc(hidden)]
impl ChainStore {
    /// The last block whose transactions this node may lack; `None` if it has all. Every claim of completeness rests on this.
    pub fn history_start(&self) -> Result<Option<Origin>, StorageError> {
        match self.lost_batches()? {
            Some((height, timestamp)) => Ok(Some(Origin { height, timestamp, steps: Vec::new() })),
            None => self.origin(),
        }
    }

    /// The height and time of the newest block above the origin that may lack a batch.
    pub fn lost_batches(&self) -> Result<Option<(Height, Timestamp)>, StorageError> {
        let Some(lost) = recorded_loss(&self.database)? else { return Ok(None) };
        Ok((lost.0 > self.origin_height()?).then_some(lost))
    }

    pub(crate) fn origin_height(&self) -> Result<Height, StorageError> {
        Ok(self.origin()?.map_or(Height::ZERO, |origin| origin.height))
    }

    /// Checks the batches of some blocks from a height downwards, and updates [`Self::lost_batches`]. All later blocks must
    /// have theirs. Returns the height to continue at, unless all are checked, and the newest missing batches.
    pub fn check_batches(
        &self,
        batches: &BatchStore,
        from: Height,
    ) -> Result<(Option<Height>, Vec<Digest>), StorageError> {
        let _no_pruning = self.lock_past();
        // Where batches were lost, an earlier check counts for nothing.
        let checked = if self.lost_batches()?.is_none() { self.batches_checked_through(batches)? } else { None };
        let origin = self.origin_height()?.max(checked.unwrap_or(Height::ZERO));
        let end = from.saturating_sub(CHECKED_BLOCKS_MAX).max(origin);
        let read = |height: Height| {
            self.block(height)?.ok_or_else(|| self.database.damaged(format!("block {height} is missing")))
        };
        let (mut height, mut newest, mut missing) = (from, None, Vec::new());
        while height > end && missing.len() < ASKED_BATCHES_MAX {
            for digest in &read(height)?.batches {
                if !batches.contains(digest)? {
                    newest = newest.or(Some(height));
                    missing.push(*digest);
                }
            }
            height = height.saturating_sub(1);
        }
        let (next, mut writes) = (newest.or((end > origin).then_some(end)), Writes::default());
        let noted = self.lost_batches()?.map(|(height, _)| height);
        match next {
            Some(height) if noted != next && (newest.is_some() || noted > next) => {
                let lost = codec::encode(&(height, read(height)?.timestamp));
                writes.put::<Metadata>(&self.database, &metadata::LOST_BATCHES, &lost)?;
            }
            None if self.database.contains::<Metadata>(&metadata::LOST_BATCHES)? => {
                writes.delete::<Metadata>(&self.database, &metadata::LOST_BATCHES)?;
            }
            _ => return Ok((next, missing)),
        }
        self.database.write(writes, Durability::Disk).map(|()| (next, missing))
    }

    /// Notes that [`Self::check_batches`] has come from a height to its end, so that later checks stop there. Internal to Syndic's
    /// crates.
    ///
    /// # Errors
    /// The chain cannot be read.
    #[doc(hidden)]
    pub fn note_batches_checked(&self, batches: &BatchStore, through: Height) -> Result<(), StorageError> {
        if let Some(block) = self.block(through)? {
            // A note that is lost or torn only costs another check.
            let note = codec::encode(&(self.origin_height()?, through, block.digest()));
            let _ = std::fs::write(batches.checked_note(), note);
        }
        Ok(())
    }

    /// The height of that note, unless the chain is another one or has grown downwards.
    fn batches_checked_through(&self, batches: &BatchStore) -> Result<Option<Height>, StorageError> {
        let note = std::fs::read(batches.checked_note()).unwrap_or_default();
        let Ok((origin, through, digest)) = crate::tables::decode::<(Height, Height, Digest)>(&note) else {
            return Ok(None);
        };
        let is_same = self.block(through)?.is_some_and(|block| block.digest() == digest);
        Ok((is_same && origin <= self.origin_height()?).then_some(through))
    }

    /// The block after which a copy of the history from a time on begins: the last attested end of an epoch before that time,
    /// or else the first one in this node's history. The genesis counts as such an end.
    pub fn copy_floor(&self, from: Timestamp) -> Result<Option<Height>, StorageError> {
        let (start, mut floor) = (self.history_start()?.map_or(Height::ZERO, |start| start.height), None);
        for entry in self.database.scan::<Epochs>(&KeyRange::default(), Direction::Reverse)? {
            let end = entry?.1.after;
            if end < start {
                break;
            }
            if self.database.contains::<Attestations>(&end)? {
                floor = Some(end);
                if self.block(end)?.is_some_and(|block| block.timestamp < from) {
                    return Ok(floor);
                }
            }
        }
        Ok(if start == Height::ZERO { Some(start) } else { floor })
    }

    /// A page of the account histories of the blocks in `(after, through]`. The entries of other blocks cost at most two seeks
    /// for each account, however many they are.
    pub fn index_page(
        &self,
        (after, through): (Height, Height),
        from: Option<IndexKey>,
    ) -> Result<IndexPage, StorageError> {
        self.check_histories()?;
        let (database, runs) = (&self.database, self.read_published().runs.clone());
        let range = |from: Option<IndexKey>, to: Option<IndexKey>| KeyRange {
            from: from.as_ref().map(Histories::encode_key),
            to: to.as_ref().map(Histories::encode_key),
            is_read_once: true,
        };
        let is_wanted = |height: Height| after < height && height <= through;
        let mut found: BTreeMap<Vec<u8>, Vec<u8>> = BTreeMap::new();
        let (mut seek, mut next, mut reads, mut bytes) = (from, None, 0, 0);
        'seeks: loop {
            let rest = range(seek, None);
            for entry in database.scan_raw::<Histories>(&rest, Direction::Forward)? {
                let (key, value) = entry?;
                let (account, height) = database.decode_key::<Histories>(&key)?;
                if reads >= INDEX_READS_MAX || bytes >= PAGE_BYTES {
                    next = Some((account, height));
                    break;
                }
                reads += 1;
                if !is_wanted(height) {
                    seek = Some((account, if height <= after { after.saturating_add(1) } else { Height::MAX }));
                    continue 'seeks;
                }
                bytes += key.len() + value.len();
                found.insert(key.into_vec(), value.into_vec());
            }
            break;
        }
        // The newest blocks are not in the table yet.
        for (key, value) in runs.range::<Histories>(&range(from, next)) {
            if is_wanted(database.decode_key::<Histories>(key)?.1) {
                found.extend(value.map(|value| (key.to_vec(), value.to_vec())));
            }
        }
        let (mut entries, mut bytes) = (Vec::new(), 0);
        for (encoded, value) in found {
            let key = database.decode_key::<Histories>(&encoded)?;
            if bytes >= PAGE_BYTES {
                next = Some(key);
                break;
            }
            bytes += encoded.len() + value.len();
            entries.push((key, List::try_from(database.decode::<Histories>(&value)?).map_err(too_long)?));
        }
        // Pruning moves the origin before it deletes anything, so the origin is read last.
        Ok(IndexPage {
            entries: List::try_from(entries).map_err(too_long)?,
            next,
            pruned_through: self.origin_height()?,
        })
    }

    /// Whether a block's receipts are stored.
    pub fn has_receipts(&self, height: Height) -> Result<bool, StorageError> {
        self.database.contains::<Receipts>(&height)
    }

    /// Stores a verified block at or below the origin. `places` has the batch of each receipt's transaction and its index
    /// there; without them, no receipts are stored.
    pub fn add_past_block(&self, past: &PastBlock, places: Option<&[(u16, u16)]>) -> Result<(), StorageError> {
        let (database, height, mut writes) = (&self.database, past.block.height, Writes::default());
        writes.put::<Blocks>(database, &height, &past.block)?;
        writes.put::<BlockHeights>(database, &past.block.digest(), &height)?;
        writes.put::<Roots>(database, &height, &past.roots)?;
        if let Some(certificate) = &past.finalization {
            writes.put::<Finalizations>(database, &height, certificate)?;
        }
        if let Some(certificate) = &past.attested {
            writes.put::<Attestations>(database, &height, certificate)?;
        }
        if let Some(places) = places {
            let receipts = BlockReceipts::new(&past.receipts).ok_or_else(|| too_long(()))?;
            writes.put::<Receipts>(database, &height, &receipts)?;
            for (position, (receipt, (batch, place))) in (0u32..).zip(past.receipts.iter().zip(places)) {
                writes.put::<Transactions>(database, &receipt.transaction, &(height, position, *batch, *place))?;
            }
        }
        let _no_ingestion = database.exclude_files();
        database.write(writes, Durability::Process)
    }

    /// Stores account histories of blocks at or below the origin.
    pub fn add_index_page(&self, page: &IndexPage) -> Result<(), StorageError> {
        self.database.lower_floor(0);
        let mut writes = Writes::default();
        for (key, positions) in &page.entries {
            writes.put::<Histories>(&self.database, key, &positions.to_vec())?;
        }
        let _no_ingestion = self.database.exclude_files();
        self.database.write(writes, Durability::Process)
    }

    /// Moves the origin back to `floor`, once everything in between is stored. Does nothing if it is no longer `origin`, or is
    /// more than `kept_milliseconds` old: pruning may then have deleted a part of the copy.
    pub fn finish_copy(
        &self,
        origin: Height,
        floor: Height,
        steps: Vec<EpochStep>,
        kept_milliseconds: u64,
    ) -> Result<(), StorageError> {
        let _no_pruning = self.lock_past();
        let kept_from = self.head().timestamp.saturating_sub(kept_milliseconds);
        let is_intact = self.origin()?.is_some_and(|now| now.height == origin && now.timestamp >= kept_from);
        let Some(block) = self.block(floor)?.filter(|_| is_intact && floor < origin) else { return Ok(()) };
        let mut writes = Writes::default();
        if floor == Height::ZERO {
            writes.delete::<Metadata>(&self.database, &metadata::ORIGIN)?;
        } else {
            let moved: EncodedOrigin = (floor, block.timestamp, List::try_from(steps).map_err(too_long)?);
            writes.put::<Metadata>(&self.database, &metadata::ORIGIN, &codec::encode(&moved))?;
        }
        self.database.write(writes, Durability::Disk)
    }
}

/// The newest block that a check found without a batch. It may have been pruned since.
pub(crate) fn recorded_loss(database: &Database) -> Result<Option<(Height, Timestamp)>, StorageError> {
    let decoded = database.get::<Metadata>(&metadata::LOST_BATCHES)?.map(|bytes| tables::decode(&bytes));
    decoded.transpose().map_err(|cause| database.damaged(format!("the record of missing batches: {cause}")))
}

fn too_long<E>(_: E) -> StorageError {
    StorageError::defect("a part of the copied history exceeds its size limit")
}

//! Batches: stored durably before they are announced.
//!
//! - what `put_all` was given is on disk when it returns, with one sync for all;
//! - a batch is stored under its digest only after its signatures were checked, and what is read is compared with
//!   the digest: so what was checked once need not be checked again.

use crate::batches::gc::LookedThrough;
use crate::engine::database::{Database, Durability, Family, KeyRange, Writes};
use crate::engine::error::StorageError;
use crate::engine::metadata::{self, Metadata};
use crate::engine::options::Instance;
use crate::engine::table::{DiskUsage, Table};
use crate::tables;
use crate::tables::batch_bodies::BatchBodies;
use crate::tables::batch_index::BatchIndex;
use crate::tables::batch_times::BatchTimes;
use rocksdb::Direction;
use std::ops::Deref;
use std::path::Path;
use syndic_types::batch::CheckedBatch;
use syndic_types::codec;
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Epoch, Height, Timestamp};
use syndic_types::verified::Verified;

/// What is known of a batch without reading it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BatchInfo {
    /// Its author.
    pub author: InstitutionCode,
    /// Its author's clock when it was sealed.
    pub created: Timestamp,
    /// The epoch it names.
    pub epoch: Epoch,
    /// What it counts for in a block, in bytes: see [`syndic_types::batch::CheckedBatch::counted_bytes`].
    pub bytes: u64,
}

/// A batch that was verified before it was stored, and whose bytes still have its digest.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredBatch(CheckedBatch);

impl Deref for StoredBatch {
    type Target = CheckedBatch;

    fn deref(&self) -> &CheckedBatch {
        &self.0
    }
}

/// As it is noted: time and height.
pub(crate) type EncodedLookedThrough = (Timestamp, Height);

/// The batches of one node.
pub struct BatchStore {
    database: Database,
}

const TABLES: [Family; 3] = [Family::of::<BatchBodies>(), Family::of::<BatchIndex>(), Family::of::<BatchTimes>()];

/// Batches are removed in write batches of this many.
const REMOVED_AT_ONCE: usize = 1024;

impl BatchStore {
    /// The file that says which blocks' batches were found here. It goes with this directory, and no backup has it.
    pub(crate) fn checked_note(&self) -> std::path::PathBuf {
        self.database.path().join("checked")
    }

    /// Opens the batches of a data directory, which may be new.
    ///
    /// # Errors
    /// The directory is locked, damaged, of another chain, or the disk fails.
    pub fn open(data_directory: &Path, chain: ChainId) -> Result<Self, StorageError> {
        Self::open_or_begin(data_directory, chain).map(|(store, _)| store)
    }

    /// The same; says too whether there were none.
    ///
    /// # Errors
    /// The directory is locked, damaged, of another chain, or the disk fails.
    pub fn open_or_begin(data_directory: &Path, chain: ChainId) -> Result<(Self, bool), StorageError> {
        let path = data_directory.join(Instance::Batches.directory_name());
        let (database, is_new) = Database::open(&path, Instance::Batches, &TABLES, chain)?;
        if is_new {
            database.finish_creation(Writes::default(), chain)?;
        }
        Ok((Self { database }, is_new))
    }

    /// Stores batches, durably when it returns: one sync for all of them.
    ///
    /// # Errors
    /// The disk fails; then none of them counts as stored.
    pub fn put_all(&self, batches: &[&Verified<CheckedBatch>]) -> Result<(), StorageError> {
        let mut writes = Writes::default();
        for checked in batches {
            let content = &checked.batch.content;
            let (created, author, epoch) = (content.created, content.author, content.epoch);
            let mut body = Vec::with_capacity(checked.bytes);
            codec::append(&checked.batch, &mut body);
            let bytes = checked.counted_bytes();
            let key = (created, checked.digest);
            writes.put_raw::<BatchBodies>(&self.database, &BatchBodies::encode_key(&key), &body)?;
            writes.put::<BatchTimes>(&self.database, &key, &(author, epoch, bytes))?;
            writes.put::<BatchIndex>(&self.database, &checked.digest, &(created, author, epoch, bytes))?;
        }
        self.database.write(writes, Durability::Disk)
    }

    /// A batch.
    ///
    /// # Errors
    /// The disk fails, or the bytes no longer have the digest.
    pub fn get(&self, digest: &Digest) -> Result<Option<StoredBatch>, StorageError> {
        let Some(BatchInfo { created, .. }) = self.info(digest)? else { return Ok(None) };
        let body = self.database.get::<BatchBodies>(&(created, *digest))?;
        let body = body.ok_or_else(|| self.database.damaged(format!("batch {digest} has no body")))?;
        let batch = CheckedBatch::decode_stored(&body);
        let batch = batch.map_err(|error| self.database.damaged(format!("batch {digest}: {error}")))?;
        if batch.digest != *digest {
            return Err(self.database.damaged(format!("the content of batch {digest} does not match its digest")));
        }
        Ok(Some(StoredBatch(batch)))
    }

    /// The first damage that a read has met since the store was opened. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn damage(&self) -> Option<&StorageError> {
        self.database.damage()
    }

    /// Whether a batch is stored.
    ///
    /// # Errors
    /// The disk fails.
    pub fn contains(&self, digest: &Digest) -> Result<bool, StorageError> {
        self.database.contains::<BatchIndex>(digest)
    }

    /// What is known of a batch.
    ///
    /// # Errors
    /// The disk fails.
    pub fn info(&self, digest: &Digest) -> Result<Option<BatchInfo>, StorageError> {
        let known = self.database.get::<BatchIndex>(digest)?;
        Ok(known.map(|(created, author, epoch, bytes)| BatchInfo { author, created, epoch, bytes }))
    }

    /// The batches made at or after a time, oldest first.
    ///
    /// # Errors
    /// The disk fails.
    pub fn recent(&self, since: Timestamp) -> Result<Vec<(Digest, BatchInfo)>, StorageError> {
        let range =
            KeyRange { from: Some(BatchTimes::encode_key(&(since, Digest::ZERO))), to: None, ..KeyRange::default() };
        let entries = self.database.scan::<BatchTimes>(&range, Direction::Forward)?;
        let infos = entries.map(|entry| {
            let ((created, digest), (author, epoch, bytes)) = entry?;
            Ok((digest, BatchInfo { author, created, epoch, bytes }))
        });
        infos.collect()
    }

    /// Reads everything that is stored. Tells how many entries were read so far; gives their number.
    ///
    /// # Errors
    /// A piece of a file has another checksum than when it was written, and is named; or the disk fails.
    pub fn inspect_tables(&self, tell: impl FnMut(u64)) -> Result<u64, StorageError> {
        self.database.read_all(tell)
    }

    /// How far batches were looked through for abandoned ones.
    pub(crate) fn looked_through(&self) -> Result<Option<LookedThrough>, StorageError> {
        let Some(note) = self.database.get::<Metadata>(&metadata::LOOKED_THROUGH)? else { return Ok(None) };
        let (before, height) = tables::decode::<EncodedLookedThrough>(&note)
            .map_err(|cause| self.database.damaged(format!("the batch garbage collection record: {cause}")))?;
        Ok(Some(LookedThrough { before, height }))
    }

    /// When the oldest batch was made.
    pub(crate) fn first_created(&self) -> Result<Option<Timestamp>, StorageError> {
        let first = self.database.scan::<BatchTimes>(&KeyRange::default(), Direction::Forward)?.next().transpose()?;
        Ok(first.map(|((created, _), _)| created))
    }

    /// Removes some of the batches made from a time on and before another, which is noted. Gives how many went.
    pub(crate) fn remove_between(
        &self,
        from: Timestamp,
        through: LookedThrough,
        is_abandoned: impl Fn(&Digest) -> bool,
    ) -> Result<u64, StorageError> {
        let removed = self.remove(Some(from), Some(through.before), is_abandoned)?;
        let note: EncodedLookedThrough = (through.before, through.height);
        let mut writes = Writes::default();
        writes.put::<Metadata>(&self.database, &metadata::LOOKED_THROUGH, &codec::encode(&note))?;
        self.database.write(writes, Durability::Process)?;
        Ok(removed)
    }

    /// Removes all batches made before a time; gives how many went.
    pub(crate) fn remove_before(&self, time: Timestamp) -> Result<u64, StorageError> {
        self.remove(None, Some(time), |_| true)
    }

    fn remove(
        &self,
        from: Option<Timestamp>,
        before: Option<Timestamp>,
        is_meant: impl Fn(&Digest) -> bool,
    ) -> Result<u64, StorageError> {
        let key = |time| BatchTimes::encode_key(&(time, Digest::ZERO));
        let range = KeyRange { from: from.map(key), to: before.map(key), ..KeyRange::default() };
        let mut writes = Writes::default();
        let (mut removed, mut in_batch) = (0u64, 0usize);
        for entry in self.database.scan::<BatchTimes>(&range, Direction::Forward)? {
            let (key, _) = entry?;
            if !is_meant(&key.1) {
                continue;
            }
            writes.delete::<BatchBodies>(&self.database, &key)?;
            writes.delete::<BatchTimes>(&self.database, &key)?;
            writes.delete::<BatchIndex>(&self.database, &key.1)?;
            removed = removed.saturating_add(1);
            in_batch = in_batch.saturating_add(1);
            if in_batch >= REMOVED_AT_ONCE {
                self.database.write(std::mem::take(&mut writes), Durability::Process)?;
                in_batch = 0;
            }
        }
        self.database.write(writes, Durability::Process)?;
        Ok(removed)
    }

    /// Removes batches dated more than a day after both the clock and the last block; gives how many went. No final block
    /// lists them, and the hourly clean-up would not reach them.
    ///
    /// # Errors
    /// The disk fails.
    pub fn remove_postdated(&self, now: Timestamp, last_block: Timestamp) -> Result<u64, StorageError> {
        let from = now.max(last_block).saturating_add(24 * 60 * 60 * 1000);
        self.remove(Some(from), None, |_| true)
    }

    /// See [`Database::merge_small_files`].
    pub(crate) fn merge_small_files(&self, goes_on: &impl Fn() -> bool) -> Result<(), StorageError> {
        self.database.merge_small_files(goes_on)
    }

    /// See [`Database::copy_to`].
    pub(crate) fn copy_to(&self, directory: &Path) -> Result<(), StorageError> {
        self.database.copy_to(directory)
    }

    /// Writes everything out before a clean shutdown.
    ///
    /// # Errors
    /// The disk fails.
    pub fn close(&self) -> Result<(), StorageError> {
        self.database.flush_all()
    }

    /// What the library holds in memory for the batches, by kind, in bytes.
    pub fn memory_usage(&self) -> [(&'static str, u64); 3] {
        self.database.memory_usage()
    }

    /// What the batches take on the disk.
    ///
    /// # Errors
    /// The disk fails.
    pub fn disk_usage(&self) -> Result<DiskUsage, StorageError> {
        self.database.disk_usage()
    }
}

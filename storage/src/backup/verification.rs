//! Verifying the stores of a backup without changing them.

use crate::chain::recount::Recount;
use crate::chain::store::{EncodedHead, Head, TABLES};
use crate::chain::view::StateSnapshot;
use crate::chain::write_buffer::Runs;
use crate::engine::database::{Database, Family, KeyRange};
use crate::engine::error::{CURE_RESYNC, StorageError};
use crate::engine::metadata::{self, Metadata};
use crate::engine::options::Instance;
use crate::history::recorded_loss;
use crate::snapshot::export::EncodedOrigin;
use crate::tables;
use crate::tables::batch_bodies::BatchBodies;
use crate::tables::batch_index::BatchIndex;
use crate::tables::batch_times::BatchTimes;
use crate::tables::blocks::Blocks;
use crate::tables::roots::Roots;
use rocksdb::Direction;
use std::path::Path;
use syndic_types::genesis::ChainId;
use syndic_types::numbers::{Height, Timestamp};

const BATCH_TABLES: [Family; 3] = [Family::of::<BatchBodies>(), Family::of::<BatchIndex>(), Family::of::<BatchTimes>()];

/// Internal: the range of blocks in a verified backup.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct BackupContent {
    /// The last block.
    pub head: Head,
    /// The height and time of the block after which its chain begins; `None` for the genesis.
    pub begins_after: Option<(Height, Timestamp)>,
    /// The height and time of the newest later block that lacks a batch.
    pub lost_batches: Option<(Height, Timestamp)>,
    /// Whether it has account histories, and all its transactions by id.
    pub has_indexes: bool,
}

/// Internal: compares all entries of a backup's stores with their checksums, and the state with the root of the last block.
/// A large state is sorted in a temporary file in `scratch`. `tell` gets the store and the number of entries read from it.
///
/// # Errors
/// A store is missing, damaged or of another chain, or a disk fails.
#[doc(hidden)]
pub fn verify_backup(
    directory: &Path,
    chain: ChainId,
    scratch: &Path,
    mut tell: impl FnMut(&'static str, u64),
) -> Result<BackupContent, StorageError> {
    let (batches, database) = open(directory, chain)?;
    batches.read_all(|entries| tell(Instance::Batches.directory_name(), entries))?;
    database.read_all(|entries| tell(Instance::Chain.directory_name(), entries))?;
    check_state(&database, &last_block(&database)?, scratch)?;
    content(&database, &batches, Height::ZERO)
}

/// Internal: what a backup holds, without reading its tables. For the batches up to `checked`, it relies on the node's own record.
///
/// # Errors
/// A store is missing, damaged or of another chain, or the disk fails.
#[doc(hidden)]
pub fn inspect_backup(directory: &Path, chain: ChainId, checked: Height) -> Result<BackupContent, StorageError> {
    let (batches, database) = open(directory, chain)?;
    let mut content = content(&database, &batches, checked)?;
    let origin = content.begins_after.map_or(Height::ZERO, |(height, _)| height);
    let recorded = recorded_loss(&database)?.filter(|(height, _)| origin < *height && *height <= checked);
    content.lost_batches = content.lost_batches.or(recorded);
    Ok(content)
}

/// Internal: the height of the chain in a data directory, without opening it for writing. `None` if there is none.
///
/// # Errors
/// It cannot be read.
pub fn stored_height(directory: &Path, chain: ChainId) -> Result<Option<Height>, StorageError> {
    let path = directory.join(Instance::Chain.directory_name());
    let database = Database::open_read_only(&path, Instance::Chain, &TABLES, chain)?;
    database.map(|database| Ok(last_block(&database)?.height)).transpose()
}

/// The batches and the chain.
fn open(directory: &Path, chain: ChainId) -> Result<(Database, Database), StorageError> {
    let open = |instance: Instance, families: &[Family], missing: &str| {
        let path = directory.join(instance.directory_name());
        let database = Database::open_read_only(&path, instance, families, chain)?;
        database.ok_or_else(|| StorageError::Damaged { path, cause: missing.to_owned(), cure: CURE_RESYNC })
    };
    let batches = open(Instance::Batches, &BATCH_TABLES, "its batches are missing")?;
    Ok((batches, open(Instance::Chain, &TABLES, "its chain is missing")?))
}

/// Looks only for the batches of the blocks above `checked`.
fn content(database: &Database, batches: &Database, checked: Height) -> Result<BackupContent, StorageError> {
    let origin = database.get::<Metadata>(&metadata::ORIGIN)?.map(|bytes| tables::decode::<EncodedOrigin>(&bytes));
    let origin = origin
        .transpose()
        .map_err(|cause| database.damaged(format!("the record of the first stored block: {cause}")))?;
    Ok(BackupContent {
        head: last_block(database)?,
        lost_batches: lost_batches(database, batches, origin.as_ref().map_or(checked, |origin| origin.0.max(checked)))?,
        begins_after: origin.map(|(height, time, _)| (height, time)),
        has_indexes: !database.is_lean(),
    })
}

/// Looks up every batch that the blocks above a height list, and returns the newest block that lacks one.
fn lost_batches(
    chain: &Database,
    batches: &Database,
    above: Height,
) -> Result<Option<(Height, Timestamp)>, StorageError> {
    let range = KeyRange { from: Some(tables::encode_height(&above.saturating_add(1))), to: None, is_read_once: true };
    for entry in chain.scan::<Blocks>(&range, Direction::Reverse)? {
        let (height, block) = entry?;
        for digest in &block.batches {
            match batches.get::<BatchIndex>(digest)? {
                Some((created, ..)) if batches.contains::<BatchBodies>(&(created, *digest))? => {}
                _ => return Ok(Some((height, block.timestamp))),
            }
        }
    }
    Ok(None)
}

/// The last block of a copy of the chain.
pub(super) fn head_of(path: &Path) -> Result<Head, StorageError> {
    last_block(&Database::open_tables(path, &[Family::of::<Blocks>(), Family::of::<Roots>()])?)
}

/// The block that the head record names.
fn last_block(database: &Database) -> Result<Head, StorageError> {
    let record = database.get::<Metadata>(&metadata::HEAD)?;
    let (_, _, height, digest, _) = record
        .and_then(|bytes| tables::decode::<EncodedHead>(&bytes).ok())
        .ok_or_else(|| database.damaged("the chain head record is missing or unreadable"))?;
    match (database.get::<Blocks>(&height)?, database.get::<Roots>(&height)?) {
        (Some(block), Some((state, receipts))) if block.digest() == digest => Ok(Head::after(&block, state, receipts)),
        _ => Err(database.damaged(format!("block {height} is missing or differs from the block that was executed"))),
    }
}

fn check_state(database: &Database, head: &Head, scratch: &Path) -> Result<(), StorageError> {
    let all = KeyRange { is_read_once: true, ..KeyRange::default() };
    let mut runs = Runs::default();
    for run in database.scan::<tables::runs::Runs>(&all, Direction::Forward)? {
        runs.push(run?.1);
    }
    let snapshot = StateSnapshot::new(database, *head, runs)?;
    Recount::new(&snapshot, scratch)?.check()
}

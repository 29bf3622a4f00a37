//! A chain without indexes: it writes no account histories, and finds only its recent transactions by id.
//!
//! - Chain time decides which transactions are recent, never the progress of compaction.
//! - An id stays far longer than its transaction is valid, so replay protection is the same as on any other node.
//! - Switching off is permanent for a data directory: histories depend on past states, and cannot be derived from its blocks.

use crate::chain::store::{ChainStore, Head, TABLES};
use crate::engine::database::Database;
use crate::engine::error::StorageError;
use crate::engine::options::Instance;
use crate::tables::blocks::Blocks;
use std::path::Path;
use syndic_types::block::Block;
use syndic_types::genesis::ChainId;
use syndic_types::numbers::Height;
use syndic_types::transaction::VALIDITY_MILLISECONDS_MAX;

/// For how long a transaction stays in the index, in milliseconds: as long as with the shortest retention of blocks.
const RECENT: u64 = 3 * VALIDITY_MILLISECONDS_MAX;

/// Whether a block's transactions are still in the index.
pub(crate) fn is_recent(block: &Block, head: &Head) -> bool {
    head.timestamp.since(block.timestamp) < RECENT
}

/// The last stored block after the genesis that is not recent. A missing block proves no age: a backfill may yet add it.
pub(crate) fn last_expired(database: &Database, head: &Head) -> Result<Option<Block>, StorageError> {
    let (mut low, mut high, mut found) = (1, head.height.get(), None);
    while low < high {
        let middle = u64::midpoint(low, high);
        match database.get::<Blocks>(&Height::new(middle))? {
            Some(block) if is_recent(&block, head) => high = middle,
            block => (low, found) = (middle.saturating_add(1), block.or(found)),
        }
    }
    Ok(found)
}

impl ChainStore {
    /// Whether the indexes of a data directory's chain were switched off. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The directory is damaged, or the disk fails.
    #[doc(hidden)]
    pub fn lacks_indexes(data_directory: &Path) -> Result<bool, StorageError> {
        Database::is_lean_at(&data_directory.join(Instance::Chain.directory_name()), Instance::Chain, &TABLES)
    }

    /// Permanently disables the indexes of a chain. The chain must have them and be closed, or not exist yet. Internal to
    /// Syndic's crates.
    ///
    /// # Errors
    /// The directory is locked, damaged, of another chain, or the disk fails.
    #[doc(hidden)]
    pub fn switch_off_indexes(data_directory: &Path, chain: ChainId) -> Result<(), StorageError> {
        let path = data_directory.join(Instance::Chain.directory_name());
        Database::open(&path, Instance::Chain, &TABLES, chain)?.0.make_lean(chain)
    }

    /// Whether the chain has account histories, and finds every stored transaction by its id. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn has_indexes(&self) -> bool {
        !self.database.is_lean()
    }

    /// The last stored block whose transactions are no longer found by their ids. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The disk fails.
    #[doc(hidden)]
    pub fn last_unindexed(&self) -> Result<Option<Block>, StorageError> {
        if self.has_indexes() { Ok(None) } else { last_expired(&self.database, &self.head()) }
    }

    /// Fails instead of letting a caller take an incomplete history for the whole.
    pub(crate) fn check_histories(&self) -> Result<(), StorageError> {
        if self.has_indexes() { Ok(()) } else { Err(StorageError::defect("this chain has no account histories")) }
    }
}

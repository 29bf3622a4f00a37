//! Copies of a chain and its batches for a backup, made while both are in use.
//!
//! - the chain is copied first, then the batches, which are stored before a block lists them; nothing of the past goes in
//!   between: so a copy has the batches of all its blocks, as far as this node had them;
//! - no commit waits for a copy, which is like a store after a crash;
//! - a copy is a data directory without a vote journal, and nothing here knows where that lies.

pub(crate) mod record;
pub(crate) mod verification;

use crate::batches::store::BatchStore;
use crate::chain::store::{ChainStore, Head};
use crate::engine::database::{check_unlocked, create_directory};
use crate::engine::error::StorageError;
use crate::engine::metadata;
use crate::engine::options::Instance;
use std::path::Path;

/// The format of what a data directory holds: it is read by software that knows the same one, and by no other.
pub const DATA_FORMAT: &str = metadata::FORMAT_TEXT;

impl ChainStore {
    /// Copies the chain and its batches to a new directory, while blocks are committed and batches stored. Gives the last block
    /// of the copy.
    ///
    /// # Errors
    /// The disk fails. What is there then has no value.
    pub fn back_up(&self, batches: &BatchStore, directory: &Path) -> Result<Head, StorageError> {
        let _no_pruning = self.lock_past();
        create_directory(directory)?;
        let chain = directory.join(Instance::Chain.directory_name());
        // The copy gets the table files of one moment and the log of a later one. A run that is deleted in between would be in
        // neither.
        self.lock_writer().keeps_runs = true;
        let copied = self.database.copy_to(&chain);
        self.lock_writer().keeps_runs = false;
        copied?;
        batches.copy_to(&directory.join(Instance::Batches.directory_name()))?;
        verification::head_of(&chain)
    }

    /// Whether a process has the chain of a data directory open.
    pub fn is_in_use(data_directory: &Path) -> bool {
        check_unlocked(&data_directory.join(Instance::Chain.directory_name())).is_err()
    }
}

//! What is durable, in which order: the chain, the batches, the vote journal, each a RocksDB instance of its own
//! in one data directory, and the state tree in memory that is rebuilt at every start.
//!
//! - a block's effects are all there or not at all;
//! - a batch or a vote is on disk before the call that stores it returns;
//! - a disk that fails is never a reason to call a block, a batch or a peer bad.

mod database;
mod directory;
mod error;
mod options;
mod pruning;
mod tables;

mod adoption;
mod chain_reads;
mod chain_store;
mod commit;
mod executed_ids;
mod inspection;
mod runs;
mod snapshot_files;
mod state_cache;
mod state_tree;
mod state_view;

mod abandoned;
mod backup;
mod batch_store;

mod log_check;
mod lost_table;
mod vote_journal;

pub mod decoders;

pub use adoption::{IdDigests, is_subtree};
pub use backup::DATA_FORMAT;
pub use batch_store::{BatchInfo, BatchStore, StoredBatch};
pub use chain_reads::TransactionLocation;
pub use chain_store::{ChainStart, ChainStore, DurableHead, Head};
pub use commit::{Commit, Committed};
pub use error::StorageError;
pub use inspection::InspectedBlock;
pub use options::{LOGS_BYTES_MAX, OPEN_FILES_MAX};
pub use pruning::Pruned;
pub use snapshot_files::{BLOCK_PARTS_MAX, Origin, SnapshotFiles, part_path};
pub use state_tree::{Entry, StateTree, TreeUpdate};
pub use state_view::{StatePrefix, StateSnapshot, StateView};
pub use tables::{DiskUsage, TableUsage};
pub use vote_journal::{
    JournalContent, JournalError, JournalRecord, Journaled, RecoveredPromises, VoteJournal, next_journal_directory,
};

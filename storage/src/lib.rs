//! What is durable, in which order: the chain, the batches, the vote journal, each a RocksDB instance of its own
//! in one data directory, and the state tree that is derived from the chain.
//!
//! - a block's effects are all there or not at all;
//! - a batch or a vote is on disk before the call that stores it returns;
//! - a disk that fails is never a reason to call a block, a batch or a peer bad.

mod backfill;
mod backup;
mod history;
mod inspection;
mod pruning;

mod batches;
mod readers;
mod scratch;
mod search;
mod snapshot;
mod vote_journal;

mod chain;

mod state;
mod tables;

mod engine;

pub mod decoders;

pub use backfill::Extension;
pub use backup::DATA_FORMAT;
#[doc(hidden)]
pub use backup::record::{last_backup, record_backup, set_unrecorded_backup, unrecorded_backup};
#[doc(hidden)]
pub use backup::verification::{BackupContent, inspect_backup, stored_height, verify_backup};
pub use batches::store::{BatchInfo, BatchStore, StoredBatch};
pub use chain::commit::{Commit, Committed};
#[doc(hidden)]
pub use chain::key_trial::{KeyLookups, measure_key_lookups};
pub use chain::pending::PendingState;
pub use chain::reads::TransactionLocation;
pub use chain::recount::{Recount, Recounted};
pub use chain::store::{ChainStart, ChainStore, DurableHead, Head};
pub use chain::view::{StatePrefix, StateSnapshot, StateView};
pub use engine::error::StorageError;
#[doc(hidden)]
pub use engine::options::OPEN_FILES_WANTED;
#[doc(hidden)]
pub use engine::options::SNAPSHOT_FILES_MAX;
pub use engine::options::{LOGS_BYTES_MAX, OPEN_FILES_MAX};
#[doc(hidden)]
pub use engine::scale::divide_size_limits;
pub use engine::table::{DiskUsage, TableUsage};
#[doc(hidden)]
pub use engine::table_check::check_table_file;
pub use inspection::InspectedBlock;
pub use pruning::Pruned;
#[doc(hidden)]
pub use readers::{cores, has_spare_cores};
#[doc(hidden)]
pub use scratch::ScratchMap;
pub use search::{SearchIndex, Term};
pub use snapshot::export::{BLOCK_PARTS_MAX, Origin, SnapshotFiles, part_path};
pub use snapshot::import::{IdDigests, is_subtree};
pub use state::stored::STATE_CACHE_BYTES;
pub use state::tree::{Entry, StateTree, TreeUpdate};
pub use vote_journal::{
    JournalContent, JournalError, JournalRecord, Journaled, RecoveredPromises, VoteJournal, next_journal_directory,
};

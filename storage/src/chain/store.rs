//! The chain of one node: opening, closing, and what is known of it as a whole. `commit.rs` writes it,
//! `chain_reads.rs` and `state_view.rs` read it.
//!
//! - head, state tree and executed ids in memory always belong to the same block, which is the last one on disk;
//! - one thread commits at a time; readers never wait for the disk, only for the moments in which a commit takes
//!   over what it wrote.

use crate::chain::executed_ids::ExecutedIdSet;
use crate::chain::key_groups::KeyGroups;
use crate::chain::used_keys::{RecentKeys, UsedKeys};
use crate::chain::view::{StateSnapshot, StateView};
use crate::chain::write_buffer::{RUNS_BYTES, Runs, TablesThread};
use crate::engine::database::{Database, Durability, Family, KeyRange, Writes};
use crate::engine::error::StorageError;
use crate::engine::metadata::{self, Metadata};
use crate::engine::options::Instance;
use crate::engine::scale;
use crate::engine::table::{DiskUsage, TableUsage};
use crate::state::cache::Cache;
use crate::state::decoded::Decoded;
use crate::state::page_store::{self, Location};
use crate::state::stored::{STATE_CACHE_BYTES, StoredTree};
use crate::state::tree::Change;
use crate::tables;
use crate::tables::attestations::Attestations;
use crate::tables::block_heights::BlockHeights;
use crate::tables::blocks::Blocks;
use crate::tables::epochs::Epochs;
use crate::tables::executed_ids::ExecutedIds;
use crate::tables::finalizations::Finalizations;
use crate::tables::histories::Histories;
use crate::tables::receipts::{BlockReceipts, Receipts};
use crate::tables::roots::Roots;
use crate::tables::state::State;
use crate::tables::transactions::Transactions;
use rocksdb::Direction;
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};
use std::time::{Duration, Instant};
use syndic_types::block::Block;
use syndic_types::codec;
use syndic_types::genesis::{ChainId, Genesis};
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, Height, Timestamp, View};
use syndic_types::receipt_tree::receipts_root;
use syndic_types::state::{StateKey, StateValue};

/// The last executed block.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Head {
    /// Its epoch.
    pub epoch: Epoch,
    /// The view in which it was proposed.
    pub view: View,
    /// Its height.
    pub height: Height,
    /// Its digest.
    pub block: Digest,
    /// Its time.
    pub timestamp: Timestamp,
    /// The root of the state after it.
    pub state_root: Digest,
    /// The root of its receipts.
    pub receipts_root: Digest,
}

impl Head {
    /// After a block whose execution gave these roots.
    pub(crate) fn after(block: &Block, state_root: Digest, receipts_root: Digest) -> Self {
        let Block { epoch, view, height, timestamp, .. } = *block;
        Self { epoch, view, height, block: block.digest(), timestamp, state_root, receipts_root }
    }
}

/// The chain up to here survives a power cut. Made only by [`ChainStore::sync`]; what the vote journal still
/// holds below it can go.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DurableHead {
    head: Head,
    attested: Height,
}

impl DurableHead {
    /// The head that is durable.
    pub const fn head(&self) -> &Head {
        &self.head
    }

    /// The newest height at or below it whose attestations are durable; zero if there is none.
    pub const fn attested(&self) -> Height {
        self.attested
    }
}

/// What was found at the start.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ChainStart {
    /// The directory was new: the genesis was written.
    Created {
        /// How many entries the state of the genesis has.
        entries: u64,
        /// How long it took.
        took: Duration,
    },
    /// The chain goes on.
    Resumed {
        /// The last executed block.
        head: Head,
        /// How many entries the state has.
        entries: u64,
        /// Whether the last process closed the store; if not, it was killed or the machine stopped.
        clean: bool,
        /// How long opening or rebuilding the state tree took.
        took: Duration,
    },
}

/// What readers see; it changes as a whole.
pub(crate) struct Published {
    pub(crate) head: Head,
    pub(crate) state: StoredTree,
    pub(crate) runs: Runs,
    pub(crate) executed: ExecutedIdSet,
    pub(crate) recent_keys: RecentKeys,
    decoded: Mutex<Decoded>,
    pub(crate) groups: KeyGroups,
}

impl Published {
    /// Never held while the disk is read.
    pub(crate) fn decoded(&self) -> MutexGuard<'_, Decoded> {
        self.decoded.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[derive(Default)]
pub(crate) struct Writer {
    pub(crate) is_closed: bool,
    /// Whether runs stay on the disk although the tables have them. They then go together with the next ones.
    pub(crate) keeps_runs: bool,
    /// The thread that makes table files of runs, if it has not been joined.
    pub(crate) tables: Option<TablesThread>,
}

/// The chain of one node. All methods take `&self`; one thread executes and commits, any number read.
pub struct ChainStore {
    pub(crate) database: Arc<Database>,
    /// Values that are too long for the state tree to keep, by their digests.
    pub(crate) cache: Cache<Digest, StateValue>,
    pub(crate) location: Location,
    /// Of so many bytes of runs table files are made.
    pub(crate) runs_bytes: usize,
    published: RwLock<Published>,
    writer: Mutex<Writer>,
    /// Held by whoever takes away of the chain's past, or copies it.
    past: Mutex<()>,
    read_failure: Mutex<Option<StorageError>>,
}

pub(crate) const TABLES: [Family; 12] = [
    Family::of::<Blocks>(),
    Family::of::<BlockHeights>(),
    Family::of::<Finalizations>(),
    Family::of::<Roots>(),
    Family::of::<Receipts>(),
    Family::of::<Transactions>(),
    Family::of::<Histories>(),
    Family::of::<State>(),
    Family::of::<Epochs>(),
    Family::of::<ExecutedIds>(),
    Family::of::<Attestations>(),
    Family::of::<tables::runs::Runs>(),
];

/// The memory for long values: institutions, parameters, accounts with many keys, auctions.
const LONG_VALUES_BYTES: usize = 16 * 1024 * 1024;

/// A few seconds of building the state tree.
const ENTRIES_BETWEEN_LOGS: u64 = 5_000_000;

/// The genesis state is written in batches of about this many bytes; together they count only when finished.
const CREATION_BATCH_BYTES: usize = 4 * 1024 * 1024;

/// Written with every block, so it holds nothing that another table has: the roots are in [`Roots`].
pub(crate) type EncodedHead = (Epoch, View, Height, Digest, Timestamp);

pub(crate) fn encode_head(head: &Head) -> Vec<u8> {
    let Head { epoch, view, height, block, timestamp, state_root: _, receipts_root: _ } = *head;
    let encoded: EncodedHead = (epoch, view, height, block, timestamp);
    codec::encode(&encoded)
}

impl ChainStore {
    /// Opens the chain of a data directory; on the first start writes the state and the block of the genesis.
    ///
    /// # Errors
    /// The directory is locked, damaged, of another chain, or the disk fails.
    pub fn open(data_directory: &Path, genesis: &Genesis) -> Result<(Self, ChainStart), StorageError> {
        Self::open_or_found(data_directory, genesis.chain(), || Ok(genesis.clone()))
    }

    /// The same for a genesis that is asked for on the first start only: with millions of accounts it is large.
    ///
    /// # Errors
    /// The same, and what `genesis` says.
    pub fn open_or_found<E: From<StorageError>>(
        data_directory: &Path,
        chain: ChainId,
        genesis: impl FnOnce() -> Result<Genesis, E>,
    ) -> Result<(Self, ChainStart), E> {
        Self::open_with_cache(data_directory, chain, STATE_CACHE_BYTES, genesis)
    }

    /// The same with another amount of memory for the state tree than [`STATE_CACHE_BYTES`].
    ///
    /// # Errors
    /// The same.
    pub fn open_with_cache<E: From<StorageError>>(
        data_directory: &Path,
        chain: ChainId,
        cache_bytes: usize,
        genesis: impl FnOnce() -> Result<Genesis, E>,
    ) -> Result<(Self, ChainStart), E> {
        let (begun, location) = (Instant::now(), Location::new(data_directory, chain));
        let path = data_directory.join(Instance::Chain.directory_name());
        let (database, is_new) = Database::open(&path, Instance::Chain, &TABLES, chain)?;
        if is_new {
            let published = create(&database, &location, cache_bytes, genesis()?)?;
            let start = ChainStart::Created { entries: published.state.tree.entries(), took: begun.elapsed() };
            return Ok((Self::with(database, location, published), start));
        }
        let clean = database.contains::<Metadata>(&metadata::CLEAN)?;
        let published = resume(&database, &location, cache_bytes).map_err(|error| database.with_log(error))?;
        let mut writes = Writes::default();
        writes.delete::<Metadata>(&database, &metadata::CLEAN)?;
        database.write(writes, Durability::Disk)?;
        let (head, entries) = (published.head, published.state.tree.entries());
        let start = ChainStart::Resumed { head, entries, clean, took: begun.elapsed() };
        Ok((Self::with(database, location, published), start))
    }

    fn with(database: Database, location: Location, published: Published) -> Self {
        Self {
            database: Arc::new(database),
            cache: Cache::new(LONG_VALUES_BYTES),
            location,
            runs_bytes: scale::buffer(RUNS_BYTES as u64) as usize,
            published: RwLock::new(published),
            writer: Mutex::default(),
            past: Mutex::default(),
            read_failure: Mutex::new(None),
        }
    }

    /// Makes durable, against power cuts too, all that was committed.
    ///
    /// # Errors
    /// The disk fails.
    pub fn sync(&self) -> Result<DurableHead, StorageError> {
        // Both are on their way to the disk before the sync begins.
        let head = self.head();
        let attested = self.newest_attested()?.map_or(Height::ZERO, |certificate| certificate.attestation.height);
        self.database.sync()?;
        Ok(DurableHead { head, attested: attested.min(head.height) })
    }

    /// Writes everything out and notes that the shutdown was clean. Nothing can be committed afterwards.
    ///
    /// # Errors
    /// The disk fails.
    pub fn close(&self) -> Result<(), StorageError> {
        let mut writer = self.lock_writer();
        writer.is_closed = true;
        writer.in_tables(true)?;
        let mut writes = Writes::default();
        writes.put::<Metadata>(&self.database, &metadata::CLEAN, &vec![1])?;
        self.database.write(writes, Durability::Disk)?;
        self.database.flush_all()
    }

    /// The last executed block.
    pub fn head(&self) -> Head {
        self.read_published().head
    }

    /// Runs `read` on the state as one block left it. Commits wait for it, so it must be short; a commit inside
    /// it would wait for itself.
    pub fn with_state<R>(&self, read: impl FnOnce(&StateView<'_>) -> R) -> R {
        let published = self.read_published();
        read(&StateView::new(self, &published))
    }

    /// Whether the state has outgrown its cache, so that the state tree is on the disk.
    pub fn is_state_on_disk(&self) -> bool {
        self.read_published().state.is_on_disk()
    }

    /// The memory that the pages of the state tree may take, in bytes.
    pub fn state_cache(&self) -> usize {
        self.read_published().state.budget()
    }

    /// The memory that the pages of the state tree take, in bytes.
    pub fn state_memory(&self) -> u64 {
        self.read_published().state.memory() as u64
    }

    /// How many entries the state tree has.
    pub fn state_entries(&self) -> u64 {
        self.read_published().state.tree.entries()
    }

    /// The state as the last block left it, for long reads: later commits don't show in it, and don't wait.
    ///
    /// # Errors
    /// The disk fails.
    pub fn snapshot(&self) -> Result<StateSnapshot<'_>, StorageError> {
        // A commit writes only runs before it publishes them, so the tables are as this head left them.
        StateSnapshot::of(self, &self.read_published())
    }

    /// Why the last read through a [`StateView`] failed, if one did since this was asked last.
    pub fn take_read_failure(&self) -> Option<StorageError> {
        self.read_failure.lock().unwrap_or_else(PoisonError::into_inner).take()
    }

    /// The first damage that a read has met since the store was opened. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn damage(&self) -> Option<&StorageError> {
        self.database.damage()
    }

    pub(crate) fn note_read_failure(&self, error: StorageError) {
        self.database.note_damage(&error);
        *self.read_failure.lock().unwrap_or_else(PoisonError::into_inner) = Some(error);
    }

    /// What the library holds in memory for the chain, by kind, in bytes.
    pub fn memory_usage(&self) -> [(&'static str, u64); 3] {
        self.database.memory_usage()
    }

    /// What the chain takes on the disk.
    ///
    /// # Errors
    /// The disk fails.
    pub fn disk_usage(&self) -> Result<DiskUsage, StorageError> {
        let mut usage = self.database.disk_usage()?;
        if let Some(pages) = self.read_published().state.pages.store() {
            let bytes = pages.bytes();
            usage.total_bytes = usage.total_bytes.saturating_add(bytes);
            usage.tables.push(TableUsage { name: page_store::DIRECTORY, bytes });
        }
        Ok(usage)
    }

    pub(crate) fn lock_writer(&self) -> MutexGuard<'_, Writer> {
        self.writer.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn lock_past(&self) -> MutexGuard<'_, ()> {
        self.past.lock().unwrap_or_else(PoisonError::into_inner)
    }

    // A reader that panics leaves what is published whole; a commit only moves values in.
    pub(crate) fn read_published(&self) -> RwLockReadGuard<'_, Published> {
        self.published.read().unwrap_or_else(PoisonError::into_inner)
    }

    /// Never waits, so the caller may hold the lock already.
    pub(crate) fn try_read_published(&self) -> Option<RwLockReadGuard<'_, Published>> {
        self.published.try_read().ok()
    }

    pub(crate) fn write_published(&self) -> RwLockWriteGuard<'_, Published> {
        self.published.write().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Writes the genesis. If it is interrupted the instance still counts as new, and the next start begins again.
fn create(
    database: &Database,
    location: &Location,
    cache_bytes: usize,
    genesis: Genesis,
) -> Result<Published, StorageError> {
    let chain = location.chain;
    if genesis.chain() != chain {
        return Err(StorageError::defect("the genesis changed while the chain was being initialized"));
    }
    let created = genesis.created;
    let mut writes = Writes::default();
    // What an interrupted creation left; its keys are those of the same kinds, but maybe of another genesis.
    for entry in database.scan_raw::<State>(&KeyRange::default(), Direction::Forward)? {
        writes.delete_raw::<State>(database, &entry?.0)?;
        if writes.bytes() > CREATION_BATCH_BYTES {
            database.write(std::mem::take(&mut writes), Durability::Process)?;
        }
    }
    database.write(writes, Durability::Process)?;
    let mut writes = Writes::default();
    let mut tree = StoredTree::builder(location, cache_bytes);
    syndic_ledger::found(genesis, |key, value| {
        let (key, value) = (codec::encode::<StateKey>(&key), codec::encode::<StateValue>(&value));
        tree.add(&key, &value)?;
        writes.put_raw::<State>(database, &key, &value)?;
        if writes.bytes() > CREATION_BATCH_BYTES {
            database.write(std::mem::take(&mut writes), Durability::Process)?;
        }
        Ok::<(), StorageError>(())
    })?;
    let state = StoredTree::build(location, cache_bytes, tree)?;
    let block = Block::genesis(chain, created);
    let head = Head::after(&block, state.tree.root(), receipts_root(&[]));
    writes.put::<Blocks>(database, &head.height, &block)?;
    writes.put::<BlockHeights>(database, &head.block, &head.height)?;
    let no_receipts = BlockReceipts::new(&[])
        .ok_or_else(|| StorageError::defect("cannot encode the receipts of the genesis block"))?;
    writes.put::<Receipts>(database, &head.height, &no_receipts)?;
    writes.put::<Roots>(database, &head.height, &(head.state_root, head.receipts_root))?;
    writes.put::<Metadata>(database, &metadata::HEAD, &encode_head(&head))?;
    database.finish_creation(writes, chain)?;
    Ok(Published {
        head,
        state,
        runs: Runs::default(),
        executed: ExecutedIdSet::default(),
        recent_keys: RecentKeys::default(),
        decoded: Mutex::default(),
        groups: KeyGroups::read(database, &Runs::default())?,
    })
}

/// The note of the last block, with the roots that are in a table of their own.
fn stored_head(database: &Database) -> Result<Head, StorageError> {
    let note = database.get::<Metadata>(&metadata::HEAD)?;
    let note = note.ok_or_else(|| database.damaged("the chain head record is missing"))?;
    let decoded: Result<EncodedHead, String> = tables::decode(&note);
    let head = decoded.map_err(|cause| database.damaged(format!("the chain head record: {cause}")))?;
    let (epoch, view, height, block, timestamp) = head;
    let roots = database.get::<Roots>(&height)?;
    let (state_root, receipts_root) =
        roots.ok_or_else(|| database.damaged(format!("the roots of block {height} are missing")))?;
    Ok(Head { epoch, view, height, block, timestamp, state_root, receipts_root })
}

/// Rebuilds what is kept in memory, and checks it against what the last block left.
fn resume(database: &Database, location: &Location, cache_bytes: usize) -> Result<Published, StorageError> {
    let head = stored_head(database)?;
    let mut runs = Runs::default();
    for run in database.scan::<tables::runs::Runs>(&KeyRange::default(), Direction::Forward)? {
        runs.push(run?.1);
    }
    let all = KeyRange { is_read_once: true, ..KeyRange::default() };
    let changes = runs.range::<State>(&all).into_iter().map(|(key, value)| Change::of(key, value)).collect();
    let state = match StoredTree::resume(location, cache_bytes, changes, head.state_root) {
        Some(state) => state,
        None => rebuild(database, location, cache_bytes, &runs)?,
    };
    check_root(database, &head, state.tree.root())?;
    let block = database.get::<Blocks>(&head.height)?;
    if block.is_none_or(|block| block.digest() != head.block) {
        return Err(
            database.damaged(format!("block {} is missing or differs from the block that was executed", head.height))
        );
    }
    let mut executed = ExecutedIdSet::default();
    for entry in database.scan::<ExecutedIds>(&all, Direction::Forward)? {
        let ((minute, _), ids) = entry?;
        executed.insert(minute, &ids);
    }
    let mut recent_keys = RecentKeys::default();
    runs.range::<UsedKeys>(&all).iter().for_each(|(key, _)| recent_keys.insert(key));
    let groups = KeyGroups::read(database, &runs)?;
    Ok(Published { head, state, runs, executed, recent_keys, decoded: Mutex::default(), groups })
}

/// Builds the state tree from the state table.
fn rebuild(
    database: &Database,
    location: &Location,
    cache_bytes: usize,
    runs: &Runs,
) -> Result<StoredTree, StorageError> {
    let mut tree = StoredTree::builder(location, cache_bytes);
    let all = KeyRange { is_read_once: true, ..KeyRange::default() };
    for (entry, done) in runs.over::<State, _>(&all, database.scan_raw::<State>(&all, Direction::Forward)?).zip(1u64..)
    {
        let (key, value) = entry?;
        tree.add(&key, &value)?;
        if done.is_multiple_of(ENTRIES_BETWEEN_LOGS) {
            tracing::info!(entries = done, "building the state tree");
        }
    }
    StoredTree::build(location, cache_bytes, tree)
}

/// Compares the root of the stored state with the one that the last block left.
pub(crate) fn check_root(database: &Database, head: &Head, found: Digest) -> Result<(), StorageError> {
    let (height, expected) = (head.height, head.state_root);
    if found == expected {
        return Ok(());
    }
    Err(database.damaged(format!(
        "the stored state has root {found}, but the root recorded for block {height} is {expected}: an entry was changed or lost"
    )))
}

//! A chain that begins with a snapshot, and the one that makes way for it.
//!
//! - nothing of a snapshot counts until all of it was checked: a chain whose making was interrupted is new;
//! - state and ids are sorted and written as table files, past the log and the memtables;
//! - ids and blocks are written as they come: an hour of them can be many times the state.

use crate::chain::store::{ChainStore, Head, encode_head};
use crate::chain::used_keys::{KEYS_DIFFER, KeyCheck, by_date};
use crate::engine::database::{Database, Durability, Writes, check_unlocked, disk_error};
use crate::engine::error::StorageError;
use crate::engine::metadata::{self, Metadata};
use crate::engine::options::Instance;
use crate::engine::sorted_run::Change;
use crate::engine::sorted_run::sort_key;
use crate::engine::table::Table;
use crate::snapshot::export::EncodedOrigin;
use crate::state::page_store::Location;
use crate::state::stored::{STATE_CACHE_BYTES, StoredTree};
use crate::state::tree::{TreeBuilder, subtree_root};
use crate::tables::attestations::Attestations;
use crate::tables::block_heights::BlockHeights;
use crate::tables::blocks::Blocks;
use crate::tables::epochs::Epochs;
use crate::tables::executed_ids::ExecutedIds;
use crate::tables::roots::Roots;
use crate::tables::state::State;
use crate::tables::transactions::{ELSEWHERE, Transactions};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Receiver, SyncSender};
use syndic_types::batch::{BATCH_TRANSACTIONS_MAX, BATCH_WINDOW_MILLISECONDS};
use syndic_types::block::{BLOCK_BATCHES_MAX, Block};
use syndic_types::codec;
use syndic_types::genesis::ChainId;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::numbers::Height;
use syndic_types::snapshot::{Snapshot, SnapshotPart, StateEntry};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::{TransactionId, VALIDITY_MILLISECONDS_MAX};
use syndic_types::used_keys::is_used_key;

/// Entries that take so many bytes of memory make a table file.
const FILE_BYTES: usize = 32 * 1024 * 1024;
/// So many ids do. No block has more, so the ids of a minute make no more values than there were blocks.
const FILE_IDS: usize = BLOCK_BATCHES_MAX * BATCH_TRANSACTIONS_MAX;
/// A state has ids of the minutes of an hour, both ends included.
const MINUTES_MAX: usize = (VALIDITY_MILLISECONDS_MAX / 60_000) as usize + 1;

/// Where a chain waits that a snapshot is to replace: a name that nobody gives to a copy of his own, for it is deleted.
fn aside(path: &Path) -> PathBuf {
    path.with_extension("replaced-by-snapshot")
}

/// Where a chain is made of a snapshot.
fn unfinished(path: &Path) -> PathBuf {
    path.with_extension("new")
}

fn remove(directory: &Path) -> Result<(), StorageError> {
    if directory.exists() {
        std::fs::remove_dir_all(directory).map_err(|error| disk_error(directory, &error))?;
    }
    Ok(())
}

/// Whether entries are exactly those of a subtree, by its root.
pub fn is_subtree(number: usize, entries: &[StateEntry], root: &Digest) -> bool {
    let mut digests: Vec<(Digest, Digest)> = entries
        .iter()
        .map(|(key, value)| (hash::hash(Context::StateKey, key), hash::hash(Context::StateValue, value)))
        .collect();
    // Only another part says whether the tree is deep. Either hash proves the entries, and the whole root is checked later.
    [false, true].into_iter().any(|is_deep| subtree_root(number, &mut digests, is_deep) == Some(*root))
}

/// What a state commits to of executed ids, by the minutes in which their validity ends: made of the state's entries or of the ids
/// themselves, which are all those of the state, and no others, if both are equal.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct IdDigests(BTreeMap<u64, Digest>);

impl IdDigests {
    /// Notes an entry of the state; gives how many ids it counts.
    pub fn note(&mut self, key: &StateKey, value: &StateValue) -> u64 {
        let (StateKey::TransactionIds(minute), StateValue::TransactionIds(slot)) = (key, value) else { return 0 };
        self.0.insert(*minute, slot.digest);
        slot.counts.iter().fold(0, |sum, (_, count)| sum.saturating_add(*count))
    }

    /// Adds the id that was executed next.
    pub fn add(&mut self, minute: u64, id: &TransactionId) {
        let digest = self.0.entry(minute).or_insert(Digest::ZERO);
        *digest = hash::hash_of(Context::TransactionIds, &(*digest, id.0));
    }
}

impl ChainStore {
    /// Whether a data directory has a chain.
    ///
    /// # Errors
    /// The disk fails.
    pub fn is_there(data_directory: &Path) -> Result<bool, StorageError> {
        let path = data_directory.join(Instance::Chain.directory_name());
        Ok(!crate::engine::database::is_new(&path)?)
    }

    /// Moves a chain out of the way of a snapshot; [`Self::restore_aside`] brings it back.
    ///
    /// # Errors
    /// The disk fails.
    pub fn set_aside(data_directory: &Path) -> Result<(), StorageError> {
        let path = data_directory.join(Instance::Chain.directory_name());
        // Who reads the old chain would take the files of the new one for its own.
        check_unlocked(&path)?;
        remove(&aside(&path))?;
        std::fs::rename(&path, aside(&path)).map_err(|error| disk_error(&path, &error))
    }

    /// Ends what [`Self::set_aside`] began: if there is no new chain the old one is back, else it is deleted, or stays under a
    /// name of its own, which is given, if it is to be kept. What was made of a new one so far goes: it has no value, and may take
    /// the room that the node needs to start.
    ///
    /// # Errors
    /// Another process is making a new chain, or the disk fails.
    pub fn restore_aside(data_directory: &Path, is_kept: bool) -> Result<Option<PathBuf>, StorageError> {
        let path = data_directory.join(Instance::Chain.directory_name());
        // Another process may be making it.
        check_unlocked(&unfinished(&path))?;
        remove(&unfinished(&path))?;
        let is_replaced = Self::is_there(data_directory)?;
        if !aside(&path).exists() {
            return Ok(None);
        }
        if is_replaced && !is_kept {
            return remove(&aside(&path)).map(|()| None);
        }
        let own_name = || (1..=u32::MAX).map(|number| path.with_extension(format!("old-{number}")));
        let kept = if is_replaced { own_name().find(|name| !name.exists()) } else { None };
        let to = kept.as_ref().unwrap_or(&path);
        std::fs::rename(aside(&path), to).map_err(|error| disk_error(to, &error))?;
        Ok(kept)
    }

    /// Makes a chain that begins with a snapshot. Its proof must have been verified; `part` gives its parts, which are checked
    /// here, and `tell` hears how many are done.
    ///
    /// # Errors
    /// The disk fails, there is a chain, or a part is not what the state commits to ([`StorageError::Damaged`]).
    pub fn adopt(
        data_directory: &Path,
        chain: ChainId,
        snapshot: &Snapshot,
        part: impl Fn(u32) -> Result<SnapshotPart, StorageError>,
        tell: impl Fn(u32),
    ) -> Result<(), StorageError> {
        if Self::is_there(data_directory)? {
            return Err(StorageError::defect("attempted to import a snapshot over an existing chain"));
        }
        let path = data_directory.join(Instance::Chain.directory_name());
        // A chain is there whole or not at all.
        let unfinished = unfinished(&path);
        remove(&unfinished)?;
        let (database, _) = Database::open(&unfinished, Instance::Chain, &crate::chain::store::TABLES, chain)?;
        std::thread::scope(|scope| {
            // Writing the ids takes as long as all the rest.
            let (ids, checked) = std::sync::mpsc::sync_channel(1);
            let writer = std::thread::Builder::new().spawn_scoped(scope, || write_ids(&database, checked));
            let writer = writer.map_err(|error| disk_error(&unfinished, &error))?;
            let taken =
                Adopted::new(&database, Location::new(data_directory, chain), snapshot, ids).take_all(part, tell);
            writer
                .join()
                .map_err(|_| StorageError::defect("the thread that writes a snapshot's transaction ids panicked"))??;
            taken
        })?;
        let (mut writes, attestation) = (Writes::default(), &snapshot.attested.attestation);
        put_block(&database, &mut writes, &snapshot.block)?;
        let head = Head::after(&snapshot.block, attestation.state_root, attestation.receipts_root);
        writes.put::<Roots>(&database, &head.height, &(head.state_root, head.receipts_root))?;
        writes.put::<Attestations>(&database, &head.height, &snapshot.attested)?;
        writes.put::<Epochs>(&database, &snapshot.present.epoch(), &snapshot.present)?;
        writes.put::<Epochs>(&database, &snapshot.next.epoch(), &snapshot.next)?;
        let origin: EncodedOrigin = (head.height, head.timestamp, snapshot.steps.clone());
        writes.put::<Metadata>(&database, &metadata::ORIGIN, &codec::encode(&origin))?;
        writes.put::<Metadata>(&database, &metadata::HEAD, &encode_head(&head))?;
        database.finish_creation(writes, chain)?;
        database.flush_all()?;
        drop(database);
        std::fs::rename(&unfinished, &path)
            .and_then(|()| std::fs::File::open(data_directory)?.sync_all())
            .map_err(|error| disk_error(&path, &error))
    }
}

fn damaged(database: &Database, cause: &str) -> Result<(), StorageError> {
    Err(database.damaged(format!("the snapshot: {cause}")))
}

fn put_block(database: &Database, writes: &mut Writes, block: &Block) -> Result<(), StorageError> {
    writes.put::<Blocks>(database, &block.height, block)?;
    writes.put::<BlockHeights>(database, &block.digest(), &block.height)
}

/// Executed ids with their minutes.
type Ids = Vec<(u64, TransactionId)>;

/// Writes ids as they come, ascending by minute, and enters them in the index of transactions. The values of a minute are numbered
/// from zero in the place of heights, which sorts them before those of the blocks to come.
fn write_ids(database: &Database, parts: Receiver<Ids>) -> Result<(), StorageError> {
    let elsewhere = Transactions::encode_value(&ELSEWHERE);
    let (mut left, mut last) = (parts.into_iter().flatten().peekable(), None);
    while left.peek().is_some() {
        let mut some: Ids = left.by_ref().take(FILE_IDS).collect();
        for of_minute in some.chunk_by(|left, right| left.0 == right.0) {
            let minute = of_minute.first().map_or(0, |(minute, _)| *minute);
            let before = last.filter(|(before, _)| *before == minute);
            let place = (minute, before.map_or(Height::ZERO, |(_, height): (u64, Height)| height.saturating_add(1)));
            last = Some(place);
            let value = ExecutedIds::encode_value(&of_minute.iter().map(|(_, id)| *id).collect());
            database.add_file::<ExecutedIds>(&[(&ExecutedIds::encode_key(&place), Some(&value))])?;
        }
        some.sort_unstable_by_key(|(_, id)| *id);
        // Whether they are true shows at the end, and the library takes no key twice.
        some.dedup_by_key(|(_, id)| *id);
        let changes = some.iter().map(|(_, id)| (id.0.as_bytes().as_slice(), Some(&*elsewhere)));
        database.add_file::<Transactions>(&changes.collect::<Vec<Change<'_>>>())?;
    }
    Ok(())
}

/// A snapshot while it is taken in.
struct Adopted<'a> {
    database: &'a Database,
    snapshot: &'a Snapshot,
    location: Location,
    tree: TreeBuilder,
    /// Entries that are not written yet, and their bytes.
    waiting: Vec<StateEntry>,
    waiting_bytes: usize,
    /// What the state commits to of the executed ids, and what those make that came.
    committed: IdDigests,
    came: IdDigests,
    used_keys: KeyCheck,
    /// How many ids are still to come.
    ids_left: u64,
    ids: SyncSender<Ids>,
    /// The lowest block so far.
    first: Block,
}

impl<'a> Adopted<'a> {
    fn new(database: &'a Database, location: Location, snapshot: &'a Snapshot, ids: SyncSender<Ids>) -> Self {
        let (waiting, committed, came) = Default::default();
        let tree = StoredTree::builder(&location, STATE_CACHE_BYTES);
        let first = snapshot.block.clone();
        let used_keys = KeyCheck::at(snapshot.block.timestamp);
        Self {
            database,
            snapshot,
            location,
            tree,
            used_keys,
            waiting,
            waiting_bytes: 0,
            committed,
            came,
            ids_left: 0,
            ids,
            first,
        }
    }

    /// Writes all parts, and checks them against what a quorum attested.
    fn take_all(
        mut self,
        part: impl Fn(u32) -> Result<SnapshotPart, StorageError>,
        tell: impl Fn(u32),
    ) -> Result<(), StorageError> {
        let parts = self.snapshot.parts();
        let first_of_blocks = parts.saturating_sub(self.snapshot.block_parts);
        // The newest blocks first: each names the one below, so that nobody can make up more than there are.
        for (done, number) in (1..).zip((0..first_of_blocks).chain((first_of_blocks..parts).rev())) {
            match part(number)? {
                SnapshotPart::Entries(entries) => self.take_entries(entries.into_vec())?,
                SnapshotPart::Ids(ids) => self.take_ids(ids.into_vec())?,
                SnapshotPart::Blocks(blocks) => self.take_blocks(blocks.into_vec())?,
            }
            tell(done);
        }
        self.write_waiting()?;
        let Self { database, snapshot, location, tree, committed, came, used_keys, ids, first, .. } = self;
        // The last ids are written meanwhile.
        drop(ids);
        if StoredTree::build(&location, STATE_CACHE_BYTES, tree)?.tree.root()
            != snapshot.attested.attestation.state_root
        {
            return damaged(database, "its state root differs from the attested root");
        }
        if !used_keys.is_complete() {
            return damaged(database, KEYS_DIFFER);
        }
        if came != committed {
            return damaged(database, "its executed transaction ids do not match its state");
        }
        let is_over = first.timestamp.saturating_add(BATCH_WINDOW_MILLISECONDS) <= snapshot.block.timestamp;
        if !is_over && first.height != Height::new(1) {
            return damaged(database, "some of its blocks of the last hour are missing");
        }
        database.merge_generations()
    }

    fn take_entries(&mut self, entries: Vec<StateEntry>) -> Result<(), StorageError> {
        for (key, value) in entries {
            if !is_used_key(&key) {
                self.tree.add(&key, &value)?;
                self.used_keys.expect(&key, &value);
            } else if !self.used_keys.take(&key, &value) {
                return damaged(self.database, KEYS_DIFFER);
            }
            if let Ok(key @ StateKey::TransactionIds(_)) = crate::tables::decode::<StateKey>(&key)
                && let Ok(value) = crate::tables::decode::<StateValue>(&value)
            {
                self.ids_left = self.ids_left.saturating_add(self.committed.note(&key, &value));
            }
            self.waiting_bytes += size_of::<StateEntry>() + key.len() + value.len();
            self.waiting.push((key, value));
        }
        if self.waiting_bytes > FILE_BYTES { self.write_waiting() } else { Ok(()) }
    }

    fn write_waiting(&mut self) -> Result<(), StorageError> {
        let waiting = std::mem::take(&mut self.waiting);
        self.waiting_bytes = 0;
        let mut changes: Vec<Change<'_>> = waiting.iter().map(|(key, value)| (&**key, Some(&**value))).collect();
        changes.sort_by_cached_key(|(key, _)| sort_key(key));
        if !changes.is_sorted_by(|left, right| left.0 < right.0) {
            return damaged(self.database, "its state contains a duplicate key");
        }
        let used: Vec<_> = changes.extract_if(.., |(key, _)| is_used_key(key)).collect();
        for (date, keys) in by_date(&used) {
            match date {
                Some(date) => self.database.add_dated(date, keys)?,
                None => self.database.add_expiring(keys, self.used_keys.last_day(), 0)?,
            }
        }
        self.database.add_file::<State>(&changes)
    }

    fn take_ids(&mut self, ids: Ids) -> Result<(), StorageError> {
        let Some(left) = self.ids_left.checked_sub(ids.len() as u64) else {
            return damaged(self.database, "it has more executed transaction ids than its state records");
        };
        self.ids_left = left;
        for (minute, id) in &ids {
            // Else a minute's first value would be written again; and each minute makes a file.
            if self.came.0.last_key_value().is_some_and(|(last, _)| last > minute) || self.came.0.len() > MINUTES_MAX {
                return damaged(
                    self.database,
                    "its executed transaction ids are out of order or span more than an hour",
                );
            }
            self.came.add(*minute, id);
        }
        self.ids
            .send(ids)
            .map_err(|_| StorageError::defect("the thread that writes a snapshot's transaction ids has stopped"))
    }

    fn take_blocks(&mut self, blocks: Vec<Block>) -> Result<(), StorageError> {
        let mut writes = Writes::default();
        for block in blocks.into_iter().rev() {
            if self.first.parent != block.digest() {
                return damaged(self.database, "its blocks do not form a chain");
            }
            put_block(self.database, &mut writes, &block)?;
            self.first = block;
        }
        self.database.write(writes, Durability::Process)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chain::store::TABLES;
    use crate::engine::database::{KeyRange, UNBOUND};
    use rocksdb::Direction;

    #[test]
    fn the_ids_of_a_minute_keep_their_order_across_files() {
        let directory = tempfile::tempdir().unwrap();
        let (database, _) = Database::open(directory.path(), Instance::Chain, &TABLES, UNBOUND).unwrap();
        let id = |number: usize| TransactionId(hash::hash(Context::Document, &number.to_be_bytes()));
        let minute = |number: usize| 7 + u64::from(number >= 10) + u64::from(number >= FILE_IDS + 20);
        let all: Ids = (0..FILE_IDS + 30).map(|number| (minute(number), id(number))).collect();
        let (parts, received) = std::sync::mpsc::channel();
        all.chunks(100_000).for_each(|part| parts.send(part.to_vec()).unwrap());
        drop(parts);
        write_ids(&database, received).unwrap();
        let stored = database.scan::<ExecutedIds>(&KeyRange::default(), Direction::Forward).unwrap();
        let stored =
            stored.map(Result::unwrap).flat_map(|((minute, _), ids)| ids.into_iter().map(move |id| (minute, id)));
        assert!(stored.eq(all.iter().copied()));
        assert!(all.iter().step_by(997).all(|(_, id)| database.get::<Transactions>(id).unwrap() == Some(ELSEWHERE)));
    }
}

//! A chain that begins with a snapshot, and the one that makes way for it.
//!
//! - nothing of a snapshot counts until all of it was checked: a chain whose making was interrupted is new;
//! - state and ids are sorted and written as table files, past the log and the memtables.

use crate::chain_store::{ChainStore, Head, encode_head};
use crate::database::{Database, Writes, check_unlocked, disk_error};
use crate::error::StorageError;
use crate::options::Instance;
use crate::runs::{Change, sort_key};
use crate::snapshot_files::EncodedOrigin;
use crate::state_tree::{TreeBuilder, subtree_root};
use crate::tables::Table;
use crate::tables::attestations::Attestations;
use crate::tables::block_heights::BlockHeights;
use crate::tables::blocks::Blocks;
use crate::tables::epochs::Epochs;
use crate::tables::executed_ids::ExecutedIds;
use crate::tables::metadata::{self, Metadata};
use crate::tables::roots::Roots;
use crate::tables::state::State;
use crate::tables::transactions::{ELSEWHERE, Transactions};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use syndic_types::batch::BATCH_WINDOW_MILLISECONDS;
use syndic_types::block::Block;
use syndic_types::codec;
use syndic_types::genesis::ChainId;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::numbers::Height;
use syndic_types::snapshot::{Snapshot, SnapshotPart, StateEntry};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// Entries that take so many bytes of memory make a table file.
const FILE_BYTES: usize = 32 * 1024 * 1024;
/// So many ids do.
const FILE_IDS: usize = 1 << 20;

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
    let digests: Vec<(Digest, Digest)> = entries
        .iter()
        .map(|(key, value)| (hash::hash(Context::StateKey, key), hash::hash(Context::StateValue, value)))
        .collect();
    subtree_root(number, digests) == Some(*root)
}

/// Whether ids, by the minutes in which their validity ends and in the order of their execution, are all those to which
/// a state commits, and no others; `slots` has what it says of each minute.
pub fn are_executed_ids(ids: &BTreeMap<u64, Vec<TransactionId>>, slots: &BTreeMap<u64, Digest>) -> bool {
    let chained = |ids: &Vec<TransactionId>| {
        ids.iter().fold(Digest::ZERO, |before, id| hash::hash_of(Context::TransactionIds, &(before, id.0)))
    };
    ids.iter().map(|(minute, ids)| (*minute, chained(ids))).eq(slots.iter().map(|(minute, digest)| (*minute, *digest)))
}

impl ChainStore {
    /// Whether a data directory has a chain.
    ///
    /// # Errors
    /// The disk fails.
    pub fn is_there(data_directory: &Path) -> Result<bool, StorageError> {
        let path = data_directory.join(Instance::Chain.directory_name());
        Ok(!crate::database::is_new(&path)?)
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
            return Err(StorageError::defect("a snapshot was to replace a chain"));
        }
        let path = data_directory.join(Instance::Chain.directory_name());
        // A chain is there whole or not at all.
        let unfinished = unfinished(&path);
        remove(&unfinished)?;
        let (database, _) = Database::open(&unfinished, Instance::Chain, &crate::chain_store::TABLES, chain)?;
        let mut adopted = Adopted {
            database: &database,
            tree: TreeBuilder::default(),
            waiting: Vec::new(),
            waiting_bytes: 0,
            slots: BTreeMap::new(),
            ids: 0,
        };
        let damaged = |cause: &str| Err(database.damaged(format!("the snapshot: {cause}")));
        let mut ids: BTreeMap<u64, Vec<TransactionId>> = BTreeMap::new();
        // The newest first: each names the one below, so that nobody can make up more than there are.
        let mut blocks: Vec<Block> = vec![snapshot.block.clone()];
        let first_of_blocks = snapshot.parts().saturating_sub(snapshot.block_parts);
        let numbers = (0..first_of_blocks).chain((first_of_blocks..snapshot.parts()).rev());
        for (done, number) in (1..).zip(numbers) {
            match part(number)? {
                SnapshotPart::Entries(entries) => adopted.take(entries.into_vec())?,
                SnapshotPart::Ids(part) => {
                    let Some(left) = adopted.ids.checked_sub(part.len() as u64) else {
                        return damaged("it has more executed ids than those to which the state commits");
                    };
                    adopted.ids = left;
                    part.iter().for_each(|(minute, id)| ids.entry(*minute).or_default().push(*id));
                }
                SnapshotPart::Blocks(part) => {
                    for block in part.into_vec().into_iter().rev() {
                        if blocks.last().is_none_or(|above| above.parent != block.digest()) {
                            return damaged("its blocks do not hang together");
                        }
                        blocks.push(block);
                    }
                }
            }
            tell(done);
        }
        std::thread::scope(|scope| {
            // The index takes as long as all the rest.
            let index = std::thread::Builder::new().spawn_scoped(scope, || write_index(&database, &ids));
            let index = index.map_err(|error| disk_error(&unfinished, &error))?;
            adopted.finish(snapshot, &ids)?;
            index.join().map_err(|_| StorageError::defect("the thread that writes a snapshot's ids panicked"))?
        })?;
        let is_enough = blocks.last().is_some_and(|first| {
            let is_over = first.timestamp.saturating_add(BATCH_WINDOW_MILLISECONDS) <= snapshot.block.timestamp;
            is_over || first.height == Height::new(1)
        });
        if !is_enough {
            return damaged("some of its blocks of the last hour are missing");
        }
        let (mut writes, attestation) = (Writes::default(), &snapshot.attested.attestation);
        for block in &blocks {
            writes.put::<Blocks>(&database, &block.height, block)?;
            writes.put::<BlockHeights>(&database, &block.digest(), &block.height)?;
        }
        let head = Head {
            epoch: snapshot.block.epoch,
            view: snapshot.block.view,
            height: snapshot.block.height,
            block: attestation.block,
            timestamp: snapshot.block.timestamp,
            state_root: attestation.state_root,
            receipts_root: attestation.receipts_root,
        };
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

/// Enters executed ids in the index of transactions.
fn write_index(database: &Database, ids: &BTreeMap<u64, Vec<TransactionId>>) -> Result<(), StorageError> {
    let elsewhere = Transactions::encode_value(&ELSEWHERE);
    let mut left = ids.values().flatten().map(|id| id.0).peekable();
    while left.peek().is_some() {
        let mut some: Vec<Digest> = left.by_ref().take(FILE_IDS).collect();
        some.sort_unstable();
        // They are being checked meanwhile, and the library takes no key twice.
        some.dedup();
        let changes: Vec<Change<'_>> = some.iter().map(|id| (id.as_bytes().as_slice(), Some(&*elsewhere))).collect();
        database.add_file::<Transactions>(&changes)?;
    }
    Ok(())
}

/// A state while it is taken in.
struct Adopted<'a> {
    database: &'a Database,
    tree: TreeBuilder,
    /// Entries that are not written yet, and their bytes.
    waiting: Vec<StateEntry>,
    waiting_bytes: usize,
    /// What the state commits to of the executed ids, by minute.
    slots: BTreeMap<u64, Digest>,
    /// How many of these ids are still to come.
    ids: u64,
}

impl Adopted<'_> {
    fn take(&mut self, entries: Vec<StateEntry>) -> Result<(), StorageError> {
        for (key, value) in entries {
            self.tree.add(&key, &value);
            if let Ok(StateKey::TransactionIds(minute)) = crate::tables::decode::<StateKey>(&key)
                && let Ok(StateValue::TransactionIds(slot)) = crate::tables::decode::<StateValue>(&value)
            {
                self.slots.insert(minute, slot.digest);
                self.ids = slot.counts.iter().fold(self.ids, |sum, (_, count)| sum.saturating_add(*count));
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
            return Err(self.database.damaged("the snapshot: its state has a key twice"));
        }
        self.database.add_file::<State>(&changes)
    }

    /// Checks state and ids against what a quorum attested, and writes what is left of them.
    fn finish(mut self, snapshot: &Snapshot, ids: &BTreeMap<u64, Vec<TransactionId>>) -> Result<(), StorageError> {
        let database = self.database;
        self.write_waiting()?;
        if self.tree.finish().root() != snapshot.attested.attestation.state_root {
            return Err(database.damaged("the snapshot: its state has another root than the attested one"));
        }
        if !are_executed_ids(ids, &self.slots) {
            return Err(database.damaged("the snapshot: its executed ids are not those to which the state commits"));
        }
        for (minute, ids) in ids {
            let key = ExecutedIds::encode_key(&(*minute, snapshot.block.height));
            database.add_file::<ExecutedIds>(&[(&key, Some(&ExecutedIds::encode_value(ids)))])?;
        }
        Ok(())
    }
}

//! The one write batch of a block: header, receipts, transaction index, histories, state, executed ids, head.
//!
//! - the new state root is worked out before anything is written, beside the tree as it is; if the write fails
//!   the store is as it was, and the same commit can be tried again;
//! - the write survives the end of the process when `commit` returns, and a power cut after the next
//!   [`ChainStore::sync`]. What a power cut takes away is final blocks whose certificates, batches and votes are
//!   durable elsewhere (journal, batches, peers): executing them again gives the same effects.

use crate::chain::store::{ChainStore, Head, encode_head};
use crate::chain::used_keys::UsedKeys;
use crate::chain::write_buffer::TablesThread;
use crate::engine::database::{Durability, Writes};
use crate::engine::error::StorageError;
use crate::engine::metadata::{HEAD, Metadata};
use crate::engine::sorted_run::Run;
use crate::engine::table::Table;
use crate::readers;
use crate::state::tree::{Change, Kept};
use crate::tables::block_heights::BlockHeights;
use crate::tables::blocks::Blocks;
use crate::tables::executed_ids::{ExecutedIds, first_key_of, minute_of};
use crate::tables::finalizations::Finalizations;
use crate::tables::histories::Histories;
use crate::tables::receipts::{BlockReceipts, Receipts};
use crate::tables::roots::Roots;
use crate::tables::runs::Runs;
use crate::tables::state::State;
use crate::tables::transactions::Transactions;
use std::collections::BTreeMap;
use std::sync::Arc;
use syndic_ledger::{Effects, KeyGroup};
use syndic_types::block::Block;
use syndic_types::certificate::Certificate;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::numbers::Height;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// Waking the readers costs more than it saves for fewer changes.
const PARALLEL_CHANGES_MIN: usize = 256;

/// A final block that was executed.
#[derive(Debug, Clone, Copy)]
pub struct Commit<'a> {
    /// The block.
    pub block: &'a Block,
    /// Its own finalization, where it has one; the finalization of a descendant makes it final too.
    pub finalization: Option<&'a Certificate>,
    /// What it does.
    pub effects: &'a Effects,
}

/// A block was stored.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Committed {
    /// The root of the state after it.
    pub state_root: Digest,
}

impl ChainStore {
    /// Stores a block and all its effects at once.
    ///
    /// # Errors
    /// The disk fails; then nothing of the block is stored, and the same commit can be tried again.
    ///
    /// # Panics
    /// If the block does not follow the head, or the effects are not of its batches: a defect of the caller.
    pub fn commit(&self, commit: &Commit<'_>) -> Result<Committed, StorageError> {
        let mut writer = self.lock_writer();
        if writer.is_closed {
            return Err(StorageError::defect("a block was committed after the store was closed"));
        }
        let (block, effects) = (commit.block, commit.effects);
        let is_parallel = readers::has_spare_cores() && effects.changes.len() >= PARALLEL_CHANGES_MIN;
        let ids = ids_by_minute(effects);
        let (run, writes) = readers::join(
            is_parallel,
            || Arc::new(run_of(effects, block.height, &effects.changes, self.has_indexes())),
            || self.write_batch(commit, &ids),
        );
        // The run begins with the encoded changes, in the same order.
        let (in_tree, used_keys): (Vec<_>, Vec<_>) =
            effects.changes.iter().zip(run.as_put()).partition(|((key, _), _)| key.is_in_tree());
        let (update, positions) = {
            let published = self.read_published();
            assert_eq!(Some(block.height), published.head.height.next(), "blocks are committed in order of height");
            assert_eq!(block.parent, published.head.block, "a block is committed on its parent");
            let decoded = published.decoded();
            let known: Vec<_> = in_tree.iter().map(|((key, _), encoded)| (decoded.position(key), *encoded)).collect();
            drop(decoded);
            let changes = readers::map(is_parallel, &known, |(position, (encoded, value))| Change {
                key: position.unwrap_or_else(|| hash::hash(Context::StateKey, encoded)),
                value: value.map(Kept::of),
            });
            let positions: Vec<_> = changes.iter().map(|change| change.key).collect();
            (published.state.tree.update_in(&published.state.pages, changes)?, positions)
        };
        let head = Head::after(block, update.root(), effects.receipts_root);
        let mut writes = writes?;
        writes.put::<Roots>(&self.database, &head.height, &(head.state_root, head.receipts_root))?;
        writes.put::<Metadata>(&self.database, &HEAD, &encode_head(&head))?;
        writes.put_raw::<Runs>(&self.database, &Runs::encode_key(&block.height), run.bytes())?;
        let is_full = {
            let published = self.read_published();
            published.runs.bytes() / 2 >= self.runs_bytes || published.state.is_full()
        };
        let in_tables = writer.in_tables(is_full)?;
        if let Some(after) = in_tables.and_then(Height::next).filter(|_| !writer.keeps_runs) {
            writes.delete_range::<Runs>(&self.database, &[], &Runs::encode_key(&after))?;
        }
        self.database.write(writes, Durability::Process)?;
        let mut runs = self.read_published().runs.clone();
        if in_tables.is_some() {
            runs.forget();
        }
        runs.push(Arc::clone(&run));
        let mut published = self.write_published();
        if in_tables.is_some() {
            published.state.forget();
            published.recent_keys.forget();
        }
        used_keys.iter().for_each(|(_, (key, _))| published.recent_keys.insert(key));
        in_tree.iter().filter_map(|((key, _), _)| KeyGroup::of(key)).for_each(|group| published.groups.insert(group));
        let mut decoded = published.decoded();
        for (((key, value), _), position) in in_tree.into_iter().zip(positions) {
            decoded.set(key, position, value.as_ref());
        }
        drop(decoded);
        published.state.tree.install(update);
        let is_due = writer.tables.is_none() && (runs.are_enough(self.runs_bytes) || published.state.is_full());
        let leaving = is_due.then(|| {
            published.recent_keys.leave();
            (runs.leave(), published.state.leave())
        });
        published.head = head;
        published.runs = runs;
        for (minute, ids) in &ids {
            published.executed.insert(*minute, ids);
        }
        effects.expired_id_minutes.iter().for_each(|minute| published.executed.forget(*minute));
        drop(published);
        // Only now: a view of the last block must not find in the tables what this one changes.
        if let Some((runs, pages)) = leaving {
            writer.tables = TablesThread::start(&self.database, runs, pages, head);
        }
        drop(writer);
        Ok(Committed { state_root: head.state_root })
    }

    /// The writes that do not depend on the state root.
    fn write_batch(
        &self,
        commit: &Commit<'_>,
        ids: &BTreeMap<u64, Vec<TransactionId>>,
    ) -> Result<Writes, StorageError> {
        let (database, height, effects) = (&self.database, commit.block.height, commit.effects);
        let mut writes = Writes::default();
        writes.put::<Blocks>(database, &height, commit.block)?;
        writes.put::<BlockHeights>(database, &commit.block.digest(), &height)?;
        if let Some(finalization) = commit.finalization {
            writes.put::<Finalizations>(database, &height, finalization)?;
        }
        let receipts = BlockReceipts::new(&effects.receipts);
        let receipts = receipts.ok_or_else(|| StorageError::defect("the receipts of a block exceed 4 GiB"))?;
        writes.put::<Receipts>(database, &height, &receipts)?;
        for (minute, ids) in ids {
            writes.put::<ExecutedIds>(database, &(*minute, height), ids)?;
        }
        for minute in &effects.expired_id_minutes {
            let (from, to) = (first_key_of(*minute), first_key_of(minute.saturating_add(1)));
            writes.delete_range::<ExecutedIds>(database, &from, &to)?;
        }
        Ok(writes)
    }
}

/// What a block changes in the tables whose keys lie scattered.
pub(crate) fn run_of(
    effects: &Effects,
    height: Height,
    changes: &BTreeMap<StateKey, Option<StateValue>>,
    with_histories: bool,
) -> Run {
    let mut run = Run::with_capacity(changes.len() + effects.histories.len() + effects.entries.len());
    for (key, value) in changes {
        if key.is_in_tree() {
            run.encode::<State>(key, value.as_ref());
        } else {
            run.encode::<UsedKeys>(key, value.as_ref());
        }
    }
    for (account, positions) in effects.histories.iter().filter(|_| with_histories) {
        run.encode::<Histories>(&Histories::ordered(&(*account, height)), Some(positions));
    }
    for entry in &effects.entries {
        run.encode::<Transactions>(&entry.id, Some(&(height, entry.position, entry.batch, entry.place)));
    }
    run.sorted()
}

fn ids_by_minute(effects: &Effects) -> BTreeMap<u64, Vec<TransactionId>> {
    let mut minutes: BTreeMap<u64, Vec<TransactionId>> = BTreeMap::new();
    for entry in &effects.entries {
        minutes.entry(minute_of(entry.valid_until)).or_default().push(entry.id);
    }
    minutes
}

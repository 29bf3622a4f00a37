//! Backfill: history that is copied from a temporary chain reads like executed history, also after a restart.

use crate::fixture::*;
use std::path::Path;
use syndic_consensus::election;
use syndic_storage::{BatchStore, ChainStore, Extension};
use syndic_types::genesis::Genesis;
use syndic_types::numbers::{Epoch, Height, Timestamp};

const HOUR: u64 = 3_600_000;

/// Commits one block with a transfer for each hour, and stages those from a height on.
fn chain(directory: &Path, genesis: &Genesis, batches: &BatchStore, blocks: u64, staged_from: u64) -> ChainStore {
    let (store, _) = open(directory, genesis);
    for number in 1..=blocks {
        let time = CREATED.saturating_add(number * HOUR);
        let made = time.saturating_sub(1000);
        let batch = batch(genesis, vec![transfer(genesis, 1, 2, made, number)], made, number);
        batches.put_all(&[&batch]).unwrap();
        let executed = block_at(&store, genesis, &[&batch], time);
        if number >= staged_from {
            store.stage(Height::new(number), &executed.effects).unwrap();
        }
        store.commit(&executed.commit()).unwrap();
    }
    store
}

/// Nine blocks, pruned up to the sixth.
fn pruned(directory: &Path, genesis: &Genesis) -> (ChainStore, BatchStore) {
    let batches = BatchStore::open(directory, genesis.chain()).unwrap();
    let store = chain(directory, genesis, &batches, 9, u64::MAX);
    let mut next = election::genesis_terms(genesis).unwrap();
    (next.validators.epoch, next.after) = (Epoch::new(1), Height::new(6));
    store.save_epoch(&next).unwrap();
    store.prune(&batches, 2 * HOUR, || true).unwrap();
    assert_eq!(origin(&store), Some(6));
    (store, batches)
}

fn origin(store: &ChainStore) -> Option<u64> {
    store.origin().unwrap().map(|origin| origin.height.get())
}

fn history(store: &ChainStore) -> Vec<u64> {
    store.history_from(&account(2), Height::ZERO, 99).unwrap().iter().map(|(height, _)| height.get()).collect()
}

#[test]
fn history_grows_backwards_to_a_time_and_after_a_restart_to_the_genesis() {
    let (directory, genesis) = (tempfile::tempdir().unwrap(), genesis(10));
    let (store, batches) = pruned(directory.path(), &genesis);
    let replayed = chain(&directory.path().join("backfill"), &genesis, &batches, 6, 1);
    let from = CREATED.saturating_add(4 * HOUR);
    assert_eq!(store.extend_history(&replayed, &batches, from), Ok(Extension::Moved));
    assert_eq!(store.extend_history(&replayed, &batches, from), Ok(Extension::Complete));
    drop(store);

    let (store, _) = open(directory.path(), &genesis);
    assert_eq!((origin(&store), history(&store)), (Some(3), (4..=9).collect()));
    assert_eq!(store.extend_history(&replayed, &batches, Timestamp::ZERO), Ok(Extension::Moved));
    assert_eq!((origin(&store), history(&store)), (None, (1..=9).collect()));
    for height in (1..=6).map(Height::new) {
        assert_eq!(store.inspect_block(height), replayed.inspect_block(height));
        assert_eq!(store.finalization(height), replayed.finalization(height));
        let id = store.receipts(height).unwrap().unwrap()[0].transaction;
        assert_eq!(store.transaction_location(&id).unwrap().map(|location| location.height), Some(height));
    }
    store.inspect_tables(|_| {}).unwrap();
    store.inspect_notes().unwrap();
}

#[test]
fn nothing_is_added_without_its_indexes_or_its_batches() {
    let (directory, genesis) = (tempfile::tempdir().unwrap(), genesis(10));
    let (store, batches) = pruned(directory.path(), &genesis);
    let other_batches = BatchStore::open(&directory.path().join("other"), genesis.chain()).unwrap();
    for (name, batches_to, staged_from) in [("a", &other_batches, 1), ("b", &batches, 3)] {
        let replayed = chain(&directory.path().join(name), &genesis, batches_to, 6, staged_from);
        assert_eq!(store.extend_history(&replayed, &batches, Timestamp::ZERO), Ok(Extension::NotStaged));
        assert_eq!((origin(&store), history(&store)), (Some(6), (6..=9).collect()));
    }
}

#[test]
fn garbage_collection_that_skipped_missing_blocks_keeps_their_batches_once_they_are_added() {
    let (directory, genesis) = (tempfile::tempdir().unwrap(), genesis(10));
    let (store, batches) = pruned(directory.path(), &genesis);
    let replayed = chain(&directory.path().join("backfill"), &genesis, &batches, 6, 1);
    assert_eq!(batches.remove_abandoned(&store), Ok(Some(0)));
    assert_eq!(store.extend_history(&replayed, &batches, Timestamp::ZERO), Ok(Extension::Moved));
    while let Some(removed) = batches.remove_abandoned(&store).unwrap() {
        assert_eq!(removed, 0);
    }
}

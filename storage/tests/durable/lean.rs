//! A chain without indexes: what it still finds, what it discards, and that it never executes a transaction twice.

use crate::fixture::*;
use std::path::Path;
use syndic_storage::{BatchStore, ChainStore, verify_backup};
use syndic_types::batch::CheckedBatch;
use syndic_types::genesis::Genesis;
use syndic_types::numbers::Height;

const HOUR: u64 = 3_600_000;

fn open_lean(directory: &Path, genesis: &Genesis) -> ChainStore {
    ChainStore::switch_off_indexes(directory, genesis.chain()).unwrap();
    open(directory, genesis).0.with_runs_of(1)
}

/// Commits so many transfers, each valid for an hour.
fn pay(store: &ChainStore, genesis: &Genesis, count: u64) -> CheckedBatch {
    let (now, first) = (store.head().timestamp, store.head().height.get() << 32);
    let transfer = |number| {
        let mut content = unsigned_transfer(genesis.chain(), 1, 2, now, first + number);
        content.valid_until = now.saturating_add(HOUR);
        content
    };
    let batch = unsigned_batch_of(genesis.chain(), (0..count).map(transfer).collect(), now, first);
    store.commit(&next_block(store, genesis, &[&batch]).commit()).unwrap();
    batch
}

fn wait(store: &ChainStore, genesis: &Genesis, milliseconds: u64) {
    store.commit(&block_at(store, genesis, &[], store.head().timestamp.saturating_add(milliseconds)).commit()).unwrap();
}

/// Commits blocks until the earlier ones are in table files: at least every second commit waits for the last flush.
fn flush(store: &ChainStore, genesis: &Genesis) {
    (0..5).for_each(|_| drop(pay(store, genesis, 1)));
}

fn table_bytes(store: &ChainStore, name: &str) -> u64 {
    store.disk_usage().unwrap().tables.iter().find(|table| table.name == name).unwrap().bytes
}

#[test]
fn it_has_the_same_roots_and_finds_a_transaction_for_three_hours() {
    let (directory, genesis) = (tempfile::tempdir().unwrap(), genesis(10));
    let lean = open_lean(&directory.path().join("lean"), &genesis);
    let whole = open(&directory.path().join("whole"), &genesis).0;
    let [id, _] = [&lean, &whole].map(|store| pay(store, &genesis, 3).ids[0]);
    for (milliseconds, is_found) in [(3 * HOUR - 1, true), (1, false)] {
        for store in [&lean, &whole] {
            wait(store, &genesis, milliseconds);
        }
        assert_eq!(lean.head(), whole.head());
        assert_eq!(lean.transaction_location(&id).unwrap().is_some(), is_found);
        assert_eq!(lean.last_unindexed().unwrap().map(|block| block.height), (!is_found).then_some(Height::new(1)));
    }
    assert!(whole.transaction_location(&id).unwrap().is_some() && whole.last_unindexed().unwrap().is_none());
    assert!(lean.history(&account(2), None, 9).is_err() && lean.history_from(&account(2), Height::ZERO, 9).is_err());
    assert!(lean.positions(account(2), Height::new(1)).is_err());
}

#[test]
fn compaction_discards_old_ids_and_keeps_those_that_prevent_a_replay() {
    let (directory, genesis) = (tempfile::tempdir().unwrap(), genesis(10));
    let store = open_lean(directory.path(), &genesis);
    let batches = BatchStore::open(directory.path(), genesis.chain()).unwrap();
    pay(&store, &genesis, 2000);
    flush(&store, &genesis);
    assert!(table_bytes(&store, "transactions") > 2000 * 30);
    assert_eq!(table_bytes(&store, "histories"), 0);
    wait(&store, &genesis, 3 * HOUR);
    let recent = pay(&store, &genesis, 5);
    wait(&store, &genesis, HOUR / 2);
    // Twelve new files start a compaction.
    let mut sizes = (0..200).map(|_| {
        flush(&store, &genesis);
        table_bytes(&store, "transactions")
    });
    assert!(sizes.any(|bytes| bytes < 10_000), "{}", table_bytes(&store, "transactions"));
    let copy = directory.path().join("copy");
    store.back_up(&batches, &copy).unwrap();
    verify_backup(&copy, genesis.chain(), &copy, |_, _| {}).unwrap();
    drop(store);

    let store = open(directory.path(), &genesis).0;
    for store in [store, open(&copy, &genesis).0] {
        assert!(!store.has_indexes());
        assert_eq!(next_block(&store, &genesis, &[&recent]).effects.receipts, []);
        assert!(recent.ids.iter().all(|id| store.transaction_location(id).unwrap().is_some()));
    }
}

#[test]
fn a_chain_can_lose_its_indexes_between_two_starts() {
    let (directory, genesis) = (tempfile::tempdir().unwrap(), genesis(10));
    let before = pay(&open(directory.path(), &genesis).0, &genesis, 1);
    assert_eq!(ChainStore::lacks_indexes(directory.path()), Ok(false));
    let store = open_lean(directory.path(), &genesis);
    assert_eq!(ChainStore::lacks_indexes(directory.path()), Ok(true));
    assert_eq!(next_block(&store, &genesis, &[&before]).effects.receipts, []);
    assert!(store.history(&account(2), None, 9).is_err(), "the old entries are only a part of the history");
}

//! Inspection: a bit that was changed before it was written, so that every checksum is right, is found where it is.

use crate::fixture::*;
use std::path::Path;
use syndic_storage::{BatchStore, ChainStore};
use syndic_types::numbers::Height;

/// Changes a bit in the middle of a value, behind the store's back.
fn change(instance: &Path, table: &str, entry: usize) {
    let options = rocksdb::Options::default();
    let tables = rocksdb::DB::list_cf(&options, instance).unwrap();
    let database = rocksdb::DB::open_cf(&options, instance, &tables).unwrap();
    let family = database.cf_handle(table).unwrap();
    let found = database.iterator_cf(family, rocksdb::IteratorMode::Start).nth(entry);
    let (key, mut value) = found.unwrap().unwrap();
    let middle = value.len() / 2;
    value[middle] ^= 1;
    database.put_cf(family, key, value).unwrap();
}

#[test]
fn a_changed_block_receipt_or_state_is_named_and_the_others_are_whole() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let (store, _) = open(directory.path(), &genesis);
    run_blocks(&store, &genesis, 6);
    let bad = |store: &ChainStore| {
        let inspected = (0..=6u64).map(|height| (height, store.inspect_block(Height::new(height))));
        let bad = inspected.filter_map(|(height, found)| Some((height, found.err()?.to_string())));
        bad.collect::<Vec<(u64, String)>>()
    };
    assert_eq!(bad(&store), []);
    let found = store.inspect_block(Height::new(4)).unwrap().unwrap();
    assert_eq!((found.receipts, found.roots), (Some(5), store.roots(Height::new(4)).unwrap()));
    assert_eq!(store.inspect_block(Height::new(7)).unwrap(), None);
    assert!(store.inspect_tables(|_| {}).unwrap() > 50);
    store.close().unwrap();
    drop(store);

    let changed = |table: &str, entry: usize| {
        let copied = tempfile::tempdir().unwrap();
        copy(directory.path(), copied.path());
        change(&copied.path().join("chain"), table, entry);
        copied
    };
    for (table, entry, expected) in [("blocks", 3, "block 3"), ("receipts", 2, "block 2")] {
        let copied = changed(table, entry);
        let found = bad(&open(copied.path(), &genesis).0);
        assert_eq!(found.iter().map(|(height, _)| *height).collect::<Vec<_>>(), [entry as u64], "{found:?}");
        assert!(found[0].1.contains(expected) && found[0].1.contains("aside and restart the node"), "{found:?}");
    }
    let message = text(ChainStore::open(changed("state", 5).path(), &genesis));
    assert!(message.contains("an entry was changed or lost"), "{message}");
}

#[test]
fn a_changed_batch_is_named() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let store = BatchStore::open(directory.path(), genesis.chain()).unwrap();
    let batches: Vec<_> = (0..3u64)
        .map(|n| batch(&genesis, vec![transfer(&genesis, 1, 2, CREATED, n)], CREATED.saturating_add(n), n))
        .collect();
    store.put_all(&batches.iter().collect::<Vec<_>>()).unwrap();
    drop(store);
    change(&directory.path().join("batches"), "batch_bodies", 1);
    let store = BatchStore::open(directory.path(), genesis.chain()).unwrap();
    let message = text(store.get(&batches[1].digest));
    assert!(
        message.contains(&batches[1].digest.to_string()) && message.contains("aside and restart the node"),
        "{message}"
    );
    assert!(store.get(&batches[0].digest).unwrap().is_some() && store.get(&batches[2].digest).unwrap().is_some());
}

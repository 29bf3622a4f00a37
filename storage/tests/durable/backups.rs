//! Backups: what is copied while blocks are committed is one block's state, with the batches of all blocks up to it.

use crate::fixture::*;
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use syndic_storage::{BatchStore, ChainStart, ChainStore, Head, StorageError, verify_backup};
use syndic_types::genesis::Genesis;
use syndic_types::numbers::Height;

/// Stores a batch with a transfer and commits a block that lists it.
pub(crate) fn pay(store: &ChainStore, batches: &BatchStore, genesis: &Genesis, number: u64) {
    let made = store.head().timestamp;
    let transfers = vec![transfer(genesis, 1, 2, made.saturating_add(1000), number)];
    let listed = batch(genesis, transfers, made, number);
    batches.put_all(&[&listed]).unwrap();
    store.commit(&next_block(store, genesis, &[&listed]).commit()).unwrap();
}

/// Opens a copy; gives its last block.
fn check_whole(copy: &Path, genesis: &Genesis) -> Head {
    let files = || {
        let entries = ["chain", "batches"].into_iter().flat_map(|name| std::fs::read_dir(copy.join(name)).unwrap());
        let paths = entries.map(|entry| entry.unwrap().path());
        paths.map(|path| (std::fs::read(&path).unwrap(), path)).collect::<std::collections::BTreeSet<_>>()
    };
    let before = files();
    let verified = verify_backup(copy, genesis.chain(), copy, |_, _| {}).unwrap();
    assert!(files() == before, "verifying changed the backup");
    let (store, start) = open(copy, genesis);
    assert!(matches!(start, ChainStart::Resumed { .. }), "{start:?}");
    let (batches, is_new) = BatchStore::open_or_begin(copy, genesis.chain()).unwrap();
    assert!(!is_new);
    let head = store.head();
    assert_eq!((verified.head, verified.begins_after), (head, None));
    for height in 1..=head.height.get() {
        let block = store.block(Height::new(height)).unwrap().unwrap();
        assert_eq!(block.batches.len(), 1);
        assert!(block.batches.iter().all(|digest| batches.get(digest).unwrap().is_some()), "block {height}");
    }
    assert_eq!(store.block(head.height.next().unwrap()).unwrap(), None);
    // It goes on from there.
    run_blocks(&store, genesis, 2);
    head
}

#[test]
fn a_copy_made_under_load_is_whole_and_goes_on() {
    let [directory, copies] = [(); 2].map(|()| tempfile::tempdir().unwrap());
    let genesis = genesis(10);
    // Runs become table files all the time.
    let store = open(directory.path(), &genesis).0.with_runs_of(1);
    let batches = BatchStore::open(directory.path(), genesis.chain()).unwrap();
    let (place, done) = (|number: u64| copies.path().join(number.to_string()), AtomicBool::new(false));
    let copied: Vec<Result<Head, StorageError>> = std::thread::scope(|scope| {
        let pays = || {
            (0..).take_while(|_| !done.load(Ordering::Relaxed)).for_each(|n| pay(&store, &batches, &genesis, n));
        };
        let payer = scope.spawn(pays);
        let copy = |number: u64| {
            while store.head().height.get() < number * 20 && !payer.is_finished() {
                std::thread::yield_now();
            }
            store.back_up(&batches, &place(number))
        };
        let copied = (1..=4).map(copy).collect();
        done.store(true, Ordering::Relaxed);
        copied
    });
    for (number, head) in (1..).zip(copied) {
        let head = head.unwrap();
        assert!(head.height.get() >= number * 20);
        let mut names: Vec<_> =
            std::fs::read_dir(place(number)).unwrap().map(|entry| entry.unwrap().file_name()).collect();
        names.sort();
        assert_eq!(names, ["batches", "chain"]);
        assert_eq!(check_whole(&place(number), &genesis), head);
    }
}

#[test]
fn a_copy_keeps_what_its_chain_forgets_later_and_is_never_put_in_the_place_of_another() {
    let [directory, copies] = [(); 2].map(|()| tempfile::tempdir().unwrap());
    let genesis = genesis(10);
    let (store, _) = open(directory.path(), &genesis);
    let batches = BatchStore::open(directory.path(), genesis.chain()).unwrap();
    (0..5).for_each(|number| pay(&store, &batches, &genesis, number));
    let copy = copies.path().join("copy");
    let head = store.back_up(&batches, &copy).unwrap();
    assert!(matches!(store.back_up(&batches, &copy), Err(StorageError::Disk { .. } | StorageError::Defect { .. })));
    // That was no fault of the disk: the chain goes on.
    (5..9).for_each(|number| pay(&store, &batches, &genesis, number));
    store.close().unwrap();
    drop((store, batches));
    std::fs::remove_dir_all(directory.path().join("chain")).unwrap();
    std::fs::remove_dir_all(directory.path().join("batches")).unwrap();
    assert_eq!(check_whole(&copy, &genesis), head);
}

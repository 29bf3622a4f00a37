//! Pruning: what is old goes, what is left reads as before, and an interrupted attempt is finished by the next one.

use crate::fixture::*;
use syndic_consensus::election;
use syndic_storage::{BatchStore, ChainStore, Pruned};
use syndic_types::genesis::Genesis;
use syndic_types::numbers::{Epoch, Height};
use syndic_types::validator_set::ValidatorSetContent;

const HOUR: u64 = 3_600_000;

/// Notes that the first epoch ended with the block of a height.
fn end_epoch(store: &ChainStore, genesis: &Genesis, height: u64) {
    let mut next = election::genesis_terms(genesis).unwrap();
    next.validators = ValidatorSetContent { epoch: Epoch::new(1), ..next.validators };
    next.after = Height::new(height);
    store.save_epoch(&next).unwrap();
}

/// Six blocks, one an hour, each with a batch of a transfer; the first epoch ended with the third.
#[test]
fn a_pruned_chain_begins_at_the_end_of_an_epoch_and_goes_on() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let (store, _) = open(directory.path(), &genesis);
    let batches = BatchStore::open(directory.path(), genesis.chain()).unwrap();
    let mut listed = Vec::new();
    for number in 1..=6 {
        let time = CREATED.saturating_add(number * HOUR);
        let made = time.saturating_sub(1000);
        let batch = batch(&genesis, vec![transfer(&genesis, 1, 2, made, number)], made, number);
        batches.put_all(&[&batch]).unwrap();
        let executed = block_at(&store, &genesis, &[&batch], time);
        store.commit(&executed.commit()).unwrap();
        listed.push((batch.digest, batch.ids[0]));
    }
    end_epoch(&store, &genesis, 3);
    let (head, root) = (store.head(), store.head().state_root);

    // Whatever the machine's clock says now.
    assert_eq!(store.prune(&batches, 3 * HOUR, || true).unwrap(), None, "the end is no older");
    // It is stopped at once, and finished later.
    store.prune(&batches, 2 * HOUR, || false).unwrap();
    let begins = || store.origin().unwrap().map(|origin| origin.height);
    assert_eq!(begins(), Some(Height::new(3)));
    store.prune(&batches, 2 * HOUR, || true).unwrap();
    assert_eq!(store.prune(&batches, 2 * HOUR, || true).unwrap(), None::<Pruned>);

    let there = |height: u64| store.block(Height::new(height)).unwrap().is_some();
    assert_eq!((0..=6).filter(|height| there(*height)).collect::<Vec<_>>(), [0, 3, 4, 5, 6]);
    let known = |place: usize| store.transaction_location(&listed[place].1).unwrap().is_some();
    assert_eq!((0..6).filter(|place| known(*place)).collect::<Vec<_>>(), [2, 3, 4, 5]);
    let history = store.history(&account(2), None, 9).unwrap();
    assert_eq!(history.iter().map(|(height, _)| height.get()).collect::<Vec<_>>(), [6, 5, 4, 3]);
    let held = |place: usize| batches.contains(&listed[place].0).unwrap();
    assert_eq!((0..6).filter(|place| held(*place)).collect::<Vec<_>>(), [2, 3, 4, 5]);
    // What is left was listed, though the first blocks are gone.
    while batches.remove_abandoned(&store).unwrap().is_some() {}
    assert!((2..6).all(held));

    assert_eq!(store.head(), head);
    drop(store);
    let (store, _) = open(directory.path(), &genesis);
    assert_eq!(store.head().state_root, root);
    run_blocks(&store, &genesis, 2);
    assert_eq!(store.head().height.get(), 8);
}

/// As where a snapshot replaced a chain, which is kept with its batches.
#[test]
fn no_batch_is_called_abandoned_that_a_block_before_the_first_may_have_listed() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let (store, _) = open(directory.path(), &genesis);
    let batches = BatchStore::open(directory.path(), genesis.chain()).unwrap();
    for number in 1..=8 {
        store.commit(&block_at(&store, &genesis, &[], CREATED.saturating_add(number * HOUR)).commit()).unwrap();
    }
    end_epoch(&store, &genesis, 3);
    store.prune(&batches, 2 * HOUR, || true).unwrap();
    let made =
        [HOUR, 3 * HOUR, 3 * HOUR + 1].map(|after| batch(&genesis, vec![], CREATED.saturating_add(after), after));
    batches.put_all(&made.each_ref()).unwrap();
    while batches.remove_abandoned(&store).unwrap().is_some() {}
    assert_eq!(made.map(|batch| batches.contains(&batch.digest).unwrap()), [true, true, false]);
}

#[test]
fn old_histories_are_hidden_at_once_and_discarded_by_compaction_unless_they_are_copied_back() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let store = open(directory.path(), &genesis).0.with_runs_of(1);
    let batches = BatchStore::open(directory.path(), genesis.chain()).unwrap();
    run_blocks(&store, &genesis, 6);
    end_epoch(&store, &genesis, 5);
    let stored = || store.index_page((Height::ZERO, Height::new(4)), None).unwrap();
    let old = stored();
    store.prune(&batches, 0, || true).unwrap().unwrap();
    assert_eq!(stored().entries, old.entries);
    let newest_first = store.history(&account(1), None, 99).unwrap();
    assert_eq!(newest_first.iter().map(|(height, _)| height.get()).collect::<Vec<_>>(), [6, 5]);
    assert!(store.history_from(&account(1), Height::ZERO, 99).unwrap().iter().eq(newest_first.iter().rev()));
    assert_eq!(store.history(&account(1), Some(Height::new(3)), 99).unwrap(), []);

    let blocks =
        (0..2000).take_while(|_| !stored().entries.is_empty()).map(|_| run_blocks(&store, &genesis, 1)).count();
    assert!(
        stored().entries.is_empty() && store.history(&account(1), Some(Height::new(7)), 99).unwrap() == newest_first
    );
    store.add_index_page(&old).unwrap();
    run_blocks(&store, &genesis, 4 * blocks as u64);
    assert_eq!(stored().entries, old.entries);
}

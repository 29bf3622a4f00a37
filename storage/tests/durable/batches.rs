//! The batches.

use crate::fixture::*;
use std::path::Path;
use syndic_storage::{BatchStore, StorageError};
use syndic_types::batch::STEP_BYTES;
use syndic_types::instruction::{Instruction, PaymentId, Share, SplitPart};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::transaction::Transaction;

#[test]
fn a_batch_comes_back_as_it_went_in_also_after_a_kill() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let store = BatchStore::open(directory.path(), genesis.chain()).unwrap();
    let batches: Vec<_> = (0..4u64)
        .map(|n| batch(&genesis, vec![transfer(&genesis, 1, 2, CREATED, n)], CREATED.saturating_add(n), n))
        .collect();
    store.put_all(&batches.iter().collect::<Vec<_>>()).unwrap();
    let copied = tempfile::tempdir().unwrap();
    copy(directory.path(), copied.path());
    let store = BatchStore::open(copied.path(), genesis.chain()).unwrap();
    for batch in &batches {
        let found = store.get(&batch.digest).unwrap().unwrap();
        assert_eq!(*found, **batch);
        let info = store.info(&batch.digest).unwrap().unwrap();
        assert_eq!((info.created, info.bytes as usize), (batch.batch.content.created, batch.bytes));
        assert!(store.contains(&batch.digest).unwrap());
    }
    assert_eq!(store.get(&syndic_types::hash::Digest::ZERO).unwrap(), None);
    let recent = store.recent(CREATED.saturating_add(2)).unwrap();
    assert_eq!(recent.iter().map(|(digest, _)| *digest).collect::<Vec<_>>(), [batches[2].digest, batches[3].digest]);
}

/// After a restart a node judges blocks as the others do.
#[test]
fn a_batch_is_remembered_with_what_its_steps_count_for() {
    let (directory, genesis) = (tempfile::tempdir().unwrap(), genesis(10));
    let store = BatchStore::open(directory.path(), genesis.chain()).unwrap();
    let content = transfer(&genesis, 1, 2, CREATED, 0).content;
    let parts = vec![SplitPart { to: account(2), share: Share::Exact(Amount::new(1)) }; 64].try_into().unwrap();
    let split = Instruction::Split { from: account(1), asset: asset(), amount: Amount::new(64), parts };
    let returned = Instruction::OfferReturn { offer: PaymentId { transaction: content.id(), instruction: 0 } };
    let instructions = vec![content.instructions[0].clone(), split, returned].try_into().unwrap();
    let batch = batch(&genesis, vec![Transaction { instructions, ..content }.sign(&[key(1)])], CREATED, 0);
    store.put_all(&[&batch]).unwrap();
    assert_eq!(store.info(&batch.digest).unwrap().unwrap().bytes, (1 + 64 + 8) * STEP_BYTES as u64);
}

/// Of three groups the log is cut at every byte of the last, and bits of the second are flipped.
#[test]
fn confirmed_batches_outlive_a_torn_last_group_and_damage_behind_them() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let store = BatchStore::open(directory.path(), genesis.chain()).unwrap();
    let made: Vec<_> = (0..4u64).map(|n| batch(&genesis, vec![], CREATED.saturating_add(n), n)).collect();
    let log = logs(&directory.path().join("batches")).pop().unwrap();
    let put = |batches: &[usize]| {
        store.put_all(&batches.iter().map(|place| &made[*place]).collect::<Vec<_>>()).unwrap();
        std::fs::read(&log).unwrap()
    };
    let (first, second, whole) = (put(&[0, 1]), put(&[2]), put(&[3]));
    let name = Path::new("batches").join(log.file_name().unwrap());
    // What is there after a start with such a log, and what the start warns of.
    let start = |content: &[u8]| {
        let copied = tempfile::tempdir().unwrap();
        copy(directory.path(), copied.path());
        std::fs::write(copied.path().join(&name), content).unwrap();
        let mut found = Vec::new();
        let said = warnings(|| {
            let store = BatchStore::open(copied.path(), genesis.chain()).unwrap();
            found = store.recent(Timestamp::ZERO).unwrap().into_iter().map(|(digest, _)| digest).collect();
            for (digest, batch) in found.iter().zip(&made) {
                assert_eq!(*store.get(digest).unwrap().unwrap(), **batch);
            }
            // It goes on.
            store.put_all(&[&made[3]]).unwrap();
        });
        (found, said)
    };
    let digests: Vec<_> = made.iter().map(|batch| batch.digest).collect();
    assert_eq!(start(&whole), (digests.clone(), Vec::new()));
    for cut in second.len()..whole.len() {
        assert_eq!(start(&whole[..cut]), (digests[..3].to_vec(), Vec::new()), "cut at {cut}");
    }
    for place in (first.len()..second.len()).step_by(11) {
        let mut flipped = whole.clone();
        flipped[place] ^= 1 << (place % 8);
        let (found, said) = start(&flipped);
        assert_eq!((&found[..], said.len()), (&digests[..2], 1), "{place}: {said:?}");
        assert!(
            said[0].contains(name.to_str().unwrap()) && said[0].contains("will fetch those that a block lists"),
            "{said:?}"
        );
    }
}

#[test]
fn what_no_block_listed_in_its_hour_is_removed_and_what_one_did_stays() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let (chain, _) = open(directory.path(), &genesis);
    let store = BatchStore::open(directory.path(), genesis.chain()).unwrap();
    let hour = 3_600_000;
    // One listed at once, one at the end of its hour, one never; and one never that is younger.
    let made = [0, 1, 2, hour + 3];
    let batches: Vec<_> =
        (0u64..).zip(made).map(|(n, after)| batch(&genesis, vec![], CREATED.saturating_add(after), n)).collect();
    store.put_all(&batches.iter().collect::<Vec<_>>()).unwrap();
    let left = || store.recent(Timestamp::ZERO).unwrap().into_iter().map(|(digest, _)| digest).collect::<Vec<_>>();
    let advance = |listed: &[&syndic_types::batch::CheckedBatch], after: u64| {
        let executed = block_at(&chain, &genesis, listed, CREATED.saturating_add(after));
        chain.commit(&executed.commit()).unwrap();
    };
    assert_eq!(store.remove_abandoned(&chain).unwrap(), None);
    advance(&[&batches[0]], 1000);
    advance(&[&batches[1]], hour);
    advance(&[], 2 * hour - 1);
    assert_eq!(store.remove_abandoned(&chain).unwrap(), None, "a block could still list some of that hour");
    advance(&[], 2 * hour);
    assert_eq!(store.remove_abandoned(&chain).unwrap(), Some(1));
    assert_eq!(left(), [batches[0].digest, batches[1].digest, batches[3].digest]);
    assert_eq!(store.get(&batches[2].digest).unwrap(), None);
    assert_eq!(store.remove_abandoned(&chain).unwrap(), None, "an hour is looked at once");
    drop(store);
    let store = BatchStore::open(directory.path(), genesis.chain()).unwrap();
    let executed = block_at(&chain, &genesis, &[], CREATED.saturating_add(3 * hour));
    chain.commit(&executed.commit()).unwrap();
    assert_eq!(store.remove_abandoned(&chain).unwrap(), Some(1));
    assert_eq!(store.remove_abandoned(&chain).unwrap(), None);
    assert!(store.contains(&batches[1].digest).unwrap() && !store.contains(&batches[3].digest).unwrap());
}

#[test]
fn batches_of_another_chain_are_refused() {
    let directory = tempfile::tempdir().unwrap();
    drop(BatchStore::open(directory.path(), genesis(10).chain()).unwrap());
    let error = BatchStore::open(directory.path(), genesis(11).chain()).err();
    assert!(matches!(error, Some(StorageError::WrongChain { .. })), "{error:?}");
}

#[test]
fn batches_dated_far_ahead_of_clock_and_chain_are_removed() {
    const DAY: u64 = 24 * 60 * 60 * 1000;
    let (directory, genesis) = (tempfile::tempdir().unwrap(), genesis(10));
    let store = BatchStore::open(directory.path(), genesis.chain()).unwrap();
    let dates = [CREATED.saturating_add(DAY - 1), CREATED.saturating_add(2 * DAY), Timestamp::MAX];
    let batches = dates.map(|date| batch(&genesis, Vec::new(), date, 0));
    store.put_all(&batches.each_ref()).unwrap();
    let held = || batches.each_ref().map(|batch| store.contains(&batch.digest).unwrap());
    // A clock that is behind the chain removes nothing that a block may list.
    store.remove_postdated(Timestamp::ZERO, dates[1]).unwrap();
    assert_eq!(held(), [true, true, false]);
    store.remove_postdated(CREATED, CREATED).unwrap();
    assert_eq!(held(), [true, false, false]);
}

//! The chain: commits, reads, restarts, damage.

use crate::fixture::*;
use std::collections::BTreeMap;
use syndic_ledger::{StateRead, audit};
use syndic_storage::{ChainStart, ChainStore, StatePrefix, StorageError};
use syndic_types::account::AccountId;
use syndic_types::block::Block;
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::proof::value_digest;
use syndic_types::receipt_tree::receipts_root;
use syndic_types::state::{StateKey, StateValue};

fn balance(store: &ChainStore, number: u64) -> u64 {
    match store.state(&StateKey::Holding(account(number), asset())).unwrap() {
        Some(StateValue::Holding(holding)) => holding.available.get(),
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_block_is_readable_in_every_way_once_it_is_committed() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let (store, start) = open(directory.path(), &genesis);
    assert!(matches!(start, ChainStart::Created { entries: 28, .. }), "{start:?}");
    let now = store.head().timestamp.saturating_add(1000);
    let transfers: Vec<_> = (0..5).map(|n| transfer(&genesis, 1, 2, now, n)).collect();
    let first = transfers[0].content.clone();
    let batch = batch(&genesis, transfers, CREATED, 0);
    let executed = next_block(&store, &genesis, &[&batch]);
    assert!(!store.is_executed(&first.id(), first.valid_until).unwrap());
    let committed = store.commit(&executed.commit()).unwrap();

    let height = Height::new(1);
    let head = store.head();
    assert_eq!((head.height, head.state_root, head.block), (height, committed.state_root, executed.block.digest()));
    assert_eq!((balance(&store, 1), balance(&store, 2)), (999_995, 1_000_005));
    assert_eq!(store.block(height).unwrap().as_ref(), Some(&executed.block));
    assert_eq!(store.block_by_digest(&head.block).unwrap().as_ref(), Some(&executed.block));
    assert_eq!(store.finalization(height).unwrap(), Some(executed.finalization.clone().into_inner()));
    let receipts = store.receipts(height).unwrap().unwrap();
    assert_eq!(receipts, executed.effects.receipts);
    for (position, receipt) in (0u32..).zip(&receipts) {
        assert_eq!(store.receipt(height, position).unwrap().as_ref(), Some(receipt));
        let path = store.receipt_path(height, position).unwrap().unwrap();
        assert_eq!(path.root(receipt.leaf()), Some(head.receipts_root));
        let place = store.transaction_location(&receipt.transaction).unwrap().unwrap();
        assert_eq!((place.height, place.position, place.batch), (height, position, batch.digest));
    }
    assert_eq!(store.receipt(height, 5).unwrap(), None);
    assert!(store.is_executed(&first.id(), first.valid_until).unwrap());
    let positions: Vec<u32> =
        store.history(&account(2), None, 9).unwrap().into_iter().map(|(_, place)| place).collect();
    assert_eq!(positions, [4, 3, 2, 1, 0]);
    assert_eq!(store.history(&account(2), Some(height), 9).unwrap(), []);
    assert_eq!(store.history(&account(3), None, 9).unwrap(), []);
    assert_eq!(store.ordered_batches().unwrap(), [(batch.digest, executed.block.timestamp.saturating_add(3_600_000))]);
}

#[test]
fn every_restart_finds_the_same_chain_whether_it_was_closed_or_killed() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let (store, _) = open(directory.path(), &genesis);
    run_blocks(&store, &genesis, 7);
    let (head, third) = (store.head(), balance(&store, 3));
    drop(store);
    for is_closed in [false, true, false] {
        let (store, start) = open(directory.path(), &genesis);
        let ChainStart::Resumed { head: found, entries, .. } = start else { panic!("{start:?}") };
        assert_eq!((found, balance(&store, 3)), (head, third));
        assert!(entries >= 27);
        let ids = store.receipts(head.height).unwrap().unwrap();
        let until = head.timestamp.saturating_add(120_000);
        assert!(ids.iter().all(|receipt| store.is_executed(&receipt.transaction, until).unwrap()));
        if is_closed {
            store.close().unwrap();
        }
        drop(store);
        let (store, start) = open(directory.path(), &genesis);
        let ChainStart::Resumed { clean, .. } = start else { panic!("{start:?}") };
        assert_eq!(clean, is_closed);
        drop(store);
    }
    let (store, _) = open(directory.path(), &genesis);
    run_blocks(&store, &genesis, 2);
    assert_eq!(store.head().height, Height::new(9));
}

/// So many transfers that what blocks change becomes table files again and again; each start finds some changes in both.
#[test]
fn what_became_table_files_reads_as_before() {
    const ACCOUNTS: u64 = 3000;
    const TRANSFERS: u64 = 2000;
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(ACCOUNTS);
    let (mut histories, mut ids) = (BTreeMap::<AccountId, Vec<(Height, u32)>>::new(), Vec::new());
    for start in 0..4 {
        let (store, _) = open(directory.path(), &genesis);
        for number in start * 20..(start + 1) * 20 {
            let numbers = number * TRANSFERS..(number + 1) * TRANSFERS;
            let batch = unsigned_batch(genesis.chain(), ACCOUNTS, numbers, store.head().timestamp);
            let executed = next_block(&store, &genesis, &[&batch]);
            store.commit(&executed.commit()).unwrap();
            for (account, positions) in &executed.effects.histories {
                let places = positions.iter().map(|position| (executed.block.height, *position));
                histories.entry(*account).or_default().extend(places);
            }
            ids.push((batch.ids[7], executed.block.height));
        }
        for (account, places) in &histories {
            let newest_first: Vec<_> = places.iter().rev().copied().collect();
            assert_eq!(store.history(account, None, usize::MAX).unwrap(), newest_first, "{account}");
        }
        for (id, height) in &ids {
            assert_eq!(store.transaction_location(id).unwrap().map(|place| place.height), Some(*height));
        }
        let report = audit(store.snapshot().unwrap().scan(StatePrefix::All, None).unwrap().map(Result::unwrap));
        assert_eq!(
            (report.violations.len(), report.accounts, report.assets[0].held),
            (0, ACCOUNTS, u128::from(ACCOUNTS) * 1_000_000)
        );
        let tables = store.disk_usage().unwrap().tables;
        let histories = tables.iter().find(|table| table.name == "histories").unwrap();
        assert!(start < 3 || histories.bytes > 0, "no table file was made yet: this test needs more transfers");
    }
}

/// Cuts the log at many places: what is left is always one block's state, whole, and the chain goes on from it.
#[test]
fn a_power_cut_at_many_places_of_the_log_leaves_a_whole_block() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let (store, _) = open(directory.path(), &genesis);
    let mut roots = vec![store.head().state_root];
    for _ in 0..4 {
        run_blocks(&store, &genesis, 1);
        roots.push(store.head().state_root);
    }
    let log = logs(&directory.path().join("chain")).pop().unwrap();
    let bytes = std::fs::read(&log).unwrap();
    let name = log.file_name().unwrap();
    let mut heights = std::collections::BTreeSet::new();
    let genesis_bytes = bytes.len() / 2;
    for cut in (genesis_bytes..bytes.len()).step_by(211) {
        let copied = tempfile::tempdir().unwrap();
        copy(directory.path(), copied.path());
        std::fs::write(copied.path().join("chain").join(name), &bytes[..cut]).unwrap();
        let (store, start) = open(copied.path(), &genesis);
        let height = store.head().height;
        assert_eq!(store.head().state_root, roots[height.get() as usize], "cut at {cut}");
        assert_eq!(store.receipts(height).unwrap().is_some(), store.block(height).unwrap().is_some());
        assert_eq!(store.block(height.next().unwrap()).unwrap(), None, "cut at {cut}: {start:?}");
        heights.insert(height);
        run_blocks(&store, &genesis, 1);
        assert_eq!(Some(&store.head().state_root), roots.get(height.get() as usize + 1), "executing again differs");
    }
    assert!(heights.len() >= 2, "{heights:?}");
}

/// The library rolls back in silence.
#[test]
fn damage_in_the_middle_of_the_log_is_said_with_its_place_and_what_it_costs() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let (store, _) = open(directory.path(), &genesis);
    let log = logs(&directory.path().join("chain")).pop().unwrap();
    let mut ends = Vec::new();
    for _ in 0..4 {
        run_blocks(&store, &genesis, 1);
        ends.push(std::fs::metadata(&log).unwrap().len() as usize);
    }
    let start = |damage: &dyn Fn(&mut Vec<u8>)| {
        let copied = tempfile::tempdir().unwrap();
        copy(directory.path(), copied.path());
        let path = copied.path().join("chain").join(log.file_name().unwrap());
        let mut bytes = std::fs::read(&path).unwrap();
        damage(&mut bytes);
        std::fs::write(&path, bytes).unwrap();
        let mut height = Height::ZERO;
        let said = warnings(|| height = open(copied.path(), &genesis).0.head().height);
        assert_eq!(warnings(|| drop(open(copied.path(), &genesis))), Vec::<String>::new(), "it is said once");
        (height.get(), said, path.display().to_string())
    };
    assert_eq!(start(&|_| {}).1, Vec::<String>::new());
    let (height, said, _) = start(&|log| log.truncate(ends[2] + 100));
    assert_eq!((height, said), (3, Vec::new()), "after a power cut the end is torn");
    let (height, said, path) = start(&|log| log[ends[1] + 20] ^= 1);
    assert_eq!((height, said.len()), (2, 1), "{said:?}");
    for words in [&*path, "the record at byte", "fetch and re-execute them"] {
        assert!(said[0].contains(words), "{said:?}");
    }
}

/// The state after the last block that is left is nowhere any more.
#[test]
fn damage_in_the_log_before_a_newer_table_file_ends_the_start_and_is_named() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let store = open(directory.path(), &genesis).0.with_runs_of(1);
    // Each payer pays once: what the last ones have left is in no run of the first blocks.
    let pay = |payers: std::ops::Range<u64>| {
        for payer in payers {
            let now = store.head().timestamp;
            let batch = batch(&genesis, vec![transfer(&genesis, payer, 10, now, payer)], now, payer);
            store.commit(&next_block(&store, &genesis, &[&batch]).commit()).unwrap();
        }
    };
    pay(1..5);
    let log = logs(&directory.path().join("chain")).pop().unwrap();
    let end = std::fs::metadata(&log).unwrap().len() as usize;
    pay(5..10);
    // Waits until the last table file is in place.
    drop(store);
    let mut bytes = std::fs::read(&log).unwrap();
    bytes[end + 20] ^= 1;
    std::fs::write(&log, bytes).unwrap();
    let start = || text(ChainStore::open(directory.path(), &genesis));
    let (said, path) = (start(), log.display().to_string());
    for words in [&*path, "the record at byte", "recorded for block 4", "aside and restart the node"] {
        assert!(said.contains(words), "{words}: {said}");
    }
    // By now the log is gone.
    let said = start();
    assert!(said.contains("damaged: ") && said.contains("aside and restart the node"), "{said}");
}

#[test]
fn proofs_of_presence_and_absence_lead_to_the_root_of_the_head() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let (store, _) = open(directory.path(), &genesis);
    run_blocks(&store, &genesis, 3);
    let check = |key: StateKey, is_present: bool| {
        let (head, proof) = store.prove(&key).unwrap();
        assert_eq!(head, store.head());
        assert_eq!(proof.root(), Ok(head.state_root));
        let value = store.state(&key).unwrap();
        assert_eq!(value.is_some(), is_present);
        assert_eq!(proof.decoded_value().unwrap().as_ref().map(value_digest), value.as_ref().map(value_digest));
    };
    (1..=10).for_each(|number| check(StateKey::Holding(account(number), asset()), true));
    (11..40).for_each(|number| check(StateKey::Account(account(number)), false));
    check(StateKey::Chain, true);
    check(StateKey::Parameters, true);
}

#[test]
fn a_snapshot_keeps_its_block_while_others_are_committed() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let (store, _) = open(directory.path(), &genesis);
    let snapshot = store.snapshot().unwrap();
    run_blocks(&store, &genesis, 3);
    assert_eq!(snapshot.head().height, Height::ZERO);
    let holding =
        |value: &StateValue| matches!(value, StateValue::Holding(holding) if holding.available.get() == 1_000_000);
    let all: Vec<_> = snapshot.scan(StatePrefix::Holdings, None).unwrap().map(Result::unwrap).collect();
    assert_eq!(all.iter().filter(|(_, value)| holding(value)).count(), 10);
    for (place, (key, _)) in all.iter().enumerate() {
        let rest = snapshot.scan(StatePrefix::Holdings, Some(key)).unwrap().count();
        assert_eq!(rest, 9 - place, "a page begins behind the last key");
    }
    assert_eq!(snapshot.scan(StatePrefix::HoldingsOf(account(4)), None).unwrap().count(), 1);
    assert_eq!(snapshot.scan(StatePrefix::Accounts, None).unwrap().count(), 10);
    let report = audit(store.snapshot().unwrap().scan(StatePrefix::All, None).unwrap().map(Result::unwrap));
    assert_eq!((report.violations.len(), report.accounts, report.assets[0].held), (0, 10, 10_000_000));
}

#[test]
fn readers_never_see_half_a_block() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let (store, _) = open(directory.path(), &genesis);
    let done = std::sync::atomic::AtomicBool::new(false);
    std::thread::scope(|scope| {
        let reader = || {
            let mut reads = 0u64;
            while !done.load(std::sync::atomic::Ordering::Relaxed) {
                let total: u64 = store.with_state(|view| {
                    let holding = |number| view.get(&StateKey::Holding(account(number), asset())).unwrap();
                    (1..=10)
                        .map(holding)
                        .map(|value| match value {
                            Some(StateValue::Holding(holding)) => holding.available.get(),
                            other => panic!("{other:?}"),
                        })
                        .sum()
                });
                assert_eq!(total, 10_000_000);
                let (head, proof) = store.prove(&StateKey::Chain).unwrap();
                assert_eq!(proof.root(), Ok(head.state_root));
                reads += 1;
            }
            reads
        };
        let readers = [scope.spawn(reader), scope.spawn(reader)];
        run_blocks(&store, &genesis, 60);
        done.store(true, std::sync::atomic::Ordering::Relaxed);
        assert!(readers.into_iter().all(|reader| reader.join().unwrap() > 10));
    });
}

#[test]
fn final_blocks_end_with_one_that_has_a_finalization_or_else_attestations() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let (store, _) = open(directory.path(), &genesis);
    for height in 1..=6u64 {
        let executed = next_block(&store, &genesis, &[]);
        let mut commit = executed.commit();
        commit.finalization = commit.finalization.filter(|_| height == 2 || height == 5);
        store.commit(&commit).unwrap();
    }
    let check = |after: u64, limit: usize, expected: &[u64]| {
        let (blocks, finality) = store.final_blocks_after(Height::new(after), limit).unwrap();
        assert_eq!(blocks.iter().map(|block| block.height.get()).collect::<Vec<_>>(), expected);
        assert_eq!(finality.and_then(|found| found.block()), blocks.last().map(Block::digest));
    };
    check(0, 9, &[1, 2, 3, 4, 5]);
    check(0, 4, &[1, 2]);
    check(3, 2, &[4, 5]);
    check(2, 2, &[]);
    check(5, 9, &[]);
    for height in [3, 7].map(Height::new) {
        let mut certificate = attested(&set(&genesis), height, store.head().state_root).into_inner();
        certificate.attestation.block = store.block(height).unwrap().map_or(store.head().block, |block| block.digest());
        store.save_attested(&certificate).unwrap();
    }
    check(2, 2, &[3]);
    check(5, 9, &[]);
}

#[test]
fn ids_are_forgotten_with_their_minute_and_not_before() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let (store, _) = open(directory.path(), &genesis);
    run_blocks(&store, &genesis, 1);
    let id = store.receipt(Height::new(1), 0).unwrap().unwrap().transaction;
    let until = store.head().timestamp.saturating_add(120_000);
    run_blocks(&store, &genesis, 110);
    assert!(store.is_executed(&id, until).unwrap());
    run_blocks(&store, &genesis, 80);
    assert!(!store.is_executed(&id, until).unwrap());
    drop(store);
    let (store, _) = open(directory.path(), &genesis);
    assert!(!store.is_executed(&id, until).unwrap());
    assert!(store.transaction_location(&id).unwrap().is_some());
}

#[test]
fn attestations_are_found_by_height_and_bound_what_is_durable() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let (store, _) = open(directory.path(), &genesis);
    assert_eq!(store.newest_attested().unwrap(), None);
    run_blocks(&store, &genesis, 4);
    for height in [3, 1, 2] {
        let found = attested(&set(&genesis), Height::new(height), store.head().state_root);
        store.save_attested(&found).unwrap();
    }
    assert_eq!(store.newest_attested().unwrap().unwrap().attestation.height, Height::new(3));
    assert!(store.attested(Height::new(2)).unwrap().is_some());
    assert_eq!(store.attested(Height::new(4)).unwrap(), None);
    let durable = store.sync().unwrap();
    assert_eq!((durable.head().height, durable.attested()), (Height::new(4), Height::new(3)));
}

#[test]
fn a_directory_of_another_chain_in_use_or_swapped_is_refused_and_named() {
    let directory = tempfile::tempdir().unwrap();
    let ours = genesis(10);
    let (store, _) = open(directory.path(), &ours);
    let message = text(ChainStore::open(directory.path(), &ours));
    assert!(message.contains("another process has this data directory open"), "{message}");
    assert!(message.contains(directory.path().to_str().unwrap()), "{message}");
    drop(store);
    let error = ChainStore::open(directory.path(), &genesis(11)).err();
    assert!(matches!(error, Some(StorageError::WrongChain { .. })), "{error:?}");
    drop(syndic_storage::BatchStore::open(directory.path(), ours.chain()).unwrap());
    let (chain, batches, aside) =
        (directory.path().join("chain"), directory.path().join("batches"), directory.path().join("aside"));
    std::fs::rename(&chain, &aside).unwrap();
    std::fs::rename(&batches, &chain).unwrap();
    let message = text(ChainStore::open(directory.path(), &ours));
    assert!(message.contains("belongs to a different store"), "{message}");
}

#[test]
fn each_missing_file_of_a_closed_chain_is_damage_and_nothing_is_made_in_its_place() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let (store, _) = open(directory.path(), &genesis);
    run_blocks(&store, &genesis, 2);
    store.close().unwrap();
    drop(store);
    let chain = directory.path().join("chain");
    let matters = |name: &str| name == "CURRENT" || name.starts_with("MANIFEST") || name.ends_with(".sst");
    let names: Vec<String> =
        std::fs::read_dir(&chain).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect();
    let mut tried = 0;
    for name in names.iter().filter(|name| matters(name)) {
        let copied = tempfile::tempdir().unwrap();
        copy(directory.path(), copied.path());
        let file = copied.path().join("chain").join(name);
        std::fs::remove_file(&file).unwrap();
        let error = ChainStore::open(copied.path(), &genesis).err();
        assert!(matches!(error, Some(StorageError::Damaged { .. })), "{name}: {error:?}");
        assert!(!file.exists(), "{name}");
        tried += 1;
    }
    assert!(tried >= 4, "{names:?}");
}

#[test]
fn a_changed_bit_of_the_state_is_noticed_at_the_start() {
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(10);
    let (store, _) = open(directory.path(), &genesis);
    store.close().unwrap();
    drop(store);
    let tables: Vec<_> = std::fs::read_dir(directory.path().join("chain"))
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .filter(|path| path.extension().is_some_and(|ending| ending == "sst"))
        .collect();
    let largest = tables.into_iter().max_by_key(|path| std::fs::metadata(path).unwrap().len()).unwrap();
    let mut bytes = std::fs::read(&largest).unwrap();
    bytes[40] ^= 1;
    std::fs::write(&largest, bytes).unwrap();
    let error = ChainStore::open(directory.path(), &genesis).err();
    assert!(matches!(error, Some(StorageError::Damaged { .. })), "{error:?}");
}

#[test]
fn the_genesis_block_has_an_empty_list_of_receipts() {
    let directory = tempfile::tempdir().unwrap();
    let (store, _) = open(directory.path(), &genesis(10));
    assert_eq!(store.receipts(Height::ZERO).unwrap(), Some(Vec::new()));
    assert_eq!(store.head().receipts_root, receipts_root(&[]));
    assert_eq!(store.head().timestamp, Timestamp::new(CREATED.get()));
    let usage = store.disk_usage().unwrap();
    assert!(usage.total_bytes > 0 && usage.tables.iter().any(|table| table.name == "state"));
}

//! Order keys and idempotency keys outside the state tree: each serves once, wherever it is stored.

use crate::fixture::{Executed, account, block_at, genesis, open, text, unsigned_batch_of, unsigned_transfer};
use crate::snapshots::{adopt, described, part};
use std::collections::BTreeMap;
use std::ops::Range;
use std::os::unix::fs::MetadataExt;
use std::path::Path;
use syndic_ledger::{StateAudit, audit, execute_counting};
use syndic_storage::{BatchStore, ChainStore, PendingState, Recount, StatePrefix, part_path, verify_backup};
use syndic_types::batch::CheckedBatch;
use syndic_types::codec::List;
use syndic_types::families::idempotency;
use syndic_types::genesis::Genesis;
use syndic_types::instruction::{Actor, Instruction, Order};
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::Outcome;
use syndic_types::snapshot::{SUBTREES, SnapshotPart, StateEntry};
use syndic_types::used_keys::{day_of, paid_prefix};

const HOUR: u64 = 60 * 60 * 1000;
const RETENTION: u64 = 100 * HOUR;

pub(crate) fn founded() -> Genesis {
    let mut genesis = genesis(10);
    (genesis.parameters.protocol, genesis.parameters.order_retention) = (4, RETENTION);
    genesis
}

/// Payments from account 1 with an order key for each even number, and from account 2 with an idempotency key for each odd one.
fn payments(genesis: &Genesis, numbers: Range<u64>, now: Timestamp) -> CheckedBatch {
    let payment = |number: u64| {
        let mut content = unsigned_transfer(genesis.chain(), 1 + number % 2, 2 - number % 2, now, number);
        let mut instructions = content.instructions.to_vec();
        match instructions.as_mut_slice() {
            [Instruction::Transfer(transfer)] if number.is_multiple_of(2) => {
                transfer.order = Some(Order { run: "run".parse().unwrap(), id: number.to_string().parse().unwrap() });
            }
            _ => {
                let (by, key) = (Actor::Account(account(2)), number.to_string().parse().unwrap());
                instructions.push(idempotency::Instruction::Claim { by, key }.into());
            }
        }
        content.instructions = List::try_from(instructions).unwrap();
        content
    };
    unsigned_batch_of(genesis.chain(), numbers.map(payment).collect(), now, 0)
}

/// Commits payments so many milliseconds after the last block, and gives the numbers of those that were applied.
pub(crate) fn pay(store: &ChainStore, genesis: &Genesis, numbers: Range<u64>, after: u64) -> Vec<u64> {
    let now = store.head().timestamp.saturating_add(after);
    let executed = block_at(store, genesis, &[&payments(genesis, numbers.clone(), now)], now);
    store.commit(&executed.commit()).unwrap();
    assert_eq!(executed.effects.skipped, []);
    let outcomes = numbers.zip(executed.effects.receipts);
    outcomes
        .filter(|(_, receipt)| matches!(receipt.outcome, Outcome::Applied { .. }))
        .map(|(number, _)| number)
        .collect()
}

pub(crate) fn generations(directory: &Path) -> Vec<String> {
    let all = rocksdb::DB::list_cf(&rocksdb::Options::default(), directory.join("chain")).unwrap();
    all.into_iter().filter(|name| name.starts_with("used_keys")).collect()
}

#[test]
fn keys_expire_by_chain_time_alone_across_restarts_reuse_and_dropped_generations() {
    let [one, other] = [(); 2].map(|()| tempfile::tempdir().unwrap());
    let genesis = founded();
    // The first store keeps every key in its runs, and the second writes a file with each block.
    let (in_memory, mut until) = (open(one.path(), &genesis).0, BTreeMap::new());
    for round in 0..6 {
        let store = open(other.path(), &genesis).0.with_runs_of(1);
        for step in round * 12..(round + 1) * 12 {
            let (now, numbers) = (store.head().timestamp.saturating_add(10 * HOUR), step * 7 % 20..step * 7 % 20 + 12);
            let expected: Vec<u64> =
                numbers.clone().filter(|number| until.get(number).is_none_or(|until| *until <= now)).collect();
            until.extend(expected.iter().map(|number| (*number, now.saturating_add(RETENTION))));
            for store in [&store, &in_memory] {
                assert_eq!(pay(store, &genesis, numbers.clone(), 10 * HOUR), expected, "step {step}");
                let retained =
                    until.iter().filter(|(number, until)| *number % 2 == 0 && day_of(**until) >= day_of(now));
                let snapshot = store.snapshot().unwrap();
                assert_eq!(
                    snapshot.scan(StatePrefix::Of(paid_prefix(account(1))), None).unwrap().count(),
                    retained.count()
                );
                assert!(Recount::new(&snapshot, one.path()).unwrap().finish().unwrap().keys_match, "step {step}");
            }
            assert_eq!(store.head(), in_memory.head());
        }
        drop(store);
        assert!((1..=4).contains(&generations(other.path()).len()), "{:?}", generations(other.path()));
    }
}

#[test]
fn keys_add_nothing_to_the_tree_and_a_long_read_outlives_their_files() {
    let (directory, genesis) = (tempfile::tempdir().unwrap(), founded());
    let store = open(directory.path(), &genesis).0.with_runs_of(1);
    pay(&store, &genesis, 0..2, 1);
    let entries = store.state_entries();
    assert_eq!((pay(&store, &genesis, 2..200, 1).len(), store.state_entries()), (198, entries));
    (0..4).for_each(|_| drop(pay(&store, &genesis, 0..0, 1)));
    let snapshot = store.snapshot().unwrap();
    (0..4).for_each(|_| drop(pay(&store, &genesis, 0..0, 2 * RETENTION)));
    store.close().unwrap();
    assert_eq!(generations(directory.path()), [""; 0]);
    let all = || Recount::new(&snapshot, directory.path()).unwrap().map(Result::unwrap);
    assert_eq!(all().filter(|(key, _)| !key.is_in_tree()).count(), 200);
    assert!(all().all(|(key, value)| snapshot.get(&key).unwrap() == Some(value)));
    let mut in_order = StateAudit::default();
    all().for_each(|(key, value)| in_order.take_in_order(key, &value));
    assert_eq!((in_order.finish(), audit(all()).violations), (audit(all()), Vec::new()));
}

#[test]
fn keys_of_protocol_3_keep_protecting_and_leave_the_store_readable_for_earlier_releases() {
    let (directory, newer) = (tempfile::tempdir().unwrap(), founded());
    let store = open(directory.path(), &newer).0.with_runs_of(1);
    let now = store.head().timestamp.saturating_add(1);
    let batch = payments(&newer, 0..4, now);
    let mut first = block_at(&store, &newer, &[&batch], now);
    first.effects = store.with_state(|state| syndic_ledger::execute(state, &first.block, 3, &[&batch])).unwrap();
    store.commit(&first.commit()).unwrap();
    drop(store);
    assert_eq!(generations(directory.path()), [""; 0]);
    let store = open(directory.path(), &newer).0;
    assert_eq!(pay(&store, &newer, 0..6, RETENTION - 1), [4, 5]);
    assert_eq!(pay(&store, &newer, 0..6, 1), [0, 1, 2, 3]);
    assert_eq!(pay(&store, &newer, 0..7, 2 * HOUR), [6]);
    store.inspect_tables(|_| {}).unwrap();
}

#[test]
fn snapshots_and_backups_carry_the_keys_and_any_change_to_them_is_found() {
    let (directory, genesis) = (tempfile::tempdir().unwrap(), founded());
    let [own, joined, copy, files] = ["own", "joined", "copy", "files"].map(|name| directory.path().join(name));
    let store = open(&own, &genesis).0.with_runs_of(1);
    (0..8).for_each(|step| drop(pay(&store, &genesis, step * 4..step * 4 + 4, 30 * HOUR)));
    let files = store.export(&files, || {}, || true).unwrap();
    let import = |change: fn(&mut Vec<StateEntry>)| {
        adopt(&joined, &genesis, &described(&store, &genesis, &files), |number| match part(&files, number) {
            SnapshotPart::Entries(keys) if number as usize >= SUBTREES => {
                let mut keys = keys.into_vec();
                change(&mut keys);
                SnapshotPart::Entries(List::try_from(keys).unwrap())
            }
            other => other,
        })
    };
    assert!(text(import(|keys| drop(keys.pop()))).contains("do not match their digests"));
    assert!(text(import(|keys| keys[0].1 = keys[1].1.clone())).contains("do not match their digests"));
    assert!(text(import(|keys| keys.push(keys[0].clone()))).contains("duplicate key"));
    import(|_| {}).unwrap();
    store.back_up(&BatchStore::open(&own, genesis.chain()).unwrap(), &copy).unwrap();
    let verify = || verify_backup(&copy, genesis.chain(), directory.path(), |_, _| {});
    verify().unwrap();
    assert_eq!(pay(&store, &genesis, 14..33, 1), [14, 15, 32]);
    for path in [&joined, &copy] {
        let other = open(path, &genesis).0;
        assert_eq!((pay(&other, &genesis, 14..33, 1), other.head()), (vec![14, 15, 32], store.head()));
    }
    let (options, chain) = (rocksdb::Options::default(), copy.join("chain"));
    let mut database = rocksdb::DB::open_cf(&options, &chain, rocksdb::DB::list_cf(&options, &chain).unwrap()).unwrap();
    generations(&copy).iter().for_each(|name| database.drop_cf(name).unwrap());
    drop(database);
    assert!(text(verify()).contains("do not match their digests"));
}

#[test]
fn a_block_has_the_same_effects_before_and_after_its_parent_is_committed() {
    let [one, other] = [(); 2].map(|()| tempfile::tempdir().unwrap());
    let genesis = founded();
    let [in_turn, pipelined] = [&one, &other].map(|directory| open(directory.path(), &genesis).0);
    let [now, later] = [1, 2].map(|after| in_turn.head().timestamp.saturating_add(after));
    let batch = payments(&genesis, 0..10, now);
    let parent = block_at(&in_turn, &genesis, &[&batch], now);
    in_turn.commit(&parent.commit()).unwrap();
    // The same transactions again, other ones with the same keys, and new ones.
    let batches = [&payments(&genesis, 0..4, now), &payments(&genesis, 4..14, later)];
    let child = block_at(&in_turn, &genesis, &batches, later);
    in_turn.commit(&child.commit()).unwrap();
    let Executed { block, effects, .. } = child;
    assert_eq!(effects.skipped.len(), 4);
    let executed = pipelined.with_state(|state| execute_counting(state, &parent.block, 4, &[&batch])).unwrap();
    let (pending, expected) = (PendingState::new(&pipelined, &executed), Ok((effects, in_turn.state_entries())));
    assert_eq!(execute_counting(&pending, &block, 4, &batches), expected);
    pipelined.commit(&parent.commit()).unwrap();
    assert_eq!(execute_counting(&pending, &block, 4, &batches), expected);
}

#[test]
fn a_snapshot_links_many_keys_and_serves_them_after_the_chain_has_dropped_them() {
    let (directory, genesis) = (tempfile::tempdir().unwrap(), founded());
    let [own, joined, path] = ["own", "joined", "files"].map(|name| directory.path().join(name));
    let store = open(&own, &genesis).0.with_runs_of(2_000_000);
    store.set_key_cache(0);
    for block in 0..83 {
        assert_eq!(pay(&store, &genesis, block * 200..(block + 1) * 200, 1).len(), 200);
    }
    // Closing waits for the table files. The keys of the next block stay in the runs.
    store.close().unwrap();
    drop(store);
    let store = open(&own, &genesis).0;
    pay(&store, &genesis, 16_600..16_610, 1);
    let written = store.export(&path, || drop(pay(&store, &genesis, 16_610..16_612, 1)), || true).unwrap();
    let (height, first) = (written.head.height, SUBTREES as u32);
    assert!(!part_path(&path, first).exists() && !part_path(&path, first + 1).exists());
    let all = std::fs::read_dir(path.join("keys")).unwrap().map(|file| file.unwrap().path());
    let tables = all.filter(|file| file.extension().is_some_and(|end| end == "sst"));
    let largest = tables.max_by_key(|file| file.metadata().unwrap().len()).unwrap();
    assert_eq!(largest.metadata().unwrap().nlink(), 2);

    let store = store.with_runs_of(1);
    (0..4).for_each(|_| drop(pay(&store, &genesis, 0..0, 3 * RETENTION)));
    store.close().unwrap();
    assert_eq!(generations(&own), [""; 0]);
    let files = store.exported(&path, height).unwrap().unwrap();
    assert!(files.is_linked());
    let out_of_order = part(&written, first + 1);
    adopt(&joined, &genesis, &described(&store, &genesis, &files), |number| part(&files, number)).unwrap();
    assert_eq!(part(&files, first + 1), out_of_order);
    assert_eq!(pay(&open(&joined, &genesis).0, &genesis, 16_590..16_612, 1), [16_610, 16_611]);
    assert_eq!(store.exported(&path, height).unwrap(), Some(written));
    std::fs::remove_file(largest).unwrap();
    assert_eq!(store.exported(&path, height).unwrap(), None);
}

//! A state that is larger than its cache, compared with the same chain in memory.

use crate::fixture::{account, asset, genesis, next_block, open, unsigned_batch};
use crate::snapshots::{adopt, described, part};
use std::path::Path;
use std::process::Command;
use syndic_storage::{ChainStore, StorageError, is_subtree};
use syndic_types::codec::Version;
use syndic_types::genesis::Genesis;
use syndic_types::numbers::Height;
use syndic_types::proof::{BUCKET_BITS, bucket_of, key_digest};
use syndic_types::snapshot::SnapshotPart;
use syndic_types::state::{DeepTreeState, EndingState, StateKey, StateValue};

const ACCOUNTS: u64 = 2000;
/// About a tenth of the state.
const SMALL_CACHE: usize = 64 * 1024;

fn open_with(directory: &Path, genesis: &Genesis, cache: usize) -> ChainStore {
    ChainStore::open_with_cache(directory, genesis.chain(), cache, || Ok::<_, StorageError>(genesis.clone())).unwrap().0
}

/// Commits a block of transfers and more changes to each store; all must execute it alike and get the same root.
fn advance(stores: &[&ChainStore], genesis: &Genesis, more: &[(StateKey, Option<StateValue>)]) {
    let head = stores[0].head();
    let first = head.height.get() * 20;
    let batch = unsigned_batch(genesis.chain(), ACCOUNTS, first..first + 20, head.timestamp);
    for store in stores {
        let mut executed = next_block(store, genesis, &[&batch]);
        executed.effects.changes.extend(more.iter().cloned());
        store.commit(&executed.commit()).unwrap();
        assert_eq!(store.head(), stores[0].head());
    }
}

fn assert_same(store: &ChainStore, expected: &ChainStore) {
    assert_eq!((store.head(), store.state_entries()), (expected.head(), expected.state_entries()));
    for number in 1..=ACCOUNTS + 5 {
        let key = StateKey::Holding(account(number), asset());
        assert_eq!(store.prove(&key).unwrap(), expected.prove(&key).unwrap());
    }
}

fn copy(from: &Path, to: &Path) {
    assert!(Command::new("cp").arg("-rT").args([from, to]).status().unwrap().success());
}

fn filler(number: u64) -> Option<StateValue> {
    Some(StateValue::Ending(EndingState { version: Version, noted: number, cleared: 0 }))
}

#[test]
fn a_state_on_the_disk_stays_within_its_cache_and_resumes_after_any_block() {
    let [one, other] = [(); 2].map(|()| tempfile::tempdir().unwrap());
    let genesis = genesis(ACCOUNTS);
    let expected = open(one.path(), &genesis).0;
    for blocks in [0, 1, 2, 3, 5, 30] {
        let store = open_with(other.path(), &genesis, SMALL_CACHE);
        assert!(store.is_state_on_disk() && !expected.is_state_on_disk());
        for _ in 0..blocks {
            advance(&[&expected, &store], &genesis, &[]);
        }
        assert_same(&store, &expected);
        assert!(store.state_memory() < 2 * SMALL_CACHE as u64, "{}", store.state_memory());
        assert!(expected.state_memory() > 8 * SMALL_CACHE as u64);
        store.inspect_tables(|_| {}).unwrap();
    }
    // A rebuild with this cache would have put the tree into memory.
    let store = open(other.path(), &genesis).0;
    assert!(store.is_state_on_disk() && store.state_memory() < 2 * SMALL_CACHE as u64);
    assert_same(&store, &expected);
}

#[test]
fn a_state_that_outgrows_its_cache_moves_to_the_disk_while_blocks_go_on() {
    let [one, other] = [(); 2].map(|()| tempfile::tempdir().unwrap());
    let genesis = genesis(ACCOUNTS);
    let expected = open(one.path(), &genesis).0;
    let store = open_with(other.path(), &genesis, expected.state_memory() as usize + SMALL_CACHE);
    assert!(!store.is_state_on_disk() && !other.path().join("tree").exists());
    for round in 0..20 {
        let added = (round * 200..(round + 1) * 200).map(|number| (StateKey::Ending(number), filler(number)));
        let removed = (0..round * 50).map(|number| (StateKey::Ending(number), None));
        advance(&[&expected, &store], &genesis, &added.chain(removed).collect::<Vec<_>>());
    }
    assert_same(&store, &expected);
    drop(store);
    let store = open(other.path(), &genesis).0;
    assert!(store.is_state_on_disk());
    assert_same(&store, &expected);
}

/// What a crash, a restored backup or an older release can leave: the tree is derived, so none of it may matter.
#[test]
fn a_tree_that_is_missing_stale_ahead_or_damaged_is_rebuilt() {
    let [one, other, saved] = [(); 3].map(|()| tempfile::tempdir().unwrap());
    let genesis = genesis(ACCOUNTS);
    let expected = open(one.path(), &genesis).0;
    let run = |blocks: usize, stores: &[&ChainStore]| (0..blocks).for_each(|_| advance(stores, &genesis, &[]));
    run(5, &[&expected, &open_with(other.path(), &genesis, SMALL_CACHE)]);
    copy(&other.path().join("tree"), &saved.path().join("stale"));
    run(20, &[&expected, &open_with(other.path(), &genesis, SMALL_CACHE)]);
    let ahead = saved.path().join("ahead");
    copy(other.path(), &ahead);
    run(20, &[&open_with(&ahead, &genesis, SMALL_CACHE)]);
    let tree = other.path().join("tree");
    let replace = |with: &Path| {
        std::fs::remove_dir_all(&tree).unwrap();
        copy(with, &tree);
    };
    let tables = || {
        let files = std::fs::read_dir(&tree).unwrap().map(|entry| entry.unwrap().path());
        files.filter(|path| path.extension().is_some_and(|ending| ending == "pages"))
    };
    let faults: [&dyn Fn(); 6] = [
        &|| std::fs::remove_dir_all(&tree).unwrap(),
        &|| replace(&saved.path().join("stale")),
        &|| replace(&ahead.join("tree")),
        // Release 0.2.0 has a RocksDB instance there.
        &|| replace(&ahead.join("chain")),
        &|| std::fs::remove_file(tables().max().unwrap()).unwrap(),
        &|| tables().for_each(|path| std::fs::write(path, "damaged").unwrap()),
    ];
    for fault in faults {
        fault();
        assert_same(&open_with(other.path(), &genesis, SMALL_CACHE), &expected);
    }
}

#[test]
fn a_damaged_page_that_a_start_does_not_read_is_rebuilt_after_it_was_met() {
    let [one, other] = [(); 2].map(|()| tempfile::tempdir().unwrap());
    let genesis = genesis(ACCOUNTS);
    let expected = open(one.path(), &genesis).0;
    drop(open_with(other.path(), &genesis, SMALL_CACHE));
    let files = std::fs::read_dir(other.path().join("tree")).unwrap().map(|entry| entry.unwrap().path());
    let pages = files.filter(|path| path.extension().is_some_and(|ending| ending == "pages"));
    let pages = pages.max_by_key(|path| path.metadata().unwrap().len()).unwrap();
    let mut bytes = std::fs::read(&pages).unwrap();
    let middle = bytes.len() / 4 * 3;
    bytes[middle] ^= 1;
    std::fs::write(&pages, bytes).unwrap();
    let store = open_with(other.path(), &genesis, SMALL_CACHE);
    let keys = (1..=ACCOUNTS)
        .flat_map(|number| [StateKey::Account(account(number)), StateKey::Holding(account(number), asset())]);
    let error = keys.filter_map(|key| store.prove(&key).err()).next().unwrap();
    assert!(error.to_string().contains("start the node again"), "{error}");
    drop(store);
    assert_same(&open_with(other.path(), &genesis, SMALL_CACHE), &expected);
}

#[test]
fn a_deep_tree_changes_only_the_proofs_of_split_buckets_and_survives_restarts_and_snapshots() {
    let [one, other, joined, files] = [(); 4].map(|()| tempfile::tempdir().unwrap());
    let mut genesis = genesis(ACCOUNTS);
    // Later protocols would make a tree of this size deep in the first block.
    genesis.parameters.protocol = 3;
    let (expected, store) = (open(one.path(), &genesis).0, open_with(other.path(), &genesis, SMALL_CACHE));
    // Any 40 keys of one bucket.
    let mut buckets = vec![Vec::new(); 1 << BUCKET_BITS];
    let crowded = (0u64..).map(|place| StateKey::EndingItem(0, place)).find_map(|key| {
        let bucket = buckets.get_mut(bucket_of(&key_digest(&key)) as usize).unwrap();
        let StateKey::EndingItem(_, place) = key else { return None };
        bucket.push(place);
        (bucket.len() == 40).then(|| bucket.iter().map(|place| StateKey::EndingItem(0, *place)).collect::<Vec<_>>())
    });
    let crowded = crowded.unwrap();
    let depth = |store: &ChainStore, key: &StateKey| {
        let (head, proof) = store.prove(key).unwrap();
        assert_eq!((proof.root(), proof.value.is_some()), (Ok(head.state_root), true));
        assert_eq!(proof.is_of_first_release(), proof.siblings.len() == 18);
        proof.siblings.len()
    };
    advance(&[&expected, &store], &genesis, &crowded.iter().map(|key| (*key, filler(1))).collect::<Vec<_>>());
    (0..5).for_each(|_| advance(&[&expected, &store], &genesis, &[]));
    assert_eq!(depth(&store, &crowded[0]), 18);
    let deep = StateValue::DeepTree(DeepTreeState { version: Version, since: Height::new(7) });
    advance(&[&expected, &store], &genesis, &[(StateKey::DeepTree, Some(deep))]);
    let holding = StateKey::Holding(account(1), asset());
    drop(store);
    let store = open_with(other.path(), &genesis, SMALL_CACHE);
    assert_eq!((depth(&store, &crowded[0]), depth(&store, &holding)), (21, 18));
    store.inspect_tables(|_| {}).unwrap();

    let files = store.export(&files.path().join("7"), || {}, || true).unwrap();
    for (number, root) in files.subtrees.iter().enumerate() {
        let SnapshotPart::Entries(entries) = part(&files, number as u32) else { panic!("{number} has no entries") };
        assert!(is_subtree(number, &entries, root), "{number}");
    }
    adopt(joined.path(), &genesis, &described(&store, &genesis, &files), |number| part(&files, number)).unwrap();
    let joined = open_with(joined.path(), &genesis, SMALL_CACHE);
    assert_eq!(depth(&joined, &crowded[0]), 21);

    let removed: Vec<_> = crowded[20..].iter().map(|key| (*key, None)).collect();
    advance(&[&expected, &store, &joined], &genesis, &removed);
    assert_eq!(depth(&joined, &crowded[0]), 18);
    assert_same(&joined, &expected);
}

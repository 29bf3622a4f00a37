//! Snapshots: what one store writes, another one begins with; and what was changed on the way is found.

use crate::fixture::{account, attested, genesis, key, open, run_blocks, set};
use std::path::Path;
use syndic_consensus::election;
use syndic_storage::{ChainStart, ChainStore, SnapshotFiles, StorageError, is_subtree, part_path};
use syndic_types::account::{AccountId, AccountNumber, KEYS_MAX, KeySet, LABEL_BYTES_MAX, WeightedKey};
use syndic_types::codec::{self, List, Version};
use syndic_types::genesis::{Genesis, GenesisAccount};
use syndic_types::numbers::Timestamp;
use syndic_types::proof::{BUCKET_BITS, bucket_of, key_digest};
use syndic_types::snapshot::{PART_BYTES_MAX, SUBTREE_BITS, SUBTREES, Snapshot, SnapshotPart};
use syndic_types::state::StateKey;

pub(crate) fn part(files: &SnapshotFiles, number: u32) -> SnapshotPart {
    codec::decode(&files.part(number).unwrap().unwrap(), PART_BYTES_MAX).unwrap()
}

/// What proves the files is not for the store to check.
pub(crate) fn described(store: &ChainStore, genesis: &Genesis, files: &SnapshotFiles) -> Snapshot {
    let terms = election::genesis_terms(genesis).unwrap();
    let mut certificate = attested(&set(genesis), files.head.height, files.head.state_root).into_inner();
    (certificate.attestation.block, certificate.attestation.receipts_root) =
        (files.head.block, files.head.receipts_root);
    Snapshot {
        version: Version,
        block: store.block(files.head.height).unwrap().unwrap(),
        present: terms.clone(),
        next: terms,
        steps: List::new(),
        attested: certificate,
        subtrees: List::try_from(files.subtrees.clone()).unwrap(),
        id_parts: files.id_parts,
        block_parts: files.block_parts,
    }
}

pub(crate) fn adopt(
    to: &Path,
    genesis: &Genesis,
    snapshot: &Snapshot,
    part: impl Fn(u32) -> SnapshotPart,
) -> Result<(), StorageError> {
    ChainStore::adopt(to, genesis.chain(), snapshot, |number| Ok(part(number)), |_| {})
}

#[test]
fn a_chain_goes_on_from_a_snapshot_as_from_its_own_blocks() {
    let [first, second, files] = [(); 3].map(|()| tempfile::tempdir().unwrap());
    let genesis = genesis(10);
    let (store, _) = open(first.path(), &genesis);
    run_blocks(&store, &genesis, 30);
    let at = store.head();
    // Later blocks do not show in it.
    let files = store.export(&files.path().join("30"), || run_blocks(&store, &genesis, 1), || true).unwrap();
    assert_eq!((files.head, store.head().height.get()), (at, 31));
    let snapshot = described(&store, &genesis, &files);
    for number in 0..SUBTREES as u32 {
        let SnapshotPart::Entries(entries) = part(&files, number) else { panic!("{number} is no part of the state") };
        let root = &snapshot.subtrees[number as usize];
        assert!(is_subtree(number as usize, &entries, root));
        assert!(entries.is_empty() || !is_subtree(number as usize, &entries[1..], root));
    }

    adopt(second.path(), &genesis, &snapshot, |number| part(&files, number)).unwrap();
    let (joined, start) = open(second.path(), &genesis);
    assert!(matches!(start, ChainStart::Resumed { head, .. } if head == at), "{start:?}");
    assert_eq!(joined.ordered_batches().unwrap(), {
        let all = store.ordered_batches().unwrap();
        all.into_iter()
            .filter(|(digest, _)| !store.block(store.head().height).unwrap().unwrap().batches.contains(digest))
            .collect::<Vec<_>>()
    });
    // What was executed before is never executed again, though its receipt is not here.
    let mut ids = 0;
    for number in SUBTREES as u32..snapshot.parts() {
        let SnapshotPart::Ids(part) = part(&files, number) else { continue };
        for (minute, id) in &part {
            assert!(joined.is_executed(id, Timestamp::new(minute * 60_000)).unwrap());
            assert_eq!(joined.transaction_location(id).unwrap(), None);
            ids += 1;
        }
    }
    assert!(ids > 0);
    // The same block has the same effects on both.
    let next = store.block(store.head().height).unwrap().unwrap();
    assert_eq!(next.parent, joined.head().block);
    run_blocks(&joined, &genesis, 1);
    assert_eq!(joined.head().state_root, store.head().state_root);
    let origin = joined.origin().unwrap().unwrap();
    assert_eq!((origin.height, origin.steps), (at.height, Vec::new()));
    assert_eq!(store.origin().unwrap(), None);
}

#[test]
fn a_snapshot_with_other_ids_blocks_or_entries_makes_no_chain() {
    let [first, second, files] = [(); 3].map(|()| tempfile::tempdir().unwrap());
    let genesis = genesis(10);
    let (store, _) = open(first.path(), &genesis);
    run_blocks(&store, &genesis, 30);
    let files = store.export(&files.path().join("30"), || {}, || true).unwrap();
    let snapshot = described(&store, &genesis, &files);
    let check = |change: &dyn Fn(SnapshotPart) -> SnapshotPart, expected: &str| {
        let error = adopt(second.path(), &genesis, &snapshot, |number| change(part(&files, number))).unwrap_err();
        assert!(error.to_string().contains(expected), "{error}");
    };
    check(
        &|part| match part {
            SnapshotPart::Ids(ids) => SnapshotPart::Ids(List::try_from(ids[1..].to_vec()).unwrap()),
            other => other,
        },
        "executed transaction ids",
    );
    check(
        &|part| match part {
            SnapshotPart::Blocks(blocks) => SnapshotPart::Blocks(List::try_from(blocks[1..].to_vec()).unwrap()),
            other => other,
        },
        "of the last hour are missing",
    );
    check(
        &|part| match part {
            SnapshotPart::Blocks(blocks) => {
                SnapshotPart::Blocks(List::try_from(blocks.iter().rev().cloned().collect::<Vec<_>>()).unwrap())
            }
            other => other,
        },
        "do not form a chain",
    );
    check(
        &|part| match part {
            // The ids stay, which are checked before.
            SnapshotPart::Entries(entries) => {
                let is_of_ids = |key: &[u8]| matches!(codec::decode(key, 1024), Ok(StateKey::TransactionIds(_)));
                let left: Vec<_> = entries.into_vec().into_iter().filter(|(key, _)| is_of_ids(key)).collect();
                SnapshotPart::Entries(List::try_from(left).unwrap())
            }
            other => other,
        },
        "state root differs",
    );
    // A false value before the true one, or behind it; an id twice in the place of another.
    for is_before in [true, false] {
        let with_false = |part| match part {
            SnapshotPart::Entries(entries) if !entries.is_empty() => {
                let (false_one, mut all) = ((entries[0].0.clone(), vec![0].try_into().unwrap()), entries.into_vec());
                all.insert(usize::from(!is_before), false_one);
                SnapshotPart::Entries(List::try_from(all).unwrap())
            }
            other => other,
        };
        check(&with_false, "a duplicate key");
    }
    check(
        &|part| match part {
            SnapshotPart::Ids(ids) => SnapshotPart::Ids(List::try_from([&ids[1..2], &ids[1..]].concat()).unwrap()),
            other => other,
        },
        "executed transaction ids",
    );
    check(
        &|part| match part {
            SnapshotPart::Ids(ids) => {
                let each_its_own = (0..).zip(&ids).map(|(place, (minute, id))| (minute - place, *id));
                SnapshotPart::Ids(List::try_from(each_its_own.collect::<Vec<_>>()).unwrap())
            }
            other => other,
        },
        "out of order or span more than an hour",
    );
    // A key of no bytes reaches a table file before the root is known.
    let is_first = std::cell::Cell::new(true);
    let with_empty_key = |part| match part {
        SnapshotPart::Entries(entries) if is_first.replace(false) => {
            let mut all = entries.into_vec();
            all.push((Vec::new().try_into().unwrap(), Vec::new().try_into().unwrap()));
            SnapshotPart::Entries(List::try_from(all).unwrap())
        }
        other => other,
    };
    check(&with_empty_key, "state root differs");
    // What failed left nothing behind.
    adopt(second.path(), &genesis, &snapshot, |number| part(&files, number)).unwrap();
    assert_eq!(open(second.path(), &genesis).0.head(), store.head());
}

/// Whoever opens accounts chooses their numbers, and so can have all of them in one subtree.
#[test]
fn a_chain_begins_with_a_snapshot_of_which_a_subtree_is_larger_than_a_part() {
    let [first, second, files] = [(); 3].map(|()| tempfile::tempdir().unwrap());
    let mut genesis = genesis(10);
    let weighted = |number| WeightedKey { key: key(number).public(), weight: 1 };
    let keys = (1..=KEYS_MAX as u8).map(weighted).collect::<Vec<_>>();
    let keys = KeySet { threshold: 1, keys: List::try_from(keys).unwrap() };
    let label = "a".repeat(LABEL_BYTES_MAX).parse().unwrap();
    let institution = account(1).institution;
    let accounts = (11u64..).map(|number| AccountId { institution, number: AccountNumber::from(number) });
    let is_of_first =
        |account: &AccountId| bucket_of(&key_digest(&StateKey::Account(*account))) >> (BUCKET_BITS - SUBTREE_BITS) == 0;
    let like_the_first = GenesisAccount { account: account(1), keys, label, holdings: List::new() };
    let bytes = codec::encode(&like_the_first).len();
    let more = accounts.filter(is_of_first).take(PART_BYTES_MAX / bytes + 1_000);
    let mut all = std::mem::take(&mut genesis.accounts).into_vec();
    all.extend(more.map(|account| GenesisAccount { account, ..like_the_first.clone() }));
    genesis.accounts = List::try_from(all).unwrap();
    let (store, _) = open(first.path(), &genesis);
    run_blocks(&store, &genesis, 1);
    let files = store.export(&files.path().join("1"), || {}, || true).unwrap();
    let snapshot = described(&store, &genesis, &files);
    assert_eq!(part(&files, 0), SnapshotPart::Entries(List::new()));
    adopt(second.path(), &genesis, &snapshot, |number| part(&files, number)).unwrap();
    assert_eq!(open(second.path(), &genesis).0.head(), store.head());
}

#[test]
fn a_chain_that_was_set_aside_is_back_or_replaced_and_then_kept_only_if_it_is_to_be() {
    let (directory, genesis) = (tempfile::tempdir().unwrap(), genesis(1));
    let data = directory.path();
    drop(open(data, &genesis));
    ChainStore::set_aside(data).unwrap();
    assert!(!ChainStore::is_there(data).unwrap());
    // The disk was full before the new one was whole.
    std::fs::create_dir(data.join("chain.new")).unwrap();
    assert_eq!(ChainStore::restore_aside(data, true).unwrap(), None);
    assert!(!data.join("chain.new").exists());
    for is_kept in [false, true, true] {
        assert!(ChainStore::is_there(data).unwrap());
        ChainStore::set_aside(data).unwrap();
        drop(open(data, &genesis));
        let kept = ChainStore::restore_aside(data, is_kept).unwrap();
        assert_eq!(kept.is_some_and(|kept| kept.join("CURRENT").exists()), is_kept);
        assert!(!data.join("chain.replaced-by-snapshot").exists());
    }
    assert!(data.join("chain.old-1").exists() && data.join("chain.old-2").exists());
}

#[test]
fn what_was_written_is_found_again_unless_anything_of_it_is_lost_or_the_chain_is_another() {
    let [first, second, files] = [(); 3].map(|()| tempfile::tempdir().unwrap());
    let [(store, _), (other, _)] =
        [(&first, 10), (&second, 11)].map(|(data, accounts)| open(data.path(), &genesis(accounts)));
    run_blocks(&store, &genesis(10), 5);
    run_blocks(&other, &genesis(11), 5);
    let (directory, height) = (files.path(), store.head().height);
    let written = store.export(directory, || run_blocks(&store, &genesis(10), 1), || true).unwrap();
    assert_eq!(store.exported(directory, height).unwrap().as_ref(), Some(&written));
    assert_eq!(other.exported(directory, height).unwrap(), None);
    let last = SUBTREES as u32 + written.id_parts + written.block_parts - 1;
    for path in [directory.join("manifest"), part_path(directory, 0), part_path(directory, last)] {
        let whole = std::fs::read(&path).unwrap();
        assert!(whole.len() < 4_096, "an idle chain's snapshots stay small");
        // As a power failure leaves it.
        for damaged in [Vec::new(), whole[..whole.len() - 1].to_vec(), vec![0xff; whole.len()]] {
            std::fs::write(&path, damaged).unwrap();
            assert_eq!(store.exported(directory, height).unwrap(), None, "{}", path.display());
        }
        std::fs::write(&path, whole).unwrap();
    }
}

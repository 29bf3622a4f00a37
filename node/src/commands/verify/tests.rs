//! Whole, pruned and damaged chains.

use super::*;
use crate::sync::test_chain::{CREATED, World, genesis, key};
use std::path::{Path, PathBuf};
use syndic_api_schema::genesis_file;
use syndic_types::codec::List;
use syndic_types::epoch::EpochTerms;
use syndic_types::numbers::Timestamp;

fn verified(directory: &Path) -> Result<String, String> {
    let config = Config::parse(&directory.join("node.toml"), "institution = \"AA\"").unwrap();
    verify(&config).map_err(|error| error.to_string())
}

fn copy(from: &Path, to: &Path) {
    std::fs::create_dir_all(to).unwrap();
    for entry in std::fs::read_dir(from).unwrap() {
        let (path, target) = (entry.as_ref().unwrap().path(), to.join(entry.unwrap().file_name()));
        if path.is_dir() {
            copy(&path, &target);
        } else {
            std::fs::copy(&path, &target).unwrap();
        }
    }
}

#[test]
fn where_no_chain_is_none_is_founded_and_one_that_was_set_aside_comes_back() {
    let directory = tempfile::tempdir().unwrap();
    std::fs::write(directory.path().join("genesis.json"), genesis_file::to_text(&genesis())).unwrap();
    let said = verified(directory.path()).unwrap_err();
    assert!(said.contains("has no chain yet") && !directory.path().join("data/chain").exists(), "{said}");
    let mut world = World::new();
    world.blocks(2);
    let directory = world.close();
    ChainStore::set_aside(&directory.path().join("data")).unwrap();
    assert!(verified(directory.path()).unwrap().starts_with("verified 2 blocks"));
}

#[test]
fn a_chain_with_everything_is_executed_from_the_genesis() {
    let mut world = World::new();
    world.blocks(14);
    let found = verified(world.close().path()).unwrap();
    // The first block has one of its own, and the one that it repeats was never executed.
    assert!(found.starts_with("verified 14 blocks and 15 transactions; state root "), "{found}");
    assert!(found.ends_with("\na quorum attested the result of block 14"), "{found}");
}

#[test]
fn a_chain_to_which_no_quorum_agreed_is_said_to_be_one() {
    let mut world = World::new();
    world.knows_vote_keys = false;
    world.blocks(3);
    let found = verified(world.close().path()).unwrap();
    assert!(found.ends_with("\nno quorum attestation is stored for any of these blocks"), "{found}");
}

#[test]
fn a_chain_that_begins_later_is_compared_and_executed_from_an_earlier_snapshot() {
    let mut world = World::new();
    world.blocks(8);
    let snapshot = world.directory.path().join("data/snapshots/8");
    world.store.export(&snapshot, || {}, || true).unwrap();
    world.blocks(6);
    world.prune();
    let directory = world.close();
    let found = verified(directory.path()).unwrap();
    let expected = [
        "verified this node's part of the chain, which begins after block 8",
        "7 blocks up to block 14 form an unbroken chain; their 7 receipts and 7 batches are intact",
        "a quorum attested the state root of block 14",
        "re-executed 6 transactions, starting from the snapshot of block 8",
        "only a node with the full history can verify the chain before block 8",
    ];
    assert!(expected.iter().all(|line| found.contains(*line)), "{found}");
    // One that was not finished serves nobody.
    std::fs::remove_file(syndic_storage::part_path(&snapshot, 1024)).unwrap();
    assert!(verified(directory.path()).unwrap().contains("not re-executed"));
}

#[test]
fn where_a_recovery_file_alone_leads_on_it_is_said() {
    let mut world = World::new();
    world.blocks(10);
    world.prune();
    world.recover();
    world.blocks(2);
    let found = verified(world.close().path()).unwrap();
    assert!(found.contains("after block 10 the validator set comes from a recovery file"), "{found}");
}

#[test]
fn a_recovery_before_the_first_block_that_is_kept_is_said_too() {
    let mut world = World::new();
    world.blocks(2);
    world.recover();
    let validators = *world.epoch.set.digest();
    world.epoch.terms.ends = CREATED.saturating_add(8000);
    world.blocks(10);
    world.prune();
    let found = verified(world.close().path()).unwrap();
    assert!(
        found.contains("after block 2 the validator set comes from a recovery file")
            && found.contains(&validators.to_string()),
        "{found}"
    );
}

#[test]
fn validators_that_somebody_put_into_a_genuine_chain_are_found() {
    for blocks in [2, 6] {
        let mut world = World::new();
        world.blocks(blocks);
        let (mut terms, mut validators) = (world.epoch.terms.clone(), world.epoch.set.validators().to_vec());
        validators[0].vote_key = key(99).public();
        terms.validators.validators = List::try_from(validators).unwrap();
        world.store.save_epoch(&terms).unwrap();
        let said = verified(world.close().path()).unwrap_err();
        assert!(
            said.contains(&format!("the stored configuration of epoch {} does not match", terms.epoch())),
            "{said}"
        );
    }
}

/// The node would execute such a transaction a second time.
#[test]
fn an_executed_id_that_the_store_would_not_find_is_missed() {
    let mut world = World::new();
    world.blocks(2);
    world.hides_ids = true;
    world.block();
    let said = verified(world.close().path()).unwrap_err();
    assert!(said.contains("the stored ids of executed transactions do not match the state"), "{said}");
}

#[test]
fn a_changed_bit_in_any_table_is_found_and_its_file_named() {
    let mut world = World::new();
    world.blocks(14);
    world.prune();
    let directory = world.close();
    let mut tables: Vec<PathBuf> = Vec::new();
    for store in ["data/chain", "data/batches"] {
        let files = std::fs::read_dir(directory.path().join(store)).unwrap().map(|entry| entry.unwrap().file_name());
        tables.extend(
            files.filter(|name| name.to_string_lossy().ends_with(".sst")).map(|name| Path::new(store).join(name)),
        );
    }
    // Blocks, batches, receipts, the state, and all else that has entries.
    assert!(tables.len() >= 14, "{tables:?}");
    for table in tables {
        let copied = tempfile::tempdir().unwrap();
        copy(directory.path(), copied.path());
        let path = copied.path().join(&table);
        let mut bytes = std::fs::read(&path).unwrap();
        bytes[8] ^= 1;
        std::fs::write(&path, bytes).unwrap();
        let said = verified(copied.path()).unwrap_err();
        assert!(said.contains(&path.display().to_string()) && !said.contains('\n'), "{said}");
        assert!(said.contains("aside and restart the node"), "{said}");
    }
}

#[test]
fn a_certificate_of_another_result_and_validators_whom_nobody_named_are_found() {
    let check = |change: &dyn Fn(&World), expected: &str| {
        let mut world = World::new();
        world.blocks(10);
        world.prune();
        change(&world);
        let said = verified(world.close().path()).unwrap_err();
        assert!(said.contains(expected) && said.contains("aside and restart the node"), "{said}");
    };
    let attested = |world: &World| world.store.attested(Height::new(9)).unwrap().unwrap().attestation;
    check(
        &|world| world.attest(Attestation { state_root: Digest::ZERO, ..attested(world) }, &world.epoch.set),
        "block 9: its stored state root is",
    );
    check(
        &|world| world.attest(Attestation { block: Digest::ZERO, ..attested(world) }, &world.epoch.set),
        "block 9: its attestation certificate is for a different block",
    );
    check(
        &|world| {
            let terms = EpochTerms { ends: Timestamp::MAX, ..world.epoch.terms.clone() };
            world.store.save_epoch(&terms).unwrap();
        },
        "block 9 belongs to epoch 2, whose validator set cannot be proven",
    );
}

//! Chains with real signatures: each epoch has four blocks, and each block repeats a transaction of the one before.

use super::*;
use std::path::{Path, PathBuf};
use syndic_api_schema::genesis_file;
use syndic_consensus::turns::Turns;
use syndic_node_core::chain::epochs;
use syndic_storage::Commit;
use syndic_types::account::{AccountId, KeySet};
use syndic_types::asset::{AssetKind, Power, Powers};
use syndic_types::batch::{BatchLabel, seal};
use syndic_types::block::Block;
use syndic_types::certificate::{AttestationCertificate, Certificate};
use syndic_types::codec::{List, Version};
use syndic_types::epoch::EpochTerms;
use syndic_types::genesis::{Candidate, Genesis, GenesisAccount, GenesisAsset, GenesisInstitution, Parameters};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Instruction, Transfer, TransferAmount};
use syndic_types::numbers::{Amount, Timestamp, View, Weight};
use syndic_types::recovery::SignedRecovery;
use syndic_types::reveal::RevealChain;
use syndic_types::signature::SecretKey;
use syndic_types::transaction::{SignedTransaction, Transaction, signers_of};
use syndic_types::vote::{AttestationVote, Vote};

const CODES: [&str; 4] = ["AA", "BB", "CC", "DD"];
const CREATED: Timestamp = Timestamp::new(1_764_000_000_000);

fn key(seed: u8) -> SecretKey {
    SecretKey::from_seed(&[seed; 32])
}

/// In the order of the codes, which is that of the validators.
fn vote_keys() -> impl Iterator<Item = SecretKey> {
    (40..44).map(key)
}

fn account(number: u64) -> AccountId {
    AccountId { institution: "AA".parse().unwrap(), number: number.into() }
}

fn genesis() -> Genesis {
    let codes: Vec<InstitutionCode> = CODES.iter().map(|code| code.parse().unwrap()).collect();
    let institution = |(place, code): (u8, &str)| GenesisInstitution {
        code: code.parse().unwrap(),
        name: format!("Bank {code}").parse().unwrap(),
        operator: KeySet::single(key(10 + place).public()),
        node_key: Some(key(20 + place).public()),
        candidate: Some(Candidate {
            vote_key: key(40 + place).public(),
            reveal: RevealChain::of_vote_key(&key(40 + place), Epoch::ZERO, 64).anchor(),
        }),
        stake: Weight::new(100),
        approvals: List::try_from(codes.clone()).unwrap(),
    };
    let holder = |number: u64| GenesisAccount {
        account: account(number),
        keys: KeySet::single(key(1).public()),
        label: format!("holder {number}").parse().unwrap(),
        holdings: List::try_from(vec![("CZK".parse().unwrap(), Amount::new(1000))]).unwrap(),
    };
    Genesis {
        version: Version,
        name: "Four banks".parse().unwrap(),
        created: CREATED,
        parameters: Parameters { epoch_length: 4000, ..Parameters::DEFAULT },
        institutions: List::try_from((0..).zip(CODES).map(institution).collect::<Vec<_>>()).unwrap(),
        assets: List::try_from(vec![GenesisAsset {
            asset: "CZK".parse().unwrap(),
            issuer: "AA".parse().unwrap(),
            kind: AssetKind::Currency,
            decimals: 2,
            name: "Koruna".parse().unwrap(),
            supply_max: None,
            powers: Powers { freeze: Power::Never },
        }])
        .unwrap(),
        accounts: List::try_from(vec![holder(1), holder(2)]).unwrap(),
    }
}

struct World {
    directory: tempfile::TempDir,
    genesis: Genesis,
    store: ChainStore,
    batches: BatchStore,
    epoch: EpochInForce,
    turns: Turns,
    /// Whoever does not know them can make blocks, but no certificates.
    knows_vote_keys: bool,
    /// Whether executed ids are stored where nobody looks for them.
    hides_ids: bool,
}

impl World {
    fn new() -> Self {
        let (directory, genesis) = (tempfile::tempdir().unwrap(), genesis());
        std::fs::write(directory.path().join("genesis.json"), genesis_file::to_text(&genesis)).unwrap();
        let data = directory.path().join("data");
        let (store, _) = ChainStore::open(&data, &genesis).unwrap();
        let batches = BatchStore::open(&data, genesis.chain()).unwrap();
        let epoch = EpochInForce::of(election::genesis_terms(&genesis).unwrap()).unwrap();
        store.save_epoch(&epoch.terms).unwrap();
        let turns = Turns::new(&epoch.set);
        Self { directory, genesis, store, batches, epoch, turns, knows_vote_keys: true, hides_ids: false }
    }

    fn transaction(&self, number: u64) -> SignedTransaction {
        let mut reference = [0; 16];
        reference[..8].copy_from_slice(&number.to_be_bytes());
        let transfer = Transfer {
            from: account(1),
            to: account(2),
            asset: "CZK".parse().unwrap(),
            amount: TransferAmount::Exact(Amount::new(1)),
            order: None,
            end_to_end_id: None,
            remittance: None,
            refundable_until: None,
        };
        let content = Transaction {
            version: Version,
            chain: self.genesis.chain(),
            valid_until: CREATED.saturating_add(number * 1000 + 120_000),
            reference,
            signers: signers_of(&[key(1)]),
            instructions: List::try_from(vec![Instruction::Transfer(transfer)]).unwrap(),
        };
        content.sign(&[key(1)])
    }

    /// A second after the last one: final, executed, and attested by all.
    fn block(&mut self) {
        let (head, chain, terms) = (self.store.head(), self.genesis.chain(), &self.epoch.terms);
        let (number, created) = (head.height.get() + 1, head.timestamp.saturating_add(1000));
        let label =
            BatchLabel { chain, epoch: terms.epoch(), author: "AA".parse().unwrap(), created, sequence: number };
        let transactions = [number, number - 1].map(|number| self.transaction(number).verify(chain).unwrap());
        let batch = seal(label, transactions.into(), &key(20)).unwrap();
        self.batches.put_all(&[&batch]).unwrap();
        let block = Block {
            epoch: terms.epoch(),
            view: View::new(self.turns.last().get() + 1),
            height: Height::new(number),
            parent: head.block,
            timestamp: created,
            batches: List::try_from(vec![batch.digest]).unwrap(),
            ..Block::genesis(chain, CREATED)
        };
        let batch = batch.into_inner();
        let protocol = terms.parameters.protocol;
        let mut effects =
            self.store.with_state(|state| syndic_ledger::execute(state, &block, protocol, &[&batch])).unwrap();
        for entry in effects.entries.iter_mut().filter(|_| self.hides_ids) {
            entry.valid_until = entry.valid_until.saturating_add(60_000);
        }
        let (set, subject) = (&self.epoch.set, Subject::Finalize(block.digest()));
        let votes: Vec<_> = set
            .indices()
            .zip(vote_keys())
            .map(|(index, key)| Vote::sign(block.view, subject, index, set, &key))
            .collect();
        let finalization = Certificate::collect(set, &votes).unwrap().into_inner();
        let finalization = Some(&finalization).filter(|_| self.knows_vote_keys);
        let commit = Commit { block: &block, finalization, effects: &effects };
        let state_root = self.store.commit(&commit).unwrap().state_root;
        self.turns.take(&block, terms);
        let ends = epochs::ends(&block, terms.ends);
        let next = ends.then(|| epochs::elect(&self.store, terms, &block, &self.turns).unwrap());
        let next = next.map(|terms| EpochInForce::of(terms).unwrap());
        let attestation = Attestation {
            version: Version,
            chain,
            epoch: block.epoch,
            height: block.height,
            block: block.digest(),
            state_root,
            receipts_root: effects.receipts_root,
            next_terms: epochs::digest_of(&next),
        };
        if self.knows_vote_keys {
            self.attest(attestation, set);
        }
        if let Some(next) = next {
            self.turns = Turns::new(&next.set);
            self.epoch = next;
        }
    }

    fn attest(&self, attestation: Attestation, set: &ValidatorSet) {
        let votes: Vec<_> = set
            .indices()
            .zip(vote_keys())
            .map(|(index, key)| AttestationVote::sign(attestation, index, set, &key))
            .collect();
        self.store.save_attested(&AttestationCertificate::collect(set, &votes).unwrap()).unwrap();
    }

    fn blocks(&mut self, count: usize) {
        (0..count).for_each(|_| self.block());
    }

    /// Goes on after the last block by a recovery that nobody signed.
    fn recover(&mut self) {
        let (head, founders) = (self.store.head(), self.genesis.institutions.iter());
        let validators: Vec<_> = founders.filter_map(|founder| Some((founder.code, founder.candidate?))).collect();
        let content = Recovery {
            version: Version,
            chain: self.genesis.chain(),
            number: 1,
            made: head.timestamp,
            height: head.height,
            block: head.block,
            block_epoch: head.epoch,
            validators: List::try_from(validators).unwrap(),
        };
        let mut terms = self.epoch.terms.clone();
        (terms.validators.epoch, terms.after, terms.ends) = (content.epoch(), head.height, Timestamp::MAX);
        self.store.save_epoch(&terms).unwrap();
        self.epoch = EpochInForce::of(terms).unwrap();
        self.turns = Turns::new(&self.epoch.set);
        let recovery = SignedRecovery { content, signatures: Vec::new() };
        Recoveries::keep(&self.directory.path().join("data"), &recovery).unwrap();
    }

    /// Forgets what was before the end of the second epoch.
    fn prune(&self) {
        let keep = self.store.head().timestamp.since(CREATED.saturating_add(8500));
        self.store.prune(&self.batches, keep, || true).unwrap();
        assert_eq!(self.store.origin().unwrap().map(|origin| origin.height), Some(Height::new(8)));
    }

    /// Closes the stores, so that all is in tables.
    fn close(self) -> tempfile::TempDir {
        self.store.close().unwrap();
        self.batches.close().unwrap();
        self.directory
    }
}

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

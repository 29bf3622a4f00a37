//! Test chains with real signatures: each epoch has four blocks, and each block repeats a transaction of the one before.

use syndic_api_schema::genesis_file;
use syndic_consensus::election;
use syndic_consensus::turns::Turns;
use syndic_node_core::chain::disaster_recovery::Recoveries;
use syndic_node_core::chain::epochs::{self, EpochInForce};
use syndic_storage::{BatchStore, ChainStore, Commit};
use syndic_types::account::{AccountId, KeySet};
use syndic_types::asset::{AssetKind, Power, Powers};
use syndic_types::batch::{BatchLabel, seal};
use syndic_types::block::Block;
use syndic_types::certificate::{AttestationCertificate, Certificate};
use syndic_types::codec::{List, Version};
use syndic_types::genesis::{Candidate, Genesis, GenesisAccount, GenesisAsset, GenesisInstitution, Parameters};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Instruction, Transfer, TransferAmount};
use syndic_types::numbers::{Amount, Epoch, Height, Timestamp, View, Weight};
use syndic_types::recovery::{Recovery, SignedRecovery};
use syndic_types::reveal::RevealChain;
use syndic_types::signature::SecretKey;
use syndic_types::transaction::{SignedTransaction, Transaction, signers_of};
use syndic_types::validator_set::ValidatorSet;
use syndic_types::vote::{Attestation, AttestationVote, Subject, Vote};

const CODES: [&str; 4] = ["AA", "BB", "CC", "DD"];
pub(crate) const CREATED: Timestamp = Timestamp::new(1_764_000_000_000);

pub(crate) fn key(seed: u8) -> SecretKey {
    SecretKey::from_seed(&[seed; 32])
}

/// In the order of the codes, which is that of the validators.
fn vote_keys() -> impl Iterator<Item = SecretKey> {
    (40..44).map(key)
}

pub(crate) fn account(number: u64) -> AccountId {
    AccountId { institution: "AA".parse().unwrap(), number: number.into() }
}

pub(crate) fn genesis() -> Genesis {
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

pub(crate) struct World {
    pub(crate) directory: tempfile::TempDir,
    pub(crate) genesis: Genesis,
    pub(crate) store: ChainStore,
    pub(crate) batches: BatchStore,
    pub(crate) epoch: EpochInForce,
    pub(crate) turns: Turns,
    /// Without the vote keys, the chain gets blocks but no certificates.
    pub(crate) knows_vote_keys: bool,
    /// Whether executed ids are stored where nobody looks for them.
    pub(crate) hides_ids: bool,
    /// Added to the sequence numbers of batches, which makes another chain from the same genesis.
    pub(crate) fork: u64,
}

impl World {
    pub(crate) fn new() -> Self {
        let (directory, genesis) = (tempfile::tempdir().unwrap(), genesis());
        std::fs::write(directory.path().join("genesis.json"), genesis_file::to_text(&genesis)).unwrap();
        let data = directory.path().join("data");
        let (store, _) = ChainStore::open(&data, &genesis).unwrap();
        let batches = BatchStore::open(&data, genesis.chain()).unwrap();
        let epoch = EpochInForce::of(election::genesis_terms(&genesis).unwrap()).unwrap();
        store.save_epoch(&epoch.terms).unwrap();
        let turns = Turns::new(&epoch.set);
        Self { directory, genesis, store, batches, epoch, turns, knows_vote_keys: true, hides_ids: false, fork: 0 }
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
    pub(crate) fn block(&mut self) {
        let (head, chain, terms) = (self.store.head(), self.genesis.chain(), &self.epoch.terms);
        let (number, created) = (head.height.get() + 1, head.timestamp.saturating_add(1000));
        let label = BatchLabel {
            chain,
            epoch: terms.epoch(),
            author: "AA".parse().unwrap(),
            created,
            sequence: number + self.fork,
        };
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
        let finalization = self.knows_vote_keys.then_some(&finalization);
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

    pub(crate) fn attest(&self, attestation: Attestation, set: &ValidatorSet) {
        let votes: Vec<_> = set
            .indices()
            .zip(vote_keys())
            .map(|(index, key)| AttestationVote::sign(attestation, index, set, &key))
            .collect();
        self.store.save_attested(&AttestationCertificate::collect(set, &votes).unwrap()).unwrap();
    }

    pub(crate) fn blocks(&mut self, count: usize) {
        (0..count).for_each(|_| self.block());
    }

    /// Goes on after the last block by a recovery that nobody signed.
    pub(crate) fn recover(&mut self) {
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
    pub(crate) fn prune(&self) {
        let keep = self.store.head().timestamp.since(CREATED.saturating_add(8500));
        self.store.prune(&self.batches, keep, || true).unwrap();
        assert_eq!(self.store.origin().unwrap().map(|origin| origin.height), Some(Height::new(8)));
    }

    /// Closes the stores, so that all is in tables.
    pub(crate) fn close(self) -> tempfile::TempDir {
        self.store.close().unwrap();
        self.batches.close().unwrap();
        self.directory
    }
}

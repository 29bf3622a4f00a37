//! Fixtures for the tests of this crate and of the crates above it: four banks, and a node whose blocks the test makes.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a fixture that can't be built fails its test")]

use crate::chain::epochs::Epochs;
use crate::chain::members::Members;
use crate::chain::snapshots::Snapshots;
use crate::config::Config;
use crate::context::NodeContext;
use crate::mempool::submit::{StateAndWork, Submitter, Waiting};
use crate::mempool::waiters::Waiters;
use crate::process::clock;
use crate::process::status::StatusBoard;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use syndic_api_schema::genesis_file;
use syndic_network::{Network, NetworkConfig};
use syndic_storage::VoteJournal;
use syndic_storage::{BatchStore, ChainStore, Commit};
use syndic_types::account::{AccountId, KeySet};
use syndic_types::asset::{AssetKind, Power, Powers};
use syndic_types::batch::{BatchLabel, seal};
use syndic_types::block::Block;
use syndic_types::certificate::AttestationCertificate;
use syndic_types::codec::{List, Version};
use syndic_types::genesis::{
    Candidate, Genesis, GenesisAccount, GenesisAsset, GenesisInstitution, PROTOCOL_NEWEST, Parameters,
};
use syndic_types::governance::{Change, ProposalNumber};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Instruction, Order, Transfer, TransferAmount};
use syndic_types::numbers::{Amount, Epoch, Timestamp, View, Weight};
use syndic_types::reveal::RevealChain;
use syndic_types::signature::SecretKey;
use syndic_types::transaction::IdentifiedTransaction;
use syndic_types::transaction::{SignedTransaction, Transaction, signers_of};
use syndic_types::verified::Verified;
use syndic_types::vote::{Attestation, AttestationVote};
use tokio::sync::{mpsc, watch};

pub const CODES: [&str; 4] = ["AA", "BB", "CC", "DD"];

pub fn key(seed: u8) -> SecretKey {
    SecretKey::from_seed(&[seed; 32])
}

pub fn vote_keys() -> Vec<SecretKey> {
    (1..=4).map(key).collect()
}

pub fn account(number: u64) -> AccountId {
    AccountId { institution: "AA".parse().unwrap(), number: number.into() }
}

pub fn genesis() -> Genesis {
    let institution = |(code, vote_key): (&&str, &SecretKey)| GenesisInstitution {
        code: code.parse().unwrap(),
        name: format!("Bank {code}").parse().unwrap(),
        operator: KeySet::single(key(100 + code.as_bytes()[0]).public()),
        node_key: Some(key(50 + code.as_bytes()[0]).public()),
        candidate: Some(Candidate {
            vote_key: vote_key.public(),
            reveal: RevealChain::of_vote_key(vote_key, Epoch::ZERO, 64).anchor(),
        }),
        stake: Weight::new(100),
        approvals: List::try_from(vec![code.parse().unwrap()]).unwrap(),
    };
    let holder = |number: u64, amount: u64| GenesisAccount {
        account: account(number),
        keys: KeySet::single(key(9).public()),
        label: format!("holder {number}").parse().unwrap(),
        holdings: List::try_from(vec![("CZK".parse().unwrap(), Amount::new(amount))]).unwrap(),
    };
    Genesis {
        version: Version,
        name: "Four banks".parse().unwrap(),
        created: clock::now().saturating_sub(1000),
        parameters: Parameters { epoch_length: 0, ..Parameters::DEFAULT },
        institutions: List::try_from(CODES.iter().zip(&vote_keys()).map(institution).collect::<Vec<_>>()).unwrap(),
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
        accounts: List::try_from(vec![holder(1, 1000), holder(2, 9_007_199_254_740_993)]).unwrap(),
    }
}

/// One bank more than there must be, and epochs that end.
pub fn five_banks() -> Genesis {
    let (mut genesis, vote_key) = (genesis(), key(5));
    let mut institutions = genesis.institutions.clone().into_vec();
    institutions.push(GenesisInstitution {
        code: "EE".parse().unwrap(),
        node_key: Some(key(50 + b'E').public()),
        candidate: Some(Candidate {
            vote_key: vote_key.public(),
            reveal: RevealChain::of_vote_key(&vote_key, Epoch::ZERO, 64).anchor(),
        }),
        approvals: List::try_from(vec!["EE".parse().unwrap()]).unwrap(),
        ..institutions[0].clone()
    });
    genesis.institutions = List::try_from(institutions).unwrap();
    genesis.parameters.epoch_length = Parameters::DEFAULT.epoch_length;
    genesis
}

/// Writes the files of the nodes of four banks, each in a directory named by its code.
pub fn found(directory: &Path) {
    // Each directory gets a chain of its own.
    let name = directory.file_name().and_then(|name| name.to_str()?.parse().ok()).unwrap_or_default();
    let mut genesis = Genesis { name, created: Timestamp::new(5), parameters: Parameters::DEFAULT, ..genesis() };
    let mut institutions = genesis.institutions.into_vec();
    for ((institution, code), vote_key) in institutions.iter_mut().zip(["AB", "CD", "EF", "GH"]).zip(vote_keys()) {
        let (node, node_key) = (directory.join(code), key(50 + code.as_bytes()[0]));
        (institution.code, institution.node_key) = (code.parse().unwrap(), Some(node_key.public()));
        institution.approvals = List::try_from(vec![institution.code]).unwrap();
        std::fs::create_dir_all(node.join("data")).unwrap();
        crate::keys::node_key::write(&node.join("node.key"), &node_key).unwrap();
        VoteJournal::create(&node.join("data"), &vote_key).unwrap();
        let files = "genesis = \"genesis.json\"\ndata = \"data\"\nnode_key = \"node.key\"";
        std::fs::write(node.join("node.toml"), format!("institution = \"{code}\"\n{files}\n")).unwrap();
    }
    (genesis.institutions, genesis.assets, genesis.accounts) =
        (List::try_from(institutions).unwrap(), List::new(), List::new());
    for code in ["AB", "CD"] {
        std::fs::write(directory.join(code).join("genesis.json"), genesis_file::to_text(&genesis)).unwrap();
    }
}

/// The configuration of the first of them.
pub fn config(directory: &Path) -> Config {
    Config::load(&directory.join("AB/node.toml"), std::iter::empty(), &[]).unwrap()
}

/// A node with real stores and no consensus: the test seals, executes and attests what was submitted.
pub struct TestNode {
    pub shared: Arc<NodeContext>,
    pub waiting: mpsc::Receiver<Waiting>,
    pub executed: watch::Sender<u64>,
    pub stop: watch::Sender<bool>,
    /// Whether executed batches are missing from the batch store afterwards.
    pub loses_batches: bool,
    _directory: tempfile::TempDir,
}

impl TestNode {
    pub async fn new() -> Self {
        Self::of(genesis()).await
    }

    pub async fn of(genesis: Genesis) -> Self {
        Self::in_directory(tempfile::tempdir().unwrap(), genesis).await
    }

    pub async fn without_indexes() -> Self {
        let (directory, genesis) = (tempfile::tempdir().unwrap(), genesis());
        ChainStore::switch_off_indexes(directory.path(), genesis.chain()).unwrap();
        Self::in_directory(directory, genesis).await
    }

    async fn in_directory(directory: tempfile::TempDir, genesis: Genesis) -> Self {
        let (chain, identity) = (genesis.chain(), key(50 + b'A'));
        let store = Arc::new(ChainStore::open(directory.path(), &genesis).unwrap().0);
        let network = NetworkConfig::new(identity, chain, vec!["127.0.0.1:0".parse().unwrap()], Vec::new());
        let (network, _) = Network::start(network).await.unwrap();
        let genesis_file = directory.path().join("genesis.json");
        std::fs::write(&genesis_file, genesis_file::to_text(&genesis)).unwrap();
        let (board, (executed, seen)) = (Arc::new(StatusBoard::default()), watch::channel(0));
        let members = Arc::new(Members::read(&store).unwrap());
        let first = syndic_consensus::election::genesis_terms(&genesis).unwrap();
        let epochs = Arc::new(Epochs::new(crate::chain::epochs::resume(&store, &first).unwrap()));
        let view = StateAndWork {
            epochs: epochs.clone(),
            store: Arc::clone(&store),
            executed: seen.clone(),
            cache: Arc::default(),
            board: Arc::clone(&board),
            own: "AA".parse().unwrap(),
            members: members.clone(),
            node_keys: Arc::new(crate::keys::node_key::NodeKeys::new(
                directory.path().join("node.key"),
                key(50 + b'A'),
            )),
            outstanding: Arc::default(),
        };
        let (submitter, waiting) = Submitter::new(chain, view);
        let (stop, stopping) = watch::channel(false);
        let shared = Arc::new(NodeContext {
            protocol: PROTOCOL_NEWEST,
            ready: crate::config::ReadyBounds { behind: 20, late: 5 },
            known: Arc::default(),
            outstanding: Arc::default(),
            institution: "AA".parse().unwrap(),
            chain,
            genesis: Genesis { accounts: List::new(), ..genesis },
            genesis_file: Arc::new(std::fs::File::open(genesis_file).unwrap()),
            arriving: Arc::default(),
            epochs,
            members,
            data: directory.path().to_owned(),
            vote_key: None,
            snapshots: Arc::new(Snapshots::open(directory.path(), std::time::Duration::ZERO, &store)),
            batches: Arc::new(BatchStore::open(directory.path(), chain).unwrap()),
            store,
            network,
            submitter,
            waiters: Arc::new(Waiters::default()),
            reservations: Arc::default(),
            board,
            executed: seen,
            stopping,
        });
        Self { shared, waiting, executed, stop, loses_batches: false, _directory: directory }
    }

    /// Seals what waits, executes it in a block, and lets all attest it.
    pub fn step(&mut self) {
        let mut transactions = Vec::new();
        while let Ok(waiting) = self.waiting.try_recv() {
            transactions.push(waiting.transaction);
        }
        let earliest = self.shared.store.head().timestamp.saturating_add(1);
        self.execute(transactions, clock::now().max(earliest));
    }

    /// Executes transactions in a block of this time, and lets all attest it.
    pub fn execute(&self, transactions: Vec<Verified<IdentifiedTransaction>>, timestamp: Timestamp) {
        let shared = Arc::clone(&self.shared);
        let head = shared.store.head();
        let label = BatchLabel {
            chain: shared.chain,
            epoch: Epoch::ZERO,
            author: "AA".parse().unwrap(),
            created: timestamp,
            sequence: head.height.get(),
        };
        let batch = seal(label, transactions, &key(50 + b'A')).unwrap();
        let has_batch = !batch.ids.is_empty();
        if has_batch && !self.loses_batches {
            shared.batches.put_all(&[&batch]).unwrap();
        }
        let block = Block {
            view: View::new(head.height.get() + 1),
            height: head.height.next().unwrap(),
            parent: head.block,
            timestamp,
            batches: List::try_from(if has_batch { vec![batch.digest] } else { Vec::new() }).unwrap(),
            ..Block::genesis(shared.chain, Timestamp::ZERO)
        };
        let batch = batch.into_inner();
        let batches = if has_batch { vec![&batch] } else { Vec::new() };
        let effects = shared
            .store
            .with_state(|state| syndic_ledger::execute(state, &block, shared.genesis.parameters.protocol, &batches))
            .unwrap();
        let committed = shared.store.commit(&Commit { block: &block, finalization: None, effects: &effects }).unwrap();
        shared.reservations.executed(&effects.changes);
        let attestation = Attestation {
            version: Version,
            chain: shared.chain,
            epoch: Epoch::ZERO,
            height: block.height,
            block: block.digest(),
            state_root: committed.state_root,
            receipts_root: effects.receipts_root,
            next_terms: None,
        };
        let keys = vote_keys();
        let epoch = shared.epoch();
        let votes = epoch.set.indices().zip(&keys);
        let votes: Vec<_> =
            votes.map(|(index, key)| AttestationVote::sign(attestation, index, &epoch.set, key)).collect();
        let certificate = AttestationCertificate::collect(&epoch.set, &votes).unwrap();
        shared.store.save_attested(&certificate).unwrap();
        shared.board.attested.store(block.height.get(), Ordering::Relaxed);
        shared.board.post_turns(Epoch::ZERO, crate::chain::epochs::turns_until_now(&shared.store, &epoch).unwrap());
        shared.submitter.pending().forget(batch.ids.iter());
        self.executed.send_replace(block.height.get());
        shared.waiters.wake(batch.ids.iter());
    }

    pub fn pay(&self, amount: u64, order: Option<&str>) -> SignedTransaction {
        let transfer = Transfer {
            from: account(1),
            to: account(2),
            asset: "CZK".parse().unwrap(),
            amount: TransferAmount::Exact(Amount::new(amount)),
            order: order.map(|id| Order { run: "2026-11".parse().unwrap(), id: id.parse().unwrap() }),
            end_to_end_id: None,
            remittance: None,
            refundable_until: None,
        };
        self.sign(Instruction::Transfer(transfer), clock::now().saturating_add(60_000))
    }

    pub fn sign(&self, instruction: Instruction, valid_until: Timestamp) -> SignedTransaction {
        let content = Transaction {
            version: Version,
            chain: self.shared.chain,
            valid_until,
            reference: crate::process::entropy::bytes().unwrap(),
            signers: signers_of(&[key(9)]),
            instructions: List::try_from(vec![instruction]).unwrap(),
        };
        content.sign(&[key(9)])
    }

    /// Submits a transaction without the API, and requires that it is accepted.
    pub async fn submit_directly(&self, signed: SignedTransaction) {
        self.shared.submitter.submit_all(vec![Ok(signed)], None).await.remove(0).unwrap();
    }

    /// The others suspend the institution of this node, in a block of its own.
    pub async fn suspend(&mut self) {
        let [own, others @ ..]: [InstitutionCode; 4] = CODES.map(|code| code.parse().unwrap());
        let changes = List::try_from(vec![Change::Suspend { institution: own }]).unwrap();
        let mut instructions = vec![Instruction::Propose { by: own, changes, reason: "a test".parse().unwrap() }];
        instructions.extend(others.map(|by| Instruction::Vote { by, proposal: ProposalNumber(1), approves: true }));
        let operators = CODES.map(|code| key(100 + code.as_bytes()[0]));
        let mut content = self.pay(1, None).content;
        content.instructions = List::try_from(instructions).unwrap();
        content.signers = signers_of(&operators);
        self.submit_directly(content.sign(&operators)).await;
        self.step();
    }
}

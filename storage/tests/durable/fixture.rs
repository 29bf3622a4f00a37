//! A small consortium, its blocks and its votes, all with real signatures.

use std::ops::Range;
use std::path::Path;
use std::sync::{Arc, LazyLock, Mutex};
use syndic_consensus::election::genesis_set;
use syndic_ledger::{Effects, execute};
use syndic_storage::{ChainStart, ChainStore, Commit, StorageError};
use syndic_types::account::{AccountId, AccountNumber, KeySet};
use syndic_types::asset::{AssetCode, AssetKind, Power, Powers};
use syndic_types::batch::{Batch, BatchContent, BatchLabel, CheckedBatch, seal};
use syndic_types::block::Block;
use syndic_types::certificate::{AttestationCertificate, Certificate};
use syndic_types::codec::{List, Text, Version};
use syndic_types::genesis::{
    Candidate, ChainId, Genesis, GenesisAccount, GenesisAsset, GenesisInstitution, Parameters,
};
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Instruction, Transfer, TransferAmount};
use syndic_types::numbers::{Amount, Epoch, Height, Timestamp, View, Weight};
use syndic_types::reveal::RevealChain;
use syndic_types::signature::{PublicKey, SecretKey};
use syndic_types::transaction::{SIGNERS_MAX, SignedTransaction, Transaction, signers_of};
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};
use syndic_types::verified::Verified;
use syndic_types::vote::{Attestation, AttestationVote, Subject, Vote};

pub(crate) const CREATED: Timestamp = Timestamp::new(1_764_000_000_000);
const CODES: [&str; 4] = ["AA", "BB", "CC", "DD"];

pub(crate) fn key(number: u8) -> SecretKey {
    SecretKey::from_seed(&[number; 32])
}

pub(crate) fn vote_key(index: u8) -> SecretKey {
    key(40 + index)
}

pub(crate) fn code(place: usize) -> InstitutionCode {
    CODES[place].parse().unwrap()
}

pub(crate) fn asset() -> AssetCode {
    "CZK".parse().unwrap()
}

pub(crate) fn account(number: u64) -> AccountId {
    AccountId { institution: code(0), number: AccountNumber::parse(&number.to_string()).unwrap() }
}

fn list<T: std::fmt::Debug, const MAX: usize>(elements: Vec<T>) -> List<T, MAX> {
    List::try_from(elements).unwrap()
}

fn institution(place: usize) -> GenesisInstitution {
    let number = place as u8;
    let vote_key = vote_key(number);
    GenesisInstitution {
        code: code(place),
        name: Text::default(),
        operator: KeySet::single(key(10 + number).public()),
        node_key: Some(key(20 + number).public()),
        candidate: Some(Candidate {
            vote_key: vote_key.public(),
            reveal: RevealChain::of_vote_key(&vote_key, Epoch::ZERO, 64).anchor(),
        }),
        stake: Weight::new(100),
        approvals: list((0..4).map(code).collect()),
    }
}

/// A genesis with accounts 1 to `accounts`, each holding a million.
pub(crate) fn genesis(accounts: u64) -> Genesis {
    let keys = KeySet::single(key(1).public());
    let open = |number| GenesisAccount {
        account: account(number),
        keys: keys.clone(),
        label: Text::default(),
        holdings: list(vec![(asset(), Amount::new(1_000_000))]),
    };
    let genesis = Genesis {
        version: Version,
        name: Text::default(),
        created: CREATED,
        parameters: Parameters::DEFAULT,
        institutions: list((0..4).map(institution).collect()),
        assets: list(vec![GenesisAsset {
            asset: asset(),
            issuer: code(0),
            kind: AssetKind::Currency,
            decimals: 2,
            name: Text::default(),
            supply_max: None,
            powers: Powers { freeze: Power::Never },
        }]),
        accounts: list((1..=accounts).map(open).collect()),
    };
    genesis.check().unwrap();
    genesis
}

pub(crate) fn set(genesis: &Genesis) -> ValidatorSet {
    genesis_set(genesis).unwrap()
}

pub(crate) fn transfer(genesis: &Genesis, from: u64, to: u64, now: Timestamp, reference: u64) -> SignedTransaction {
    unsigned_transfer(genesis.chain(), from, to, now, reference).sign(&[key(1)])
}

/// Who signs for every account.
static PAYERS: LazyLock<List<PublicKey, SIGNERS_MAX>> = LazyLock::new(|| signers_of(&[key(1)]));

pub(crate) fn unsigned_transfer(chain: ChainId, from: u64, to: u64, now: Timestamp, reference: u64) -> Transaction {
    let mut bytes = [0; 16];
    bytes[..8].copy_from_slice(&reference.to_be_bytes());
    let transfer = Transfer {
        from: account(from),
        to: account(to),
        asset: asset(),
        amount: TransferAmount::Exact(Amount::new(1)),
        order: None,
        end_to_end_id: None,
        remittance: None,
        refundable_until: None,
    };
    Transaction {
        version: Version,
        chain,
        valid_until: now.saturating_add(120_000),
        reference: bytes,
        signers: PAYERS.clone(),
        instructions: list(vec![Instruction::Transfer(transfer)]),
    }
}

/// A batch of numbered transfers among so many accounts, two of which lie far apart. They have no signatures, which take most of
/// the time otherwise: execution leaves them to others.
pub(crate) fn unsigned_batch(chain: ChainId, accounts: u64, numbers: Range<u64>, created: Timestamp) -> CheckedBatch {
    let sequence = numbers.start;
    let account = |place: u64| place.wrapping_mul(0x9e37_79b9_7f4a_7c15) % accounts + 1;
    let transfer = |number| unsigned_transfer(chain, account(2 * number), account(2 * number + 1), created, number);
    unsigned_batch_of(chain, numbers.map(transfer).collect(), created, sequence)
}

pub(crate) fn unsigned_batch_of(
    chain: ChainId,
    contents: Vec<Transaction>,
    created: Timestamp,
    sequence: u64,
) -> CheckedBatch {
    let transactions: Vec<_> =
        contents.into_iter().map(|content| SignedTransaction { content, signatures: List::default() }).collect();
    let ids = transactions.iter().map(|transaction| transaction.content.id()).collect();
    let (epoch, author, transactions) = (Epoch::ZERO, code(0), list(transactions));
    let content = BatchContent { version: Version, chain, epoch, author, created, sequence, transactions };
    let digest = content.digest();
    CheckedBatch { digest, ids, batch: Batch { signature: key(20).sign_digest(&digest), content }, bytes: 0 }
}

pub(crate) fn batch(
    genesis: &Genesis,
    transactions: Vec<SignedTransaction>,
    created: Timestamp,
    sequence: u64,
) -> Verified<CheckedBatch> {
    let chain = genesis.chain();
    let verified = transactions.into_iter().map(|transaction| transaction.verify(chain).unwrap()).collect();
    let label = BatchLabel { chain, epoch: Epoch::ZERO, author: code(0), created, sequence };
    seal(label, verified, &key(20)).unwrap()
}

/// A block and what it does, ready to be committed.
pub(crate) struct Executed {
    pub(crate) block: Block,
    pub(crate) finalization: Verified<Certificate>,
    pub(crate) effects: Effects,
}

impl Executed {
    pub(crate) fn commit(&self) -> Commit<'_> {
        Commit { block: &self.block, finalization: Some(&self.finalization), effects: &self.effects }
    }
}

/// Executes the next block, a second after the last one.
pub(crate) fn next_block(store: &ChainStore, genesis: &Genesis, batches: &[&CheckedBatch]) -> Executed {
    block_at(store, genesis, batches, store.head().timestamp.saturating_add(1000))
}

/// Executes the next block, of a certain time.
pub(crate) fn block_at(
    store: &ChainStore,
    genesis: &Genesis,
    batches: &[&CheckedBatch],
    timestamp: Timestamp,
) -> Executed {
    let head = store.head();
    let height = head.height.next().unwrap();
    let block = Block {
        version: Version,
        chain: genesis.chain(),
        epoch: Epoch::ZERO,
        view: View::new(height.get()),
        height,
        parent: head.block,
        timestamp,
        batches: list(batches.iter().map(|batch| batch.digest).collect()),
        reveal: Digest::ZERO,
    };
    let effects = store.with_state(|state| execute(state, &block, genesis.parameters.protocol, batches)).unwrap();
    let finalization = certificate(&set(genesis), block.view, Subject::Finalize(block.digest()));
    Executed { block, finalization, effects }
}

pub(crate) fn vote(set: &ValidatorSet, index: u8, view: u64, subject: Subject) -> Verified<Vote> {
    Vote::sign(View::new(view), subject, ValidatorIndex(u16::from(index)), set, &vote_key(index))
}

pub(crate) fn certificate(set: &ValidatorSet, view: View, subject: Subject) -> Verified<Certificate> {
    let votes: Vec<_> = (0..3).map(|index| vote(set, index, view.get(), subject)).collect();
    Certificate::collect(set, &votes).unwrap()
}

pub(crate) fn attestation_vote(
    set: &ValidatorSet,
    index: u8,
    height: Height,
    state_root: Digest,
) -> Verified<AttestationVote> {
    let attestation = Attestation {
        version: Version,
        chain: set.chain(),
        epoch: set.epoch(),
        height,
        block: Digest::ZERO,
        state_root,
        receipts_root: Digest::ZERO,
        next_terms: None,
    };
    AttestationVote::sign(attestation, ValidatorIndex(u16::from(index)), set, &vote_key(index))
}

pub(crate) fn attested(set: &ValidatorSet, height: Height, state_root: Digest) -> Verified<AttestationCertificate> {
    let votes: Vec<_> = (0..3).map(|index| attestation_vote(set, index, height, state_root)).collect();
    AttestationCertificate::collect(set, &votes).unwrap()
}

pub(crate) fn open(directory: &Path, genesis: &Genesis) -> (ChainStore, ChainStart) {
    ChainStore::open(directory, genesis).unwrap()
}

/// Runs blocks of a few transfers each, among ten accounts.
pub(crate) fn run_blocks(store: &ChainStore, genesis: &Genesis, count: u64) {
    for _ in 0..count {
        let head = store.head();
        let now = head.timestamp.saturating_add(1000);
        let first = head.height.get() * 10;
        let transfers = (first..first + 5).map(|n| transfer(genesis, n % 10 + 1, (n + 3) % 10 + 1, now, n)).collect();
        let batch = batch(genesis, transfers, head.timestamp, first);
        store.commit(&next_block(store, genesis, &[&batch]).commit()).unwrap();
    }
}

/// The files of a directory that end in `.log` and hold something, newest last.
pub(crate) fn logs(directory: &Path) -> Vec<std::path::PathBuf> {
    let entries = std::fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path());
    let mut logs: Vec<_> = entries.filter(|path| path.extension().is_some_and(|ending| ending == "log")).collect();
    logs.retain(|path| std::fs::metadata(path).unwrap().len() > 0);
    logs.sort();
    logs
}

/// Copies a directory as it lies on the disk: what a kill at this instant would leave.
pub(crate) fn copy(from: &Path, to: &Path) {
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

pub(crate) fn text<T>(result: Result<T, StorageError>) -> String {
    result.err().unwrap().to_string()
}

/// The lines that are logged as warnings or errors while something runs.
pub(crate) fn warnings(act: impl FnOnce()) -> Vec<String> {
    let lines = Lines::default();
    tracing::subscriber::with_default(lines.clone(), act);
    let lines = lines.0.lock().unwrap();
    lines.clone()
}

#[derive(Clone, Default)]
struct Lines(Arc<Mutex<Vec<String>>>);

struct Line(String);

impl tracing::field::Visit for Line {
    fn record_debug(&mut self, _: &tracing::field::Field, value: &dyn std::fmt::Debug) {
        self.0 += &format!("{value:?} ");
    }
}

impl tracing::Subscriber for Lines {
    fn enabled(&self, metadata: &tracing::Metadata<'_>) -> bool {
        *metadata.level() <= tracing::Level::WARN
    }

    fn new_span(&self, _: &tracing::span::Attributes<'_>) -> tracing::span::Id {
        tracing::span::Id::from_u64(1)
    }

    fn record(&self, _: &tracing::span::Id, _: &tracing::span::Record<'_>) {}

    fn record_follows_from(&self, _: &tracing::span::Id, _: &tracing::span::Id) {}

    fn event(&self, event: &tracing::Event<'_>) {
        let mut line = Line(String::new());
        event.record(&mut line);
        self.0.lock().unwrap().push(line.0);
    }

    fn enter(&self, _: &tracing::span::Id) {}

    fn exit(&self, _: &tracing::span::Id) {}
}

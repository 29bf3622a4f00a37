//! A small consortium in memory: the ledger's state and the model's side by side, driven by steps of a program.

mod comparison;
mod orders;
mod room;

use crate::auctions::Auction;
use crate::consortium::{Fate, Member, Standing};
use crate::gifts::Gift;
use crate::reference::{Account, Asset, Model, Status, Verdict};
use crate::vouchers::{Became, Shown};
pub(crate) use orders::Order;
use std::collections::BTreeMap;
use std::sync::OnceLock;
use syndic_ledger::{BlockContext, Effects, StateRead, Unreadable, audit, dry_run, genesis_state};
use syndic_types::account::{AccountId, AccountNumber, KeySet, WeightedKey};
use syndic_types::asset::{AssetCode, AssetKind, Power, Powers};
use syndic_types::batch::{Batch, BatchContent, CheckedBatch};
use syndic_types::block::Block;
use syndic_types::codec::{List, Version};
use syndic_types::genesis::{
    Candidate, ChainId, Genesis, GenesisAccount, GenesisAsset, GenesisInstitution, Parameters,
};
use syndic_types::hash::{Context, Digest, hash};
use syndic_types::instruction::{Actor, Instruction, PaymentId, Requirement};
use syndic_types::numbers::{Amount, Epoch, Timestamp, View, Weight};
use syndic_types::receipt::{Change, Outcome, Place};
use syndic_types::reveal::RevealAnchor;
use syndic_types::signature::{PublicKey, SecretKey, Signature};
use syndic_types::state::{AccountStatus, ProposalOutcome, StateKey, StateValue};
use syndic_types::transaction::{IdentifiedTransaction, SignedTransaction, Transaction, TransactionId};
use syndic_types::voucher;

/// 2026-11-25T00:00:00Z.
pub(crate) const START: u64 = 1_795_564_800_000;
/// The shortest retention that a genesis allows.
pub(crate) const RETENTION: u64 = 60_000;
pub(crate) const ACCOUNTS: u8 = 6;

pub(crate) fn key(number: u8) -> PublicKey {
    static KEYS: OnceLock<Vec<PublicKey>> = OnceLock::new();
    let keys = KEYS.get_or_init(|| (0..=255).map(|byte| SecretKey::from_seed(&[byte; 32]).public()).collect());
    keys[usize::from(number)]
}

pub(crate) fn key_set(threshold: u32, numbers: &[u8]) -> KeySet {
    let keys = numbers.iter().map(|number| WeightedKey { key: key(*number), weight: 1 }).collect::<Vec<_>>();
    KeySet { threshold, keys: List::try_from(keys).unwrap() }
}

/// Accounts 0 to 2 belong to YZ, 3 to 4 to BK and are open from the start; 5, of YZ, is not.
pub(crate) fn account(number: u8) -> AccountId {
    let institution = if (3..5).contains(&number) { "BK" } else { "YZ" };
    AccountId { institution: institution.parse().unwrap(), number: AccountNumber::from(u64::from(number) + 1) }
}

/// The keys that an account has at first, or may be given: no two accounts share one.
pub(crate) fn account_keys(number: u8, generation: u8) -> KeySet {
    let base = number * 10 + generation * 3;
    if number == 1 { key_set(2, &[base, base + 1, base + 2]) } else { key_set(1, &[base]) }
}

/// CZK is YZ's, bounded and can be frozen; PTS is BK's, unbounded and can't; NEW does not exist at first; there are no
/// units yet of the vouchers VOU, which are indivisible, and CARD, which have cents; both are YZ's.
pub(crate) fn asset(number: u8) -> AssetCode {
    ["CZK", "PTS", "NEW", "VOU", "CARD"][usize::from(number)].parse().unwrap()
}

pub(crate) fn genesis(start: u64) -> Genesis {
    let institution = |code: &str, operator| GenesisInstitution {
        code: code.parse().unwrap(),
        name: code.parse().unwrap(),
        operator,
        node_key: Some(key(if code == "YZ" { 200 } else { 201 })),
        candidate: (code == "YZ").then(|| Candidate {
            vote_key: key(202),
            reveal: RevealAnchor { anchor: Digest::ZERO, links: 1, epoch: Epoch::ZERO },
        }),
        // YZ decides alone at first.
        stake: Weight::new(if code == "YZ" { 3 } else { 1 }),
        approvals: List::new(),
    };
    let of = |number: u8, code: &str, issuer: &str, supply_max, freeze| GenesisAsset {
        asset: asset(number),
        issuer: issuer.parse().unwrap(),
        kind: if number < 3 { AssetKind::Currency } else { AssetKind::Voucher },
        decimals: if number == 3 { 0 } else { 2 },
        name: code.parse().unwrap(),
        supply_max,
        powers: Powers { freeze },
    };
    let open = |number: u8| GenesisAccount {
        account: account(number),
        keys: account_keys(number, 0),
        label: "first".parse().unwrap(),
        holdings: List::try_from(vec![(asset(0), Amount::new(100)), (asset(1), Amount::new(50))]).unwrap(),
    };
    let mut accounts: Vec<_> = (0..5).map(open).collect();
    accounts.sort_by_key(|account| account.account);
    Genesis {
        version: Version,
        name: "model".parse().unwrap(),
        created: Timestamp::new(start),
        // The reference models have the rules of protocol 3.
        parameters: Parameters { order_retention: RETENTION, protocol: 3, ..Parameters::DEFAULT },
        institutions: List::try_from(vec![
            institution("BK", key_set(2, &[101, 102])),
            institution("YZ", key_set(1, &[100])),
        ])
        .unwrap(),
        assets: List::try_from(vec![
            of(4, "card", "YZ", Some(Amount::new(90)), Power::Now),
            of(0, "koruna", "YZ", Some(Amount::new(1000)), Power::Now),
            of(1, "points", "BK", None, Power::Never),
            of(3, "voucher", "YZ", Some(Amount::new(9)), Power::Now),
        ])
        .unwrap(),
        accounts: List::try_from(accounts).unwrap(),
    }
}

/// The ledger's state.
#[derive(Default)]
pub(crate) struct Store {
    pub(crate) values: BTreeMap<StateKey, StateValue>,
    pub(crate) executed: BTreeMap<TransactionId, Timestamp>,
}

impl StateRead for Store {
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        Ok(self.values.get(key).cloned())
    }

    fn entries(&self) -> u64 {
        self.values.len() as u64
    }

    fn is_executed(&self, id: &TransactionId, _: Timestamp) -> Result<bool, Unreadable> {
        Ok(self.executed.contains_key(id))
    }
}

impl Store {
    pub(crate) fn commit(&mut self, effects: &Effects) {
        for (key, value) in &effects.changes {
            match value {
                Some(value) => drop(self.values.insert(*key, value.clone())),
                None => drop(self.values.remove(key)),
            }
        }
        self.executed.extend(effects.entries.iter().map(|entry| (entry.id, entry.valid_until)));
        let expired = &effects.expired_id_minutes;
        self.executed.retain(|_, valid_until| !expired.contains(&(valid_until.get() / 60_000)));
    }
}

/// Who signs, compared with the fewest keys that suffice.
#[derive(Debug, Clone)]
pub(crate) enum Signers {
    Exact,
    Without(usize),
    With(u8),
}

#[derive(Debug, Clone)]
pub(crate) enum Submission {
    Fresh { orders: Vec<Order>, signers: Signers, validity: u64 },
    Resent(usize),
    Resigned(usize),
}

#[derive(Debug, Clone)]
pub(crate) enum Advance {
    By(u64),
    /// To a deadline noted so far: which, and 0 to 2 for one millisecond before, at, after.
    ToDeadline(usize, u64),
}

/// How a step's transactions reach the ledger.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Division {
    /// In one block, of so many batches.
    Batches(usize),
    /// In a block each, all of the same time.
    Blocks,
}

pub(crate) type Program = Vec<(Advance, Vec<Submission>)>;

pub(crate) struct World {
    pub(crate) store: Store,
    pub(crate) model: Model,
    pub(crate) now: u64,
    block: Block,
    sent: Vec<Transaction>,
    payments: Vec<PaymentId>,
    /// All instructions that were applied, with some to spare.
    made: Vec<PaymentId>,
    deadlines: Vec<u64>,
    replayed: BTreeMap<(AccountId, AssetCode), i128>,
    references: u64,
    batches: u64,
    /// The transactions of each step, with its time.
    pub(crate) history: Vec<(u64, Vec<Transaction>)>,
    /// What became of each transaction, in order.
    pub(crate) outcomes: Vec<String>,
}

impl World {
    pub(crate) fn new(start: u64) -> Self {
        Self::of(&genesis(start))
    }

    /// The world of another genesis.
    pub(crate) fn of(genesis: &Genesis) -> Self {
        genesis.check().unwrap();
        let store = Store { values: genesis_state(genesis), executed: BTreeMap::new() };
        let mut model = Model::new(genesis.parameters);
        let mut replayed = BTreeMap::new();
        for institution in &genesis.institutions {
            let member = Member {
                keys: institution.operator.clone(),
                stake: institution.stake.get(),
                standing: Standing::In,
                node_key: institution.node_key,
                vote_key: institution.candidate.map(|candidate| candidate.vote_key),
                is_ready: false,
                is_barred: false,
                approvals: institution.approvals.to_vec(),
            };
            model.members.insert(institution.code, member);
        }
        for asset in &genesis.assets {
            let max = asset.supply_max.map(Amount::get);
            let can_freeze = asset.powers.freeze == Power::Now;
            let (issuer, decimals, is_voucher) = (asset.issuer, asset.decimals, asset.kind == AssetKind::Voucher);
            model.assets.insert(asset.asset, Asset { issuer, decimals, supply: 0, max, can_freeze, is_voucher });
        }
        for account in &genesis.accounts {
            let label = account.label.to_string();
            model
                .accounts
                .insert(account.account, Account { keys: account.keys.clone(), label, status: Status::Active });
            for (asset, amount) in &account.holdings {
                model.holdings.insert((account.account, *asset), amount.get());
                model.assets.get_mut(asset).unwrap().supply += u128::from(amount.get());
                replayed.insert((account.account, *asset), i128::from(amount.get()));
            }
        }
        let block = Block::genesis(genesis.chain(), genesis.created);
        let (sent, payments, made, deadlines, history, outcomes) = Default::default();
        Self {
            store,
            model,
            now: genesis.created.get(),
            block,
            sent,
            payments,
            made,
            deadlines,
            replayed,
            references: 0,
            batches: 0,
            history,
            outcomes,
        }
    }

    fn advance(&mut self, advance: &Advance) {
        self.now = match advance {
            Advance::By(milliseconds) => self.now + milliseconds,
            Advance::ToDeadline(..) if self.deadlines.is_empty() => self.now + 1,
            Advance::ToDeadline(which, offset) => {
                (self.deadlines[which % self.deadlines.len()] + offset - 1).max(self.now + 1)
            }
        };
    }

    /// Runs a block of a program on both sides and compares them.
    pub(crate) fn step(&mut self, advance: &Advance, submissions: &[Submission], division: Division) {
        self.advance(advance);
        let transactions: Vec<Transaction> =
            submissions.iter().map(|submission| self.transaction(submission)).collect();
        if let Some(first) = transactions.first() {
            self.check_authority(first);
        }
        self.history.push((self.now, transactions.clone()));
        match division {
            Division::Batches(batches) => self.block(&transactions, batches),
            Division::Blocks => transactions.chunks(1).for_each(|single| self.block(single, 1)),
        }
        self.deadlines.extend(self.model.orders.values().map(|(until, _)| *until));
    }

    /// Runs transactions that were made elsewhere at a time, on both sides, and compares them.
    pub(crate) fn replay(&mut self, now: u64, transactions: &[Transaction]) {
        self.now = now;
        self.block(transactions, 1);
    }

    pub(crate) const fn chain(&self) -> ChainId {
        self.block.chain
    }

    fn block(&mut self, transactions: &[Transaction], batches: usize) {
        let mut judge = |transaction: &Transaction| {
            let id = transaction.id();
            (id, self.model.judge(self.now, id, transaction))
        };
        let verdicts: Vec<(TransactionId, Verdict)> = transactions.iter().map(&mut judge).collect();
        self.follow(&verdicts, transactions, batches);
    }

    /// The ledger executes what the model has judged.
    fn follow(&mut self, verdicts: &[(TransactionId, Verdict)], transactions: &[Transaction], batches: usize) {
        let effects = self.execute(transactions, batches);
        self.compare_outcomes(verdicts, &effects);
        self.store.commit(&effects);
        self.compare_states();
    }

    pub(crate) fn execute(&mut self, transactions: &[Transaction], batches: usize) -> Effects {
        let size = transactions.len().div_ceil(batches).max(1);
        let batches: Vec<CheckedBatch> = transactions.chunks(size).map(|chunk| self.batch(chunk)).collect();
        self.block = Block {
            height: self.block.height.next().unwrap(),
            parent: self.block.digest(),
            view: View::new(self.block.view.get() + 1),
            timestamp: Timestamp::new(self.now),
            batches: List::try_from(batches.iter().map(|batch| batch.digest).collect::<Vec<_>>()).unwrap(),
            ..self.block.clone()
        };
        let (keys, batches) = (self.store.values.keys(), Vec::from_iter(&batches));
        crate::filtering::execute_with_both_filters(&self.store, keys, &self.block, self.model.protocol, &batches)
    }

    fn batch(&mut self, transactions: &[Transaction]) -> CheckedBatch {
        self.batches += 1;
        let signed: Vec<_> = transactions.iter().cloned().map(unsigned).collect();
        let content = BatchContent {
            version: Version,
            chain: self.block.chain,
            epoch: Epoch::ZERO,
            author: "YZ".parse().unwrap(),
            created: Timestamp::new(self.now),
            sequence: self.batches,
            transactions: List::try_from(signed).unwrap(),
        };
        let ids = transactions.iter().map(Transaction::id).collect();
        let digest = content.digest();
        CheckedBatch { digest, ids, batch: Batch { content, signature: Signature::Ed25519([0; 64]) }, bytes: 0 }
    }

    pub(crate) fn transaction(&mut self, submission: &Submission) -> Transaction {
        self.references += 1;
        let mut reference = [0; 16];
        reference[..8].copy_from_slice(&self.references.to_le_bytes());
        let now = self.now;
        let valid_until = |validity: u64| Timestamp::new(now + validity);
        let transaction = match submission {
            Submission::Resent(which) if !self.sent.is_empty() => return self.sent[which % self.sent.len()].clone(),
            Submission::Resigned(which) if !self.sent.is_empty() => {
                let valid_until = valid_until(60_000);
                Transaction { reference, valid_until, ..self.sent[which % self.sent.len()].clone() }
            }
            Submission::Resent(_) | Submission::Resigned(_) => {
                let fact = Requirement::Time { from: Timestamp::ZERO, until: Timestamp::MAX };
                self.signed(vec![Instruction::Require(fact)], &Signers::Exact, reference, valid_until(1))
            }
            Submission::Fresh { orders, signers, validity } => {
                let instructions = orders.iter().map(|order| self.instruction(order)).collect();
                self.signed(instructions, signers, reference, valid_until(*validity))
            }
        };
        let until = transaction.valid_until.get();
        // Its slot of ids goes with the minute, what it notes with the hour.
        self.deadlines.extend([until, until.next_multiple_of(60_000), until.next_multiple_of(3_600_000)]);
        self.sent.push(transaction.clone());
        transaction
    }

    fn signed(
        &self,
        instructions: Vec<Instruction>,
        signers: &Signers,
        reference: [u8; 16],
        valid_until: Timestamp,
    ) -> Transaction {
        let mut keys: Vec<PublicKey> = Vec::new();
        for (place, instruction) in instructions.iter().enumerate() {
            let earlier = &instructions[..place];
            for (set, _) in self.model.needed_keys(self.now, earlier, instruction).into_iter().flatten() {
                keys.extend(set.keys.iter().take(set.threshold as usize).map(|key| key.key));
            }
        }
        keys.sort();
        keys.dedup();
        match signers {
            Signers::Exact => {}
            Signers::Without(which) if keys.len() > 1 => drop(keys.remove(which % keys.len())),
            Signers::Without(_) => keys = vec![key(254)],
            Signers::With(number) => keys.push(key(*number)),
        }
        if keys.is_empty() {
            keys.push(key(255));
        }
        keys.sort();
        keys.dedup();
        keys.truncate(16);
        Transaction {
            version: Version,
            chain: self.block.chain,
            valid_until,
            reference,
            signers: List::try_from(keys).unwrap(),
            instructions: List::try_from(instructions).unwrap(),
        }
    }

    fn dry(&self, transaction: Transaction) -> Outcome {
        let id = transaction.id();
        let transaction = IdentifiedTransaction { id, signed: unsigned(transaction) };
        let moment = BlockContext {
            now: Timestamp::new(self.now),
            epoch: Epoch::ZERO,
            protocol: self.model.protocol,
            randomness: Digest::ZERO,
        };
        dry_run(&self.store, moment, &transaction).unwrap()
    }

    /// Invariants 14 and 15: no required signature can be left out, and an unrelated one changes nothing.
    fn check_authority(&self, transaction: &Transaction) {
        let shape = |outcome: &Outcome| match outcome {
            Outcome::Applied { .. } => "applied".to_owned(),
            Outcome::Refused(refusal) => format!("{} {}", refusal.instruction, refusal.reason.code()),
        };
        let mut more = transaction.signers.to_vec();
        more.push(key(253));
        more.sort();
        let outcome = self.dry(transaction.clone());
        if let Ok(signers) = List::try_from(more) {
            assert_eq!(shape(&self.dry(Transaction { signers, ..transaction.clone() })), shape(&outcome));
        }
        let exact = self.signed(transaction.instructions.to_vec(), &Signers::Exact, [0; 16], transaction.valid_until);
        let needs_nobody = exact.signers.contains(&key(255));
        if needs_nobody || !matches!(self.dry(exact.clone()), Outcome::Applied { .. }) {
            return;
        }
        for place in 0..exact.signers.len() {
            let mut fewer = exact.signers.to_vec();
            fewer.remove(place);
            let outcome = self.dry(Transaction { signers: List::try_from(fewer).unwrap(), ..exact.clone() });
            let said = shape(&outcome);
            assert!(
                said.ends_with(" unauthorised") || said.ends_with(" no_link"),
                "{outcome:?} without signer {place} of {exact:?}"
            );
        }
    }
}

pub(crate) fn unsigned(content: Transaction) -> SignedTransaction {
    SignedTransaction { content, signatures: List::new() }
}

pub(crate) fn document(number: u8) -> syndic_types::instruction::DocumentHash {
    syndic_types::instruction::DocumentHash::Blake3(*hash(Context::Document, &[number]).as_bytes())
}

pub(crate) fn author(number: u8) -> Actor {
    if number == ACCOUNTS { Actor::Institution("YZ".parse().unwrap()) } else { Actor::Account(account(number)) }
}

//! A small language for tests: a program of transactions, and what each of them came to.
//!
//! Steps are separated by `|`; each is a transaction in a block of its own, a second after the one before.
//! `at +N` before it places it N milliseconds after the start, `by a,b` signs with the keys of these instead of
//! those that suffice, `again` sends the transaction before it again. Instructions are separated by `;`.
//! `show A CZK` (what A holds), `show CZK` (the supply) and `show history A` print instead; `epoch 2` begins one, and
//! `unlimited` lifts the state quota.
//!
//! `show proposal 1` prints what became of a proposal, `show YZ` an institution's stake, status and validator.
//!
//! Accounts are `A` to `D` of institution YZ (A, B and C are open and hold 100 CZK each) and `E` of BK; `D1`, `D2` and so on
//! are more of YZ's, `E1` and so on of BK's, and `N` is of NEW. `A3` in `keys` stands for a second key of A's. CZK is YZ's,
//! at most 1000 of it; PTS is BK's, and can't be frozen.
//!
//! `testing/scenario.rs` has a form in which each step stands beside its expected result.

mod combined;
mod failing;
pub(crate) mod families;
mod filtering;
mod governance;
mod nodes;
mod reservations;
mod running;
mod scenario;
mod shared;
mod steps;

pub(crate) use combined::COMBINED;
pub(crate) use running::{Script, check, check_in, check_recorded, history_of, transactions_of};
pub(crate) use scenario::invariant_holds;
pub(crate) use shared::{money, option};
pub(crate) use steps::{after, at, payment_of_step, time};

use crate::execute;
use crate::{Effects, KeyGroup, StateRead, Unreadable, audit, genesis_state};
use governance::{accusation, candidate, change_of};
use std::collections::BTreeMap;
use syndic_types::account::{AccountId, AccountNumber, FreezeGrade, KeySet};
use syndic_types::asset::{AssetCode, AssetKind, Power, Powers};
use syndic_types::batch::{Batch, BatchContent, CheckedBatch};
use syndic_types::block::Block;
use syndic_types::codec::{self, List, Version};
use syndic_types::genesis::{Candidate, Genesis, GenesisAccount, GenesisAsset, GenesisInstitution, Parameters};
use syndic_types::governance::ProposalNumber;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::instruction::{
    Actor, DocumentHash, Instruction, Order, PaymentId, Requirement, Share, SplitPart, Transfer, TransferAmount,
};
use syndic_types::numbers::{Amount, Epoch, Timestamp, Weight};
use syndic_types::receipt::Receipt;
use syndic_types::reveal::RevealAnchor;
use syndic_types::signature::{PublicKey, SecretKey, Signature};
use syndic_types::state::{ProposalOutcome, StateKey, StateValue};
use syndic_types::transaction::{SignedTransaction, Transaction, TransactionId};

/// 2026-11-25T00:00:00Z.
pub(crate) const START: u64 = 1_795_564_800_000;

pub(crate) struct World {
    pub(crate) values: BTreeMap<StateKey, StateValue>,
    executed: BTreeMap<TransactionId, Timestamp>,
    histories: BTreeMap<AccountId, Vec<u32>>,
    pub(crate) now: u64,
    block: Block,
    count: u64,
    sent: Vec<Transaction>,
    recorded: Vec<u8>,
    receipts: Vec<Receipt>,
    protocol: u32,
    verbs: fn(&[&str]) -> Option<Instruction>,
    /// Whether each block is also executed with reads that fail.
    fails_too: bool,
    /// Keys that sign by default, beside the usual ones.
    more_signers: Vec<PublicKey>,
    /// For each entry that nodes wait for, the entries that it watches, as they were at the last attempt.
    watched: BTreeMap<StateKey, Vec<Option<StateValue>>>,
}

impl StateRead for World {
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

pub(crate) fn account(name: &str) -> AccountId {
    let (letter, more) = name.split_at(1);
    let number = u128::from(letter.as_bytes()[0] - b'A') + 1 + 100 * more.parse::<u128>().unwrap_or(0);
    let institution = match letter {
        "E" => "BK",
        "N" => "NEW",
        _ => "YZ",
    };
    AccountId { institution: institution.parse().unwrap(), number: AccountNumber::parse(&number.to_string()).unwrap() }
}

pub(crate) fn key(name: &str) -> PublicKey {
    SecretKey::from_seed(hash::hash(Context::Document, name.as_bytes()).as_bytes()).public()
}

pub(crate) fn actor(name: &str) -> Actor {
    if name.len() == 1 || name.ends_with(|last: char| last.is_ascii_digit()) {
        Actor::Account(account(name))
    } else {
        Actor::Institution(name.parse().unwrap())
    }
}

pub(crate) fn asset(code: &str) -> AssetCode {
    code.parse().unwrap()
}

pub(crate) fn amount(text: &str) -> Amount {
    Amount::new(if text == "max" { u64::MAX } else { text.parse().unwrap() })
}

fn document(text: &str) -> DocumentHash {
    DocumentHash::Blake3(*hash::hash(Context::Document, text.as_bytes()).as_bytes())
}

fn grade(text: &str) -> FreezeGrade {
    if text == "all" { FreezeGrade::HoldAll } else { FreezeGrade::HoldNew }
}

impl World {
    pub(crate) fn new() -> Self {
        let genesis = genesis();
        let protocol = genesis.parameters.protocol;
        genesis.check().unwrap();
        let (executed, histories, recorded, receipts) = Default::default();
        let block = Block::genesis(genesis.chain(), genesis.created);
        Self {
            values: genesis_state(&genesis),
            executed,
            histories,
            now: START,
            block,
            count: 0,
            sent: Vec::new(),
            recorded,
            receipts,
            protocol,
            verbs: |_| None,
            fails_too: false,
            more_signers: Vec::new(),
            watched: BTreeMap::new(),
        }
    }

    fn step(&mut self, step: &str) -> String {
        let words: Vec<&str> = step.split_whitespace().collect();
        match words[..] {
            ["protocol", version] => {
                self.protocol = version.parse().unwrap();
                return String::new();
            }
            ["unlimited"] => {
                let Some(StateValue::Parameters(state)) = self.values.get_mut(&StateKey::Parameters) else { panic!() };
                state.parameters.ids_per_institution_max = u64::from(u32::MAX);
                return String::new();
            }
            ["epoch", number] => {
                self.block.epoch = Epoch::new(number.parse().unwrap());
                return "begun".to_owned();
            }
            ["show", "history", name] => {
                return format!("{:?}", self.histories.get(&account(name)).unwrap_or(&Vec::new()));
            }
            ["show", "proposal", number] => return self.outcome_of(number.parse().unwrap()),
            ["show", "parameters"] => {
                let Some(StateValue::Parameters(state)) = self.values.get(&StateKey::Parameters) else { panic!() };
                let mut changed = Vec::new();
                let first = genesis().parameters;
                first.updated(&first, &state.parameters, |name, _, value| changed.push(format!("{name}={value}")));
                return changed.join(" ");
            }
            ["show", "gift"] => return self.gift(),
            ["show", code @ ("YZ" | "BK" | "NEW")] => return self.institution(code),
            ["show", name, code] => return self.held(name, code).to_string(),
            ["show", code] => {
                let Some(StateValue::Asset(state)) = self.values.get(&StateKey::Asset(asset(code))) else {
                    return "none".into();
                };
                return state.supply.to_string();
            }
            _ => {}
        }
        self.now += 1000;
        let mut rest = step;
        if let Some(timed) = rest.strip_prefix("at +") {
            let (offset, text) = timed.split_once(' ').unwrap();
            (self.now, rest) = (after(offset).get(), text);
        }
        let mut signers = None;
        if let Some(signed) = rest.strip_prefix("by ") {
            let (names, after) = signed.split_once(' ').unwrap();
            signers = Some(names.split(',').map(key).collect::<Vec<_>>());
            rest = after;
        }
        let last = self.sent.last().filter(|_| rest == "again").cloned();
        let transaction = last.unwrap_or_else(|| self.transaction(rest, signers));
        self.send(transaction)
    }

    /// Runs a transaction in a block of its own, and says what became of it.
    fn send(&mut self, transaction: Transaction) -> String {
        self.sent.push(transaction.clone());
        steps::SENT.set(self.sent.iter().map(Transaction::id).collect());
        let effects = self.execute(vec![transaction]);
        self.commit(&effects);
        steps::describe(&effects)
    }

    fn outcome_of(&self, number: u64) -> String {
        match self.values.get(&StateKey::Proposal(ProposalNumber(number))) {
            Some(StateValue::Proposal(state)) => match state.outcome {
                ProposalOutcome::Open => "open".into(),
                ProposalOutcome::Enacted(_) => "enacted".into(),
                ProposalOutcome::Rejected(_) => "rejected".into(),
                ProposalOutcome::Void(_) => "void".into(),
            },
            _ => "none".into(),
        }
    }

    fn institution(&self, code: &str) -> String {
        let Some(StateValue::Institution(state)) = self.values.get(&StateKey::Institution(code.parse().unwrap()))
        else {
            return "none".into();
        };
        let mut text = format!("{:?} {}", state.status, state.stake);
        text.extend(state.candidate.map(|_| " stands"));
        text.extend(state.ready.map(|_| " ready"));
        text.extend(state.offence.map(|_| " barred"));
        text
    }

    /// What is left of the gift and what was claimed, share by share.
    fn gift(&self) -> String {
        let Some(StateValue::Gift(gift)) = self.values.get(&StateKey::Gift(key("link"))) else { return "none".into() };
        let sum = |shares: Vec<u64>| shares.iter().map(ToString::to_string).collect::<Vec<_>>().join("+");
        let left = sum(gift.left.iter().map(|share| share.get()).collect());
        let claimed = sum(gift.claimed.iter().map(|share| share.amount.get()).collect());
        format!("left {left} claimed {claimed} returned {}", gift.returned)
    }

    pub(crate) fn held(&self, name: &str, code: &str) -> u64 {
        match self.values.get(&StateKey::Holding(account(name), asset(code))) {
            Some(StateValue::Holding(state)) => state.available.get(),
            _ => 0,
        }
    }

    fn transaction(&mut self, text: &str, signers: Option<Vec<PublicKey>>) -> Transaction {
        let instructions: Vec<Instruction> = text.split(';').map(|text| self.instruction(text.trim())).collect();
        // By default everybody signs: the tests of authority say who.
        let mut all = ["A", "B", "C", "D", "E", "YZ", "BK", "vote of YZ", "vote of NEW"].map(key).to_vec();
        all.extend(text.contains("claim").then(|| key("link")).filter(|link| !self.more_signers.contains(link)));
        all.extend(["code1", "code2"].into_iter().filter(|code| text.contains(code)).map(key));
        all.extend(&self.more_signers);
        self.signed(instructions, signers.unwrap_or(all))
    }

    fn signed(&mut self, instructions: Vec<Instruction>, mut signers: Vec<PublicKey>) -> Transaction {
        signers.sort();
        self.count += 1;
        let mut reference = [0; 16];
        reference[..8].copy_from_slice(&self.count.to_le_bytes());
        Transaction {
            version: Version,
            chain: self.block.chain,
            valid_until: Timestamp::new(self.now + 60_000),
            reference,
            signers: List::try_from(signers).unwrap(),
            instructions: List::try_from(instructions).unwrap(),
        }
    }

    fn execute(&mut self, transactions: Vec<Transaction>) -> Effects {
        let ids = transactions.iter().map(Transaction::id).collect();
        let signed = transactions.into_iter().map(|content| SignedTransaction { content, signatures: List::new() });
        let content = BatchContent {
            version: Version,
            chain: self.block.chain,
            epoch: Epoch::ZERO,
            author: "YZ".parse().unwrap(),
            created: Timestamp::new(self.now),
            sequence: self.block.height.get(),
            transactions: List::try_from(signed.collect::<Vec<_>>()).unwrap(),
        };
        let digest = content.digest();
        let batch =
            CheckedBatch { digest, ids, batch: Batch { content, signature: Signature::Ed25519([0; 64]) }, bytes: 0 };
        self.block = Block {
            height: self.block.height.next().unwrap(),
            parent: self.block.digest(),
            timestamp: Timestamp::new(self.now),
            batches: List::try_from(vec![digest]).unwrap(),
            ..self.block.clone()
        };
        if self.fails_too {
            self.check_failures(&batch);
        }
        filtering::execute_with_both_filters(&*self, self.values.keys(), &self.block, self.protocol, &[&batch])
    }

    fn commit(&mut self, effects: &Effects) {
        for receipt in &effects.receipts {
            self.recorded.extend(codec::encode(receipt));
            self.receipts.push(receipt.clone());
        }
        for (key, value) in &effects.changes {
            self.recorded.extend(codec::encode(&(*key, value.clone())));
            match value {
                Some(value) => drop(self.values.insert(*key, value.clone())),
                None => drop(self.values.remove(key)),
            }
        }
        self.executed.extend(effects.entries.iter().map(|entry| (entry.id, entry.valid_until)));
        for (account, positions) in &effects.histories {
            // One transaction a block: its height tells it apart.
            let heights = positions.iter().map(|_| u32::try_from(self.block.height.get()).unwrap());
            self.histories.entry(*account).or_default().extend(heights);
        }
        let report = audit(self.values.iter().map(|(key, value)| (*key, value.clone())));
        assert!(report.violations.is_empty(), "{:?}", report.violations);
    }

    fn instruction(&self, text: &str) -> Instruction {
        let words: Vec<&str> = text.split_whitespace().collect();
        let reason = || "reason".parse().unwrap();
        match words[..] {
            ["open", name] => Instruction::AccountOpen {
                account: account(name),
                keys: KeySet::single(key(name)),
                label: "new".parse().unwrap(),
            },
            ["keys", name, new] => {
                Instruction::AccountSetKeys { account: account(name), keys: KeySet::single(key(new)) }
            }
            ["nokeys", name] => Instruction::AccountSetKeys {
                account: account(name),
                keys: KeySet { threshold: 0, ..KeySet::single(key(name)) },
            },
            ["freeze", name, how] => {
                Instruction::AccountFreeze { account: account(name), grade: grade(how), reason: reason() }
            }
            ["unfreeze", name] => Instruction::AccountUnfreeze { account: account(name) },
            ["close", name] => Instruction::AccountClose { account: account(name) },
            ["label", name, label] => {
                Instruction::AccountLabel { account: account(name), label: label.parse().unwrap() }
            }
            ["create", code, issuer, decimals] => create(code, issuer, decimals.parse().unwrap(), AssetKind::Points),
            ["create", code, issuer, decimals, "voucher"] => {
                create(code, issuer, decimals.parse().unwrap(), AssetKind::Voucher)
            }
            ["mint", units, code, to] => {
                Instruction::AssetMint { asset: asset(code), to: account(to), amount: amount(units) }
            }
            ["burn", units, code, from] => {
                Instruction::AssetBurn { asset: asset(code), from: account(from), amount: amount(units) }
            }
            ["freeze", name, code, how] => {
                Instruction::AssetFreezeHolder { asset: asset(code), account: account(name), grade: Some(grade(how)) }
            }
            ["unfreeze", name, code] => {
                Instruction::AssetFreezeHolder { asset: asset(code), account: account(name), grade: None }
            }
            ["pay", from, to, units, code] => Instruction::Transfer(transfer(from, to, units, code)),
            ["pay", from, to, units, code, "order", run, id] => {
                let order = Some(Order { run: run.parse().unwrap(), id: id.parse().unwrap() });
                Instruction::Transfer(Transfer { order, ..transfer(from, to, units, code) })
            }
            ["pay", from, to, units, code, "refundable", offset] => {
                let refundable_until = Some(Timestamp::new(START + offset.parse::<u64>().unwrap()));
                Instruction::Transfer(Transfer { refundable_until, ..transfer(from, to, units, code) })
            }
            ["split", from, units, code, ref parts @ ..] => Instruction::Split {
                from: account(from),
                asset: asset(code),
                amount: amount(units),
                parts: List::try_from(parts.iter().map(|part| split_part(part)).collect::<Vec<_>>()).unwrap(),
            },
            ["refund", units, "number", sequence] => {
                let payment = self.payments().last().copied();
                let payment = payment.unwrap_or(PaymentId { transaction: TransactionId(Digest::ZERO), instruction: 0 });
                Instruction::Refund {
                    payment,
                    amount: amount(units),
                    sequence: sequence.parse().unwrap(),
                    reason: reason(),
                }
            }
            ["require", ref fact @ ..] => Instruction::Require(requirement(fact)),
            ["record", by, text] => Instruction::RecordPut {
                by: actor(by),
                document: document(text),
                topic: "reason".parse().unwrap(),
                supersedes: None,
            },
            ["record", by, text, "supersedes", earlier] => {
                let supersedes = Some(document(earlier));
                Instruction::RecordPut {
                    by: actor(by),
                    document: document(text),
                    topic: "reason".parse().unwrap(),
                    supersedes,
                }
            }
            ["records", by, text, count] => Instruction::RecordBatch {
                by: actor(by),
                root: document(text),
                count: count.parse().unwrap(),
                topic: "reason".parse().unwrap(),
            },
            ["delegate", by, ref approvals @ ..] => Instruction::Delegate {
                by: by.parse().unwrap(),
                approvals: List::try_from(approvals.iter().map(|code| code.parse().unwrap()).collect::<Vec<_>>())
                    .unwrap(),
            },
            ["propose", by, ref changes @ ..] => Instruction::Propose {
                by: by.parse().unwrap(),
                changes: List::try_from(changes.iter().map(|change| change_of(change)).collect::<Vec<_>>()).unwrap(),
                reason: reason(),
            },
            ["vote", by, number, word] => Instruction::Vote {
                by: by.parse().unwrap(),
                proposal: ProposalNumber(number.parse().unwrap()),
                approves: word == "yes",
            },
            ["stand", by] => Instruction::Stand { by: by.parse().unwrap(), candidate: Some(candidate(by)) },
            ["stand", by, "as", other] => {
                Instruction::Stand { by: by.parse().unwrap(), candidate: Some(candidate(other)) }
            }
            ["stand", by, "no", "longer"] => Instruction::Stand { by: by.parse().unwrap(), candidate: None },
            ["ready", by] => Instruction::Ready { by: by.parse().unwrap(), protocol: 1, reveal: candidate(by).reveal },
            ["unjail", by] => Instruction::Unjail { by: by.parse().unwrap() },
            ["accuse", accused, first, second] => {
                Instruction::Accuse(Box::new(accusation(accused, first, second, "0")))
            }
            ["accuse", accused, first, second, "in", epoch] => {
                Instruction::Accuse(Box::new(accusation(accused, first, second, epoch)))
            }
            _ => (self.verbs)(&words)
                .or_else(|| reservations::instruction(&self.values, &words))
                .or_else(|| shared::instruction(&words))
                .or_else(|| combined::instruction(&self.values, &words))
                .unwrap_or_else(|| panic!("no instruction: {text}")),
        }
    }

    fn payments(&self) -> Vec<PaymentId> {
        self.values
            .keys()
            .filter_map(|key| if let StateKey::Payment(payment) = key { Some(*payment) } else { None })
            .collect()
    }
}

fn create(code: &str, issuer: &str, decimals: u8, kind: AssetKind) -> Instruction {
    Instruction::AssetCreate {
        asset: asset(code),
        issuer: issuer.parse().unwrap(),
        kind,
        decimals,
        name: "made".parse().unwrap(),
        supply_max: None,
        powers: Powers { freeze: Power::Now },
    }
}

fn transfer(from: &str, to: &str, units: &str, code: &str) -> Transfer {
    let how_much = match units.split_once("..") {
        Some((min, max)) => TransferAmount::UpTo { min: amount(min), max: amount(max) },
        None => match units.strip_prefix("all-") {
            Some(keep) => TransferAmount::AllBut(amount(keep)),
            None => TransferAmount::Exact(amount(units)),
        },
    };
    Transfer {
        from: account(from),
        to: account(to),
        asset: asset(code),
        amount: how_much,
        order: None,
        end_to_end_id: None,
        remittance: None,
        refundable_until: None,
    }
}

/// `B:10` is 10 units, `B:25%` a quarter, `B:rest` the rest.
fn split_part(text: &str) -> SplitPart {
    let (to, share) = text.split_once(':').unwrap();
    let share = match share.strip_suffix('%') {
        Some(percent) => Share::BasisPoints(percent.parse::<u16>().unwrap() * 100),
        None if share == "rest" => Share::Rest,
        None => Share::Exact(amount(share)),
    };
    SplitPart { to: account(to), share }
}

fn requirement(fact: &[&str]) -> Requirement {
    let time = |offset: &str| Timestamp::new(START + offset.parse::<u64>().unwrap());
    match *fact {
        [name, code, ">=", units] => {
            Requirement::BalanceAtLeast { account: account(name), asset: asset(code), amount: amount(units) }
        }
        [name, code, "<=", units] => {
            Requirement::BalanceAtMost { account: account(name), asset: asset(code), amount: amount(units) }
        }
        [name, "active"] => Requirement::AccountActive { account: account(name) },
        ["supply", code, units] => Requirement::SupplyIs { asset: asset(code), amount: amount(units) },
        ["time", from, until] => Requirement::Time { from: time(from), until: time(until) },
        _ => panic!("no requirement: {fact:?}"),
    }
}

pub(crate) fn genesis() -> Genesis {
    let institution = |code: &str| GenesisInstitution {
        code: code.parse().unwrap(),
        name: code.parse().unwrap(),
        operator: KeySet::single(key(code)),
        node_key: Some(key(&format!("node of {code}"))),
        candidate: (code == "YZ").then(|| Candidate {
            vote_key: key(&format!("vote of {code}")),
            reveal: RevealAnchor { anchor: Digest::ZERO, links: 1, epoch: Epoch::ZERO },
        }),
        stake: Weight::new(1),
        approvals: List::new(),
    };
    let terms = |code: &str, issuer: &str, supply_max, freeze| GenesisAsset {
        asset: asset(code),
        issuer: issuer.parse().unwrap(),
        kind: AssetKind::Currency,
        decimals: 2,
        name: code.parse().unwrap(),
        supply_max,
        powers: Powers { freeze },
    };
    let open = |name: &str| GenesisAccount {
        account: account(name),
        keys: KeySet::single(key(name)),
        label: name.parse().unwrap(),
        holdings: List::try_from(vec![(asset("CZK"), Amount::new(100))]).unwrap(),
    };
    let assets = vec![terms("CZK", "YZ", Some(Amount::new(1000)), Power::Now), terms("PTS", "BK", None, Power::Never)];
    Genesis {
        version: Version,
        name: "program".parse().unwrap(),
        created: Timestamp::new(START),
        // The shortest retention that a genesis allows; a share that a test can use up.
        parameters: Parameters {
            order_retention: 60_000,
            ids_per_institution_max: 50,
            // Named here: the recorded effect digests are of these.
            protocol: 2,
            idle_interval: 10_000,
            ..Parameters::DEFAULT
        },
        institutions: List::try_from(vec![institution("BK"), institution("YZ")]).unwrap(),
        assets: List::try_from(assets).unwrap(),
        accounts: List::try_from(["A", "B", "C"].map(open).to_vec()).unwrap(),
    }
}

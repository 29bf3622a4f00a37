//! The ledger of the simulated chain: the real one. What a block does is worked out once, however many nodes execute
//! it.
//!
//! - a node has the state after the last block that it executed: who loses blocks loses what they did;
//! - where nobody is ever elected nothing is said on the ledger, and blocks only change the root;
//! - transactions carry no signatures: the ledger is given those only whose signatures were checked.

use super::members;
use super::plan::Plan;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use syndic_consensus::agreement::BatchInfo;
use syndic_consensus::election::Elector;
use syndic_ledger::{Effects, StateRead, Unreadable};
use syndic_types::account::{AccountId, KeySet};
use syndic_types::asset::{AssetKind, Power, Powers};
use syndic_types::batch::{Batch, BatchContent, CheckedBatch};
use syndic_types::block::Block;
use syndic_types::codec::{List, Text, Version};
use syndic_types::families::hold::Action;
use syndic_types::families::standby;
use syndic_types::genesis::{Genesis, GenesisAccount, GenesisAsset, GenesisInstitution, Parameters};
use syndic_types::governance::Admission;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Amount, Epoch, Timestamp};
use syndic_types::receipt::Outcome;
use syndic_types::signature::{PublicKey, Signature};
use syndic_types::state::{InstitutionState, StateKey, StateValue};
use syndic_types::transaction::{SignedTransaction, Transaction, TransactionId};

/// How long a transaction is valid, in milliseconds.
const VALIDITY: u64 = 10 * 60 * 1000;

/// What a block left.
#[derive(Debug, Clone)]
pub struct State {
    values: BTreeMap<StateKey, Arc<StateValue>>,
    executed: Arc<BTreeSet<TransactionId>>,
    /// Stands for all of it.
    pub root: Digest,
    /// The root of the block's receipts.
    pub receipts_root: Digest,
}

impl StateRead for State {
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        Ok(self.values.get(key).map(|value| (**value).clone()))
    }

    fn entries(&self) -> u64 {
        self.values.len() as u64
    }

    fn is_executed(&self, id: &TransactionId, _: Timestamp) -> Result<bool, Unreadable> {
        Ok(self.executed.contains(id))
    }
}

impl State {
    /// The parameters that governance wants.
    ///
    /// # Panics
    /// The state has none.
    pub fn parameters(&self) -> Parameters {
        match &*self.values[&StateKey::Parameters] {
            StateValue::Parameters(state) => state.parameters,
            other => panic!("no parameters: {other:?}"),
        }
    }

    /// Every institution.
    pub fn institutions(&self) -> impl Iterator<Item = (InstitutionCode, &InstitutionState)> {
        self.values.iter().filter_map(|(key, value)| match (key, &**value) {
            (StateKey::Institution(code), StateValue::Institution(state)) => Some((*code, &**state)),
            _ => None,
        })
    }

    /// One of them.
    pub fn institution(&self, code: InstitutionCode) -> Option<&InstitutionState> {
        match &**self.values.get(&StateKey::Institution(code))? {
            StateValue::Institution(state) => Some(state),
            _ => None,
        }
    }

    /// An institution's standby.
    pub fn standby(&self, code: InstitutionCode) -> Option<&standby::State> {
        match &**self.values.get(&StateKey::Standby(standby::Key(code)))? {
            StateValue::Standby(state) => Some(state),
            _ => None,
        }
    }

    /// What an account has available, and what holds reserve of it.
    pub fn balance(&self, account: AccountId) -> (u64, u64) {
        match self.values.get(&StateKey::Holding(account, members::currency())).map(|value| &**value) {
            Some(StateValue::Holding(holding)) => (holding.available.get(), holding.held.get()),
            _ => (0, 0),
        }
    }

    fn take(&mut self, effects: Effects) {
        for (key, value) in effects.changes {
            match value {
                Some(value) => self.values.insert(key, Arc::new(value)),
                None => self.values.remove(&key),
            };
        }
        if !effects.entries.is_empty() {
            Arc::make_mut(&mut self.executed).extend(effects.entries.iter().map(|entry| entry.id));
        }
        self.receipts_root = effects.receipts_root;
    }

    /// All of them as the election at the end of an epoch sees them.
    pub fn electors(&self, epoch: Epoch) -> Vec<Elector> {
        self.institutions().filter_map(|(code, state)| Elector::of(code, state, epoch)).collect()
    }
}

/// The states after all blocks that anybody executed, and what the batches hold.
#[derive(Debug)]
pub struct Ledger {
    states: BTreeMap<Digest, State>,
    /// By batch; most have none.
    transactions: BTreeMap<Digest, Vec<SignedTransaction>>,
    has_elections: bool,
}

impl Ledger {
    /// A ledger of the validators' institutions, each of which approves itself.
    ///
    /// # Panics
    /// They are more than there are keys.
    pub fn new(genesis: &Block, plan: &Plan) -> Self {
        let founder = |(place, weight): (usize, &u64)| {
            let Admission { institution: code, name, operator, node_key, candidate, stake } =
                members::admission(place, *weight);
            let approvals = List::try_from(vec![code]).unwrap();
            GenesisInstitution { code, name, operator, node_key, candidate, stake, approvals }
        };
        let founders: Vec<GenesisInstitution> = plan.weights.iter().enumerate().map(founder).collect();
        let currency = GenesisAsset {
            asset: members::currency(),
            issuer: members::code(0),
            kind: AssetKind::Currency,
            decimals: 2,
            name: Text::default(),
            supply_max: None,
            powers: Powers { freeze: Power::Never },
        };
        let customer = |number: usize| GenesisAccount {
            account: members::account(number),
            keys: KeySet::single(members::customer_key()),
            label: Text::default(),
            holdings: List::try_from(vec![(members::currency(), Amount::new(members::OPENING_BALANCE))]).unwrap(),
        };
        let content = Genesis {
            version: Version,
            name: Text::default(),
            created: genesis.timestamp,
            parameters: plan.parameters,
            institutions: List::try_from(founders).unwrap(),
            assets: List::try_from(vec![currency]).unwrap(),
            accounts: List::try_from((0..members::CUSTOMERS).map(customer).collect::<Vec<_>>()).unwrap(),
        };
        let values = syndic_ledger::genesis_state(&content).into_iter().map(|(key, value)| (key, Arc::new(value)));
        let (root, receipts_root) = (Digest::ZERO, Digest::ZERO);
        let first = State { values: values.collect(), executed: Arc::default(), root, receipts_root };
        Self {
            states: BTreeMap::from([(genesis.digest(), first)]),
            transactions: BTreeMap::new(),
            has_elections: plan.parameters.epoch_length > 0,
        }
    }

    /// The state after a block that somebody executed.
    ///
    /// # Panics
    /// Nobody did.
    pub fn state(&self, block: &Digest) -> &State {
        &self.states[block]
    }

    /// Puts instructions into a batch, each in a transaction of its own, with the keys that have to sign it.
    ///
    /// # Panics
    /// They are more than a batch holds.
    pub fn fill(&mut self, batch: &BatchInfo, instructions: Vec<Instruction>) {
        for instruction in instructions {
            self.add(batch, signers(&instruction), vec![instruction]);
        }
    }

    /// Adds one transaction to a batch.
    ///
    /// # Panics
    /// It has too many signers or instructions.
    pub fn add(&mut self, batch: &BatchInfo, mut signers: Vec<PublicKey>, instructions: Vec<Instruction>) {
        let transactions = self.transactions.entry(batch.digest).or_default();
        signers.sort_unstable();
        let mut reference = [transactions.len() as u8; 16];
        reference[1..].copy_from_slice(&batch.digest.as_bytes()[1..16]);
        let content = Transaction {
            version: Version,
            chain: members::chain(),
            valid_until: batch.created.saturating_add(VALIDITY),
            reference,
            signers: List::try_from(signers).unwrap(),
            instructions: List::try_from(instructions).unwrap(),
        };
        transactions.push(SignedTransaction { content, signatures: List::new() });
    }

    fn batch(&self, info: &BatchInfo) -> CheckedBatch {
        let transactions = self.transactions.get(&info.digest).cloned().unwrap_or_default();
        let ids = transactions.iter().map(|transaction| transaction.content.id()).collect();
        let content = BatchContent {
            version: Version,
            chain: members::chain(),
            epoch: info.epoch,
            author: info.author,
            created: info.created,
            sequence: 0,
            transactions: List::try_from(transactions).unwrap(),
        };
        let batch = Batch { content, signature: Signature::Ed25519([0; 64]) };
        CheckedBatch { digest: info.digest, ids, batch, bytes: info.bytes as usize }
    }

    /// Executes a block on what its parent left. Gives the instructions that took effect, if nobody has executed it
    /// before.
    ///
    /// # Panics
    /// Nobody has executed its parent, or the ledger refuses to go on.
    pub fn execute(
        &mut self,
        (digest, block): (Digest, &Block),
        protocol: u32,
        infos: &BTreeMap<Digest, BatchInfo>,
    ) -> Option<Vec<Instruction>> {
        if self.states.contains_key(&digest) {
            return None;
        }
        let before = &self.states[&block.parent];
        let mut after = before.clone();
        let mut instructions = Vec::new();
        if self.has_elections {
            let batches: Vec<CheckedBatch> = block.batches.iter().map(|batch| self.batch(&infos[batch])).collect();
            let effects = syndic_ledger::execute(before, block, protocol, &batches.iter().collect::<Vec<_>>()).unwrap();
            instructions = applied(&batches, &effects);
            after.take(effects);
        }
        after.root = hash::hash_of(Context::StateValue, &(before.root, digest, after.receipts_root));
        self.states.insert(digest, after);
        Some(instructions)
    }
}

/// The instructions that took effect, in their order.
fn applied(batches: &[CheckedBatch], effects: &Effects) -> Vec<Instruction> {
    let entries = effects.receipts.iter().zip(&effects.entries);
    let applied = entries.filter(|(receipt, _)| matches!(receipt.outcome, Outcome::Applied { .. }));
    let contents = applied.map(|(_, entry)| {
        let batch = &batches[usize::from(entry.batch)].batch.content;
        &batch.transactions[usize::from(entry.place)].content
    });
    contents.flat_map(|content| content.instructions.iter().cloned()).collect()
}

/// The keys that sign an instruction.
fn signers(instruction: &Instruction) -> Vec<PublicKey> {
    let operator = |code: &InstitutionCode| vec![members::institution_keys()[members::validator_of(*code)].0];
    match instruction {
        Instruction::Delegate { by, .. }
        | Instruction::Propose { by, .. }
        | Instruction::Stand { by, .. }
        | Instruction::Unjail { by } => operator(by),
        Instruction::Ready { by, .. } => {
            members::vote_keys(members::validator_of(*by)).map(|key| key.public()).to_vec()
        }
        Instruction::Hold(hold) if hold.action == Action::Expire => Vec::new(),
        Instruction::Transfer(_) | Instruction::Hold(_) => vec![members::customer_key()],
        _ => Vec::new(),
    }
}

//! Executing a chain again, in memory: each block must have the receipts, roots and next validators that it had.

use super::{Progress, Stored, said};
use std::collections::{BTreeMap, HashSet};
use syndic_consensus::turns::Turns;
use syndic_consensus::{election, recovery};
use syndic_ledger::{StateRead, Unreadable};
use syndic_node_core::chain::epochs::{self, EpochInForce};
use syndic_node_core::context::protocol;
use syndic_node_core::process::run_error::RunError;
use syndic_storage::StateTree;
use syndic_types::batch::CheckedBatch;
use syndic_types::block::Block;
use syndic_types::genesis::{Genesis, Parameters};
use syndic_types::hash::Digest;
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::proof;
use syndic_types::recovery::SignedRecovery;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// The state while the chain is executed again.
struct Replayed {
    entries: BTreeMap<StateKey, StateValue>,
    ids: HashSet<TransactionId>,
}

impl Replayed {
    fn parameters(&self) -> Result<Parameters, RunError> {
        match self.entries.get(&StateKey::Parameters) {
            Some(StateValue::Parameters(state)) => Ok(state.parameters),
            _ => Err(said("the state has no parameters")),
        }
    }
}

impl StateRead for Replayed {
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        Ok(self.entries.get(key).cloned())
    }

    fn entries(&self) -> u64 {
        self.entries.len() as u64
    }

    fn is_executed(&self, id: &TransactionId, _valid_until: Timestamp) -> Result<bool, Unreadable> {
        Ok(self.ids.contains(id))
    }
}

/// A chain that was executed up to a block.
pub(super) struct Replay {
    state: Replayed,
    tree: StateTree,
    epoch: EpochInForce,
    turns: Turns,
    last: (Height, Digest),
    attested: Option<Height>,
    transactions: u64,
}

impl Replay {
    /// Begins with the genesis.
    pub(super) fn genesis(genesis: &Genesis, epoch: EpochInForce) -> Self {
        let block = Block::genesis(genesis.chain(), genesis.created);
        Self::new(syndic_ledger::genesis_state(genesis), HashSet::new(), epoch, &block)
    }

    /// Begins after the last block before an epoch, with the state that it left and the ids that are not expired.
    pub(super) fn new(
        entries: BTreeMap<StateKey, StateValue>,
        ids: HashSet<TransactionId>,
        epoch: EpochInForce,
        last: &Block,
    ) -> Self {
        let mut tree = StateTree::new();
        let digests = entries.iter().map(|(key, value)| (proof::key_digest(key), Some(proof::value_digest(value))));
        tree.install(tree.update(digests));
        let turns = Turns::new(&epoch.set);
        Self {
            state: Replayed { entries, ids },
            tree,
            epoch,
            turns,
            last: (last.height, last.digest()),
            attested: None,
            transactions: 0,
        }
    }

    /// The root of the state.
    pub(super) fn root(&self) -> Digest {
        self.tree.root()
    }

    /// Executes what follows up to the last block; gives how many transactions that were, and the newest block of them whose
    /// result a quorum attested.
    pub(super) fn run(
        mut self,
        stored: &Stored<'_>,
        progress: &mut Progress,
    ) -> Result<(u64, Option<Height>), RunError> {
        let head = stored.store.head();
        self.compare_terms(stored)?;
        while let Some(height) = self.last.0.next().filter(|height| *height <= head.height) {
            self.execute(stored, height)?;
            progress.show(|| format!("executed block {height} of {}", head.height));
        }
        if self.root() != head.state_root {
            let (found, expected) = (self.root(), head.state_root);
            return Err(
                stored.damaged(format!("re-execution gives state root {found}, but the stored root is {expected}"))
            );
        }
        Ok((self.transactions, self.attested))
    }

    fn execute(&mut self, stored: &Stored<'_>, height: Height) -> Result<(), RunError> {
        let found = stored.block(height, Some(self.last.1))?;
        let (block, terms) = (&found.block, &self.epoch.terms);
        if block.epoch != terms.epoch() {
            return Err(stored.unreached(height, block.epoch));
        }
        let held = load(stored, block)?;
        let borrowed: Vec<&CheckedBatch> = held.iter().collect();
        protocol::check(terms, stored.config.protocol).map_err(said)?;
        let effects = syndic_ledger::execute(&self.state, block, terms.parameters.protocol, &borrowed).map_err(said)?;
        if stored.store.receipts(height).map_err(said)?.as_ref() != Some(&effects.receipts) {
            return Err(stored.damaged(format!("block {height}: the stored receipts do not match re-execution")));
        }
        let changes = effects.changes.iter();
        let digests = changes.map(|(key, value)| (proof::key_digest(key), value.as_ref().map(proof::value_digest)));
        self.tree.install(self.tree.update(digests));
        let roots = (self.root(), effects.receipts_root);
        if found.roots != Some(roots) {
            let root = roots.0;
            return Err(stored.damaged(format!(
                "block {height}: re-execution gives state root {root}, which differs from the stored root"
            )));
        }
        self.transactions += effects.receipts.len() as u64;
        self.state.ids.extend(effects.entries.iter().map(|entry| entry.id));
        for (key, value) in effects.changes {
            match value {
                Some(value) => self.state.entries.insert(key, value),
                None => self.state.entries.remove(&key),
            };
        }
        self.turns.take(block, terms);
        let next = self.elect_after(block)?;
        let attested = stored.attested(&found, &self.epoch.set, roots)?;
        if attested.is_some_and(|attested| attested.next_terms != epochs::digest_of(&next)) {
            return Err(stored
                .damaged(format!("block {height}: a quorum attested a different configuration for the next epoch")));
        }
        self.attested = attested.map(|attested| attested.height).or(self.attested);
        let recovered =
            stored.recoveries.of(&found.digest).map(|recovery| self.recover(recovery, block)).transpose()?;
        if let Some(next) = recovered.or(next) {
            self.turns = Turns::new(&next.set);
            self.epoch = next;
            self.compare_terms(stored)?;
        }
        self.last = (height, found.digest);
        Ok(())
    }

    /// A node that starts trusts the validators that are stored. None may be yet: it elects them again.
    fn compare_terms(&self, stored: &Stored<'_>) -> Result<(), RunError> {
        let (terms, epoch) = (&self.epoch.terms, self.epoch.terms.epoch());
        if stored.store.epoch(epoch).map_err(said)?.is_some_and(|found| found != *terms) {
            return Err(
                stored.damaged(format!("the stored configuration of epoch {epoch} does not match re-execution"))
            );
        }
        Ok(())
    }

    /// After the last block of an epoch: whom the state elects for the next one.
    fn elect_after(&self, block: &Block) -> Result<Option<EpochInForce>, RunError> {
        let terms = &self.epoch.terms;
        if !epochs::ends(block, terms.ends) {
            return Ok(None);
        }
        let parameters = self.state.parameters()?;
        let elector = |(key, value)| epochs::elector(terms.epoch(), key, value);
        let electors = self.state.entries.iter().filter_map(elector).collect();
        let next = election::next_terms(terms, block, &parameters, electors, &self.turns);
        EpochInForce::of(next).map(Some).map_err(said)
    }

    /// After a block from which the operators let the consortium go on: who validates then.
    fn recover(&self, recovery: &SignedRecovery, last: &Block) -> Result<EpochInForce, RunError> {
        let institution = |entry: (&StateKey, &StateValue)| match entry {
            (StateKey::Institution(code), StateValue::Institution(state)) => Some((*code, (**state).clone())),
            _ => None,
        };
        let institutions: Vec<_> = self.state.entries.iter().filter_map(institution).collect();
        let state = (&self.state.parameters()?, institutions.as_slice());
        let terms = recovery::terms(recovery, &self.epoch.terms, last, state).map_err(said)?;
        EpochInForce::of(terms).map_err(said)
    }
}

/// The batches of a block, in its order.
fn load(stored: &Stored<'_>, block: &Block) -> Result<Vec<CheckedBatch>, RunError> {
    let load = |digest: &Digest| {
        stored.batch(digest)?.ok_or_else(|| {
            said(format!(
                "{}: batch {digest} of block {} is missing; to fetch the full history again, move chain and batches \
                 aside and start the node with `begin = \"genesis\"`",
                stored.config.data.display(),
                block.height
            ))
        })
    };
    block.batches.iter().map(load).collect()
}

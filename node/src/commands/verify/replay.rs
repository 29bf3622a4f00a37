//! Executing a chain again, in a temporary store: each block must have the receipts, roots and next validators that it had.

use super::{Progress, Stored, said};
use std::path::PathBuf;
use syndic_consensus::recovery;
use syndic_consensus::turns::Turns;
use syndic_node_core::chain::epochs::{self, EpochInForce};
use syndic_node_core::context::protocol;
use syndic_node_core::process::run_error::RunError;
use syndic_storage::{ChainStore, Commit, StatePrefix};
use syndic_types::batch::CheckedBatch;
use syndic_types::block::Block;
use syndic_types::genesis::Genesis;
use syndic_types::hash::Digest;
use syndic_types::numbers::Height;
use syndic_types::recovery::SignedRecovery;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::audit_signatures;

/// The directory of the temporary store, which is deleted with this value. The lock on the chain keeps other processes out.
pub(super) struct Scratch(pub(super) PathBuf);

impl Scratch {
    /// Replaces the directory that an interrupted run may have left.
    pub(super) fn new(stored: &Stored<'_>) -> Result<Self, RunError> {
        let path = stored.config.data.join("verifying");
        let _ = std::fs::remove_dir_all(&path);
        std::fs::create_dir(&path).map_err(|error| said(format!("{}: {error}", path.display())))?;
        Ok(Self(path))
    }
}

impl Drop for Scratch {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.0);
    }
}

/// A chain that was executed up to a block.
pub(super) struct Replay {
    store: ChainStore,
    /// After the store, so that it is dropped later.
    _scratch: Scratch,
    epoch: EpochInForce,
    turns: Turns,
    attested: Option<Height>,
    transactions: u64,
}

impl Replay {
    /// Begins an epoch with the snapshot that was imported into a directory, or with the genesis if that is empty.
    pub(super) fn new(scratch: Scratch, genesis: &Genesis, epoch: EpochInForce) -> Result<Self, RunError> {
        let (store, turns) = (ChainStore::open(&scratch.0, genesis)?.0, Turns::new(&epoch.set));
        Ok(Self { store, _scratch: scratch, epoch, turns, attested: None, transactions: 0 })
    }

    fn root(&self) -> Digest {
        self.store.head().state_root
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
        while let Some(height) = self.store.head().height.next().filter(|height| *height <= head.height) {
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
        let found = stored.block(height, Some(self.store.head().block))?;
        let (block, terms) = (&found.block, &self.epoch.terms);
        if block.epoch != terms.epoch() {
            return Err(stored.unreached(height, block.epoch));
        }
        let held = load(stored, block)?;
        if let Some(batch) = held.iter().find(|held| !audit_signatures(&held.batch.content.transactions, &held.ids)) {
            return Err(said(format!(
                "block {height}: batch {} has a transaction with an invalid signature, which validators accepted; set \
                 `signature_backend` to dalek, and tell the other members",
                batch.digest
            )));
        }
        let borrowed: Vec<&CheckedBatch> = held.iter().collect();
        protocol::check(terms, stored.config.protocol).map_err(said)?;
        let effects =
            self.store.with_state(|state| syndic_ledger::execute(state, block, terms.parameters.protocol, &borrowed));
        let mut effects = effects.map_err(said)?;
        if stored.store.receipts(height).map_err(said)?.as_ref() != Some(&effects.receipts) {
            return Err(stored.damaged(format!("block {height}: the stored receipts do not match re-execution")));
        }
        self.transactions += effects.receipts.len() as u64;
        // Execution never reads these, so they need no space.
        effects.receipts.clear();
        effects.histories.clear();
        self.store.commit(&Commit { block, finalization: None, effects: &effects })?;
        let roots = (self.root(), effects.receipts_root);
        if found.roots != Some(roots) {
            let root = roots.0;
            return Err(stored.damaged(format!(
                "block {height}: re-execution gives state root {root}, which differs from the stored root"
            )));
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
        let next = epochs::elect(&self.store, terms, block, &self.turns)?;
        EpochInForce::of(next).map(Some).map_err(said)
    }

    /// After a block from which the operators let the consortium go on: who validates then.
    fn recover(&self, recovery: &SignedRecovery, last: &Block) -> Result<EpochInForce, RunError> {
        let (snapshot, mut institutions) = (self.store.snapshot()?, Vec::new());
        for entry in snapshot.scan(StatePrefix::Institutions, None)? {
            if let (StateKey::Institution(code), StateValue::Institution(state)) = entry? {
                institutions.push((code, *state));
            }
        }
        let Some(StateValue::Parameters(stored)) = snapshot.get(&StateKey::Parameters)? else {
            return Err(said("the state has no parameters"));
        };
        let state = (&stored.parameters, institutions.as_slice());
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

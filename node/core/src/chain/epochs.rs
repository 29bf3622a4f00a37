//! Epochs: which one is in force at this node, and what the state elects when one ends.
//!
//! - an epoch is in force once the one before is over here: its last block is executed, and a quorum has attested its result
//!   and named the next set;
//! - what is in force changes as a whole, on the agreement thread.

pub use syndic_consensus::progress::ends;

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, PoisonError};
use syndic_consensus::agreement::Disagreement;
use syndic_consensus::election::{self, Elector};
use syndic_consensus::turns::Turns;
use syndic_ledger::BlockContext;
use syndic_storage::{ChainStore, StatePrefix, StorageError};
use syndic_types::block::Block;
use syndic_types::epoch::EpochTerms;
use syndic_types::genesis::Parameters;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, Height, Timestamp};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};
use tokio::sync::watch;

/// An epoch's terms, ready for use.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EpochInForce {
    /// The terms.
    pub terms: EpochTerms,
    /// The validators.
    pub set: ValidatorSet,
}

impl EpochInForce {
    /// Makes terms usable.
    ///
    /// # Errors
    /// Their validators make no set: damage, for every set was one before it was stored.
    pub fn of(terms: EpochTerms) -> Result<Self, StorageError> {
        let set = terms.set().map_err(|error| StorageError::defect(format!("epoch {}: {error}", terms.epoch())))?;
        Ok(Self { terms, set })
    }
}

impl EpochInForce {
    /// A moment of the epoch, for the ledger.
    pub const fn moment(&self, now: Timestamp) -> BlockContext {
        BlockContext {
            now,
            epoch: self.terms.validators.epoch,
            protocol: self.terms.parameters.protocol,
            randomness: Digest::ZERO,
        }
    }

    /// The earliest time that a block can have which is still to come, where the newest one here is of `last`. Who leads may date one
    /// back, but not behind that one, and not further than voters bear, whose clocks may be behind ours.
    pub fn earliest_next(&self, last: Timestamp, now: Timestamp) -> Timestamp {
        let Parameters { clock_lag_max, clock_drift_max, .. } = self.terms.parameters;
        let borne = now.saturating_sub(clock_lag_max.saturating_add(clock_drift_max));
        borne.max(last.saturating_add(1))
    }

    /// The code of a validator.
    pub fn code_of(&self, index: ValidatorIndex) -> String {
        self.set.get(index).map_or_else(|| index.to_string(), |validator| validator.institution.to_string())
    }

    /// Where validators found different results, and what to do.
    pub fn told(&self, disagreement: &Disagreement) -> String {
        let names =
            |side: &Vec<ValidatorIndex>| side.iter().map(|index| self.code_of(*index)).collect::<Vec<_>>().join(", ");
        let sides: Vec<String> = disagreement.sides.iter().map(names).collect();
        format!(
            "validators computed different results for block {}, and no result has a quorum: {}. They run different \
             releases (compare `syndic-node version`) or have different data. No proofs are available from this block \
             on, and the chain will halt until the operators agree on one result: see \"Recover from diverging \
             results\" in docs/operate/disaster-recovery.md",
            disagreement.height,
            sides.join(" against ")
        )
    }
}

/// Past epochs that are kept at hand for those who ask for old blocks.
const PAST_MAX: usize = 16;

/// The epoch in force, and some before it. Readers take one once for whatever belongs together.
pub struct Epochs {
    present: watch::Sender<Arc<EpochInForce>>,
    past: Mutex<VecDeque<Arc<EpochInForce>>>,
}

impl Epochs {
    /// Begins with an epoch.
    pub fn new(first: EpochInForce) -> Self {
        Self { present: watch::Sender::new(Arc::new(first)), past: Mutex::default() }
    }

    /// The epoch in force.
    pub fn present(&self) -> Arc<EpochInForce> {
        self.present.borrow().clone()
    }

    /// The epoch in force, and each one that follows.
    pub fn subscribe(&self) -> watch::Receiver<Arc<EpochInForce>> {
        self.present.subscribe()
    }

    /// The next one is in force from now on.
    pub fn enter(&self, next: EpochInForce) {
        self.present.send_replace(Arc::new(next));
    }

    /// Any epoch that this node knows: one that was in force here, or the next one as soon as it is elected.
    ///
    /// # Errors
    /// The disk fails, or there was none of this number.
    pub fn of(&self, store: &ChainStore, epoch: Epoch) -> Result<Arc<EpochInForce>, StorageError> {
        let is_it = |known: &Arc<EpochInForce>| known.terms.epoch() == epoch;
        let present = self.present();
        if is_it(&present) {
            return Ok(present);
        }
        let mut past = self.past.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(known) = past.iter().find(|known| is_it(known)) {
            return Ok(known.clone());
        }
        let missing = || StorageError::defect(format!("the configuration of epoch {epoch} is missing"));
        let found = Arc::new(EpochInForce::of(store.epoch(epoch)?.ok_or_else(missing)?)?);
        past.push_back(found.clone());
        if past.len() > PAST_MAX {
            past.pop_front();
        }
        Ok(found)
    }
}

/// The epoch that is in force when a node starts, by what its chain store has; `first` are the terms of the genesis.
///
/// # Errors
/// The disk fails, or what is on it is damaged.
pub fn resume(store: &ChainStore, first: &EpochTerms) -> Result<EpochInForce, StorageError> {
    let head = store.head();
    if head.epoch == Epoch::ZERO && store.epoch(Epoch::ZERO)?.is_none() {
        store.save_epoch(first)?;
    }
    // The last block of an epoch was executed, a quorum attested it, and the next one is elected: also where the chain begins
    // with a snapshot.
    let named = store.attested(head.height)?.and_then(|certificate| certificate.attestation.next_terms);
    if let Some(next) = store.epoch(head.epoch.saturating_add(1))?.filter(|next| named == Some(next.digest())) {
        return EpochInForce::of(next);
    }
    let missing = || StorageError::defect(format!("the configuration of epoch {} is missing", head.epoch));
    let terms = store.epoch(head.epoch)?.ok_or_else(missing)?;
    let Some(last) = store.block(head.height)?.filter(|block| ends(block, terms.ends)) else {
        return EpochInForce::of(terms);
    };
    // The process may have ended between the block and its election.
    let turns = turns_until_now(store, &EpochInForce::of(terms.clone())?)?;
    let next = EpochInForce::of(elect(store, &terms, &last, &turns)?)?;
    if named == Some(next.terms.digest()) { Ok(next) } else { EpochInForce::of(terms) }
}

/// The turns of an epoch up to the last block that is executed.
///
/// # Errors
/// The disk fails.
pub fn turns_until_now(store: &ChainStore, epoch: &EpochInForce) -> Result<Turns, StorageError> {
    let mut turns = Turns::new(&epoch.set);
    for height in epoch.terms.after.get().saturating_add(1)..=store.head().height.get() {
        match store.block(Height::new(height))? {
            Some(block) if block.epoch == epoch.terms.epoch() => turns.take(&block, &epoch.terms),
            _ => break,
        }
    }
    Ok(turns)
}

/// The terms of the next epoch, by the state after an epoch's last block, which is the last one that is executed; stored.
///
/// # Errors
/// The disk fails.
pub fn elect(store: &ChainStore, before: &EpochTerms, last: &Block, turns: &Turns) -> Result<EpochTerms, StorageError> {
    let parameters = parameters(store)?;
    let (next, fallback) =
        election::explained_terms(before, last, &parameters, electors(store, before.epoch())?, turns);
    if let Some(reason) = fallback {
        let epoch = next.epoch().get();
        tracing::warn!(
            epoch,
            "the election failed, so the validator set stays unchanged: {reason}; see `syndic candidates`"
        );
        store.save_election_failure(next.epoch(), &reason.to_string())?;
    }
    store.save_epoch(&next)?;
    Ok(next)
}

/// The parameters that governance wants.
///
/// # Errors
/// The disk fails.
pub fn parameters(store: &ChainStore) -> Result<Parameters, StorageError> {
    match store.state(&StateKey::Parameters)? {
        Some(StateValue::Parameters(state)) => Ok(state.parameters),
        _ => Err(StorageError::defect("the state has no parameters")),
    }
}

/// The digest of the next epoch's terms, as attestations name it.
pub fn digest_of(next: &Option<EpochInForce>) -> Option<Digest> {
    next.as_ref().map(|next| next.terms.digest())
}

fn electors(store: &ChainStore, epoch: Epoch) -> Result<Vec<Elector>, StorageError> {
    let snapshot = store.snapshot()?;
    let mut electors = Vec::new();
    for entry in snapshot.scan(StatePrefix::Institutions, None)? {
        let (key, value) = entry?;
        electors.extend(elector(epoch, &key, &value));
    }
    Ok(electors)
}

/// The part that an entry of the state has in the election at the end of an epoch.
pub fn elector(epoch: Epoch, key: &StateKey, value: &StateValue) -> Option<Elector> {
    let (StateKey::Institution(code), StateValue::Institution(institution)) = (key, value) else { return None };
    Elector::of(*code, institution, epoch)
}

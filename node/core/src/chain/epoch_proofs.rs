//! The way from the validators that somebody trusts, as a rule those of the genesis, to those of a later epoch, for proofs.
//!
//! - it costs what the changes of the set cost, one step each or two, however many epochs passed;
//! - certificates were verified before they were stored: here counts only what their signers weigh;
//! - one that is too long to go at once is followed in pieces.

use crate::chain::epochs::EpochInForce;
use std::sync::{Mutex, PoisonError};
use syndic_storage::{ChainStore, StorageError};
use syndic_types::certificate::AttestationCertificate;
use syndic_types::codec;
use syndic_types::epoch::{EpochStep, EpochTerms, trusted_weight};
use syndic_types::numbers::Epoch;
use syndic_types::proof::{EPOCH_STEPS_MAX, PROOF_BYTES_MAX};
use syndic_types::recovery::Recovery;

/// A way, or its beginning.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Way {
    /// Its steps.
    pub steps: Vec<EpochStep>,
    /// Whether they lead all the way.
    pub is_whole: bool,
}

impl Way {
    /// As much of it as may go at once.
    fn cut(mut self, bytes_max: usize) -> Self {
        let mut bytes = 0;
        let fits = |step: &&EpochStep| {
            bytes += codec::encoded_length(*step);
            bytes <= bytes_max
        };
        let fitting = self.steps.iter().take_while(fits).count();
        self.is_whole &= fitting == self.steps.len();
        self.steps.truncate(fitting);
        self
    }
}

/// The steps that lead from the validators of an epoch to those of the epoch of an attestation, in at most `bytes_max` encoded
/// bytes; nothing if this node lacks a certificate on the way. Where it does not know the first epoch, because its chain began
/// later with a snapshot, they are those of the way from the genesis.
///
/// # Errors
/// The disk fails.
pub fn since(
    store: &ChainStore,
    first: Epoch,
    attested: &AttestationCertificate,
    bytes_max: usize,
) -> Result<Option<Way>, StorageError> {
    if store.epoch(first)?.is_some() {
        return walk(store, Vec::new(), first, attested, bytes_max);
    }
    let Some(origin) = store.origin()? else { return Ok(None) };
    let Some(begins) = origin.steps.last().map(|step| step.validators.epoch) else { return Ok(None) };
    let mut steps = origin.steps;
    steps.retain(|step| step.validators.epoch > first);
    // Those of the snapshot may have been more than go at once here.
    Ok(walk(store, steps, begins, attested, bytes_max)?.map(|way| way.cut(bytes_max)))
}

/// Goes on after some steps, from the epoch to which they lead.
fn walk(
    store: &ChainStore,
    mut steps: Vec<EpochStep>,
    begins: Epoch,
    attested: &AttestationCertificate,
    bytes_max: usize,
) -> Result<Option<Way>, StorageError> {
    let goal = attested.attestation.epoch;
    let Some(mut trusted) = known(store, begins)?.filter(|trusted| trusted.terms.epoch() <= goal) else {
        return Ok(None);
    };
    let mut bytes: usize = steps.iter().map(codec::encoded_length).sum();
    while trusted.terms.epoch() < goal {
        let Some((step, next)) = farthest(store, &trusted, attested)? else { return Ok(None) };
        bytes += codec::encoded_length(&step);
        if steps.len() >= EPOCH_STEPS_MAX || bytes > bytes_max {
            return Ok(Some(Way { steps, is_whole: false }));
        }
        steps.push(step);
        trusted = next;
    }
    Ok(Some(Way { steps, is_whole: true }))
}

/// An epoch, if there is one of this number: between two recoveries most numbers are of none.
fn known(store: &ChainStore, epoch: Epoch) -> Result<Option<EpochInForce>, StorageError> {
    store.epoch(epoch)?.map(EpochInForce::of).transpose()
}

/// The longest step that whoever trusts an epoch can take. How far the keys of its set still weigh enough changes with the
/// set only: so the step is looked for by halving what lies between.
fn farthest(
    store: &ChainStore,
    trusted: &EpochInForce,
    attested: &AttestationCertificate,
) -> Result<Option<(EpochStep, EpochInForce)>, StorageError> {
    let (from, goal) = (trusted.terms.epoch(), attested.attestation.epoch);
    let step = |epoch: Epoch| -> Result<Option<(EpochStep, EpochInForce)>, StorageError> {
        let Some(to) = known(store, epoch)? else { return Ok(None) };
        let proof = if epoch == goal { Some(attested.clone()) } else { certificate_of(store, epoch)? };
        let is_enough = |proof: &AttestationCertificate| {
            trusted_weight(proof, &to.set, &trusted.set).is_quorum_of(trusted.set.total())
        };
        Ok(proof.filter(is_enough).map(|proof| (step_to(&to.terms, proof), to)))
    };
    if let Some(found) = step(goal)? {
        return Ok(Some(found));
    }
    let next = from.saturating_add(1);
    let (mut low, mut high, mut best) = (next, goal, None);
    while high.since(low) > 1 {
        let middle = low.saturating_add(high.since(low) / 2);
        match step(middle)? {
            Some(found) => (low, best) = (middle, Some(found)),
            None => high = middle,
        }
    }
    if best.is_some() {
        return Ok(best);
    }
    // The trusted validators themselves named the next ones, unless their epoch ended by a recovery: no certificate leads over
    // that.
    let Some(to) = known(store, next)? else { return Ok(None) };
    Ok(certificate_of(store, from)?.map(|proof| (step_to(&to.terms, proof), to)))
}

/// The step to an epoch that a certificate proves.
pub fn step_to(terms: &EpochTerms, proof: AttestationCertificate) -> EpochStep {
    EpochStep { validators: terms.validators.clone(), besides: terms.besides(), proof }
}

/// The certificate that ended an epoch.
fn certificate_of(store: &ChainStore, epoch: Epoch) -> Result<Option<AttestationCertificate>, StorageError> {
    match store.epoch(epoch.saturating_add(1))? {
        Some(next) => store.attested(next.after),
        None => Ok(None),
    }
}

/// The way that was found last, with its first and last epoch: all proofs of one epoch take the same one.
#[derive(Default)]
pub struct LastWay(Mutex<Option<(Epoch, Epoch, Way)>>);

impl LastWay {
    /// The way for a proof, as [`since`] finds it. Where a recovery lies between, which no certificate leads over, the steps begin
    /// with the epoch after it: its validators are whom a checkpoint names.
    ///
    /// # Errors
    /// The disk fails.
    pub fn since(
        &self,
        store: &ChainStore,
        first: Epoch,
        attested: &AttestationCertificate,
    ) -> Result<Option<Way>, StorageError> {
        let goal = attested.attestation.epoch;
        let last = || self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let known = last().as_ref().filter(|(from, to, _)| (*from, *to) == (first, goal)).map(|(.., way)| way.clone());
        if known.is_some() {
            return Ok(known);
        }
        let recovered = Recovery::first_epoch_of(goal);
        let found = match since(store, first, attested, PROOF_BYTES_MAX)? {
            None if recovered > first => walk(store, Vec::new(), recovered, attested, PROOF_BYTES_MAX)?,
            found => found,
        };
        if let Some(way) = &found {
            *last() = Some((first, goal, way.clone()));
        }
        Ok(found)
    }
}

#[cfg(test)]
mod tests;

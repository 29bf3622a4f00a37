//! What the honest have signed, and what a quorum could therefore have signed: the knowledge that the checkers share.
//! Weights are added here anew; liars count as having signed everything.

use crate::simulation::members;
use std::collections::BTreeMap;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, View};
use syndic_types::validator_set::{ValidatorIndex, ValidatorSetContent};
use syndic_types::vote::{Attestation, Subject, Vote};

/// Validators, one bit each.
pub(super) type Mask = u128;

/// A view among those of all epochs: eight bits count recoveries, 24 the epochs since, 32 the views.
pub const fn place(epoch: Epoch, view: View) -> u64 {
    (epoch.get() >> 40 << 24 | epoch.get() & 0xff_ffff) << 32 | view.get()
}

/// The epoch of such a view.
const fn epoch_at(place: u64) -> u64 {
    place >> 56 << 40 | place >> 32 & 0xff_ffff
}

/// The bit of a validator.
pub(super) const fn bit(validator: usize) -> Mask {
    1 << validator
}

/// Who validates in an epoch.
#[derive(Debug)]
struct Members {
    /// The validator at each index.
    validators: Vec<usize>,
    /// By validator; 0 for who has no seat.
    weights: Vec<u64>,
    /// The same, with 0 also for who has declined to lead.
    leader_weights: Vec<u64>,
    /// The end of each validator's reveal chain.
    anchors: BTreeMap<usize, Digest>,
    /// The epoch of the block that its first one follows.
    before: Option<u64>,
}

/// All that was signed.
#[derive(Debug)]
pub(super) struct Ballots {
    /// How many validators there are in all.
    count: usize,
    /// By epoch.
    epochs: BTreeMap<u64, Members>,
    liars: Mask,
    votes: BTreeMap<(u64, Subject), Mask>,
    attested: BTreeMap<Found, Mask>,
    newest_attested: u64,
}

/// Height, block, state and the next epoch's terms.
type Found = (u64, Digest, Digest, Option<Digest>);

const fn found(attestation: &Attestation) -> Found {
    (attestation.height.get(), attestation.block, attestation.state_root, attestation.next_terms)
}

impl Ballots {
    /// Nobody of so many has signed anything.
    pub(super) fn new(count: usize, first: &ValidatorSetContent, liars: impl IntoIterator<Item = usize>) -> Self {
        let liars = liars.into_iter().fold(0, |mask, liar| mask | bit(liar));
        let (votes, attested) = (BTreeMap::new(), BTreeMap::new());
        let mut ballots = Self { count, epochs: BTreeMap::new(), liars, votes, attested, newest_attested: 0 };
        ballots.begins(first, None);
        ballots
    }

    /// The validators of an epoch are known, who go on after another one.
    pub(super) fn begins(&mut self, elected: &ValidatorSetContent, before: Option<u64>) {
        let (weights, leader_weights) = (vec![0; self.count], vec![0; self.count]);
        let mut next = Members { validators: Vec::new(), weights, leader_weights, anchors: BTreeMap::new(), before };
        for seat in &elected.validators {
            let validator = members::validator_of(seat.institution);
            next.validators.push(validator);
            next.weights[validator] = seat.weight.get();
            next.leader_weights[validator] = if seat.reveal.declines_to_lead() { 0 } else { seat.weight.get() };
            next.anchors.insert(validator, seat.reveal.anchor);
        }
        self.epochs.entry(elected.epoch.get()).or_insert(next);
    }

    /// The epoch after which one goes on.
    pub(super) fn before(&self, epoch: u64) -> Option<u64> {
        self.epochs[&epoch].before
    }

    /// The operators vouch for a height in place of a quorum.
    pub(super) const fn recovered(&mut self, height: u64) {
        self.newest_attested = height;
    }

    /// Who has an index in the set of an epoch.
    pub(super) fn who(&self, epoch: Epoch, index: ValidatorIndex) -> usize {
        self.epochs[&epoch.get()].validators[usize::from(index.0)]
    }

    /// The end of the reveal chain that a validator opens in an epoch.
    pub(super) fn anchor(&self, epoch: u64, validator: usize) -> Option<Digest> {
        self.epochs[&epoch].anchors.get(&validator).copied()
    }

    /// Whether validators weigh more than two thirds in the epoch of a view.
    pub(super) fn is_quorum(&self, view: u64, validators: Mask) -> bool {
        let weights = self.weights(epoch_at(view));
        let of = |(place, weight): (usize, &u64)| if validators & bit(place) == 0 { 0 } else { *weight };
        let total: u64 = weights.iter().sum();
        3 * weights.iter().enumerate().map(of).sum::<u64>() > 2 * total
    }

    /// The weights in an epoch, by validator.
    pub(super) fn weights(&self, epoch: u64) -> &[u64] {
        &self.epochs[&epoch].weights
    }

    /// The weights by which validators lead in an epoch.
    pub(super) fn leader_weights(&self, epoch: u64) -> &[u64] {
        &self.epochs[&epoch].leader_weights
    }

    /// Whether a validator lies.
    pub(super) const fn is_liar(&self, validator: usize) -> bool {
        self.liars & bit(validator) != 0
    }

    /// An honest validator signs a vote.
    pub(super) fn vote(&mut self, validator: usize, vote: &Vote) {
        *self.votes.entry((place(vote.epoch, vote.view), vote.subject)).or_default() |= bit(validator);
    }

    /// An honest validator signs an attestation.
    pub(super) fn attest(&mut self, validator: usize, attestation: &Attestation) {
        let mask = self.attested.entry(found(attestation)).or_default();
        *mask |= bit(validator);
        let mask = *mask | self.liars;
        if self.is_quorum(place(attestation.epoch, View::ZERO), mask) {
            self.newest_attested = self.newest_attested.max(attestation.height.get());
        }
    }

    /// The highest height that a quorum can have attested.
    pub(super) const fn newest_attested(&self) -> u64 {
        self.newest_attested
    }

    /// Whether there can be a certificate.
    pub(super) fn could_be_certified(&self, view: u64, subject: &Subject) -> bool {
        self.is_quorum(view, self.votes.get(&(view, *subject)).copied().unwrap_or_default() | self.liars)
    }

    /// Whether all these, as far as they are honest, signed a vote.
    pub(super) fn have_voted(&self, signers: Mask, view: u64, subject: &Subject) -> bool {
        signers & !(self.votes.get(&(view, *subject)).copied().unwrap_or_default() | self.liars) == 0
    }

    /// Whether all these, as far as they are honest, attested a result.
    pub(super) fn have_attested(&self, signers: Mask, attestation: &Attestation) -> bool {
        signers & !(self.attested.get(&found(attestation)).copied().unwrap_or_default() | self.liars) == 0
    }
}

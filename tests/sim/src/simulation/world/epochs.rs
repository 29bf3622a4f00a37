//! Epochs in the simulated world: each node elects the next validators by itself when it has executed an epoch's last block,
//! and its next core takes over once a quorum has attested the same.

use super::World;
use super::standbys::is_on_standby;
use crate::simulation::byzantine::Kind;
use crate::simulation::disk::FinalBlock;
use crate::simulation::ledger::State;
use crate::simulation::members;
use crate::simulation::totals::Fault;
use std::sync::Arc;
use syndic_consensus::agreement::{Config, Input, Me, Promise, Simplex};
use syndic_consensus::election;
use syndic_consensus::turns::Turns;
use syndic_types::codec::{List, Version};
use syndic_types::epoch::EpochTerms;
use syndic_types::genesis::Parameters;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Epoch, Height, Weight};
use syndic_types::validator_set::{Validator, ValidatorSet};

/// Who is in an epoch that is over hears so at most once in so many milliseconds.
const TELL_END_EVERY: u64 = 50;

/// The terms of the first epoch, which has the first protocol whichever is wanted.
pub fn first_terms(set: &ValidatorSet, parameters: Parameters) -> EpochTerms {
    let parameters = Parameters { protocol: members::PARAMETERS.protocol, ..parameters };
    let (validators, ends) = (set.content().clone(), parameters.epoch_end(members::BEGIN));
    let author =
        |seat: &Validator| (seat.institution, members::institution_keys()[members::validator_of(seat.institution)].1);
    let (authors, jailed) =
        (List::try_from(set.validators().iter().map(author).collect::<Vec<_>>()).unwrap(), List::new());
    EpochTerms { version: Version, validators, authors, jailed, parameters, after: Height::ZERO, ends }
}

impl World {
    /// What a node's core of an epoch begins with.
    pub(super) fn config(&self, node: usize, epoch: usize) -> Config {
        let host = &self.nodes[node];
        let terms = host.disk.terms_of(epoch);
        let set = terms.set().unwrap();
        let signs = epoch >= host.disk.signs_from() && !is_on_standby(host, epoch);
        let me = set.index_of(members::code(host.validator)).filter(|_| signs).map(|index| {
            let seat = &set.validators()[usize::from(index.0)];
            let (vote_key, registered) = (members::vote_key(seat).clone(), seat.reveal.epoch);
            Me { index, vote_key, reveal: members::reveal(host.validator, registered) }
        });
        let mut parameters = terms.parameters;
        if let Some(kind) = host.liar {
            parameters.execution_lag_max = kind.execution_lag(&parameters);
        }
        Config {
            set,
            parameters,
            after: terms.after,
            ends: terms.ends,
            me,
            start_counter: host.disk.starts,
            start_nonce: host.nonce,
        }
    }

    /// Whom a node elects after it has executed a height, if that was an epoch's last.
    pub(super) fn elect_after(&mut self, node: usize, height: usize) -> Option<Digest> {
        let disk = &self.nodes[node].disk;
        let last = &disk.chain[height];
        let epoch = usize::try_from(last.block.epoch.get()).unwrap();
        let terms = disk.terms_of(epoch);
        if height == 0 || last.block.timestamp < terms.ends {
            return None;
        }
        let first = usize::try_from(terms.after.get()).unwrap() + 1;
        let blocks = &disk.chain[first..=height];
        let next = self.elect(terms, blocks, self.ledger.state(&last.digest));
        let place = |found: &FinalBlock| (found.block.view.get(), found.block.timestamp.get());
        let (places, ends): (Vec<(u64, u64)>, u64) = (blocks.iter().map(place).collect(), terms.ends.get());
        if !self.sets.contains_key(&(epoch as u64 + 1)) {
            let electors = self.ledger.state(&last.digest).electors(terms.epoch());
            let ready = electors.iter().filter(|elector| elector.is_ready && elector.candidate.is_some()).count();
            if next.parameters.protocol > terms.parameters.protocol {
                self.totals.count(Fault::Upgrade);
            }
            self.count_election(epoch as u64, ready, &next);
        }
        self.checkers.elected(&next, &places, ends);
        let (set, digest) = (next.set().unwrap(), next.digest());
        self.nodes[node].disk.keep_terms(next);
        self.sets.entry(epoch as u64 + 1).or_insert(set);
        self.totals.epochs = self.sets.len() as u64 - 1;
        Some(digest)
    }

    /// The next terms by an epoch's blocks and the state after them. Everything is promised for as long as less than a third
    /// of the weight lies: where stakes would make it more, those who lie are not ready, the heaviest first.
    fn elect(&self, terms: &EpochTerms, blocks: &[FinalBlock], state: &State) -> EpochTerms {
        let mut turns = Turns::new(&terms.set().unwrap());
        blocks.iter().for_each(|found| turns.take(&found.block, terms));
        let last = &blocks[blocks.len() - 1].block;
        let mut electors = state.electors(terms.epoch());
        loop {
            let next = election::next_terms(terms, last, &state.parameters(), electors.clone(), &turns);
            let Some(heaviest) = self.too_heavy(&next) else { return next };
            let ready = electors.iter_mut().find(|elector| elector.code == heaviest && elector.is_ready);
            // Else the sitting validators go on, and they were light enough.
            let Some(elector) = ready else { return next };
            elector.is_ready = false;
        }
    }

    /// The heaviest of those who lie, if together they reach a third.
    pub(super) fn too_heavy(&self, terms: &EpochTerms) -> Option<InstitutionCode> {
        let seats = &terms.validators.validators;
        let lies = |seat: &&Validator| self.plan.is_lying(members::validator_of(seat.institution));
        let lying: Vec<&Validator> = seats.iter().filter(lies).collect();
        let total: u64 = seats.iter().map(|seat| seat.weight.get()).sum();
        let is_too_much = 3 * lying.iter().map(|seat| seat.weight.get()).sum::<u64>() >= total;
        lying.into_iter().max_by_key(|seat| seat.weight).filter(|_| is_too_much).map(|seat| seat.institution)
    }

    fn count_election(&mut self, ended: u64, ready: usize, next: &EpochTerms) {
        if ready < usize::from(next.parameters.validators_min) {
            self.totals.count(Fault::TooFewReady);
        }
        let weights = |validators: &[Validator]| -> Vec<(InstitutionCode, Weight)> {
            validators.iter().map(|validator| (validator.institution, validator.weight)).collect()
        };
        if weights(self.sets[&ended].validators()) != weights(&next.validators.validators) {
            self.totals.count(Fault::OtherStakes);
        }
        for seat in self.sets[&ended].validators() {
            let again = next.validators.validators.iter().find(|again| again.institution == seat.institution);
            if again.is_some_and(|again| again.vote_key != seat.vote_key) {
                self.totals.count(Fault::OtherVoteKey);
            }
            if next.node_key_of(&seat.institution).is_none() {
                self.totals.count(Fault::VotedOut);
            }
        }
        let newcomer = members::code(self.plan.weights.len());
        if next.validators.validators.iter().any(|seat| seat.institution == newcomer) {
            self.totals.count(Fault::Admitted);
        }
        let jailed = next.jailed.iter().filter(|(_, since)| since.get() == ended);
        jailed.for_each(|_| self.totals.count(Fault::Jailed));
    }

    /// Lets a node's next core take over, if its epoch is over.
    pub(super) fn enter_next(&mut self, node: usize) {
        let now = self.clock(node);
        let host = &self.nodes[node];
        let (Some(core), epoch) = (&host.core, host.disk.epoch()) else { return };
        if epoch == host.epoch {
            return;
        }
        let mut recovered = core.end();
        host.disk.recall(epoch, &mut recovered);
        let (mut core, outputs) = Simplex::new(self.config(node, epoch), recovered, now);
        let host = &mut self.nodes[node];
        host.timers.clear();
        host.fetching.clear();
        host.epoch = epoch;
        core.set_distance(self.distance_of(node));
        self.nodes[node].core = Some(core);
        self.obey(node, outputs);
        self.catch_up(node);
    }

    fn core_of_another_epoch(&mut self, node: usize, epoch: usize) -> Option<&mut Simplex> {
        let host = &mut self.nodes[node];
        if host.epoch == epoch { None } else { host.core.as_mut() }
    }

    /// A message of an epoch arrives: who is behind is told that its epoch is over, and who is ahead is not understood yet.
    pub(super) fn deliver(&mut self, from: usize, to: usize, epoch: usize, input: Input) {
        let now = self.clock(to);
        if self.nodes[to].liar == Some(Kind::Replayed) {
            self.nodes[to].overheard.hears(&input, &mut self.random);
        }
        if let Some(core) = self.core_of_another_epoch(to, epoch) {
            // A host may have it on its way to the core while the epoch changes.
            assert!(core.step(now, input.clone()).is_empty(), "a core heeds what is of epoch {epoch}: {input:?}");
        }
        match epoch.cmp(&self.nodes[to].epoch) {
            std::cmp::Ordering::Equal => self.step(to, input),
            std::cmp::Ordering::Greater => {}
            std::cmp::Ordering::Less if self.nodes[to].is_up() => {
                let told = self.told.entry((to, from)).or_default();
                if self.now < *told + TELL_END_EVERY {
                    return;
                }
                *told = self.now;
                if let Some(end) = self.nodes[to].disk.end_of(epoch).cloned() {
                    self.carry(to, from, epoch, &Arc::new(Input::Attested(end)));
                }
            }
            std::cmp::Ordering::Less => {}
        }
    }
}

/// The epoch of a promise.
pub fn epoch_of_promise(promise: &Promise) -> Epoch {
    match promise {
        Promise::Proposal(proposal) => proposal.block.epoch,
        Promise::Vote(vote) => vote.epoch,
        Promise::Attestation(vote) => vote.attestation.epoch,
        Promise::Start(start) => start.epoch,
        Promise::StartRecord(record) => record.epoch,
    }
}

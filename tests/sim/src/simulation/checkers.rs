//! What must hold in every schedule: one promise a file, restated without the code that it checks. [`Checkers`] shows
//! each of them what the honest nodes do.

mod ballots;
mod certificates;
mod conservation;
mod due_blocks;
mod elections;
mod evidence;
mod final_blocks;
mod kept;
mod leaders;
mod promises;
mod seats;
mod starts;
mod tallies;
mod valid_blocks;

pub use ballots::place;
pub use final_blocks::FinalBlocksChecker;
pub use promises::PromisesChecker;
pub use seats::SeatsChecker;
pub use tallies::Standing;

use super::disk::Disk;
use super::ledger::State;
use super::plan::Plan;
use ballots::Ballots;
use conservation::ConservationChecker;
use due_blocks::DueBlocksChecker;
use elections::ElectionsChecker;
use evidence::EvidenceChecker;
use starts::StartsChecker;
use std::collections::BTreeMap;
use syndic_consensus::agreement::{BatchInfo, Input, Output, Promise};
use syndic_types::block::Block;
use syndic_types::epoch::EpochTerms;
use syndic_types::evidence::Evidence;
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction;
use syndic_types::message::Message;
use syndic_types::numbers::{Epoch, Timestamp};
use syndic_types::recovery::Recovery;
use syndic_types::validator_set::ValidatorSet;
use syndic_types::vote::Subject;
use tallies::TalliesChecker;
use valid_blocks::ValidBlocksChecker;

/// A promise that was broken, for people.
pub type Broken = String;

/// All checkers, and the first promise that was broken.
#[derive(Debug)]
pub struct Checkers {
    /// All that the honest have said.
    pub promises: PromisesChecker,
    /// Every final block.
    pub final_blocks: FinalBlocksChecker,
    /// Which machine signs for each seat.
    pub seats: SeatsChecker,
    ballots: Ballots,
    conservation: ConservationChecker,
    due_blocks: DueBlocksChecker,
    elections: ElectionsChecker,
    evidence: EvidenceChecker,
    starts: StartsChecker,
    tallies: TalliesChecker,
    valid_blocks: ValidBlocksChecker,
    broken: Option<Broken>,
    /// Whether a validator with an older disk hears in time what it must know.
    is_told: bool,
    /// How often others saw a validator with an older disk contradict itself where it is not.
    pub contradictions: u64,
}

impl Checkers {
    /// Checkers of a world that begins.
    pub fn new(plan: &Plan, genesis: &Block, first: &ValidatorSet) -> Self {
        let liars: Vec<usize> = plan.liars.iter().map(|(liar, _)| *liar).collect();
        Self {
            promises: PromisesChecker::default(),
            final_blocks: FinalBlocksChecker::new(genesis),
            seats: SeatsChecker::new(&plan.standbys),
            ballots: Ballots::new(plan.institutions(), first.content(), liars.iter().copied()),
            conservation: ConservationChecker::default(),
            due_blocks: DueBlocksChecker::default(),
            elections: ElectionsChecker::new(plan),
            evidence: EvidenceChecker::new(liars.into_iter().collect()),
            starts: StartsChecker::default(),
            tallies: TalliesChecker::default(),
            valid_blocks: ValidBlocksChecker::new(plan.parameters, genesis),
            broken: None,
            is_told: plan.is_imaged_told(),
            contradictions: 0,
        }
    }

    /// The first promise that was broken, once.
    pub const fn take_broken(&mut self) -> Option<Broken> {
        self.broken.take()
    }

    /// Notes a result.
    pub fn note(&mut self, result: Result<(), Broken>) {
        if let Err(broken) = result {
            self.broken.get_or_insert(broken);
        }
    }

    /// A block was executed for the first time: it applied these instructions and left this state.
    pub fn executed(&mut self, block: (Digest, &Block), applied: &[Instruction], state: &State) {
        let result = self.conservation.executed(block, applied, state);
        self.note(result);
    }

    /// A node starts from an older disk of a validator, whose own votes it may lack.
    pub fn doubles(&mut self, validator: usize, node: usize) {
        self.tallies.doubles(validator);
        self.starts.forget(node);
    }

    /// A node started from a disk.
    pub fn booted(&mut self, at: Standing, disk: &Disk) {
        self.final_blocks.started(at.node, disk.last().height.get());
        self.tallies.booted(at.node, disk.certificates());
        self.due_blocks.booted(at.node, disk.certificates());
        if !disk.forgets && !self.tallies.is_doubled(at.validator) {
            let came_back = self.promises.came_back(at.validator, at.view);
            self.note(came_back);
        }
    }

    /// Something arrives at a node.
    pub fn hears(&mut self, at: Standing, input: &Input) {
        match input {
            Input::Vote(vote) => self.tallies.hears(at, vote, &self.ballots, &self.promises),
            Input::StartRecord(record) => self.starts.heard(at.node, at.validator, record, &self.ballots),
            _ => {}
        }
    }

    /// A node writes a promise behind what its disk has; its clock shows `now`.
    pub fn writes(
        &mut self,
        at: Standing,
        promise: &Promise,
        disk: &Disk,
        batches: &BTreeMap<Digest, BatchInfo>,
        now: Timestamp,
    ) {
        let result = kept::check(disk, promise).and_then(|()| self.starts.signs(at.node, &self.ballots, promise));
        self.note(result.map_err(|broken| format!("node {}: {broken}", at.node)));
        match promise {
            Promise::Proposal(proposal) => {
                let judged = (proposal.block.digest(), &proposal.block, now.get());
                let result = self.valid_blocks.called_valid(judged, batches, &self.ballots);
                self.note(result);
            }
            Promise::Vote(vote) => {
                self.ballots.vote(at.validator, vote);
                match vote.subject {
                    Subject::Notarize(digest) => {
                        let judged =
                            |block| self.valid_blocks.called_valid((digest, block, now.get()), batches, &self.ballots);
                        let result = kept::block(disk, &digest).and_then(judged);
                        self.note(result.map_err(|broken| format!("node {}: {broken}", at.node)));
                    }
                    Subject::Finalize(digest) => {
                        self.valid_blocks.votes_to_finalize(place(vote.epoch, vote.view), digest, &self.ballots);
                    }
                    Subject::Nullify => {}
                }
            }
            Promise::Attestation(vote) => self.ballots.attest(at.validator, &vote.attestation),
            Promise::Start(_) | Promise::StartRecord(_) => {}
        }
    }

    /// A node says something to others, for the first time or again; what others said it only passes on.
    pub fn says(&mut self, at: Standing, message: &Message, is_new: bool) {
        let (epoch, signer) = match message {
            Message::Proposal(proposal) => (proposal.block.epoch, proposal.leader),
            Message::Vote(vote) => (vote.epoch, vote.validator),
            Message::Attestation(vote) => (vote.attestation.epoch, vote.validator),
            Message::StartRecord(record) => (record.epoch, record.validator),
            _ => return,
        };
        if self.ballots.who(epoch, signer) != at.validator {
            return;
        }
        if is_new {
            let result = self.seats.signs(at.node, at.validator, epoch);
            self.note(result);
        }
        let result = self.promises.said(at.validator, message, is_new);
        // Of a validator with an older disk it counts what others see.
        if !self.tallies.is_doubled(at.validator) {
            self.note(result);
        }
        match message {
            Message::Vote(vote) => self.tallies.votes(at.node, at.validator, vote, &self.ballots),
            Message::StartRecord(record) => {
                let result = self.starts.tells(at.node, record);
                self.note(result);
            }
            _ => {}
        }
    }

    /// A node does something else.
    pub fn does(&mut self, at: Standing, output: &Output) {
        let result = match output {
            Output::KeepBlock(block) => {
                self.due_blocks.keeps_block(at.node, block);
                Ok(())
            }
            Output::KeepCertificate(certificate) => {
                self.due_blocks.keeps_certificate(at.node, certificate);
                self.tallies.keeps(at.node, certificate);
                certificates::check(&self.ballots, certificate)
            }
            Output::NewAttested(certificate) => {
                let result = certificates::check_attested(&self.ballots, certificate);
                result.and_then(|()| self.elections.attested(certificate))
            }
            Output::Evidence(evidence) => {
                if let Evidence::Votes { first, .. } = evidence {
                    let accused = self.ballots.who(first.epoch, first.validator);
                    self.tallies.reports(at.node, place(first.epoch, first.view), accused);
                }
                if let Err((validator, broken)) = self.evidence.reported(evidence, &self.ballots) {
                    self.sees(validator, || broken);
                }
                Ok(())
            }
            Output::Finalized { block, .. } => {
                let digest = block.digest();
                self.due_blocks.finalized(at.node);
                let result = self.final_blocks.finalized(at.node, block, digest);
                result.and_then(|()| self.valid_blocks.finalized(&digest))
            }
            _ => Ok(()),
        };
        self.note(result);
    }

    /// An instruction of a final block of an epoch took effect.
    pub fn took_effect(&mut self, epoch: Epoch, instruction: &Instruction) {
        self.elections.took_effect(epoch, instruction);
    }

    /// A node elected the terms that follow an epoch, whose blocks are of these views and times, and which was to end at this
    /// one.
    pub fn elected(&mut self, next: &EpochTerms, blocks: &[(u64, u64)], ends: u64) {
        let result = self.elections.elected(next, (blocks, ends), &self.ballots);
        self.note(result);
        self.ballots.begins(&next.validators, Some(next.epoch().get() - 1));
    }

    /// The operators signed a recovery, which gives these terms after this block.
    pub fn recovered(&mut self, recovery: &Recovery, terms: &EpochTerms, last: &Block) {
        let result = self.elections.recovered(recovery, terms);
        self.note(result);
        self.valid_blocks.recovered(recovery, last);
        self.ballots.begins(&terms.validators, Some(last.epoch.get()));
        self.ballots.recovered(recovery.height.get());
    }

    /// A node follows the recovery from now on: what its validator said before binds it no more.
    pub fn follows(&mut self, validator: usize, node: usize) {
        self.promises.forget(validator);
        self.starts.forget(node);
    }

    /// A node has come to where the recovery goes on, and finds these terms.
    pub fn reaches(&mut self, terms: &EpochTerms) {
        let result = self.elections.reaches(terms);
        self.note(result);
    }

    /// A validator with an older disk is seen to contradict itself.
    fn sees(&mut self, validator: usize, what: impl FnOnce() -> Broken) {
        if self.is_told || !self.tallies.is_doubled(validator) {
            self.note(Err(what()));
        } else {
            self.contradictions += 1;
        }
    }

    /// A node has done all that follows from what it heard, or died before.
    pub fn settled(&mut self, at: Option<Standing>) {
        if let Some((view, validator)) = self.tallies.take_seen() {
            self.sees(validator, || format!("validator {validator} is seen to contradict itself in view {view}"));
        }
        let result = self.tallies.settled(at);
        self.note(result);
        if let Some(Standing { node, .. }) = at {
            let result = self.due_blocks.settled(node, || self.final_blocks.last_of(node));
            self.note(result);
        }
    }
}

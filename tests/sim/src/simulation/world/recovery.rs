//! A quorum is lost for good, and the operators let the chain go on by a recovery.
//!
//! - in the middle of the other faults, often just as an epoch ends, machines with a third of the weight are gone with their
//!   disks; one that is left has executed every final block, for what only the lost ones had is on no chain afterwards;
//! - each operator follows at a time of its own, some after a power failure; the lost come back with empty disks and other
//!   vote keys, and the other faults begin again.

use super::{Event, Filter, World, first_terms};
use crate::simulation::byzantine::Overheard;
use crate::simulation::checkers::Broken;
use crate::simulation::disk::Disk;
use crate::simulation::members;
use crate::simulation::totals::Fault;
use std::collections::BTreeSet;
use syndic_consensus::agreement::Input;
use syndic_consensus::recovery::{self, RecoveryError, Vouched};
use syndic_types::codec::{List, Version};
use syndic_types::epoch::EpochTerms;
use syndic_types::genesis::Candidate;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Epoch;
use syndic_types::recovery::{Recovery, SignedRecovery};
use syndic_types::state::{InstitutionState, InstitutionStatus};
use syndic_types::vote::Subject;

/// So long the moment of the loss is waited for, and so long the others need to agree on their last block, in milliseconds.
const SETTLES_WITHIN: u64 = 10_000;
/// All operators follow within so many milliseconds.
const FOLLOWED_WITHIN: u64 = 1_500;

/// Loses what would prove an epoch's last block by itself: it becomes final by a closing block, and no quorum attests it.
fn hiding_the_end(terms: &EpochTerms) -> Filter {
    let (epoch, ends) = (terms.epoch(), terms.ends);
    let (mut late, mut last) = (BTreeSet::new(), BTreeSet::new());
    Box::new(move |_, _, input| match input {
        Input::Proposal(proposal) if proposal.block.epoch == epoch && proposal.block.timestamp >= ends => {
            late.insert(proposal.block.digest());
            last.extend((!late.contains(&proposal.block.parent)).then(|| proposal.block.digest()));
            true
        }
        Input::Vote(vote) => !matches!(vote.subject, Subject::Finalize(block) if last.contains(&block)),
        Input::Attestation(vote) => !last.contains(&vote.attestation.block),
        _ => true,
    })
}

impl World {
    /// Loses a quorum, and hands out the recovery. Nothing happens where too few take part for one.
    ///
    /// # Errors
    /// A promise of the protocol was broken.
    pub fn recover(&mut self) -> Result<(), Broken> {
        let honest: Vec<usize> = (0..self.nodes.len()).filter(|node| self.nodes[*node].liar.is_none()).collect();
        let witness = honest[self.random.below(honest.len())];
        let at_end = self.plan.parameters.epoch_length > 0 && self.random.permille(500);
        if at_end && self.random.permille(500) {
            let disk = &self.nodes[witness].disk;
            self.filter = Some(hiding_the_end(disk.terms_of(disk.epoch())));
        }
        let is_moment = |world: &Self| {
            let disk = &world.nodes[witness].disk;
            let last = disk.last_executed();
            let has_ended = last.timestamp >= disk.terms_of(last.epoch.get() as usize).ends;
            last.height.get() == world.highest() && last.height.get() > 0 && (has_ended || !at_end)
        };
        self.plan.faults_until = self.now + SETTLES_WITHIN;
        self.run_until(self.plan.faults_until, is_moment)?;
        (self.plan.faults_until, self.filter) = (self.now, None);
        if !is_moment(self) || self.recovery_by(witness).is_none() {
            return Ok(());
        }
        self.nodes[witness].disk.sync_chain();
        // What was on its way can still begin an epoch in which those who are left are a quorum.
        while self.lose_quorum(witness) {
            self.run_until(self.now + SETTLES_WITHIN, |_| false)?;
        }
        if self.nodes[witness].disk.last_executed().height.get() != self.highest() {
            return Err(format!("node {witness} is left, and does not get the last final block"));
        }
        self.nodes[witness].disk.sync_chain();
        let Some((recovery, terms)) = self.recovery_by(witness) else {
            // A last block took a member out: the machines are found again.
            std::mem::take(&mut self.lost).into_iter().for_each(|node| self.boot(node));
            return Ok(());
        };
        self.totals.count(Fault::Recovery);
        self.checkers.recovered(&recovery.content, &terms, self.nodes[witness].disk.last_executed());
        self.sets.insert(terms.epoch().get(), terms.set().unwrap());
        self.recovery = Some(recovery);
        for node in 0..self.nodes.len() {
            let later = self.random.between(0, FOLLOWED_WITHIN);
            self.after(later, Event::Follow { node });
        }
        self.plan.faults_until = self.now + FOLLOWED_WITHIN + self.random.between(0, 2_000);
        self.plan_faults();
        self.run_until(self.plan.faults_until, |_| false)
    }

    /// Takes machines away until those that are left are no quorum in the newest epoch; gives whether it took any. The liars go
    /// first: with them, what they overheard could still make a block final.
    fn lose_quorum(&mut self, witness: usize) -> bool {
        let set = self.sets[&(self.nodes.iter().map(|node| node.epoch).max().unwrap() as u64)].clone();
        let weight = |node: &usize| {
            let seat = set.validators().iter().find(|seat| seat.institution == members::code(*node));
            seat.map_or(0, |seat| seat.weight.get())
        };
        let (before, total) = (self.lost.len(), (0..self.nodes.len()).map(|node| weight(&node)).sum::<u64>());
        self.lost.extend(self.plan.liars.iter().map(|(liar, _)| *liar));
        while 3 * self.lost.iter().map(weight).sum::<u64>() < total {
            self.lost.extend(Some(self.random.below(self.nodes.len())).filter(|node| *node != witness));
        }
        self.lost.clone().into_iter().for_each(|node| self.end_process(node, None));
        self.lost.len() > before
    }

    /// The recovery from a node's last block with all who take part, but for liars who would weigh a third.
    fn recovery_by(&self, witness: usize) -> Option<(SignedRecovery, EpochTerms)> {
        let disk = &self.nodes[witness].disk;
        let (last, block) = (disk.last_executed(), disk.last_executed_digest());
        let taking_part = |block: &Digest| -> Vec<InstitutionCode> {
            let members = self.ledger.state(block).institutions();
            members.filter(|(_, state)| state.status == InstitutionStatus::Active).map(|(code, _)| code).collect()
        };
        let mut listed = taking_part(&block);
        // As `docs/operate/disaster-recovery.md` asks, also who went out in blocks that no certificate proves: a node below them still counts it.
        let proven = disk.chain.iter().rposition(|found| found.finalization.is_some()).unwrap_or(0);
        let signers: BTreeSet<_> = disk.chain[proven..].iter().flat_map(|found| taking_part(&found.digest)).collect();
        loop {
            let validators: Vec<_> = listed.iter().map(|code| (*code, self.candidate(*code, witness))).collect();
            let content = Recovery {
                version: Version,
                chain: members::chain(),
                number: 1,
                made: self.clock(witness),
                height: last.height,
                block,
                block_epoch: last.epoch,
                validators: List::try_from(validators).unwrap(),
            };
            let signatures = signers.iter().map(|code| members::signed_by_operator(*code, &content.digest())).collect();
            let recovery = SignedRecovery { content, signatures };
            let terms = match self.terms_by(&recovery, witness) {
                Ok(terms) => terms,
                Err(RecoveryError::Validators(_)) => return None,
                Err(refusal) => panic!("{refusal}"),
            };
            let Some(heaviest) = self.too_heavy(&terms) else { return Some((recovery, terms)) };
            listed.retain(|code| *code != heaviest);
        }
    }

    /// What an operator sends: who has its journal and a seat keeps its vote key, everybody else has a new one.
    fn candidate(&self, code: InstitutionCode, witness: usize) -> Candidate {
        let (validator, disk) = (members::validator_of(code), &self.nodes[witness].disk);
        let seats = &disk.terms_of(disk.last_executed().epoch.get() as usize).validators.validators;
        let [first, other] = members::vote_keys(validator).map(|key| key.public());
        match seats.iter().find(|seat| seat.institution == code).map(|seat| seat.vote_key) {
            Some(vote_key) if !self.lost.contains(&validator) => {
                Candidate { vote_key, reveal: members::keys()[validator].1.anchor() }
            }
            present => Candidate {
                vote_key: if present == Some(other) { first } else { other },
                // A chain that no epoch of a schedule registers.
                reveal: members::reveal(validator, Epoch::new(u64::from(u32::MAX))).anchor(),
            },
        }
    }

    /// The terms of a recovery by what a node has executed.
    fn terms_by(&self, recovery: &SignedRecovery, node: usize) -> Result<EpochTerms, RecoveryError> {
        let disk = &self.nodes[node].disk;
        let (last, state) = (disk.last_executed(), self.ledger.state(&disk.last_executed_digest()));
        let before = disk.terms_of(last.epoch.get() as usize);
        recovery::terms(recovery, before, last, (&state.parameters(), &self.institutions(node)))
    }

    /// The institutions by what a node has executed.
    fn institutions(&self, node: usize) -> Vec<(InstitutionCode, InstitutionState)> {
        let state = self.ledger.state(&self.nodes[node].disk.last_executed_digest());
        state.institutions().map(|(code, state)| (code, state.clone())).collect()
    }

    /// The block of the recovery that a node follows, if enough signed it by what the node has executed.
    pub(super) fn vouched(&self, node: usize) -> Option<Vouched> {
        Vouched::by(self.nodes[node].disk.recovery.as_ref()?, &self.institutions(node)).ok()
    }

    /// An operator stops its node, or sets up a new one, gives it the recovery, and starts it.
    pub(super) fn follow(&mut self, node: usize) {
        let power_kept = self.random.permille(500).then(|| self.random.between(0, 6) as usize);
        self.end_process(node, power_kept);
        let host = &mut self.nodes[node];
        if self.lost.remove(&node) {
            host.disk = Disk::new(host.disk.chain[0].block.clone(), first_terms(&self.set, self.plan.parameters));
            (host.held, host.overheard) = (BTreeSet::new(), Overheard::default());
        }
        host.disk.recovery.clone_from(&self.recovery);
        self.checkers.follows(host.validator, node);
        self.boot(node);
    }

    /// Works out the terms of the recovery that a node follows, if its chain has come to where that goes on.
    pub(super) fn reach_recovery(&mut self, node: usize) {
        let disk = &self.nodes[node].disk;
        let is_reached = |recovery: &&SignedRecovery| recovery.content.block == disk.last_executed_digest();
        let Some(recovery) = disk.recovery.as_ref().filter(is_reached) else { return };
        let terms = self.terms_by(recovery, node).unwrap();
        self.checkers.reaches(&terms);
        self.nodes[node].disk.keep_terms(terms);
    }
}

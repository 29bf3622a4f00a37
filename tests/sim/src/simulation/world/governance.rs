//! What the nodes of validators and the institutions say on the ledger, in the batches of whoever seals; and what their
//! blocks do.
//!
//! - as in a real node, one says that it is ready for the next epoch only while it runs and is in sync, in the second
//!   half of an epoch, and it accuses whom it has seen contradict itself;
//! - who lies makes no batches of its own, and says so in those of others;
//! - now and then an institution delegates its stake, withdraws its candidate or lets it stand again, gives it another vote key,
//!   asks a jailed one back, or proposes another stake, or to admit, suspend, remove or readmit somebody.

use super::World;
use crate::simulation::members;
use crate::simulation::totals::Fault;
use syndic_consensus::agreement::BatchInfo;
use syndic_types::codec::{List, Text};
use syndic_types::evidence::{Accusation, Evidence};
use syndic_types::families::standby;
use syndic_types::genesis::{Candidate, PROTOCOL_NEWEST};
use syndic_types::governance::Change;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Weight;
use syndic_types::state::InstitutionStatus;

/// In so many of a thousand batches somebody decides something.
const DECISIONS_PERMILLE: u64 = 130;
/// Execution is always a little behind agreement: so many blocks are no lag.
const BEHIND_MAX: u64 = 8;

impl World {
    /// Executes the next final block of a node.
    pub(super) fn apply(&mut self, node: usize) {
        let disk = &self.nodes[node].disk;
        let next = &disk.chain[disk.chain_synced];
        let epoch = next.block.epoch;
        let protocol = disk.terms_of(epoch.get() as usize).parameters.protocol;
        let block = (next.digest, &next.block);
        let Some(applied) = self.ledger.execute(block, protocol, &self.batches) else { return };
        for instruction in &applied {
            match instruction {
                Instruction::Accuse(_) => self.totals.count(Fault::Barred),
                Instruction::Transfer(_) => self.totals.count(Fault::Transfer),
                Instruction::Hold(_) => self.totals.count(Fault::Hold),
                Instruction::Standby(own) if matches!(**own, standby::Instruction::TakeOver { .. }) => {
                    self.totals.count(Fault::TakeOver);
                }
                _ => {}
            }
            self.checkers.took_effect(epoch, instruction);
        }
        self.checkers.executed(block, &applied, self.ledger.state(&next.digest));
    }

    /// A node has seen a validator contradict itself.
    pub(super) fn remember(&mut self, node: usize, evidence: &Evidence) {
        let Some((index, epoch, _)) = evidence.offence() else { return };
        if let Some(accused) = self.sets[&epoch.get()].get(index) {
            let accused = members::validator_of(accused.institution);
            self.nodes[node].evidence.entry(accused).or_insert_with(|| evidence.clone());
        }
    }

    /// Puts into a new batch of a node what is to be said now.
    pub(super) fn fill(&mut self, author: usize, batch: &BatchInfo) {
        if self.plan.parameters.epoch_length == 0 {
            return;
        }
        let mut said = Vec::new();
        for node in 0..self.nodes.len() {
            let is_near = self.nodes[node].liar.is_some() && self.is_connected(node, author);
            let is_validator = self.nodes[node].is_up() && self.nodes[node].validator < self.plan.institutions();
            if is_validator && (node == author || is_near) {
                said.extend(self.readiness(node).filter(|_| self.nodes[node].machine.is_none()));
                said.extend(self.accusation(node));
            }
        }
        said.extend(self.decision(author));
        said.extend(super::payments::drawn(batch));
        self.ledger.fill(batch, said);
        self.fill_for_machine(author, batch);
    }

    /// That a validator's node is ready for the next epoch.
    pub(super) fn readiness(&self, node: usize) -> Option<Instruction> {
        let (host, now) = (&self.nodes[node], self.clock(node));
        let (terms, by) = (host.disk.terms_of(host.epoch), members::code(host.validator));
        let epoch = terms.epoch();
        let member = self.ledger.state(&host.disk.last_executed_digest()).institution(by)?;
        let is_due = now >= terms.ends.saturating_sub(terms.parameters.epoch_length / 2);
        let has_said = member.ready.is_some_and(|ready| ready.epoch == epoch);
        let is_synced = self.highest() <= host.disk.last_executed().height.get() + BEHIND_MAX;
        let is_author = terms.node_key_of(&by).is_some();
        let says = is_author
            && is_due
            && is_synced
            && member.candidate.is_some()
            && !has_said
            && !self.unready.contains(&node);
        let reveal =
            || members::reveal(host.validator, epoch).anchor().declining(self.plan.declines(host.validator, terms));
        // Two more get the new program in each epoch.
        let protocol = if host.validator < 2 * (host.epoch + 1) { PROTOCOL_NEWEST } else { self.plan.first_protocol() };
        says.then(|| Instruction::Ready { by, protocol, reveal: reveal() })
    }

    /// Whom a node has seen contradict itself, one at a time.
    fn accusation(&mut self, node: usize) -> Option<Instruction> {
        let host = &mut self.nodes[node];
        let state = self.ledger.state(&host.disk.last_executed_digest());
        let is_barred = |accused: &usize| {
            state.institution(members::code(*accused)).is_some_and(|institution| institution.offence.is_some())
        };
        // What has barred somebody is not said again, should it be readmitted.
        host.evidence.retain(|accused, _| !is_barred(accused));
        let evidence = host.evidence.values().next()?;
        let (_, epoch, _) = evidence.offence()?;
        let accusation = Accusation::of(evidence, &self.sets[&epoch.get()])?;
        Some(Instruction::Accuse(Box::new(accusation)))
    }

    /// What some institution decides now, by what the node that seals knows; nothing as a rule.
    fn decision(&mut self, author: usize) -> Option<Instruction> {
        let luck = self.decisions.as_mut()?;
        if !luck.permille(DECISIONS_PERMILLE) {
            return None;
        }
        let (disk, validators) = (&self.nodes[author].disk, self.plan.institutions());
        let state = self.ledger.state(&disk.last_executed_digest());
        let (by, of) = (members::code(luck.below(validators)), members::code(luck.below(validators)));
        let propose = |change: Change| {
            let changes = List::try_from(vec![change]).unwrap();
            Instruction::Propose { by, changes, reason: Text::default() }
        };
        if state.institution(members::code(validators - 1)).is_none() {
            return Some(propose(Change::Admit(Box::new(members::admission(validators - 1, luck.between(1, 12))))));
        }
        Some(match luck.between(0, 12) {
            0..=2 => {
                let approved = (0..validators).filter(|_| luck.permille(600)).map(members::code);
                Instruction::Delegate { by, approvals: List::try_from(approved.collect::<Vec<_>>()).unwrap() }
            }
            3..=5 => {
                let stake = Weight::new(luck.between(1, 12));
                propose(Change::SetStake { institution: of, stake })
            }
            6 => Instruction::Stand { by, candidate: None },
            7 => {
                let (by, _) = state.institutions().find(|(_, institution)| institution.candidate.is_none())?;
                let (vote_key, reveal) = &members::keys()[members::validator_of(by)];
                let candidate = Candidate { vote_key: vote_key.public(), reveal: reveal.anchor() };
                Instruction::Stand { by, candidate: Some(candidate) }
            }
            8 => Instruction::Unjail { by: disk.terms.last()?.jailed.first()?.0 },
            9 => {
                let (out, _) = state.institutions().find(|(_, institution)| {
                    institution.offence.is_some() || institution.status == InstitutionStatus::Suspended
                })?;
                propose(Change::Reinstate { institution: out })
            }
            10 => {
                let present = state.institution(by)?.candidate?;
                let keys = members::vote_keys(members::validator_of(by)).map(|key| key.public());
                let vote_key = keys.into_iter().find(|key| *key != present.vote_key)?;
                Instruction::Stand { by, candidate: Some(Candidate { vote_key, ..present }) }
            }
            // Among fewer sitting validators several liars might weigh a third; one never does.
            _ if (0..validators).filter(|place| self.plan.is_lying(*place)).count() > 1 => return None,
            11 => propose(Change::Suspend { institution: of }),
            _ => propose(Change::Remove { institution: of }),
        })
    }
}

//! Institutions with two machines. Each machine has its own vote key, and signs only in epochs whose set names that key.
//!
//! As a real node does, the standby takes over after three missed leader slots in a row, or if its institution is not ready after
//! three quarters of an epoch. While the faults last, it also does so without a reason.

use super::World;
use crate::simulation::members;
use crate::simulation::node::Node;
use syndic_consensus::agreement::BatchInfo;
use syndic_consensus::turns::Turns;
use syndic_types::families::standby::{self, Registration};
use syndic_types::genesis::{Candidate, PROTOCOL_NEWEST};
use syndic_types::instruction::Instruction;
use syndic_types::signature::PublicKey;

const MISSED_IN_A_ROW: u32 = 3;
/// In so many of 256 batches a standby raises a false alarm.
const FALSE_ALARMS: u8 = 24;

/// The vote key of a machine whose institution has two.
pub(super) fn own_key(host: &Node) -> Option<PublicKey> {
    Some(members::vote_keys(host.validator)[host.machine?].public())
}

/// Whether the other machine of a node's institution has the seat in an epoch.
pub(super) fn is_on_standby(host: &Node, epoch: usize) -> bool {
    own_key(host).is_some_and(|own| {
        let (code, seats) = (members::code(host.validator), &host.disk.terms_of(epoch).validators.validators);
        seats.iter().any(|seat| seat.institution == code && seat.vote_key != own)
    })
}

fn missed_in_a_row(host: &Node) -> u32 {
    let terms = host.disk.terms_of(host.epoch);
    let mut turns = Turns::new(&terms.set().unwrap());
    let blocks = host.disk.chain.iter().skip(terms.after.get() as usize + 1).map(|found| &found.block);
    blocks.filter(|block| block.epoch == terms.epoch()).for_each(|block| turns.take(block, terms));
    turns.missed_in_a_row(&members::code(host.validator))
}

impl World {
    /// Whether a validator's standby is registered, by what a node has executed.
    pub fn knows_standby(&self, node: usize, validator: usize) -> bool {
        self.ledger.state(&self.nodes[node].disk.last_executed_digest()).standby(members::code(validator)).is_some()
    }

    /// Separates these nodes from the others. An empty list ends the partition.
    pub fn isolate(&mut self, nodes: &[usize]) {
        self.groups = (0..self.nodes.len()).map(|node| u64::from(nodes.contains(&node))).collect();
    }

    /// Adds to a machine's new batch what it, or its operator, has to say.
    pub(super) fn fill_for_machine(&mut self, node: usize, batch: &BatchInfo) {
        if let Some((signer, instructions)) = self.due_from_machine(node, batch) {
            self.ledger.add(batch, vec![signer], instructions);
        }
    }

    fn due_from_machine(&self, node: usize, batch: &BatchInfo) -> Option<(PublicKey, Vec<Instruction>)> {
        let (host, now) = (&self.nodes[node], self.clock(node));
        let (own, by) = (own_key(host)?, members::code(host.validator));
        let (state, terms) = (self.ledger.state(&host.disk.last_executed_digest()), host.disk.terms_of(host.epoch));
        let (member, epoch) = (state.institution(by)?, terms.epoch());
        let candidate = member.candidate?;
        if candidate.vote_key == own {
            return Some((own, vec![self.readiness(node)?]));
        }
        let Some(registered) = state.standby(by) else {
            let candidate = Candidate { vote_key: own, ..candidate };
            let standby = Some(Registration::new(by, &members::link_key(host.validator), candidate));
            let operator = members::institution_keys()[host.validator].0;
            return Some((operator, vec![standby::Instruction::Set { by, standby }.into()]));
        };
        let is_within = |part: u64| now >= terms.ends.saturating_sub(terms.parameters.epoch_length / part);
        let is_late = is_within(4) && member.ready.is_none_or(|ready| ready.epoch != epoch);
        let is_false_alarm = self.is_faulty() && batch.digest.as_bytes()[31] < FALSE_ALARMS;
        let is_asked = self.takes_over.contains(&node);
        if registered.took_over == Some(epoch)
            || !(is_late || is_false_alarm || is_asked || missed_in_a_row(host) >= MISSED_IN_A_ROW)
        {
            return None;
        }
        let mut instructions = vec![standby::Instruction::TakeOver { by, epoch }.into()];
        if is_within(2) {
            let reveal = members::reveal(host.validator, epoch).anchor();
            instructions.push(Instruction::Ready { by, protocol: PROTOCOL_NEWEST, reveal });
        }
        Some((own, instructions))
    }
}

//! The replay of candidacies: the vote key with which each institution stands, and that of its standby.

use crate::families::replay::Fact::{Known, Unknown};
use crate::families::replay::{Applied, Entries, Fact, Rebuild};
use syndic_types::families::standby;
use syndic_types::genesis::{Candidate, Genesis};
use syndic_types::governance::Change;
use syndic_types::instruction::Instruction;
use syndic_types::signature::PublicKey;
use syndic_types::state::{InstitutionStatus, StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts(Fact<Option<PublicKey>>);

fn standing(candidate: Option<Candidate>) -> Facts {
    Facts(Known(candidate.map(|candidate| candidate.vote_key)))
}

impl Replay {
    /// Takes the candidates of the genesis.
    pub(crate) fn found(&mut self, genesis: &Genesis) {
        for founder in &genesis.institutions {
            self.put(StateKey::Institution(founder.code), standing(founder.candidate));
        }
    }
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        match applied.instruction {
            Instruction::Stand { by, candidate } => entries.put(StateKey::Institution(*by), standing(*candidate)),
            Instruction::Standby(own) => match **own {
                standby::Instruction::Set { by, standby: registration } => {
                    let facts = registration.map(|registration| standing(Some(registration.candidate)));
                    entries.set(StateKey::Standby(standby::Key(by)), facts);
                }
                standby::Instruction::TakeOver { by, .. } => {
                    let (first, second) = (StateKey::Institution(by), StateKey::Standby(standby::Key(by)));
                    let (former, new) = (entries.remove(first), entries.remove(second));
                    entries.set(first, new);
                    entries.set(second, former);
                }
            },
            Instruction::Propose { changes, .. } => {
                for change in changes {
                    if let Change::Admit(admission) = change {
                        entries.put_new(StateKey::Institution(admission.institution), || Self(Unknown));
                    }
                }
            }
            _ => {}
        }
    }

    fn is_shared(&self) -> bool {
        true
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        if let StateValue::Standby(state) = value {
            return Some(standing(Some(state.candidate)));
        }
        let StateValue::Institution(state) = value else { return None };
        // A removal ends the candidacy, and no event shows it.
        (state.status != InstitutionStatus::Removed).then(|| standing(state.candidate))
    }

    /// The replays of governance and of standbys say which entries exist.
    fn is_required(&self) -> bool {
        false
    }

    fn name(&self, key: &StateKey) -> String {
        format!("the vote key in the entry {key:?}")
    }
}

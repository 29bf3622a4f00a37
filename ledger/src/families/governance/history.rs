//! The replay of governance: who made each proposal, and what no proposal has asked to change of an institution.
//!
//! No event says whether a proposal was enacted, so what a proposal names is unknown from then on.

use crate::families::replay::Fact::{Known, Unknown};
use crate::families::replay::{Applied, Entries, Fact, Note, Rebuild, digest};
use syndic_types::genesis::Genesis;
use syndic_types::governance::{Change, ProposalNumber};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Timestamp, Weight};
use syndic_types::state::{InstitutionStatus, StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

/// How long the state keeps a proposal at least, in milliseconds: the shortest `proposal_lifetime`.
const KEPT_MIN: u64 = 60_000;

#[derive(Debug, PartialEq)]
pub(crate) enum Facts {
    /// The number of proposals.
    Roster(u64),
    /// Its proposer, transaction and reason, and its time.
    Proposal(Digest, Fact<Timestamp>),
    Institution(Member),
}

#[derive(Debug, PartialEq)]
pub(crate) struct Member {
    operator: Fact<Digest>,
    stake: Fact<Weight>,
    status: Fact<InstitutionStatus>,
    is_founder: Note<bool>,
}

impl Replay {
    /// Takes the institutions of the genesis.
    pub(crate) fn found(&mut self, genesis: &Genesis) {
        self.put(StateKey::Roster, Facts::Roster(0));
        for founder in &genesis.institutions {
            let member = Member {
                operator: Known(digest(&founder.operator)),
                stake: Known(founder.stake),
                status: Known(InstitutionStatus::Active),
                is_founder: Note(true),
            };
            self.put(StateKey::Institution(founder.code), Facts::Institution(member));
        }
    }
}

fn propose(entries: &mut Replay, change: &Change) {
    let Some(key) = change.institution().map(StateKey::Institution) else { return };
    if matches!(change, Change::Admit(_)) {
        let member = Member { operator: Unknown, stake: Unknown, status: Unknown, is_founder: Note(false) };
        entries.put_new(key, || Facts::Institution(member));
    }
    entries.change(key, |facts| {
        let Facts::Institution(member) = facts else { return };
        match change {
            Change::SetOperatorKeys { .. } => member.operator = Unknown,
            Change::SetStake { .. } => member.stake = Unknown,
            Change::Suspend { .. } | Change::Remove { .. } => member.status = Unknown,
            _ => {}
        }
    });
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let Instruction::Propose { by, changes, reason } = applied.instruction else { return };
        let Some(&Self::Roster(earlier)) = entries.get(StateKey::Roster) else { return };
        let number = earlier.saturating_add(1);
        entries.put(StateKey::Roster, Self::Roster(number));
        let terms = digest(&(by, applied.id.transaction, reason));
        entries.put(StateKey::Proposal(ProposalNumber(number)), Self::Proposal(terms, applied.now));
        for change in changes {
            propose(entries, change);
        }
    }

    fn is_shared(&self) -> bool {
        true
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        match value {
            StateValue::Roster(state) => Some(Self::Roster(state.proposals)),
            StateValue::Proposal(state) => {
                Some(Self::Proposal(digest(&(state.by, state.transaction, &state.reason)), Known(state.proposed)))
            }
            StateValue::Institution(state) => Some(Self::Institution(Member {
                operator: Known(digest(&state.operator)),
                stake: Known(state.stake),
                status: Known(state.status),
                is_founder: Note(false),
            })),
            _ => None,
        }
    }

    fn until(&self, _: u64) -> Timestamp {
        if let Self::Proposal(_, proposed) = self { proposed.after(KEPT_MIN) } else { Timestamp::MAX }
    }

    fn is_required(&self) -> bool {
        if let Self::Institution(member) = self { member.is_founder.0 } else { true }
    }
}

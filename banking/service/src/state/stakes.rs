//! The members and parameters that a proposal would leave, by the ledger's own rules.

use super::parameters::parameters;
use crate::failure::Failure;
use std::collections::BTreeMap;
use syndic_node_core::chain::members::MemberList;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::clock;
use syndic_rules::stakes::{StakeChange, Stakes};
use syndic_types::genesis::Parameters;
use syndic_types::governance::Change;
use syndic_types::instruction::Instruction;
use syndic_types::receipt::RefusalReason;
use syndic_types::state::{InstitutionStatus, ProposalOutcome, StateKey, StateValue};

/// The members and the parameters if these changes took effect now, or why they cannot.
pub fn after(
    shared: &NodeContext,
    changes: &[Change],
) -> Result<Result<(MemberList, Parameters), RefusalReason>, Failure> {
    let moment = shared.epoch().moment(clock::now());
    let written = shared.store.with_state(|state| syndic_ledger::preview(state, moment, changes));
    Ok(written.map_err(|error| Failure::failed(error.to_string()))?.map(|written| {
        let (mut members, mut parameters) = ((*shared.members.present()).clone(), parameters(shared));
        for (key, value) in written {
            match (key, value) {
                (StateKey::Institution(code), StateValue::Institution(state)) => {
                    members.insert(code, *state);
                }
                (_, StateValue::Parameters(state)) => parameters = state.parameters,
                _ => {}
            }
        }
        (members, parameters)
    }))
}

fn stakes_of(members: &MemberList, parameters: &Parameters) -> Stakes {
    let active = members.iter().filter(|(_, member)| member.status == InstitutionStatus::Active);
    Stakes::new(active.map(|(code, member)| (*code, member.stake)), parameters.approval_share)
}

/// The stakes that some changes ask for. The ledger refuses them now, but a vote still counts once it no longer does.
fn as_asked(members: &MemberList, mut approval_share: u16, changes: &[Change]) -> Stakes {
    let each = members.iter().map(|(code, member)| (*code, (member.stake, member.status == InstitutionStatus::Active)));
    let mut stakes = BTreeMap::from_iter(each);
    for change in changes {
        match change {
            Change::Admit(admission) => _ = stakes.insert(admission.institution, (admission.stake, true)),
            Change::SetStake { institution, stake } => stakes.entry(*institution).or_default().0 = *stake,
            Change::Reinstate { institution } => stakes.entry(*institution).or_default().1 = true,
            Change::Suspend { institution } | Change::Remove { institution } => {
                stakes.entry(*institution).or_default().1 = false
            }
            Change::SetParameters(to) => approval_share = to.approval_share,
            Change::UpdateParameters { from, to } if from.approval_share != to.approval_share => {
                approval_share = to.approval_share
            }
            _ => {}
        }
    }
    Stakes::new(
        stakes.into_iter().filter(|(_, (_, is_active))| *is_active).map(|(code, (stake, _))| (code, stake)),
        approval_share,
    )
}

/// The stakes before and after some changes.
pub fn change(shared: &NodeContext, changes: &[Change]) -> Result<StakeChange, Failure> {
    let (members, present) = (shared.members.present(), parameters(shared));
    let after = after(shared, changes)?.map(|(members, parameters)| stakes_of(&members, &parameters));
    let after = after.unwrap_or_else(|_| as_asked(&members, present.approval_share, changes));
    Ok(StakeChange { before: stakes_of(&members, &present), after })
}

/// The same for the proposal that an instruction makes or votes on.
pub(crate) fn change_by(shared: &NodeContext, instruction: &Instruction) -> Result<StakeChange, Failure> {
    match instruction {
        Instruction::Propose { changes, .. } => change(shared, changes),
        Instruction::Vote { proposal, .. } => match shared.store.state(&StateKey::Proposal(*proposal))? {
            Some(StateValue::Proposal(state)) if state.outcome == ProposalOutcome::Open => {
                change(shared, &state.changes)
            }
            _ => change(shared, &[]),
        },
        _ => change(shared, &[]),
    }
}

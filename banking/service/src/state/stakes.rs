//! The members and parameters that a proposal would leave, by the ledger's own rules.

use super::parameters::parameters;
use crate::failure::Failure;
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

/// Changes that cannot take effect move nothing.
pub fn change(shared: &NodeContext, changes: &[Change]) -> Result<StakeChange, Failure> {
    let before = stakes_of(&shared.members.present(), &parameters(shared));
    let after = after(shared, changes)?.map(|(members, parameters)| stakes_of(&members, &parameters));
    Ok(StakeChange { after: after.unwrap_or_else(|_| before.clone()), before })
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

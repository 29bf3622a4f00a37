//! Standbys: registering an institution's second machine, and swapping the two machines' candidates.
//!
//! - a take-over has the effects of `stand`, so it reaches a seat only through an election;
//! - the two machines never have the same vote key;
//! - a link key belongs to one institution, and is no node key.

mod checks;
mod history;

use super::{Class, Family, Nothing, Profile};
use crate::checks::Rule;
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::families::validator::check_reveal;
use crate::state::Unreadable;
use syndic_types::codec::Version;
use syndic_types::families::standby::{Instruction, Key, Refusal, Registration, State};
use syndic_types::genesis::Candidate;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::numbers::Epoch;
use syndic_types::receipt::{Invariant, RefusalReason};
use syndic_types::state::{InstitutionStatus, StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Nothing;
    type Audit = checks::Keys;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, checks::keys_stay_apart)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(_: &Instruction) -> Profile {
        Profile { class: Class::Governance, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match *instruction {
            Instruction::Set { by, .. } => signers.institution(by),
            Instruction::TakeOver { by, .. } => signers.standby_of(by),
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let (by, state) = match instruction {
            Instruction::Set { by, standby: Some(registration) } => {
                (*by, Some(register(execution, *by, registration)?))
            }
            Instruction::Set { by, standby: None } => (*by, existing(execution, *by).map(|_| None)?),
            Instruction::TakeOver { by, epoch } => (*by, Some(take_over(execution, *by, *epoch)?)),
        };
        Ok(execution
            .overlay
            .set(StateKey::Standby(Key(by)), state.map(|state| StateValue::Standby(Box::new(state))))?)
    }
}

fn existing(execution: &mut Execution<'_, '_>, by: InstitutionCode) -> Result<State, Stop> {
    Ok(*execution.overlay.standby(Key(by))?.ok_or(RefusalReason::Standby(Refusal::NoStandby(by)))?)
}

fn register(
    execution: &mut Execution<'_, '_>,
    by: InstitutionCode,
    registration: &Registration,
) -> Result<State, Stop> {
    let Registration { link_key, candidate, .. } = *registration;
    let member = execution.overlay.institution(by)?.ok_or(RefusalReason::NoInstitution(by))?;
    member.node_key.ok_or(RefusalReason::CandidateWithoutNode(by))?;
    let own_vote_key = member.candidate.map(|own| own.vote_key);
    let before = execution.overlay.standby(Key(by))?.copied();
    let same_machine = before.filter(|before| before.link_key == link_key);
    if same_machine.is_none() {
        execution.check_unused(link_key, None)?;
        // Otherwise a member could register a newcomer's node key, and so block its admission.
        if !registration.is_proved_for(by) {
            return Err(RefusalReason::Standby(Refusal::LinkKeyNotProved).into());
        }
    }
    execution.check_unused(candidate.vote_key, None)?;
    if candidate.vote_key == link_key || own_vote_key.is_some_and(|own| own == link_key || own == candidate.vote_key) {
        return Err(RefusalReason::KeyInUse(by).into());
    }
    check_reveal(&candidate.reveal)?;
    let is_swapped = same_machine.is_some_and(|before| before.is_swapped);
    Ok(State {
        version: Version,
        link_key,
        candidate,
        is_swapped,
        took_over: before.and_then(|before| before.took_over),
    })
}

fn take_over(execution: &mut Execution<'_, '_>, by: InstitutionCode, named: Epoch) -> Result<State, Stop> {
    let (standby, epoch) = (existing(execution, by)?, execution.moment.epoch);
    if named != epoch {
        return Err(RefusalReason::Standby(Refusal::WrongEpoch(epoch)).into());
    }
    if standby.took_over == Some(epoch) {
        return Err(RefusalReason::Standby(Refusal::Repeated(epoch)).into());
    }
    // Only the operator can end a withdrawal.
    let former = execution.overlay.institution(by)?.and_then(|member| member.candidate);
    let former = former.ok_or(RefusalReason::NoCandidate(by))?;
    execution.replace_candidate(by, Some(standby.candidate))?;
    // Declining belongs to a readiness declaration, which the take-over has ended.
    let reveal = former.reveal.declining(false);
    let former = if execution.config.validators_can_decline_to_lead { Candidate { reveal, ..former } } else { former };
    Ok(State { candidate: former, is_swapped: !standby.is_swapped, took_over: Some(epoch), ..standby })
}

impl Signers<'_, '_> {
    /// Requires the vote key of an institution's standby.
    pub(crate) fn standby_of(&mut self, code: InstitutionCode) -> Result<(), Unreadable> {
        let status = self.overlay.institution(code)?.map(|member| member.status);
        let vote_key = self.overlay.standby(Key(code))?.map(|standby| standby.candidate.vote_key);
        // The key that signed must be the one that takes over.
        let is_replaced = self.earlier_standby().any(|own| matches!(own, Instruction::Set { by, .. } if *by == code));
        match (status, vote_key) {
            (None, _) => self.refuse(RefusalReason::NoInstitution(code)),
            (Some(InstitutionStatus::Suspended | InstitutionStatus::Removed), _) => {
                self.refuse(RefusalReason::InstitutionInactive(code))
            }
            (_, None) => self.refuse(RefusalReason::Standby(Refusal::NoStandby(code))),
            (_, Some(key)) if self.keys.contains(&key) && !is_replaced => Ok(()),
            (_, Some(_)) => self.refuse(RefusalReason::Unauthorised(Actor::Institution(code))),
        }
    }

    /// Whether an earlier instruction of the transaction is a take-over at an institution.
    pub(crate) fn follows_take_over(&self, code: InstitutionCode) -> bool {
        self.earlier_standby().any(|own| matches!(own, Instruction::TakeOver { by, .. } if *by == code))
    }

    fn earlier_standby(&self) -> impl Iterator<Item = &Instruction> {
        self.instructions.iter().take(usize::from(self.place)).filter_map(|instruction| {
            let syndic_types::instruction::Instruction::Standby(own) = instruction else { return None };
            Some(&**own)
        })
    }
}

#[cfg(test)]
mod tests;

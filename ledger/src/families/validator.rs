//! Validators: candidacy, readiness, and evidence of equivocation.

mod accuse;
mod candidacy;
mod history;

pub(crate) use candidacy::check_reveal;

use crate::checks::Rule;
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::families::{Class, Family, Nothing, Profile};
use crate::state::Unreadable;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::instruction::ValidatorInstruction;
use syndic_types::receipt::Invariant;
use syndic_types::receipt::RefusalReason;
use syndic_types::state::InstitutionStatus;

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = ValidatorInstruction<'a>;
    type Expiry = Nothing;
    type Audit = Nothing;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[];
    const USES_WORK_BUDGET: bool = false;

    fn profile(_: ValidatorInstruction<'_>) -> Profile {
        Profile { class: Class::Governance, long_entry: None }
    }

    fn permission(_: ValidatorInstruction<'_>) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: ValidatorInstruction<'_>, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            ValidatorInstruction::Stand { by, .. } | ValidatorInstruction::Unjail { by } => signers.institution(*by),
            ValidatorInstruction::Ready { by, .. } if signers.follows_take_over(*by) => signers.standby_of(*by),
            ValidatorInstruction::Ready { by, .. } => vote_key_of(*by, signers),
            ValidatorInstruction::Accuse(_) => Ok(()),
        }
    }

    fn apply(instruction: ValidatorInstruction<'_>, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match instruction {
            ValidatorInstruction::Stand { by, candidate } => execution.stand(*by, *candidate),
            ValidatorInstruction::Ready { by, protocol, reveal } => execution.ready(*by, *protocol, *reveal),
            ValidatorInstruction::Unjail { by } => execution.unjail(*by),
            ValidatorInstruction::Accuse(accusation) => execution.accuse(accusation),
        }
    }
}

/// Requires the vote key that an institution registered.
fn vote_key_of(code: InstitutionCode, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
    match signers.overlay.institution(code)?.map(|state| (state.status, state.candidate)) {
        None => signers.refuse(RefusalReason::NoInstitution(code)),
        Some((InstitutionStatus::Suspended | InstitutionStatus::Removed, _)) => {
            signers.refuse(RefusalReason::InstitutionInactive(code))
        }
        Some((_, None)) => signers.refuse(RefusalReason::NoCandidate(code)),
        Some((_, Some(candidate))) if signers.keys.contains(&candidate.vote_key) => Ok(()),
        Some(_) => signers.refuse(RefusalReason::Unauthorised(Actor::Institution(code))),
    }
}

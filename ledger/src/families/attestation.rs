//! Attestations. One is kept for as long as an agreement that was signed before it can run.

mod history;

use super::{Class, Expiry, Family, HoldingKey, Nothing, Profile};
use crate::checks::{Rule, TransactionChange};
use crate::execution::expiry::{self, Reservation, is_over};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::codec::Version;
use syndic_types::families::attestation::{Event, Instruction, Key, Refusal, State};
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::{EventKind, Invariant, RefusalReason};
use syndic_types::state::{EndingKey, KeyPrefix, StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = Nothing;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, attestations_stay)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(_: &Instruction) -> Profile {
        Profile { class: Class::Ordinary, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        let Instruction::Publish { by, .. } = instruction;
        signers.institution(*by)
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let (Instruction::Publish { by, topic, value }, now) = (instruction, execution.now);
        let key = Key::of(*by, topic);
        if topic.as_str().is_empty() {
            return Err(RefusalReason::Attestation(Refusal::NoTopic).into());
        }
        if let Some(first) = execution.overlay.attestation(key)?.filter(|first| !is_over(first.until, now)) {
            return Err(RefusalReason::Attestation(Refusal::Exists(first.value)).into());
        }
        let until = now.saturating_add(execution.parameters.order_retention);
        let state = State { version: Version, topic: topic.clone(), value: *value, published: now, until };
        execution.overlay.set(StateKey::Attestation(key), Some(StateValue::Attestation(Box::new(state))))?;
        execution.emit(EventKind::Attestation(Event::Published { by: *by, topic: topic.clone(), value: *value }));
        Ok(expiry::note(execution.overlay, until, EndingKey::Entry(StateKey::Attestation(key)))?)
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[];

    fn reservation(_: &StateKey, _: &StateValue) -> Option<Reservation> {
        None
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        let StateKey::Attestation(key) = key else { return Ok(false) };
        Ok(overlay.attestation(key)?.is_some_and(|state| is_over(state.until, now)))
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(_: &mut Execution<'_, '_>, _: StateKey, _: HoldingKey) -> Result<(), Stop> {
        Ok(())
    }
}

fn attestations_stay(change: &TransactionChange<'_>) -> bool {
    change
        .touched
        .iter()
        .all(|touched| !matches!(touched.before, Some(StateValue::Attestation(state)) if change.now < state.until))
}

#[cfg(test)]
mod tests;

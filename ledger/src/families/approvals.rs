//! Approval requests: submit, approve, reject, execute.
//!
//! - an approval counts only for the terms that it repeats, and only while the owner keeps its keys;
//! - the owner's own keys approve any request, and two officers those that `execution::staff` lists;
//! - a request executes at most once, as a transaction that has nothing but its instructions;
//! - in that transaction the owner counts as signed and no key does, so its sender adds no authority.

mod checks;
mod history;

use super::idempotency::has_dated_key;
use super::{Class, Expiry, Family, HoldingKey, Profile};
use crate::checks::Rule;
use crate::execution::authority::{keys_digest, own_keys};
use crate::execution::expiry::{self, HOUR_MILLISECONDS, Reservation, is_over};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::staff::{officers_among, officers_can_approve, only_revokes};
use crate::execution::{Execution, Stop, listed};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::{AccountId, AccountNumber, KEYS_MAX};
use syndic_types::codec::{List, Version};
use syndic_types::families::approvals::{Instruction, Key, Refusal, State, Status, Terms};
use syndic_types::families::idempotency;
use syndic_types::families::restricted_key::Permission;
use syndic_types::families::staff::OFFICERS_NEEDED;
use syndic_types::instruction::{Actor, Instruction as AnyInstruction};
use syndic_types::numbers::Timestamp;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::receipt::{Invariant, RefusalReason};
use syndic_types::signature::PublicKey;
use syndic_types::state::{EndingKey, KeyPrefix, StateKey, StateValue};

/// A request is remembered for at least so long after it expires, however short `order_retention` is.
const RETENTION_MIN: u64 = 2 * HOUR_MILLISECONDS;

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = checks::Auditor;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, checks::requests_only_advance)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: &Instruction) -> Profile {
        let class = match instruction {
            Instruction::Submit { .. } | Instruction::Approve { .. } => Class::Ordinary,
            // The instructions after `Execute` decide for their transaction.
            Instruction::Reject { .. } | Instruction::Execute { .. } => Class::Releases,
        };
        Profile { class, long_entry: Some(StateKey::Approvals(instruction.key())) }
    }

    fn permission(instruction: &Instruction) -> Need {
        match instruction {
            Instruction::Submit { terms: Terms { owner, .. }, .. } | Instruction::Reject { owner, .. } => match owner {
                Actor::Account(_) => Need::Spending,
                Actor::Institution(_) => Need::Permission(Permission::Record),
            },
            Instruction::Approve { .. } | Instruction::Execute { .. } => Need::OwnKeys,
        }
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        let key = instruction.key();
        match instruction {
            Instruction::Submit { by, .. } => signers.key_of(key.owner, *by),
            Instruction::Approve { keys, .. } if keys.is_empty() => {
                signers.refuse(RefusalReason::Unauthorised(key.owner))
            }
            Instruction::Approve { keys, .. } => keys.iter().try_for_each(|each| signers.key_of(key.owner, *each)),
            Instruction::Reject { by, .. } => {
                if remembered(signers.overlay, key, signers.now)?.is_none_or(|state| state.submitted_by != *by) {
                    signers.need = Need::OwnKeys;
                }
                signers.key_of(key.owner, *by)
            }
            Instruction::Execute { .. } => {
                match executable(signers.overlay, key, signers.place, signers.instructions, signers.now, signers.config)
                {
                    Ok(_) => signers.act_as_approved(key.owner),
                    Err(Stop::Refused(reason)) => signers.refuse(reason),
                    Err(Stop::Unreadable) => Err(Unreadable),
                }
            }
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let (key, now) = (instruction.key(), execution.now);
        if let Actor::Account(account) = key.owner {
            execution.concerned.push(account);
        }
        let state = match instruction {
            Instruction::Submit { terms, by } => submit(execution, terms, *by)?,
            Instruction::Approve { terms, keys } => approve(execution, terms, keys)?,
            Instruction::Reject { by, .. } => {
                let state = remembered(execution.overlay, key, now)?.ok_or(refused(Refusal::Unknown))?;
                check_not_ended(&state, now)?;
                State { status: Status::Rejected(*by), ..state }
            }
            Instruction::Execute { .. } => {
                let state = executable(
                    execution.overlay,
                    key,
                    execution.instruction,
                    execution.instructions,
                    now,
                    execution.config,
                )?;
                if !is_approved_by_owner(execution.overlay, key.owner, &state.approvals)? {
                    execution.rely_on_officers(&state)?;
                }
                State { status: Status::Executed(execution.transaction), ..state }
            }
        };
        Ok(put(execution.overlay, key, state)?)
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[KeyPrefix::Approvals];

    fn reservation(_: &StateKey, value: &StateValue) -> Option<Reservation> {
        let StateValue::Approvals(state) = value else { return None };
        let (Status::Approved(since), terms) = (state.status, &state.terms) else { return None };
        let owner = match terms.owner {
            Actor::Account(account) => account,
            // Only the institution matters: its node is the first to send the transaction.
            Actor::Institution(institution) => AccountId { institution, number: AccountNumber::parse("1").ok()? },
        };
        Some(Reservation {
            followed_by: terms.decoded()?,
            is_alone: true,
            ..Reservation::at(since, owner, format!("approved request {}", terms.reference), terms.execute().into())
        })
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        let StateKey::Approvals(key) = key else { return Ok(false) };
        let Some(state) = overlay.approvals(key)?.cloned() else { return Ok(false) };
        if is_over(state.until, now) {
            return Ok(true);
        }
        // Nodes stop trying to execute it.
        if matches!(state.status, Status::Approved(_)) && is_over(state.terms.expires, now) {
            put(overlay, key, State { status: Status::Expired, ..state })?;
        }
        Ok(false)
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(_: &mut Execution<'_, '_>, _: StateKey, _: HoldingKey) -> Result<(), Stop> {
        Ok(())
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::Approvals(refusal))
}

fn put(overlay: &mut Overlay<'_>, key: Key, state: State) -> Result<(), Unreadable> {
    overlay.set(StateKey::Approvals(key), Some(StateValue::Approvals(Box::new(state))))
}

/// A request as instructions see it: none after its retention, whether or not it was deleted.
fn remembered(overlay: &mut Overlay<'_>, key: Key, now: Timestamp) -> Result<Option<State>, Unreadable> {
    Ok(overlay.approvals(key)?.filter(|state| !is_over(state.until, now)).cloned())
}

fn check_not_ended(state: &State, now: Timestamp) -> Result<(), Stop> {
    match state.status {
        Status::Executed(transaction) => Err(refused(Refusal::Executed(transaction))),
        Status::Rejected(key) => Err(refused(Refusal::Rejected(key))),
        Status::Pending | Status::Approved(_) if !is_over(state.terms.expires, now) => Ok(()),
        Status::Pending | Status::Approved(_) | Status::Expired => Err(refused(Refusal::Expired(state.terms.expires))),
    }
}

/// Refuses a request that can never execute.
fn check_live(overlay: &mut Overlay<'_>, state: &State, now: Timestamp) -> Result<(), Stop> {
    check_not_ended(state, now)?;
    if keys_digest(overlay, state.terms.owner)? == Some(state.keys) { Ok(()) } else { Err(refused(Refusal::Void)) }
}

/// The request, if the instruction at `place` may execute it in a transaction of these instructions.
fn executable(
    overlay: &mut Overlay<'_>,
    key: Key,
    place: u8,
    instructions: &[AnyInstruction],
    now: Timestamp,
    config: &ProtocolConfig,
) -> Result<State, Stop> {
    let state = remembered(overlay, key, now)?.ok_or(refused(Refusal::Unknown))?;
    check_live(overlay, &state, now)?;
    if !is_approved(overlay, &state.terms, &state.approvals, now, config)? {
        return Err(refused(Refusal::Incomplete));
    }
    let is_as_approved =
        state.terms.decoded().is_some_and(|approved| instructions.get(1..) == Some(approved.as_slice()));
    if place == 0 && is_as_approved { Ok(state) } else { Err(refused(Refusal::NotAsApproved)) }
}

fn is_approved(
    overlay: &mut Overlay<'_>,
    terms: &Terms,
    approvals: &[PublicKey],
    now: Timestamp,
    config: &ProtocolConfig,
) -> Result<bool, Unreadable> {
    Ok(is_approved_by_owner(overlay, terms.owner, approvals)?
        || (officers_among(overlay, terms.owner, approvals, now, config)?.len() >= OFFICERS_NEEDED
            && officers_can_approve(terms, config)))
}

fn is_approved_by_owner(overlay: &mut Overlay<'_>, owner: Actor, approvals: &[PublicKey]) -> Result<bool, Unreadable> {
    Ok(own_keys(overlay, owner)?.is_some_and(|own| own.is_met_by(approvals)))
}

fn check_may_act(execution: &mut Execution<'_, '_>, terms: &Terms) -> Result<(), Stop> {
    if let Actor::Account(account) = terms.owner
        && !(execution.config.staff_roles_are_enforced && only_revokes(terms))
    {
        execution.standing(account)?.not_closed()?.may_act()?;
    }
    Ok(())
}

fn submit(execution: &mut Execution<'_, '_>, terms: &Terms, by: PublicKey) -> Result<State, Stop> {
    let (key, now, protocol) = (terms.key(), execution.now, execution.moment.protocol);
    if let Some(first) = remembered(execution.overlay, key, now)? {
        // A command that is run again has a later expiry, and is a repeat all the same.
        if first.terms.instructions != terms.instructions {
            return Err(refused(Refusal::Conflict(first.transaction)));
        }
        check_live(execution.overlay, &first, now)?;
        return Err(refused(Refusal::Repeated(first.transaction)));
    }
    // An instruction of a later protocol gets the same refusal from a node that can decode it as from one that cannot.
    let is_valid = terms.decoded().is_some_and(|all| all.iter().all(|instruction| instruction.since() <= protocol));
    if terms.reference.as_str().is_empty() || !is_valid {
        return Err(refused(Refusal::Malformed));
    }
    if terms.decoded().is_some_and(|all| has_dated_key(&all)) {
        return Err(RefusalReason::Idempotency(idempotency::Refusal::DatedKeyCannotWait).into());
    }
    execution.check_deadline(terms.expires)?;
    check_may_act(execution, terms)?;
    let until = terms.expires.saturating_add(execution.parameters.order_retention.max(RETENTION_MIN));
    expiry::note(execution.overlay, until, EndingKey::Entry(StateKey::Approvals(key)))?;
    Ok(State {
        version: Version,
        terms: terms.clone(),
        keys: execution.delegating_keys(terms.owner)?.ok_or(RefusalReason::Unauthorised(terms.owner))?,
        submitted_by: by,
        transaction: execution.transaction,
        submitted: now,
        approvals: List::new(),
        status: Status::Pending,
        until,
    })
}

fn approve(execution: &mut Execution<'_, '_>, terms: &Terms, keys: &[PublicKey]) -> Result<State, Stop> {
    let (key, now) = (terms.key(), execution.now);
    let mut state = remembered(execution.overlay, key, now)?.ok_or(refused(Refusal::Unknown))?;
    if state.terms != *terms {
        return Err(refused(Refusal::Conflict(state.transaction)));
    }
    check_live(execution.overlay, &state, now)?;
    check_may_act(execution, terms)?;
    // The signers were checked against the keys at the start of the transaction, which may have replaced them since.
    let owner = terms.owner;
    let own = own_keys(execution.overlay, owner)?.ok_or(RefusalReason::Unauthorised(owner))?;
    let mut approvals = state.approvals.to_vec();
    for key in keys {
        let is_own = own.keys.iter().any(|each| each.key == *key);
        if !is_own {
            let officer = officers_among(execution.overlay, owner, &[*key], now, execution.config)?.pop();
            execution.check_officer(
                officer.ok_or(RefusalReason::Unauthorised(owner))?,
                &terms.decoded().unwrap_or_default(),
            )?;
        }
        if !approvals.contains(key) {
            approvals.push(*key);
        }
    }
    // Own keys and officers together can be more than a request stores.
    if approvals.len() > KEYS_MAX {
        return Err(RefusalReason::Unauthorised(owner).into());
    }
    if approvals.len() == state.approvals.len() {
        return Err(refused(Refusal::AlreadyGiven));
    }
    if state.status == Status::Pending && is_approved(execution.overlay, terms, &approvals, now, execution.config)? {
        state.status = Status::Approved(now);
        expiry::note(execution.overlay, terms.expires, EndingKey::Entry(StateKey::Approvals(key)))?;
    }
    Ok(State { approvals: listed(approvals), ..state })
}

#[cfg(test)]
mod tests;

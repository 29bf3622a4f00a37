//! Restricted keys: granting and revoking them. `execution::restricted` has what they may sign.
//!
//! - a key never spends more in a day than its limits;
//! - a key can be revoked also while its account is frozen or the state is full;
//! - a payment code that has paid stays as it is until it expires.

mod history;

use super::{Class, Expiry, Family, HoldingKey, Nothing, Profile};
use crate::checks::{Rule, TransactionChange};
use crate::execution::expiry::{self, Reservation, is_over};
use crate::execution::payment_code::{is_payment_code, is_used_code};
use crate::execution::restricted::{Need, stored};
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::{AccountId, KeySet};
use syndic_types::codec::{List, Version};
use syndic_types::families::restricted_key::{
    Instruction, Key, PAYMENT_CODE_MILLISECONDS_MAX, Permission, Refusal, State, Terms,
};
use syndic_types::families::staff::is_cash;
use syndic_types::instruction::Actor;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::{Invariant, RefusalReason};
use syndic_types::state::{EndingKey, KeyPrefix, StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = Nothing;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] =
        &[(Invariant::FamilyRulesHold, limits_are_kept), (Invariant::FamilyRulesHold, codes_pay_once)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: &Instruction) -> Profile {
        let class = match instruction {
            Instruction::Grant(..) => Class::Ordinary,
            Instruction::Revoke(_) => Class::Releases,
        };
        Profile { class, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        let (Instruction::Grant(key, _) | Instruction::Revoke(key)) = instruction;
        signers.actor(key.owner)
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let (Instruction::Grant(key, _) | Instruction::Revoke(key)) = instruction;
        // A second grant would let the code pay again, and its owner must not take a paid code for a cancelled one.
        let now = execution.now;
        if stored(execution.overlay, *key)?
            .is_some_and(|state| is_used_code(&state) && !is_over(state.terms.until, now))
        {
            return Err(RefusalReason::RestrictedKey(Refusal::CodeUsed).into());
        }
        match instruction {
            Instruction::Grant(key, terms) => grant(execution, *key, terms),
            Instruction::Revoke(key) => {
                stored(execution.overlay, *key)?.ok_or(RefusalReason::RestrictedKey(Refusal::Unknown))?;
                Ok(execution.overlay.set(StateKey::RestrictedKey(*key), None)?)
            }
        }
    }
}

fn grant(execution: &mut Execution<'_, '_>, key: Key, terms: &Terms) -> Result<(), Stop> {
    if let Actor::Account(account) = key.owner {
        let standing = execution.standing(account)?.not_closed()?;
        // A bank must be able to enrol the officers who will unfreeze its cash account.
        if !(execution.config.cash_follows_operator
            && is_cash(account)
            && terms.permissions.contains(&Permission::Officer))
        {
            standing.may_act()?;
        }
    }
    execution.check_keys(&KeySet::single(key.key))?;
    if !is_well_formed(key.owner, terms) {
        return Err(RefusalReason::RestrictedKey(Refusal::Malformed).into());
    }
    for limit in &terms.daily_limits {
        execution.existing_asset(limit.asset)?;
    }
    let latest = execution.now.saturating_add(PAYMENT_CODE_MILLISECONDS_MAX);
    if is_payment_code(terms) && terms.until > latest {
        return Err(RefusalReason::TimeTooFar { time: terms.until, latest }.into());
    }
    execution.check_deadline(terms.until)?;
    // The signers were checked, so the owner exists.
    let granted_by = execution.delegating_keys(key.owner)?.ok_or(RefusalReason::Unauthorised(key.owner))?;
    let state = State { version: Version, granted_by, terms: terms.clone(), day: 0, spent: List::new() };
    execution.void_bundle_charges(key)?;
    let key = StateKey::RestrictedKey(key);
    execution.overlay.set(key, Some(StateValue::RestrictedKey(Box::new(state))))?;
    Ok(expiry::note(execution.overlay, terms.until, EndingKey::Entry(key))?)
}

fn is_well_formed(owner: Actor, terms: &Terms) -> bool {
    let runs_campaigns = terms.permissions.contains(&Permission::Campaign);
    let is_capped = terms.permissions.contains(&Permission::Capped);
    let suits_owner = match owner {
        Actor::Account(_) => !runs_campaigns && !terms.permissions.contains(&Permission::Teller),
        Actor::Institution(_) => {
            use Permission::{Campaign, Capped, Officer, Record, Teller};
            (is_capped || terms.daily_limits.is_empty())
                && terms.permissions.iter().all(|each| matches!(each, Campaign | Record | Teller | Officer | Capped))
        }
    };
    suits_owner
        && (!is_capped || terms.permissions.contains(&Permission::Officer))
        && (!is_payment_code(terms) || (terms.permissions.len() == 1 && terms.daily_limits.len() == 1))
        && !terms.permissions.is_empty()
        && terms.permissions.is_sorted_by(|one, next| one < next)
        && terms.daily_limits.is_sorted_by(|one, next| one.asset < next.asset)
        && runs_campaigns != terms.asset_prefix.as_str().is_empty()
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[];

    fn reservation(_: &StateKey, _: &StateValue) -> Option<Reservation> {
        None
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        let StateKey::RestrictedKey(key) = key else { return Ok(false) };
        Ok(stored(overlay, key)?.is_some_and(|state| is_over(state.terms.until, now)))
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(_: &mut Execution<'_, '_>, _: StateKey, _: HoldingKey) -> Result<(), Stop> {
        Ok(())
    }
}

/// No key has spent more of an asset than its limit.
fn limits_are_kept(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| match touched.after {
        Some(StateValue::RestrictedKey(state)) => state.spent.iter().all(|spent| {
            state.terms.daily_limits.iter().any(|limit| limit.asset == spent.asset && limit.amount >= spent.amount)
        }),
        _ => true,
    })
}

/// A payment code that has paid does not change before it expires.
fn codes_pay_once(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| match touched.before {
        Some(StateValue::RestrictedKey(before)) => {
            let has_paid = before.terms.permissions.contains(&Permission::PayOnce) && !before.spent.is_empty();
            !has_paid || before.terms.until <= change.now || touched.after == touched.before
        }
        _ => true,
    })
}

#[cfg(test)]
mod payment_code_tests;
#[cfg(test)]
mod staff_tests;
#[cfg(test)]
pub(super) mod tests;

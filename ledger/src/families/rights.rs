//! An account's rights: a shop's grant, and the holder's consent to recoveries. `execution::rights` applies them.
//!
//! - an institution grants each asset prefix to at most one account, and no grant takes over a part of another's;
//! - a grant can be revoked whatever the state of its account is;
//! - only the account's own keys give a consent, and it ends only after the whole notice.

mod history;

use super::{Class, Family, Nothing, Profile};
use crate::checks::{Rule, TransactionChange};
use crate::execution::restricted::Need;
use crate::execution::rights::{consent_until, put, shop, shop_with_prefix_of};
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::codec::Version;
use syndic_types::families::rights::{CONSENT_NOTICE, DISPUTE_DELAY, Instruction, Key, Refusal, Shop, Stage, State};
use syndic_types::instruction::Actor;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::{Invariant, RefusalReason};
use syndic_types::state::{StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Nothing;
    type Audit = Nothing;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, delays_are_kept)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: &Instruction) -> Profile {
        let class = match instruction {
            Instruction::Grant { .. } | Instruction::Consent { .. } => Class::Ordinary,
            Instruction::Revoke { .. } => Class::Releases,
        };
        Profile { class, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            Instruction::Grant { account, .. } => signers.institution(account.institution),
            Instruction::Revoke { account } => signers.administrator_of(account.institution),
            Instruction::Consent { account, .. } => signers.account(*account),
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let (Instruction::Grant { account, .. }
        | Instruction::Revoke { account }
        | Instruction::Consent { account, .. }) = *instruction;
        execution.concerned.push(account);
        match instruction {
            Instruction::Grant { asset_prefix, name, until, .. } => {
                let bank = Actor::Institution(account.institution);
                let granted_by = execution.delegating_keys(bank)?.ok_or(RefusalReason::Unauthorised(bank))?;
                let (asset_prefix, name) = (asset_prefix.clone(), name.clone());
                grant(execution, account, Shop { version: Version, granted_by, asset_prefix, name, until: *until })
            }
            Instruction::Revoke { .. } => {
                if revoke(execution.overlay, account)? {
                    Ok(())
                } else {
                    Err(refused(Refusal::NoGrant))
                }
            }
            Instruction::Consent { is_given, .. } => consent(execution, account, *is_given),
        }
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::Rights(refusal))
}

fn grant(execution: &mut Execution<'_, '_>, account: AccountId, terms: Shop) -> Result<(), Stop> {
    execution.standing(account)?.not_closed()?;
    let prefix = terms.asset_prefix.as_str();
    if !prefix.starts_with(|first: char| first.is_ascii_uppercase())
        || !prefix.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit())
    {
        return Err(refused(Refusal::Malformed));
    }
    execution.check_deadline(terms.until)?;
    let is_renewal = shop(execution.overlay, account)?.is_some_and(|old| old.asset_prefix == terms.asset_prefix);
    revoke(execution.overlay, account)?;
    if !is_renewal && shop_with_prefix_of(execution.overlay, account.institution, prefix)?.is_some() {
        return Err(refused(Refusal::PrefixTaken));
    }
    put(execution.overlay, Key::prefix(account.institution, prefix), State::Prefix(account))?;
    Ok(put(execution.overlay, Key::Shop(account), State::Shop(terms))?)
}

/// Deletes an account's grant, and says whether it had one.
fn revoke(overlay: &mut Overlay<'_>, account: AccountId) -> Result<bool, Unreadable> {
    let Some(granted) = shop(overlay, account)? else { return Ok(false) };
    overlay.remove(StateKey::Rights(Key::prefix(account.institution, granted.asset_prefix.as_str())))?;
    overlay.remove(StateKey::Rights(Key::Shop(account)))?;
    Ok(true)
}

fn consent(execution: &mut Execution<'_, '_>, account: AccountId, is_given: bool) -> Result<(), Stop> {
    execution.standing(account)?.not_closed()?.may_act()?;
    // Keys that the transaction has replaced must not bind the new holder.
    execution.delegating_keys(Actor::Account(account))?;
    if !is_given && consent_until(execution.overlay, account, execution.now)? != Some(Timestamp::MAX) {
        return Err(refused(Refusal::NoConsent));
    }
    let end = (!is_given).then_some(execution.now.saturating_add(CONSENT_NOTICE));
    Ok(put(execution.overlay, Key::Consent(account), State::Consent(end))?)
}

/// A consent is never deleted, and ends only after the notice. A recovery outlasts an objection only with consent, and then
/// waits for the whole delay.
fn delays_are_kept(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| match touched.after {
        Some(StateValue::Rights(state)) => match &**state {
            State::Consent(Some(end)) => end.since(change.now) >= CONSENT_NOTICE,
            State::Recovery(recovery) if matches!(recovery.stage, Stage::Disputed(_)) => {
                recovery.has_consent && recovery.effective.since(change.now) >= DISPUTE_DELAY
            }
            _ => true,
        },
        _ => !matches!(touched.key, StateKey::Rights(Key::Consent(_))),
    })
}

#[cfg(test)]
mod role_tests;
#[cfg(test)]
mod tests;

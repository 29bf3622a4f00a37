//! Authority that outlives a signature: changes of keys, suspended consents, and successors.
//!
//! These entries exist only from protocol 4 on, so reading them changes no earlier result.

use super::{Execution, Stop};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::{AccountId, KeySet};
use syndic_types::families::authority::{Key, Refusal, State};
use syndic_types::families::directory;
use syndic_types::families::staff::position_account;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::receipt::RefusalReason;
use syndic_types::state::{InstitutionStatus, StateKey, StateValue};

/// The longest chain of successors that is followed. Governance can name the last one directly.
const SUCCESSORS_MAX: usize = 8;

fn count(overlay: &mut Overlay<'_>, key: Key) -> Result<u64, Unreadable> {
    Ok(if let Some(State::Count(count)) = overlay.authority(key)? { *count } else { 0 })
}

fn put_count(overlay: &mut Overlay<'_>, key: Key, count: u64) -> Result<(), Unreadable> {
    overlay.set(StateKey::Authority(key), Some(StateValue::Authority(Box::new(State::Count(count)))))
}

pub(crate) fn increment(overlay: &mut Overlay<'_>, key: Key) -> Result<(), Unreadable> {
    let next = count(overlay, key)?.saturating_add(1);
    put_count(overlay, key, next)
}

/// The actor whose keys sign for a bank's proxy accounts. A gateway never has its own bank's operator keys.
pub(crate) fn proxy_signer(overlay: &mut Overlay<'_>, bank: InstitutionCode) -> Result<Actor, Unreadable> {
    let is_home = overlay.directory(directory::Key(bank))?.is_some_and(|state| state.home.is_some());
    Ok(if is_home { Actor::Account(position_account(bank)) } else { Actor::Institution(bank) })
}

/// The actor that has an actor's keys: itself, unless it is a proxy account.
fn key_holder(overlay: &mut Overlay<'_>, actor: Actor) -> Result<Actor, Unreadable> {
    if let Actor::Account(account) = actor
        && overlay.account(account)?.is_some_and(|state| state.keys.keys.is_empty())
    {
        return proxy_signer(overlay, account.institution);
    }
    Ok(actor)
}

/// An actor's own keys, if the actor exists.
pub(crate) fn own_keys(overlay: &mut Overlay<'_>, actor: Actor) -> Result<Option<KeySet>, Unreadable> {
    Ok(match key_holder(overlay, actor)? {
        Actor::Account(account) => overlay.account(account)?.map(|state| state.keys.clone()),
        Actor::Institution(code) => overlay.institution(code)?.map(|state| state.operator.clone()),
    })
}

/// The digest of an actor's own keys and of how often they have changed, if the actor exists. What is bound to it stays void
/// when earlier keys return.
pub(crate) fn keys_digest(overlay: &mut Overlay<'_>, actor: Actor) -> Result<Option<Digest>, Unreadable> {
    let actor = key_holder(overlay, actor)?;
    let keys = match actor {
        Actor::Account(account) => overlay.account(account)?.map(|state| state.keys.digest()),
        Actor::Institution(code) => overlay.institution(code)?.map(|state| state.operator.digest()),
    };
    Ok(match count(overlay, Key::KeyChanges(actor))? {
        0 => keys,
        changes => keys.map(|keys| hash::hash_of(Context::Name, &("keys", keys, changes))),
    })
}

/// The active institution that signs for an institution's accounts and assets: itself, or its successor.
pub(crate) fn administrator(
    overlay: &mut Overlay<'_>,
    mut code: InstitutionCode,
) -> Result<Option<InstitutionCode>, Unreadable> {
    for _ in 0..=SUCCESSORS_MAX {
        match overlay.institution(code)?.map(|state| state.status) {
            Some(InstitutionStatus::Active) => return Ok(Some(code)),
            Some(InstitutionStatus::Removed) => {}
            Some(InstitutionStatus::Suspended) | None => break,
        }
        let Some(State::Successor(successor)) = overlay.authority(Key::Successor(code))? else { break };
        code = *successor;
    }
    Ok(None)
}

fn confirmation(account: AccountId, consent: StateKey) -> Key {
    Key::Confirmed(account, hash::hash_of(Context::Name, &("consent", consent)))
}

/// Whether an account has suspended its mandate, standing order or quote with this key, and not confirmed it since.
pub(crate) fn is_suspended(
    overlay: &mut Overlay<'_>,
    account: AccountId,
    consent: StateKey,
) -> Result<bool, Unreadable> {
    let suspensions = count(overlay, Key::Suspensions(account))?;
    Ok(suspensions > 0 && count(overlay, confirmation(account, consent))? != suspensions)
}

/// Deletes the confirmation of a consent that is deleted.
pub(crate) fn forget_consent(
    overlay: &mut Overlay<'_>,
    account: AccountId,
    consent: StateKey,
) -> Result<(), Unreadable> {
    match count(overlay, Key::Suspensions(account))? {
        0 => Ok(()),
        _ => overlay.remove(StateKey::Authority(confirmation(account, consent))),
    }
}

impl Execution<'_, '_> {
    /// Records that an actor has other keys now.
    pub(crate) fn note_key_change(&mut self, actor: Actor) -> Result<(), Unreadable> {
        self.rekeyed.push(actor);
        if self.config.key_changes_are_final { increment(self.overlay, Key::KeyChanges(actor)) } else { Ok(()) }
    }

    /// The [`keys_digest`] to which a new restricted key, payout or approval request is bound. Signatures are checked against
    /// the keys at the start of the transaction, so those must still be the actor's keys.
    pub(crate) fn delegating_keys(&mut self, actor: Actor) -> Result<Option<Digest>, Stop> {
        if self.config.replaced_keys_cannot_delegate && self.rekeyed.contains(&actor) {
            return Err(RefusalReason::Unauthorised(actor).into());
        }
        Ok(keys_digest(self.overlay, actor)?)
    }

    /// Records that an account gives or confirms a consent.
    pub(crate) fn confirm_consent(&mut self, account: AccountId, consent: StateKey) -> Result<(), Unreadable> {
        match count(self.overlay, Key::Suspensions(account))? {
            0 => Ok(()),
            suspensions => put_count(self.overlay, confirmation(account, consent), suspensions),
        }
    }

    pub(crate) fn check_not_suspended(&mut self, account: AccountId, consent: StateKey) -> Result<(), Stop> {
        match is_suspended(self.overlay, account, consent)? {
            true => Err(RefusalReason::Authority(Refusal::Suspended(account)).into()),
            false => Ok(()),
        }
    }

    /// Refuses an institution that has not been removed.
    pub(crate) fn check_removed(&mut self, code: InstitutionCode) -> Result<(), Stop> {
        match self.overlay.institution(code)?.ok_or(RefusalReason::NoInstitution(code))?.status {
            InstitutionStatus::Removed => Ok(()),
            InstitutionStatus::Active | InstitutionStatus::Suspended => {
                Err(RefusalReason::Authority(Refusal::NotRemoved(code)).into())
            }
        }
    }
}

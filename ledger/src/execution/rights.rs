//! What other families ask about an account's rights: whether it may issue, is the bank's own, or is being recovered.
//!
//! These entries exist only from protocol 5 on, so reading them changes no earlier result.

use super::Execution;
use super::authority::keys_digest;
use super::expiry::is_over;
use super::restricted::{Need, is_campaign_asset};
use super::signers::Signers;
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::codec::Version;
use syndic_types::families::key_recovery;
use syndic_types::families::mandate::guarantee_account;
use syndic_types::families::rights::{Key, Recovery, Shop, Stage, State};
use syndic_types::families::staff::is_internal;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::RefusalReason;
use syndic_types::state::{AccountStatus, StateKey, StateValue};

pub(crate) fn put(overlay: &mut Overlay<'_>, key: Key, state: State) -> Result<(), Unreadable> {
    overlay.set(StateKey::Rights(key), Some(StateValue::Rights(Box::new(state))))
}

pub(crate) fn shop(overlay: &mut Overlay<'_>, account: AccountId) -> Result<Option<Shop>, Unreadable> {
    Ok(if let Some(State::Shop(shop)) = overlay.rights(Key::Shop(account))? { Some(shop.clone()) } else { None })
}

/// The one shop to which a code belongs: that with the longest prefix of it, even if its grant has expired.
pub(crate) fn shop_with_prefix_of(
    overlay: &mut Overlay<'_>,
    bank: InstitutionCode,
    code: &str,
) -> Result<Option<AccountId>, Unreadable> {
    for prefix in (1..=code.len()).rev().filter_map(|end| code.get(..end)) {
        if let Some(&State::Prefix(account)) = overlay.rights(Key::prefix(bank, prefix))? {
            return Ok(Some(account));
        }
    }
    Ok(None)
}

/// A grant that has not expired, and whose institution has kept its operator keys.
pub(crate) fn valid_shop(
    overlay: &mut Overlay<'_>,
    account: AccountId,
    now: Timestamp,
) -> Result<Option<Shop>, Unreadable> {
    let operator = keys_digest(overlay, Actor::Institution(account.institution))?;
    Ok(shop(overlay, account)?.filter(|shop| !is_over(shop.until, now) && Some(shop.granted_by) == operator))
}

/// Whether an account is an internal account, the guarantee account or a settlement account.
pub(crate) fn is_banks_own(overlay: &mut Overlay<'_>, account: AccountId) -> Result<bool, Unreadable> {
    was_banks_own(overlay, account, Timestamp::MAX)
}

/// The same at a given time.
pub(crate) fn was_banks_own(
    overlay: &mut Overlay<'_>,
    account: AccountId,
    time: Timestamp,
) -> Result<bool, Unreadable> {
    Ok(is_internal(account)
        || account == guarantee_account(account.institution)
        || matches!(overlay.rights(Key::Settles(account))?, Some(State::Settles(since)) if *since <= time))
}

/// When a holder's consent ends, if it is in force; [`Timestamp::MAX`] unless it was withdrawn.
pub(crate) fn consent_until(
    overlay: &mut Overlay<'_>,
    account: AccountId,
    now: Timestamp,
) -> Result<Option<Timestamp>, Unreadable> {
    let Some(State::Consent(end)) = overlay.rights(Key::Consent(account))? else { return Ok(None) };
    Ok(Some(end.unwrap_or(Timestamp::MAX)).filter(|end| !is_over(*end, now)))
}

/// The entry that a recovery has from its start until anybody acts on it.
pub(crate) fn started_recovery(
    overlay: &mut Overlay<'_>,
    account: AccountId,
) -> Result<Option<key_recovery::State>, Unreadable> {
    match overlay.get(StateKey::KeyRecovery(key_recovery::Key(account)))? {
        None => Ok(None),
        Some(StateValue::KeyRecovery(state)) => Ok(Some((**state).clone())),
        Some(_) => Err(Unreadable),
    }
}

/// An account's last recovery. Before protocol 5, one that has ended leaves no trace.
pub(crate) fn last_recovery(overlay: &mut Overlay<'_>, account: AccountId) -> Result<Option<Recovery>, Unreadable> {
    if let Some(State::Recovery(recovery)) = overlay.rights(Key::Recovery(account))? {
        return Ok(Some(recovery.clone()));
    }
    Ok(started_recovery(overlay, account)?.map(|key_recovery::State { keys, effective, .. }| Recovery {
        version: Version,
        keys,
        effective,
        has_consent: false,
        stage: Stage::Started,
    }))
}

impl Execution<'_, '_> {
    /// Marks a settlement account. A freeze names no currency, so the rules for staff could not find its clearing.
    pub(crate) fn mark_settlement_account(&mut self, account: AccountId) -> Result<(), Unreadable> {
        if self.config.staff_roles_are_enforced && !is_banks_own(self.overlay, account)? {
            put(self.overlay, Key::Settles(account), State::Settles(self.now))?;
        }
        Ok(())
    }
}

impl Signers<'_, '_> {
    /// The shop whose own keys have signed, and whose grant lets it sign the present instruction for an issuer.
    pub(super) fn shop_for(&mut self, issuer: Actor) -> Result<Option<AccountId>, Unreadable> {
        let (Actor::Institution(bank), Need::Campaign(asset)) = (issuer, self.need) else { return Ok(None) };
        if let Some(account) = shop_with_prefix_of(self.overlay, bank, asset.as_str())?
            && valid_shop(self.overlay, account, self.now)?.is_some()
            && self.has_keys_of(account)?
        {
            return Ok(is_campaign_asset(self.overlay, asset, self.instructions)?.then_some(account));
        }
        Ok(None)
    }

    /// Requires the keys of an account that is neither frozen nor closed.
    pub(super) fn active_account(&mut self, account: AccountId) -> Result<(), Unreadable> {
        match self.overlay.account(account)?.map(|state| state.status.clone()) {
            Some(AccountStatus::Frozen { grade, .. }) => self.refuse(RefusalReason::AccountFrozen { account, grade }),
            Some(AccountStatus::Closed) => self.refuse(RefusalReason::AccountClosed(account)),
            Some(AccountStatus::Active) | None => self.account(account),
        }
    }
}

//! What staff keys may do: restricted keys with `teller` or `officer`.
//!
//! - one key alone creates no money, takes none from an account, and lifts no freeze;
//! - two officers approve only the instructions that are listed here, so they can neither add staff nor change the owner's keys;
//! - an officer's approval counts only while the key is valid;
//! - from protocol 5, one key alone blocks neither a revocation nor an account of the bank itself.
#![allow(clippy::wildcard_enum_match_arm, reason = "staff may sign only the instructions that are named here")]

use super::restricted::valid;
use super::rights::is_banks_own;
use super::signers::Signers;
use crate::state::{Overlay, Unreadable};
use syndic_types::account::{AccountId, FreezeGrade, KeySet};
use syndic_types::families::restricted_key::{self, Key, Permission, Terms};
use syndic_types::families::staff::{OFFICER_PREFIX, OFFICERS_NEEDED, is_cash, is_internal, shop_prefix};
use syndic_types::families::{approvals, hold, key_recovery, rights, settlement};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::Timestamp;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::receipt::RefusalReason;
use syndic_types::signature::PublicKey;
use syndic_types::state::AccountStatus;

/// Whether two officers can approve a request in place of its owner's own keys.
pub(crate) fn officers_can_approve(terms: &approvals::Terms, config: &ProtocolConfig) -> bool {
    terms.decoded().is_some_and(|all| all.iter().all(|instruction| is_for_officers(terms.owner, instruction, config)))
}

fn is_for_officers(owner: Actor, instruction: &Instruction, config: &ProtocolConfig) -> bool {
    match (owner, instruction) {
        (Actor::Institution(_), Instruction::Settlement(change)) => match **change {
            settlement::Instruction::ProposeTariff { .. }
            | settlement::Instruction::AcceptTariff { .. }
            | settlement::Instruction::CreditLine { .. } => instruction.since() <= config.version,
            settlement::Instruction::EndTariff { .. } => config.officers_end_tariffs,
            _ => false,
        },
        (_, Instruction::RestrictedKey(change)) => match &**change {
            restricted_key::Instruction::Grant(_, terms) => is_for_campaigns_only(terms),
            restricted_key::Instruction::Revoke(_) => true,
        },
        (Actor::Account(_), Instruction::Hold(on_hold)) => {
            matches!(on_hold.action, hold::Action::Capture { .. } | hold::Action::Release { .. })
        }
        (Actor::Institution(_), Instruction::Rights(change)) => {
            !matches!(**change, rights::Instruction::Consent { .. })
        }
        (_, Instruction::Idempotency(_))
        | (Actor::Account(_), Instruction::Transfer(_) | Instruction::AssetBurn { .. })
        | (
            Actor::Institution(_),
            Instruction::AccountOpen { .. }
            | Instruction::AccountFreeze { .. }
            | Instruction::AccountUnfreeze { .. }
            | Instruction::AccountClose { .. }
            | Instruction::AssetMint { .. }
            | Instruction::AssetFreezeHolder { .. }
            | Instruction::KeyRecovery(_)
            | Instruction::Kyc(_)
            | Instruction::Sponsor { .. }
            | Instruction::Vote { .. },
        ) => true,
        _ => false,
    }
}

fn is_for_campaigns_only(terms: &Terms) -> bool {
    terms.permissions.iter().all(|each| *each == Permission::Campaign)
}

fn has_role(overlay: &mut Overlay<'_>, key: Key, roles: &[Permission], now: Timestamp) -> Result<bool, Unreadable> {
    Ok(valid(overlay, key, now)?.is_some_and(|state| roles.iter().any(|role| state.terms.permissions.contains(role))))
}

/// Whether a key is a teller's or an officer's now.
pub(crate) fn is_staff(overlay: &mut Overlay<'_>, key: Key, now: Timestamp) -> Result<bool, Unreadable> {
    has_role(overlay, key, &[Permission::Teller, Permission::Officer], now)
}

/// Whether a key is void because it is an officer's of a cash account, but not of that account's bank.
pub(crate) fn is_dismissed(
    overlay: &mut Overlay<'_>,
    key: Key,
    now: Timestamp,
    config: &ProtocolConfig,
) -> Result<bool, Unreadable> {
    let Actor::Account(account) = key.owner else { return Ok(false) };
    let at_bank = Key { owner: Actor::Institution(account.institution), ..key };
    Ok(config.cash_follows_operator
        && is_cash(account)
        && has_role(overlay, key, &[Permission::Officer], now)?
        && !has_role(overlay, at_bank, &[Permission::Officer], now)?)
}

/// Those of some distinct keys that are an owner's officers now, in the same order.
pub(crate) fn officers_among(
    overlay: &mut Overlay<'_>,
    owner: Actor,
    keys: &[PublicKey],
    now: Timestamp,
    config: &ProtocolConfig,
) -> Result<Vec<Key>, Unreadable> {
    let mut officers = Vec::new();
    for key in keys.iter().map(|key| Key { owner, key: *key }) {
        if has_role(overlay, key, &[Permission::Officer], now)? && !is_dismissed(overlay, key, now, config)? {
            officers.push(key);
        }
    }
    Ok(officers)
}

/// The refusal of a customer's keys if one of them is a staff key of the bank.
pub(super) fn staff_key_among(
    overlay: &mut Overlay<'_>,
    bank: Actor,
    keys: &KeySet,
    now: Timestamp,
) -> Result<Option<RefusalReason>, Unreadable> {
    for each in &keys.keys {
        if is_staff(overlay, Key { owner: bank, key: each.key }, now)? {
            return Ok(Some(RefusalReason::Rights(rights::Refusal::StaffKey(each.key))));
        }
    }
    Ok(None)
}

fn is_revocation(instruction: &Instruction) -> bool {
    match instruction {
        Instruction::RestrictedKey(change) => matches!(**change, restricted_key::Instruction::Revoke(_)),
        Instruction::Rights(change) => matches!(**change, rights::Instruction::Revoke { .. }),
        _ => false,
    }
}

/// Whether a request revokes keys or grants, and does nothing else but claim idempotency keys.
pub(crate) fn only_revokes(terms: &approvals::Terms) -> bool {
    let all = terms.decoded().unwrap_or_default();
    all.iter().any(is_revocation)
        && all.iter().all(|each| is_revocation(each) || matches!(each, Instruction::Idempotency(_)))
}

/// Whether a request revokes a restricted key or replaces its terms.
fn changes_key(terms: &approvals::Terms, key: Key) -> bool {
    terms.decoded().unwrap_or_default().iter().any(|instruction| {
        let Instruction::RestrictedKey(change) = instruction else { return false };
        let (restricted_key::Instruction::Grant(changed, _) | restricted_key::Instruction::Revoke(changed)) = &**change;
        *changed == key
    })
}

impl Signers<'_, '_> {
    /// Whether a valid restricted key with these terms may sign the present instruction as a teller or an officer.
    pub(super) fn staff_may_sign(&mut self, key: Key, terms: &Terms) -> Result<bool, Unreadable> {
        let has = |permission: Permission| terms.permissions.contains(&permission);
        let (is_teller, is_officer) = (has(Permission::Teller), has(Permission::Officer));
        let Some(instruction) = self.present().filter(|_| is_teller || is_officer) else { return Ok(false) };
        Ok(match instruction {
            Instruction::Idempotency(claim) => is_officer || !self.is_officers_name(claim.text().as_str()),
            // This needs no reference and no room in the state, so there is nothing that a third key could use up.
            _ if is_officer && self.config.staff_roles_are_enforced && is_revocation(instruction) => {
                officers_among(self.overlay, key.owner, self.keys, self.now, self.config)?.len() >= OFFICERS_NEEDED
            }
            Instruction::Approvals(step) => self.staff_may_take_step(key, step, is_officer)?,
            Instruction::Hold(on_hold) => {
                is_officer && matches!(on_hold.action, hold::Action::Release { by: hold::Party::Payee })
            }
            _ => is_teller && self.teller_may_sign(instruction)?,
        })
    }

    fn is_officers_name(&self, name: &str) -> bool {
        self.config.staff_roles_are_enforced && name.starts_with(OFFICER_PREFIX)
    }

    fn needs_two_officers(&mut self, account: AccountId) -> Result<bool, Unreadable> {
        Ok(self.config.staff_roles_are_enforced && is_banks_own(self.overlay, account)?)
    }

    fn staff_may_take_step(
        &mut self,
        key: Key,
        step: &approvals::Instruction,
        is_officer: bool,
    ) -> Result<bool, Unreadable> {
        Ok(match step {
            approvals::Instruction::Submit { terms, .. } => {
                is_officer || !self.is_officers_name(terms.reference.as_str())
            }
            approvals::Instruction::Approve { terms, .. } => {
                // A node of an earlier release cannot decode the instructions of a later protocol, and must refuse alike.
                let is_active =
                    terms.decoded().unwrap_or_default().iter().all(|each| each.since() <= self.config.version);
                is_officer && is_active && officers_can_approve(terms, self.config)
            }
            // An officer must not block the operator's requests, or a revocation.
            approvals::Instruction::Reject { .. } => {
                let Some(request) = self.overlay.approvals(step.key())? else { return Ok(false) };
                let (is_submitter, is_target) = (request.submitted_by == key.key, changes_key(&request.terms, key));
                if self.config.staff_roles_are_enforced && only_revokes(&request.terms) {
                    is_submitter && !is_target
                } else {
                    is_submitter || (is_officer && officers_can_approve(&request.terms, self.config) && !is_target)
                }
            }
            approvals::Instruction::Execute { .. } => false,
        })
    }

    fn teller_may_sign(&mut self, instruction: &Instruction) -> Result<bool, Unreadable> {
        Ok(match instruction {
            Instruction::AccountOpen { account, .. } => !is_internal(*account) && !self.needs_two_officers(*account)?,
            Instruction::AccountFreeze { account, .. } if self.needs_two_officers(*account)? => false,
            Instruction::Sponsor { .. } | Instruction::AccountFreeze { grade: FreezeGrade::HoldAll, .. } => true,
            // A freeze replaces the earlier one, so this grade would lift a part of the other.
            Instruction::AccountFreeze { account, .. } => !self
                .overlay
                .account(*account)?
                .is_some_and(|state| matches!(state.status, AccountStatus::Frozen { grade: FreezeGrade::HoldAll, .. })),
            Instruction::KeyRecovery(recovery) => {
                matches!(recovery.action, key_recovery::Action::Withdraw)
                    && !self.needs_two_officers(recovery.account)?
            }
            Instruction::Rights(change) => match &**change {
                rights::Instruction::Grant { account, asset_prefix, .. } => {
                    self.new_shops(asset_prefix.as_str()).iter().any(|(opened, _)| opened == account)
                }
                rights::Instruction::Revoke { .. } | rights::Instruction::Consent { .. } => false,
            },
            Instruction::RestrictedKey(change) => match &**change {
                restricted_key::Instruction::Grant(key, terms) => {
                    self.is_grant_to_new_shop(*key, terms) && valid(self.overlay, *key, self.now)?.is_none()
                }
                restricted_key::Instruction::Revoke(_) => false,
            },
            _ => false,
        })
    }

    fn is_grant_to_new_shop(&self, key: Key, terms: &Terms) -> bool {
        is_for_campaigns_only(terms)
            && self.new_shops(terms.asset_prefix.as_str()).iter().any(|(account, keys)| {
                key.owner == Actor::Institution(account.institution) && keys.keys.iter().any(|own| own.key == key.key)
            })
    }

    /// The accounts of a prefix that earlier instructions open. An account is opened only once, so its prefix is granted only
    /// once. With any other prefix, a teller could mint the vouchers that another shop pays for.
    fn new_shops(&self, prefix: &str) -> Vec<(AccountId, &KeySet)> {
        let opened = self.earlier().filter_map(|instruction| {
            let Instruction::AccountOpen { account, keys, .. } = instruction else { return None };
            shop_prefix(*account).is_some_and(|own| own == prefix).then_some((*account, keys))
        });
        opened.collect()
    }
}

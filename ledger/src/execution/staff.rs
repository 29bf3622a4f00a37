//! What staff keys may do: restricted keys with `teller` or `officer`.
//!
//! - one key alone creates no money, takes none from an account, and lifts no freeze;
//! - two officers approve only the instructions that are listed here, so they can neither add staff nor change the owner's keys;
//! - an officer's approval counts only while the key is valid.
#![allow(clippy::wildcard_enum_match_arm, reason = "staff may sign only the instructions that are named here")]

use super::restricted::valid;
use super::signers::Signers;
use crate::state::{Overlay, Unreadable};
use syndic_types::account::{AccountNumber, FreezeGrade};
use syndic_types::families::restricted_key::{self, Key, Permission, Terms};
use syndic_types::families::staff::{OFFICERS_NEEDED, shop_prefix};
use syndic_types::families::{approvals, hold, key_recovery};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;
use syndic_types::state::AccountStatus;

/// A bank's position, suspense and cash accounts. Programs pay to these numbers, so a teller must not choose their keys.
const INTERNAL_NUMBERS: [u64; 3] = [9_999_999_999_999_999_901, 9_999_999_999_999_999_902, 9_999_999_999_999_999_903];

/// Whether two officers can approve a request in place of its owner's own keys.
pub(crate) fn officers_can_approve(terms: &approvals::Terms) -> bool {
    terms.decoded().is_some_and(|all| all.iter().all(|instruction| is_for_officers(terms.owner, instruction)))
}

fn is_for_officers(owner: Actor, instruction: &Instruction) -> bool {
    match (owner, instruction) {
        (_, Instruction::RestrictedKey(change)) => match &**change {
            restricted_key::Instruction::Grant(_, terms) => is_for_campaigns_only(terms),
            restricted_key::Instruction::Revoke(_) => true,
        },
        (Actor::Account(_), Instruction::Hold(on_hold)) => {
            matches!(on_hold.action, hold::Action::Capture { .. } | hold::Action::Release { .. })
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

/// Whether a key is an officer's now.
pub(crate) fn is_officer(overlay: &mut Overlay<'_>, key: Key, now: Timestamp) -> Result<bool, Unreadable> {
    Ok(valid(overlay, key, now)?.is_some_and(|state| state.terms.permissions.contains(&Permission::Officer)))
}

/// Whether enough of the distinct keys that approved a request are officers' keys, and officers can approve it.
pub(crate) fn officers_have_approved(
    overlay: &mut Overlay<'_>,
    terms: &approvals::Terms,
    approved_by: &[PublicKey],
    now: Timestamp,
) -> Result<bool, Unreadable> {
    let mut missing = OFFICERS_NEEDED;
    for key in approved_by {
        if is_officer(overlay, Key { owner: terms.owner, key: *key }, now)? {
            missing = missing.saturating_sub(1);
        }
    }
    Ok(missing == 0 && officers_can_approve(terms))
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
            Instruction::Idempotency(_) => true,
            Instruction::Approvals(step) => self.staff_may_take_step(key, step, is_officer)?,
            Instruction::Hold(on_hold) => {
                is_officer && matches!(on_hold.action, hold::Action::Release { by: hold::Party::Payee })
            }
            _ => is_teller && self.teller_may_sign(instruction)?,
        })
    }

    fn staff_may_take_step(
        &mut self,
        key: Key,
        step: &approvals::Instruction,
        is_officer: bool,
    ) -> Result<bool, Unreadable> {
        Ok(match step {
            approvals::Instruction::Submit { .. } => true,
            approvals::Instruction::Approve { terms, .. } => is_officer && officers_can_approve(terms),
            // An officer must not block the operator's requests, or the revocation of the officer's own key.
            approvals::Instruction::Reject { .. } => self.overlay.approvals(step.key())?.is_some_and(|request| {
                request.submitted_by == key.key
                    || (is_officer && officers_can_approve(&request.terms) && !changes_key(&request.terms, key))
            }),
            approvals::Instruction::Execute { .. } => false,
        })
    }

    fn teller_may_sign(&mut self, instruction: &Instruction) -> Result<bool, Unreadable> {
        Ok(match instruction {
            Instruction::AccountOpen { account, .. } => {
                !INTERNAL_NUMBERS.map(AccountNumber::from).contains(&account.number)
            }
            Instruction::Sponsor { .. } | Instruction::AccountFreeze { grade: FreezeGrade::HoldAll, .. } => true,
            // A freeze replaces the earlier one, so this grade would lift a part of the other.
            Instruction::AccountFreeze { account, .. } => !self
                .overlay
                .account(*account)?
                .is_some_and(|state| matches!(state.status, AccountStatus::Frozen { grade: FreezeGrade::HoldAll, .. })),
            Instruction::KeyRecovery(recovery) => matches!(recovery.action, key_recovery::Action::Withdraw),
            Instruction::RestrictedKey(change) => match &**change {
                restricted_key::Instruction::Grant(key, terms) => {
                    self.is_grant_to_new_shop(*key, terms) && valid(self.overlay, *key, self.now)?.is_none()
                }
                restricted_key::Instruction::Revoke(_) => false,
            },
            _ => false,
        })
    }

    /// An account is opened only once, so a prefix that is tied to its opening is granted only once. With any other prefix, a
    /// teller could mint the vouchers that another shop pays for.
    fn is_grant_to_new_shop(&self, key: Key, terms: &Terms) -> bool {
        is_for_campaigns_only(terms)
            && self.earlier().any(|instruction| {
                let Instruction::AccountOpen { account, keys, .. } = instruction else { return false };
                key.owner == Actor::Institution(account.institution)
                    && keys.keys.iter().any(|own| own.key == key.key)
                    && shop_prefix(*account).is_some_and(|prefix| prefix == terms.asset_prefix.as_str())
            })
    }
}

//! Claims: coupons that could not be paid, and the principal that follows the units of a redeemed security.
//!
//! - what can be claimed is reserved in the payer's account, and does not expire;
//! - a principal is paid only for available, unfrozen units, which are burned with it. All units get an equal share, and the
//!   last ones what rounding has left;
//! - each holder of such units has a claim, so that nodes pay it as soon as they can.

mod history;

use super::{Audit, Class, Expiry, Family, HoldingKey, Profile};
use crate::checks::{Rule, TransactionChange, Violation};
use crate::execution::expiry::{self, Reservation};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Version;
use syndic_types::families::distribution;
use syndic_types::families::entitlement::{Claim, ClaimId, Instruction, Key, Principal, Refusal, State};
use syndic_types::families::policy::Policy;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{Invariant, RefusalReason};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = Auditor;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, principal_needs_units)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(_: &Instruction) -> Profile {
        Profile { class: Class::Releases, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        let Instruction::Claim { claim, to } = instruction;
        if to.is_some() { signers.account(claim.account) } else { Ok(()) }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let Instruction::Claim { claim, to } = *instruction;
        execution.pay_claim(claim, to)
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::Entitlement(refusal))
}

/// What some of the units get of a principal, rounded down.
fn share(principal: &Principal, units: Amount) -> Amount {
    let share = u128::from(principal.reserved.get()).saturating_mul(units.min(principal.units).get().into());
    Amount::new(share.checked_div(principal.units.get().into()).and_then(|share| share.try_into().ok()).unwrap_or(0))
}

impl Execution<'_, '_> {
    pub(super) fn put_entitlement(&mut self, key: Key, state: Option<State>) -> Result<(), Stop> {
        let key = StateKey::Entitlement(key);
        Ok(match state {
            Some(state) => self.overlay.set(key, Some(StateValue::Entitlement(Box::new(state)))),
            None => self.overlay.remove(key),
        }?)
    }

    pub(super) fn principal(&mut self, asset: AssetCode) -> Result<Option<Principal>, Unreadable> {
        Ok(if let Some(State::Principal(found)) = self.overlay.entitlement(Key::Principal(asset))? {
            Some(*found)
        } else {
            None
        })
    }

    /// The same once all pages of the redemption are paid. Until then, it still grows.
    fn final_principal(&mut self, asset: AssetCode) -> Result<Option<Principal>, Unreadable> {
        let is_paging = self.policy(asset)?.is_some_and(|policy| policy.record.is_some());
        Ok(self.principal(asset)?.filter(|_| !is_paging))
    }

    /// Stores a principal, or releases what is left of it if no units are.
    pub(super) fn put_principal(&mut self, asset: AssetCode, principal: Principal) -> Result<(), Stop> {
        if principal.units.is_zero() {
            self.release_to(principal.payer, principal.currency, principal.reserved)?;
        }
        self.put_entitlement(Key::Principal(asset), (!principal.units.is_zero()).then_some(State::Principal(principal)))
    }

    /// Whether a holder's units are redeemed, and have not been paid for.
    pub(crate) fn is_principal_due(
        &mut self,
        asset: AssetCode,
        policy: &Policy,
        holder: AccountId,
    ) -> Result<bool, Stop> {
        let is_due = match policy.is_redeemed {
            true => self.principal(asset)?.is_some(),
            false => self.passed_record(policy).is_some_and(|record| record.redeems),
        };
        Ok(self.config.holders_keep_claims && is_due && !self.holder(asset, holder)?.is_redeemed)
    }

    /// Whether units that move between two accounts take their principal with them. None can while pages are being paid.
    pub(crate) fn carries_principal(
        &mut self,
        asset: AssetCode,
        policy: &Policy,
        (from, to): (AccountId, AccountId),
    ) -> Result<bool, Stop> {
        let is_paging = policy.is_redeemed && policy.record.is_some();
        Ok(!is_paging && self.is_principal_due(asset, policy, from)? && self.is_principal_due(asset, policy, to)?)
    }

    /// Brings the claims of some accounts in line with their units, if a principal waits for those.
    pub(crate) fn follow_units(
        &mut self,
        asset: AssetCode,
        accounts: impl IntoIterator<Item = AccountId>,
    ) -> Result<(), Stop> {
        let Some(Principal { payer, currency, .. }) = self.principal(asset)? else { return Ok(()) };
        accounts
            .into_iter()
            .try_for_each(|account| self.add_claim(ClaimId { asset, account, payer, currency }, Amount::ZERO))
    }

    /// Gives the payer back the principal of units that their holder has abandoned.
    pub(super) fn waive_principal(&mut self, asset: AssetCode, account: AccountId, units: Amount) -> Result<(), Stop> {
        let Some(principal) = self.final_principal(asset)? else { return Ok(()) };
        self.release_to(principal.payer, principal.currency, share(&principal, units))?;
        self.take_principal(asset, principal, account, units)
    }

    /// Takes the share of some burned units out of a principal.
    fn take_principal(
        &mut self,
        asset: AssetCode,
        principal: Principal,
        account: AccountId,
        units: Amount,
    ) -> Result<(), Stop> {
        self.follow_units(asset, [account])?;
        let reserved = principal.reserved.saturating_sub(share(&principal, units).get());
        self.put_principal(
            asset,
            Principal { reserved, units: principal.units.saturating_sub(units.get()), ..principal },
        )
    }

    fn claim(&mut self, id: ClaimId) -> Result<Option<Claim>, Unreadable> {
        Ok(if let Some(State::Claim(found)) = self.overlay.entitlement(id.key())? { Some(*found) } else { None })
    }

    /// Adds coupons that are reserved already to a claim.
    pub(super) fn add_claim(&mut self, id: ClaimId, coupons: Amount) -> Result<(), Stop> {
        let earlier = self.claim(id)?.map_or(Amount::ZERO, |claim| claim.coupons);
        // Both are reserved in one holding, so the sum fits.
        self.put_claim(id, earlier.saturating_add(coupons.get()))
    }

    /// Stores a claim, or deletes it if it has neither coupons nor units with a principal.
    fn put_claim(&mut self, id: ClaimId, coupons: Amount) -> Result<(), Stop> {
        let is_open = !coupons.is_zero() || self.has_waiting_units(id)?;
        self.put_entitlement(id.key(), is_open.then_some(State::Claim(Claim { version: Version, id, coupons })))
    }

    fn has_waiting_units(&mut self, id: ClaimId) -> Result<bool, Stop> {
        let is_its = |principal: Principal| (principal.payer, principal.currency) == (id.payer, id.currency);
        Ok(self.principal(id.asset)?.is_some_and(is_its) && !self.holding(id.account, id.asset)?.total()?.is_zero())
    }

    fn pay_claim(&mut self, id: ClaimId, to: Option<AccountId>) -> Result<(), Stop> {
        let ClaimId { asset, account, payer, currency } = id;
        let coupons = self.claim(id)?.ok_or(refused(Refusal::Unknown))?.coupons;
        let holding = self.holding(account, asset)?;
        if to.is_some() {
            // What is frozen must not leave by this way.
            self.standing(account)?.may_act()?;
            self.holding(account, currency)?.may_pay()?;
            holding.may_pay()?;
        }
        let is_waiting = self.has_waiting_units(id)?;
        let is_free = is_waiting && holding.state.frozen.is_none() && !holding.state.available.is_zero();
        let principal = self.final_principal(asset)?.filter(|_| is_free);
        if is_waiting && principal.is_none() && coupons.is_zero() {
            return Err(refused(Refusal::UnitsNotFree));
        }
        let share = principal.map_or(Amount::ZERO, |principal| share(&principal, holding.state.available));
        match (coupons.saturating_add(share.get()), to.unwrap_or(account)) {
            (amount, payee) if amount.is_zero() || payee == payer => self.release_to(payer, currency, amount)?,
            (amount, payee) => self.pay_reserved((payer, payee), currency, amount)?,
        }
        if let Some(principal) = principal {
            let units = self.burn_available(asset, account)?;
            self.take_principal(asset, principal, account, units)?;
        }
        self.concerned.extend([account, payer]);
        self.put_claim(id, Amount::ZERO)
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[KeyPrefix::Entitlement];

    fn reservation(key: &StateKey, value: &StateValue) -> Option<Reservation> {
        let (&StateKey::Entitlement(key), StateValue::Entitlement(state)) = (key, value) else { return None };
        let claim = match (key, **state) {
            (_, State::Claim(claim)) => claim.id,
            // Listed for its payer, so that a claw-back finds it. Only its holders' claims can end it.
            (Key::Principal(asset), State::Principal(Principal { payer, currency, .. })) => {
                let own = Instruction::Claim { claim: ClaimId { asset, account: payer, payer, currency }, to: None };
                return Some(Reservation::at(
                    Timestamp::MAX,
                    payer,
                    format!("unpaid principal of {asset}"),
                    own.into(),
                ));
            }
            _ => return None,
        };
        let ClaimId { asset, account, payer, currency } = claim;
        let others = [
            StateKey::Holding(account, asset),
            StateKey::Entitlement(Key::Principal(asset)),
            StateKey::Distribution(distribution::Key(asset)),
            StateKey::Account(payer),
            StateKey::Holding(payer, currency),
        ];
        let watches = expiry::payee_watches(account, currency).into_iter().chain(others).collect();
        let (name, pay) = (format!("claim of {account} for {asset}"), Instruction::Claim { claim, to: None });
        Some(Reservation {
            others: vec![payer],
            is_alone: true,
            watches,
            ..Reservation::at(Timestamp::MAX, account, name, pay.into())
        })
    }

    fn can_forget(_: &mut Overlay<'_>, _: StateKey, _: Timestamp) -> Result<bool, Unreadable> {
        Ok(false)
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(execution: &mut Execution<'_, '_>, key: StateKey, _: HoldingKey) -> Result<(), Stop> {
        let StateKey::Entitlement(key) = key else { return Ok(()) };
        match (key, execution.overlay.entitlement(key)?.copied()) {
            (_, Some(State::Claim(Claim { id, coupons, .. }))) => {
                execution.concerned.push(id.account);
                execution.release_to(id.payer, id.currency, coupons)?;
                execution.put_claim(id, Amount::ZERO)
            }
            (Key::Principal(asset), _) => {
                let in_progress = RefusalReason::Distribution(distribution::Refusal::InProgress);
                let principal = execution.final_principal(asset)?.ok_or(in_progress)?;
                execution.put_principal(asset, Principal { units: Amount::ZERO, ..principal })
            }
            _ => Ok(()),
        }
    }
}

/// While a principal is kept, its reservation falls only with its units, and by no more than their share.
fn principal_needs_units(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| {
        let (Some(StateValue::Entitlement(before)), Some(StateValue::Entitlement(after))) =
            (touched.before, touched.after)
        else {
            return true;
        };
        let (State::Principal(before), State::Principal(after)) = (**before, **after) else { return true };
        let product = |one: Amount, other: Amount| u128::from(one.get()).saturating_mul(other.get().into());
        after.reserved >= before.reserved
            || product(after.reserved, before.units) >= product(before.reserved, after.units)
    })
}

#[derive(Default)]
pub(crate) struct Auditor;

impl Audit for Auditor {
    fn reserved(value: &StateValue, each: &mut impl FnMut(AccountId, AssetCode, Amount)) {
        let StateValue::Entitlement(state) = value else { return };
        match **state {
            State::Claim(Claim { id, coupons, .. }) => each(id.payer, id.currency, coupons),
            State::Principal(Principal { payer, currency, reserved, .. }) => each(payer, currency, reserved),
            State::Limits(_) | State::Delay(_) => {}
        }
    }

    fn take(&mut self, _: &StateKey, _: &StateValue, _: &mut Vec<Violation>) {}

    fn finish(self) -> Vec<Violation> {
        Vec::new()
    }
}

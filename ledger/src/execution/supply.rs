//! The operations by which families create and destroy units, and by which an issuer freezes or takes them.

use super::holding::Holding;
use super::policy::{expired, refused};
use super::{Execution, Stop, not_zero};
use syndic_types::account::{AccountId, FreezeGrade};
use syndic_types::asset::AssetCode;
use syndic_types::families::entitlement;
use syndic_types::families::policy::{Policy, Refusal};
use syndic_types::numbers::Amount;
use syndic_types::receipt::{Change, Place, RefusalReason};
use syndic_types::state::{HoldingState, StateKey, StateValue};

impl Execution<'_, '_> {
    /// Creates units for an account.
    pub(crate) fn mint(&mut self, asset: AssetCode, to: AccountId, amount: Amount) -> Result<(), Stop> {
        self.existing_asset(asset)?;
        let standing = self.standing(to)?.not_closed()?;
        not_zero(amount)?;
        standing.may_receive()?;
        self.holding(to, asset)?.may_receive()?;
        self.restore(asset, to, amount)
    }

    /// Gives an account back units that were burned. They reach a frozen account, and stay frozen there.
    pub(crate) fn restore(&mut self, asset: AssetCode, to: AccountId, amount: Amount) -> Result<(), Stop> {
        self.standing(to)?.not_closed()?;
        let (mut state, holding) = (self.existing_asset(asset)?.clone(), self.holding(to, asset)?);
        let max = state.supply_max.unwrap_or(Amount::MAX);
        let supply = state.supply.plus(amount).filter(|supply| *supply <= max);
        state.supply = supply.ok_or(RefusalReason::SupplyExceeded { asset, max })?;
        self.before_supply_change(asset)?;
        self.post(Place::Issue, asset, Change::Debit(amount), state.supply);
        self.overlay.set(StateKey::Asset(asset), Some(StateValue::Asset(state)))?;
        self.credit(holding, amount)
    }

    /// Burns available units for their holder.
    pub(crate) fn burn(&mut self, asset: AssetCode, from: AccountId, amount: Amount) -> Result<(), Stop> {
        self.existing_asset(asset)?;
        let standing = self.standing(from)?.not_closed()?;
        not_zero(amount)?;
        standing.may_act()?;
        let holding = self.holding(from, asset)?.may_pay()?;
        if let Some(policy) = self.policy_of(holding)?
            && self.is_principal_due(asset, &policy, from)?
        {
            return Err(RefusalReason::Entitlement(entitlement::Refusal::PrincipalDue(asset)).into());
        }
        self.use_up(holding, amount)?;
        self.debit(holding, amount)?;
        self.retire(asset, amount)
    }

    /// Burns vouchers that were reserved for their redemption.
    pub(crate) fn burn_reserved(&mut self, asset: AssetCode, from: AccountId, amount: Amount) -> Result<(), Stop> {
        self.standing(from)?.may_act()?;
        let holding = self.holding(from, asset)?.may_pay()?;
        self.use_up(holding, amount)?;
        self.spend_reserved(holding, amount)?;
        self.retire(asset, amount)
    }

    /// Burns a holder's expired points that are not reserved, and gives their amount.
    pub(crate) fn burn_expired(&mut self, asset: AssetCode, from: AccountId) -> Result<Amount, Stop> {
        let holding = self.holding(from, asset)?;
        let amount = expired(&self.holder(asset, from)?, self.now).saturating_sub(holding.state.held.get());
        not_zero(amount).map_err(|_| refused(Refusal::NothingExpired))?;
        self.debit_oldest(holding, amount)?;
        self.retire(asset, amount).map(|()| amount)
    }

    /// Burns all available units of a holding, whatever is frozen, because they are redeemed or abandoned. Gives their amount.
    pub(crate) fn burn_available(&mut self, asset: AssetCode, from: AccountId) -> Result<Amount, Stop> {
        let holding = self.holding(from, asset)?;
        let amount = holding.state.available;
        if !amount.is_zero() {
            self.use_up(holding, amount)?;
            self.debit_oldest(holding, amount)?;
            self.retire(asset, amount)?;
        }
        Ok(amount)
    }

    /// Lowers the supply by what was just debited.
    fn retire(&mut self, asset: AssetCode, amount: Amount) -> Result<(), Stop> {
        self.before_supply_change(asset)?;
        let mut state = self.existing_asset(asset)?.clone();
        // No holding is larger than the supply.
        state.supply = state.supply.saturating_sub(amount.get());
        self.post(Place::Issue, asset, Change::Credit(amount), state.supply);
        Ok(self.overlay.set(StateKey::Asset(asset), Some(StateValue::Asset(state)))?)
    }

    /// Moves available units for an issuer that has the power. No freeze and no pause stops it.
    pub(crate) fn claw_back(
        &mut self,
        (asset, policy): (AssetCode, &Policy),
        (from, to): (AccountId, AccountId),
        amount: Amount,
    ) -> Result<(), Stop> {
        self.standing(from)?;
        self.standing(to)?.not_closed()?;
        if from == to {
            return Err(RefusalReason::SelfTransfer(from).into());
        }
        not_zero(amount)?;
        // Units that were paid for would be paid for again in other hands.
        if policy.is_redeemed && !self.carries_principal(asset, policy, (from, to))? {
            return Err(refused(Refusal::Redeemed(asset)));
        }
        let (source, target) = (self.holding(from, asset)?, self.holding(to, asset)?);
        self.check_eligible(target, policy)?;
        self.debit(source, amount)?;
        self.credit_unchecked(target, amount)?;
        self.follow_units(asset, [from, to])
    }

    /// Freezes a holding, or lifts its freeze.
    pub(crate) fn freeze_holding(
        &mut self,
        account: AccountId,
        asset: AssetCode,
        grade: Option<FreezeGrade>,
    ) -> Result<(), Stop> {
        let holding = self.holding(account, asset)?;
        self.store_holding(Holding { state: HoldingState { frozen: grade, ..holding.state }, ..holding })
    }
}

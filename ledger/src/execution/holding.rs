//! Holdings: what accounts have, and the postings that change it.
//!
//! - a holding of nothing that is not frozen is not stored;
//! - an account counts its holdings that are not zero;
//! - every change of a holding or a supply leaves a posting.

use crate::execution::{Execution, Stop, not_zero};
use syndic_types::account::{AccountId, FreezeGrade};
use syndic_types::asset::AssetCode;
use syndic_types::codec::Version;
use syndic_types::numbers::Amount;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::receipt::{Change, Place, Posting, RefusalReason};
use syndic_types::state::{HoldingState, StateKey, StateValue};

/// What an account holds of an asset.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Holding {
    pub(crate) account: AccountId,
    pub(crate) asset: AssetCode,
    pub(crate) state: HoldingState,
    /// Whether the asset has a policy, which then has a say in each change.
    pub(crate) has_policy: bool,
}

impl Holding {
    /// Refuses a holding that its issuer froze in either grade.
    pub(crate) const fn may_pay(self) -> Result<Self, RefusalReason> {
        match self.state.frozen {
            Some(grade) => Err(self.frozen(grade)),
            None => Ok(self),
        }
    }

    /// Refuses a holding that its issuer froze so that nothing moves.
    pub(crate) const fn may_receive(self) -> Result<Self, RefusalReason> {
        match self.state.frozen {
            Some(grade @ FreezeGrade::HoldAll) => Err(self.frozen(grade)),
            Some(FreezeGrade::HoldNew) | None => Ok(self),
        }
    }

    /// Refuses a holding whose open offers and gifts can't be taken.
    pub(crate) const fn may_be_taken_from(self, config: &ProtocolConfig) -> Result<Self, RefusalReason> {
        if config.freeze_stops_offers_and_gifts { self.may_pay() } else { self.may_receive() }
    }

    const fn frozen(self, grade: FreezeGrade) -> RefusalReason {
        RefusalReason::HoldingFrozen { account: self.account, asset: self.asset, grade }
    }

    const fn overflow(self) -> RefusalReason {
        RefusalReason::HoldingOverflow { account: self.account, asset: self.asset }
    }

    /// The whole holding, free and reserved.
    pub(crate) fn total(self) -> Result<Amount, RefusalReason> {
        self.state.available.plus(self.state.held).ok_or_else(|| self.overflow())
    }

    /// The refusal of an amount that is not there.
    pub(crate) const fn short(self, wanted: Amount) -> RefusalReason {
        RefusalReason::Short { account: self.account, asset: self.asset, free: self.state.available, wanted }
    }
}

impl Execution<'_, '_> {
    pub(crate) fn holding(&mut self, account: AccountId, asset: AssetCode) -> Result<Holding, Stop> {
        let nothing = HoldingState { version: Version, available: Amount::ZERO, held: Amount::ZERO, frozen: None };
        let state = self.overlay.holding(account, asset)?.copied().unwrap_or(nothing);
        Ok(Holding { account, asset, state, has_policy: self.policy(asset)?.is_some() })
    }

    /// The holdings of a payer and a payee, if the one may pay the other now. Funds are not checked, and nothing is written.
    pub(crate) fn parties(
        &mut self,
        (from, to): (AccountId, AccountId),
        asset: AssetCode,
        amount: Amount,
    ) -> Result<(Holding, Holding), Stop> {
        self.existing_asset(asset)?;
        let (payer, payee) = (self.standing(from)?, self.standing(to)?);
        payer.not_closed()?;
        payee.not_closed()?;
        if from == to {
            return Err(RefusalReason::SelfTransfer(from).into());
        }
        not_zero(amount)?;
        payer.may_act()?;
        payee.may_receive()?;
        Ok((self.holding(from, asset)?.may_pay()?, self.holding(to, asset)?.may_receive()?))
    }

    /// Pays an exact amount by the rules of a transfer. A refusal comes before the first write, so the caller may go on after it.
    pub(crate) fn pay(
        &mut self,
        parties: (AccountId, AccountId),
        asset: AssetCode,
        amount: Amount,
    ) -> Result<(), Stop> {
        let (source, target) = self.parties(parties, asset, amount)?;
        self.hand_over(source, target, amount)
    }

    /// Takes an amount from a holding, as it was read just now.
    pub(crate) fn debit(&mut self, holding: Holding, amount: Amount) -> Result<(), Stop> {
        let available = holding.state.available.minus(amount).ok_or_else(|| holding.short(amount))?;
        self.take_lots(holding, amount, false)?;
        self.put_holding(holding, HoldingState { available, ..holding.state }, Change::Debit(amount))
    }

    /// Takes expired points from a holding, as it was read just now.
    pub(crate) fn debit_expired(&mut self, holding: Holding, amount: Amount) -> Result<(), Stop> {
        let available = holding.state.available.minus(amount).ok_or_else(|| holding.short(amount))?;
        self.take_lots(holding, amount, true)?;
        self.put_holding(holding, HoldingState { available, ..holding.state }, Change::Debit(amount))
    }

    /// Lowers the supply by what was just debited.
    pub(crate) fn retire(&mut self, asset: AssetCode, amount: Amount) -> Result<(), Stop> {
        self.before_supply_change(asset)?;
        let mut state = self.existing_asset(asset)?.clone();
        // No holding is larger than the supply.
        state.supply = state.supply.saturating_sub(amount.get());
        self.post(Place::Issue, asset, Change::Credit(amount), state.supply);
        Ok(self.overlay.set(StateKey::Asset(asset), Some(StateValue::Asset(state)))?)
    }

    /// Adds an amount to a holding, as it was read just now.
    pub(crate) fn credit(&mut self, holding: Holding, amount: Amount) -> Result<(), Stop> {
        self.check_receiver(holding)?;
        self.credit_unchecked(holding, amount)
    }

    /// The same, whatever the asset's policy says.
    pub(crate) fn credit_unchecked(&mut self, holding: Holding, amount: Amount) -> Result<(), Stop> {
        let available = holding.state.available.plus(amount).ok_or_else(|| holding.overflow())?;
        self.add_lots(holding, amount)?;
        self.put_holding(holding, HoldingState { available, ..holding.state }, Change::Credit(amount))
    }

    /// Sets an amount of a holding aside, as it was read just now: it stays with the holder, who can't spend it.
    pub(crate) fn reserve(&mut self, holding: Holding, amount: Amount) -> Result<(), Stop> {
        let available = holding.state.available.minus(amount).ok_or_else(|| holding.short(amount))?;
        let held = holding.state.held.plus(amount).ok_or_else(|| holding.overflow())?;
        self.check_reservation(holding)?;
        self.store_holding(Holding { state: HoldingState { available, held, ..holding.state }, ..holding })
    }

    /// The same for what may go to somebody else.
    pub(crate) fn set_aside(&mut self, holding: Holding, amount: Amount) -> Result<(), Stop> {
        self.reserve(holding, amount)?;
        self.may_pass_on(holding, amount)
    }

    /// Moves an amount from one holding to another, both as they were read just now.
    pub(crate) fn hand_over(&mut self, source: Holding, target: Holding, amount: Amount) -> Result<(), Stop> {
        if source.state.available < amount {
            return Err(source.short(amount).into());
        }
        self.check_receiver(target)?;
        self.pass_on(source, target.account, amount, false)?;
        self.debit(source, amount)?;
        self.credit_unchecked(target, amount)
    }

    /// The same from what was set aside.
    pub(crate) fn hand_over_reserved(&mut self, source: Holding, target: Holding, amount: Amount) -> Result<(), Stop> {
        self.pass_on(source, target.account, amount, true)?;
        self.spend_reserved(source, amount)?;
        self.credit(target, amount)
    }

    /// Reserves an amount for a payment that its payer has agreed to.
    pub(crate) fn reserve_for_payment(
        &mut self,
        payer: AccountId,
        asset: AssetCode,
        amount: Amount,
    ) -> Result<(), Stop> {
        self.standing(payer)?.may_act()?;
        let holding = self.holding(payer, asset)?.may_pay()?;
        self.set_aside(holding, amount)
    }

    /// Makes such a payment. Only a `hold-all` freeze stops it.
    pub(crate) fn pay_reserved(
        &mut self,
        (from, to): (AccountId, AccountId),
        asset: AssetCode,
        amount: Amount,
    ) -> Result<(), Stop> {
        if from == to {
            return Err(RefusalReason::SelfTransfer(from).into());
        }
        not_zero(amount)?;
        self.standing(from)?.may_receive()?;
        self.standing(to)?.not_closed()?.may_receive()?;
        let (source, target) = (self.holding(from, asset)?.may_receive()?, self.holding(to, asset)?.may_receive()?);
        self.hand_over_reserved(source, target, amount)
    }

    /// Releases an amount that was reserved for such a payment.
    pub(crate) fn release_to(&mut self, owner: AccountId, asset: AssetCode, amount: Amount) -> Result<(), Stop> {
        let holding = self.holding(owner, asset)?;
        if amount.is_zero() { Ok(()) } else { self.release(holding, amount) }
    }

    /// Gives the holder back what was set aside, whatever is frozen.
    pub(crate) fn release(&mut self, holding: Holding, amount: Amount) -> Result<(), Stop> {
        let held = holding.state.held.minus(amount).ok_or_else(|| holding.short(amount))?;
        let available = holding.state.available.plus(amount).ok_or_else(|| holding.overflow())?;
        self.store_holding(Holding { state: HoldingState { available, held, ..holding.state }, ..holding })
    }

    /// Takes an amount from what was set aside.
    pub(crate) fn spend_reserved(&mut self, holding: Holding, amount: Amount) -> Result<(), Stop> {
        let held = holding.state.held.minus(amount).ok_or_else(|| holding.short(amount))?;
        self.take_lots(holding, amount, true)?;
        self.put_holding(holding, HoldingState { held, ..holding.state }, Change::Debit(amount))
    }

    fn put_holding(&mut self, holding: Holding, state: HoldingState, change: Change) -> Result<(), Stop> {
        let (before, after) = (holding.total()?, Holding { state, ..holding }.total()?);
        self.before_holding_change(holding)?;
        self.store_holding(Holding { state, ..holding })?;
        if before.is_zero() != after.is_zero() {
            self.change_account(holding.account, |account| {
                // An account has fewer holdings than there are asset codes with a supply: both ends are far.
                account.holdings = if after.is_zero() {
                    account.holdings.saturating_sub(1)
                } else {
                    account.holdings.saturating_add(1)
                };
            })?;
        }
        self.post(Place::Account(holding.account), holding.asset, change, after);
        Ok(())
    }

    /// Stores a holding, or deletes it if it says nothing.
    pub(crate) fn store_holding(&mut self, holding: Holding) -> Result<(), Stop> {
        let HoldingState { available, held, frozen, version: _ } = holding.state;
        let is_nothing = available.is_zero() && held.is_zero() && frozen.is_none();
        let value = (!is_nothing).then_some(StateValue::Holding(holding.state));
        Ok(self.overlay.set(StateKey::Holding(holding.account, holding.asset), value)?)
    }

    pub(crate) fn post(&mut self, place: Place, asset: AssetCode, change: Change, after: Amount) {
        self.postings.push(Posting { instruction: self.instruction, place, asset, change, after });
    }
}

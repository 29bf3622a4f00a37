//! Holdings: what accounts have, and the postings that change it. Families can only read them: `movements` and `supply` have
//! the operations that change them.
//!
//! - a holding of nothing that is not frozen is not stored;
//! - an account counts its holdings that are not zero;
//! - every change of a holding or a supply leaves a posting.

use crate::execution::{Execution, Stop};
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

    /// Takes an amount from a holding, as it was read just now.
    pub(super) fn debit(&mut self, holding: Holding, amount: Amount) -> Result<(), Stop> {
        let available = holding.state.available.minus(amount).ok_or_else(|| holding.short(amount))?;
        self.check_unexpired(holding, amount)?;
        self.take_lots(holding, amount, false)?;
        self.put_holding(holding, HoldingState { available, ..holding.state }, Change::Debit(amount))
    }

    /// The same, but expired points go first.
    pub(super) fn debit_oldest(&mut self, holding: Holding, amount: Amount) -> Result<(), Stop> {
        let available = holding.state.available.minus(amount).ok_or_else(|| holding.short(amount))?;
        self.take_lots(holding, amount, true)?;
        self.put_holding(holding, HoldingState { available, ..holding.state }, Change::Debit(amount))
    }

    /// Adds an amount to a holding, as it was read just now.
    pub(super) fn credit(&mut self, holding: Holding, amount: Amount) -> Result<(), Stop> {
        self.check_receiver(holding)?;
        self.credit_unchecked(holding, amount)
    }

    /// The same, whatever the asset's policy says.
    pub(super) fn credit_unchecked(&mut self, holding: Holding, amount: Amount) -> Result<(), Stop> {
        let available = holding.state.available.plus(amount).ok_or_else(|| holding.overflow())?;
        self.add_lots(holding, amount)?;
        self.put_holding(holding, HoldingState { available, ..holding.state }, Change::Credit(amount))
    }

    /// Sets an amount of a holding aside, as it was read just now: it stays with the holder, who can't spend it.
    pub(super) fn reserve(&mut self, holding: Holding, amount: Amount) -> Result<(), Stop> {
        let available = holding.state.available.minus(amount).ok_or_else(|| holding.short(amount))?;
        let held = holding.state.held.plus(amount).ok_or_else(|| holding.overflow())?;
        self.check_reservation(holding)?;
        self.store_holding(Holding { state: HoldingState { available, held, ..holding.state }, ..holding })
    }

    /// Gives the holder back what was set aside, whatever is frozen.
    pub(super) fn release(&mut self, holding: Holding, amount: Amount) -> Result<(), Stop> {
        let held = holding.state.held.minus(amount).ok_or_else(|| holding.short(amount))?;
        let available = holding.state.available.plus(amount).ok_or_else(|| holding.overflow())?;
        self.store_holding(Holding { state: HoldingState { available, held, ..holding.state }, ..holding })
    }

    /// Takes an amount from what was set aside.
    pub(super) fn spend_reserved(&mut self, holding: Holding, amount: Amount) -> Result<(), Stop> {
        let held = holding.state.held.minus(amount).ok_or_else(|| holding.short(amount))?;
        let takes_expired = !self.config.exchanges_deliver || !self.has_unexpired(holding, amount)?;
        self.take_lots(holding, amount, takes_expired)?;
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
    pub(super) fn store_holding(&mut self, holding: Holding) -> Result<(), Stop> {
        let HoldingState { available, held, frozen, version: _ } = holding.state;
        let is_nothing = available.is_zero() && held.is_zero() && frozen.is_none();
        let value = (!is_nothing).then_some(StateValue::Holding(holding.state));
        Ok(self.overlay.set(StateKey::Holding(holding.account, holding.asset), value)?)
    }

    pub(super) fn post(&mut self, place: Place, asset: AssetCode, change: Change, after: Amount) {
        self.postings.push(Posting { instruction: self.instruction, place, asset, change, after });
    }
}

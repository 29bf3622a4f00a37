//! Asset policies at work: every debit, credit and reservation passes through here, whichever family makes it.
//!
//! - a policy restricts who receives. It never stops a release or a burn, so nothing is stuck because of it;
//! - a holding is copied before its first change at or after a record date, and so is the supply;
//! - points keep their expiry when they move. The oldest are spent first, and count as the reserved ones.

use super::expiry::is_over;
use super::holding::Holding;
use super::{Execution, Stop, listed};
use crate::state::Unreadable;
use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::kyc;
use syndic_types::families::policy::{Holder, Key, PAGE_HOLDERS, Policy, Record, Refusal, State};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::RefusalReason;
use syndic_types::state::{HoldingState, StateKey, StateValue};

pub(super) const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::Policy(refusal))
}

/// The number of the page on which a holder with a place, from 0, stands.
const fn page_of(place: u32) -> u32 {
    place.div_euclid(PAGE_HOLDERS as u32)
}

/// How many of a holder's points have expired.
pub(crate) fn expired(holder: &Holder, now: Timestamp) -> Amount {
    let over = holder.lots.iter().filter(|(until, _)| is_over(*until, now));
    over.fold(Amount::ZERO, |sum, (_, amount)| sum.saturating_add(amount.get()))
}

impl Execution<'_, '_> {
    #[inline]
    pub(crate) fn policy(&mut self, asset: AssetCode) -> Result<Option<Policy>, Unreadable> {
        Ok(if let Some(State::Policy(policy)) = self.overlay.asset_policy(asset)? { Some(*policy) } else { None })
    }

    #[inline]
    pub(super) fn policy_of(&mut self, holding: Holding) -> Result<Option<Policy>, Unreadable> {
        if holding.has_policy { self.policy(holding.asset) } else { Ok(None) }
    }

    pub(crate) fn put_policy(&mut self, asset: AssetCode, policy: Policy) -> Result<(), Stop> {
        self.put_policy_entry(Key::Policy(asset), Some(State::Policy(policy)))
    }

    pub(crate) fn holder(&mut self, asset: AssetCode, account: AccountId) -> Result<Holder, Stop> {
        let stored = self.overlay.policy(Key::Holder(asset, account))?;
        Ok(if let Some(State::Holder(holder)) = stored { holder.clone() } else { Holder::default() })
    }

    pub(crate) fn put_holder(&mut self, asset: AssetCode, account: AccountId, holder: Holder) -> Result<(), Stop> {
        self.put_policy_entry(
            Key::Holder(asset, account),
            (holder != Holder::default()).then_some(State::Holder(holder)),
        )
    }

    /// The accounts on a page of a security's register.
    pub(crate) fn register_page(&mut self, asset: AssetCode, page: u32) -> Result<Vec<AccountId>, Stop> {
        let stored = self.overlay.policy(Key::Page(asset, page))?;
        Ok(if let Some(State::Page(accounts)) = stored { accounts.to_vec() } else { Vec::new() })
    }

    pub(crate) fn put_policy_entry(&mut self, key: Key, state: Option<State>) -> Result<(), Stop> {
        Ok(self.overlay.set(StateKey::Policy(key), state.map(|state| StateValue::Policy(Box::new(state))))?)
    }

    pub(crate) fn kyc_check(&mut self, account: AccountId) -> Result<Option<kyc::Check>, Stop> {
        let stored = self.overlay.kyc(kyc::Key::Check(account))?;
        Ok(if let Some(kyc::State::Check(check)) = stored { Some(*check) } else { None })
    }

    /// Refuses an account without a valid customer check of a level.
    pub(crate) fn check_kyc(&mut self, account: AccountId, level: u8) -> Result<(), Stop> {
        if level == 0 {
            return Ok(());
        }
        let check = self.kyc_check(account)?;
        let source =
            check.and_then(|check| check.relies_on).map(|source| self.kyc_check(source)).transpose()?.flatten();
        match check.is_some_and(|check| check.level_at(self.now, source.as_ref()) >= level) {
            true => Ok(()),
            false => Err(RefusalReason::Kyc(kyc::Refusal::LevelTooLow(account, level)).into()),
        }
    }

    /// Refuses an asset whose policy could stop a payment.
    pub(crate) fn check_unrestricted(&mut self, asset: AssetCode) -> Result<(), Stop> {
        let restricts =
            |Policy { terms, .. }| terms.is_security || terms.has_allow_list || terms.can_pause || terms.kyc_level > 0;
        if self.policy(asset)?.is_some_and(restricts) { Err(refused(Refusal::Restricted(asset))) } else { Ok(()) }
    }

    /// Refuses an asset that does not move at all.
    pub(crate) fn check_moving(&self, asset: AssetCode, policy: &Policy) -> Result<(), Stop> {
        if policy.is_redeemed || self.passed_record(policy).is_some_and(|record| record.redeems) {
            return Err(refused(Refusal::Redeemed(asset)));
        }
        if policy.is_paused { Err(refused(Refusal::Paused(asset))) } else { Ok(()) }
    }

    pub(crate) fn passed_record(&self, policy: &Policy) -> Option<Record> {
        policy.record.filter(|record| is_over(record.time, self.now))
    }

    /// Refuses a credit that the asset's policy forbids.
    #[inline]
    pub(crate) fn check_receiver(&mut self, holding: Holding) -> Result<(), Stop> {
        let Some(policy) = self.policy_of(holding)? else { return Ok(()) };
        self.check_moving(holding.asset, &policy)?;
        self.check_eligible(holding, &policy)
    }

    /// Refuses an account that may not hold the asset.
    pub(crate) fn check_eligible(
        &mut self,
        Holding { account, asset, .. }: Holding,
        policy: &Policy,
    ) -> Result<(), Stop> {
        if policy.terms.has_allow_list && !self.holder(asset, account)?.is_allowed {
            return Err(refused(Refusal::NotAllowed(asset, account)));
        }
        self.check_kyc(account, policy.terms.kyc_level)?;
        if policy.terms.kyc_level == 0 {
            return Ok(());
        }
        let attester = self.kyc_check(account)?.and_then(|check| check.relies_on).unwrap_or(account).institution;
        match self.overlay.policy(Key::Attesters(asset))? {
            Some(State::Attesters(trusted)) if !trusted.contains(&attester) => {
                Err(refused(Refusal::AttesterNotTrusted(asset, account)))
            }
            _ => Ok(()),
        }
    }

    /// Whether an asset stands still for a while only: it is paused, or the pages of its redemption are being paid.
    pub(crate) fn is_paused(&mut self, asset: AssetCode) -> Result<bool, Unreadable> {
        Ok(self.policy(asset)?.is_some_and(|policy| policy.is_paused || policy.is_redeemed && policy.record.is_some()))
    }

    pub(super) fn check_reservation(&mut self, holding: Holding) -> Result<(), Stop> {
        let Some(policy) = self.policy_of(holding)? else { return Ok(()) };
        self.check_moving(holding.asset, &policy)?;
        let holder = self.holder(holding.asset, holding.account)?;
        match expired(&holder, self.now).is_zero() {
            true => Ok(()),
            false => Err(refused(Refusal::HoldsExpired(holding.asset, holding.account))),
        }
    }

    /// How many points of a holding have expired; none if the asset does not expire.
    #[inline]
    pub(super) fn expired_in(&mut self, holding: Holding) -> Result<Option<Amount>, Stop> {
        if self.policy_of(holding)?.is_none_or(|policy| policy.terms.validity.is_none()) {
            return Ok(None);
        }
        Ok(Some(expired(&self.holder(holding.asset, holding.account)?, self.now)))
    }

    /// Refuses to spend more than the points that are neither reserved nor expired.
    #[inline]
    pub(super) fn check_unexpired(&mut self, holding: Holding, amount: Amount) -> Result<(), Stop> {
        let Some(expired) = self.expired_in(holding)? else { return Ok(()) };
        let available = holding.total()?.saturating_sub(holding.state.held.max(expired).get());
        let usable = Holding { state: HoldingState { available, ..holding.state }, ..holding };
        if amount > available { Err(usable.short(amount).into()) } else { Ok(()) }
    }

    /// Whether so many units of a holding, reserved or not, have not expired.
    pub(super) fn has_unexpired(&mut self, holding: Holding, amount: Amount) -> Result<bool, Stop> {
        let Some(expired) = self.expired_in(holding)? else { return Ok(true) };
        Ok(holding.total()?.saturating_sub(expired.get()) >= amount)
    }

    /// Takes points from their lots, for the next credit.
    #[inline]
    pub(super) fn take_lots(&mut self, holding: Holding, amount: Amount, takes_expired: bool) -> Result<(), Stop> {
        if self.policy_of(holding)?.is_none_or(|policy| policy.terms.validity.is_none()) {
            return Ok(());
        }
        let holder = self.holder(holding.asset, holding.account)?;

        let (mut wanted, mut lots) = (amount, holder.lots.to_vec());
        for (until, units) in lots.iter_mut().filter(|(until, _)| takes_expired || !is_over(*until, self.now)) {
            self.in_transit.push((holding.asset, *until, take(units, &mut wanted)));
        }
        self.put_lots(holding, holder, lots)
    }

    /// Gives a holder the points that were just debited, or new ones.
    #[inline]
    pub(super) fn add_lots(&mut self, holding: Holding, amount: Amount) -> Result<(), Stop> {
        let Some(validity) = self.policy_of(holding)?.and_then(|policy| policy.terms.validity) else { return Ok(()) };
        let holder = self.holder(holding.asset, holding.account)?;
        let (mut wanted, mut lots) = (amount, holder.lots.to_vec());
        for (_, until, units) in self.in_transit.iter_mut().filter(|(asset, ..)| *asset == holding.asset) {
            lots.push((*until, take(units, &mut wanted)));
        }
        self.in_transit.retain(|(.., units)| !units.is_zero());
        lots.push((validity.expiry_of(self.now), wanted));
        self.put_lots(holding, holder, lots)
    }

    /// Stores lots in order, with all that have expired as one.
    fn put_lots(&mut self, holding: Holding, holder: Holder, mut lots: Vec<(Timestamp, Amount)>) -> Result<(), Stop> {
        lots.retain(|(_, units)| !units.is_zero());
        let last_expired = lots.iter().map(|(until, _)| *until).filter(|until| is_over(*until, self.now)).max();
        let mut merged: BTreeMap<Timestamp, Amount> = BTreeMap::new();
        for (until, units) in lots {
            let sum = merged.entry(until.max(last_expired.unwrap_or_default())).or_default();
            *sum = sum.saturating_add(units.get());
        }
        self.put_holder(holding.asset, holding.account, Holder { lots: listed(merged), ..holder })
    }

    /// Keeps a security's register, and the holding at its record date.
    #[inline]
    pub(super) fn before_holding_change(&mut self, holding: Holding) -> Result<(), Stop> {
        let Some(policy) = self.policy_of(holding)?.filter(|policy| policy.terms.is_security) else { return Ok(()) };
        let Holding { account, asset, .. } = holding;
        let before = self.holder(asset, account)?;
        let mut holder = Holder { is_registered: true, ..before.clone() };
        if !before.is_registered {
            let page = page_of(policy.registered);
            let accounts = listed(self.register_page(asset, page)?.into_iter().chain([account]));
            self.put_policy_entry(Key::Page(asset, page), Some(State::Page(accounts)))?;
            self.put_policy(asset, Policy { registered: policy.registered.saturating_add(1), ..policy })?;
        }
        if let Some(record) = self.passed_record(&policy)
            && holder.recorded.is_none_or(|(number, _)| number != record.number)
        {
            holder.recorded = Some((record.number, holding.total()?));
        }
        if holder == before { Ok(()) } else { self.put_holder(asset, account, holder) }
    }

    /// Keeps the supply at the record date. Minted points are new ones, and burned ones go nowhere.
    pub(super) fn before_supply_change(&mut self, asset: AssetCode) -> Result<(), Stop> {
        self.in_transit.retain(|(other, ..)| *other != asset);
        let Some(policy) = self.policy(asset)? else { return Ok(()) };
        if self.config.distributions_have_limits && policy.record.is_some() {
            self.fix_distribution_limits(asset)?;
        }
        let Some(record) = self.passed_record(&policy).filter(|record| record.supply.is_none()) else { return Ok(()) };
        let supply = Some(self.existing_asset(asset)?.supply);
        self.put_policy(asset, Policy { record: Some(Record { supply, ..record }), ..policy })
    }
}

/// Takes as much as is wanted from some units, and lowers both.
fn take(units: &mut Amount, wanted: &mut Amount) -> Amount {
    let taken = (*units).min(*wanted);
    (*units, *wanted) = (units.saturating_sub(taken.get()), wanted.saturating_sub(taken.get()));
    taken
}

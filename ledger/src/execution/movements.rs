//! The operations by which families move and reserve value. Each applies the accounts' status, freezes, the asset's policy,
//! the expiry of points and the transfer limit of vouchers. A family may check some of these earlier, to order its refusals.
//!
//! | Operation | Payer | Payee |
//! | --- | --- | --- |
//! | `pay`, `pay_along`, `pay_many` | not frozen | open, eligible, no `hold-all` |
//! | `reimburse` | not frozen | open, eligible |
//! | `reserve_for_payment`, `reserve_for_redemption` | not frozen | |
//! | `pay_reserved`, `pay_reserved_to_many` | no `hold-all` | open, eligible, no `hold-all` |
//! | `pay_committed` | no `hold-all` | open, eligible |
//! | `release_to` | any | |
//!
//! Each posts one debit and then the credits that it pays for. `syndic_types::payment_record` relies on that order.

use super::holding::Holding;
use super::policy::refused;
use super::{Execution, Standing, Stop, not_zero};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::policy::Refusal;
use syndic_types::numbers::Amount;
use syndic_types::receipt::RefusalReason;

/// A payer and a payee.
type Parties = (AccountId, AccountId);

/// The holdings of a payer that may pay a payee now. It is valid until the next write to either.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Route {
    source: Holding,
    target: Holding,
}

impl Route {
    /// The payer's holding.
    pub(crate) const fn source(self) -> Holding {
        self.source
    }
}

fn check_form((from, to): Parties, amount: Amount) -> Result<(), RefusalReason> {
    if from == to { Err(RefusalReason::SelfTransfer(from)) } else { not_zero(amount) }
}

fn sum(payments: &[(AccountId, Amount)]) -> Amount {
    payments.iter().fold(Amount::ZERO, |sum, (_, amount)| sum.saturating_add(amount.get()))
}

impl Execution<'_, '_> {
    /// Checks that one account may pay another now. Funds are not checked, and nothing is written.
    pub(crate) fn parties(&mut self, (from, to): Parties, asset: AssetCode, amount: Amount) -> Result<Route, Stop> {
        self.existing_asset(asset)?;
        let (payer, payee) = (self.standing(from)?, self.standing(to)?);
        payer.not_closed()?;
        payee.not_closed()?;
        check_form((from, to), amount)?;
        self.route(payer, payee, asset)
    }

    /// The same for accounts that were just read.
    pub(crate) fn route(&mut self, payer: Standing, payee: Standing, asset: AssetCode) -> Result<Route, Stop> {
        payer.not_closed()?.may_act()?;
        payee.not_closed()?.may_receive()?;
        let source = self.holding(payer.account, asset)?.may_pay()?;
        Ok(Route { source, target: self.holding(payee.account, asset)?.may_receive()? })
    }

    /// Refuses an account that could not be paid in an asset now.
    pub(crate) fn check_payee(&mut self, account: AccountId, asset: AssetCode) -> Result<(), Stop> {
        self.standing(account)?.not_closed()?.may_receive()?;
        let holding = self.holding(account, asset)?.may_receive()?;
        self.check_receiver(holding)
    }

    /// Refuses a reservation in favour of an account that could not be paid now.
    pub(crate) fn check_future_payee(&mut self, account: AccountId, asset: AssetCode) -> Result<(), Stop> {
        if self.config.reservations_can_complete { self.check_payee(account, asset) } else { Ok(()) }
    }

    /// Pays an exact amount by the rules of a transfer. A refusal comes before the first write, so the caller may go on after it.
    pub(crate) fn pay(&mut self, parties: Parties, asset: AssetCode, amount: Amount) -> Result<(), Stop> {
        let route = self.parties(parties, asset, amount)?;
        self.pay_along(route, amount)
    }

    /// The same where the amount depends on the payer's holding.
    pub(crate) fn pay_along(&mut self, Route { source, target }: Route, amount: Amount) -> Result<(), Stop> {
        check_form((source.account, target.account), amount)?;
        if source.state.available < amount {
            return Err(source.short(amount).into());
        }
        self.check_receiver(target)?;
        self.pass_on(source, target.account, amount, false)?;
        self.debit(source, amount)?;
        self.credit_unchecked(target, amount)
    }

    /// Pays several accounts with one debit.
    pub(crate) fn pay_many(
        &mut self,
        from: AccountId,
        asset: AssetCode,
        payments: &[(AccountId, Amount)],
    ) -> Result<(), Stop> {
        self.standing(from)?.not_closed()?.may_act()?;
        for &(to, amount) in payments {
            check_form((from, to), amount)?;
            self.standing(to)?.not_closed()?.may_receive()?;
        }
        let (source, total) = (self.holding(from, asset)?.may_pay()?, sum(payments));
        for (to, _) in payments {
            self.holding(*to, asset)?.may_receive()?;
        }
        if source.state.available < total {
            return Err(source.short(total).into());
        }
        let mut left = source;
        for &(to, amount) in payments {
            self.pass_on(left, to, amount, false)?;
            left.state.available = left.state.available.saturating_sub(amount.get());
        }
        self.debit(source, total)?;
        self.credit_each(asset, payments)
    }

    fn credit_each(&mut self, asset: AssetCode, payments: &[(AccountId, Amount)]) -> Result<(), Stop> {
        for &(to, amount) in payments {
            // Read each time: two payments may have the same payee.
            let target = self.holding(to, asset)?;
            self.credit(target, amount)?;
        }
        Ok(())
    }

    /// Pays back what the payee has laid out, as a refund does. It reaches a frozen payee, and stays frozen there.
    pub(crate) fn reimburse(&mut self, (from, to): Parties, asset: AssetCode, amount: Amount) -> Result<(), Stop> {
        self.standing(to)?.not_closed()?;
        check_form((from, to), amount)?;
        self.standing(from)?.may_act()?;
        let (source, target) = (self.holding(from, asset)?.may_pay()?, self.holding(to, asset)?);
        self.pass_back(source, to, amount)?;
        self.debit(source, amount)?;
        self.credit(target, amount)
    }

    /// Reserves an amount for a payment that its payer has agreed to. No freeze stops a reservation of nothing.
    pub(crate) fn reserve_for_payment(
        &mut self,
        payer: AccountId,
        asset: AssetCode,
        amount: Amount,
    ) -> Result<(), Stop> {
        let holding = self.reserve_own(payer, asset, amount)?;
        self.may_pass_on(holding, amount)
    }

    /// Reserves vouchers that will be used up or released, so their transfer limit does not apply.
    pub(crate) fn reserve_for_redemption(
        &mut self,
        holder: AccountId,
        asset: AssetCode,
        amount: Amount,
    ) -> Result<(), Stop> {
        self.reserve_own(holder, asset, amount).map(drop)
    }

    /// Gives the holding as it was before.
    fn reserve_own(&mut self, owner: AccountId, asset: AssetCode, amount: Amount) -> Result<Holding, Stop> {
        let (standing, holding) = (self.standing(owner)?, self.holding(owner, asset)?);
        if !amount.is_zero() {
            standing.may_act()?;
            holding.may_pay()?;
        }
        self.reserve(holding, amount).map(|()| holding)
    }

    /// Makes a payment from what was reserved. Of the freezes, only `hold-all` stops it.
    pub(crate) fn pay_reserved(&mut self, (from, to): Parties, asset: AssetCode, amount: Amount) -> Result<(), Stop> {
        check_form((from, to), amount)?;
        self.standing(from)?.may_receive()?;
        self.standing(to)?.not_closed()?.may_receive()?;
        let (source, target) = (self.holding(from, asset)?.may_receive()?, self.holding(to, asset)?.may_receive()?);
        self.check_reserved_points(from, asset, amount)?;
        let Some(policy) = self.policy_of(source)? else { return self.deliver(source, target, amount) };
        if !self.carries_principal(asset, &policy, (from, to))? {
            return self.deliver(source, target, amount);
        }
        if policy.is_paused {
            return Err(refused(Refusal::Paused(asset)));
        }
        self.check_eligible(target, &policy)?;
        self.spend_reserved(source, amount)?;
        self.credit_unchecked(target, amount)?;
        self.follow_units(asset, [from, to])
    }

    /// The same for a payment that can no longer be refused. It reaches a frozen payee, and stays frozen there.
    pub(crate) fn pay_committed(&mut self, (from, to): Parties, asset: AssetCode, amount: Amount) -> Result<(), Stop> {
        check_form((from, to), amount)?;
        self.standing(from)?.may_receive()?;
        self.standing(to)?.not_closed()?;
        let (source, target) = (self.holding(from, asset)?.may_receive()?, self.holding(to, asset)?);
        self.deliver(source, target, amount)
    }

    fn deliver(&mut self, source: Holding, target: Holding, amount: Amount) -> Result<(), Stop> {
        self.pass_on(source, target.account, amount, true)?;
        self.spend_reserved(source, amount)?;
        self.credit(target, amount)
    }

    /// Pays several accounts with one debit of a currency that was reserved.
    pub(crate) fn pay_reserved_to_many(
        &mut self,
        from: AccountId,
        currency: AssetCode,
        payments: &[(AccountId, Amount)],
    ) -> Result<(), Stop> {
        if payments.is_empty() {
            return Ok(());
        }
        self.standing(from)?.may_receive()?;
        let source = self.holding(from, currency)?.may_receive()?;
        for &(to, amount) in payments {
            check_form((from, to), amount)?;
            self.check_payee(to, currency)?;
        }
        self.spend_reserved(source, sum(payments))?;
        self.credit_each(currency, payments)
    }

    /// Gives the owner back what was reserved, whatever is frozen or paused.
    pub(crate) fn release_to(&mut self, owner: AccountId, asset: AssetCode, amount: Amount) -> Result<(), Stop> {
        let holding = self.holding(owner, asset)?;
        if amount.is_zero() { Ok(()) } else { self.release(holding, amount) }
    }
}

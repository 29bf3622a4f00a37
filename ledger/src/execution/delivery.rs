//! What an exchange must not deliver, from protocol 4 on: units that have expired, and vouchers that their receiver could not
//! redeem. A gift or a transfer of such a voucher is allowed, because nobody pays for it.

use super::expiry::is_over;
use super::policy::{expired, refused};
use super::{Execution, Stop};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::policy::Refusal;
use syndic_types::numbers::{Amount, Timestamp};

impl Execution<'_, '_> {
    /// Refuses a voucher that has expired by the time of its delivery.
    pub(crate) fn check_valid_at(&mut self, asset: AssetCode, time: Timestamp) -> Result<(), Stop> {
        let has_expired = self.config.exchanges_deliver
            && self.overlay.voucher_terms(asset)?.is_some_and(|state| is_over(state.terms.until, time));
        if has_expired { Err(refused(Refusal::DeliveryExpired(asset))) } else { Ok(()) }
    }

    /// Refuses what is of no use to the account that agrees to buy it now. The receiver can bring about the last two causes
    /// itself, so an exchange that it has agreed to earlier checks only the expiry.
    pub(crate) fn check_usable(&mut self, receiver: AccountId, asset: AssetCode, units: Amount) -> Result<(), Stop> {
        if !self.config.exchanges_deliver {
            return Ok(());
        }
        self.check_valid_at(asset, self.now)?;
        self.check_budget(receiver, asset, units)?;
        let redeemed = self.overlay.voucher_holder(receiver, asset)?.map_or(0, |holder| holder.redeemed);
        let is_useless = self.overlay.voucher_terms(asset)?.is_some_and(|state| {
            receiver != state.terms.fund
                && (state.terms.budget.is_some_and(|budget| state.paid >= budget)
                    || state.terms.per_holder.is_some_and(|most| redeemed >= most))
        });
        if is_useless { Err(refused(Refusal::DeliveryUnusable(asset, receiver))) } else { Ok(()) }
    }

    /// From protocol 6, refuses vouchers that the rest of their budget cannot pay, unless their fund takes them back.
    pub(crate) fn check_budget(&mut self, receiver: AccountId, asset: AssetCode, units: Amount) -> Result<(), Stop> {
        let is_uncovered = self.config.exchanges_need_budget
            && (self.overlay.voucher_terms(asset)?)
                .is_some_and(|state| receiver != state.terms.fund && !state.budget_covers(units));
        if is_uncovered { Err(refused(Refusal::DeliveryUnusable(asset, receiver))) } else { Ok(()) }
    }

    /// Refuses a reserved payment for which the payer no longer has enough unexpired points.
    pub(crate) fn check_reserved_points(
        &mut self,
        payer: AccountId,
        asset: AssetCode,
        amount: Amount,
    ) -> Result<(), Stop> {
        let holding = self.holding(payer, asset)?;
        let is_short = self.config.exchanges_deliver && !self.has_unexpired(holding, amount)?;
        if is_short { Err(refused(Refusal::DeliveryExpired(asset))) } else { Ok(()) }
    }

    /// Refuses a reservation for which its owner has too few points that are still valid at a time.
    pub(crate) fn check_points_last(
        &mut self,
        owner: AccountId,
        asset: AssetCode,
        amount: Amount,
        time: Timestamp,
    ) -> Result<(), Stop> {
        let holding = self.holding(owner, asset)?;
        if !self.config.exchanges_deliver || !holding.has_policy {
            return Ok(());
        }
        let valid = holding.total()?.saturating_sub(expired(&self.holder(asset, owner)?, time).get());
        if valid < amount { Err(refused(Refusal::DeliveryExpired(asset))) } else { Ok(()) }
    }

    /// Refuses to take units that were put up for anybody, once they are no longer what their owner put up: some of its points
    /// have expired, or the security is redeemed.
    pub(crate) fn check_still_offered(&mut self, owner: AccountId, asset: AssetCode) -> Result<(), Stop> {
        if !self.config.exchanges_deliver {
            return Ok(());
        }
        let holding = self.holding(owner, asset)?;
        self.policy_of(holding)?.map_or(Ok(()), |policy| self.check_moving(asset, &policy))?;
        let has_expired = self.expired_in(holding)?.is_some_and(|expired| !expired.is_zero());
        if has_expired { Err(refused(Refusal::DeliveryExpired(asset))) } else { Ok(()) }
    }
}

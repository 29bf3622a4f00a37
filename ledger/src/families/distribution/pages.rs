//! Paying one page of a security's register.

use super::share;
use crate::execution::{Execution, Stop, attempted};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::distribution::{Event, Progress, Terms};
use syndic_types::families::entitlement::{ClaimId, Principal};
use syndic_types::families::payment::Failure;
use syndic_types::families::policy::{Holder, PAGE_HOLDERS, Record};
use syndic_types::numbers::Amount;

/// Counts more units, and gives what they are paid.
fn count(progress: &mut Progress, units: Amount) -> Amount {
    let before = share(progress, progress.units).unwrap_or_default();
    progress.units = progress.units.saturating_add(units.get());
    share(progress, progress.units).unwrap_or_default().saturating_sub(before.get())
}

impl Execution<'_, '_> {
    /// Pays one page, and gives what it took from the distribution's reservation.
    pub(super) fn pay_page(
        &mut self,
        asset: AssetCode,
        (terms, record): (&Terms, &Record),
        progress: &mut Progress,
    ) -> Result<Amount, Stop> {
        let (&Terms { payer, currency, .. }, before, mut payments) = (terms, *progress, Vec::new());
        self.add_work(PAGE_HOLDERS);
        // A redemption that began before protocol 4 has no principal, and ends as it began.
        let has_principal = record.redeems && self.principal(asset)?.is_some();
        for account in self.register_page(asset, progress.page)? {
            let holder = ClaimId { asset, account, payer, currency };
            let amount = match has_principal {
                true => self.redeem_free_units(holder, progress)?,
                false => self.pay_recorded_units(holder, record, progress)?,
            };
            if !amount.is_zero() {
                payments.push((account, amount));
                (progress.paid, progress.holders) =
                    (progress.paid.saturating_add(amount.get()), progress.holders.saturating_add(1));
            }
        }
        self.pay_reserved_to_many(payer, currency, &payments)?;
        progress.page = progress.page.saturating_add(1);
        let claimed = if self.config.holders_keep_claims {
            progress.unpaid.saturating_sub(before.unpaid.get())
        } else {
            Amount::ZERO
        };
        Ok(progress.paid.saturating_sub(before.paid.get()).saturating_add(claimed.get()))
    }

    /// Why a holder could not be paid an amount, if there is anything to pay.
    fn obstacle(&mut self, holder: ClaimId, amount: Amount) -> Result<Option<Failure>, Stop> {
        Ok(if amount.is_zero() { None } else { attempted(self.check_payee(holder.account, holder.currency))?.err() })
    }

    fn report_unpaid(&mut self, holder: ClaimId, amount: Amount, failure: Failure, progress: &mut Progress) {
        let ClaimId { asset, account, payer, currency } = holder;
        progress.unpaid = progress.unpaid.saturating_add(amount.get());
        self.tell(account, Event::Unpaid { asset, payer, account, currency, amount, failure });
    }

    /// Gives what a holder is paid now for its units at the record date.
    fn pay_recorded_units(
        &mut self,
        holder: ClaimId,
        record: &Record,
        progress: &mut Progress,
    ) -> Result<Amount, Stop> {
        let ClaimId { asset, account, payer, .. } = holder;
        let mut amount =
            count(progress, if account == payer { Amount::ZERO } else { self.recorded(asset, account, record)? });
        if let Some(failure) = self.obstacle(holder, amount)? {
            self.report_unpaid(holder, amount, failure, progress);
            if !self.config.holders_keep_claims {
                return Ok(Amount::ZERO);
            }
            self.add_claim(holder, std::mem::take(&mut amount))?;
        }
        if record.redeems {
            self.mark_redeemed(asset, account)?;
        }
        Ok(amount)
    }

    /// Burns a holder's available units. Reserved ones stay until they are released, and are worth nothing.
    fn mark_redeemed(&mut self, asset: AssetCode, account: AccountId) -> Result<(), Stop> {
        self.burn_available(asset, account)?;
        let holder = self.holder(asset, account)?;
        self.put_holder(asset, account, Holder { is_redeemed: true, ..holder })
    }

    /// Burns the units for which a holder can be paid now, and gives that payment. The principal of the others waits for them.
    fn redeem_free_units(&mut self, holder: ClaimId, progress: &mut Progress) -> Result<Amount, Stop> {
        let ClaimId { asset, account, payer, .. } = holder;
        if self.holder(asset, account)?.is_redeemed {
            return Ok(Amount::ZERO);
        }

        let holding = self.holding(account, asset)?;
        let obstacle = match holding.state.frozen {
            Some(_) => Some(Failure::Frozen(account)),
            // The payer's claim releases its own principal.
            None if account == payer => Some(Failure::NotAllowed),
            None => self.obstacle(holder, holding.state.available)?,
        };
        let free = if obstacle.is_none() { self.burn_available(asset, account)? } else { Amount::ZERO };
        let (paid, units) = (count(progress, free), holding.total()?.saturating_sub(free.get()));
        if let Some(principal) = self.principal(asset)?.filter(|_| !units.is_zero()) {
            let amount = count(progress, units);
            let (reserved, units) =
                (principal.reserved.saturating_add(amount.get()), principal.units.saturating_add(units.get()));
            self.put_principal(asset, Principal { reserved, units, ..principal })?;
            self.add_claim(holder, Amount::ZERO)?;
            self.report_unpaid(holder, amount, obstacle.unwrap_or(Failure::NotAllowed), progress);
        }
        Ok(paid)
    }
}

//! Obligations for which the creditor gives value at once, so each needs room under the credit line that it has granted.

use super::{OWED_SUM_MAX, bilateral, change_bilateral, refused};
use crate::execution::{Execution, Stop, listed};
use syndic_types::asset::AssetCode;
use syndic_types::families::settlement::{Key, Obligation, PRIORITY_NORMAL, QUEUED_MAX, Refusal, State};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Amount;

/// A debtor and a creditor.
type Members = (InstitutionCode, InstitutionCode);

impl Execution<'_, '_> {
    /// Refuses an amount that would take the queued debt above the credit line.
    pub(crate) fn check_credit_line(
        &mut self,
        currency: AssetCode,
        (debtor, creditor): Members,
        amount: Amount,
    ) -> Result<(), Stop> {
        self.check_active(debtor)?;
        self.check_active(creditor)?;
        let owed = bilateral(&self.clearing_member(currency, debtor)?, creditor).owed.saturating_add(amount.get());
        if owed > bilateral(&self.clearing_member(currency, creditor)?, debtor).credit_line {
            return Err(refused(Refusal::OverCreditLine(debtor, creditor)));
        }
        Ok(())
    }

    /// Adds an amount to the obligation `earlier` if that is still queued with this creditor and reference, and otherwise queues a
    /// new one. Gives the obligation's number. The caller has checked the debtor's account.
    pub(crate) fn add_on_credit(
        &mut self,
        currency: AssetCode,
        members @ (debtor, creditor): Members,
        amount: Amount,
        reference: &str,
        earlier: Option<u64>,
    ) -> Result<u64, Stop> {
        self.check_credit_line(currency, members, amount)?;
        let reference = reference.parse().unwrap_or_default();
        let more = Obligation { creditor, amount, priority: PRIORITY_NORMAL, reference };
        if let Some(number) = earlier
            && self.increase_obligation(currency, debtor, number, &more)?
        {
            return Ok(number);
        }
        self.owe(currency, debtor, &[more])?;
        Ok(self.clearing_member(currency, debtor)?.last_number)
    }

    /// Says whether it found the obligation.
    fn increase_obligation(
        &mut self,
        currency: AssetCode,
        debtor: InstitutionCode,
        number: u64,
        more: &Obligation,
    ) -> Result<bool, Stop> {
        let mut member = self.clearing_member(currency, debtor)?;
        // Binary search: the pages are in ascending order of the numbers, and there can be thousands.
        let (mut page, mut end) = (0u32, member.pages);
        while page < end {
            let middle = page.midpoint(end);
            if self.page(currency, debtor, middle)?.last().is_some_and(|last| last.number < number) {
                page = middle.saturating_add(1);
            } else {
                end = middle;
            }
        }
        let mut queued = self.page(currency, debtor, page)?.to_vec();
        // Numbers begin again when a member leaves and rejoins, so the number alone could name another debt.
        let found = queued.iter_mut().find(|each| each.number == number).map(|each| &mut each.obligation);
        let Some(found) = found.filter(|own| own.creditor == more.creditor && own.reference == more.reference) else {
            return Ok(false);
        };
        let sum = member.bilaterals.iter().fold(more.amount, |sum, each| sum.saturating_add(each.owed.get()));
        if sum > OWED_SUM_MAX {
            let members = self.clearing(currency)?.members.len() as u32;
            return Err(refused(Refusal::QueueFull(QUEUED_MAX.checked_div(members).unwrap_or_default())));
        }
        found.amount = found.amount.saturating_add(more.amount.get());
        change_bilateral(&mut member, more.creditor, |own| own.owed = own.owed.saturating_add(more.amount.get()));
        self.put_settlement(Key::Page(currency, debtor, page), Some(State::Page(listed(queued))))?;
        self.put_settlement(Key::Member(currency, debtor), Some(State::Member(member))).map(|()| true)
    }
}

//! The default procedure: members close out their obligations to and from a removed member.
//!
//! - each net debtor pays when it closes out, so one that can't pay holds up no other;
//! - every close-out shares the defaulter's funds among all net creditors at once, so being first gains nothing;
//! - a creditor keeps the rest of its claim, and shares in later close-outs, until it waives it.

use super::{Refusal, bilateral, change_bilateral, check_form, refused};
use crate::execution::{Execution, Stop, passes};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::settlement::{Clearing, Event, Key, Member, Obligation, PRIORITY_NORMAL, Queued, State};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Amount;
use syndic_types::receipt::{EventKind, RefusalReason};

/// A currency and its defaulter.
type Estate = (AssetCode, InstitutionCode);

impl Execution<'_, '_> {
    pub(super) fn close_out(
        &mut self,
        currency: AssetCode,
        by: InstitutionCode,
        defaulter: InstitutionCode,
    ) -> Result<(), Stop> {
        let (clearing, estate) = (self.clearing(currency)?, (currency, defaulter));
        let account_of = |code| clearing.account_of(code).ok_or(refused(Refusal::NoMember(code)));
        let (own, other) = (account_of(by)?, account_of(defaulter)?);
        check_form(by != defaulter)?;
        self.check_removed(defaulter)?;
        // A removed member would prefer this creditor to its others.
        if passes(self.check_removed(by))? {
            return Err(RefusalReason::InstitutionInactive(by).into());
        }
        self.standing(own)?.may_act()?;
        let (debt, claim) = self.position(estate, by)?;
        // A closed account can never be paid, which must not keep its debtor in the clearing.
        if debt > claim && self.standing(other)?.not_closed().is_ok() {
            self.pay((own, other), currency, debt.saturating_sub(claim.get()))?;
        }
        let mut paid = self.share_funds(estate, &clearing, other)?;
        let queued =
            self.clearing_member(currency, defaulter).and_then(|member| self.queued_from(estate, &member, 0))?;
        let claims = queued.iter().filter(|each| each.obligation.creditor == by).count();
        if paid.is_empty() && debt.is_zero() && claims <= 1 {
            return Err(refused(Refusal::NothingToCloseOut));
        }
        if (claims > 1 || !debt.is_zero()) && !paid.iter().any(|(account, _)| *account == own) {
            paid.push((own, Amount::ZERO));
        }
        self.set_off(estate, queued, &paid)?;
        self.concerned.push(other);
        // It leaves with its last obligation.
        passes(self.attempt(|execution| execution.leave_clearing(currency, defaulter)))?;
        Ok(())
    }

    /// What a member owes the defaulter, and what it is owed.
    fn position(&mut self, (currency, defaulter): Estate, member: InstitutionCode) -> Result<(Amount, Amount), Stop> {
        let debt = bilateral(&self.clearing_member(currency, member)?, defaulter).owed;
        Ok((debt, bilateral(&self.clearing_member(currency, defaulter)?, member).owed))
    }

    /// Pays the defaulter's available funds to its net creditors, and gives what each got. If one of them can't be paid now,
    /// none is, or it would lose its share to the others.
    fn share_funds(
        &mut self,
        estate @ (currency, _): Estate,
        clearing: &Clearing,
        from: AccountId,
    ) -> Result<Vec<(AccountId, Amount)>, Stop> {
        let mut claims = Vec::new();
        for account in clearing.members.iter().copied().filter(|account| *account != from) {
            let (debt, claim) = self.position(estate, account.institution)?;
            if self.standing(account)?.not_closed().is_ok() {
                claims.push((account, claim.saturating_sub(debt.get())));
            }
        }
        let all: u128 = claims.iter().map(|(_, claim)| u128::from(claim.get())).sum();
        let funds = all.min(self.holding(from, currency)?.state.available.get().into());
        let share = |(account, claim): (AccountId, Amount)| {
            let share = u64::try_from(funds.checked_mul(claim.get().into())?.checked_div(all)?).ok()?;
            (share > 0).then_some((account, Amount::new(share)))
        };
        let shares: Vec<_> = claims.into_iter().filter_map(share).collect();
        let is_paid =
            !shares.is_empty() && passes(self.attempt(|execution| execution.pay_many(from, currency, &shares)))?;
        Ok(if is_paid { shares } else { Vec::new() })
    }

    /// Replaces the obligations between the defaulter and some members by what it still owes each, after these payments.
    fn set_off(
        &mut self,
        estate @ (currency, defaulter): Estate,
        mut queued: Vec<Queued>,
        paid: &[(AccountId, Amount)],
    ) -> Result<(), Stop> {
        let mut member = self.clearing_member(currency, defaulter)?;
        let (number, mut count, mut sum) = (member.last_number.saturating_add(1), 0u32, Amount::ZERO);
        for (account, received) in paid {
            let creditor = account.institution;
            let debt = self.drop_debts(estate, creditor)?;
            let amount = bilateral(&member, creditor).owed.saturating_sub(debt.get()).saturating_sub(received.get());
            queued.retain(|each| each.obligation.creditor != creditor);
            change_bilateral(&mut member, creditor, |own| own.owed = amount);
            if !amount.is_zero() {
                (member.last_number, count, sum) =
                    (member.last_number.saturating_add(1), count.saturating_add(1), sum.saturating_add(amount.get()));
                let reference = "close-out".parse().unwrap_or_default();
                queued.push(Queued {
                    number: member.last_number,
                    obligation: Obligation { creditor, amount, priority: PRIORITY_NORMAL, reference },
                });
            }
        }
        if count > 0 {
            self.emit(EventKind::Settlement(Event::Queued { currency, debtor: defaulter, number, count, amount: sum }));
        }
        self.put_queue(estate, member, &queued)
    }

    /// Takes a member's obligations to the defaulter out of its queue, and gives their sum.
    fn drop_debts(&mut self, (currency, defaulter): Estate, debtor: InstitutionCode) -> Result<Amount, Stop> {
        let mut member = self.clearing_member(currency, debtor)?;
        let sum = bilateral(&member, defaulter).owed;
        if !sum.is_zero() {
            let mut queued = self.queued_from((currency, debtor), &member, 0)?;
            queued.retain(|each| each.obligation.creditor != defaulter);
            change_bilateral(&mut member, defaulter, |own| own.owed = Amount::ZERO);
            self.put_queue((currency, debtor), member, &queued)?;
        }
        Ok(sum)
    }

    fn put_queue(
        &mut self,
        (currency, debtor): (AssetCode, InstitutionCode),
        mut member: Member,
        queued: &[Queued],
    ) -> Result<(), Stop> {
        // No more than there were.
        member.queued = u32::try_from(queued.len()).unwrap_or(u32::MAX);
        self.put_pages((currency, debtor), &mut member, 0, queued)?;
        self.put_settlement(Key::Member(currency, debtor), Some(State::Member(member)))
    }
}

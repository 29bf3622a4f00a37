//! Distributions: announce, then pay the register page by page.
//!
//! - the holders up to each one are together paid their exact share, rounded down. So nobody is off by a whole minor unit, and
//!   the payments add up to the total;
//! - what a holder can't receive stays with the payer, and is reported;
//! - a payer that lacks the funds at the record date pays later, to the holders of that date.

use super::{Audit, Class, Expiry, Family, Nothing, Profile};
use crate::checks::{Rule, TransactionChange, Violation};
use crate::execution::expiry::{Reservation, is_over};
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop, attempted};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::asset::{AssetCode, AssetKind};
use syndic_types::codec::Version;
use syndic_types::families::distribution::{Event, Instruction, Key, Progress, Refusal, STEP_PAGES, State, Terms};
use syndic_types::families::policy::{Holder, PAGE_HOLDERS, Policy, Record, Redemption};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{EventKind, Invariant, RefusalReason};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// One instruction stops after the page on which so many holders could not be paid, since each is an event.
const UNPAID_MAX: usize = 128;

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = Auditor;
    type History = Nothing;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, payments_follow_units)];

    fn profile(instruction: &Instruction) -> Profile {
        let class = if matches!(instruction, Instruction::Announce { .. }) { Class::Ordinary } else { Class::Releases };
        Profile { class, long_entry: None }
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            Instruction::Announce { asset, terms } => {
                signers.issuer_of(*asset).and_then(|()| signers.account(terms.payer))
            }
            Instruction::Cancel { asset } => signers.issuer_of(*asset),
            Instruction::Pay { .. } => Ok(()),
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let (Instruction::Announce { asset, .. } | Instruction::Cancel { asset } | Instruction::Pay { asset, .. }) =
            *instruction;
        let after = match (instruction, execution.overlay.distribution(Key(asset))?.cloned()) {
            (Instruction::Announce { terms, .. }, None) => Some(execution.announce_distribution(asset, terms)?),
            (Instruction::Announce { .. }, Some(_)) => return Err(refused(Refusal::Exists)),
            (Instruction::Cancel { .. }, Some(State { progress: Some(_), .. })) => {
                return Err(refused(Refusal::InProgress));
            }
            (Instruction::Cancel { .. }, Some(state)) => {
                let payer = state.terms.payer;
                execution.release_to(payer, state.terms.currency, state.reserved)?;
                execution.set_record(asset, None)?;
                execution.tell(payer, Event::Cancelled { asset, payer });
                None
            }
            (Instruction::Pay { reference, .. }, Some(state)) if *reference == state.terms.reference => {
                execution.distribute(asset, state)?
            }
            (Instruction::Cancel { .. } | Instruction::Pay { .. }, _) => return Err(refused(Refusal::Unknown)),
        };
        Ok(execution
            .overlay
            .set(StateKey::Distribution(Key(asset)), after.map(|state| StateValue::Distribution(Box::new(state))))?)
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::Distribution(refusal))
}

/// What some units are paid together.
fn share(progress: &Progress, units: Amount) -> Option<Amount> {
    let share = u128::from(units.get()).checked_mul(progress.pays.into())?.checked_div(progress.per.max(1).into())?;
    u64::try_from(share).ok().map(Amount::new)
}

impl Execution<'_, '_> {
    fn tell(&mut self, payer: AccountId, event: Event) {
        self.concerned.push(payer);
        self.emit(EventKind::Distribution(event));
    }

    fn security(&mut self, asset: AssetCode) -> Result<Policy, Stop> {
        self.policy(asset)?.filter(|policy| policy.terms.is_security).ok_or(refused(Refusal::NoSecurity(asset)))
    }

    /// Sets the security's record date to a date of a distribution, or clears it. Gives the time.
    fn set_record(&mut self, asset: AssetCode, date: Option<(&Terms, u16)>) -> Result<Timestamp, Stop> {
        let policy = self.security(asset)?;
        let records = policy.records.saturating_add(1);
        let record = date.map(|(terms, number)| Record {
            number: records,
            time: terms.date(number).max(self.now),
            supply: None,
            redeems: terms.principal.is_some() && number == terms.count,
        });
        self.put_policy(asset, Policy { records, record, ..policy })?;
        Ok(record.map_or(self.now, |record| record.time))
    }

    /// What an account held at the record date, unless that was paid for at a redemption.
    fn recorded(&mut self, asset: AssetCode, account: AccountId, record: &Record) -> Result<Amount, Stop> {
        Ok(match self.holder(asset, account)? {
            Holder { is_redeemed: true, .. } => Amount::ZERO,
            Holder { recorded: Some((number, units)), .. } if number == record.number => units,
            _ => self.holding(account, asset)?.total()?,
        })
    }

    /// The rate of the present date, and what all holders are paid at it.
    fn rate(&mut self, asset: AssetCode, terms: &Terms) -> Result<(Progress, Amount), Stop> {
        let record = self.security(asset)?.record.ok_or(Unreadable)?;
        let (supply, decimals) = self.existing_asset(asset).map(|state| (state.supply, state.decimals))?;
        let units = record.supply.unwrap_or(supply).saturating_sub(self.recorded(asset, terms.payer, &record)?.get());
        let pays = terms.amount.plus(terms.principal.filter(|_| record.redeems).unwrap_or_default());
        let progress = Progress {
            pays: pays.ok_or(refused(Refusal::Malformed))?.get(),
            per: if terms.is_total { units.get() } else { 10u64.saturating_pow(decimals.into()) },
            page: 0,
            units: Amount::ZERO,
            paid: Amount::ZERO,
            unpaid: Amount::ZERO,
            holders: 0,
        };
        Ok((progress, share(&progress, units).ok_or(refused(Refusal::Malformed))?))
    }

    /// Makes the reservation what the present date needs.
    fn fund(&mut self, asset: AssetCode, state: &State) -> Result<(Progress, Amount), Stop> {
        let (&Terms { payer, currency, .. }, (progress, total)) = (&state.terms, self.rate(asset, &state.terms)?);
        match total.minus(state.reserved).filter(|more| !more.is_zero()) {
            Some(more) => self.reserve_for_payment(payer, currency, more)?,
            None => self.release_to(payer, currency, state.reserved.saturating_sub(total.get()))?,
        }
        Ok((progress, total))
    }

    fn announce_distribution(&mut self, asset: AssetCode, terms: &Terms) -> Result<State, Stop> {
        let redemption = self.security(asset)?.terms.redemption;
        let is_currency = self.existing_asset(terms.currency)?.kind == AssetKind::Currency;
        self.standing(terms.payer)?.not_closed()?.may_act()?;
        let pays = match terms.principal {
            Some(principal) => !principal.is_zero() && !terms.is_total && terms.amount.plus(principal).is_some(),
            None => !terms.amount.is_zero(),
        };
        if !is_currency || !pays || terms.count == 0 {
            return Err(refused(Refusal::Malformed));
        }
        let terms = Terms { first: terms.first.max(self.now), ..terms.clone() };
        if terms.first > self.now {
            self.check_deadline(terms.first)?;
        }
        let allows = |right: Redemption| {
            right.currency == terms.currency
                && Some(right.price) <= terms.principal
                && right.from <= terms.date(terms.count)
        };
        if terms.principal.is_some() && !redemption.is_some_and(allows) {
            return Err(refused(Refusal::NotRedeemable(asset)));
        }
        let due = self.set_record(asset, Some((&terms, 1)))?;
        self.tell(terms.payer, Event::Announced { asset, payer: terms.payer, record_date: due });
        let state = State {
            version: Version,
            terms,
            number: 1,
            due,
            reserved: Amount::ZERO,
            is_unfunded: false,
            progress: None,
        };
        Ok(State { reserved: self.fund(asset, &state)?.1, ..state })
    }

    /// Pays the next pages. Gives the distribution unless it has ended.
    fn distribute(&mut self, asset: AssetCode, mut state: State) -> Result<Option<State>, Stop> {
        if !self.is_last() {
            return Err(refused(Refusal::NotLast));
        }
        if !is_over(state.due, self.now) {
            return Err(refused(Refusal::NotDue(state.due)));
        }
        let (policy, &Terms { payer, currency, .. }) = (self.security(asset)?, &state.terms);
        let record = policy.record.ok_or(Unreadable)?;
        // A pause of the currency delays the payments, and is no fault of the payer or a holder.
        self.policy(currency)?.map_or(Ok(()), |policy| self.check_moving(currency, &policy))?;
        let mut progress = match state.progress {
            Some(progress) => progress,
            None => match self.attempt(|execution| execution.fund(asset, &state)) {
                Ok((progress, total)) => {
                    (state.reserved, state.is_unfunded) = (total, false);
                    self.put_policy(asset, Policy { is_redeemed: policy.is_redeemed || record.redeems, ..policy })?;
                    progress
                }
                Err(Stop::Refused(_)) if !state.is_unfunded => {
                    self.release_to(payer, currency, state.reserved)?;
                    self.tell(payer, Event::Unfunded { asset, payer, record_date: record.time });
                    return Ok(Some(State { reserved: Amount::ZERO, is_unfunded: true, ..state }));
                }
                Err(stop) => return Err(stop),
            },
        };
        self.standing(payer)?.may_receive()?;
        self.holding(payer, currency)?.may_receive()?;
        let pages = policy.registered.div_ceil(PAGE_HOLDERS as u32);
        let (end, events) = (pages.min(progress.page.saturating_add(STEP_PAGES)), self.events.len());
        while progress.page < end && self.events.len().saturating_sub(events) < UNPAID_MAX {
            let paid = self.pay_page(asset, (&state.terms, &record), &mut progress)?;
            state.reserved = state.reserved.saturating_sub(paid.get());
        }
        if progress.page < pages {
            return Ok(Some(State { due: self.now, progress: Some(progress), ..state }));
        }
        self.release_to(payer, currency, state.reserved)?;
        let Progress { paid: amount, unpaid, holders, .. } = progress;
        self.tell(payer, Event::Paid { asset, payer, record_date: record.time, currency, amount, unpaid, holders });
        let next = state.number.checked_add(1).filter(|next| *next <= state.terms.count);
        let due = self.set_record(asset, next.map(|number| (&state.terms, number)))?;
        Ok(next.map(|number| State { number, due, reserved: Amount::ZERO, progress: None, ..state }))
    }

    /// Pays one page, and gives what it took from the reservation.
    fn pay_page(
        &mut self,
        asset: AssetCode,
        (terms, record): (&Terms, &Record),
        progress: &mut Progress,
    ) -> Result<Amount, Stop> {
        let (&Terms { payer, currency, .. }, mut sum, mut payments) = (terms, Amount::ZERO, Vec::new());
        self.add_work(PAGE_HOLDERS);
        for account in self.register_page(asset, progress.page)? {
            let units = if account == payer { Amount::ZERO } else { self.recorded(asset, account, record)? };
            let before = share(progress, progress.units).unwrap_or_default();
            progress.units = progress.units.saturating_add(units.get());
            let amount = share(progress, progress.units).unwrap_or_default().saturating_sub(before.get());
            if !amount.is_zero() {
                if let Err(failure) = attempted(self.check_payee(account, currency))? {
                    progress.unpaid = progress.unpaid.saturating_add(amount.get());
                    self.tell(account, Event::Unpaid { asset, payer, account, currency, amount, failure });
                    continue;
                }
                sum = sum.saturating_add(amount.get());
                payments.push((account, amount));
            }
            if record.redeems {
                self.redeem(asset, account)?;
            }
        }
        if !sum.is_zero() {
            let source = self.holding(payer, currency)?;
            self.spend_reserved(source, sum)?;
        }
        for (account, amount) in payments {
            let target = self.holding(account, currency)?;
            self.credit_unchecked(target, amount)?;
            progress.holders = progress.holders.saturating_add(1);
        }
        (progress.page, progress.paid) = (progress.page.saturating_add(1), progress.paid.saturating_add(sum.get()));
        Ok(sum)
    }

    fn check_payee(&mut self, account: AccountId, currency: AssetCode) -> Result<(), Stop> {
        self.standing(account)?.not_closed()?.may_receive()?;
        let holding = self.holding(account, currency)?.may_receive()?;
        self.check_receiver(holding)
    }

    /// Burns a holder's available units. Reserved ones stay until they are released, and are worth nothing.
    fn redeem(&mut self, asset: AssetCode, account: AccountId) -> Result<(), Stop> {
        let holding = self.holding(account, asset)?;
        let units = holding.state.available;
        if !units.is_zero() {
            self.debit(holding, units)?;
            self.retire(asset, units)?;
        }
        let holder = self.holder(asset, account)?;
        self.put_holder(asset, account, Holder { is_redeemed: true, ..holder })
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[KeyPrefix::Distribution];

    fn reservation(key: &StateKey, value: &StateValue) -> Option<Reservation> {
        let (&StateKey::Distribution(Key(asset)), StateValue::Distribution(state)) = (key, value) else { return None };
        let pay = Instruction::Pay { asset, reference: state.terms.reference.clone() }.into();
        Some(Reservation {
            is_alone: true,
            ..Reservation::at(state.due, state.terms.payer, format!("distribution of {asset}"), pay)
        })
    }

    fn can_forget(_: &mut Overlay<'_>, _: StateKey, _: Timestamp) -> Result<bool, Unreadable> {
        Ok(false)
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }
}

/// What was paid and what could not be is exactly the share of the units so far, rounded down.
fn is_exact(value: Option<&StateValue>) -> bool {
    let Some(StateValue::Distribution(state)) = value else { return true };
    state.progress.is_none_or(|progress| {
        let due =
            u128::from(progress.units.get()).saturating_mul(progress.pays.into()).checked_div(progress.per.into());
        due.unwrap_or(0) == u128::from(progress.paid.get()).saturating_add(progress.unpaid.get().into())
    })
}

fn payments_follow_units(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| is_exact(touched.after))
}

#[derive(Default)]
pub(crate) struct Auditor;

impl Audit for Auditor {
    fn reserved(value: &StateValue, each: &mut impl FnMut(AccountId, AssetCode, Amount)) {
        if let StateValue::Distribution(state) = value {
            each(state.terms.payer, state.terms.currency, state.reserved);
        }
    }

    fn take(&mut self, key: &StateKey, value: &StateValue, found: &mut Vec<Violation>) {
        if let (StateKey::Distribution(Key(asset)), false) = (key, is_exact(Some(value))) {
            found.push(Violation::Family(format!("the distribution of {asset} has not paid its holders their shares")));
        }
    }

    fn finish(self) -> Vec<Violation> {
        Vec::new()
    }
}

#[cfg(test)]
mod tests;

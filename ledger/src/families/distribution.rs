//! Distributions: announce, then pay the register page by page.
//!
//! - the holders up to each one are together paid their exact share, rounded down. So nobody is off by a whole minor unit, and
//!   the payments add up to the total;
//! - what a holder can't receive is reported. From protocol 4 on it stays reserved as a claim (see `entitlement`);
//! - a payer that lacks the funds at the record date pays later, to the holders of that date.

mod history;
mod limits;
mod pages;

use super::{Audit, Class, Expiry, Family, HoldingKey, Profile};
use crate::checks::{Rule, TransactionChange, Violation};
use crate::execution::expiry::{Reservation, is_over};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::asset::{AssetCode, AssetKind};
use syndic_types::codec::Version;
use syndic_types::families::distribution::{Event, Instruction, Key, Progress, Refusal, STEP_PAGES, State, Terms};
use syndic_types::families::entitlement::{self, Limits, Principal};
use syndic_types::families::policy::{self, Holder, PAGE_HOLDERS, Policy, Record, Redemption};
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
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, payments_follow_units)];
    const USES_WORK_BUDGET: bool = true;

    fn profile(instruction: &Instruction) -> Profile {
        let ends = matches!(instruction, Instruction::Cancel { .. } | Instruction::Pay { .. });
        let class = if ends { Class::Releases } else { Class::Ordinary };
        Profile { class, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            Instruction::Announce { asset, terms } => {
                signers.issuer_of(*asset).and_then(|()| signers.account(terms.payer))
            }
            Instruction::Cancel { asset } => match limits::payer(signers, *asset)? {
                Some(payer) if signers.config.distributions_have_limits && signers.has_keys_of(payer)? => {
                    signers.account(payer)
                }
                None if signers.config.distributions_have_limits => {
                    signers.refuse(RefusalReason::Distribution(Refusal::Unknown))
                }
                _ => signers.issuer_of(*asset),
            },
            Instruction::Limit { asset, .. } => match limits::payer(signers, *asset)? {
                Some(payer) => signers.account(payer),
                None => signers.refuse(RefusalReason::Distribution(Refusal::Unknown)),
            },
            // A deferral is signed with the announcement before it.
            Instruction::Pay { .. } | Instruction::Defer { .. } => Ok(()),
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let (Instruction::Announce { asset, .. }
        | Instruction::Cancel { asset }
        | Instruction::Pay { asset, .. }
        | Instruction::Limit { asset, .. }
        | Instruction::Defer { asset, .. }) = *instruction;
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
            (&Instruction::Limit { per_date, last_date, .. }, Some(state)) => {
                execution.set_limits(asset, &state, Limits { version: Version, per_date, last_date })?;
                Some(state)
            }
            (Instruction::Defer { delay, .. }, Some(state)) => Some(execution.defer(asset, state, *delay)?),
            (
                Instruction::Cancel { .. }
                | Instruction::Pay { .. }
                | Instruction::Limit { .. }
                | Instruction::Defer { .. },
                _,
            ) => {
                return Err(refused(Refusal::Unknown));
            }
        };
        if after.is_none() {
            execution.forget_limits(asset)?;
        }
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

    /// Whether a date is paid for the units that each holder has now, rather than at the record date. After the record date of a
    /// redemption, units move only by claw-back or under a reservation, and take their principal with them.
    const fn pays_present_units(&self, record: &Record) -> bool {
        record.redeems && self.config.holders_keep_claims
    }

    /// The payer's units that earn no principal. Those that are pledged or frozen may go to somebody else.
    fn free_units(&mut self, asset: AssetCode, payer: AccountId) -> Result<Amount, Stop> {
        Ok(self.holding(payer, asset)?.may_pay().map_or(Amount::ZERO, |holding| holding.state.available))
    }

    /// Burns the payer's free units, and opens the principal of those that will have to wait.
    fn begin_redemption(&mut self, asset: AssetCode, payer: AccountId, currency: AssetCode) -> Result<(), Stop> {
        if !self.free_units(asset, payer)?.is_zero() {
            self.burn_available(asset, payer)?;
        }
        let principal = Principal { version: Version, payer, currency, reserved: Amount::ZERO, units: Amount::ZERO };
        self.put_entitlement(entitlement::Key::Principal(asset), Some(entitlement::State::Principal(principal)))
    }

    /// The rate of the present date, and what all holders are paid at it.
    fn rate(&mut self, asset: AssetCode, terms: &Terms) -> Result<(Progress, Amount), Stop> {
        let record = self.security(asset)?.record.ok_or(Unreadable)?;
        let (supply, decimals) = self.existing_asset(asset).map(|state| (state.supply, state.decimals))?;
        let units = match self.pays_present_units(&record) {
            true => supply.saturating_sub(self.free_units(asset, terms.payer)?.get()),
            false => record.supply.unwrap_or(supply).saturating_sub(self.recorded(asset, terms.payer, &record)?.get()),
        };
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
        self.check_limit(asset, state, total)?;
        match total.minus(state.reserved).filter(|more| !more.is_zero()) {
            Some(more) => self.reserve_for_payment(payer, currency, more)?,
            None => self.release_to(payer, currency, state.reserved.saturating_sub(total.get()))?,
        }
        Ok((progress, total))
    }

    fn announce_distribution(&mut self, asset: AssetCode, terms: &Terms) -> Result<State, Stop> {
        let redemption = self.security(asset)?.terms.redemption;
        if self.principal(asset)?.is_some() {
            return Err(RefusalReason::Policy(policy::Refusal::Redeemed(asset)).into());
        }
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
                    if self.pays_present_units(&record) {
                        self.begin_redemption(asset, payer, currency)?;
                    }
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
            let taken = self.pay_page(asset, (&state.terms, &record), &mut progress)?;
            state.reserved = state.reserved.saturating_sub(taken.get());
        }
        if progress.page < pages {
            return Ok(Some(State { due: self.now, progress: Some(progress), ..state }));
        }
        self.release_to(payer, currency, state.reserved)?;
        if let Some(principal) = self.principal(asset)? {
            // Units may have been abandoned since their page.
            let units = principal.units.min(self.existing_asset(asset)?.supply);
            self.put_principal(asset, Principal { units, ..principal })?;
        }
        let Progress { paid: amount, unpaid, holders, .. } = progress;
        self.tell(payer, Event::Paid { asset, payer, record_date: record.time, currency, amount, unpaid, holders });
        let next = state.number.checked_add(1).filter(|next| *next <= state.terms.count);
        let due = self.set_record(asset, next.map(|number| (&state.terms, number)))?.saturating_add(self.delay(asset)?);
        Ok(next.map(|number| State { number, due, reserved: Amount::ZERO, progress: None, ..state }))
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

    fn end_reservation(execution: &mut Execution<'_, '_>, key: StateKey, _: HoldingKey) -> Result<(), Stop> {
        let StateKey::Distribution(own) = key else { return Ok(()) };
        let state = execution.overlay.distribution(own)?.cloned().ok_or(Unreadable)?;
        if state.progress.is_some() {
            return Err(refused(Refusal::InProgress));
        }
        execution.release_to(state.terms.payer, state.terms.currency, state.reserved)?;
        let state = State { reserved: Amount::ZERO, ..state };
        Ok(execution.overlay.set(key, Some(StateValue::Distribution(Box::new(state))))?)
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

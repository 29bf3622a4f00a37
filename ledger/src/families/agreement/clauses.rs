//! Deciding clauses.
//!
//! - each condition has a time from which it holds. A clause is performed if that is before its deadline, however late the
//!   instruction comes that finds it;
//! - the payments of a branch are made together or not at all;
//! - a clause always ends: if its payments stay blocked, its funds go back. A pause only delays them, for up to the retention.

use super::{Open, check_role, expected, refused};
use crate::execution::expiry::{self, Expires, is_over};
use crate::execution::{Execution, Stop, attempted, listed};
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::DAY;
use syndic_types::codec::{List, Version};
use syndic_types::families::agreement::{
    Change, Clause, Condition, Event, Expected, Key, Outcome, Payment, Progress, Refusal, State, sha256,
};
use syndic_types::families::approval::Status;
use syndic_types::families::attestation;
use syndic_types::families::payment::Failure;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{EventKind, RefusalReason};
use syndic_types::state::{EndingKey, StateKey};

/// A blocked clause is tried again after half the time for which it has waited, but not sooner than this, in milliseconds.
const RETRY_MIN: u64 = 10_000;
/// For so long after the deadline the payments of `otherwise` are tried, so that a moment's freeze does not undo them.
const GRACE: u64 = 3 * DAY;
const BASIS_POINTS: u16 = 10_000;

/// Whether several accounts pay, so that each payment is the price of another.
fn is_exchange(payments: &[Payment]) -> bool {
    payments.iter().any(|payment| payments.first().is_some_and(|first| first.from != payment.from))
}

/// A share of each payment of a clause, rounded down, without those that come to nothing.
fn shares(clause: &Clause, basis_points: u16) -> Vec<Payment> {
    let share = |payment: &Payment| {
        let share =
            u128::from(payment.amount.get()).saturating_mul(basis_points.into()).div_euclid(BASIS_POINTS.into());
        u64::try_from(share)
            .ok()
            .filter(|share| *share > 0)
            .map(|share| Payment { amount: Amount::new(share), ..*payment })
    };
    clause.then.iter().filter_map(share).collect()
}

/// Whether a share of a payment is at least one unit, and loses at most one basis point of the payment to rounding.
fn divides(payment: &Payment, basis_points: u16) -> bool {
    let (amount, whole) = (u128::from(payment.amount.get()), u128::from(BASIS_POINTS));
    let share = amount.saturating_mul(basis_points.into());
    share == 0 || share >= whole && share.rem_euclid(whole) <= amount
}

impl Execution<'_, '_> {
    /// Counts a payment for the agreement that waits for it, if one does.
    pub(crate) fn count_expected(&mut self, key: Key, amount: Amount) -> Result<(), Stop> {
        let Some(&State::Expected(Expected { left, met: None, .. })) = self.overlay.agreement(key)? else {
            return Ok(());
        };
        let left = left.saturating_sub(amount.get());
        let counted = Expected { version: Version, left, met: left.is_zero().then_some(self.now) };
        self.put_agreement_entry(key, Some(State::Expected(counted)))
    }

    /// Makes some payments from what a clause reserves, and releases the rest.
    fn perform(&mut self, clause: &Clause, payments: &[Payment]) -> Result<(), Stop> {
        let mut reserved = clause.reserved();
        self.add_work(payments.len());
        for &Payment { from, to, asset, amount } in payments {
            if is_exchange(payments) {
                self.check_valid_at(asset, self.now)?;
            }
            self.pay_reserved((from, to), asset, amount)?;
            reserved.entry((from, asset)).and_modify(|left| *left = left.saturating_sub(amount.get()));
        }
        reserved.into_iter().try_for_each(|((owner, asset), left)| self.release_to(owner, asset, left))
    }
}

impl Open<'_, '_, '_> {
    pub(super) fn numbers(&self) -> impl Iterator<Item = u8> + use<> {
        (1..).take(self.state.clauses.len())
    }

    fn clause(&self, number: u8) -> Option<(&Clause, &Progress)> {
        let place = usize::from(number).checked_sub(1)?;
        self.state.terms.clauses.get(place).zip(self.state.clauses.get(place))
    }

    fn open_clause(&self, number: u8) -> Option<(Clause, Progress)> {
        self.clause(number)
            .filter(|(_, progress)| progress.outcome.is_open())
            .map(|(clause, progress)| (clause.clone(), progress.clone()))
    }

    /// A clause that is open and before its deadline.
    pub(super) fn live_clause(&self, number: u8) -> Result<(Clause, Progress), Stop> {
        self.open_clause(number)
            .filter(|(clause, _)| !is_over(clause.deadline, self.execution.now))
            .ok_or(refused(Refusal::ClauseClosed(number)))
    }

    pub(super) fn activate(&mut self) -> Result<(), Stop> {
        let mut awaited = BTreeMap::new();
        for clause in &self.state.terms.clauses {
            for ((payer, asset), amount) in clause.reserved() {
                self.execution.reserve_for_payment(payer, asset, amount)?;
            }
            for payment in clause.payments() {
                self.execution.check_future_payee(payment.to, payment.asset)?;
            }
            for payments in [&clause.then, &clause.otherwise].into_iter().filter(|payments| is_exchange(payments)) {
                payments
                    .iter()
                    .try_for_each(|payment| self.execution.check_usable(payment.to, payment.asset, payment.amount))?;
            }
            for condition in clause.conditions() {
                let (Some(key), Condition::Paid { payment, .. }) = (expected(condition), condition) else { continue };
                if self.execution.overlay.agreement(key)?.is_some()
                    || *awaited.entry(key).or_insert(payment.amount) != payment.amount
                {
                    return Err(refused(Refusal::PaymentExpected));
                }
            }
        }
        for (key, left) in awaited {
            self.execution
                .put_agreement_entry(key, Some(State::Expected(Expected { version: Version, left, met: None })))?;
        }
        self.execution.bind_parties(self.id, &self.state.terms.parties)?;
        self.state.status = Status::Active;
        self.report(Change::Activated, None, None);
        Ok(())
    }

    /// From when a condition holds, as far as is known now.
    fn holds_from(&mut self, condition: &Condition, progress: &Progress) -> Result<Option<Timestamp>, Stop> {
        Ok(match condition {
            Condition::After { time } => Some(*time),
            Condition::Preimage { sha256: hash } => {
                self.state.preimages.iter().find(|(preimage, _)| sha256(preimage) == *hash).map(|(_, time)| *time)
            }
            Condition::Approved { by, at_least } => {
                let mut times =
                    progress.approvals.iter().filter(|(account, _)| by.contains(account)).map(|(_, time)| *time);
                times.nth(usize::from(*at_least).saturating_sub(1))
            }
            Condition::Attested { institution, topic, min, max } => {
                let found = self.execution.overlay.attestation(attestation::Key::of(*institution, topic))?;
                let counts = |found: &&attestation::State| {
                    (*min..=*max).contains(&found.value) && found.published >= self.state.created
                };
                found.filter(counts).map(|found| found.published)
            }
            Condition::Paid { .. } => {
                match expected(condition).map(|key| self.execution.overlay.agreement(key)).transpose()?.flatten() {
                    Some(State::Expected(payment)) => payment.met,
                    _ => None,
                }
            }
            Condition::Performed { clause } => self
                .clause(*clause)
                .and_then(|(_, earlier)| earlier.met.filter(|_| earlier.outcome == Outcome::Performed)),
        })
    }

    /// From when one alternative holds, if that is before the deadline.
    fn met_from(&mut self, clause: &Clause, progress: &Progress) -> Result<Option<Timestamp>, Stop> {
        let mut times = Vec::from_iter(progress.met);
        for conditions in &clause.when {
            let mut latest = Some(self.state.signed);
            for condition in conditions {
                latest = latest.zip(self.holds_from(condition, progress)?).map(|(one, other)| one.max(other));
            }
            times.extend(latest);
        }
        Ok(times.into_iter().min().filter(|time| *time < clause.deadline))
    }

    fn decide(
        &mut self,
        (number, clause): (u8, &Clause),
        decision: Outcome,
        met: Option<Timestamp>,
        failure: Option<Failure>,
    ) {
        self.change_progress(number, |progress| (progress.outcome, progress.met) = (decision, met));
        // A consent that was given before a payment was earned must not undo it.
        if decision == Outcome::Blocked && self.execution.config.cancellation_can_be_withdrawn {
            self.state.cancelled_by = List::new();
        }
        let payments = clause.payments().flat_map(|payment| [payment.from, payment.to]);
        let accounts: BTreeSet<AccountId> = payments.chain(self.state.terms.parties.iter().copied()).collect();
        self.execution.concerned.extend(&accounts);
        let event =
            Event::Decided { agreement: self.id, accounts: listed(accounts), clause: number, decision, failure };
        self.execution.emit(EventKind::Agreement(event));
    }

    /// Decides every clause that is due, in order, and notes when the next one is.
    pub(super) fn advance(&mut self) -> Result<(), Stop> {
        if self.state.status != Status::Active {
            return Ok(());
        }
        let (now, mut next) = (self.execution.now, Vec::new());
        for number in self.numbers() {
            let Some((clause, progress)) = self.open_clause(number) else { continue };
            let (met, is_late) = (self.met_from(&clause, &progress)?, is_over(clause.deadline, now));
            let award = if progress.outcome == Outcome::Blocked { self.award(number)? } else { None };
            let divided = award.map(|basis_points| shares(&clause, basis_points));
            let (payments, outcome) = match (met, &divided) {
                (_, Some(shares)) => (shares.as_slice(), Outcome::Divided),
                (Some(time), _) if is_over(time, now) => (&*clause.then, Outcome::Performed),
                (None, _) if is_late => (&*clause.otherwise, Outcome::Lapsed),
                _ => {
                    next.push(met.unwrap_or(clause.deadline));
                    continue;
                }
            };
            let last_chance = clause.deadline.saturating_add(self.patience(payments, met.is_some())?);
            match attempted(self.execution.attempt(|execution| execution.perform(&clause, payments)))? {
                Ok(()) => self.decide((number, &clause), outcome, met, None),
                Err(failure) if is_over(last_chance, now) => {
                    self.execution.perform(&clause, &[])?;
                    self.decide((number, &clause), Outcome::Returned, met, Some(failure));
                }
                Err(failure) => {
                    if progress.outcome == Outcome::Open {
                        self.decide((number, &clause), Outcome::Blocked, met, Some(failure));
                    }
                    let pause = now.since(met.unwrap_or(clause.deadline)).div_euclid(2).max(RETRY_MIN);
                    next.push(now.saturating_add(pause).min(last_chance));
                }
            }
        }
        match next.into_iter().min() {
            Some(due) => self.state.due = due,
            None => self.end(Status::Completed, Change::Completed)?,
        }
        Ok(())
    }

    /// For how long after their deadline blocked payments are tried, in milliseconds.
    fn patience(&mut self, payments: &[Payment], is_met: bool) -> Result<u64, Stop> {
        let usual = if is_met { 0 } else { GRACE };
        Ok(if self.waits_for_pause(payments)? { usual.max(self.execution.parameters.order_retention) } else { usual })
    }

    fn waits_for_pause(&mut self, payments: &[Payment]) -> Result<bool, Stop> {
        for payment in payments {
            if self.execution.config.pauses_only_delay && self.execution.is_paused(payment.asset)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    pub(super) fn divide(&mut self, number: u8, by: AccountId, basis_points: u16) -> Result<(), Stop> {
        let (clause, progress) = self.live_clause(number)?;
        check_role(clause.arbiter == Some(by), by)?;
        if basis_points > BASIS_POINTS {
            let (min, max) = (Amount::new(basis_points.into()), Amount::new(BASIS_POINTS.into()));
            return Err(RefusalReason::AmountBounds { min, max }.into());
        }
        self.execution.standing(by)?.not_closed()?.may_act()?;
        // A pause only delays a payment or an earlier division, so it gives the arbiter no second decision.
        if progress.outcome == Outcome::Blocked && self.execution.config.pauses_only_delay {
            self.advance()?;
            self.live_clause(number)?;
            if self.waits_for_pause(&clause.then)? {
                return Err(refused(Refusal::ClauseClosed(number)));
            }
        }
        // A clause whose condition holds is the payees', unless it is blocked.
        if progress.outcome == Outcome::Open
            && self.met_from(&clause, &progress)?.is_some_and(|time| is_over(time, self.execution.now))
        {
            return Err(refused(Refusal::ClauseClosed(number)));
        }
        let is_uneven = is_exchange(&clause.then) && !clause.then.iter().all(|payment| divides(payment, basis_points));
        if is_uneven && self.execution.config.exchanges_deliver {
            return Err(refused(Refusal::UnevenDivision));
        }
        let payments = shares(&clause, basis_points);
        if !self.waits_for_pause(&payments)? {
            self.execution.perform(&clause, &payments)?;
            self.decide((number, &clause), Outcome::Divided, progress.met, None);
            return Ok(());
        }
        let met = progress.met.or(Some(self.execution.now));
        self.decide((number, &clause), Outcome::Blocked, met, Some(Failure::NotAllowed));
        self.execution.put_agreement_entry(Key::Award(self.id, number), Some(State::Award(basis_points)))
    }

    /// The basis points of a division that a pause has delayed.
    fn award(&mut self, number: u8) -> Result<Option<u16>, Stop> {
        let stored = self.execution.overlay.agreement(Key::Award(self.id, number))?;
        Ok(if let Some(State::Award(basis_points)) = stored { Some(*basis_points) } else { None })
    }

    /// Ends the agreement for the only account that it would still pay.
    pub(super) fn refund(&mut self, by: AccountId) -> Result<(), Stop> {
        let open: Vec<_> = self.numbers().filter_map(|number| self.open_clause(number)).collect();
        let payees: BTreeSet<_> =
            open.iter().flat_map(|(clause, _)| clause.payments()).map(|payment| payment.to).collect();
        if payees != BTreeSet::from([by]) {
            return Err(refused(Refusal::NotOnlyPayee(by)));
        }
        self.execution.standing(by)?.not_closed()?.may_act()?;
        self.report(Change::CancelRequested, Some(by), None);
        self.return_all()
    }

    /// Gives back all funds of the clauses that reserve some of a holding.
    pub(super) fn return_reserving(&mut self, holding: (AccountId, AssetCode)) -> Result<(), Stop> {
        for number in self.numbers() {
            let found = self.open_clause(number).filter(|(clause, _)| clause.reserved().contains_key(&holding));
            let Some((clause, progress)) = found else { continue };
            self.execution.perform(&clause, &[])?;
            self.decide((number, &clause), Outcome::Returned, progress.met, Some(Failure::NotAllowed));
        }
        match self.state.clauses.iter().any(|progress| progress.outcome.is_open()) {
            true => Ok(()),
            false => self.end(Status::Completed, Change::Completed),
        }
    }

    /// Ends the agreement early.
    pub(super) fn return_all(&mut self) -> Result<(), Stop> {
        for number in self.numbers() {
            let Some((clause, progress)) = self.open_clause(number) else { continue };
            self.execution.perform(&clause, &[])?;
            self.decide((number, &clause), Outcome::Returned, progress.met, None);
        }
        self.end(Status::Cancelled, Change::Cancelled)
    }

    fn end(&mut self, status: Status, change: Change) -> Result<(), Stop> {
        for key in self.state.terms.clauses.iter().flat_map(Clause::conditions).filter_map(expected) {
            self.execution.put_agreement_entry(key, None)?;
        }
        for (number, _) in (1..).zip(&self.state.terms.clauses).filter(|(_, clause)| clause.arbiter.is_some()) {
            self.execution.overlay.remove(StateKey::Agreement(Key::Award(self.id, number)))?;
        }
        self.execution.free_parties(self.id)?;
        self.state.status = status;
        self.report(change, None, None);
        let Execution { overlay, now, .. } = self.execution;
        // Garbage collection has passed it by while it was active.
        if is_over(self.state.forgotten_at(overlay)?, *now) {
            expiry::forget(overlay, &self.state, *now, EndingKey::Entry(StateKey::Agreement(Key::Agreement(self.id))))?;
        }
        Ok(())
    }
}

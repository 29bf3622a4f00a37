//! Deciding clauses.
//!
//! - each condition has a time from which it holds. A clause is performed if that is before its deadline, however late the
//!   instruction comes that finds it;
//! - the payments of a branch are made together or not at all;
//! - a clause always ends: if its payments stay blocked, its funds go back.

use super::{Open, check_role, expected, refused};
use crate::execution::expiry::{self, Expires, is_over};
use crate::execution::{Execution, Stop, attempted, listed};
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::account::AccountId;
use syndic_types::calendar::DAY;
use syndic_types::codec::Version;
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

impl Execution<'_, '_> {
    /// Counts a transfer for the agreement that waits for it, if one does.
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
            let (payments, outcome) = match met {
                Some(time) if is_over(time, now) => (&clause.then, Outcome::Performed),
                None if is_late => (&clause.otherwise, Outcome::Lapsed),
                _ => {
                    next.push(met.unwrap_or(clause.deadline));
                    continue;
                }
            };
            let last_chance = clause.deadline.saturating_add(if met.is_some() { 0 } else { GRACE });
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

    pub(super) fn divide(&mut self, number: u8, by: AccountId, basis_points: u16) -> Result<(), Stop> {
        let (clause, progress) = self.live_clause(number)?;
        check_role(clause.arbiter == Some(by), by)?;
        if basis_points > BASIS_POINTS {
            let (min, max) = (Amount::new(basis_points.into()), Amount::new(BASIS_POINTS.into()));
            return Err(RefusalReason::AmountBounds { min, max }.into());
        }
        self.execution.standing(by)?.not_closed()?.may_act()?;
        // A clause whose condition holds is the payees', unless it is blocked.
        if progress.outcome == Outcome::Open
            && self.met_from(&clause, &progress)?.is_some_and(|time| is_over(time, self.execution.now))
        {
            return Err(refused(Refusal::ClauseClosed(number)));
        }
        let share = |payment: &Payment| {
            let share =
                u128::from(payment.amount.get()).saturating_mul(basis_points.into()).div_euclid(BASIS_POINTS.into());
            u64::try_from(share)
                .ok()
                .filter(|share| *share > 0)
                .map(|share| Payment { amount: Amount::new(share), ..*payment })
        };
        self.execution.perform(&clause, &clause.then.iter().filter_map(share).collect::<Vec<_>>())?;
        self.decide((number, &clause), Outcome::Divided, progress.met, None);
        Ok(())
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

//! Standing orders: create, run on each date, cancel.
//!
//! - each date is run once and in order, never early; dates that passed while the chain stood still are made up for;
//! - a payment that fails leaves an event and is not tried again, so it can't debit the payer by surprise later;
//! - an order ends with its last date, or when one of its accounts is closed;
//! - from protocol 4 on, an order may have explicit dates, and one that has paid is remembered after its end.

mod history;

use super::{Class, Expiry, Family, HoldingKey, Nothing, Profile};
use crate::checks::{Rule, TransactionChange};
use crate::execution::authority::forget_consent;
use crate::execution::expiry::{self, Reservation, is_over};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop, attempted};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::calendar::{DAY, UTC_OFFSET_MAX};
use syndic_types::codec::Version;
use syndic_types::families::payment::Failure;
use syndic_types::families::payment_order::{self, Dated, Dates, Ended, dates_digest, due};
use syndic_types::families::standing_order::{
    Action, Change, Event, Instruction, Refusal, StandingOrderId, State, Terms,
};
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::{EventKind, Invariant, RefusalReason};
use syndic_types::state::{EndingKey, KeyPrefix, StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = Nothing;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, dates_only_advance)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: &Instruction) -> Profile {
        let class = if instruction.action == Action::Cancel { Class::Releases } else { Class::Ordinary };
        Profile { class, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction.action {
            Action::Create(_) | Action::Cancel | Action::Resume => signers.account(instruction.order.payer),
            Action::Run(..) => Ok(()),
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let id = &instruction.order;
        if let Action::Create(terms) = &instruction.action {
            return create(execution, id, terms, Dates::new());
        }
        execution.concerned.push(id.payer);
        match (&instruction.action, stored(execution.overlay, id)?) {
            (Action::Cancel, Some(order)) => {
                let last = order.order.next.saturating_sub(1);
                end(execution, order, last)
            }
            (Action::Resume, Some(order)) => {
                execution.standing(id.payer)?.not_closed()?.may_act()?;
                execution.confirm_consent(id.payer, StateKey::StandingOrder(id.key()))?;
                put(execution, order)
            }
            (Action::Run(number, terms), Some(order)) if *terms == order.order.terms => run(execution, order, *number),
            _ => Err(refused(Refusal::Unknown)),
        }
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::StandingOrder(refusal))
}

/// A standing order of either kind with its explicit dates, which a periodic one lacks; none for any other value.
pub fn standing_order_of(value: &StateValue) -> Option<(&State, &[Timestamp])> {
    match value {
        StateValue::StandingOrder(state) => Some((&**state, &[][..])),
        StateValue::PaymentOrder(state) => match &**state {
            payment_order::State::Dated(dated) => Some((&dated.order, &*dated.dates)),
            _ => None,
        },
        _ => None,
    }
}

/// A standing order of either kind. A periodic one has no dates.
fn stored(overlay: &mut Overlay<'_>, id: &StandingOrderId) -> Result<Option<Dated>, Unreadable> {
    let Some(value) = overlay.get(StateKey::StandingOrder(id.key()))? else { return Ok(None) };
    let (order, dates) = standing_order_of(value).ok_or(Unreadable)?;
    Ok(Some(Dated { order: order.clone(), dates: Dates::try_from(dates.to_vec()).map_err(|_| Unreadable)? }))
}

fn put(execution: &mut Execution<'_, '_>, order: Dated) -> Result<(), Stop> {
    let key = StateKey::StandingOrder(order.order.id.key());
    let value = if order.dates.is_empty() {
        StateValue::StandingOrder(Box::new(order.order))
    } else {
        StateValue::PaymentOrder(Box::new(payment_order::State::Dated(order)))
    };
    Ok(execution.overlay.set(key, Some(value))?)
}

/// The record of a standing order that ended after paying, whether or not its retention is over.
pub(super) fn ended(overlay: &mut Overlay<'_>, key: payment_order::Key) -> Result<Option<Ended>, Unreadable> {
    let Some(value) = overlay.get(StateKey::PaymentOrder(key))? else { return Ok(None) };
    let StateValue::PaymentOrder(state) = value else { return Err(Unreadable) };
    if let payment_order::State::Ended(ended) = &**state { Ok(Some(ended.clone())) } else { Err(Unreadable) }
}

fn report(execution: &mut Execution<'_, '_>, id: &StandingOrderId, change: Change) {
    execution.emit(EventKind::StandingOrder(Event { order: id.clone(), change }));
}

/// Sets up a standing order, which is periodic if it has no dates.
pub(super) fn create(
    execution: &mut Execution<'_, '_>,
    id: &StandingOrderId,
    terms: &Terms,
    dates: Dates,
) -> Result<(), Stop> {
    execution.concerned.push(id.payer);
    if stored(execution.overlay, id)?.is_some() {
        return Err(refused(Refusal::Exists));
    }
    // Before the other checks, so that a repeat learns that it was paid, whatever has changed since.
    if let Some(earlier) = ended(execution.overlay, id.key().into())?
        && !is_over(earlier.until, execution.now)
        && terms.first <= earlier.last_date
    {
        let refusal = if earlier.terms == *terms && earlier.dates == dates_digest(&dates) {
            payment_order::Refusal::Repeated(earlier.last_date)
        } else {
            payment_order::Refusal::Conflict(earlier.last_date)
        };
        return Err(RefusalReason::PaymentOrder(refusal).into());
    }
    execution.parties((id.payer, terms.payee), terms.asset, terms.amount)?;
    let is_valid = !id.reference.as_str().is_empty()
        && terms.count != Some(0)
        && execution.now.since(terms.first) < DAY
        && terms.utc_offset.unsigned_abs() <= UTC_OFFSET_MAX.unsigned_abs();
    if !is_valid {
        return Err(refused(Refusal::Malformed));
    }
    execution.confirm_consent(id.payer, StateKey::StandingOrder(id.key()))?;
    report(execution, id, Change::Created);
    let order = State { version: Version, id: id.clone(), terms: terms.clone(), next: 1, failed: 0 };
    put(execution, Dated { order, dates })
}

fn run(execution: &mut Execution<'_, '_>, mut dated: Dated, number: u32) -> Result<(), Stop> {
    let state = &mut dated.order;
    let Terms { payee, asset, amount, count, .. } = state.terms;
    let date = due(&state.terms, &dated.dates, state.next);
    if number != state.next || execution.now < date {
        return Err(refused(Refusal::NotDue(state.next, date)));
    }
    let consent = execution.check_not_suspended(state.id.payer, StateKey::StandingOrder(state.id.key()));
    let failure = attempted(consent.and_then(|()| execution.pay((state.id.payer, payee), asset, amount)))?.err();
    report(execution, &state.id, failure.map_or(Change::Paid(number), |failure| Change::Failed(number, failure)));
    state.next = number.saturating_add(1);
    state.failed = state.failed.saturating_add(u32::from(failure.is_some()));
    if count == Some(number) || matches!(failure, Some(Failure::Closed(_))) {
        return end(execution, dated, number.saturating_sub(u32::from(failure.is_some())));
    }
    put(execution, dated)
}

/// Deletes a standing order that made no payment with a number above `last`, and remembers it if it made any.
fn end(execution: &mut Execution<'_, '_>, Dated { order, dates }: Dated, last: u32) -> Result<(), Stop> {
    let key = order.id.key();
    report(execution, &order.id, Change::Ended);
    forget_consent(execution.overlay, order.id.payer, StateKey::StandingOrder(key))?;
    execution.overlay.set(StateKey::StandingOrder(key), None)?;
    let has_paid = order.next.saturating_sub(1) > order.failed;
    if !has_paid || !execution.config.ended_standing_orders_are_kept {
        return Ok(());
    }
    let until = execution.now.saturating_add(execution.parameters.order_retention);
    let (key, last_date) = (StateKey::PaymentOrder(key.into()), due(&order.terms, &dates, last));
    let ended = Ended { version: Version, terms: order.terms, dates: dates_digest(&dates), last_date, until };
    execution.overlay.set(key, Some(StateValue::PaymentOrder(Box::new(payment_order::State::Ended(ended)))))?;
    Ok(expiry::note(execution.overlay, until, EndingKey::Entry(key))?)
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[KeyPrefix::StandingOrder];

    fn reservation(_: &StateKey, value: &StateValue) -> Option<Reservation> {
        let (state, dates) = standing_order_of(value)?;
        let run = Instruction { order: state.id.clone(), action: Action::Run(state.next, state.terms.clone()) };
        let name = format!("standing order {:?}", state.id.reference);
        Some(Reservation::at(due(&state.terms, dates, state.next), state.id.payer, name, run.into()))
    }

    fn can_forget(_: &mut Overlay<'_>, _: StateKey, _: Timestamp) -> Result<bool, Unreadable> {
        Ok(false)
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(_: &mut Execution<'_, '_>, _: StateKey, _: HoldingKey) -> Result<(), Stop> {
        Ok(())
    }
}

/// No date is run before the first, beyond the count, or more often than once a day on average.
fn dates_only_advance(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| {
        let Some(StateValue::StandingOrder(state)) = touched.after else { return true };
        let Some(later_dates) = u64::from(state.next).checked_sub(2) else { return true };
        state.terms.first.saturating_add(later_dates.saturating_mul(DAY)) <= change.now
            && state.terms.count.is_none_or(|count| state.next <= count)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{Script, account, amount, asset, at, check_recorded, time};
    use syndic_types::calendar::Period;

    /// A pays B 40 CZK on three month ends from 31 January 2027: `schedule`, `run 1`, `unschedule`.
    const SCRIPT: Script = Script {
        protocol: 3,
        verbs: |words| {
            let terms = Terms {
                payee: account("B"),
                asset: asset("CZK"),
                amount: amount(if words.contains(&"more") { "41" } else { "40" }),
                first: time("2027-01-31T00:00"),
                period: Period::Month,
                utc_offset: 0,
                count: Some(3),
                remittance: "rent".parse().unwrap(),
            };
            let action = match *words {
                ["schedule"] => Action::Create(terms),
                ["unschedule"] => Action::Cancel,
                ["run", number, ..] => Action::Run(number.parse().unwrap(), terms),
                _ => return None,
            };
            let order = StandingOrderId { payer: account("A"), reference: "flat".parse().unwrap() };
            Some(Instruction { order, action }.into())
        },
    };

    #[test]
    fn it_runs_once_on_each_month_end_and_a_failed_payment_is_not_repeated() {
        let [january, before, february, early, march] =
            ["01-31T00:00", "02-27T23:59", "02-28T00:00", "03-28T00:00", "03-31T00:00"]
                .map(|day| at(&format!("2027-{day}")));
        SCRIPT.check(
            &format!(
                "schedule | run 1 | {january} by C run 1 | run 1 | {before} run 2 | {february} run 2 more | run 2 | {early} run 3 \
                 | {march} run 3 | show A CZK | mint 50 CZK A | run 3"
            ),
            "applied | refused 0 standing_order_not_due | applied | refused 0 standing_order_not_due \
             | refused 0 standing_order_not_due | refused 0 no_standing_order | applied | refused 0 standing_order_not_due \
             | applied | 20 | applied | refused 0 no_standing_order",
        );
    }

    #[test]
    fn only_the_payer_creates_and_cancels_and_a_closed_payee_ends_it() {
        let january = at("2027-01-31T00:00");
        SCRIPT.check(
            &format!("by B schedule | schedule | schedule | by B unschedule | unschedule | {january} run 1"),
            "refused 0 unauthorised | applied | refused 0 standing_order_exists | refused 0 unauthorised | applied \
             | refused 0 no_standing_order",
        );
        SCRIPT.check(
            &format!("schedule | pay B C 100 CZK; close B | {january} run 1 | unschedule"),
            "applied | applied | applied | refused 0 no_standing_order",
        );
        SCRIPT.check(&format!("{} schedule", at("2027-02-01T00:00")), "refused 0 standing_order_malformed");
        Script { protocol: 2, ..SCRIPT }.check("schedule", "refused 0 protocol_not_active");
    }

    #[test]
    fn the_effects_are_the_recorded_ones() {
        let page = include_str!("../../../docs/reference/ledger/effect-digests.md");
        let program = format!("schedule | {} run 1; run 2; run 3", at("2027-04-01T00:00"));
        check_recorded(SCRIPT, page, &[("standing order", &program)]);
    }
}

//! Standing orders: create, run on each date, cancel.
//!
//! - each date is run once and in order, never early; dates that passed while the chain stood still are made up for;
//! - a payment that fails leaves an event and is not tried again, so it can't debit the payer by surprise later;
//! - an order ends with its last date, or when one of its accounts is closed.

mod history;

use super::{Class, Expiry, Family, HoldingKey, Nothing, Profile};
use crate::checks::{Rule, TransactionChange};
use crate::execution::authority::forget_consent;
use crate::execution::expiry::Reservation;
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop, attempted};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::calendar::{DAY, UTC_OFFSET_MAX};
use syndic_types::codec::Version;
use syndic_types::families::payment::Failure;
use syndic_types::families::standing_order::{
    Action, Change, Event, Instruction, Refusal, StandingOrderId, State, Terms,
};
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::{EventKind, Invariant, RefusalReason};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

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
        execution.concerned.push(id.payer);
        let (change, after) = match (&instruction.action, execution.overlay.standing_order(id.key())?.cloned()) {
            (Action::Create(terms), None) => (Some(Change::Created), Some(create(execution, id, terms)?)),
            (Action::Create(_), Some(_)) => return Err(refused(Refusal::Exists)),
            (Action::Cancel, Some(_)) => (None, None),
            (Action::Resume, Some(state)) => {
                execution.standing(id.payer)?.not_closed()?.may_act()?;
                execution.confirm_consent(id.payer, StateKey::StandingOrder(id.key()))?;
                (None, Some(state))
            }
            (Action::Run(number, terms), Some(state)) if *terms == state.terms => run(execution, state, *number)?,
            (Action::Cancel | Action::Resume | Action::Run(..), _) => return Err(refused(Refusal::Unknown)),
        };
        for change in change.into_iter().chain(after.is_none().then_some(Change::Ended)) {
            execution.emit(EventKind::StandingOrder(Event { order: id.clone(), change }));
        }
        if after.is_none() {
            forget_consent(execution.overlay, id.payer, StateKey::StandingOrder(id.key()))?;
        }
        let value = after.map(|state| StateValue::StandingOrder(Box::new(state)));
        Ok(execution.overlay.set(StateKey::StandingOrder(id.key()), value)?)
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::StandingOrder(refusal))
}

fn create(execution: &mut Execution<'_, '_>, id: &StandingOrderId, terms: &Terms) -> Result<State, Stop> {
    execution.parties((id.payer, terms.payee), terms.asset, terms.amount)?;
    let is_valid = !id.reference.as_str().is_empty()
        && terms.count != Some(0)
        && execution.now.since(terms.first) < DAY
        && terms.utc_offset.unsigned_abs() <= UTC_OFFSET_MAX.unsigned_abs();
    execution.confirm_consent(id.payer, StateKey::StandingOrder(id.key()))?;
    let state = State { version: Version, id: id.clone(), terms: terms.clone(), next: 1, failed: 0 };
    if is_valid { Ok(state) } else { Err(refused(Refusal::Malformed)) }
}

/// Gives what became of the payment, and the order unless it has ended.
fn run(
    execution: &mut Execution<'_, '_>,
    mut state: State,
    number: u32,
) -> Result<(Option<Change>, Option<State>), Stop> {
    let (Terms { payee, asset, amount, count, .. }, due) = (state.terms.clone(), state.terms.due(state.next));
    if number != state.next || execution.now < due {
        return Err(refused(Refusal::NotDue(state.next, due)));
    }
    let consent = execution.check_not_suspended(state.id.payer, StateKey::StandingOrder(state.id.key()));
    let change = match attempted(consent.and_then(|()| execution.pay((state.id.payer, payee), asset, amount)))? {
        Ok(()) => Change::Paid(number),
        Err(failure) => Change::Failed(number, failure),
    };
    state.next = number.saturating_add(1);
    state.failed = state.failed.saturating_add(u32::from(matches!(change, Change::Failed(..))));
    let has_ended = count == Some(number) || matches!(change, Change::Failed(_, Failure::Closed(_)));
    Ok((Some(change), (!has_ended).then_some(state)))
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[KeyPrefix::StandingOrder];

    fn reservation(_: &StateKey, value: &StateValue) -> Option<Reservation> {
        let StateValue::StandingOrder(state) = value else { return None };
        let run = Instruction { order: state.id.clone(), action: Action::Run(state.next, state.terms.clone()) };
        let name = format!("standing order {:?}", state.id.reference);
        Some(Reservation::at(state.terms.due(state.next), state.id.payer, name, run.into()))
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

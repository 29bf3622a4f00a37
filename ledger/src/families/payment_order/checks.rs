//! The invariant and the audit of paid orders, and of dated and ended standing orders.

use crate::checks::{TransactionChange, Violation};
use crate::families::Audit;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::payment_order::{Dated, Key, OrderKind, State, slot};
use syndic_types::numbers::Amount;
use syndic_types::state::{StateKey, StateValue};

fn state_of(value: Option<&StateValue>) -> Option<&State> {
    if let Some(StateValue::PaymentOrder(state)) = value { Some(state) } else { None }
}

/// No transaction changes a paid order that is still remembered, forgets how far a standing order has paid, or runs a date early.
pub(super) fn nothing_is_paid_twice(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| match (state_of(touched.before), state_of(touched.after)) {
        (Some(State::Paid(before) | State::Identified(before, _)), Some(State::Paid(_) | State::Identified(..))) => {
            before.until <= change.now
        }
        (Some(State::Ended(before)), Some(State::Ended(after))) => {
            before.until <= change.now || before.last_date < after.last_date
        }
        (Some(State::Paid(_) | State::Identified(..) | State::Ended(_)), _) => false,
        (_, Some(State::Dated(Dated { order, dates }))) => {
            let run = order.next.saturating_sub(1) as usize;
            run < dates.len() && dates.iter().take(run).all(|date| *date <= change.now)
        }
        _ => true,
    })
}

/// The audit of a state.
#[derive(Default)]
pub(crate) struct Auditor;

impl Audit for Auditor {
    fn reserved(_: &StateValue, _: &mut impl FnMut(AccountId, AssetCode, Amount)) {}

    fn take(&mut self, key: &StateKey, value: &StateValue, found: &mut Vec<Violation>) {
        let Some(state) = state_of(Some(value)) else { return };
        let finding = match (key, state) {
            (StateKey::PaymentOrder(Key::Paid(_, stored)), State::Identified(_, identity))
                if *stored == identity.slot() =>
            {
                None
            }
            (StateKey::PaymentOrder(Key::Paid(owner, stored)), State::Paid(paid) | State::Identified(paid, _)) => {
                let kind = paid.details.collected_for.map_or(OrderKind::Payment, |_| OrderKind::Collection);
                let (run, id) = (&paid.order.run, &paid.order.id);
                (*stored != slot(kind, &paid.order))
                    .then(|| format!("order {id:?} of run {run:?} of {owner} is stored under another key"))
            }
            (StateKey::StandingOrder(stored), State::Dated(Dated { order, dates })) => {
                let is_consistent = *stored == order.id.key()
                    && dates.is_sorted_by(|one, next| one < next)
                    && (1..=dates.len()).contains(&(order.next as usize));
                let (reference, payer) = (&order.id.reference, order.id.payer);
                (!is_consistent).then(|| format!("the dates of standing order {reference:?} of {payer} are invalid"))
            }
            (StateKey::PaymentOrder(Key::Ended(..)), State::Ended(_))
            | (StateKey::PaymentOrder(Key::Day(_) | Key::Date(_)), State::Day(_))
            | (StateKey::PaymentOrder(Key::Window), State::Window(_)) => None,
            _ => return found.push(Violation::WrongKind(*key)),
        };
        found.extend(finding.map(Violation::Family));
    }

    fn finish(self) -> Vec<Violation> {
        Vec::new()
    }
}

//! The replay of standing orders: their terms and dates, the next date, how many dates have failed, and those that have ended.

use crate::families::replay::Fact::Known;
use crate::families::replay::{Applied, Entries, Fact, Rebuild, digest};
use crate::partition::Partition;
use syndic_types::families::payment_order::{self, Dates, dates_digest};
use syndic_types::families::standing_order::{Action, Change, StandingOrderId, State, Terms};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::EventKind;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) enum Facts {
    Open { id: Digest, terms: Digest, next: u32, failed: u32 },
    Ended { terms: Digest, until: Fact<Timestamp> },
}

impl Facts {
    fn open(id: &StandingOrderId, terms: &Terms, dates: &Dates, (next, failed): (u32, u32)) -> Self {
        Self::Open { id: digest(id), terms: digest(&(terms, dates_digest(dates))), next, failed }
    }

    fn of_state(state: &State, dates: &Dates) -> Self {
        Self::open(&state.id, &state.terms, dates, (state.next, state.failed))
    }

    fn count(&mut self, number: u32, has_failed: bool) {
        if let Self::Open { next, failed, .. } = self {
            (*next, *failed) = (number.saturating_add(1), failed.saturating_add(u32::from(has_failed)));
        }
    }
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let (id, created) = match applied.instruction {
            Instruction::StandingOrder(own) => match &own.action {
                Action::Create(terms) => (&own.order, Some(Self::open(&own.order, terms, &Dates::new(), (1, 0)))),
                _ => (&own.order, None),
            },
            Instruction::PaymentOrder(own) => {
                let payment_order::Instruction::CreateDated { order, terms, dates } = &**own;
                (order, Some(Self::open(order, terms, dates, (1, 0))))
            }
            _ => return,
        };
        let key = StateKey::StandingOrder(id.key());
        if let Some(facts) = created {
            entries.put(key, facts);
        }
        for event in applied.events() {
            let EventKind::StandingOrder(event) = event else { continue };
            match event.change {
                Change::Created => {}
                Change::Paid(number) => entries.change(key, |facts| facts.count(number, false)),
                Change::Failed(number, _) => entries.change(key, |facts| facts.count(number, true)),
                Change::Ended => {
                    if let Some(Self::Open { terms, next, failed, .. }) = entries.remove(key)
                        && next.saturating_sub(1) > failed
                    {
                        let until = applied.now.map(|now| now.saturating_add(applied.retention));
                        entries.put(StateKey::PaymentOrder(id.key().into()), Self::Ended { terms, until });
                    }
                }
            }
        }
    }

    fn is_in(&self, key: &StateKey, partition: Partition) -> bool {
        match key {
            StateKey::StandingOrder(open) => partition.contains(&StateKey::PaymentOrder((*open).into())),
            _ => partition.contains(key),
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        match value {
            StateValue::StandingOrder(state) => Some(Self::of_state(state, &Dates::new())),
            StateValue::PaymentOrder(state) => match &**state {
                payment_order::State::Dated(dated) => Some(Self::of_state(&dated.order, &dated.dates)),
                payment_order::State::Ended(ended) => {
                    Some(Self::Ended { terms: digest(&(&ended.terms, ended.dates)), until: Known(ended.until) })
                }
                payment_order::State::Paid(_)
                | payment_order::State::Identified(..)
                | payment_order::State::Day(_)
                | payment_order::State::Window(_) => None,
            },
            _ => None,
        }
    }

    fn until(&self, _: u64) -> Timestamp {
        match self {
            Self::Open { .. } => Timestamp::MAX,
            Self::Ended { until, .. } => until.after(0),
        }
    }

    /// Protocol 3 keeps no ended orders.
    fn is_required(&self) -> bool {
        matches!(self, Self::Open { .. })
    }
}

//! The replay of standing orders: their terms, the next date, and how many dates have failed.

use crate::families::replay::{Applied, Entries, Rebuild, digest};
use syndic_types::families::standing_order::{Action, Change};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction;
use syndic_types::receipt::EventKind;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    terms: Digest,
    next: u32,
    failed: u32,
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let Instruction::StandingOrder(instruction) = applied.instruction else { return };
        let key = StateKey::StandingOrder(instruction.order.key());
        if let Action::Create(terms) = &instruction.action {
            entries.put(key, Self { terms: digest(&(&instruction.order, terms)), next: 1, failed: 0 });
        }
        for event in applied.events() {
            let EventKind::StandingOrder(event) = event else { continue };
            match event.change {
                Change::Created => {}
                Change::Paid(number) => entries.change(key, |facts| facts.next = number.saturating_add(1)),
                Change::Failed(number, _) => entries.change(key, |facts| {
                    (facts.next, facts.failed) = (number.saturating_add(1), facts.failed.saturating_add(1));
                }),
                Change::Ended => entries.set(key, None),
            }
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::StandingOrder(state) = value else { return None };
        Some(Self { terms: digest(&(&state.id, &state.terms)), next: state.next, failed: state.failed })
    }
}

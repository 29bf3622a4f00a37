//! The replay of distributions: their terms, and which date is next.

use crate::families::replay::Fact::Known;
use crate::families::replay::{Applied, Entries, Fact, Rebuild, digest};
use syndic_types::families::distribution::{Event, Instruction, Key, Terms};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::EventKind;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    /// Without the first date.
    terms: Digest,
    first: Fact<Timestamp>,
    count: u16,
    number: u16,
}

impl Facts {
    fn of(terms: &Terms, first: Fact<Timestamp>, number: u16) -> Self {
        Self { terms: digest(&Terms { first: Timestamp::ZERO, ..terms.clone() }), first, count: terms.count, number }
    }
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        if let Any::Distribution(instruction) = applied.instruction
            && let Instruction::Announce { asset, terms } = &**instruction
        {
            let first = applied.now.map(|now| now.max(terms.first));
            entries.put(StateKey::Distribution(Key(*asset)), Self::of(terms, first, 1));
        }
        for event in applied.events() {
            match event {
                EventKind::Distribution(Event::Cancelled { asset, .. }) => {
                    entries.set(StateKey::Distribution(Key(*asset)), None)
                }
                EventKind::Distribution(Event::Paid { asset, .. }) => {
                    let key = StateKey::Distribution(Key(*asset));
                    if let Some(facts) = entries.remove(key).filter(|facts| facts.number < facts.count) {
                        entries.put(key, Self { number: facts.number.saturating_add(1), ..facts });
                    }
                }
                _ => {}
            }
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Distribution(state) = value else { return None };
        Some(Self::of(&state.terms, Known(state.terms.first), state.number))
    }
}

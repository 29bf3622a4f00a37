//! The replay of agreements: their terms and status, and how each clause was decided.

use crate::families::replay::{Applied, Entries, Rebuild};
use syndic_types::families::agreement::{Change, Event, Instruction, Key, Outcome, State, Terms};
use syndic_types::families::approval::Status;
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::EventKind;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    /// The id, which is a digest of the terms.
    terms: Digest,
    until: Timestamp,
    status: Status,
    /// None for a clause that is open or blocked.
    decisions: Vec<Option<Outcome>>,
}

fn drafted(terms: &Terms) -> Facts {
    Facts { terms: terms.id(), until: terms.until(), status: Status::Draft, decisions: vec![None; terms.clauses.len()] }
}

fn decided(outcome: Outcome) -> Option<Outcome> {
    (!outcome.is_open()).then_some(outcome)
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let key = |id: Digest| StateKey::Agreement(Key::Agreement(id));
        if let Any::Agreement(instruction) = applied.instruction
            && let Instruction::Sign { terms, .. } = &**instruction
        {
            entries.put_new(key(terms.id()), || drafted(terms));
        }
        for event in applied.events() {
            match *event {
                EventKind::Agreement(Event::Changed { agreement, change, .. }) => {
                    let status = match change {
                        Change::Activated => Status::Active,
                        Change::Completed => Status::Completed,
                        Change::Cancelled => Status::Cancelled,
                        Change::Signed | Change::Approved | Change::Revealed | Change::CancelRequested => continue,
                    };
                    entries.change(key(agreement), |facts| facts.status = status);
                }
                EventKind::Agreement(Event::Decided { agreement, clause, decision, .. }) => {
                    entries.change(key(agreement), |facts| {
                        if let Some(own) = facts.decisions.get_mut(usize::from(clause).wrapping_sub(1)) {
                            *own = decided(decision);
                        }
                    });
                }
                _ => {}
            }
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Agreement(state) = value else { return None };
        let State::Agreement(state) = &**state else { return None };
        let decisions = state.clauses.iter().map(|progress| decided(progress.outcome)).collect();
        Some(Self { status: state.status, decisions, ..drafted(&state.terms) })
    }

    fn until(&self, retention: u64) -> Timestamp {
        if self.status == Status::Active { Timestamp::MAX } else { self.until.saturating_add(retention) }
    }
}

//! The replay of holds: their terms, totals and captures, and whether they are open; and of fences and deferred captures.

use crate::families::replay::Fact::Known;
use crate::families::replay::{Applied, Entries, Fact, Rebuild, TWO_HOURS};
use crate::partition::Partition;
use syndic_types::families::hold::{Action, Change, HoldId, State, Status, Terms};
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::EventKind;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    id: HoldId,
    entry: Entry,
}

#[derive(Debug, PartialEq)]
enum Entry {
    Hold(Hold),
    /// When it was made.
    Fence(Fact<Timestamp>),
    Deferred(Amount),
}

#[derive(Debug, PartialEq)]
struct Hold {
    terms: Terms,
    total: Amount,
    captured: Amount,
    is_open: bool,
}

impl Hold {
    fn capture(&mut self, amount: Amount, is_final: bool) {
        self.captured = self.captured.saturating_add(amount.get());
        let can_go_on = self.captured < self.total || self.terms.allow_increase;
        self.is_open = !is_final && self.terms.multiple_captures && can_go_on;
    }
}

fn change(entries: &mut Replay, id: &HoldId, change: impl FnOnce(&mut Hold)) {
    let mut is_open = false;
    entries.change(StateKey::Hold(id.key()), |facts| {
        if let Entry::Hold(hold) = &mut facts.entry {
            change(hold);
            is_open = hold.is_open;
        }
    });
    if !is_open {
        entries.remove(StateKey::Hold(id.deferred_key()));
    }
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let mut is_capture = false;
        if let Instruction::Hold(instruction) = applied.instruction {
            let id = &instruction.hold;
            match &instruction.action {
                Action::Reserve { amount, terms } => {
                    let hold = Hold { terms: terms.clone(), total: *amount, captured: Amount::ZERO, is_open: true };
                    entries.put(StateKey::Hold(id.key()), Self { id: id.clone(), entry: Entry::Hold(hold) });
                }
                Action::Increase { total } => change(entries, id, |hold| hold.total = *total),
                Action::Capture { amount, is_final, .. } => {
                    is_capture = true;
                    change(entries, id, |hold| hold.capture(*amount, *is_final));
                }
                Action::Defer { amount, .. } => {
                    let facts = Self { id: id.clone(), entry: Entry::Deferred(*amount) };
                    entries.put(StateKey::Hold(id.deferred_key()), facts);
                }
                // Only the events tell a release from a fence, and an expiry from a deferred capture.
                Action::Release { .. } | Action::Expire => {}
            }
        }
        for event in applied.events() {
            let EventKind::Hold(event) = event else { continue };
            let id = &event.hold;
            match event.change {
                Change::Captured(_, amount, _) if !is_capture => change(entries, id, |hold| hold.capture(amount, true)),
                Change::Released(..) | Change::Expired(..) => change(entries, id, |hold| hold.is_open = false),
                Change::Fenced => {
                    entries.put(StateKey::Hold(id.key()), Self { id: id.clone(), entry: Entry::Fence(applied.now) });
                }
                Change::Reserved(..) | Change::Increased(..) | Change::Captured(..) => {}
            }
        }
    }

    fn is_in(&self, _: &StateKey, partition: Partition) -> bool {
        partition.contains(&self.id)
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Hold(state) = value else { return None };
        let (id, entry) = match &**state {
            State::Hold(hold) => {
                let (terms, is_open) = (hold.terms.clone(), hold.status == Status::Open);
                (&hold.id, Entry::Hold(Hold { terms, total: hold.total, captured: hold.captured, is_open }))
            }
            State::Fence(fence) => (&fence.id, Entry::Fence(Known(fence.created))),
            State::Deferred(id, _, amount) => (id, Entry::Deferred(*amount)),
            State::Incoming(_) => return None,
        };
        Some(Self { id: id.clone(), entry })
    }

    fn until(&self, retention: u64) -> Timestamp {
        match &self.entry {
            Entry::Hold(hold) if !hold.is_open => hold.terms.expires.saturating_add(retention.max(TWO_HOURS)),
            Entry::Fence(created) => created.after(retention.max(TWO_HOURS)),
            Entry::Hold(_) | Entry::Deferred(_) => Timestamp::MAX,
        }
    }

    fn is_required(&self) -> bool {
        !matches!(self.entry, Entry::Deferred(_))
    }

    fn name(&self, _: &StateKey) -> String {
        format!("hold {:?} from {} to {}", self.id.reference, self.id.payer, self.id.payee)
    }
}

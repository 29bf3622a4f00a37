//! The replay of deposits, direct credits and the numbers of deliveries.

use crate::families::replay::{Applied, Entries, Note, Rebuild, digest};
use syndic_types::families::direct::{Event, Instruction, Key, State, Status, Subject, uetr_of};
use syndic_types::hash::Digest;
use syndic_types::instruction::FamilyInstruction;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::EventKind;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) enum Facts {
    Deposit {
        terms: Digest,
        status: Status,
        returned: Amount,
        until: Note<Timestamp>,
    },
    Credit {
        terms: Digest,
        until: Note<Timestamp>,
    },
    /// Counted, not read from the events, so that a gap in the numbers shows.
    Deliveries(u64),
}

fn take_credit(entries: &mut Replay, applied: Applied<'_>) {
    let FamilyInstruction::Direct(&Instruction::Credit {
        payer, payee, currency, amount, uetr, subject, original, ..
    }) = applied.instruction.family()
    else {
        return;
    };
    if !amount.is_zero() {
        let (terms, until) =
            (digest(&(payer, payee, currency, amount, uetr)), Note(applied.now.after(applied.retention)));
        entries.put(StateKey::Direct(Key::Credit(applied.id)), Facts::Credit { terms, until });
    }
    if let (Subject::Return, Some(original)) = (subject, original) {
        entries.change(StateKey::Direct(Key::Deposit(original)), |facts| {
            if let Facts::Deposit { returned, .. } = facts {
                *returned = returned.saturating_add(amount.get());
            }
        });
    }
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let key_of = |deposit| StateKey::Direct(Key::Deposit(uetr_of(deposit)));
        for event in applied.events() {
            let EventKind::Direct(event) = event else { continue };
            match *event {
                Event::Credited { code: None, .. } => take_credit(entries, applied),
                Event::Credited { .. } => {}
                Event::Opened { deposit, payer, payee, currency, amount, expires } => {
                    let terms = digest(&(deposit, applied.id, payer, payee, currency, amount, expires));
                    let (status, returned, until) = (Status::Open, Amount::ZERO, Note(Timestamp::MAX));
                    entries.put(key_of(deposit), Self::Deposit { terms, status, returned, until });
                }
                Event::Closed { deposit, ref code, .. } => entries.change(key_of(deposit), |facts| {
                    if let Self::Deposit { status, until, .. } = facts {
                        *status = if code.is_none() { Status::Accepted } else { Status::Rejected };
                        *until = Note(applied.now.after(applied.retention));
                    }
                }),
                Event::Delivered { payee, .. } => {
                    let key = StateKey::Direct(Key::Deliveries(payee.institution));
                    let earlier = if let Some(Self::Deliveries(count)) = entries.get(key) { *count } else { 0 };
                    entries.put(key, Self::Deliveries(earlier.saturating_add(1)));
                }
            }
        }
    }

    fn stored(key: &StateKey, value: &StateValue) -> Option<Self> {
        let (StateKey::Direct(key), StateValue::Direct(state)) = (key, value) else { return None };
        match (key, &**state) {
            (_, State::Deposit(own)) => Some(Self::Deposit {
                terms: digest(&(own.id, own.sealed, own.payer, own.payee, own.currency, own.amount, own.expires)),
                status: own.status,
                returned: own.returned,
                until: Note(own.until),
            }),
            (_, State::Credit(own)) => Some(Self::Credit {
                terms: digest(&(own.payer, own.payee, own.currency, own.amount, own.uetr)),
                until: Note(own.until),
            }),
            (Key::Deliveries(_), State::Count(count)) => Some(Self::Deliveries(*count)),
            // The audit of the state compares these indexes with the entries above.
            _ => None,
        }
    }

    fn until(&self, _: u64) -> Timestamp {
        match self {
            Self::Deposit { until, .. } | Self::Credit { until, .. } => until.0,
            Self::Deliveries(_) => Timestamp::MAX,
        }
    }
}

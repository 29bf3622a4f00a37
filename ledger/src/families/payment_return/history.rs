//! The replay of what was given back of each payment, by returns, refunds and the refunds of collections.

use crate::families::replay::Fact::{Known, Unknown};
use crate::families::replay::{Applied, Entries, Fact, Note, Rebuild};
use crate::partition::Partition;
use syndic_types::families::direct;
use syndic_types::families::mandate::{self, REFUND_WINDOW};
use syndic_types::families::payment_return::{Action, Event, Key};
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::EventKind;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) enum Facts {
    /// A transfer or a collection, and until when it can be refunded: a refund does not name its parties. It is not compared.
    Refundable(Key, Timestamp),
    Returned(Returned),
}

#[derive(Debug, PartialEq)]
pub(crate) struct Returned {
    /// The amount of the payment.
    amount: Fact<Amount>,
    /// The sum that was given back, and the number of the last return.
    returned: Fact<(Amount, u32)>,
    end: Note<End>,
}

/// When the state may forget what was given back.
#[derive(Debug, Clone, Copy)]
enum End {
    Stored(Timestamp),
    /// One retention after this return, which was the first.
    AfterFirst(Fact<Timestamp>),
    /// At the latest one retention after this. Refunds before protocol 3 leave no entry at all.
    AfterLast(Fact<Timestamp>),
}

/// Adds a return or a refund, which has an amount and a number, to the earlier ones.
fn give_back(entries: &mut Replay, key: Key, amount: Fact<Amount>, (more, sequence): (Amount, u32), end: End) {
    let key = StateKey::PaymentReturn(key);
    let returned = match entries.get(key) {
        _ if sequence == 1 => Known((more, sequence)),
        Some(Facts::Returned(earlier)) => earlier.returned.map(|(sum, _)| (sum.saturating_add(more.get()), sequence)),
        _ => Unknown,
    };
    entries.put(key, Facts::Returned(Returned { amount, returned, end: Note(end) }));
}

/// A deposit that is rejected, or returned by a direct credit, has the event of a return.
fn give_deposit_back(entries: &mut Replay, instruction: &direct::Instruction, applied: Applied<'_>) {
    let currency = applied.events().find_map(|event| match (instruction, event) {
        (direct::Instruction::Credit { currency, .. }, _)
        | (_, EventKind::Direct(direct::Event::Closed { currency, .. })) => Some(*currency),
        _ => None,
    });
    for event in applied.events() {
        if let EventKind::PaymentReturn(Event { payment, payer, payee, action }) = *event
            && let (Action::Return { amount, sequence }, Some(currency)) = (action, currency)
        {
            let end = if sequence == 1 { End::AfterFirst(applied.now) } else { End::AfterLast(applied.now) };
            give_back(entries, Key::of(payment, payer, payee, currency), Unknown, (amount, sequence), end);
        }
    }
}

fn refundable(entries: &Replay, payment: PaymentId) -> Option<Key> {
    if let Some(Facts::Refundable(key, _)) = entries.get(StateKey::Payment(payment)) { Some(*key) } else { None }
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let (id, last) = (applied.id, End::AfterLast(applied.now));
        if let Some((own, collect)) = applied.collection() {
            let key = Key::of(id, own.payer, collect.payee, collect.asset);
            entries.put(StateKey::Payment(id), Self::Refundable(key, applied.now.after(REFUND_WINDOW)));
        }
        match applied.instruction {
            Instruction::Transfer(transfer) => {
                if let Some(until) = transfer.refundable_until {
                    let key = Key::of(id, transfer.from, transfer.to, transfer.asset);
                    entries.put(StateKey::Payment(id), Self::Refundable(key, until));
                }
            }
            Instruction::Refund { payment, amount, sequence, .. } => {
                if let Some(key) = refundable(entries, *payment) {
                    give_back(entries, key, Unknown, (*amount, *sequence), last);
                }
            }
            Instruction::PaymentReturn(instruction) => {
                let original = &instruction.original;
                let (key, amount, sequence) = match instruction.action {
                    Action::Return { amount, sequence } => (original.key(), amount, sequence),
                    Action::ReturnPart { part, amount, sequence } => (Key::of_part(original, part), amount, sequence),
                    Action::Recall => return,
                };
                let end = if sequence == 1 { End::AfterFirst(applied.now) } else { last };
                give_back(entries, key, Known(original.amount), (amount, sequence), end);
            }
            Instruction::Direct(instruction) => give_deposit_back(entries, instruction, applied),
            Instruction::Mandate(instruction) => {
                if let mandate::Instruction::Mandate(_, mandate::Action::Refund(payment)) = &**instruction
                    && let Some(key) = refundable(entries, *payment)
                {
                    let returned = Returned { amount: Unknown, returned: Unknown, end: Note(last) };
                    entries.put(StateKey::PaymentReturn(key), Self::Returned(returned));
                }
            }
            _ => {}
        }
    }

    fn is_in(&self, key: &StateKey, partition: Partition) -> bool {
        match self {
            Self::Refundable(returned, _) => partition.contains(&StateKey::PaymentReturn(*returned)),
            Self::Returned(_) => partition.contains(key),
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::PaymentReturn(state) = value else { return None };
        let (amount, returned) = (Known(state.amount), Known((state.returned, state.sequence)));
        Some(Self::Returned(Returned { amount, returned, end: Note(End::Stored(state.until)) }))
    }

    fn until(&self, retention: u64) -> Timestamp {
        match self {
            Self::Refundable(_, until) => *until,
            Self::Returned(returned) => match returned.end.0 {
                End::Stored(until) => until,
                End::AfterFirst(time) | End::AfterLast(time) => time.after(retention.max(REFUND_WINDOW)),
            },
        }
    }

    fn is_required(&self) -> bool {
        matches!(self, Self::Returned(Returned { end: Note(End::AfterFirst(_)), .. }))
    }
}

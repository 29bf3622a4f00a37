//! The replay of idempotency keys: the transaction that claimed each.

use crate::families::replay::Fact::Known;
use crate::families::replay::{Applied, Entries, Fact, Note, Rebuild};
use syndic_types::dated_keys::KeyDate;
use syndic_types::families::idempotency::Key;
use syndic_types::families::payment_order::Key::ClaimedOn;
use syndic_types::identity::Identity;
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;
use syndic_types::used_keys;

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    transaction: TransactionId,
    until: Fact<Timestamp>,
    /// From protocol 6, such a key is stored among the paid orders instead.
    is_identity: Note<bool>,
}

/// The end of the shortest window. No event says whether a proposal has changed the window.
fn kept_at_least(date: KeyDate) -> Fact<Timestamp> {
    Known(date.end_after(1))
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let Any::Idempotency(instruction) = applied.instruction else { return };
        let key = Key::of(instruction.owner(), instruction.text());
        let (entry, until) = match instruction.date() {
            Some(date) => (used_keys::claimed_on(Some(date), key), kept_at_least(date)),
            None => (StateKey::Idempotency(key), applied.now.map(|now| now.saturating_add(applied.retention))),
        };
        let is_identity = Note(Identity::of_claim(instruction).is_some());
        let facts = Self { transaction: applied.id.transaction, until, is_identity };
        entries.put(entry, facts);
    }

    fn stored(key: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Idempotency(state) = value else { return None };
        let until = if let StateKey::PaymentOrder(ClaimedOn(date, _)) = key {
            kept_at_least(*date)
        } else {
            Known(state.until)
        };
        // No instruction names the second entry of a long key.
        (state.instructions != super::ALIAS_DIGEST).then_some(Self {
            transaction: state.transaction,
            until,
            is_identity: Note(false),
        })
    }

    fn until(&self, _: u64) -> Timestamp {
        self.until.after(0)
    }

    fn is_required(&self) -> bool {
        !self.is_identity.0
    }
}

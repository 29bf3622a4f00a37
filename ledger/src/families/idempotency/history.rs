//! The replay of idempotency keys: the transaction that claimed each.

use crate::families::replay::Fact::Known;
use crate::families::replay::{Applied, Entries, Fact, Note, Rebuild};
use syndic_types::families::idempotency::{Instruction, Key};
use syndic_types::identity::Identity;
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    transaction: TransactionId,
    until: Fact<Timestamp>,
    /// From protocol 6, such a key is stored among the paid orders instead.
    is_identity: Note<bool>,
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let Any::Idempotency(instruction) = applied.instruction else { return };
        let Instruction::Claim { by, key } = &**instruction;
        let until = applied.now.map(|now| now.saturating_add(applied.retention));
        let is_identity = Note(Identity::of_claim(instruction).is_some());
        let facts = Self { transaction: applied.id.transaction, until, is_identity };
        entries.put(StateKey::Idempotency(Key::of(*by, key)), facts);
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Idempotency(state) = value else { return None };
        // No instruction names the second entry of a long key.
        (state.instructions != super::ALIAS_DIGEST).then_some(Self {
            transaction: state.transaction,
            until: Known(state.until),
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

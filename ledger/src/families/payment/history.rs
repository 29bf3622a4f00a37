//! The replay of refundable transfers, and of what was refunded. Nothing is kept of other transfers.

use crate::families::replay::Fact::{Known, Unknown};
use crate::families::replay::{Applied, Entries, Fact, Rebuild, digest};
use syndic_types::families::payment_return::Action;
use syndic_types::hash::Digest;
use syndic_types::instruction::{Instruction, TransferAmount};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    /// The payer, the payee and the asset.
    terms: Digest,
    amount: Fact<Amount>,
    /// The sum of the refunds, and the number of the last.
    refunded: Fact<(Amount, u32)>,
    until: Timestamp,
}

impl Facts {
    fn refund(&mut self, amount: Amount, sequence: u32) {
        self.refunded = self.refunded.map(|(sum, _)| (sum.saturating_add(amount.get()), sequence));
    }
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        match applied.instruction {
            Instruction::Transfer(transfer) => {
                let Some(until) = transfer.refundable_until else { return };
                let amount = if let TransferAmount::Exact(amount) = transfer.amount { Known(amount) } else { Unknown };
                let terms = digest(&(transfer.from, transfer.to, transfer.asset));
                entries.put(
                    StateKey::Payment(applied.id),
                    Self { terms, amount, refunded: Known((Amount::ZERO, 0)), until },
                );
            }
            Instruction::Refund { payment, amount, sequence, .. } => {
                entries.change(StateKey::Payment(*payment), |facts| facts.refund(*amount, *sequence));
            }
            // A return is a refund as long as the transfer is refundable, which only the time tells.
            Instruction::PaymentReturn(instruction) => {
                entries.change(StateKey::Payment(instruction.original.id), |facts| match instruction.action {
                    Action::Return { amount, sequence } if applied.now.is_known() => facts.refund(amount, sequence),
                    Action::Return { .. } | Action::ReturnPart { .. } => facts.refunded = Unknown,
                    Action::Recall => {}
                });
            }
            _ => {}
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Payment(state) = value else { return None };
        Some(Self {
            terms: digest(&(state.from, state.to, state.asset)),
            amount: Known(state.amount),
            refunded: Known((state.refunded, state.sequence)),
            until: state.until,
        })
    }

    fn until(&self, _: u64) -> Timestamp {
        self.until
    }
}

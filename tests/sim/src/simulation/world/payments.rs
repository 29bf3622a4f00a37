//! The payments that customers send: transfers with order ids, and holds.
//!
//! Order ids and hold references come from a small range, so the same order reaches several nodes, and the steps of a hold
//! arrive twice and in any order. They are drawn from the batch's digest, and leave the rest of a schedule as it is.

use crate::simulation::members;
use crate::simulation::random::Random;
use syndic_consensus::agreement::BatchInfo;
use syndic_types::codec::Text;
use syndic_types::families::hold::{self, Action, HoldId, Party, Terms};
use syndic_types::families::payment::{Order, Transfer, TransferAmount};
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Amount;

/// So many of a thousand batches carry a payment.
const PAYMENTS_PERMILLE: u64 = 400;
/// The longest life of a hold, in milliseconds.
const HOLD_LIFE_MAX: u64 = 20_000;

/// The payment in a new batch, if it has one.
pub(super) fn drawn(batch: &BatchInfo) -> Option<Instruction> {
    let mut random = Random::new(u64::from_le_bytes(*batch.digest.as_bytes().first_chunk()?));
    if !random.permille(PAYMENTS_PERMILLE) {
        return None;
    }
    let payer = random.below(members::CUSTOMERS);
    let (from, to) = (members::account(payer), members::account((payer + 1) % members::CUSTOMERS));
    let amount = Amount::new(random.between(1, members::OPENING_BALANCE / 2));
    if random.permille(400) {
        let order = Order { run: Text::default(), id: random.below(8).to_string().parse().ok()? };
        return Some(Instruction::Transfer(Transfer {
            from,
            to,
            asset: members::currency(),
            amount: TransferAmount::Exact(amount),
            order: Some(order),
            end_to_end_id: None,
            remittance: None,
            refundable_until: None,
        }));
    }
    let terms = Terms {
        asset: members::currency(),
        expires: batch.created.saturating_add(random.between(1, HOLD_LIFE_MAX)),
        multiple_captures: random.permille(500),
        allow_increase: true,
        payer_may_release: false,
        remittance: Text::default(),
    };
    let action = match random.below(10) {
        0..=3 => Action::Reserve { amount, terms },
        4 => Action::Increase { total: amount },
        5..=7 => {
            let amount = Amount::new(amount.get().div_ceil(4));
            Action::Capture { sequence: 1 + u32::from(random.permille(300)), amount, is_final: random.permille(300) }
        }
        8 => Action::Release { by: Party::Payee },
        _ => Action::Expire,
    };
    let reference = (batch.created.get() / HOLD_LIFE_MAX).to_string().parse().ok()?;
    Some(Instruction::Hold(Box::new(hold::Instruction { hold: HoldId { payer: from, payee: to, reference }, action })))
}

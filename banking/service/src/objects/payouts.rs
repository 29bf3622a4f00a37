//! Payouts: an account's list, and the proof of one line.

use crate::Service;
use crate::failure::Failure;
use crate::history::content::BatchReader;
use crate::state::pagination::{PageLimit, scan_page};
use std::sync::Arc;
use syndic_api_schema::families::payout::{Payout, PayoutPage, PayoutsQuery};
use syndic_api_schema::text::PaymentText;
use syndic_types::families::payout::{self, Instruction, Key, Line, PayoutId, leaves, line_salt};
use syndic_types::hash::Digest;
use syndic_types::instruction::{Instruction as AnyInstruction, PaymentId};
use syndic_types::receipt_tree::ReceiptPath;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// The tag of `Key::Payout`.
const PAYOUTS_TAG: u8 = 0;

/// Lists an account's payouts that the ledger still remembers.
pub async fn list_payouts(service: Arc<Service>, query: PayoutsQuery) -> Result<PayoutPage, Failure> {
    let payer = query.payer.0;
    let after = query.after.map(|after| StateKey::Payout(Key::Payout(PayoutId { payer, opened: after.0 })));
    let read = move |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        let prefix = KeyPrefix::Payout.then(&PAYOUTS_TAG).then(&payer);
        let (payouts, next) = scan_page(&snapshot, prefix, after, PageLimit::DENSE, |key, value| {
            let (StateKey::Payout(Key::Payout(id)), StateValue::Payout(state)) = (key, value) else { return None };
            let payout::State::Payout(state) = *state else { return None };
            let pays = state.header.mode != payout::Mode::Collect;
            let is_wanted = |found: &Payout| pays && query.run.as_ref().is_none_or(|run| *run == found.run);
            Some((PaymentText(id.opened), Some(Payout::of(id, &state)).filter(is_wanted)))
        })?;
        Ok(PayoutPage { payouts, next })
    };
    service.scan(read).await
}

/// The own instruction of a payout.
pub fn own(instruction: &AnyInstruction) -> Option<&Instruction> {
    if let AnyInstruction::Payout(own) = instruction { Some(own) } else { None }
}

impl Service {
    /// The key of the chunk that ran a line, and the line with its salt and its path.
    pub fn line_of(&self, payment: PaymentId) -> Result<Option<(StateKey, Line, Digest, ReceiptPath)>, Failure> {
        let location = self.locate(&payment.transaction)?;
        let mut batches = BatchReader::new(self);
        let signed = location.and_then(|at| batches.transaction(&payment.transaction, &at));
        let mut instructions = signed.iter().flat_map(|signed| &signed.content.instructions).filter_map(own);
        let Some(chunk) = instructions.next().and_then(Instruction::chunk) else { return Ok(None) };
        let lines: Vec<&Line> = instructions
            .filter_map(|each| if let Instruction::Line(line) = each { Some(line) } else { None })
            .collect();
        let index = chunk.path.position;
        let key = Key::Chunk(chunk.payout.opened, chunk.path.position);
        let state = |key| {
            self.shared.store.state(&StateKey::Payout(key)).map(|value| match value {
                Some(StateValue::Payout(state)) => Some(*state),
                _ => None,
            })
        };
        let (Some(payout::State::Payout(payout)), Some(payout::State::Done(done))) =
            (state(Key::Payout(chunk.payout))?, state(key)?)
        else {
            return Ok(None);
        };
        let place = payment.instruction.checked_sub(1).filter(|_| done.transaction == payment.transaction);
        Ok(place.and_then(|place| {
            let salt = &payout.header.salt;
            let line = (*lines.get(usize::from(place))?).clone();
            let path = ReceiptPath::new(&leaves(salt, index, lines.iter().copied()), u32::from(place))?;
            Some((StateKey::Payout(key), line, line_salt(salt, index, place), path))
        }))
    }
}

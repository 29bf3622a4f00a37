//! Reading the bookings and payments of transactions, and the heights of times.

use super::block_cache::ExecutedBlock;
use super::content::BatchReader;
use crate::Service;
use crate::failure::Failure;
use crate::history::outcome::postings_of;
use std::ops::Range;
use std::sync::Arc;
use syndic_api_schema::booking::{Booking, BookingKind};
use syndic_api_schema::lookup::Lookup;
use syndic_api_schema::payment::Movement;
use syndic_api_schema::text::PaymentText;
use syndic_types::account::AccountId;
use syndic_types::block::Block;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::payment_record::{Leg, Payment};
use syndic_types::receipt::{Place, Receipt};
use syndic_types::state::StateKey;

/// A transaction, and what its bookings and payments are read from.
pub struct Posted<'a> {
    pub service: &'a Service,
    pub block: &'a Block,
    pub receipt: &'a Receipt,
    /// None if this node lacks the content.
    pub instructions: Option<&'a [Instruction]>,
    pub state: Lookup<'a>,
}

impl Posted<'_> {
    /// Its payments; none if this node lacks the content.
    pub fn payments(&self) -> Option<Vec<Payment>> {
        self.record().map(|(payments, _)| payments)
    }

    /// The same, and whether all of them have their references.
    pub fn record(&self) -> Option<(Vec<Payment>, bool)> {
        let instructions = self.instructions?;
        let postings = postings_of(self.receipt);
        let mut payments = Payment::all_of(self.receipt.transaction, postings, instructions, &mut |_| None);
        let mut is_complete = true;
        for own in payments.chunk_by_mut(|one, next| one.id.instruction == next.id.instruction) {
            match own.first().and_then(|first| self.references(first.id.instruction.instruction)) {
                Some(known) => own.iter_mut().for_each(|payment| payment.references.clone_from(&known)),
                None => is_complete = false,
            }
        }
        Some((payments, is_complete))
    }

    /// The bookings of some accounts, each with its leg. One whose references are missing has the kind `unknown`.
    pub fn bookings(&self, is_wanted: impl Fn(AccountId) -> bool) -> Vec<(Booking, Leg)> {
        let mut all = Booking::with_legs(self.block, self.receipt, self.instructions, is_wanted, Lookup(&|_| None));
        for own in all.chunk_by_mut(|(one, _), (next, _)| one.payment.0 == next.payment.0) {
            let known = own.first().and_then(|(first, _)| self.references(first.payment.0.instruction));
            for (booking, _) in own {
                let Some(known) = &known else {
                    booking.kind = BookingKind::Unknown;
                    continue;
                };
                booking.end_to_end_id.clone_from(&known.end_to_end_id);
                booking.remittance.clone_from(&known.remittance);
                booking.returns = known.original.map(PaymentText);
            }
        }
        all
    }

    /// Its movements, or those of one account.
    pub fn movements(&self, account: Option<AccountId>) -> Vec<Movement> {
        let assets = |key: &StateKey| if matches!(key, StateKey::Asset(_)) { self.state.0(key) } else { None };
        let instructions = self.instructions.unwrap_or_default();
        let postings = postings_of(self.receipt);
        let mut all = Movement::all_of(postings, instructions, account, Lookup(&assets));
        for own in all.chunk_by_mut(|one, next| one.instruction == next.instruction) {
            let Some(known) = own.first().and_then(|first| self.references(first.instruction)) else { continue };
            for movement in own {
                movement.end_to_end_id.clone_from(&known.end_to_end_id);
                movement.remittance.clone_from(&known.remittance);
            }
        }
        all
    }
}

/// Reads transactions, and keeps the last block and batch.
pub struct BookingReader<'a> {
    service: &'a Service,
    block: Option<Arc<ExecutedBlock>>,
    batches: BatchReader<'a>,
}

impl<'a> BookingReader<'a> {
    pub const fn new(service: &'a Service) -> Self {
        Self { service, block: None, batches: BatchReader::new(service) }
    }

    pub fn block(&mut self, height: Height) -> Result<&ExecutedBlock, Failure> {
        self.service.executed_after(&mut self.block, height)
    }

    /// Reads the transaction at a place; none if the block has no such transaction, or it posts to no wanted account.
    pub fn at<T>(
        &mut self,
        (height, position): (Height, u32),
        is_wanted: impl Fn(AccountId) -> bool,
        read: impl FnOnce(&Posted<'_>) -> T,
    ) -> Result<Option<T>, Failure> {
        let Ok(receipt) = self.block(height)?.receipt(position) else { return Ok(None) };
        if !postings_of(receipt).iter().any(|each| matches!(each.place, Place::Account(account) if is_wanted(account)))
        {
            return Ok(None);
        }
        self.any_at((height, position), read)
    }

    /// The same whether or not the transaction moved value.
    pub fn any_at<T>(
        &mut self,
        (height, position): (Height, u32),
        read: impl FnOnce(&Posted<'_>) -> T,
    ) -> Result<Option<T>, Failure> {
        let executed = self.service.executed_after(&mut self.block, height)?;
        let Ok(receipt) = executed.receipt(position) else { return Ok(None) };
        let location = self.service.locate(&receipt.transaction)?;
        let signed = location.and_then(|at| self.batches.transaction(&receipt.transaction, &at));
        let instructions = signed.map(|signed| &*signed.content.instructions);
        Ok(Some(self.service.posted(&executed.block, receipt, instructions, read)))
    }
}

impl Service {
    /// Reads a transaction that is at hand.
    pub fn posted<T>(
        &self,
        block: &Block,
        receipt: &Receipt,
        instructions: Option<&[Instruction]>,
        read: impl FnOnce(&Posted<'_>) -> T,
    ) -> T {
        self.looking_up(|state| read(&Posted { service: self, block, receipt, instructions, state }))
    }

    /// The heights of the blocks whose receipts this node has.
    pub(crate) fn heights_kept(&self) -> Result<Range<Height>, Failure> {
        let origin = self.shared.store.history_start()?.map_or(Height::ZERO, |origin| origin.height);
        Ok(origin.saturating_add(1)..self.shared.store.head().height.saturating_add(1))
    }

    /// The first of some heights whose block is not before a time; their end if there is none.
    pub(crate) fn first_height_from(&self, time: Timestamp, heights: &Range<Height>) -> Result<Height, Failure> {
        let mut low = heights.start.get();
        let mut high = heights.end.get();
        while low < high {
            let middle = low.midpoint(high);
            // A block that was pruned just now is older than any that is kept.
            match self.shared.store.block(Height::new(middle))? {
                Some(block) if block.timestamp >= time => high = middle,
                _ => low = middle + 1,
            }
        }
        Ok(Height::new(low))
    }
}

//! Reading the bookings of transactions, and the heights of times.

use super::Api;
use super::block_cache::ExecutedBlock;
use super::content::BatchReader;
use super::outcome::postings_of;
use crate::server::error::Failure;
use std::ops::Range;
use std::sync::Arc;
use syndic_api_schema::booking::Booking;
use syndic_types::account::AccountId;
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::receipt::Place;

/// Reads bookings, and keeps the last block and batch.
pub(crate) struct BookingReader<'a> {
    api: &'a Api,
    block: Option<Arc<ExecutedBlock>>,
    batches: BatchReader<'a>,
}

impl<'a> BookingReader<'a> {
    pub(crate) const fn new(api: &'a Api) -> Self {
        Self { api, block: None, batches: BatchReader::new(api) }
    }

    pub(crate) fn block(&mut self, height: Height) -> Result<&ExecutedBlock, Failure> {
        self.api.executed_after(&mut self.block, height)
    }

    /// The bookings of some accounts in the transaction at a place; none if the block has no such transaction.
    pub(crate) fn at(
        &mut self,
        (height, position): (Height, u32),
        is_wanted: impl Fn(AccountId) -> bool,
    ) -> Result<Vec<Booking>, Failure> {
        let executed = self.api.executed_after(&mut self.block, height)?;
        let Ok(receipt) = executed.receipt(position) else { return Ok(Vec::new()) };
        if !postings_of(receipt).iter().any(|each| matches!(each.place, Place::Account(account) if is_wanted(account)))
        {
            return Ok(Vec::new());
        }
        let location = self.api.shared.store.transaction_location(&receipt.transaction)?;
        let signed = location.and_then(|at| self.batches.transaction(&receipt.transaction, &at));
        let instructions = signed.map(|signed| &*signed.content.instructions);
        Ok(self.api.looking_up(|state| Booking::all_of(&executed.block, receipt, instructions, is_wanted, state)))
    }
}

impl Api {
    /// The heights of the blocks whose receipts this node has.
    pub(crate) fn heights_kept(&self) -> Result<Range<Height>, Failure> {
        let origin = self.shared.store.origin()?.map_or(Height::ZERO, |origin| origin.height);
        Ok(origin.saturating_add(1)..self.shared.store.head().height.saturating_add(1))
    }

    /// The first of some heights whose block is not before a time; their end if there is none.
    pub(crate) fn first_height_from(&self, time: Timestamp, heights: &Range<Height>) -> Result<Height, Failure> {
        let (mut low, mut high) = (heights.start.get(), heights.end.get());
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

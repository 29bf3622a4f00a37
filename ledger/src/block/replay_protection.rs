//! Replay: an id executes at most once, and what must be remembered for that is bounded.
//!
//! - a transaction can execute while `now < valid_until <= now + 1 h`; nothing else is remembered of it after;
//! - ids lie in slots by the minute of `valid_until`; a slot commits to them by a chained digest, and is deleted
//!   once its minute is over, since then all its ids have expired;
//! - ordered batches lie in slots by the minute in which they were created, deleted once none of them can be
//!   listed again (voters judge that window, not the ledger);
//! - an institution's share counts the ids in the slots that remain, so up to a minute longer than they live.

use crate::block::SkipReason;
use crate::index_map::IndexMap;
use crate::state::{Host, Overlay, StateRead, Unreadable};
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::batch::{BATCH_WINDOW_MILLISECONDS, CheckedBatch};
use syndic_types::codec::{List, Version};
use syndic_types::genesis::ChainId;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{SlotState, StateKey, StateValue};
use syndic_types::transaction::{Transaction, TransactionId, VALIDITY_MILLISECONDS_MAX};

const MINUTE_MILLISECONDS: u64 = 60 * 1000;
/// How many minutes after the present one a `valid_until` can lie in.
const VALIDITY_MINUTES: u64 = VALIDITY_MILLISECONDS_MAX / MINUTE_MILLISECONDS;
/// How many minutes before the present one a batch that can be listed can be of.
const WINDOW_MINUTES: u64 = BATCH_WINDOW_MILLISECONDS / MINUTE_MILLISECONDS;

/// The minute in which a time lies, counted from 1970.
const fn minute_of(time: Timestamp) -> u64 {
    match time.get().checked_div(MINUTE_MILLISECONDS) {
        Some(minute) => minute,
        None => 0,
    }
}

/// One minute's ids or batches.
#[derive(Default)]
struct Slot {
    digest: Digest,
    counts: BTreeMap<InstitutionCode, u64>,
}

impl Slot {
    fn of(state: Option<&SlotState>) -> Self {
        let Some(state) = state else { return Self::default() };
        Self { digest: state.digest, counts: state.counts.iter().copied().collect() }
    }

    fn add(&mut self, context: Context, author: InstitutionCode, id: &Digest) {
        self.digest = hash::hash_of(context, &(self.digest, *id));
        let count = self.counts.entry(author).or_default();
        *count = count.saturating_add(1);
    }

    fn into_state(self) -> SlotState {
        let counts = self.counts.into_iter().collect::<Vec<_>>();
        // Authors are institutions, of which there are never more than the list holds.
        SlotState { version: Version, digest: self.digest, counts: List::try_from(counts).unwrap_or_default() }
    }
}

/// The replay tables while a block is executed.
pub(crate) struct Replay {
    ids: BTreeMap<u64, Slot>,
    batches: BTreeMap<u64, Slot>,
    /// The minutes of `ids` to which this block added.
    ids_added: BTreeSet<u64>,
    /// The ids that this block executed.
    executed: IndexMap<TransactionId, ()>,
    in_use: BTreeMap<InstitutionCode, u64>,
    share: u64,
}

impl Replay {
    /// Opens the tables for a block at `now` whose parent's time was `before`; `share` is how many ids one
    /// institution may have in them. Deletes what is over; gives the minutes whose ids are all expired.
    pub(crate) fn open(
        overlay: &mut Overlay<'_>,
        before: Timestamp,
        now: Timestamp,
        share: u64,
    ) -> Result<(Self, Vec<u64>), Unreadable> {
        let (minute, minute_before) = (minute_of(now), minute_of(before));
        let mut expired = Vec::new();
        let last_used = minute_before.saturating_add(VALIDITY_MINUTES);
        for past in minute_before..minute.min(last_used.saturating_add(1)) {
            if overlay.transaction_ids(past)?.is_some() {
                overlay.set(StateKey::TransactionIds(past), None)?;
                expired.push(past);
            }
        }
        let first_listable = minute.saturating_sub(WINDOW_MINUTES);
        for past in minute_before.saturating_sub(WINDOW_MINUTES)..first_listable.min(minute_before.saturating_add(1)) {
            if overlay.ordered_batches(past)?.is_some() {
                overlay.set(StateKey::OrderedBatches(past), None)?;
            }
        }
        let mut ids = BTreeMap::new();
        let mut in_use: BTreeMap<InstitutionCode, u64> = BTreeMap::new();
        for live in minute..=minute.saturating_add(VALIDITY_MINUTES) {
            let slot = Slot::of(overlay.transaction_ids(live)?);
            for (author, count) in &slot.counts {
                let sum = in_use.entry(*author).or_default();
                *sum = sum.saturating_add(*count);
            }
            ids.insert(live, slot);
        }
        let (batches, ids_added, executed) = Default::default();
        Ok((Self { ids, batches, ids_added, executed, in_use, share }, expired))
    }

    /// Notes that the block orders a batch.
    pub(crate) fn note_batch(&mut self, overlay: &mut Overlay<'_>, batch: &CheckedBatch) -> Result<(), Unreadable> {
        let content = &batch.batch.content;
        let minute = minute_of(content.created);
        if let std::collections::btree_map::Entry::Vacant(vacant) = self.batches.entry(minute) {
            vacant.insert(Slot::of(overlay.ordered_batches(minute)?));
        }
        if let Some(slot) = self.batches.get_mut(&minute) {
            slot.add(Context::BatchDigests, content.author, &batch.digest);
        }
        Ok(())
    }

    /// Why a transaction is passed over in anybody's batch, if it is.
    pub(crate) fn skip_reason(
        &self,
        host: &dyn Host,
        chain: ChainId,
        now: Timestamp,
        id: &TransactionId,
        content: &Transaction,
    ) -> Result<Option<SkipReason>, Unreadable> {
        if let Some(reason) = out_of_place(chain, now, content) {
            return Ok(Some(reason));
        }
        let is_executed = self.executed.find(id).is_some() || host.has_executed(id, content.valid_until)?;
        Ok(is_executed.then_some(SkipReason::Duplicate))
    }

    /// Whether an institution has as many ids as its share and a reserve.
    pub(crate) fn is_used_up(&self, author: InstitutionCode, reserve: u64) -> bool {
        self.in_use.get(&author).is_some_and(|count| *count >= self.share.saturating_add(reserve))
    }

    /// Consumes an id that was not passed over.
    pub(crate) fn consume(&mut self, author: InstitutionCode, id: &TransactionId, valid_until: Timestamp) {
        let minute = minute_of(valid_until);
        self.ids.entry(minute).or_default().add(Context::TransactionIds, author, &id.0);
        self.ids_added.insert(minute);
        self.executed.entry(id);
        let count = self.in_use.entry(author).or_default();
        *count = count.saturating_add(1);
    }

    /// Writes the slots to which the block added.
    pub(crate) fn close(self, overlay: &mut Overlay<'_>) -> Result<(), Unreadable> {
        for (minute, slot) in self.ids.into_iter().filter(|(minute, _)| self.ids_added.contains(minute)) {
            overlay.set(StateKey::TransactionIds(minute), Some(StateValue::TransactionIds(slot.into_state())))?;
        }
        for (minute, slot) in self.batches {
            overlay.set(StateKey::OrderedBatches(minute), Some(StateValue::OrderedBatches(slot.into_state())))?;
        }
        Ok(())
    }
}

/// Whether a transaction is of another chain or time.
pub(crate) fn out_of_place(chain: ChainId, now: Timestamp, content: &Transaction) -> Option<SkipReason> {
    if content.chain != chain {
        return Some(SkipReason::WrongChain);
    }
    if now >= content.valid_until {
        return Some(SkipReason::Expired);
    }
    // Saturation can only make a time beyond the end of time count as near.
    (content.valid_until > now.saturating_add(VALIDITY_MILLISECONDS_MAX)).then_some(SkipReason::TooFarAhead)
}

/// How many ids of an author's transactions are in the table at `now`.
pub(crate) fn ids_in_use(host: &impl StateRead, now: Timestamp, author: InstitutionCode) -> Result<u64, Unreadable> {
    let mut overlay = Overlay::new(host);
    let minute = minute_of(now);
    (minute..=minute.saturating_add(VALIDITY_MINUTES)).try_fold(0u64, |sum, live| {
        let slot = overlay.transaction_ids(live)?;
        let of_author = slot.and_then(|slot| slot.counts.iter().find(|(code, _)| *code == author));
        Ok(sum.saturating_add(of_author.map_or(0, |(_, count)| *count)))
    })
}

#[cfg(test)]
mod tests;

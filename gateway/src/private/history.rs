//! The outgoing payments in the ledger's history, and the marks that name places in it.
//!
//! - a position is the block's height, then the transaction's index, the instruction and the part, so it never changes;
//! - a mark has part of its block's digest, which covers all earlier blocks;
//! - the newest blocks are read once for all channels, and only if they continue the blocks that were read before.

use super::PrivateBooks;
use super::cancellations::{Recalled, recalled_by};
use super::ledger::{Block, Location};
use crate::books::{Mark, Outgoing, Page, Position, Queue};
use crate::fault::Fault;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound::{Excluded, Unbounded};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use syndic_client::api::booked::ReturnText;
use syndic_client::api::booking::{BOOKINGS_LIMIT_MAX, BookingsQuery};
use syndic_client::api::gateway::OutboundId;
use syndic_client::api::payment_record::PaymentRecord;
use syndic_client::api::text::DigestText;
use syndic_client::interbank::private_ledger::ReturnOrder;
use syndic_client::interbank::{Line, LineKind, Party, Uetr, clean_text};
use syndic_types::asset::AssetCode;
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::payment_record::PaymentRecordId;
use syndic_types::transaction::TransactionId;

/// The newest payments that are kept in memory, about a kilobyte each. Older ones are read again for each channel.
const RECENT_MAX: usize = 100_000;
/// Transactions whose payments are read at a time.
const READS_MAX: usize = 8;
/// How far a block's time may be ahead of this machine's clock, in milliseconds.
const CLOCK_MARGIN: u64 = 10_000;

/// A payment to a proxy account that the gateway did not make as a credit, or a notice to one.
#[derive(Debug, Clone)]
pub(super) struct Credit {
    pub(super) id: OutboundId,
    pub(super) asset: AssetCode,
    pub(super) amount: Amount,
    /// The currency of its channel.
    pub(super) carrier: AssetCode,
    /// Without the payer's name. A payment that must not be sent has a line that fails its check, so the engine returns it.
    pub(super) outgoing: Outgoing,
}

/// Every credit after one position and up to a block.
struct Window {
    after: Position,
    end: Mark,
    credits: BTreeMap<Position, Arc<Credit>>,
    by_id: BTreeMap<OutboundId, Arc<Credit>>,
    /// What its recalls name, each with the position of the last one.
    recalled: BTreeMap<Recalled, Position>,
}

#[derive(Default)]
pub(super) struct Recent {
    window: Mutex<Option<Window>>,
    /// Held while the window is extended.
    turn: tokio::sync::Mutex<()>,
    /// A height that the ledger is known to have reached but does not show, and since when.
    missing: Mutex<Option<(u64, Timestamp)>>,
}

pub(super) const fn height_of(position: Position) -> u64 {
    (position.0 >> 64) as u64
}

fn end_of(height: u64) -> Position {
    Position((u128::from(height) << 64) | u128::from(u64::MAX))
}

fn check_of(block: Digest) -> [u8; 8] {
    block.as_bytes().first_chunk().copied().unwrap_or_default()
}

/// The mark after everything in a block.
pub(super) fn mark_after(height: u64, block: Digest) -> Mark {
    Mark { position: end_of(height), check: check_of(block) }
}

pub(super) fn mark_of(at: Location, id: PaymentRecordId) -> Mark {
    let place = (u64::from(at.position) << 24) | (u64::from(id.instruction.instruction) << 16) | u64::from(id.part);
    Mark { position: Position((u128::from(at.height) << 64) | u128::from(place)), check: check_of(at.block) }
}

impl Window {
    fn empty(end: Mark) -> Self {
        Self { after: end.position, end, credits: BTreeMap::new(), by_id: BTreeMap::new(), recalled: BTreeMap::new() }
    }

    fn extend(&mut self, credits: Vec<Arc<Credit>>, end: Mark) {
        for credit in credits {
            self.recalled.extend(recalled_by(&credit.outgoing.line).map(|key| (key, credit.outgoing.mark.position)));
            self.by_id.insert(credit.id, Arc::clone(&credit));
            self.credits.insert(credit.outgoing.mark.position, credit);
        }
        while self.credits.len() > RECENT_MAX {
            let Some((position, oldest)) = self.credits.pop_first() else { break };
            self.by_id.remove(&oldest.id);
            if let Some(key) =
                recalled_by(&oldest.outgoing.line).filter(|key| self.recalled.get(key) == Some(&position))
            {
                self.recalled.remove(&key);
            }
            self.after = position;
        }
        self.end = end;
    }
}

impl Recent {
    fn window(&self) -> MutexGuard<'_, Option<Window>> {
        self.window.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn end(&self) -> Option<Mark> {
        self.window().as_ref().map(|window| window.end)
    }

    pub(super) fn find(&self, id: OutboundId) -> Option<Arc<Credit>> {
        self.window().as_ref()?.by_id.get(&id).cloned()
    }

    /// Those of some payments that a recall in the window names, and the position after which the window begins.
    pub(super) fn recalled(&self, payments: &[Recalled]) -> (BTreeSet<Uetr>, Position) {
        let guard = self.window();
        let Some(window) = guard.as_ref() else { return Default::default() };
        (
            payments.iter().filter(|key| window.recalled.contains_key(key)).map(|(uetr, ..)| *uetr).collect(),
            window.after,
        )
    }

    /// A page, unless it begins before the window.
    fn page(&self, queue: Queue, after: Position, until: Option<Position>, limit: usize) -> Option<Page> {
        let guard = self.window();
        let window = guard.as_ref().filter(|window| window.after <= after)?;
        let later = window.credits.range((Excluded(after), Unbounded)).map(|(_, credit)| credit);
        Some(page_of(later, window.end, queue, until, limit))
    }

    /// Whether a height is gone, given a tip below it. A lagging node cannot show a block that was made after the height
    /// was known to exist.
    fn is_gone(&self, height: u64, tip: Block, now: Timestamp) -> bool {
        let mut missing = self.missing.lock().unwrap_or_else(PoisonError::into_inner);
        let (height, since) = missing.filter(|(known, _)| tip.height < *known).unwrap_or((height, now));
        *missing = Some((height, since));
        tip.time > since.saturating_add(CLOCK_MARGIN)
    }
}

/// A queue's part of the credits that follow some position and reach to `end`.
fn page_of<'a>(
    credits: impl Iterator<Item = &'a Arc<Credit>>,
    end: Mark,
    queue: Queue,
    until: Option<Position>,
    limit: usize,
) -> Page {
    let wanted = credits.take_while(|credit| until.is_none_or(|until| credit.outgoing.mark.position <= until)).filter(
        |credit| queue.holds(credit.carrier, credit.outgoing.line.payer.account, credit.outgoing.line.payee.account),
    );
    let payments: Vec<Outgoing> = wanted.take(limit).map(|credit| credit.outgoing.clone()).collect();
    let end = payments.last().filter(|_| payments.len() == limit).map_or(end, |last| last.mark);
    Page { payments, end }
}

impl PrivateBooks {
    /// Checks that the history still has a mark.
    pub(super) async fn check_mark(&self, mark: Mark) -> Result<(), Fault> {
        let height = height_of(mark.position);
        let difference = match self.ledger.block(height).await? {
            Some(block) if check_of(block.digest) == mark.check => return Ok(()),
            Some(block) => {
                format!("its block {height} is {}, but was {}...", block.digest, hex::encode(mark.check))
            }
            None => {
                let tip = self.ledger.tip().await?;
                let shortfall = format!("it ends at block {}, but had reached block {height}", tip.height);
                if tip.height >= height || !self.recent.is_gone(height, tip, self.ledger.now()) {
                    return Err(Fault::unavailable(format!("the private ledger's node is behind: {shortfall}")));
                }
                shortfall
            }
        };
        Err(Fault::stopped(format!(
            "the private ledger was restored to an earlier state or replaced: {difference}; recover it, or run \
             `syndic-gateway resume` to see what is lost"
        )))
    }

    /// Reads the new blocks, and returns the end of the history.
    pub(super) async fn refresh(&self) -> Result<Mark, Fault> {
        let _turn = self.recent.turn.lock().await;
        let tip = self.ledger.tip().await?;
        let end = mark_after(tip.height, tip.digest);
        let mut credits = None;
        if let Some(known) = self.recent.end() {
            if known == end {
                return Ok(end);
            }
            if known.position >= end.position {
                self.check_mark(known).await?;
                return Ok(known);
            }
            self.ledger.require_height(tip.height);
            // Both follow the reading of the tip. The payments are used only if the check passes.
            let (continues, read) = futures::join!(
                self.check_mark(known),
                self.read_blocks(height_of(known.position), tip.height, BookingsQuery::default())
            );
            continues?;
            let (records, through) = read?;
            if through == tip.height {
                credits = Some(self.lines_of_blocks(records, height_of(known.position), through).await?);
            }
        }
        self.ledger.require_height(tip.height);
        let mut window = self.recent.window();
        match (window.as_mut(), credits) {
            (Some(window), Some(credits)) => window.extend(credits, end),
            // After a long gap, each channel catches up by itself.
            _ => *window = Some(Window::empty(end)),
        }
        Ok(end)
    }

    pub(super) async fn page(
        &self,
        queue: Queue,
        after: Position,
        until: Option<Position>,
        limit: usize,
    ) -> Result<Page, Fault> {
        let is_enough = |end: &Mark| until.map_or(end.position > after, |until| end.position >= until);
        let end = match self.recent.end().filter(is_enough) {
            Some(end) => end,
            None => self.refresh().await?,
        };
        let needed = until.unwrap_or(after).max(after);
        if end.position < needed {
            let (has, needs) = (height_of(end.position), height_of(needed));
            return Err(Fault::unavailable(format!("the private ledger is at block {has}, before block {needs}")));
        }
        if until.is_some_and(|until| until <= after) {
            return Ok(Page { payments: Vec::new(), end });
        }
        if let Some(page) = self.recent.page(queue, after, until, limit) {
            return Ok(page);
        }
        let skipped = height_of(Position(after.0.saturating_add(1))).saturating_sub(1);
        let last = height_of(until.unwrap_or(end.position));
        let filter = BookingsQuery { institution: Some(queue.channel.to.to_string()), ..BookingsQuery::default() };
        let (records, through) = self.read_blocks(skipped, last, filter).await?;
        let credits = self.lines_of_blocks(records, skipped, through).await?;
        let behind = || Fault::unavailable(format!("the private ledger's node has not reached block {through}"));
        let block = self.ledger.block(through).await?.ok_or_else(behind)?;
        let later = credits.iter().filter(|credit| credit.outgoing.mark.position > after);
        Ok(page_of(later, mark_after(through, block.digest), queue, until, limit))
    }

    /// The payments of one or more whole blocks after a height and at most up to another, and the last of those blocks.
    pub(super) async fn read_blocks(
        &self,
        after: u64,
        last: u64,
        filter: BookingsQuery,
    ) -> Result<(Vec<PaymentRecord>, u64), Fault> {
        let mut query =
            BookingsQuery { after: Some(format!("{after}:{}", u32::MAX)), limit: Some(BOOKINGS_LIMIT_MAX), ..filter };
        let mut records: Vec<PaymentRecord> = Vec::new();
        let through = loop {
            let page = self.ledger.payments(&query).await?;
            if let Some(missing) = page.missing_through.filter(|missing| missing.0 > after) {
                return Err(Fault::stopped(format!(
                    "the private ledger's node lacks the blocks up to {missing}, but the gateway needs those after \
                     {after}: give it nodes with the full history"
                )));
            }
            records.extend(page.payments);
            let Some(next) = page.next else { break last };
            let complete = complete_through(&next).filter(|_| query.after.as_ref() != Some(&next));
            let complete = complete.ok_or_else(|| Fault::unavailable("the private ledger gave an invalid cursor"))?;
            if complete > after {
                break complete.min(last);
            }
            query.after = Some(next);
        };
        records.retain(|record| record.height.0 <= through);
        Ok((records, through))
    }

    /// The payments of some transactions. Unknown transactions have none.
    pub(super) async fn payments_of(
        &self,
        transactions: BTreeSet<TransactionId>,
    ) -> Result<BTreeMap<OutboundId, PaymentRecord>, Fault> {
        let query = |id: TransactionId| BookingsQuery {
            transaction: Some(DigestText(id.0)),
            limit: Some(BOOKINGS_LIMIT_MAX),
            ..BookingsQuery::default()
        };
        let (queries, mut found) = (transactions.into_iter().map(query).collect::<Vec<_>>(), BTreeMap::new());
        for some in queries.chunks(READS_MAX) {
            let reads: Vec<_> = some.iter().map(|query| self.ledger.payments(query)).collect();
            let pages = futures::future::try_join_all(reads).await?;
            for record in pages.into_iter().flat_map(|page| page.payments) {
                found.insert(id_of(&record)?, record);
            }
        }
        Ok(found)
    }

    /// The credits among some payments, in the same order.
    pub(super) async fn credits_of(&self, mut records: Vec<PaymentRecord>) -> Result<Vec<Arc<Credit>>, Fault> {
        let parties: Vec<_> = records
            .iter()
            .flat_map(|record| record.originator.iter().chain(&record.beneficiary))
            .map(|own| own.0)
            .collect();
        if records.iter().filter_map(|record| record.beneficiary.as_ref()).any(|payee| self.is_customer(payee.0))
            || parties.iter().any(|party| self.is_own_proxy(*party))
        {
            self.ledger.require_height(records.iter().map(|record| record.height.0).max().unwrap_or_default());
            self.learn_numbers(&parties).await?;
        }
        records.retain(|record| {
            record.beneficiary.as_ref().is_some_and(|payee| self.is_proxy(payee.0))
                && record.originator.as_ref().is_none_or(|payer| payer.0 != self.position && !self.is_proxy(payer.0))
        });
        let ids = records.iter().map(id_of).collect::<Result<Vec<OutboundId>, Fault>>()?;
        let transactions: Vec<TransactionId> = ids.iter().map(|id| id.0.instruction.transaction).collect();
        let (chain, locations) = (self.ledger.chain().await?, self.ledger.locate(&transactions).await?);
        let details = self.ledger.details(&Vec::from_iter(ids.iter().map(|id| id.0.instruction))).await?;
        let details: BTreeMap<_, _> = details.into_iter().map(|each| (each.payment.0, each.details)).collect();
        let mut credits = Vec::new();
        for (id, record) in ids.into_iter().zip(records) {
            let at = locations.get(&id.0.instruction.transaction).copied().filter(|at| at.height == record.height.0);
            let at = at.ok_or_else(|| Fault::unavailable(format!("the private ledger cannot locate payment {id}")))?;
            let (asset, amount, time) = (record.asset.0, Amount::new(record.amount.0), Timestamp::new(record.time.0));
            let carrier = self.carrier_of(asset, time).await?;
            let Some(mut line) = self.line_of(chain, id, &record) else { continue };
            if let Some(given) = details.get(&id.0.instruction) {
                super::details::describe(&mut line, given.as_ref());
            }
            self.describe_return(&record, &mut line).await?;
            if carrier != asset {
                line.amount = Amount::ZERO;
            }
            let outgoing = Outgoing { mark: mark_of(at, id.0), time, line, id: Some(id) };
            credits.push(Arc::new(Credit { id, asset, amount, carrier, outgoing }));
        }
        Ok(credits)
    }

    fn line_of(&self, chain: ChainId, id: OutboundId, record: &PaymentRecord) -> Option<Line> {
        let payee = record.beneficiary.as_ref()?.0;
        // A mint has no payer. As its own payer, it fails the line's check.
        let payer = record.originator.as_ref().map_or(payee, |payer| payer.0);
        let remittance = record.remittance.as_deref().unwrap_or_default();
        let order = remittance.parse::<ReturnOrder>().ok().filter(|_| payer == self.suspense);
        let (uetr, kind, payer, remittance) = match order {
            Some(ReturnOrder { reason, original, payee }) => {
                (Uetr::of_return(original), LineKind::Return { original, reason }, payee, "")
            }
            None => (Uetr::of_payment(chain, id.0), LineKind::Payment, payer, remittance),
        };
        let reference = record.end_to_end_id.as_deref().or(record.order.as_deref()).unwrap_or_default();
        let line = Line::new(uetr, kind, Amount::new(record.amount.0), Party::new(payer, ""), Party::new(payee, ""));
        Some(Line {
            end_to_end_id: clean_text(reference),
            remittance: ReturnText::escape(clean_text(remittance)),
            ..line
        })
    }
}

fn id_of(record: &PaymentRecord) -> Result<OutboundId, Fault> {
    record
        .record_id()
        .map(OutboundId)
        .ok_or_else(|| Fault::unavailable("the private ledger gave an invalid payment id"))
}

/// The last block that a page has finished, given its `next`.
pub(super) fn complete_through(next: &str) -> Option<u64> {
    let (height, position) = next.split_once(':')?;
    let (height, position): (u64, u32) = (height.parse().ok()?, position.parse().ok()?);
    if position == u32::MAX { Some(height) } else { height.checked_sub(1) }
}

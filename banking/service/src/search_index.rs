//! Keeping the search index up to date. The first search or duplicate check builds it, so a node that nobody asks has none. From then
//! on a task indexes new and backfilled blocks, and prunes the index with the history; a request indexes what the task has not yet.
//!
//! An upgrade keeps the index. New terms are a [`LaterKind`], which only the searches that need it wait for.

use crate::Service;
use crate::access::caller::Scope;
use crate::access::grants::grant_in;
use crate::billing::fees;
use crate::duplicates::gathering;
use crate::duplicates::gathering::terms::Between;
use crate::failure::Failure;
use crate::history::bookings::{BookingReader, Posted};
use crate::history::outcome::postings_of;
use crate::history::terms::grant_term;
use crate::history::terms::terms_of_checks;
use crate::history::terms::{
    amount_term, conclusion_term, conversion_term, converted_points, id_term, lacking_term, outgoing_term, pair_term,
    refused_id_term, refused_term, release_term, reversal_term, reversed_term,
};
use crate::statuses::incidents::Reversal;
use crate::statuses::other_banks::{Conclusion, Effect, leaves, other_banks};
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::Duration;
use syndic_api_schema::bank::suspense_account;
use syndic_api_schema::booking::BookingsQuery;
use syndic_api_schema::gateway::GatewayInfo;
use syndic_api_schema::payment_record::Conversion;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::uetr::Uetr;
use syndic_node_core::process::host;
use syndic_rules::duplicates::decisions::second_key;
use syndic_rules::sale_numbers::typed_number;
use syndic_storage::{SearchIndex, StorageError, Term};
use syndic_types::account::AccountId;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::instruction::Actor;
use syndic_types::numbers::Height;
use syndic_types::payment_record::{Leg, Payment};
use syndic_types::receipt::Outcome;
use tokio::time::Instant;

/// For how long one request indexes before it asks to be repeated.
const INDEXING_MAX: Duration = Duration::from_secs(3);
/// For how long a gap is filled at a time. Every duplicate check may have to wait for that.
const GAP_STEP_MAX: Duration = Duration::from_millis(200);
/// The terms of several blocks are written together, once there are so many.
const STEP_TERMS: usize = 150_000;
/// How often new blocks are indexed.
const INDEXING_INTERVAL: Duration = Duration::from_secs(2);
/// The pause between two steps of indexing, and after a failure.
const STEP_PAUSE: Duration = Duration::from_millis(10);
const FAILURE_PAUSE: Duration = Duration::from_secs(60);
/// The version of the terms that every index has. Raising it makes every node build its index again: add a [`LaterKind`] instead.
const TERMS_VERSION: u8 = 9;

/// The terms that the index of an earlier release lacks. Their numbers are stored.
#[derive(Debug, Clone, Copy)]
pub(crate) enum LaterKind {
    /// The numbers that cashiers typed, as end-to-end ids.
    TypedNumbers = 0,
    /// The points that were converted.
    Conversions = 1,
}

impl LaterKind {
    const ALL: [Self; 2] = [Self::TypedNumbers, Self::Conversions];

    /// The kind that a search needs beside the original ones. Gateways search for UETRs, and must not wait.
    pub(crate) fn of_query(query: &BookingsQuery) -> Option<Self> {
        query.end_to_end_id.as_ref().filter(|id| id.parse::<Uetr>().is_err()).map(|_| Self::TypedNumbers)
    }
}

/// The index, once it is open.
#[derive(Default)]
pub struct Search(Mutex<Option<Arc<SearchIndex>>>);

fn parties(account: AccountId) -> [Option<Actor>; 3] {
    [Some(Actor::Account(account)), Some(Actor::Institution(account.institution)), None]
}

/// The terms by which a private ledger's payments to other banks, and their outcomes, are found.
fn gateway_terms(service: &Service, gateway: &GatewayInfo, posted: &Posted<'_>) -> BTreeSet<Term> {
    let mut terms = BTreeSet::new();
    for payment in posted.payments().into_iter().flatten() {
        if leaves(gateway, payment.originator, payment.beneficiary) {
            terms.insert(outgoing_term(Uetr::of_payment(service.shared.chain, payment.id)));
        }
        if payment.originator == Some(suspense_account(gateway.bank.0)) {
            terms.extend(payment.references.order.as_ref().map(|order| release_term(order.id.as_str())));
        }
    }
    if let Some(conclusion) = Conclusion::of(gateway, posted) {
        terms.insert(conclusion_term(conclusion.payment));
        if conclusion.effect != Effect::Settled {
            terms.extend(conclusion.parties.into_iter().flat_map(parties).map(reversed_term));
        }
    }
    terms
}

/// The terms by which the returns, recalls and refused payments of a transaction are found.
fn incident_terms(service: &Service, posted: &Posted<'_>, position: u32) -> Result<BTreeSet<Term>, Failure> {
    let mut terms = BTreeSet::from_iter(posted.instructions.is_none().then(lacking_term));
    let applied = posted.instructions.filter(|_| !matches!(posted.receipt.outcome, Outcome::Refused(_)));
    terms.extend(
        applied
            .into_iter()
            .flatten()
            .filter_map(second_key)
            .map(|(_, payment)| gathering::terms::decision_term(payment)),
    );
    terms.extend(applied.into_iter().flatten().filter_map(grant_in).map(|(key, _)| grant_term(key)));
    terms.extend(conversion_terms(posted));
    terms.extend(fees::terms::of_mandates(posted.receipt));
    terms.extend(terms_of_checks(posted.receipt));
    for reversal in Reversal::all_of(posted) {
        terms.insert(reversal_term(reversal.original.transaction));
        let accounts = [reversal.payer, reversal.payee].into_iter().chain(reversal.creditor);
        terms.extend(accounts.flat_map(parties).map(reversed_term));
    }
    for payment in service.refused_payments(posted, position, &Scope::All)? {
        terms.extend(payment.sides().flat_map(|(sender, _)| parties(sender)).map(refused_term));
        terms.extend(payment.end_to_end_id.iter().chain(&payment.order).map(|id| refused_id_term(id)));
        terms
            .extend(typed_number(payment.end_to_end_id.as_deref(), payment.remittance.as_deref()).map(refused_id_term));
        if let (Some(payer), Some(run), Some(id)) = (&payment.originator, &payment.run, &payment.order) {
            terms.insert(Between::new(payer.0, payment.beneficiary.as_ref().map(|payee| payee.0)).refused(run, id));
        }
    }
    Ok(terms)
}

fn conversion_terms(posted: &Posted<'_>) -> Vec<Term> {
    let applied = posted.instructions.filter(|_| !matches!(posted.receipt.outcome, Outcome::Refused(_)));
    applied.into_iter().flatten().filter_map(converted_points).flatten().map(conversion_term).collect()
}

fn terms_of(posted: &Posted<'_>) -> BTreeSet<Term> {
    let pair = |one: Option<AccountId>, other: Option<AccountId>| Some(pair_term(one?, other?));
    let mut terms = BTreeSet::new();
    for leg in Leg::all_of(postings_of(posted.receipt)) {
        terms.extend(pair(leg.from, leg.to));
        terms.insert(amount_term(leg.amount.get()));
    }
    let Some(payments) = posted.payments() else {
        terms.extend(Conversion::all_of(posted.receipt).map(|each| pair_term(each.originator, each.beneficiary)));
        return terms;
    };
    for payment in payments {
        terms.extend(gathering::terms::of(&payment));
        terms.extend(fees::terms::of_payment(posted, &payment).into_iter().flatten());
        let id = payment.references.end_to_end_id.as_deref();
        terms.extend(id.into_iter().chain(typed_number(id, payment.references.remittance.as_deref())).map(id_term));
        terms.extend(payment.references.order.as_ref().map(|order| id_term(order.id.as_str())));
        if payment.legs.len() > 1 {
            terms.extend(pair(payment.originator, payment.beneficiary));
        }
    }
    terms
}

/// What the index remembers of its last block.
fn mark_of(block: Digest) -> Digest {
    hash::hash_of(Context::Name, &(TERMS_VERSION, block))
}

/// The answer when the index cannot be opened or written. Other reads still work, so this is no internal error.
fn unavailable(error: StorageError) -> Failure {
    tracing::warn!("cannot update the search index: {error}");
    Failure::new(
        ProblemKind::NotReady,
        "this node cannot update its search index: its disk is full or failing, or a file is damaged",
    )
    .with_hint("use another node, or list an account's bookings without a search filter; this node's log has the cause")
}

fn is_being_built(left: u64) -> Failure {
    Failure::new(ProblemKind::NotReady, format!("the search index is being built: {left} blocks are left"))
        .with_hint("repeat the request, which continues the work")
        .with_instance(syndic_api_schema::problem::SEARCH_INDEX)
}

/// Extends the index with the chain and prunes it with the history, for as long as the API exists.
pub async fn maintain(service: Weak<Service>) {
    let mut pause = INDEXING_INTERVAL;
    loop {
        tokio::time::sleep(pause).await;
        let Some(service) = service.upgrade() else { return };
        pause = match host::blocking(move || service.update_index()).await {
            Ok(Ok(1..)) => STEP_PAUSE,
            Ok(Err(failure)) => {
                tracing::warn!("cannot maintain the search index: {}", failure.0.detail);
                FAILURE_PAUSE
            }
            _ => INDEXING_INTERVAL,
        };
    }
}

impl Service {
    /// Works on the index alone. After a failure the index is closed, so that it is opened again once its disk works.
    fn with_index<T>(&self, work: impl FnOnce(&Arc<SearchIndex>) -> Result<T, Failure>) -> Result<T, Failure> {
        let mut open = self.search.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(damaged) = open.take_if(|index| index.damage().is_some() && Arc::strong_count(index) == 1) {
            tracing::warn!("rebuilding the search index, which has a checksum error");
            drop(damaged);
            SearchIndex::delete(&self.shared.data).map_err(unavailable)?;
        }
        let index = match open.take() {
            Some(index) => index,
            None => Arc::new(SearchIndex::open(&self.shared.data, self.shared.chain).map_err(unavailable)?),
        };
        let result = work(&index);
        // While a reader still has it, it could not be opened again.
        if result.is_ok() || index.damage().is_some() || Arc::strong_count(&index) > 1 {
            *open = Some(index);
        }
        result
    }

    /// The index with all of these blocks that the node has.
    pub fn indexed(&self, heights: &Range<Height>) -> Result<Arc<SearchIndex>, Failure> {
        self.indexed_with(None, heights)
    }

    /// The same with a later kind of terms.
    pub(crate) fn indexed_with(
        &self,
        kind: Option<LaterKind>,
        heights: &Range<Height>,
    ) -> Result<Arc<SearchIndex>, Failure> {
        self.indexed_store()?;
        let (index, left) = self.with_index(|index| {
            let left = match (self.extend_index(index, heights)?, kind) {
                (0, Some(kind)) => self.fill_gap(index, kind, heights.start)?,
                (left, _) => left,
            };
            Ok((Arc::clone(index), left))
        })?;
        if left > 0 { Err(is_being_built(left)) } else { Ok(index) }
    }

    /// One step of indexing in the background, if the node has an index. Returns how many blocks are left.
    pub fn update_index(&self) -> Result<u64, Failure> {
        let shared = &self.shared;
        if shared.board.is_resting()
            || *shared.stopping.borrow()
            || !shared.store.has_indexes()
            || !SearchIndex::exists(&shared.data)
        {
            return Ok(0);
        }
        self.with_index(|index| {
            let kept = self.heights_kept()?;
            if kept.start.get() > 1 {
                index.prune(kept.start).map_err(unavailable)?;
            }
            // The newest blocks come first, because every duplicate check needs them.
            let mut left = self.extend_index(index, &(kept.end..kept.end))?;
            if left == 0 {
                left = self.extend_index(index, &kept)?;
            }
            for kind in LaterKind::ALL {
                if left == 0 {
                    left = self.fill_gap(index, kind, kept.start)?;
                }
            }
            Ok(left)
        })
    }

    /// Indexes new blocks, and then backfilled ones, for a limited time. Returns how many of the wanted blocks are left.
    fn extend_index(&self, index: &SearchIndex, wanted: &Range<Height>) -> Result<u64, Failure> {
        let kept = self.heights_kept()?;
        let started = Instant::now();
        // A new index begins with the wanted blocks, and then grows in both directions.
        let start = wanted.start.max(kept.start).min(kept.end.saturating_sub(1).max(kept.start));
        let mut first = start;
        let mut next = start;
        let mut gaps = LaterKind::ALL.map(|_| Height::ZERO);
        // After a restore or a disaster recovery the chain may be another than the one that was indexed.
        if let Some((last, digest)) = index.indexed()?
            && last.saturating_add(1) >= kept.start
            && self.shared.store.block(last)?.is_some_and(|block| mark_of(block.digest()) == digest)
        {
            next = last.saturating_add(1);
            first = index.first()?.unwrap_or(next);
            for (gap, kind) in gaps.iter_mut().zip(LaterKind::ALL) {
                *gap = index.gap_end(kind as u8)?;
            }
        } else if index.first()? != Some(first) {
            index.begin_at(first, Vec::new()).map_err(unavailable)?;
        }
        let mut reader = BookingReader::new(self);
        // A bank is recorded before its first proxy account is opened, so this has the banks of all these blocks.
        let gateway = if next < wanted.end || first > start { other_banks(self)? } else { None };
        let mut terms = Vec::new();
        let mut is_done = next >= wanted.end;
        while !is_done {
            let height = next;
            let own = self.block_terms(&mut reader, next, gateway.as_ref())?;
            terms.extend(own.into_iter().map(|(term, position)| (term, height, position)));
            next = next.saturating_add(1);
            is_done = next >= wanted.end || started.elapsed() >= INDEXING_MAX;
            if is_done || terms.len() >= STEP_TERMS {
                let mark = mark_of(reader.block(height)?.digest);
                index.add_blocks(height, mark, std::mem::take(&mut terms), &gaps).map_err(unavailable)?;
            }
        }
        while first > start && started.elapsed() < INDEXING_MAX {
            first = first.saturating_sub(1);
            index.begin_at(first, self.block_terms(&mut reader, first, gateway.as_ref())?).map_err(unavailable)?;
        }
        Ok(wanted.end.since(next).saturating_add(first.since(start)))
    }

    /// Adds a later kind of terms to the indexed blocks from a height on, newest first and for a limited time. Returns how many
    /// are left.
    fn fill_gap(&self, index: &SearchIndex, kind: LaterKind, from: Height) -> Result<u64, Failure> {
        let kept = self.heights_kept()?;
        let from = from.max(kept.start).max(index.first()?.unwrap_or(kept.end));
        let mut end = index.gap_end(kind as u8)?.min(kept.end);
        if end <= from {
            return Ok(0);
        }
        let (started, gateway, mut reader) = (Instant::now(), other_banks(self)?, BookingReader::new(self));
        let mut terms = Vec::new();
        while end > from && terms.len() < STEP_TERMS && started.elapsed() < GAP_STEP_MAX {
            end = end.saturating_sub(1);
            let new = self.later_terms(&mut reader, end, kind)?;
            if !new.is_empty() {
                let all = self.block_terms(&mut reader, end, gateway.as_ref())?.into_iter();
                terms.extend(all.filter(|(term, _)| new.contains(term)).map(|(term, position)| (term, end, position)));
            }
        }
        index.fill_gap(kind as u8, end, terms).map_err(unavailable)?;
        Ok(end.since(from))
    }

    /// A block's terms of a later kind. [`Self::block_terms`] has them too.
    fn later_terms(
        &self,
        reader: &mut BookingReader<'_>,
        height: Height,
        kind: LaterKind,
    ) -> Result<BTreeSet<Term>, Failure> {
        let mut terms = BTreeSet::new();
        for position in (0..u32::MAX).take(reader.block(height)?.receipts.len()) {
            let read = |posted: &Posted<'_>| -> Result<(), Failure> {
                if let LaterKind::Conversions = kind {
                    terms.extend(conversion_terms(posted));
                    return Ok(());
                }
                for Payment { references, .. } in posted.payments().into_iter().flatten() {
                    let typed = typed_number(references.end_to_end_id.as_deref(), references.remittance.as_deref());
                    terms.extend(typed.map(id_term));
                }
                for refused in self.refused_payments(posted, position, &Scope::All)? {
                    let typed = typed_number(refused.end_to_end_id.as_deref(), refused.remittance.as_deref());
                    terms.extend(typed.map(refused_id_term));
                }
                Ok(())
            };
            reader.any_at((height, position), read)?.transpose()?;
        }
        Ok(terms)
    }

    /// Each term of a block, with the position of a transaction that has it.
    fn block_terms(
        &self,
        reader: &mut BookingReader<'_>,
        height: Height,
        gateway: Option<&GatewayInfo>,
    ) -> Result<Vec<(Term, u32)>, Failure> {
        let count = reader.block(height)?.receipts.len();
        let mut terms = Vec::new();
        for position in (0..u32::MAX).take(count) {
            let own = reader.at((height, position), |_| true, terms_of)?;
            let incidents = reader.any_at((height, position), |posted| incident_terms(self, posted, position))?;
            terms.extend(own.into_iter().chain(incidents.transpose()?).flatten().map(|term| (term, position)));
            if let Some(gateway) = gateway {
                let found = reader.any_at((height, position), |posted| gateway_terms(self, gateway, posted))?;
                terms.extend(found.into_iter().flatten().map(|term| (term, position)));
            }
        }
        Ok(terms)
    }
}

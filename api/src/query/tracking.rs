//! The status of a transaction's payments, from the later transactions that return or recall them.

use super::Api;
use super::bookings::{BookingReader, Posted};
use super::incidents::{Reversal, creditor_of};
use super::search::{lacking_term, reversal_term};
use crate::access::caller::Scope;
use crate::server::error::Failure;
use std::ops::Range;
use std::sync::Arc;
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_record::{PaymentRecord, PaymentRecordKind};
use syndic_api_schema::payment_status::{PaymentStatus, TrackedPayment};
use syndic_api_schema::text::AccountText;
use syndic_storage::SearchIndex;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::{Amount, Height};
use syndic_types::payment_record::Payment;
use syndic_types::transaction::TransactionId;

/// About how many transactions with returns and recalls are read for the payments of one transaction.
const REVERSALS_MAX: usize = 10_000;

/// A transaction, by its height and position.
pub(crate) type Place = (Height, u32);

/// A payment, and the transactions that returned or recalled it, oldest first.
pub(crate) struct Tracked {
    instruction: PaymentId,
    part: Option<u16>,
    pub(crate) payment: TrackedPayment,
    pub(crate) changes: Vec<Place>,
}

impl Tracked {
    fn all_of(posted: &Posted<'_>, scope: &Scope) -> Option<Vec<Self>> {
        let instructions = posted.instructions?;
        let tracked = |payment: Payment| {
            let id = payment.id;
            let creditor = instructions.get(usize::from(id.instruction.instruction)).and_then(creditor_of);
            let paid = TrackedPayment::paid(PaymentRecord::of(posted.block, payment, |leg| scope.sees_leg(leg))?);
            let payment = TrackedPayment { creditor: creditor.map(AccountText), ..paid };
            Some(Self { instruction: id.instruction, part: Some(id.part), payment, changes: Vec::new() })
        };
        Some(posted.payments()?.into_iter().filter_map(tracked).collect())
    }

    /// A payment that this node's history lacks, as far as a return or a recall describes it.
    fn described_by(reversal: &Reversal) -> Self {
        let (stated, part) = (reversal.stated.as_ref(), reversal.part);
        let kind =
            if reversal.creditor.is_some() { PaymentRecordKind::DirectDebit } else { PaymentRecordKind::Transfer };
        let amount = stated.map(|original| original.amount).or(reversal.returned).unwrap_or(Amount::ZERO);
        let (time, parties) =
            (stated.map_or(reversal.time, |original| original.time), (reversal.payer, reversal.payee));
        let payment = TrackedPayment {
            id: Some(format!("{}{}", reversal.original, part.map(|part| format!(".{part}")).unwrap_or_default())),
            creditor: reversal.creditor.map(AccountText),
            end_to_end_id: stated.and_then(|original| original.end_to_end_id.as_ref()).map(ToString::to_string),
            ..TrackedPayment::between(PaymentStatus::Paid, kind, time, parties, (reversal.asset, amount))
        };
        Self { instruction: reversal.original, part, payment, changes: Vec::new() }
    }

    fn is_subject_of(&self, reversal: &Reversal) -> bool {
        let payment = &self.payment;
        self.instruction == reversal.original
            && (reversal.part.is_none() || reversal.part == self.part)
            && payment.asset.0 == reversal.asset
            && payment.originator == Some(AccountText(reversal.payer))
            && (reversal.creditor.is_some() || payment.beneficiary == Some(AccountText(reversal.payee)))
            && reversal.stated.as_ref().is_none_or(|original| original.amount.get() == payment.amount.0)
    }

    fn apply(&mut self, place: Place, reversal: Reversal) {
        let payment = &mut self.payment;
        payment.status = if reversal.returned.is_some() { PaymentStatus::Returned } else { PaymentStatus::Recalled };
        if let Some(amount) = reversal.returned {
            payment.returned = Some(Whole(payment.returned.unwrap_or_default().0.saturating_add(amount.get())));
        }
        payment.changed = Some(Whole(reversal.time.get()));
        payment.reason_code = reversal.code;
        payment.reason = reversal.reason;
        self.changes.push(place);
    }
}

/// Reads payments with their statuses, for one request.
pub(crate) struct Tracker<'a> {
    api: &'a Api,
    scope: &'a Scope,
    pub(crate) index: Arc<SearchIndex>,
    /// The blocks that this node has, all of which are indexed.
    kept: Range<Height>,
    /// One for payments and one for their reversals, because each keeps its last block and batch.
    originals: BookingReader<'a>,
    reversals: BookingReader<'a>,
    /// The last block with a transaction that was needed and could not be read.
    pub(crate) missing_through: Option<Height>,
}

impl<'a> Tracker<'a> {
    pub(crate) fn new(api: &'a Api, scope: &'a Scope) -> Result<Self, Failure> {
        let kept = api.heights_kept()?;
        let (index, originals, reversals) = (api.indexed(&kept)?, BookingReader::new(api), BookingReader::new(api));
        Ok(Self { api, scope, index, kept, originals, reversals, missing_through: None })
    }

    fn note_missing(&mut self, height: Height) {
        self.missing_through = self.missing_through.max(Some(height));
    }

    /// Notes the last of some blocks with a transaction whose content the index lacks: it may have been a return.
    pub(crate) fn note_lacking(&mut self, heights: Range<Height>) -> Result<(), Failure> {
        if !heights.is_empty()
            && let Some(&(height, _)) = self.index.find(lacking_term(), heights, true, 1)?.first()
        {
            self.note_missing(height);
        }
        Ok(())
    }

    /// Notes that the blocks before those that this node has were needed, if there are any.
    pub(crate) fn note_pruned(&mut self) {
        let last = self.kept.start.saturating_sub(1);
        if last > Height::ZERO {
            self.note_missing(last);
        }
    }

    /// The returns, refunds and recalls of the transaction at a place.
    pub(crate) fn reversals_at(&mut self, place: Place) -> Result<Vec<Reversal>, Failure> {
        let found =
            self.reversals.any_at(place, |posted| posted.instructions.map(|_| Reversal::all_of(posted)))?.flatten();
        if found.is_none() {
            self.note_missing(place.0);
        }
        Ok(found.unwrap_or_default())
    }

    /// The refused payments of the transaction at a place.
    pub(crate) fn refused_at(&mut self, place: Place) -> Result<Vec<TrackedPayment>, Failure> {
        let (api, scope) = (self.api, self.scope);
        let read = |posted: &Posted<'_>| posted.instructions.map(|_| api.refused_payments(posted, place.1, scope));
        let found = self.originals.any_at(place, read)?.flatten().transpose()?;
        if found.is_none() {
            self.note_missing(place.0);
        }
        Ok(found.unwrap_or_default())
    }

    /// The place of a transaction, if this node has its block.
    pub(crate) fn place_of(&self, transaction: TransactionId) -> Result<Option<Place>, Failure> {
        let location = self.api.shared.store.transaction_location(&transaction)?;
        Ok(location.map(|at| (at.height, at.position)).filter(|(height, _)| *height >= self.kept.start))
    }

    /// The payments that a transaction made, or only those that were returned or recalled. The caller applies the scope.
    pub(crate) fn payments(
        &mut self,
        transaction: TransactionId,
        only_reversed: bool,
    ) -> Result<Vec<Tracked>, Failure> {
        let later = self.index.find(reversal_term(transaction), self.kept.clone(), false, REVERSALS_MAX)?;
        if later.len() >= REVERSALS_MAX {
            self.note_missing(self.kept.end.saturating_sub(1));
        }
        if only_reversed && later.is_empty() {
            return Ok(Vec::new());
        }
        let (scope, place) = (self.scope, self.place_of(transaction)?);
        let made = match place {
            Some(place) => self.originals.any_at(place, |posted| Tracked::all_of(posted, scope))?.flatten(),
            None => None,
        };
        let (is_known, mut all) = (made.is_some(), made.unwrap_or_default());
        for place in later {
            for reversal in
                self.reversals_at(place)?.into_iter().filter(|each| each.original.transaction == transaction)
            {
                if !is_known && !all.iter().any(|each| each.is_subject_of(&reversal)) {
                    all.push(Tracked::described_by(&reversal));
                }
                if let Some(subject) = all.iter_mut().find(|each| each.is_subject_of(&reversal)) {
                    subject.apply(place, reversal);
                }
            }
        }
        all.retain(|each| !only_reversed || !each.changes.is_empty());
        Ok(all)
    }
}

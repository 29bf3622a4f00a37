//! The status of a transaction's payments, from the later transactions that return or recall them, or that conclude
//! a payment to another bank.

mod chains;

use super::incidents::{Reversal, creditor_of};
use super::other_banks::{Conclusion, Effect, leaves, other_banks};
use crate::Service;
use crate::access::caller::Scope;
use crate::failure::Failure;
use crate::history::bookings::{BookingReader, Posted};
use crate::history::terms::{conclusion_term, lacking_term, outgoing_term, release_term, reversal_term};
use std::collections::{HashMap, VecDeque};
use std::ops::Range;
use std::sync::Arc;
use syndic_api_schema::gateway::GatewayInfo;
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_record::{PaymentRecord, PaymentRecordKind};
use syndic_api_schema::payment_status::{PaymentStatus, TrackedPayment};
use syndic_api_schema::reason::Reason;
use syndic_api_schema::text::AccountText;
use syndic_api_schema::uetr::Uetr;
use syndic_storage::SearchIndex;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::{Amount, Height};
use syndic_types::payment_record::{Payment, PaymentRecordId};
use syndic_types::transaction::TransactionId;

/// About how many transactions with returns and recalls are read for the payments of one transaction.
const REVERSALS_MAX: usize = 10_000;

/// A transaction, by its height and position.
pub(crate) type Place = (Height, u32);

/// A payment, and the transactions that returned or recalled it, oldest first.
pub(crate) struct Tracked {
    pub instruction: PaymentId,
    part: Option<u16>,
    pub payment: TrackedPayment,
    pub changes: Vec<Place>,
    /// The payments that gave some of it back, and that can be returned in turn.
    returns: Vec<PaymentRecordId>,
}

impl Tracked {
    const fn new(instruction: PaymentId, part: Option<u16>, payment: TrackedPayment) -> Self {
        Self { instruction, part, payment, changes: Vec::new(), returns: Vec::new() }
    }

    fn all_of(posted: &Posted<'_>, scope: &Scope) -> Option<Vec<Self>> {
        let instructions = posted.instructions?;
        let tracked = |payment: Payment| {
            let id = payment.id;
            let creditor = instructions.get(usize::from(id.instruction.instruction)).and_then(creditor_of);
            let paid = TrackedPayment::paid(PaymentRecord::of(posted.block, payment, |leg| scope.sees_leg(leg))?);
            let payment = TrackedPayment { creditor: creditor.map(AccountText), ..paid };
            Some(Self::new(id.instruction, Some(id.part), payment))
        };
        Some(posted.payments()?.into_iter().filter_map(tracked).collect())
    }

    /// A payment that this node's history lacks, as far as a return or a recall describes it.
    fn described_by(reversal: &Reversal) -> Self {
        let stated = reversal.stated.as_ref();
        let part = reversal.part;
        let kind =
            if reversal.creditor.is_some() { PaymentRecordKind::DirectDebit } else { PaymentRecordKind::Transfer };
        let amount = stated.map(|original| original.amount).or(reversal.returned).unwrap_or(Amount::ZERO);
        let time = stated.map_or(reversal.time, |original| original.time);
        let parties = (reversal.payer, reversal.payee);
        let payment = TrackedPayment {
            id: Some(format!("{}{}", reversal.original, part.map(|part| format!(".{part}")).unwrap_or_default())),
            creditor: reversal.creditor.map(AccountText),
            end_to_end_id: stated.and_then(|original| original.end_to_end_id.as_ref()).map(ToString::to_string),
            ..TrackedPayment::between(PaymentStatus::Paid, kind, time, parties, (reversal.asset, amount))
        };
        Self::new(reversal.original, part, payment)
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
        self.returns.extend(reversal.by);
        self.changes.push(place);
        self.changes.sort_unstable();
    }

    /// Adds a return to another bank that is not settled: pending, or failed with a conclusion. Nothing has gone back.
    fn apply_unsettled(&mut self, place: Place, time: u64, failure: Option<Conclusion>) {
        let payment = &mut self.payment;
        let stays_recalled = failure.is_some() && payment.status == PaymentStatus::Recalled;
        if payment.status != PaymentStatus::ReturnPending && !stays_recalled {
            payment.status = if failure.is_some() { PaymentStatus::ReturnFailed } else { PaymentStatus::ReturnPending };
            payment.changed = Some(Whole(failure.as_ref().map_or(time, |failure| failure.time)));
            payment.reason_code = failure.and_then(|failure| failure.code);
            payment.reason = None;
        }
        self.changes.push(place);
        self.changes.sort_unstable();
    }

    /// Corrects a payment to another bank by the gateway's bookings about it, after the ledger's returns are applied.
    /// Returns the amount that is in suspense.
    fn conclude(&mut self, conclusions: Vec<(Place, Conclusion)>) -> u64 {
        let mut in_suspense = 0_u64;
        let payment = &mut self.payment;
        let has_outcome = conclusions.iter().any(|(_, each)| each.effect.is_outcome());
        let is_settled = conclusions.iter().any(|(_, each)| each.effect == Effect::Settled);
        // Returning the refund of a failed return is another attempt, which counts for the first payment.
        if payment.kind == PaymentRecordKind::Return && has_outcome && !is_settled {
            self.returns.clear();
        }
        if !has_outcome && payment.status != PaymentStatus::Returned {
            payment.status = PaymentStatus::Pending;
        }
        for (place, conclusion) in conclusions {
            // The other bank chose the UETR that its return names.
            let is_reverse = |proxy: AccountId, asset: AssetCode| {
                (&payment.beneficiary, payment.asset.0) == (&Some(AccountText(proxy)), asset)
                    && payment.originator == conclusion.parties.first().copied().map(AccountText)
            };
            let left = payment.amount.0.saturating_sub(payment.returned.unwrap_or_default().0);
            let is_new = match conclusion.effect {
                Effect::Settled | Effect::Returned => false,
                Effect::Refunded => true,
                Effect::ReturnedLate(proxy, asset) => is_reverse(proxy, asset),
                Effect::TransferredBack(proxy, asset) => {
                    is_settled && is_reverse(proxy, asset) && conclusion.amount <= left
                }
            };
            if !is_new {
                continue;
            }
            if conclusion.release.is_some() {
                payment.status = PaymentStatus::InSuspense;
                in_suspense = in_suspense.saturating_add(conclusion.amount);
            } else if payment.status != PaymentStatus::InSuspense {
                payment.status = PaymentStatus::Returned;
            }
            // Clients read `in-suspense` without `returned` as the whole amount.
            if conclusion.release.is_none() || conclusion.amount < payment.amount.0 {
                let returned = payment.returned.unwrap_or_default().0.saturating_add(conclusion.amount);
                payment.returned = Some(Whole(returned));
            }
            payment.changed = Some(Whole(conclusion.time));
            payment.reason_code = conclusion.code;
            payment.reason = None;
            self.returns.extend(conclusion.credit);
            self.changes.push(place);
        }
        self.changes.sort_unstable();
        in_suspense
    }
}

/// Reads payments with their statuses, for one request.
pub(crate) struct Tracker<'a> {
    service: &'a Service,
    scope: &'a Scope,
    pub index: Arc<SearchIndex>,
    /// The blocks that this node has, all of which are indexed.
    kept: Range<Height>,
    /// One for payments and one for their reversals, because each keeps its last block and batch.
    originals: BookingReader<'a>,
    reversals: BookingReader<'a>,
    /// Set on a private ledger.
    gateway: Option<GatewayInfo>,
    /// For each transaction with a return that was followed: its payments that were returned in turn.
    links: HashMap<TransactionId, Vec<chains::Link>>,
    /// The last block with a transaction that was needed and could not be read.
    pub missing_through: Option<Height>,
}

impl<'a> Tracker<'a> {
    pub(crate) fn new(service: &'a Service, scope: &'a Scope) -> Result<Self, Failure> {
        Self::within(service, scope, service.heights_kept()?)
    }

    /// A tracker that reads only some of the node's blocks.
    pub(crate) fn within(service: &'a Service, scope: &'a Scope, kept: Range<Height>) -> Result<Self, Failure> {
        let index = service.indexed(&kept)?;
        let originals = BookingReader::new(service);
        let reversals = BookingReader::new(service);
        Ok(Self {
            service,
            scope,
            index,
            kept,
            originals,
            reversals,
            gateway: other_banks(service)?,
            links: HashMap::new(),
            missing_through: None,
        })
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
        let scope = self.scope;
        let read = |posted: &Posted<'_>| posted.instructions.map(|_| Reversal::with_words(posted, scope));
        let found = self.reversals.any_at(place, read)?.flatten();
        if found.is_none() {
            self.note_missing(place.0);
        }
        Ok(found.unwrap_or_default())
    }

    fn conclusion_at(&mut self, place: Place) -> Result<Option<Conclusion>, Failure> {
        let Some(gateway) = &self.gateway else { return Ok(None) };
        Ok(self.reversals.any_at(place, |posted| Conclusion::of(gateway, posted))?.flatten())
    }

    /// The transaction with the payment to another bank that the transaction at a place concludes.
    pub(crate) fn concluded_at(&mut self, place: Place) -> Result<Option<TransactionId>, Failure> {
        let Some(conclusion) = self.conclusion_at(place)? else { return Ok(None) };
        let made = self.index.find(outgoing_term(conclusion.payment), self.kept.clone(), false, 1)?;
        let Some(&made) = made.first() else {
            self.note_pruned();
            return Ok(None);
        };
        self.originals.any_at(made, |posted| posted.receipt.transaction)
    }

    /// The gateway's bookings about a payment to another bank, oldest first. None has a `release` that was made.
    fn conclusions(&mut self, payment: PaymentRecordId) -> Result<Vec<(Place, Conclusion)>, Failure> {
        let term = conclusion_term(Uetr::of_payment(self.service.shared.chain, payment));
        let mut all = Vec::new();
        for place in self.index.find(term, self.kept.clone(), false, REVERSALS_MAX)? {
            let Some(mut conclusion) = self.conclusion_at(place)? else {
                self.note_missing(place.0);
                continue;
            };
            if let Some(order) = &conclusion.release
                && !self.index.find(release_term(order), place.0..self.kept.end, false, 1)?.is_empty()
            {
                conclusion.release = None;
            }
            all.push((place, conclusion));
        }
        Ok(all)
    }

    fn leaves(&self, payer: Option<AccountId>, payee: Option<AccountId>) -> bool {
        self.gateway.as_ref().is_some_and(|gateway| leaves(gateway, payer, payee))
    }

    /// Whether it is another bank's recall of a refund that it has advanced. Only a full return ends that.
    fn is_recourse(&self, recall: &Reversal) -> bool {
        recall.returned.is_none()
            && recall.code.as_deref() == Some(Reason::MD06.as_str())
            && (recall.stated.is_none() || self.leaves(Some(recall.payee), Some(recall.payer)))
    }

    /// The repeats of a failed return: the returns of its refund at a place, restated as returns of the first payment.
    fn repeats(&mut self, failed: &Reversal, refunded: Place) -> Result<Vec<Reversal>, Failure> {
        let mut all = Vec::new();
        let Some(refund) = self.reversals_at(refunded)?.into_iter().find_map(|each| each.by) else { return Ok(all) };
        let term = reversal_term(refund.instruction.transaction);
        for place in self.index.find(term, self.kept.clone(), false, REVERSALS_MAX)? {
            let own = self.reversals_at(place)?.into_iter();
            all.extend(own.filter(|each| each.original == refund.instruction && each.by.is_some()).map(|each| {
                Reversal { original: failed.original, part: failed.part, stated: failed.stated.clone(), ..each }
            }));
        }
        Ok(all)
    }

    /// The refused payments of the transaction at a place.
    pub(crate) fn refused_at(&mut self, place: Place) -> Result<Vec<TrackedPayment>, Failure> {
        let service = self.service;
        let scope = self.scope;
        let read = |posted: &Posted<'_>| posted.instructions.map(|_| service.refused_payments(posted, place.1, scope));
        let found = self.originals.any_at(place, read)?.flatten().transpose()?;
        if found.is_none() {
            self.note_missing(place.0);
        }
        Ok(found.unwrap_or_default())
    }

    /// The place of a transaction, if this node has its block.
    pub(crate) fn place_of(&self, transaction: TransactionId) -> Result<Option<Place>, Failure> {
        let location = self.service.locate(&transaction)?;
        Ok(location.map(|at| (at.height, at.position)).filter(|(height, _)| *height >= self.kept.start))
    }

    /// Like [`Self::payments`], but every return counts, as it does for what the ledger still lets the payee return.
    pub(crate) fn gross_payments(
        &mut self,
        transaction: TransactionId,
        only_reversed: bool,
    ) -> Result<Vec<Tracked>, Failure> {
        let later = self.index.find(reversal_term(transaction), self.kept.clone(), false, REVERSALS_MAX)?;
        if later.len() >= REVERSALS_MAX {
            self.note_missing(self.kept.end.saturating_sub(1));
        }
        if only_reversed && later.is_empty() && self.gateway.is_none() {
            return Ok(Vec::new());
        }
        let scope = self.scope;
        let place = self.place_of(transaction)?;
        let made = match place {
            Some(place) => self.originals.any_at(place, |posted| Tracked::all_of(posted, scope))?.flatten(),
            None => None,
        };
        let is_known = made.is_some();
        let mut all = made.unwrap_or_default();
        let mut unsettled = Vec::new();
        let mut reversals = Vec::<(Place, Reversal)>::new();
        for place in later {
            for reversal in self.reversals_at(place)? {
                if reversal.declines {
                    reversals.retain(|(_, each)| {
                        each.original != reversal.original || each.returned.is_some() || self.is_recourse(each)
                    });
                } else if reversal.original.transaction == transaction {
                    reversals.push((place, reversal));
                }
            }
        }
        let mut reversals = VecDeque::from(reversals);
        let mut effective = Vec::new();
        let mut repeated = 0_usize;
        while let Some((place, reversal)) = reversals.pop_front() {
            if !is_known && !all.iter().any(|each| each.is_subject_of(&reversal)) {
                all.push(Tracked::described_by(&reversal));
            }
            if let Some(by) = reversal.by.filter(|_| self.leaves(Some(reversal.payee), Some(reversal.payer))) {
                match self.conclusions(by)?.into_iter().find(|(_, each)| each.effect.is_outcome()) {
                    None => unsettled.push((place, reversal, None)),
                    Some((_, outcome)) if outcome.effect == Effect::Settled => effective.push((place, reversal)),
                    Some(_) if repeated >= REVERSALS_MAX => self.note_missing(self.kept.end.saturating_sub(1)),
                    Some((refunded, failure)) => {
                        let repeats = self.repeats(&reversal, refunded)?;
                        let amounts = repeats.iter().filter_map(|each| each.returned);
                        if amounts.fold(failure.amount, |left, sent| left.saturating_sub(sent.get())) > 0
                            || repeats.is_empty()
                        {
                            unsettled.push((place, reversal, Some(failure)));
                        }
                        repeated = repeated.saturating_add(repeats.len());
                        // Lists find a payment only at a place that names it.
                        reversals.extend(repeats.into_iter().map(|each| (place, each)));
                    }
                }
            } else {
                effective.push((place, reversal));
            }
        }
        effective.sort_by_key(|(_, each)| (self.is_recourse(each), each.time));
        for (place, reversal) in effective {
            if let Some(subject) = all.iter_mut().find(|each| each.is_subject_of(&reversal)) {
                if self.is_recourse(&reversal) && subject.payment.returned >= Some(subject.payment.amount) {
                    subject.changes.push(place);
                    subject.changes.sort_unstable();
                } else {
                    subject.apply(place, reversal);
                }
            }
        }
        for (place, reversal, failure) in unsettled {
            if let Some(subject) = all.iter_mut().find(|each| each.is_subject_of(&reversal)) {
                subject.apply_unsettled(place, reversal.time.get(), failure);
            }
        }
        for each in &mut all {
            let [payer, payee] = [&each.payment.originator, &each.payment.beneficiary]
                .map(|party| party.as_ref().map(|account| account.0));
            if let Some(part) = each.part.filter(|_| self.leaves(payer, payee)) {
                let conclusions = self.conclusions(PaymentRecordId { instruction: each.instruction, part })?;
                let in_suspense = each.conclude(conclusions);
                let asset = each.payment.asset.0;
                if (1..each.payment.amount.0).contains(&in_suspense)
                    && let Some(decimals) = self.service.decimals_of(asset)
                {
                    let part = Amount::new(in_suspense).to_decimal(decimals);
                    each.payment.reason = Some(format!("only {part} {asset} is in suspense"));
                }
            } else if super::outbound_deposits::deposit(self.service, each.instruction.into())?
                .is_some_and(|own| !own.state.is_final())
            {
                each.conclude(Vec::new());
            }
        }
        all.retain(|each| !only_reversed || !each.changes.is_empty());
        Ok(all)
    }
}

#[cfg(test)]
mod tests {
    use super::super::other_banks::tests::{ALICE, BOB, internal, late, outcome, record, settlement, transferred};
    use super::*;

    const PLACE: Place = (Height::ZERO, 0);

    fn tracked(payer: &str, payee: &str) -> Tracked {
        let payment = TrackedPayment::paid(record(payer, payee, "rent"));
        Tracked::new(payment.instruction().unwrap(), Some(0), payment)
    }

    fn state(tracked: Tracked) -> (&'static str, Option<u64>, String) {
        let payment = tracked.payment;
        (payment.status.name(), payment.returned.map(|sum| sum.0), payment.reason_code.unwrap_or_default())
    }

    #[test]
    fn a_payment_to_another_bank_is_paid_only_while_it_is_settled() {
        let [position, suspense] = internal();
        let settled = outcome(record(BOB, &position, &settlement()));
        let parked = outcome(record(BOB, &suspense, "AC04 closed"));
        for (conclusions, (status, returned, code)) in [
            (vec![], ("pending", None, "")),
            (vec![settled.clone()], ("paid", None, "")),
            (vec![outcome(record(BOB, ALICE, "AB05 timeout"))], ("returned", Some(5), "AB05")),
            (vec![parked.clone()], ("in-suspense", None, "AC04")),
            (vec![Conclusion { release: None, ..parked }], ("returned", Some(5), "AC04")),
            (vec![settled.clone(), late(ALICE)], ("in-suspense", None, "AM05")),
            (vec![transferred(ALICE)], ("pending", None, "")),
            (vec![transferred(ALICE), settled.clone()], ("returned", Some(5), "AM05")),
            (vec![Conclusion { amount: 2, ..transferred(ALICE) }, settled.clone()], ("returned", Some(2), "AM05")),
            (vec![transferred(ALICE), settled.clone(), transferred(ALICE)], ("returned", Some(5), "AM05")),
            (vec![transferred("AB81-1002"), settled.clone()], ("paid", None, "")),
            (vec![transferred(ALICE), outcome(record(BOB, ALICE, "AB05 timeout"))], ("returned", Some(5), "AB05")),
            (vec![settled, late("AB81-1002")], ("paid", None, "")),
            (vec![late("AB81-1002")], ("pending", None, "")),
        ] {
            let mut payment = tracked(ALICE, BOB);
            payment.conclude(conclusions.into_iter().map(|each| (PLACE, each)).collect());
            assert_eq!(state(payment), (status, returned, code.to_owned()));
        }
    }

    #[test]
    fn a_partial_return_in_suspense_has_its_own_amount() {
        let [position, _] = internal();
        let settled = outcome(record(BOB, &position, &settlement()));
        let released = Conclusion { amount: 1, release: None, ..late(ALICE) };
        let all = [settled, released, Conclusion { amount: 2, ..late(ALICE) }];
        let mut payment = tracked(ALICE, BOB);
        assert_eq!(payment.conclude(all.into_iter().map(|each| (PLACE, each)).collect()), 2);
        assert_eq!(state(payment), ("in-suspense", Some(3), "AM05".to_owned()));
    }

    #[test]
    fn a_return_that_the_other_bank_has_not_accepted_gives_nothing_back() {
        let mut payment = tracked(BOB, ALICE);
        payment.apply_unsettled(PLACE, 1, Some(outcome(record(BOB, ALICE, "AC04 closed"))));
        assert_eq!(payment.payment.status, PaymentStatus::ReturnFailed);
        payment.apply_unsettled(PLACE, 2, None);
        assert_eq!(state(payment), ("return-pending", None, String::new()));
    }

    #[test]
    fn a_return_that_arrived_as_a_transfer_is_followed_and_the_refund_of_a_failed_return_is_not() {
        let [position, _] = internal();
        let settled = outcome(record(BOB, &position, &settlement()));
        let mut payment = tracked(ALICE, BOB);
        payment.conclude(vec![(PLACE, settled), (PLACE, transferred(ALICE))]);
        assert_eq!(payment.returns.len(), 1);

        payment.payment.kind = PaymentRecordKind::Return;
        payment.conclude(vec![(PLACE, outcome(record(BOB, ALICE, "AB05 timeout")))]);
        assert!(payment.returns.is_empty());
    }

    #[test]
    fn a_failed_return_leaves_a_recall_open() {
        let mut payment = tracked(BOB, ALICE);
        payment.payment.status = PaymentStatus::Recalled;
        payment.payment.reason_code = Some("MD06".to_owned());
        payment.apply_unsettled(PLACE, 1, Some(outcome(record(BOB, ALICE, "AB05 timeout"))));
        assert_eq!(state(payment), ("recalled", None, "MD06".to_owned()));
    }
}

//! The part of the duplicate check that reads blocks: only those to which the search index points for some row.

use super::terms::{self, Between, run_term};
use super::{Gathering, run_prefix};
use crate::duplicates::order_keys::has_old_keys;
use crate::failure::Failure;
use crate::history::bookings::{BookingReader, Posted};
use crate::history::missing::missing_history;
use crate::history::terms::{id_term, lacking_term, pair_term};
use crate::statuses::incidents::creditor_of;
use crate::statuses::tracking::{Place, Tracked, Tracker};
use http::StatusCode;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::ops::Range;
use syndic_api_schema::coverage::MISSING_HISTORY_HINT;
use syndic_api_schema::duplicates::identities::{DISTINCT_BYTES_MIN, canonical_invoice};
use syndic_api_schema::duplicates::spelling::{fold, invoice_reference, may_be_converted, text_digests};
use syndic_api_schema::duplicates::{ExistingPayment, ExistingState, IntendedPayment, LACKS_HISTORY_STATUS};
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_check::RECENT_PERIOD;
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::text::{AccountText, DigestText, IdentityText, PaymentText};
use syndic_rules::duplicates::decisions;
use syndic_rules::duplicates::{LOOK_BACK, invoice_texts, stated_day};
use syndic_storage::{SearchIndex, Term};
use syndic_types::account::AccountId;
use syndic_types::calendar::DAY;
use syndic_types::families::payment_order::remittance_digest;
use syndic_types::identity::Identity;
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::payment_record::{Payment, PaymentRecordId};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::used_keys;

/// How many of a term's newest transactions are read beyond one for each row, because some are returned or told apart.
const SPARE_READS: usize = 256;
/// How much of the history must be indexed before the first answer: the period in which a refused payment is an exception.
const INDEXED_MIN: u64 = 35 * DAY;

/// The terms to look up, each with the time from which its payments count, and how many transactions to read.
#[derive(Default)]
struct Lookups {
    terms: BTreeMap<Term, (u64, usize)>,
    /// The invoice references among them, of which the newest older payment is read too, for a warning.
    references: BTreeSet<Term>,
    /// The accounts whose payments are looked up by their ids alone, which other accounts use too.
    owners: BTreeSet<AccountId>,
    /// For each payer, the time from which the answer needs the history.
    needed: BTreeMap<AccountId, u64>,
}

impl Lookups {
    fn add(&mut self, term: Term, since: u64, reads: usize) {
        let (earliest, limit) = self.terms.entry(term).or_insert((since, SPARE_READS));
        *earliest = since.min(*earliest);
        *limit = limit.saturating_add(reads);
    }

    fn need(&mut self, payer: AccountId, since: u64) {
        self.needed.entry(payer).and_modify(|earliest| *earliest = since.min(*earliest)).or_insert(since);
    }
}

fn between(row: &IntendedPayment) -> Between {
    Between::new(row.payer.0, row.payee.as_ref().map(|payee| payee.0))
}

fn lacks_history(detail: impl std::fmt::Display) -> Failure {
    Failure::malformed(detail.to_string())
        .with_status(StatusCode::from_u16(LACKS_HISTORY_STATUS).unwrap_or(StatusCode::BAD_REQUEST))
        .with_hint(MISSING_HISTORY_HINT)
}

impl Gathering<'_> {
    /// Adds the paid and refused payments that the open rows point to. Fails if some may be missing.
    pub(super) fn read_history(&mut self) -> Result<(), Failure> {
        let kept = self.service.heights_kept()?.start..self.snapshot.head().height.saturating_add(1);
        let from = |time: u64| self.service.first_height_from(Timestamp::new(time), &kept).map(|start| start..kept.end);
        let index = self.service.indexed(&from(self.now.get().saturating_sub(INDEXED_MIN))?)?;
        // Older blocks give only warnings, unless a row needs them, so the answer does not wait until all are indexed.
        let _ = self.service.indexed(&kept);
        let indexed = index.first()?.unwrap_or(kept.start).max(kept.start)..kept.end;
        self.read_refusals(&index, &indexed)?;
        let lookups = self.lookups()?;
        let earliest = lookups.terms.values().map(|(since, _)| *since).min().unwrap_or(u64::MAX);
        let needed = self.service.first_height_from(Timestamp::new(earliest), &kept)?..kept.end;
        self.service.indexed(&needed)?;
        let indexed = indexed.start.min(needed.start)..kept.end;
        self.read_payments(&index, &lookups, &indexed)?;
        self.read_other_runs(&index, &indexed)?;
        self.read_targets()?;
        let is_declared = self.is_declared();
        let is_single = |each: &ExistingPayment| {
            each.identity.is_none() && each.kind.is_some_and(|own| own != PaymentRecordKind::Payout)
        };
        let all = self.paid.values().chain(&self.unpaid);
        let by_hand = all.filter(|each| each.order.is_none() || (is_declared && is_single(each)));
        let names = by_hand.filter_map(|each| decisions::identities(each).next());
        let mut names: BTreeMap<Term, String> = names.map(|name| (terms::decision_term(&name), name)).collect();
        self.named = index.present(names.keys().copied())?.iter().filter_map(|term| names.remove(term)).collect();
        self.mark_returned(indexed)?;
        if !needed.is_empty()
            && let Some((height, _)) = index.find(lacking_term(), needed, true, 1)?.first()
        {
            return Err(lacks_history(format_args!("this node lacks the transactions of block {height}")));
        }
        // Last, because the node may have pruned its history meanwhile; and a backfill may have added blocks that were not read.
        let store = &self.service.shared.store;
        let before = store.block(kept.start.saturating_sub(1))?.filter(|_| kept.start.get() > 1);
        let lacking = store.history_start()?.map(|origin| origin.timestamp).max(before.map(|block| block.timestamp));
        for (payer, _) in lookups.needed.iter().filter(|(_, since)| lacking.is_some_and(|time| time.get() >= **since)) {
            if let Some(StateValue::Account(account)) = self.snapshot.get(&StateKey::Account(*payer))?
                && Some(account.opened) <= lacking
            {
                let missing = missing_history(store)?.map(|missing| missing.to_string());
                return Err(lacks_history(missing.as_deref().unwrap_or("this node was still restoring its history")));
            }
        }
        Ok(())
    }

    /// Finds the first refusal of each row's key. Any later payment of its invoice settles that exception.
    fn read_refusals(&mut self, index: &SearchIndex, heights: &Range<Height>) -> Result<(), Failure> {
        let term = |row: &IntendedPayment| {
            Some(between(row).refused(row.run.as_ref()?.0.as_str(), row.order.as_ref()?.0.as_str()))
        };
        let rows: BTreeMap<Term, _> = self.open.iter().filter_map(|(_, row)| Some((term(row)?, *row))).collect();
        for term in index.present(rows.keys().copied())? {
            let first = index.find(term, heights.clone(), false, 1)?;
            let Some((row, (height, _))) = rows.get(&term).zip(first.first()) else { continue };
            let mut refused = ExistingPayment::of_intended(ExistingState::Failed, row);
            refused.time = self.service.shared.store.block(*height)?.map(|block| Whole(block.timestamp.get()));
            self.unpaid.push(refused);
        }
        Ok(())
    }

    fn lookups(&self) -> Result<Lookups, Failure> {
        let request = self.request;
        let mut lookups = Lookups::default();
        let retention = self.service.shared.genesis.parameters.order_retention;
        let recent = request.paid_since.map_or(self.now.get().saturating_sub(RECENT_PERIOD), |time| time.0);
        let retained = self.now.get().saturating_sub(retention).min(recent);
        let mut ended: HashMap<(AccountId, String), u64> = HashMap::new();
        for each in self.unpaid.iter().filter(|each| !each.is_pending()) {
            if let Some((id, time)) = each.order.as_deref().zip(each.time) {
                ended.entry((each.payer.0, fold(id))).and_modify(|first| *first = time.0.min(*first)).or_insert(time.0);
            }
        }
        for &(place, row) in &self.open {
            let between = between(row);
            let id = row.order.as_ref().map_or("", |id| id.0.as_str());
            let reference = invoice_reference(request.stated_id(row), id);
            let decision = self.decisions.get(&place);
            let mut since = recent;
            let first = ended.get(&(row.payer.0, fold(id))).into_iter().chain(self.refusals.get(&place)).min();
            if let Some((first, payee)) = first.zip(row.payee.as_ref()) {
                since = recent.min(*first);
                lookups.add(pair_term(row.payer.0, payee.0), *first, 1);
            }
            if let Some(reference) = &reference {
                since = if request.unique_references { retained } else { since };
                let is_of_any_age = request.unique_references || decision.is_some();
                lookups.add(between.named(reference), if is_of_any_age { 0 } else { since }, 1);
                lookups.references.insert(between.named(reference));
            }
            lookups.add(between.named(&fold(id)), since, 1);
            if let Some(invoice) = row.canonical_invoice() {
                let spellings = row.undeclared_invoices().into_iter().map(|other| canonical_invoice(&other));
                // For a stored line, the clerk's check has looked further back.
                since = if row.invoice.is_some() { retained } else { since };
                let names = row
                    .invoice
                    .as_deref()
                    .map(fold)
                    .into_iter()
                    .chain([invoice])
                    .chain(spellings)
                    .map(|name| between.named(&name));
                let texts = invoice_texts(row).into_iter().map(|text| between.described(text));
                names.chain(texts).for_each(|term| lookups.add(term, since, 1));
            }
            if let Some(payee) = row.payee.as_ref().filter(|_| row.invoice.is_some() || row.period.is_some()) {
                // A payment by hand may have no text, and a contract may have been paid in advance under another number.
                let start = row
                    .period_start()
                    .map_or(self.now.get().saturating_sub(LOOK_BACK), |start| start.saturating_sub(RECENT_PERIOD));
                // A file that was paid under another period was paid on or after its date.
                let day = stated_day(row).filter(|_| request.has_doubts() && row.period.is_some());
                let start = day.map_or(start, |day| day.min(start)).clamp(retained, recent);
                lookups.add(pair_term(row.payer.0, payee.0), start, 1);
                since = since.min(start);
            }
            if let Some((decision, payee)) = decision.zip(row.payee.as_ref()) {
                let start = decision.time.saturating_sub(RECENT_PERIOD);
                lookups.add(pair_term(row.payer.0, payee.0), start, usize::MAX);
                since = if decision.was_paid { since } else { since.min(start) };
            }
            lookups.need(row.payer.0, since);
            let texts = text_digests(row.remittance.as_ref().map_or("", |text| text.0.as_str()));
            // Whatever an id was before a spreadsheet converted it, the amount is the same.
            let is_converted = may_be_converted(id);
            for has_reference in [false, true].into_iter().filter(|has| !has || reference.is_none() || is_converted) {
                let Some(amount) = row.amount.filter(|_| request.file || row.order.is_some()) else { break };
                for has_text in [false, true].into_iter().filter(|has| !has || texts.is_empty() || is_converted) {
                    let term = between.amounting((row.asset.0, amount.0), has_reference, has_text);
                    lookups.add(term, if is_converted && !request.file { retained } else { recent }, 1);
                }
            }
            // A copy of a file can come at any time after its stated date.
            let stated =
                row.due.filter(|_| request.ids_may_be_generated).map_or(recent, |due| due.0.clamp(retained, recent));
            let stated =
                row.period_start().map_or(stated, |start| start.saturating_sub(LOOK_BACK).clamp(retained, stated));
            // If the account stands for the employee, only an id connects a row with its payment to another account.
            if request.has_doubts() && row.period.is_some() && row.employee.is_none() {
                let ids =
                    request.stated_id(row).into_iter().chain(Some(id).filter(|id| id.len() >= DISTINCT_BYTES_MIN));
                ids.for_each(|id| lookups.add(id_term(id), stated, 0));
                lookups.owners.extend(
                    if row.creditor.is_some() { row.payee.as_ref() } else { Some(&row.payer) }.map(|own| own.0),
                );
            }
            texts
                .iter()
                .filter(|_| row.order.is_some())
                .for_each(|text| lookups.add(between.described(*text), stated, 1));
        }
        // The state lacks the details of keys older than protocol 4, and forgets recent keys if their retention is short.
        let may_have_old_keys = self.service.may_have_old_keys(self.now)?;
        for ((owner, is_collection, run), rows) in self.open_runs() {
            if retention < RECENT_PERIOD || (may_have_old_keys && has_old_keys(self.snapshot, owner)?) {
                for row in rows {
                    let account = row.payee.as_ref().filter(|_| is_collection).unwrap_or(&row.payer);
                    lookups.add(run_term(account.0, run), retained, usize::MAX);
                    lookups.need(row.payer.0, retained);
                }
            }
        }
        Ok(lookups)
    }

    fn read_payments(
        &mut self,
        index: &SearchIndex,
        lookups: &Lookups,
        heights: &Range<Height>,
    ) -> Result<(), Failure> {
        let mut places = BTreeSet::<Place>::new();
        let mut starts = HashMap::new();
        for term in index.present(lookups.terms.keys().copied())? {
            let Some(&(since, limit)) = lookups.terms.get(&term) else { continue };
            let start = match starts.get(&since) {
                Some(start) => *start,
                None => self.service.first_height_from(Timestamp::new(since), heights)?,
            };
            starts.insert(since, start);
            let older = lookups.references.contains(&term).then_some((heights.start..start, 1));
            for (range, limit) in
                older.into_iter().chain([(start..heights.end, limit)]).filter(|(range, _)| !range.is_empty())
            {
                places.extend(index.find(term, range, true, limit)?.into_iter().take(limit));
            }
        }
        let is_wanted = |payment: &Payment| {
            let pair = payment.originator.zip(payment.beneficiary).map(|(one, other)| pair_term(one, other));
            let is_own = payment.originator.iter().chain(&payment.beneficiary).any(|own| lookups.owners.contains(own));
            let order = payment.references.order.as_ref().map(|order| order.id.as_str());
            let ids =
                payment.references.end_to_end_id.as_deref().into_iter().chain(order).filter(|_| is_own).map(id_term);
            terms::of(payment).into_iter().chain(pair).chain(ids).any(|term| lookups.terms.contains_key(&term))
        };
        let mut reader = BookingReader::new(self.service);
        for place in places {
            let read = |posted: &Posted<'_>| -> Option<Vec<_>> {
                let wanted = posted.payments()?.into_iter().filter(is_wanted);
                Some(wanted.filter_map(|payment| self.existing(posted, payment)).collect())
            };
            let Some(found) = reader.any_at(place, read)? else { continue };
            let lacking = || lacks_history(format_args!("this node lacks the transactions of block {}", place.0));
            for (id, payment) in found.ok_or_else(lacking)? {
                self.paid.entry(id).or_insert(payment);
            }
        }
        Ok(())
    }

    /// A payment of the history, unless the caller may not read it.
    fn existing(&self, posted: &Posted<'_>, payment: Payment) -> Option<(PaymentRecordId, ExistingPayment)> {
        let parties = terms::parties(&payment)?;
        let time = posted.block.timestamp;
        let id = payment.id;
        let creditor = posted.instructions?.get(usize::from(id.instruction.instruction)).and_then(creditor_of);
        [Some(parties.0), parties.1, creditor].into_iter().flatten().find(|account| self.scope.has(*account))?;
        let mut found = ExistingPayment::new(ExistingState::Paid, parties, payment.asset, Some(payment.amount.get()));
        found.mentions = terms::mentions_of(&payment);
        // Before protocol 6, such a claim was an ordinary idempotency key.
        let claimed = posted.instructions.and_then(|all| Identity::of_transaction(creditor.unwrap_or(parties.0), all));
        let is_recorded = |identity: &Identity| {
            self.snapshot
                .get(&used_keys::paid(creditor.unwrap_or(parties.0), identity.slot()))
                .is_ok_and(|own| own.is_some())
        };
        found.identity = claimed.filter(is_recorded).map(IdentityText);
        if let Some(order) = payment.references.order {
            found.run = Some(order.run.to_string());
            found.order = Some(order.id.to_string());
            found.key_until =
                Some(Whole(time.saturating_add(self.service.shared.genesis.parameters.order_retention).get()));
        }
        found.kind = PaymentRecordKind::of(payment.kind);
        found.creditor = creditor.map(AccountText);
        found.end_to_end_id = payment.references.end_to_end_id.filter(|id| !id.is_empty());
        found.remittance_digest = remittance_digest(payment.references.remittance.as_deref()).map(DigestText);
        found.payment = Some(PaymentText(id.instruction));
        found.time = Some(Whole(time.get()));
        Some((id, found))
    }

    /// Reads the recent runs of which a file may be a version. One that is more than twice as long is none.
    fn read_other_runs(&mut self, index: &SearchIndex, heights: &Range<Height>) -> Result<(), Failure> {
        let mut runs: BTreeMap<(AccountId, bool, String), usize> = BTreeMap::new();
        let is_recent = |each: &&ExistingPayment| {
            each.time.is_some_and(|time| self.now.since(Timestamp::new(time.0)) <= RECENT_PERIOD)
        };
        // Those from the state, which have no kind, are of the file's own run.
        for each in self.paid.values().filter(|each| self.request.file && each.kind.is_some()).filter(is_recent) {
            let owner = each.creditor.as_ref().unwrap_or(&each.payer).0;
            if let Some(run) = each.run.clone().filter(|_| self.scope.has(owner)) {
                *runs.entry((owner, each.creditor.is_some(), run)).or_default() += 1;
            }
        }
        if !runs.is_empty() && self.service.may_have_old_keys(self.now)? {
            let terms =
                runs.iter().map(|((owner, _, run), found)| (run_term(*owner, run), (0, 2 * found + 1))).collect();
            self.read_payments(index, &Lookups { terms, ..Lookups::default() }, heights)?;
        }
        runs.into_iter().try_for_each(|((owner, is_collection, run), found)| {
            self.read_orders(owner, run_prefix(owner, is_collection, &run), 2 * found + 1, &|_| true).map(drop)
        })
    }

    /// Reads which payment each decision names, if this node has the history in which that payment must be.
    fn read_targets(&mut self) -> Result<(), Failure> {
        let mut reader = BookingReader::new(self.service);
        let first = self.service.heights_kept()?.start;
        let is_whole = self.service.shared.store.history_start()?.is_none();
        let known: BTreeSet<String> = self
            .paid
            .values()
            .filter(|_| !is_whole && !self.decisions.is_empty())
            .flat_map(decisions::identities)
            .collect();
        for (place, decision) in &mut self.decisions {
            let at = self.service.locate(&decision.transaction)?.filter(|at| at.height >= first);
            let Some((row, at)) = self.request.payments.get(*place).zip(at) else { continue };
            let target = reader.any_at((at.height, at.position), |posted| {
                let instructions = posted.instructions?;
                decisions::row_keys(row, decision.was_paid).map(|key| decisions::target(&key, instructions)).max()
            })?;
            decision.target =
                target.flatten().filter(|target| is_whole || !decision.was_paid || known.contains(target));
        }
        Ok(())
    }

    /// Marks the payments of which the payer is known to have everything back. If in doubt, a payment stays paid.
    fn mark_returned(&mut self, indexed: Range<Height>) -> Result<(), Failure> {
        let end = indexed.end;
        let mut tracker = Tracker::within(self.service, self.scope, indexed)?;
        for transaction in self.paid.keys().map(|id| id.instruction.transaction).collect::<BTreeSet<_>>() {
            tracker.missing_through = None;
            let reversed = tracker.payments(transaction, true)?;
            // A transaction that this node lacks may have returned a return.
            if let Some(&(first, _)) = reversed.iter().flat_map(|each| &each.changes).min() {
                tracker.note_lacking(first..end)?;
            }
            if tracker.missing_through.is_some() {
                continue;
            }
            for Tracked { payment: tracked, .. } in reversed {
                let id = tracked.id.as_ref().filter(|_| tracked.returned.is_some_and(|sum| sum.0 >= tracked.amount.0));
                if let Some(payment) = id.and_then(|id| self.paid.get_mut(&id.parse().ok()?)) {
                    payment.state = ExistingState::Returned;
                }
            }
        }
        Ok(())
    }
}

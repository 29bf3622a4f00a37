//! The doubts of layout version 3: where the rest of a row contradicts its identity. They run after all other rules, and only
//! turn an answer into a question.
//!
//! These are the last matching rules. If a payer states two different payments, the ledger makes both, and the review shows them.

use super::additional::{Claims, is_only_words};
use super::pairs::{Pair, Terms};
use super::periods::Overlaps;
use super::unlinked::may_stand_for_row;
use super::{Matcher, PaymentCheck, Reason, Row, Status, With, bare, decisions, verdict};
use std::collections::{BTreeMap, BTreeSet};
use syndic_api_schema::duplicates::identities::{DISTINCT_BYTES_MIN, contained_invoices, is_period, source_and_period};
use syndic_api_schema::duplicates::{DOUBTS_SINCE, ExistingPayment, ExistingState, IntendedPayment};
use syndic_api_schema::families::idempotency::IdempotencyKeyText;

/// When a row's day begins. A period's payday may have been moved forward from the date in its file.
pub fn stated_day(row: &IntendedPayment) -> Option<u64> {
    let due = row.due.filter(|_| row.declared_identity().is_some_and(is_period)).map(|due| due.0);
    row.date_start().into_iter().chain(due).min()
}

/// The ids that the source gave a row or a payment, unless they may only count its rows.
fn own_ids<'a>(terms: &'a Terms<'a>) -> impl Iterator<Item = &'a String> {
    terms.reference.iter().chain(Some(&terms.id).filter(|id| id.len() >= DISTINCT_BYTES_MIN))
}

/// The first doubt: a row that was "paid before" is dated after the day of that payment. A word such as `Rent` without a date
/// counts as that in another run.
fn is_dated_later(row: &IntendedPayment, check: &PaymentCheck) -> bool {
    // The retry of a file that was paid early has no `due`.
    let is_early_retry = row.period.is_some() && row.due.is_none() && check.reason == Some(Reason::Key);
    let paid = check.payment.as_ref().and_then(|payment| payment.time);
    let is_later = stated_day(row).zip(paid).is_some_and(|(day, paid)| day > paid.0);
    check.status == Status::Paid
        && matches!(check.reason, Some(Reason::Identity | Reason::Key))
        && !is_early_retry
        && (is_later || (is_only_words(row) && check.reason == Some(Reason::Identity)))
}

/// Whether a payment has the row's payee, amount and text, and was made on or after the row's date.
fn is_copy(row: &IntendedPayment, pair: &Pair<'_>) -> bool {
    let has_same_text = pair.has_same_text() || (pair.row.texts.is_empty() && pair.other.texts.is_empty());
    pair.has_same_money()
        && has_same_text
        && stated_day(row).zip(pair.payment.time).is_some_and(|(day, made)| made.0 >= day)
}

/// The numbers within the cell that a payment had as its invoice, if one of its ids shows that cell.
fn paid_within(row: &IntendedPayment, payment: &ExistingPayment) -> Vec<String> {
    let order =
        payment.order.as_deref().into_iter().flat_map(|id| [id, id.rsplit_once('+').map_or(id, |(start, _)| start)]);
    let is_invoice = |id: &&str| payment.identity.as_ref().is_some_and(|own| own.0.subject == row.subject_of(id));
    let cells = order.chain(payment.end_to_end_id.as_deref()).filter(|id| id.contains([' ', ',', ';', '+', '&']));
    cells.filter(is_invoice).flat_map(contained_invoices).collect()
}

/// Replaces the check of a new row by a question about a payment.
fn ask(row: &IntendedPayment, check: &mut PaymentCheck, question: PaymentCheck) {
    let keys = question.payment.as_deref().and_then(|payment| decisions::keys(row, payment));
    *check = question.with(|own| {
        (own.free_order, own.identity) = (check.free_order.take(), check.identity.take());
        own.decision_keys = keys.into_iter().flatten().map(IdempotencyKeyText).collect();
        own.since_layout = Some(DOUBTS_SINCE);
    });
}

/// The second doubt for a sealed payee, whose periods only the client can derive. `found` is the check of the row under the
/// identity of an overlapping period.
pub fn doubt_sealed(row: &IntendedPayment, check: &mut PaymentCheck, found: PaymentCheck) {
    let is_live = |payment: &ExistingPayment| payment.state == ExistingState::Paid || payment.is_pending();
    let is_new = check.status == Status::New && check.reason != Some(Reason::Decision);
    if is_new && found.payment.as_deref().is_some_and(is_live) {
        let question = bare(Status::Resembles, Reason::Correction);
        ask(row, check, question.with(|own| (own.payment, own.differs) = (found.payment, found.differs)));
    }
}

impl Matcher<'_> {
    pub(super) fn raise_doubts(&self, terms: &[Terms<'_>], claims: &[Option<Claims>], checks: &mut [PaymentCheck]) {
        let stated: BTreeSet<_> = terms.iter().filter_map(|row| Some((row.owner, row.identity?.subject))).collect();
        let (mut by_subject, mut by_id, mut by_parties) = (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
        for (number, each) in self.existing.iter().map(|each| &each.terms).enumerate() {
            by_parties.entry(each.parties).or_insert_with(Vec::new).push(number);
            if let Some(identity) = each.identity {
                by_subject.entry((each.owner, identity.subject)).or_insert_with(Vec::new).push(number);
                own_ids(each).for_each(|id| by_id.entry((each.owner, id)).or_insert_with(Vec::new).push(number));
            }
        }
        let invoices =
            (0u32..).zip(terms).filter_map(|(place, row)| Some(((row.parties, row.invoices.first()?), place)));
        let (invoices, mut overlaps) = (BTreeMap::from_iter(invoices), Overlaps::default());
        for (((row, terms), claims), check) in self.request.payments.iter().zip(terms).zip(claims).zip(checks) {
            let (Some(claims), Some(own)) = (claims, terms.identity) else { continue };
            if !claims.is_additional() && is_dated_later(row, check) {
                (check.status, check.reason, check.differs) =
                    (Status::Resembles, Some(Reason::Identity), vec!["due".to_owned()]);
                check.since_layout = Some(DOUBTS_SINCE);
            }
            if check.status != Status::New || check.reason == Some(Reason::Decision) {
                continue;
            }
            let (plain, numbers) =
                (Row::new(terms), row.invoice.as_deref().map(contained_invoices).unwrap_or_default());
            let find = |numbers: Option<&Vec<usize>>, accepts: &dyn Fn(&Pair<'_>) -> bool| {
                let mut pairs = numbers.into_iter().flatten().filter_map(|number| self.pair(&plain, *number));
                pairs.find(|pair| may_stand_for_row(pair) && accepts(pair))
            };
            let found = if let Some((source, mark)) = source_and_period(own) {
                // The second doubt. A payment that another row names is that row's.
                let mark_of = |pair: &Pair<'_>| {
                    let other = pair.other.identity.filter(|other| !stated.contains(&(terms.owner, other.subject)))?;
                    source_and_period(other).filter(|(other, _)| *other == source).map(|(_, mark)| mark)
                };
                let periods = overlaps.of(row.period.as_deref().unwrap_or_default());
                let is_overlapping =
                    |pair: &Pair<'_>| mark_of(pair).is_some_and(|other| periods.iter().any(|(_, own)| *own == other));
                let has_id = |id| {
                    find(by_id.get(&(terms.owner, id)), &|pair| mark_of(pair) == Some(mark) || is_overlapping(pair))
                };
                let to_account = |accepts: &dyn Fn(&Pair<'_>) -> bool| find(by_parties.get(&terms.parties), accepts);
                // Without the name of its source, only the account tells a row's employee.
                let by_names = own_ids(terms)
                    .find_map(has_id)
                    .or_else(|| to_account(&is_overlapping).filter(|_| row.source.is_none()));
                let copy = to_account(&|pair| mark_of(pair).is_some() && is_copy(row, pair));
                let of_employee = || {
                    let mut identities = overlaps.identities(row).into_iter();
                    identities.find_map(|other| find(by_subject.get(&(terms.owner, other.subject)), &|_| true))
                };
                by_names
                    .or_else(of_employee)
                    .map(|pair| (pair, Reason::Correction))
                    .or(copy.map(|pair| (pair, Reason::Details)))
            } else {
                // A cell that is no plain number may contain that of a paid invoice.
                let has_number = |number: String| {
                    find(by_parties.get(&terms.parties), &|pair| match pair.other.identity {
                        Some(other) => other.subject == row.subject_of(&number),
                        None => number.len() >= DISTINCT_BYTES_MIN && pair.other.invoices.contains(&number),
                    })
                };
                let is_within =
                    |pair: &Pair<'_>| terms.invoices.iter().any(|own| paid_within(row, pair.payment).contains(own));
                let found = numbers
                    .iter()
                    .cloned()
                    .find_map(has_number)
                    .or_else(|| find(by_parties.get(&terms.parties), &is_within));
                found.map(|pair| (pair, Reason::Reference))
            };
            let Some((pair, reason)) = found else {
                if let Some(other) = numbers.iter().find_map(|number| invoices.get(&(terms.parties, number))) {
                    (check.status, check.reason, check.row) =
                        (Status::Resembles, Some(Reason::RepeatedRow), Some(*other));
                    (check.payment, check.differs, check.since_layout) = (None, Vec::new(), Some(DOUBTS_SINCE));
                }
                continue;
            };
            ask(row, check, verdict(Status::Resembles, reason, &pair));
        }
    }
}

//! The duplicate check: pairing intended payments with existing ones. `docs/reference/duplicate-check.md` has the rules.
//!
//! - keys and recorded decisions give answers; everything else gives questions or warnings;
//! - an existing payment stands for one row, so equal rows are counted and not merged;
//! - pairs are made from the strongest evidence to the weakest;
//! - a new question about files goes through `since_layout`, so that files with older layouts do not get it.

mod additional;
pub mod blinded;
mod copies;
mod dates;
pub mod decisions;
mod declared;
mod doubts;
mod pairs;
pub mod periods;
mod rows;
#[cfg(test)]
mod tests;
mod unlinked;

pub use additional::have_one_origin;
pub use doubts::{doubt_sealed, stated_day};
pub use pairs::invoice_texts;
pub use unlinked::LOOK_BACK;

use decisions::Decision;
use pairs::{Pair, Terms};
use rows::{compare_rows, free_order};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use syndic_api_schema::duplicates::identities::{is_period, is_unnamed};
use syndic_api_schema::duplicates::{
    DOUBTS_SINCE, ExistingPayment, ExistingState, IntendedPayment, PaymentCheck, PaymentCheckReason as Reason,
    PaymentCheckStatus as Status, PaymentChecksRequest,
};
use syndic_api_schema::families::idempotency::IdempotencyKeyText;
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::text::{DigestText, IdText, IdentityText};
use syndic_types::families::idempotency::TASK_RUN;
use syndic_types::identity::Identity;

/// If so many rows, and most of the file, have a payment, then equal amounts are no coincidence.
const COPY_ROWS_MIN: usize = 4;

/// What the ledger has that concerns the payments of a request.
#[derive(Debug, Default)]
pub struct Evidence {
    /// The ledger's time.
    pub now: u64,
    /// The existing payments, each once. Those that concern no row do no harm.
    pub payments: Vec<ExistingPayment>,
    /// The recorded decisions, by the index of their row.
    pub decisions: BTreeMap<usize, Decision>,
    /// By the index of a row: when it may have been refused without reaching a block.
    pub refusals: BTreeMap<usize, u64>,
    /// The identities of the payments by hand that some decision names.
    pub named: BTreeSet<String>,
    /// Whether the ledger enforces payment identities.
    pub has_identities: bool,
}

/// The result for each payment of a request.
pub fn check(request: &PaymentChecksRequest, evidence: &Evidence) -> Vec<PaymentCheck> {
    let ignored: BTreeSet<&String> = request.ignore.iter().collect();
    let is_ignored = |each: &ExistingPayment| {
        each.source.as_ref().is_some_and(|source| ignored.contains(source))
            || (request.paid_since.is_some() && !each.was_paid())
    };
    // A line that is being replaced also supersedes the cancelled lines before it.
    let replaced = evidence.payments.iter().filter(|each| each.is_pending() && is_ignored(each));
    let replaced: BTreeSet<_> = replaced.map(|each| (each.payer.0, &each.run, &each.order)).collect();
    let is_declared = request.payments.iter().any(|row| row.invoice.is_some() || row.identity.is_some());
    let mut terms: Vec<Terms<'_>> = request.payments.iter().map(|row| Terms::of_row(row, request)).collect();
    let identities = additional::adopt(request, evidence, |each| !is_ignored(each), &mut terms);
    let stated: BTreeSet<Identity> =
        terms.iter().filter_map(|row| row.identity.filter(|own| is_unnamed(*own))).collect();
    let terms_of = |payment| {
        let mut terms = Terms::of_existing(payment);
        // To every row but its own, a payment that names nothing is like a payment by hand.
        terms.identity.take_if(|own| is_unnamed(*own) && !stated.contains(&own.with_attempt(0)));
        if is_declared { terms.with_invoices(payment) } else { terms }
    };
    let mut existing: Vec<Existing<'_>> = (evidence.payments.iter())
        .filter(|each| !(each.is_pending() && is_ignored(each)))
        .map(|payment| Existing {
            terms: terms_of(payment),
            payment,
            is_decided: is_declared
                && !evidence.named.is_empty()
                && decisions::identities(payment).any(|name| evidence.named.contains(&name)),
            is_ignored: is_ignored(payment) || replaced.contains(&(payment.payer.0, &payment.run, &payment.order)),
        })
        .collect();
    // The order does not depend on how the evidence was found, so that every node gives the same answer.
    existing.sort_by_key(|Existing { payment, terms, .. }| {
        let instruction = payment.payment.as_ref().map(|id| id.0);
        (!payment.was_paid(), !payment.is_pending(), Reverse(payment.time.map(|time| time.0)), terms.key, instruction)
    });
    let row = |(terms, claims): (_, &Option<additional::Claims>)| Row {
        needs_free_order: claims.is_some_and(additional::Claims::is_additional),
        ..Row::new(terms)
    };
    let rows = terms.iter().zip(&identities).map(row).collect();
    let mut matcher = Matcher { request, now: evidence.now, existing: &existing, rows, claimed: BTreeSet::new() };
    matcher.answer_by_identities();
    matcher.answer_by_keys();
    matcher.answer_by_cancellations();
    for (place, row) in matcher.rows.iter_mut().enumerate() {
        row.unpaid_since = row.unpaid_since.iter().chain(evidence.refusals.get(&place)).min().copied();
    }
    matcher.answer_by_decisions(&evidence.decisions);
    if !request.recorded_only {
        matcher.find_resemblances();
    }
    matcher.find_blinded_payments();
    let claims: Vec<_> = matcher.rows.iter().map(|row| (row.identity, row.needs_free_order)).collect();
    let mut checks = matcher.finish(&evidence.decisions);
    for (check, row) in checks.iter_mut().zip(&terms).filter(|(check, _)| check.status == Status::Resembles) {
        let other = check.payment.as_deref().filter(|other| other.remittance_digest.is_none() && !row.texts.is_empty());
        check.settles_another_row = other
            .and_then(|other| decisions::identities(other).next())
            .filter(|name| evidence.named.contains(name))
            .map(|_| true);
    }
    compare_rows(&terms, &mut checks);
    for (((check, row), terms), (identity, needs_free_order)) in
        checks.iter_mut().zip(&request.payments).zip(&terms).zip(claims)
    {
        let is_other = identity != row.identity.as_ref().map(|stated| stated.0);
        check.identity = identity.filter(|_| evidence.has_identities && is_other).map(IdentityText);
        if needs_free_order && matches!(check.status, Status::New | Status::Resembles) {
            check.free_order = declared::free_order(terms, identity);
        }
    }
    matcher.claimed.clear();
    if request.has_doubts() && !request.recorded_only {
        matcher.raise_doubts(&terms, &identities, &mut checks);
    }
    if identities.iter().any(Option::is_some) {
        matcher.offer_additional(&terms, &identities, &mut checks);
    }
    checks
}

/// Whether the payment that has a row's key answers for the row, so that nothing else need be read.
pub fn is_unchanged(row: &IntendedPayment, payment: &ExistingPayment, now: u64) -> bool {
    let request = &PaymentChecksRequest::default();
    let (row, other) = (&Terms::of_row(row, request), &Terms::of_existing(payment));
    let pair = Pair { request, now, row, unpaid_since: None, other, payment };
    row.identity.is_none() && pair.differences().is_empty() && !pair.may_reuse_key()
}

/// The order ids under which a row is paid if another payment has its own.
pub fn derived_ids(row: &IntendedPayment, request: &PaymentChecksRequest) -> impl Iterator<Item = IdText> {
    let row = Terms::of_row(row, request);
    [free_order(&row), declared::free_order(&row, row.identity)].into_iter().flatten()
}

struct Existing<'a> {
    terms: Terms<'a>,
    payment: &'a ExistingPayment,
    is_ignored: bool,
    /// Whether a person has decided that some row is this payment.
    is_decided: bool,
}

struct Row<'a> {
    terms: &'a Terms<'a>,
    /// The index of the paid or pending payment that has its key.
    own: Option<usize>,
    unpaid_since: Option<u64>,
    /// The index of the payment that it resembles.
    found: Option<(usize, Reason, Effect)>,
    /// The layout version that introduced the rule which found that payment, unless every layout has the rule.
    since_layout: Option<u32>,
    /// Its result, if a key or a decision gives it.
    check: Option<PaymentCheck>,
    /// The identity that its payment would claim.
    identity: Option<Identity>,
    /// Whether its order key belongs to another invoice, period or payday.
    needs_free_order: bool,
}

impl<'a> Row<'a> {
    const fn new(terms: &'a Terms<'a>) -> Self {
        let identity = terms.identity;
        Self {
            terms,
            own: None,
            unpaid_since: None,
            found: None,
            since_layout: None,
            check: None,
            identity,
            needs_free_order: false,
        }
    }

    const fn is_open(&self) -> bool {
        self.check.is_none() && self.found.is_none()
    }
}

/// What a resemblance means.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Effect {
    /// A question. The payment can stand for this row only.
    Claims,
    /// A question that other rows may have about the same payment.
    Shares,
    Warns,
}

struct Matcher<'a> {
    request: &'a PaymentChecksRequest,
    now: u64,
    existing: &'a [Existing<'a>],
    rows: Vec<Row<'a>>,
    /// The indexes of the payments that stand for a row.
    claimed: BTreeSet<usize>,
}

/// Sets fields in an expression. Other crates than the API's cannot write its types as literals.
trait With: Sized {
    fn with(mut self, change: impl FnOnce(&mut Self)) -> Self {
        change(&mut self);
        self
    }
}

impl With for PaymentCheck {}

/// A result that names no other payment.
fn bare(status: Status, reason: Reason) -> PaymentCheck {
    PaymentCheck::default().with(|own| (own.status, own.reason) = (status, Some(reason)))
}

fn verdict(status: Status, reason: Reason, pair: &Pair<'_>) -> PaymentCheck {
    let payment = Some(Box::new(pair.payment.clone()));
    bare(status, reason).with(|own| (own.payment, own.differs) = (payment, pair.differences()))
}

const fn status_of(payment: &ExistingPayment) -> Status {
    if payment.was_paid() { Status::Paid } else { Status::Pending }
}

impl<'a> Matcher<'a> {
    fn pair(&self, row: &Row<'a>, number: usize) -> Option<Pair<'a>> {
        let Existing { terms: other, payment, .. } = self.existing.get(number)?;
        Some(Pair {
            request: self.request,
            now: self.now,
            row: row.terms,
            unpaid_since: row.unpaid_since,
            other,
            payment,
        })
    }

    /// The indexes of the unclaimed payments under each of their keys.
    fn index<K: Ord, I: IntoIterator<Item = K>>(
        &self,
        keys: impl Fn(&'a Existing<'a>) -> I,
    ) -> BTreeMap<K, VecDeque<usize>> {
        let mut index: BTreeMap<K, VecDeque<usize>> = BTreeMap::new();
        for (number, each) in self.existing.iter().enumerate().filter(|(number, _)| !self.claimed.contains(number)) {
            keys(each).into_iter().for_each(|key| index.entry(key).or_default().push_back(number));
        }
        index
    }

    fn answer_by_keys(&mut self) {
        // A payment that has answered for one row's identity may still have another row's key.
        let by_identity = std::mem::take(&mut self.claimed);
        let index = self.index(|each| Some((each.terms.owner, each.terms.key?)));
        let has_ended = |each: &Existing<'_>| !each.payment.was_paid() && !each.payment.is_pending();
        // An attempt that ended unpaid has used no key, so it counts in any spelling.
        let ended = self.index(|each| {
            each.terms.key.filter(|_| has_ended(each)).map(|_| (each.terms.owner, &each.terms.run, &each.terms.id))
        });
        self.claimed = by_identity;
        let mut rows = std::mem::take(&mut self.rows);
        for row in &mut rows {
            let attempts = ended.get(&(row.terms.owner, &row.terms.run, &row.terms.id));
            let Some(numbers) = row.terms.key.and_then(|key| index.get(&(row.terms.owner, key))).or(attempts) else {
                continue;
            };
            if self.has_reused_key(row, numbers.front().copied(), &index) || row.check.is_some() {
                continue;
            }
            row.unpaid_since = attempts
                .into_iter()
                .flatten()
                .filter_map(|number| Some(self.existing.get(*number)?.payment.time?.0))
                .min();
            let Some((number, pair)) = numbers.front().and_then(|first| Some((*first, self.pair(row, *first)?))) else {
                continue;
            };
            let (is_same, is_live) =
                (pair.differences().is_empty(), pair.payment.was_paid() || pair.payment.is_pending());
            row.own = is_live.then_some(number);
            if is_same && is_live {
                self.claimed.extend(numbers);
                // Finishing a draft is what authorises the payment, so it is checked like a new one.
                let is_draft = pair.payment.state == ExistingState::Draft;
                row.check = (!is_draft).then(|| verdict(status_of(pair.payment), Reason::Key, &pair));
            } else if is_same
                && pair.payment.state == ExistingState::Cancelled
                && !pair.dates_differ()
                && self.existing.get(number).is_some_and(|each| !each.is_ignored)
            {
                row.check = Some(verdict(Status::Cancelled, Reason::Key, &pair));
            } else if is_live
                && let Some(((run, _), id)) = row.terms.key.zip(free_order(row.terms))
                && let Some(&number) = index.get(&(row.terms.owner, (run, id.0.as_str()))).and_then(VecDeque::front)
                && let Some(pair) =
                    self.pair(row, number).filter(|pair| pair.payment.was_paid() || pair.payment.is_pending())
            {
                self.claimed.insert(number);
                let reason = if self.request.recorded_only { Reason::Decision } else { Reason::Key };
                row.check =
                    Some(verdict(status_of(pair.payment), reason, &pair).with(|own| own.free_order = Some(id.clone())));
            }
        }
        self.rows = rows;
    }

    fn answer_by_decisions(&mut self, decided: &BTreeMap<usize, Decision>) {
        if decided.is_empty() {
            return;
        }
        let index = self.index(|each| decisions::identities(each.payment));
        for (place, decision) in decided {
            let is_open = |row: &&Row<'_>| row.check.as_ref().is_none_or(|check| check.status == Status::Cancelled);
            let Some(row) = self.rows.get(*place).filter(is_open) else { continue };
            let numbers = decision.target.as_ref().and_then(|target| index.get(target)).into_iter().flatten();
            // A pending payment without an order key shares its identity with older payments that have its reference.
            let is_meant = |payment: &ExistingPayment| {
                let is_later = payment.run.is_some() || payment.time.is_some_and(|time| time.0 >= decision.time);
                payment.is_pending()
                    || (payment.was_paid() && (is_later || decisions::identities(payment).next() == decision.target))
            };
            let mut found: Vec<_> = numbers.filter_map(|number| Some((*number, self.pair(row, *number)?))).collect();
            found.retain(|(_, pair)| is_meant(pair.payment));
            found.sort_by_key(|(_, pair)| (pair.payment.is_pending(), pair.payment.time.map(|time| time.0)));
            // A hold or an agreement can pay in several parts.
            let part = |(_, pair): &(usize, Pair<'_>)| {
                let has_parts =
                    matches!(pair.payment.kind, Some(PaymentRecordKind::Hold | PaymentRecordKind::Agreement));
                let counts = has_parts
                    && pair.payment.state != ExistingState::Returned
                    && pair.other.money.0 == pair.row.money.0;
                pair.other.money.1.filter(|_| counts).map(u128::from)
            };
            let is_sum =
                found.len() > 1 && found.iter().map(part).sum::<Option<u128>>() == row.terms.money.1.map(u128::from);
            let check = match (if is_sum { found.last() } else { found.first() }).copied() {
                Some((_, last)) if is_sum => {
                    self.claimed.extend(found.iter().map(|(number, _)| number));
                    verdict(status_of(last.payment), Reason::Decision, &last).with(|own| own.differs = Vec::new())
                }
                Some((_, pair)) if row.identity.is_some() && pair.payment.state == ExistingState::Returned => {
                    verdict(Status::Resembles, Reason::Returned, &pair)
                }
                Some((number, pair)) => {
                    let is_same = pair.has_same_money();
                    // A payment can settle only one row in full.
                    if !self.claimed.insert(number) && is_same {
                        continue;
                    }
                    verdict(
                        if is_same { status_of(pair.payment) } else { Status::KeyConflict },
                        Reason::Decision,
                        &pair,
                    )
                }
                None if decision.was_paid && decision.target.is_none() => bare(Status::Paid, Reason::Decision),
                None => continue,
            };
            if let Some(row) = self.rows.get_mut(*place) {
                row.check = Some(check.with(|own| own.transaction = Some(DigestText(decision.transaction.0))));
            }
        }
    }

    /// Pairs each open row with the first unclaimed payment that shares one of its keys, and that `accepts`.
    fn round<K: Ord, I: IntoIterator<Item = K>>(
        &mut self,
        (reason, effect): (Reason, Effect),
        keys: impl Fn(&'a Terms<'a>) -> I,
        accepts: &dyn Fn(&Pair<'a>) -> bool,
    ) {
        let is_live = |each: &Existing<'_>| each.payment.was_paid() || each.payment.is_pending();
        let mut index = self.index(|each| is_live(each).then(|| keys(&each.terms)).into_iter().flatten());
        if index.is_empty() {
            return;
        }
        let mut rows = std::mem::take(&mut self.rows);
        for row in rows.iter_mut().filter(|row| row.is_open()) {
            let found = keys(row.terms).into_iter().find_map(|key| {
                let numbers = index.get_mut(&key)?;
                while numbers.front().is_some_and(|first| self.claimed.contains(first)) {
                    numbers.pop_front();
                }
                let fits =
                    |number: &usize| self.pair(row, *number).is_some_and(|pair| !pair.are_declared() && accepts(&pair));
                numbers.iter().copied().find(|number| fits(number) && !self.claimed.contains(number))
            });
            row.found = found.map(|number| (number, reason, effect));
            self.claimed.extend(found.filter(|_| effect == Effect::Claims));
        }
        self.rows = rows;
    }

    /// Applies a rule that came with a layout version, unless the file's layout is older.
    fn since_layout(&mut self, version: u32, rule: impl FnOnce(&mut Self)) {
        if self.request.layout_version.is_some_and(|own| own < version) {
            return;
        }
        let open: Vec<bool> = self.rows.iter().map(Row::is_open).collect();
        rule(self);
        for (row, _) in self.rows.iter_mut().zip(open).filter(|(row, was_open)| *was_open && !row.is_open()) {
            row.since_layout = Some(version);
        }
    }

    fn find_resemblances(&mut self) {
        use Effect::{Claims, Shares, Warns};
        let names = |each: &'a Terms<'a>| {
            let names = each.reference.iter().chain(each.key.map(|_| &each.id));
            names.map(move |name| (each.parties, name))
        };
        let money = |each: &'a Terms<'a>| Some((each.parties, each.money));
        let spelling = |each: &'a Terms<'a>| each.key.map(|_| (each.owner, &each.run, &each.id));
        let is_copy = |pair: &Pair<'_>| !pair.texts_differ() && pair.is_undistinguished();
        // Approvers compare with what was paid meanwhile, whatever the order ids are.
        let by_key = self.request.paid_since.is_none();

        self.find_undeclared_payments();
        self.find_other_spellings(Shares);
        self.find_other_accounts(Shares);
        self.find_payments_of_periods();
        self.show_repayments();
        self.round((Reason::Reference, Claims), names, &|pair| pair.has_same_money() && pair.repeats_invoice());
        if self.request.file {
            self.round((Reason::Details, Claims), money, &|pair| pair.has_same_run() && is_copy(pair));
            self.round((Reason::Details, Claims), names, &|pair| pair.has_same_money() && is_copy(pair));
            self.round((Reason::Amount, Claims), money, &is_copy);
            self.release_coincidences();
            self.since_layout(1, Self::find_copy_with_other_ids);
        }
        self.round((Reason::Spelling, Claims), money, &|pair| by_key && pair.has_same_run() && pair.has_converted_id());
        self.round((Reason::Spelling, Claims), spelling, &|pair| {
            by_key && (pair.has_same_money() || (pair.row.parties == pair.other.parties && !pair.references_differ()))
        });
        let versions = self.versions();
        self.round((Reason::Reference, Shares), names, &|pair| {
            let is_correction = || pair.request.file && versions.corrects_invoice(pair);
            !pair.has_same_money() && pair.repeats_invoice() && (pair.excludes_instalment() || is_correction())
        });
        if self.request.file {
            self.find_corrections(&versions);
        }
        self.round((Reason::Spelling, Claims), spelling, &|pair| {
            by_key && pair.row.money == pair.other.money && !pair.references_differ()
        });
        self.round((Reason::Amount, Claims), money, &|pair| by_key && pair.may_settle_exception());
        self.round((Reason::Spelling, Shares), spelling, &|pair| by_key && !pair.has_same_key());
        if self.request.repeats_earlier {
            self.since_layout(1, |matcher| {
                matcher.round((Reason::Amount, Claims), money, &|pair| {
                    let is_alike = !pair.references_differ() || pair.differs_only_in_ids();
                    is_alike && pair.other.key.is_some() && pair.has_same_text() && pair.is_current()
                });
            });
        }
        self.find_other_spellings(Warns);
        self.find_other_accounts(Warns);
        self.warn_of_payments_by_hand();
        self.round((Reason::Reference, Warns), names, &Pair::has_same_reference);
        self.round((Reason::Details, Warns), money, &|pair| {
            let is_returned = pair.payment.state == ExistingState::Returned && !pair.references_differ();
            let has_other_id = pair.has_same_text() && pair.references_differ() && !pair.dates_differ();
            // A salary that is paid early by hand has the text of its waiting line, but not its id.
            let is_line = !pair.request.file && pair.payment.file().is_some();
            let has_other_date = pair.payment.is_pending()
                && (pair.has_same_id() || (is_line && pair.has_same_text()))
                && !pair.texts_differ()
                && !pair.references_differ();
            // Daily wages look like this, and so does yesterday's export under today's run.
            let is_alike = versions.has_same_id_and_own_text(pair)
                || (pair.row.due.is_none() && pair.other.key.is_some() && !pair.texts_differ());
            let is_repeated = pair.request.file && is_alike && pair.payment.was_paid();
            is_returned
                || (is_repeated && !pair.references_differ() && pair.is_current())
                || (has_other_id && pair.is_current())
                || has_other_date
                // A payment by hand cannot name a period.
                || (is_line && pair.other.identity.is_some_and(is_period))
                || ((pair.request.file || pair.has_same_run() || pair.has_same_id()) && is_copy(pair))
        });
    }

    fn finish(&mut self, decided: &BTreeMap<usize, Decision>) -> Vec<PaymentCheck> {
        let (runs, rows) = (self.runs(), std::mem::take(&mut self.rows));
        let has_moved = |row: &&Row<'_>| row.found.is_some_and(|(_, _, effect)| effect == Effect::Claims);
        let is_copy = rows.iter().filter(has_moved).count() >= COPY_ROWS_MIN && self.claimed.len() * 2 > rows.len();
        let mut checks = Vec::with_capacity(rows.len());
        for ((place, mut row), intended) in rows.into_iter().enumerate().zip(&self.request.payments) {
            if let Some(check) = row.check.take() {
                checks.push(check);
                continue;
            }
            let own = row.own.and_then(|number| self.pair(&row, number));
            let is_taken = own.is_some_and(|pair| !pair.differences().is_empty());
            let free_order = is_taken.then(|| free_order(row.terms)).flatten();
            let found = row.found.and_then(|(number, reason, effect)| Some((self.pair(&row, number)?, reason, effect)));
            let decision = decided.get(&place);
            // From layout version 3, the order key of another identity does not keep a person from answering.
            let is_answerable =
                self.request.has_doubts() && found.is_some_and(|(pair, ..)| pair.has_same_key() && pair.are_declared());
            checks.push(match (found, own) {
                (Some((pair, _, Effect::Claims | Effect::Shares)), _) if pair.has_same_key() && !is_answerable => {
                    verdict(Status::KeyConflict, Reason::Key, &pair)
                }
                (Some((pair, reason, effect)), _) if effect != Effect::Warns => {
                    let run = runs.get(&(pair.other.owner, pair.other.run.as_str()));
                    let is_likely = is_copy
                        || pair.has_same_text()
                        || run.is_some_and(|(claimed, all)| claimed == all && *all > 1 && pair.other.run != TASK_RUN);
                    let can_record = (reason, effect) != (Reason::Spelling, Effect::Shares)
                        && decision
                            .is_none_or(|earlier| earlier.was_paid != decisions::pays_in_full(pair.payment, intended));
                    let keys = decisions::keys(intended, pair.payment).filter(|_| can_record);
                    let reason = if reason == Reason::Amount && is_likely && pair.is_undistinguished() {
                        Reason::Details
                    } else {
                        reason
                    };
                    let decision_keys = keys.into_iter().flatten().map(IdempotencyKeyText).collect();
                    let since_layout = row.since_layout.or(is_answerable.then_some(DOUBTS_SINCE));
                    verdict(Status::Resembles, reason, &pair).with(|own| {
                        own.free_order = free_order;
                        own.decision_keys = decision_keys;
                        own.since_layout = since_layout;
                    })
                }
                (_, Some(pair)) if is_taken => {
                    verdict(Status::KeyConflict, Reason::Key, &pair).with(|own| own.free_order = free_order)
                }
                (_, Some(draft)) => verdict(Status::Pending, Reason::Key, &draft),
                // The payment that was to stand for the row has ended unpaid, or never existed.
                _ if decision.is_some() => bare(Status::Resembles, Reason::Decision)
                    .with(|own| own.transaction = decision.map(|decision| DigestText(decision.transaction.0))),
                (Some((pair, reason, _)), None) => verdict(Status::New, reason, &pair),
                (None, None) => PaymentCheck::default(),
            });
        }
        checks
    }
}

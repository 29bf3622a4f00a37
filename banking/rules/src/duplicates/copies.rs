//! Whether a file is a copy or a corrected version of another run. One row proves little, so the whole file decides.

use super::pairs::{Owner, Pair, Terms};
use super::{Effect, Matcher, Reason, Row};
use std::collections::{BTreeMap, BTreeSet};
use syndic_api_schema::duplicates::ExistingState;
use syndic_types::hash::Digest;

/// For each run: how many of its payments stand for a row, and how many it has.
pub(super) type Runs<'a> = BTreeMap<(Owner, &'a str), (usize, usize)>;

/// How much of each run a file repeats.
pub(super) struct Versions<'a> {
    runs: Runs<'a>,
    /// The owners that have a row whose key belongs to a payment with other details.
    shifted: BTreeSet<Owner>,
    /// For each run: how many of its payments have a row's payee, and its invoice reference or else its id and own text.
    named: BTreeMap<(Owner, &'a str), usize>,
    /// The remittance texts that only one row has.
    own_texts: BTreeSet<Digest>,
}

impl Versions<'_> {
    fn counts(&self, pair: &Pair<'_>) -> (usize, usize) {
        self.runs.get(&(pair.other.owner, pair.other.run.as_str())).copied().unwrap_or_default()
    }

    fn has_shifted_rows(&self, pair: &Pair<'_>) -> bool {
        pair.has_same_run() && self.shifted.contains(&pair.row.owner)
    }

    /// Whether other rows, dates or ids connect the file with the payment's run.
    fn is_related(&self, pair: &Pair<'_>) -> bool {
        let (claimed, all) = self.counts(pair);
        let is_dated = pair.row.due.is_some() && pair.has_same_text();
        match (pair.has_same_run(), pair.has_same_id()) {
            (true, _) => claimed > 0,
            (false, true) => claimed > 0 || is_dated || pair.payment.is_pending(),
            (false, false) => claimed * 2 >= all || is_dated || (pair.payment.is_pending() && pair.row.due.is_some()),
        }
    }

    /// Whether a row with the payment's invoice reference and another amount is its correction, and no further instalment.
    pub(super) fn corrects_invoice(&self, pair: &Pair<'_>) -> bool {
        let (claimed, _) = self.counts(pair);
        let is_version = || self.is_related(pair) || self.restates_run(pair);
        let is_alike = || !pair.texts_differ() && pair.is_undistinguished() && is_version();
        pair.other.key.is_some() && (claimed > 0 || self.has_shifted_rows(pair) || is_alike())
    }

    /// Whether the file names most invoices of the payment's run again, as after a correction of every amount. Sellers' numbers
    /// recur in each settlement, so they count only with the same text on the same day.
    fn restates_run(&self, pair: &Pair<'_>) -> bool {
        let is_invoice = !pair.reference_is_plain_id() || (pair.has_same_text() && !pair.was_paid_on_earlier_day());
        is_invoice && self.names_most_of_run(pair)
    }

    fn names_most_of_run(&self, pair: &Pair<'_>) -> bool {
        let named = self.named.get(&(pair.other.owner, pair.other.run.as_str())).copied().unwrap_or_default();
        named > 1 && named * 2 > self.counts(pair).1
    }

    /// Whether a row has the payment's id, and its text, which no other row has.
    pub(super) fn has_same_id_and_own_text(&self, pair: &Pair<'_>) -> bool {
        has_same_id_and_own_text(pair, &self.own_texts)
    }

    /// `is_version` says whether the file is a version of the payment's run.
    fn corrects_amount(&self, pair: &Pair<'_>, is_version: fn(&Self, &Pair<'_>) -> bool) -> bool {
        let (claimed, all) = self.counts(pair);
        // A row with a reference is a new invoice, unless the file repeats the run in another format.
        let may_be_same = pair.row.reference.is_none() || pair.has_same_run() || claimed * 2 >= all;
        let is_alike = || !pair.has_same_money() && !pair.texts_differ() && may_be_same && is_version(self, pair);
        pair.is_undistinguished() && (self.has_shifted_rows(pair) || is_alike())
    }

    /// Whether the file has most ids of a run of the same day again, each with its own text.
    fn restates_ids(&self, pair: &Pair<'_>) -> bool {
        self.has_same_id_and_own_text(pair) && !pair.was_paid_on_earlier_day() && self.names_most_of_run(pair)
    }

    fn corrects_account(&self, pair: &Pair<'_>) -> bool {
        let (claimed, _) = self.counts(pair);
        let is_related =
            claimed > 0 || (pair.payment.is_pending() && pair.has_same_text() && pair.has_same_reference());
        !pair.has_same_run() && is_related && !pair.texts_differ() && pair.is_undistinguished()
    }
}

fn has_same_id_and_own_text(pair: &Pair<'_>, own_texts: &BTreeSet<Digest>) -> bool {
    pair.has_same_id() && pair.has_same_text() && pair.row.texts.iter().any(|text| own_texts.contains(text))
}

impl<'a> Matcher<'a> {
    /// The remittance texts that only one row has, in each Unicode form.
    fn own_texts(&self) -> BTreeSet<Digest> {
        let mut counts: BTreeMap<Digest, usize> = BTreeMap::new();
        for text in self.rows.iter().flat_map(|row| row.terms.texts.iter().collect::<BTreeSet<_>>()) {
            *counts.entry(*text).or_default() += 1;
        }
        counts.into_iter().filter_map(|(text, count)| (count == 1).then_some(text)).collect()
    }

    pub(super) fn runs(&self) -> Runs<'a> {
        let mut runs = Runs::new();
        for (number, each) in self.existing.iter().enumerate() {
            if each.payment.state == ExistingState::Paid || each.payment.is_pending() {
                let (claimed, all) = runs.entry((each.terms.owner, each.terms.run.as_str())).or_default();
                *claimed += usize::from(self.claimed.contains(&number));
                *all += 1;
            }
        }
        runs
    }

    pub(super) fn versions(&self) -> Versions<'a> {
        let shifted = self.rows.iter().filter(|row| row.own.is_some() && row.check.is_none());
        let invoices: BTreeSet<_> =
            self.rows.iter().filter_map(|row| Some((row.terms.parties, row.terms.reference.as_ref()?))).collect();
        let own_texts = self.own_texts();
        let orders: BTreeSet<_> = (self.rows.iter().map(|row| row.terms))
            .flat_map(|row| row.texts.iter().map(move |text| (row.parties, &row.id, text)))
            .filter(|(.., text)| own_texts.contains(*text))
            .collect();
        let (mut named, mut counted) = (BTreeMap::new(), BTreeSet::new());
        for each in self.existing.iter().filter(|each| each.payment.was_paid() || each.payment.is_pending()) {
            let Terms { parties, reference, id, texts, .. } = &each.terms;
            let is_named = match reference {
                Some(reference) => invoices.contains(&(*parties, reference)),
                None => texts.iter().any(|text| orders.contains(&(*parties, id, text))),
            };
            let run = (each.terms.owner, each.terms.run.as_str());
            // Several instalments of one invoice count once.
            if is_named && counted.insert((run, *parties, reference.as_ref().unwrap_or(id))) {
                *named.entry(run).or_default() += 1;
            }
        }
        Versions { runs: self.runs(), shifted: shifted.map(|row| row.terms.owner).collect(), named, own_texts }
    }

    /// A row whose amount or account was corrected has little in common with its payment, so the rest of the file has to show
    /// that it is a version of that payment's run.
    pub(super) fn find_corrections(&mut self, versions: &Versions<'a>) {
        let parties = |each: &'a Terms<'a>| each.key.map(|_| each.parties);
        let correction = (Reason::Correction, Effect::Claims);
        self.round(correction, parties, &|pair| versions.corrects_amount(pair, Versions::is_related));
        self.since_layout(1, |matcher| {
            matcher.round(correction, parties, &|pair| versions.corrects_amount(pair, Versions::restates_ids));
        });
        let orders = |each: &'a Terms<'a>| each.key.map(|_| (each.owner, &each.id, each.money));
        self.round(correction, orders, &|pair| versions.corrects_account(pair));
    }

    /// Separates rows from the equal orders of other runs, unless the file is a copy. Expenses of 50.00 recur by chance.
    pub(super) fn release_coincidences(&mut self) {
        let matched: Vec<(usize, Reason, Pair<'a>)> = (self.rows.iter().enumerate())
            .filter_map(|(place, row)| {
                let (number, reason, _) = row.found.filter(|(.., effect)| *effect == Effect::Claims)?;
                let pair = self.pair(row, number).filter(|pair| pair.other.key.is_some() && !pair.has_same_run())?;
                Some((place, reason, pair))
            })
            .collect();
        if matched.is_empty() {
            return;
        }
        let overlap = Overlap::of(self, matched.iter().map(|(.., pair)| pair.row.owner));
        let references_recur = self.count_recurring_references() > matched.len();
        let own_texts = self.own_texts();
        // Overlapping exports repeat a row's id and its own text. One such row from an earlier day can still be chance.
        let is_identical = |pair: &Pair<'_>| has_same_id_and_own_text(pair, &own_texts);
        let identical = matched.iter().filter(|(.., pair)| is_identical(pair)).count();
        for (place, reason, pair) in &matched {
            let is_weak = match reason {
                Reason::Reference => references_recur && pair.may_have_recurring_reference(),
                _ => !is_identical(pair) || (identical == 1 && pair.was_paid_on_earlier_day()),
            };
            if is_weak
                && !overlap.shows_copy(pair)
                && let Some((number, ..)) = self.rows.get_mut(*place).and_then(|row| row.found.take())
            {
                self.claimed.remove(&number);
            }
        }
    }

    /// Pairs the rows of a copy whose exporter has made up other ids. Most rows must have a payment, and more than one.
    pub(super) fn find_copy_with_other_ids(&mut self) {
        if !self.request.ids_may_be_generated {
            return;
        }
        let is_open = |row: &Row<'_>| row.check.is_none() && row.found.is_none();
        let open: Vec<bool> = self.rows.iter().map(is_open).collect();
        let money = |each: &'a Terms<'a>| Some((each.parties, each.money));
        self.round((Reason::Details, Effect::Claims), money, &|pair| {
            pair.differs_only_in_ids() && pair.has_same_date()
        });
        let matched = self.rows.iter().filter(|row| !is_open(row)).count();
        if matched > 1 && matched * 2 > self.rows.len() {
            return;
        }
        for (row, _) in self.rows.iter_mut().zip(open).filter(|(_, was_open)| *was_open) {
            if let Some((number, ..)) = row.found.take() {
                self.claimed.remove(&number);
            }
        }
    }

    /// How many unmatched rows have the payee and reference of an existing payment.
    fn count_recurring_references(&self) -> usize {
        let existing = self.index(|each| Some((each.terms.parties, each.terms.reference.as_ref()?)));
        let recurs = |row: &&Row<'_>| {
            row.terms.reference.as_ref().is_some_and(|own| existing.contains_key(&(row.terms.parties, own)))
        };
        self.rows.iter().filter(|row| row.check.is_none() && row.found.is_none()).filter(recurs).count()
    }
}

/// How many rows of a file equal orders of other runs.
struct Overlap<'a> {
    runs: Runs<'a>,
    /// For each owner: its rows that equal such an order, and all its rows.
    owners: BTreeMap<Owner, (usize, usize)>,
    matched: usize,
    rows: usize,
}

impl<'a> Overlap<'a> {
    /// `matched` has the owner of each row that equals such an order.
    fn of(matcher: &Matcher<'a>, matched: impl ExactSizeIterator<Item = Owner>) -> Self {
        let mut overlap =
            Self { runs: matcher.runs(), owners: BTreeMap::new(), matched: matched.len(), rows: matcher.rows.len() };
        for row in &matcher.rows {
            overlap.owners.entry(row.terms.owner).or_default().1 += 1;
        }
        for owner in matched {
            overlap.owners.entry(owner).or_default().0 += 1;
        }
        overlap
    }

    /// Whether half of the file or of the owner's rows are such orders, or the file has most of the payment's run.
    fn shows_copy(&self, pair: &Pair<'_>) -> bool {
        let (claimed, run) = self.runs.get(&(pair.other.owner, pair.other.run.as_str())).copied().unwrap_or_default();
        let (own, own_rows) = self.owners.get(&pair.row.owner).copied().unwrap_or_default();
        // A bank's file has many payers whose only order is the same as in an earlier run.
        let one_row_counts = !pair.shares_only_amount() && (self.owners.len() == 1 || pair.request.run_is_generated);
        let is_enough = |count: usize| count > 1 || one_row_counts;
        (self.matched * 2 >= self.rows && is_enough(self.matched))
            || (own * 2 >= own_rows && is_enough(own))
            || (claimed * 2 > run && is_enough(claimed))
    }
}

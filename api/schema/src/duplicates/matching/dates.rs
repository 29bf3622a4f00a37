//! The declared rows whose dates contradict their periods or invoices. No date is part of an identity, so the ledger cannot tell.

use super::{Effect, Matcher, Reason};
use crate::duplicates::ExistingState;
use crate::duplicates::identities::is_period;
use crate::duplicates::rules::Pair;
use syndic_types::calendar::DAY;

/// Machines in different time zones put the start of a day up to so many milliseconds apart.
const ZONES_APART_MAX: u64 = 14 * 60 * 60 * 1000;
/// An invoice number that is due so long after its payment may be of another year.
const NEXT_YEAR_AFTER: u64 = 300 * DAY;

/// How long after a period's payment the payday of the next period is at the earliest, in milliseconds.
fn next_payday_after(period: &str) -> u64 {
    if period.len() > "2027-01".len() { 6 * DAY } else { 20 * DAY }
}

impl Pair<'_> {
    /// Whether the other payment is a line of a stored file for the row's day. None unless both have a date.
    fn waits_for_same_day(&self) -> Option<bool> {
        let is_line = self.payment.state == ExistingState::Pending && self.payment.file().is_some();
        let (day, stored) = self.row.due.zip(self.other.due).filter(|_| is_line)?;
        Some((day.saturating_sub(ZONES_APART_MAX)..day.saturating_add(DAY)).contains(&stored))
    }

    /// Whether the row's date suggests that it is not the payment that has its identity. A row without a date is due now, unless
    /// the file also has a later period: then it has grown, and repeats its old rows.
    pub(super) fn has_contradicting_dates(&self, latest: Option<&str>) -> bool {
        let Some(paid) = self.payment.time.filter(|_| self.payment.was_paid()) else {
            let is_ahead = self.row.due.is_some_and(|day| day.saturating_add(DAY) > self.now);
            return is_ahead && self.waits_for_same_day() == Some(false);
        };
        let (gap, undated) = match self.row.period {
            Some(period) => (next_payday_after(period), (Some(period) == latest).then_some(self.now)),
            None if self.row.identity.is_some_and(is_period) => return false,
            None => (NEXT_YEAR_AFTER, Some(self.now)),
        };
        self.row.due.or(undated).is_some_and(|due| due >= paid.0.saturating_add(gap))
    }

    /// Whether the other payment seems to be of the row's source. A default run is the source's name and the period; under any
    /// other run, only the amount can tell.
    fn has_same_source(&self) -> bool {
        let (Some((own, _)), Some((other, _)), Some(period)) = (self.row.key, self.other.key, self.row.period) else {
            return false;
        };
        match own.strip_suffix(period).filter(|name| !name.is_empty()).map(|name| other.strip_prefix(name)) {
            Some(rest) => {
                own != other && rest.is_some_and(|rest| rest.starts_with(|first: char| first.is_ascii_digit()))
            }
            None => self.has_same_money(),
        }
    }
}

impl Matcher<'_> {
    /// Finds the lines that wait for a row's payday under another period, as they do when a mistyped period is corrected.
    pub(super) fn find_other_periods(&mut self) {
        let index = self.index(|each| {
            (each.payment.is_pending() && each.terms.identity.is_some_and(is_period)).then_some(each.terms.parties)
        });
        if index.is_empty() {
            return;
        }
        let stated = self.stated_identities();
        let accepts = |pair: Pair<'_>| {
            let is_stated =
                pair.other.identity.is_some_and(|own| stated.contains(&(pair.other.owner, own.with_attempt(0))));
            !is_stated && pair.waits_for_same_day() == Some(true) && pair.has_same_source()
        };
        let mut rows = std::mem::take(&mut self.rows);
        for row in rows.iter_mut().filter(|row| row.check.is_none() && row.found.is_none() && row.own.is_none()) {
            let mut numbers = index.get(&row.terms.parties).into_iter().flatten().copied();
            let found = numbers.find(|number| self.pair(row, *number).is_some_and(accepts));
            row.found = found.map(|number| (number, Reason::Correction, Effect::Shares));
        }
        self.rows = rows;
    }
}

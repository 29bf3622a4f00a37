//! The declared rows whose dates contradict their periods or invoices. No date is part of an identity, so the ledger cannot tell.

use super::pairs::Pair;
use syndic_api_schema::duplicates::ExistingState;
use syndic_api_schema::duplicates::identities::is_period;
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
    pub(super) fn waits_for_same_day(&self) -> Option<bool> {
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
            Some((period, _)) => (next_payday_after(period), (Some(period) == latest).then_some(self.now)),
            None if self.row.identity.is_some_and(is_period) => return false,
            None => (NEXT_YEAR_AFTER, Some(self.now)),
        };
        self.row.due.or(undated).is_some_and(|due| due >= paid.0.saturating_add(gap))
    }
}

//! Recurring periods in the proleptic Gregorian calendar, at a fixed offset from UTC.
//!
//! Period `k` is always computed from the anchor, never from period `k - 1`. So a monthly series that starts on 31 January
//! goes on with 28 February and 31 March, and idle periods neither shift it nor add up.

use crate::codec::{Decode, Encode};
use crate::numbers::Timestamp;
use crate::schema::Schema;
use jiff::Span;
use jiff::tz::Offset;

/// A day, in milliseconds.
pub const DAY: u64 = 24 * 60 * 60 * 1000;
/// The largest offset from UTC, in minutes.
pub const UTC_OFFSET_MAX: i16 = 14 * 60;
/// 2001-01-01, a Monday, in milliseconds since 1970.
const CALENDAR_ANCHOR: u64 = 978_307_200_000;

/// The length of a period.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Period {
    /// 24 hours.
    Day,
    /// Seven days.
    Week,
    /// Fourteen days.
    Fortnight,
    /// One month.
    Month,
    /// Three months.
    Quarter,
    /// Six months.
    HalfYear,
    /// Twelve months.
    Year,
}

/// A period as a number of days or of months.
enum Length {
    Days(u64),
    Months(u64),
}

impl Period {
    /// Every period.
    pub const ALL: [Self; 7] =
        [Self::Day, Self::Week, Self::Fortnight, Self::Month, Self::Quarter, Self::HalfYear, Self::Year];

    const fn length(self) -> Length {
        match self {
            Self::Day => Length::Days(1),
            Self::Week => Length::Days(7),
            Self::Fortnight => Length::Days(14),
            Self::Month => Length::Months(1),
            Self::Quarter => Length::Months(3),
            Self::HalfYear => Length::Months(6),
            Self::Year => Length::Months(12),
        }
    }
}

impl std::fmt::Display for Period {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.pad(match self {
            Self::Day => "day",
            Self::Week => "week",
            Self::Fortnight => "fortnight",
            Self::Month => "month",
            Self::Quarter => "quarter",
            Self::HalfYear => "half-year",
            Self::Year => "year",
        })
    }
}

impl std::str::FromStr for Period {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let period = Self::ALL.into_iter().find(|period| period.to_string() == text);
        period.ok_or("expected day, week, fortnight, month, quarter, half-year or year")
    }
}

/// Consecutive periods, numbered from 0.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Series {
    /// When period 0 begins.
    pub anchor: Timestamp,
    /// How long each is.
    pub period: Period,
    /// The offset of the local calendar from UTC, in minutes.
    pub utc_offset: i16,
}

impl Series {
    /// Periods that begin at local midnight: weeks on Monday, months on the first, years in January.
    pub fn of_calendar(period: Period, utc_offset: i16) -> Self {
        let anchor = CALENDAR_ANCHOR.saturating_add_signed(i64::from(utc_offset).saturating_mul(-60_000));
        Self { anchor: Timestamp::new(anchor), period, utc_offset }
    }

    /// When a period begins; the end of time if that is after the year 9999.
    pub fn start(&self, index: u64) -> Timestamp {
        match self.period.length() {
            Length::Days(days) => self.anchor.saturating_add(index.saturating_mul(days).saturating_mul(DAY)),
            Length::Months(months) => self.after_months(index.saturating_mul(months)).unwrap_or(Timestamp::MAX),
        }
    }

    /// The period in which a time lies; 0 before the anchor.
    pub fn index_at(&self, time: Timestamp) -> u64 {
        let days = time.since(self.anchor).checked_div(DAY).unwrap_or_default();
        let mut index = match self.period.length() {
            Length::Days(length) => return days.checked_div(length).unwrap_or_default(),
            // 400 years have 146,097 days and 4,800 months, so this is at most three periods short.
            Length::Months(length) => {
                days.saturating_mul(4_800).checked_div(length.saturating_mul(146_097)).unwrap_or(0).saturating_sub(1)
            }
        };
        while Some(self.start(index.saturating_add(1))).is_some_and(|next| next <= time && next != Timestamp::MAX) {
            index = index.saturating_add(1);
        }
        index
    }

    fn after_months(&self, months: u64) -> Option<Timestamp> {
        let offset = Offset::from_seconds(i32::from(self.utc_offset).checked_mul(60)?).ok()?;
        let anchor = jiff::Timestamp::from_millisecond(i64::try_from(self.anchor.get()).ok()?).ok()?;
        let span = Span::new().try_months(i64::try_from(months).ok()?).ok()?;
        let local = offset.to_datetime(anchor).checked_add(span).ok()?;
        u64::try_from(offset.to_timestamp(local).ok()?.as_millisecond()).ok().map(Timestamp::new)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::time_text::parse_utc;

    fn at(text: &str) -> Timestamp {
        parse_utc(text).unwrap()
    }

    #[test]
    fn a_monthly_series_returns_to_its_day_after_a_short_month() {
        let series = Series { anchor: at("2027-12-31T09:00:00Z"), period: Period::Month, utc_offset: 0 };
        let expected = [(1, "2028-01-31"), (2, "2028-02-29"), (3, "2028-03-31"), (4, "2028-04-30"), (14, "2029-02-28")];
        for (index, day) in expected {
            assert_eq!(series.start(index), at(&format!("{day}T09:00:00Z")));
        }
    }

    #[test]
    fn calendar_periods_begin_at_local_midnight() {
        let start = |period, offset, time| {
            let series = Series::of_calendar(period, offset);
            series.start(series.index_at(at(time)))
        };
        assert_eq!(start(Period::Month, 480, "2027-02-28T16:00:00Z"), at("2027-02-28T16:00:00Z"));
        assert_eq!(start(Period::Month, 480, "2027-02-28T15:59:59Z"), at("2027-01-31T16:00:00Z"));
        assert_eq!(start(Period::Week, 0, "2026-12-27T12:00:00Z"), at("2026-12-21T00:00:00Z"));
        assert_eq!(start(Period::Quarter, -300, "2027-04-01T04:59:00Z"), at("2027-01-01T05:00:00Z"));
    }

    #[test]
    fn every_period_begins_exactly_where_the_one_before_ends() {
        for (day, period) in (0..62).flat_map(|day| Period::ALL.map(|period| (day, period))) {
            let anchor = at("2027-01-01T23:30:00Z").saturating_add(day * DAY);
            let series = Series { anchor, period, utc_offset: 60 };
            for index in (1..50).chain([1_200, 4_801]) {
                let start = series.start(index);
                assert_eq!((series.index_at(start.saturating_sub(1)), series.index_at(start)), (index - 1, index));
            }
            series.index_at(Timestamp::MAX);
        }
    }
}

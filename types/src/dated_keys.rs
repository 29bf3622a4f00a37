//! Dated keys: idempotency keys that carry a date, and that the ledger remembers only while that date is in a short window.
//!
//! Outside the window a key is refused. So a forgotten key is never executed again.

use crate::calendar::DAY;
use crate::codec::{Decode, Encode, Version};
use crate::numbers::Timestamp;
use crate::schema::Schema;
use crate::time_text::{parse_utc, utc};
use std::fmt;

/// The window until the consortium sets another, in days.
pub const WINDOW_DAYS_DEFAULT: u16 = 7;
/// The longest window, in days. A node keeps a table for each day.
pub const WINDOW_DAYS_MAX: u16 = 90;

/// The date of a key, in days since 1970 (UTC). It is written as `2027-01-05`.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct KeyDate(u16);

impl KeyDate {
    /// The date so many days after 1 January 1970.
    pub const fn new(days: u16) -> Self {
        Self(days)
    }

    /// The days since 1970.
    pub const fn get(self) -> u16 {
        self.0
    }

    /// The date of a time. Dates end in the year 2149, and every later time has the last one.
    pub fn of(time: Timestamp) -> Self {
        Self(u16::try_from(time.get() / DAY).unwrap_or(u16::MAX))
    }

    /// The first instant after the day that is so many days later.
    pub fn end_after(self, days: u16) -> Timestamp {
        Timestamp::new(u64::from(self.0).saturating_add(days.into()).saturating_add(1).saturating_mul(DAY))
    }
}

impl fmt::Display for KeyDate {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let start = utc(Timestamp::new(u64::from(self.0).saturating_mul(DAY)));
        formatter.pad(start.split('T').next().unwrap_or_default())
    }
}

impl std::str::FromStr for KeyDate {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let date = parse_utc(text).map(Self::of).filter(|date| date.to_string() == text);
        date.ok_or("expected a date from 1970-01-01 to 2149-06-06, such as 2027-01-05")
    }
}

/// The dates whose keys the ledger takes and remembers. Governance sets it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
#[non_exhaustive]
pub struct KeyWindow {
    /// The format.
    pub version: Version<1>,
    /// A key lasts through so many days after its date.
    pub days: u16,
    /// The oldest date at the last change of `days`. Earlier keys are forgotten, however wide the window becomes.
    pub floor: KeyDate,
}

impl KeyWindow {
    /// The window after its length has changed at `now`.
    #[must_use]
    pub fn changed(self, days: u16, now: Timestamp) -> Self {
        Self { version: Version, days, floor: self.oldest(now) }
    }

    /// The oldest date in the window. It never goes back.
    pub fn oldest(self, now: Timestamp) -> KeyDate {
        KeyDate(KeyDate::of(now).0.saturating_sub(self.days)).max(self.floor)
    }

    /// The newest date in any window: tomorrow, which has already begun east of Greenwich.
    pub fn newest(now: Timestamp) -> KeyDate {
        KeyDate(KeyDate::of(now).0.saturating_add(1))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_date_has_one_spelling() {
        for (text, days) in [("1970-01-01", 0), ("2027-01-05", 20_823), ("2149-06-06", u16::MAX)] {
            assert_eq!((text.parse(), KeyDate(days).to_string()), (Ok(KeyDate(days)), text.to_owned()));
        }
        for text in ["", "2027-1-5", "20270105", "2027-02-29", "2027-01-05T00:00Z", "1969-12-31", "2149-06-07"] {
            assert!(text.parse::<KeyDate>().is_err(), "{text}");
        }
    }
}

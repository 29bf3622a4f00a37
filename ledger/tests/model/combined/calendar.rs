//! Days, weeks and months, counted one by one from 1 June 2026, which is a Monday.

use super::{Period, START};

pub(super) const HOUR: u64 = 3_600_000;
pub(super) const DAY: u64 = 24 * HOUR;
const ORIGIN: u64 = START - 177 * DAY;

fn month_length(month: u64) -> u64 {
    let (year, month) = (2026 + (month + 5) / 12, (month + 5) % 12);
    DAY * [31, 28 + u64::from(year % 4 == 0), 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month as usize]
}

/// Consecutive periods.
#[derive(Clone, Copy)]
pub(super) struct Periods {
    pub(super) first: u64,
    pub(super) period: Period,
    pub(super) utc_offset: i16,
}

impl Periods {
    /// Those that begin at local midnight.
    pub(super) fn of_calendar(period: Period, utc_offset: i16) -> Self {
        Self { first: shifted(ORIGIN, -utc_offset), period, utc_offset }
    }

    /// When a period begins, counted from 0. A month that is too short for the day has it on its last day.
    pub(super) fn start(self, number: u64) -> u64 {
        match self.period {
            Period::Day => self.first + number * DAY,
            Period::Week => self.first + number * 7 * DAY,
            Period::Month => {
                let (mut month, mut within) = (0, shifted(self.first, self.utc_offset) - ORIGIN);
                while within >= month_length(month) {
                    (month, within) = (month + 1, within - month_length(month));
                }
                let day = (within - within % DAY).min(month_length(month + number) - DAY);
                let local = ORIGIN + (0..month + number).map(month_length).sum::<u64>() + day + within % DAY;
                shifted(local, -self.utc_offset)
            }
            other => panic!("the programs have no period of a {other}"),
        }
    }

    pub(super) fn number_at(self, time: u64) -> u64 {
        (0..).find(|number| self.start(number + 1) > time).unwrap()
    }
}

fn shifted(time: u64, minutes: i16) -> u64 {
    time.checked_add_signed(i64::from(minutes) * 60_000).unwrap()
}

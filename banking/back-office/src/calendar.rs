//! Business calendars and time zones: when a payment that was requested for a local date is made.
//!
//! The ledger knows only points in time. Dates are converted here, so consensus needs no time zone database.

use crate::{feedback, reading};
use jiff::Span;
use jiff::civil::{Date, DateTime, Weekday};
use jiff::tz::TimeZone;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::path::Path;
use syndic_client::time_text;
pub use syndic_rules::period::{local, time_zone};
use syndic_types::calendar::Period;
use syndic_types::families::payment_order::DATES_MAX;
use syndic_types::numbers::Timestamp;

/// The environment variable that gives every command its time zone.
pub const ZONE_VARIABLE: &str = "SYNDIC_TIMEZONE";
/// How far a date moves at most to reach a business day.
const ROLL_DAYS_MAX: usize = 60;
const WEEKDAYS: [(&str, Weekday); 7] = [
    ("monday", Weekday::Monday),
    ("tuesday", Weekday::Tuesday),
    ("wednesday", Weekday::Wednesday),
    ("thursday", Weekday::Thursday),
    ("friday", Weekday::Friday),
    ("saturday", Weekday::Saturday),
    ("sunday", Weekday::Sunday),
];

/// The options that choose a business calendar.
#[derive(Debug, Clone)]
pub struct CalendarArguments {
    /// Pay only on business days: weekdays, TARGET, or a file of holidays and extra working days.
    pub calendar: Option<Calendar>,
    /// Where a date moves if it is not a business day.
    pub roll: Roll,
}

/// A business day convention.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Roll {
    /// To the next business day
    Following,
    /// To the previous business day
    Preceding,
    /// To the next business day, or to the previous one if the next is in another month
    ModifiedFollowing,
}

/// The days on which payments are made.
#[derive(Debug, Clone)]
pub struct Calendar {
    name: String,
    weekend: Vec<Weekday>,
    has_target_holidays: bool,
    /// Whether each listed date is a business day.
    listed: BTreeMap<Date, bool>,
    /// The years of a file's first and last date. It says nothing about the holidays of other years.
    years: Option<RangeInclusive<i16>>,
}

impl Calendar {
    fn weekdays(name: &str) -> Self {
        Self {
            name: name.to_owned(),
            weekend: vec![Weekday::Saturday, Weekday::Sunday],
            has_target_holidays: false,
            listed: BTreeMap::new(),
            years: None,
        }
    }

    /// A built-in calendar, or the one in a file.
    pub fn named(name: &str) -> Result<Self, String> {
        if name.eq_ignore_ascii_case("weekdays") {
            return Ok(Self::weekdays(name));
        }
        if name.eq_ignore_ascii_case("target") {
            return Ok(Self { has_target_holidays: true, ..Self::weekdays(name) });
        }
        let bytes = reading::bytes(Path::new(name), reading::SMALL_BYTES_MAX)
            .map_err(|error| format!("expected weekdays, TARGET or a calendar file: {error}"))?;
        let calendar = Self::parse(name, &String::from_utf8_lossy(&bytes))?;
        if calendar.listed.is_empty() && calendar.weekend == Self::weekdays(name).weekend {
            crate::feedback::note(format_args!("note:  the calendar {name} lists no holidays"));
        }
        Ok(calendar)
    }

    /// Reads lines such as `2027-01-01 holiday`, `2027-02-07 working` and `weekend friday saturday`.
    fn parse(name: &str, text: &str) -> Result<Self, String> {
        let mut calendar = Self::weekdays(name);
        let lines = text.trim_start_matches('\u{feff}').lines();
        for (number, line) in (1usize..).zip(lines.flat_map(|line| line.split(['\r', '\u{85}', '\u{2028}']))) {
            let content = line.split('#').next().unwrap_or_default().to_lowercase();
            calendar.add(&content).map_err(|reason| {
                let shown: String = line.trim().chars().take(60).collect();
                format!("line {number}: {shown:?}: {reason}")
            })?;
        }
        let first = calendar.listed.first_key_value();
        let last = calendar.listed.last_key_value();
        calendar.years = first.zip(last).map(|((first, _), (last, _))| first.year()..=last.year());
        Ok(calendar)
    }

    fn add(&mut self, line: &str) -> Result<(), &'static str> {
        let words: Vec<&str> = line.split([',', ';']).flat_map(str::split_whitespace).collect();
        let (day, is_working) = match words.as_slice() {
            [] => return Ok(()),
            ["weekend", names @ ..] => {
                let day_of = |name: &&str| WEEKDAYS.iter().find(|(known, _)| known == name).map(|(_, day)| *day);
                let days: Option<Vec<Weekday>> = names.iter().map(day_of).collect();
                self.weekend = days.ok_or("expected days of the week, such as weekend friday saturday")?;
                return Ok(());
            }
            [day] | [day, "holiday"] => (*day, false),
            [day, "working"] => (*day, true),
            _ => return Err("expected a date followed by holiday or working; a comment begins with #"),
        };
        match self.listed.insert(date(day)?, is_working) {
            Some(before) if before != is_working => Err("the date is listed both as a holiday and as a working day"),
            _ => Ok(()),
        }
    }

    fn is_business_day(&self, day: Date) -> Result<bool, String> {
        if let Some(years) = self.years.as_ref().filter(|years| !years.contains(&day.year())) {
            return Err(format!(
                "the calendar {} lists the holidays of {} to {}, and does not cover {day}",
                self.name,
                years.start(),
                years.end()
            ));
        }
        let is_closed = self.weekend.contains(&day.weekday()) || (self.has_target_holidays && is_target_holiday(day));
        Ok(self.listed.get(&day).copied().unwrap_or(!is_closed))
    }

    /// The day itself if it is a business day, or else the nearest one in a direction.
    fn nearest(&self, day: Date, is_forward: bool) -> Result<Date, String> {
        let step = |day: &Date| if is_forward { day.tomorrow().ok() } else { day.yesterday().ok() };
        for candidate in std::iter::successors(Some(day), step).take(ROLL_DAYS_MAX) {
            if self.is_business_day(candidate)? {
                return Ok(candidate);
            }
        }
        Err(format!("the calendar {} has no business day within {ROLL_DAYS_MAX} days of {day}", self.name))
    }
}

/// The closing days of the euro area's TARGET services, apart from weekends.
fn is_target_holiday(day: Date) -> bool {
    let after_easter = easter(day.year()).map(|sunday| day.day_of_year() - sunday.day_of_year());
    matches!((day.month(), day.day()), (1 | 5, 1) | (12, 25 | 26)) || matches!(after_easter, Some(-2 | 1))
}

/// Easter Sunday in the Gregorian calendar, by the algorithm of Meeus, Jones and Butcher.
fn easter(year: i16) -> Option<Date> {
    let cycle = year % 19;
    let century = year / 100;
    let within = year % 100;
    let lunar = (century - (century + 8) / 25 + 1) / 3;
    let moon = (19 * cycle + century - century / 4 - lunar + 15) % 30;
    let sunday = (32 + 2 * (century % 4) + 2 * (within / 4) - moon - within % 4) % 7;
    let days = moon + sunday - 7 * ((cycle + 11 * moon + 22 * sunday) / 451) + 114;
    Date::new(year, i8::try_from(days / 31).ok()?, i8::try_from(days % 31 + 1).ok()?).ok()
}

impl CalendarArguments {
    /// The day on which a payment that was requested for `day` is made.
    pub fn adjust(&self, day: Date) -> Result<Date, String> {
        let Some(calendar) = &self.calendar else { return Ok(day) };
        let rolled = calendar.nearest(day, self.roll != Roll::Preceding)?;
        if self.roll == Roll::ModifiedFollowing && rolled.month() != day.month() {
            return calendar.nearest(day, false);
        }
        Ok(rolled)
    }

    /// The times of `count` payments in strictly ascending order, each at the local time of day of `first`. Only those on days
    /// that are kept are given, and at most [`DATES_MAX`].
    ///
    /// Every date is counted from `first`, so a short month or a holiday does not shift the later ones. A daily series skips
    /// the days that are not business days.
    pub fn series(
        &self,
        (first, zone): (DateTime, &TimeZone),
        period: Period,
        count: usize,
        mut is_kept: impl FnMut(Date) -> bool,
    ) -> Result<Vec<Timestamp>, String> {
        let (mut times, mut previous): (Vec<Timestamp>, Option<Date>) = (Vec::new(), None);
        for index in (0i64..).take(count) {
            let too_late = || format!("payment {} would be after the year 9999", index + 1);
            let day = match (&self.calendar, period) {
                (Some(calendar), Period::Day) => {
                    let next = previous.map_or(Ok(first.date()), Date::tomorrow).map_err(|_| too_late())?;
                    calendar.nearest(next, true)?
                }
                _ => self.adjust(after(first.date(), period, index).ok_or_else(too_late)?)?,
            };
            previous = Some(day);
            if !is_kept(day) {
                continue;
            }
            let time = instant(day.to_datetime(first.time()), zone)?;
            // A long holiday can move two payments to one day. Both are made.
            times.push(times.last().map_or(time, |last| time.max(last.saturating_add(1))));
            if times.len() == DATES_MAX {
                break;
            }
        }
        Ok(times)
    }
}

fn after(first: Date, period: Period, index: i64) -> Option<Date> {
    let (months, days) = match period {
        Period::Day => (0, 1),
        Period::Week => (0, 7),
        Period::Fortnight => (0, 14),
        Period::Month => (1, 0),
        Period::Quarter => (3, 0),
        Period::HalfYear => (6, 0),
        Period::Year => (12, 0),
    };
    first.checked_add(Span::new().try_months(months * index).ok()?.try_days(days * index).ok()?).ok()
}

/// Reads a date.
pub fn date(text: &str) -> Result<Date, &'static str> {
    text.parse().ok().filter(|_| text.len() <= 10).ok_or("expected a date such as 2027-01-31")
}

fn configured_zone() -> Option<TimeZone> {
    time_zone(&std::env::var(ZONE_VARIABLE).ok()?).ok()
}

/// The time zone of a payment file's dates, unless an option names one.
pub fn paying_zone() -> TimeZone {
    configured_zone().unwrap_or_else(TimeZone::system)
}

/// The name of a time zone, or else its offset at a time.
pub(crate) fn zone_name(zone: &TimeZone, time: Timestamp) -> String {
    zone.iana_name().map_or_else(|| local(time, zone).strftime("%:z").to_string(), str::to_owned)
}

/// Says which time zone dated some payments, if statements use another offset for one of them.
pub fn note_zone(zone: &TimeZone, times: impl IntoIterator<Item = Timestamp>) {
    let other = configured_zone().unwrap_or(TimeZone::UTC);
    if let Some(time) = times.into_iter().find(|time| local(*time, zone).offset() != local(*time, &other).offset()) {
        let own = zone_name(zone, time);
        let other = zone_name(&other, time);
        feedback::note(format_args!(
            "note:  these dates are in the time zone {own}, but statements use {other} and may show another day; set \
             {ZONE_VARIABLE}={own} to make all commands agree"
        ));
    }
}

/// Reads a time with its offset, or a local date or time.
pub fn moment(text: &str, zone: &TimeZone) -> Result<Timestamp, String> {
    if let Ok(day) = date(text) {
        return instant(day.into(), zone);
    }
    if let Ok(time) = time_text::time(text).or_else(|_| text.parse::<jiff::Timestamp>().map(ledger_time)) {
        return Ok(time);
    }
    // A local time would ignore a zone in brackets.
    let time = text.parse::<DateTime>().ok().filter(|_| !text.contains('['));
    instant(time.ok_or("expected a date or a time, such as 2027-01-29, 2027-01-29T09:00 or 2027-01-29T09:00Z")?, zone)
}

/// When a local time occurs. A time that daylight saving skips moves forward, and one that it repeats is the first.
pub fn instant(local: DateTime, zone: &TimeZone) -> Result<Timestamp, String> {
    zone.to_timestamp(local).map(ledger_time).map_err(|error| format!("{local}: {error}"))
}

/// A time as the ledger counts it; zero if it is before 1970.
pub fn ledger_time(time: jiff::Timestamp) -> Timestamp {
    Timestamp::new(u64::try_from(time.as_millisecond()).unwrap_or(0))
}

/// A time in RFC 3339, with the offset of a time zone.
pub fn local_text(time: Timestamp, zone: &TimeZone) -> String {
    local(time, zone).strftime("%Y-%m-%dT%H:%M:%S%:z").to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn arguments(calendar: Option<Calendar>, roll: Roll) -> CalendarArguments {
        CalendarArguments { calendar, roll }
    }

    fn adjusted(calendar: &Calendar, roll: Roll, day: &str) -> Result<String, String> {
        arguments(Some(calendar.clone()), roll).adjust(day.parse().unwrap()).map(|day| day.to_string())
    }

    fn series(arguments: &CalendarArguments, first: &str, period: Period, count: usize) -> Vec<String> {
        let zone = time_zone("Europe/Berlin").unwrap();
        let times = arguments.series((first.parse().unwrap(), &zone), period, count, |_| true).unwrap();
        assert!(times.windows(2).all(|pair| pair[0] < pair[1]));
        times.into_iter().map(|time| local_text(time, &zone)).collect()
    }

    #[test]
    fn easter_is_on_its_published_dates() {
        for day in ["2000-04-23", "2008-03-23", "2024-03-31", "2026-04-05", "2027-03-28", "2038-04-25"] {
            let day: Date = day.parse().unwrap();
            assert_eq!(easter(day.year()), Some(day));
        }
    }

    #[test]
    fn each_convention_moves_a_target_holiday_its_own_way() {
        let target = Calendar::named("TARGET").unwrap();
        for (day, following, preceding, modified) in [
            ("2027-03-25", "2027-03-25", "2027-03-25", "2027-03-25"),
            ("2027-03-26", "2027-03-30", "2027-03-25", "2027-03-30"),
            ("2027-01-01", "2027-01-04", "2026-12-31", "2027-01-04"),
            ("2027-01-31", "2027-02-01", "2027-01-29", "2027-01-29"),
            ("2028-12-26", "2028-12-27", "2028-12-22", "2028-12-27"),
        ] {
            let found = [Roll::Following, Roll::Preceding, Roll::ModifiedFollowing]
                .map(|roll| adjusted(&target, roll, day).unwrap());
            assert_eq!(found, [following, preceding, modified]);
        }
    }

    #[test]
    fn a_file_has_holidays_and_working_days_and_covers_only_its_years() {
        let text = "\u{feff}# Spring Festival\r\n2027-02-05,Holiday\r\n2027-02-07 working # a Sunday\r\n";
        let calendar = Calendar::parse("cn.txt", text).unwrap();
        assert_eq!(adjusted(&calendar, Roll::Following, "2027-02-05").unwrap(), "2027-02-07");
        assert!(adjusted(&calendar, Roll::Following, "2028-01-05").unwrap_err().contains("does not cover 2028-01-05"));
        let gulf = Calendar::parse("gulf.txt", "weekend Friday Saturday").unwrap();
        assert_eq!(adjusted(&gulf, Roll::Following, "2027-02-05").unwrap(), "2027-02-07");
    }

    #[test]
    fn a_comment_ends_at_any_line_end_and_a_file_without_entries_has_only_weekends() {
        for end in ["\n", "\r\n", "\r"] {
            let calendar = Calendar::parse("c.txt", &format!("# closed{end}2027-02-05{end}")).unwrap();
            assert_eq!(adjusted(&calendar, Roll::Following, "2027-02-05").unwrap(), "2027-02-08");
        }
        for text in ["", "\u{feff}\n", "# 2027-02-05\n,,\n"] {
            let calendar = Calendar::parse("c.txt", text).unwrap();
            let days = ["2027-02-05", "2027-02-06"].map(|day| adjusted(&calendar, Roll::Following, day).unwrap());
            assert_eq!(days, ["2027-02-05", "2027-02-08"], "{text:?}");
        }
    }

    #[test]
    fn a_time_is_local_unless_it_has_an_offset() {
        let zone = time_zone("Europe/Berlin").unwrap();
        for text in ["2027-07-01", "2027-07-01T00:00", "2027-06-30T22:00Z", "2027-07-01T06:00+08:00"] {
            assert_eq!(local_text(moment(text, &zone).unwrap(), &zone), "2027-07-01T00:00:00+02:00", "{text}");
        }
        assert!(moment("2027-07-01T00:00[Asia/Tokyo]", &zone).is_err());
    }

    #[test]
    fn a_fault_in_a_file_is_reported_with_its_line() {
        for line in ["01.02.2027", "2027-02-30", "2027-02-01 closed", "weekend fri", "2027-01-01 working"] {
            let error = Calendar::parse("c.txt", &format!("2027-01-01\n{line}")).unwrap_err();
            assert!(error.starts_with(&format!("line 2: {line:?}")), "{error}");
        }
        let never = Calendar::parse("c.txt", "weekend monday tuesday wednesday thursday friday saturday sunday");
        assert!(adjusted(&never.unwrap(), Roll::Following, "2027-02-05").unwrap_err().contains("no business day"));
    }

    #[test]
    fn rent_that_began_in_summer_is_paid_on_the_first_in_winter_too() {
        let times = series(&arguments(None, Roll::Following), "2027-10-01T00:00", Period::Month, 4);
        assert_eq!([&times[0], &times[3]], ["2027-10-01T00:00:00+02:00", "2028-01-01T00:00:00+01:00"]);
    }

    #[test]
    fn a_series_returns_to_its_day_and_a_daily_one_skips_closed_days() {
        let target = arguments(Calendar::named("target").ok(), Roll::ModifiedFollowing);
        let days = |times: Vec<String>| times.iter().map(|time| time[5..10].to_owned()).collect::<Vec<_>>();
        assert_eq!(days(series(&target, "2027-01-31T09:00", Period::Month, 3)), ["01-29", "02-26", "03-31"]);
        assert_eq!(days(series(&target, "2027-03-25T09:00", Period::Day, 3)), ["03-25", "03-30", "03-31"]);
    }

    #[test]
    fn two_payments_that_a_long_holiday_moves_to_one_day_are_both_made() {
        let closed: Vec<String> = (1..=8).map(|day| format!("2027-02-0{day}")).collect();
        let calendar = arguments(Calendar::parse("c.txt", &closed.join("\n")).ok(), Roll::Following);
        assert_eq!(series(&calendar, "2027-02-01T09:00", Period::Week, 2), ["2027-02-09T09:00:00+01:00"; 2]);
    }
}

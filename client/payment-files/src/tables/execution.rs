//! Requested execution dates and times, as files write them. Neither the order of day and month nor a time zone is guessed.

use crate::tables::dates::{self, DateOrder};
use crate::tables::excerpt;
use jiff::civil::{Date, DateTime, Time};

/// Texts for "as soon as possible". ISO 20022 files use the date.
const AT_ONCE: [&str; 9] = ["", "1999-01-01", "asap", "now", "immediate", "immediately", "sofort", "立即", "实时"];

/// A requested execution date or time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Execution {
    Date(Date),
    /// A time without an offset from UTC.
    Local(DateTime),
    Instant(jiff::Timestamp),
}

impl Execution {
    /// Its day; for an instant, in UTC.
    pub fn day(self) -> Date {
        match self {
            Self::Date(date) => date,
            Self::Local(time) => time.date(),
            Self::Instant(time) => jiff::tz::Offset::UTC.to_datetime(time).date(),
        }
    }
}

/// The date of a text, and its time if it has one.
fn split(text: &str) -> (&str, &str) {
    // An XML date may have an offset and no time.
    if let Some((date, offset)) = text.split_at_checked(10)
        && (offset == "Z" || offset.len() == 6 && offset.starts_with(['+', '-']))
    {
        return (date, "");
    }
    let Some((before, _)) = text.split_once(':') else { return (text, "") };
    let (date, time) = text.split_at(before.trim_end_matches(|character: char| character.is_ascii_digit()).len());
    (date.trim_end_matches(['T', ' ', ',']), time)
}

/// A time such as `9:30`, `6:00:00 PM` or `18:00:00+01:00` on a date.
fn at(date: Date, text: &str) -> Option<Execution> {
    let end = text.find(|character: char| !character.is_ascii_digit() && !":.".contains(character));
    let (clock, rest) = text.split_at(end.unwrap_or(text.len()));
    let ((hour, minutes), rest) = (clock.split_once(':')?, rest.trim().to_ascii_uppercase());
    let hour: u8 = hour.parse().ok()?;
    let (hour, zone) = match (rest.strip_prefix("AM"), rest.strip_prefix("PM")) {
        (Some(zone), _) if hour <= 12 => (hour % 12, zone),
        (_, Some(zone)) if hour <= 12 => (hour % 12 + 12, zone),
        _ => (hour, rest.as_str()),
    };
    let local = date.to_datetime(format!("{hour:02}:{minutes}").parse::<Time>().ok()?);
    let offset = match zone.trim() {
        "" => return Some(Execution::Local(local)),
        "UTC" | "GMT" => "Z",
        other => other,
    };
    format!("{local}{offset}").parse().ok().map(Execution::Instant)
}

/// Reads a date with or without a time; none for "as soon as possible".
pub fn read(text: &str, order: Option<DateOrder>) -> Result<Option<Execution>, String> {
    if AT_ONCE.iter().any(|word| word.eq_ignore_ascii_case(text)) {
        return Ok(None);
    }
    let invalid = || {
        format!(
            "invalid execution date {:?}: expected one such as 2026-11-30, 2026-11-30 18:00 or 2026-11-30T18:00+01:00",
            excerpt(text)
        )
    };
    let (day, time) = split(text);
    let parts = day.split(|character: char| !character.is_ascii_alphanumeric()).filter(|part| !part.is_empty());
    // Further parts, or a Chinese word for the half of the day, would be dropped.
    if parts.count() > 3 || day.contains(['午', '晚']) {
        return Err(invalid());
    }
    let date = dates::read(day, order.or_else(|| dates::order_of(day))).map_err(|_| {
        if order.is_none() && dates::read(day, Some(DateOrder::Dmy)).is_ok() {
            format!("the date {:?} is ambiguous: set date_order = \"dmy\" or \"mdy\" in the layout", excerpt(text))
        } else {
            invalid()
        }
    })?;
    if !(1900..3000).contains(&date.year()) {
        return Err(invalid());
    }
    if time.is_empty() { Ok(Some(Execution::Date(date))) } else { at(date, time).map(Some).ok_or_else(invalid) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_date_keeps_its_time_and_its_offset() {
        let day = Date::new(2027, 3, 1).unwrap();
        let (date, local) = (Execution::Date(day), Execution::Local(day.at(18, 5, 0, 0)));
        let instant = Execution::Instant("2027-03-01T18:05:00Z".parse().unwrap());
        for (text, expected) in [
            ("2027-03-01", date),
            ("2027-03-01+01:00", date),
            ("01.03.2027", date),
            ("2027年3月1日", date),
            ("2027-03-01T18:05:00", local),
            ("2027/3/1 18:05", local),
            ("Mar 1, 2027 6:05 pm", local),
            ("2027-03-01T18:05:00.000Z", instant),
            ("2027-03-01T19:05:00+01:00", instant),
            ("2027-03-01 18:05 UTC", instant),
        ] {
            assert_eq!(read(text, None), Ok(Some(expected)), "{text}");
        }
        assert_eq!([read("1999-01-01", None), read("ASAP", None)], [Ok(None), Ok(None)]);
    }

    #[test]
    fn nothing_is_guessed_or_dropped() {
        assert!(read("01/03/2027", None).unwrap_err().contains("ambiguous"));
        for text in [
            "2027-03-01 18:00 CST",
            "2027-03-01 6pm",
            "2027/3/1 下午6:00",
            "18:00",
            "2027-02-30",
            "0001-01-01",
            "46447",
            "soon",
        ] {
            assert!(read(text, None).unwrap_err().starts_with("invalid execution date"), "{text}");
        }
    }
}

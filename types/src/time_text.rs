//! Times as people read them: RFC 3339, in UTC.

use crate::numbers::Timestamp;
use jiff::civil::Date;
use jiff::tz::Offset;

/// The Gregorian calendar repeats after 400 years, which are so many milliseconds.
const CYCLE: u64 = 146_097 * 86_400_000;

/// A time such as `2026-11-25T05:00:00.000Z`.
pub fn utc(time: Timestamp) -> String {
    // The library ends with the year 9999, and an instruction can name any 64-bit time.
    let (cycles, within) = (time.get() / CYCLE, i64::try_from(time.get() % CYCLE).unwrap_or_default());
    let civil = Offset::UTC.to_datetime(jiff::Timestamp::from_millisecond(within).unwrap_or_default());
    let year = cycles.saturating_mul(400).saturating_add(civil.year().unsigned_abs().into());
    format!("{year}-{}Z", civil.strftime("%m-%dT%H:%M:%S%.3f"))
}

/// Reads a day such as `2026-11-25` (its start in UTC), or a time with its offset, such as `2026-11-25T05:00Z` or
/// `2026-11-25T06:00:00+01:00`.
pub fn parse_utc(text: &str) -> Option<Timestamp> {
    let since_1970 = match text.contains('T') {
        true => {
            let pieces = jiff::fmt::temporal::Pieces::parse(text).ok()?;
            let civil = pieces.date().to_datetime(pieces.time()?);
            civil
                .duration_since(Date::constant(1970, 1, 1).into())
                .checked_sub(pieces.to_numeric_offset()?.duration_since(Offset::UTC))?
        }
        false => text
            .parse::<Date>()
            .ok()
            .filter(|_| text.len() == "2026-11-25".len())?
            .duration_since(Date::constant(1970, 1, 1)),
    };
    // An offset can push a time past the year 9999.
    const YEAR_10000: u64 = 253_402_300_800_000;
    u64::try_from(since_1970.as_millis()).ok().filter(|time| *time < YEAR_10000).map(Timestamp::new)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_written_in_utc() {
        for (milliseconds, expected) in [
            (0, "1970-01-01T00:00:00.000Z"),
            (951_827_696_789, "2000-02-29T12:34:56.789Z"),
            (1_764_046_683_001, "2025-11-25T04:58:03.001Z"),
            (4_107_542_399_999, "2100-02-28T23:59:59.999Z"),
            (u64::MAX, "584556019-04-03T14:25:51.615Z"),
        ] {
            assert_eq!(utc(Timestamp::new(milliseconds)), expected);
        }
    }

    #[test]
    fn what_people_write_is_read_and_nothing_else() {
        for milliseconds in [0, 951_827_696_789, 1_764_046_683_001, 4_107_542_399_999, 253_402_300_799_999] {
            let time = Timestamp::new(milliseconds);
            assert_eq!(parse_utc(&utc(time)), Some(time));
        }
        assert_eq!(parse_utc("2025-11-25"), parse_utc("2025-11-25T00:00:00.000Z"));
        assert_eq!(parse_utc("2025-11-25T04:58Z"), parse_utc("2025-11-25T04:58:00Z"));
        assert_eq!(parse_utc("2025-11-25T05:58+01:00"), parse_utc("2025-11-25T04:58Z"));
        for wrong in [
            "",
            "2025",
            "2025-02-29",
            "2025-1-2",
            "2025-11-25T04",
            "2025-11-25T04:58",
            "2025-11-25T04:58.001Z",
            "2025-11-25T24:00Z",
            "1969-12-31",
        ] {
            assert_eq!(parse_utc(wrong), None, "{wrong}");
        }
    }
}

//! Days and times in a time zone.

use jiff::civil::Date;
use jiff::tz::TimeZone;
use syndic_api_schema::booking::BookingsQuery;
use syndic_api_schema::number::Whole;
use syndic_types::numbers::Timestamp;

/// A time zone, with the name under which it was given.
#[derive(Debug, Clone)]
pub struct Zone {
    pub name: String,
    pub zone: TimeZone,
}

/// Reads the name or the offset of a time zone.
pub fn time_zone(name: &str) -> Result<TimeZone, &'static str> {
    jiff::fmt::temporal::DateTimeParser::new()
        .parse_time_zone(name)
        .map_err(|_| "expected a time zone such as UTC, Europe/Prague or Asia/Shanghai, or an offset such as +08:00")
}

impl std::str::FromStr for Zone {
    type Err = &'static str;

    fn from_str(name: &str) -> Result<Self, Self::Err> {
        Ok(Self { name: name.to_owned(), zone: time_zone(name)? })
    }
}

impl Zone {
    fn at(&self, time: u64) -> jiff::ZonedDateTime {
        local(Timestamp::new(time), &self.zone)
    }

    pub fn date(&self, time: u64) -> Date {
        self.at(time).date()
    }

    /// A time in RFC 3339, with milliseconds and the zone's offset.
    pub fn text(&self, time: u64) -> String {
        self.at(time).strftime("%Y-%m-%dT%H:%M:%S%.3f%:z").to_string()
    }

    /// The offset from UTC at a time, in minutes.
    pub fn offset(&self, time: u64) -> i16 {
        i16::try_from(self.at(time).offset().seconds() / 60).unwrap_or_default()
    }

    /// When a day begins.
    pub fn start(&self, date: Date) -> Whole {
        let start =
            date.to_zoned_datetime(self.zone.clone()).map_or(i64::MAX, |start| start.timestamp().as_millisecond());
        Whole(u64::try_from(start).unwrap_or(0))
    }

    /// When a day ends.
    pub fn end(&self, date: Date) -> Whole {
        date.tomorrow().map_or(Whole(u64::MAX), |next| self.start(next))
    }
}

/// A time of the ledger in a time zone.
pub fn local(time: Timestamp, zone: &TimeZone) -> jiff::ZonedDateTime {
    let time = i64::try_from(time.get()).ok().and_then(|time| jiff::Timestamp::from_millisecond(time).ok());
    time.unwrap_or(jiff::Timestamp::MAX).to_zoned_datetime(zone.clone())
}

/// Whole days in a time zone.
#[derive(Debug, Clone)]
pub struct Days {
    pub first: Date,
    /// Without one, the period has no end.
    pub last: Option<Date>,
    pub zone: Zone,
}

impl Days {
    /// The query for their bookings.
    pub fn query(&self) -> BookingsQuery {
        let until = self.last.map(|day| self.zone.end(day));
        BookingsQuery { from: Some(self.zone.start(self.first)), until, ..BookingsQuery::default() }
    }
}

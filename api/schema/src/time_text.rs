//! Times as people write them: UTC, in the form of RFC 3339.

use jiff::{Span, SpanRelativeTo};
use syndic_types::numbers::Timestamp;
use syndic_types::time_text::parse_utc;
pub use syndic_types::time_text::utc;

/// The milliseconds of a time as people write it, such as `30m`, `12h` or `7d`.
///
/// # Errors
/// It is none, or is zero.
pub fn duration(text: &str) -> Result<u64, String> {
    let fault = || "expected a positive number followed by s, m, h or d, such as 3d".to_owned();
    let span: Span = text.parse().map_err(|_| fault())?;
    let duration = span.to_duration(SpanRelativeTo::days_are_24_hours()).map_err(|_| fault())?;
    u64::try_from(duration.as_millis()).ok().filter(|milliseconds| *milliseconds > 0).ok_or_else(fault)
}

/// A time in UTC as people write it, such as `2026-11-25` or `2026-11-25T05:00Z`.
///
/// # Errors
/// It is none.
pub fn time(text: &str) -> Result<Timestamp, String> {
    parse_utc(text).ok_or_else(|| "expected a UTC date or time, such as 2026-11-25 or 2026-11-25T05:00Z".to_owned())
}

/// How a consortium goes on after a block was dated in the future: `CHAIN@REAL` says that its time was `CHAIN` when the real time
/// was `REAL`. From then on it runs a tenth slower than real time, until the two meet. Time never goes back, so nothing that has
/// expired or was executed can happen again.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ChainTime {
    /// The chain's time.
    pub chain: Timestamp,
    /// The real time at that moment.
    pub real: Timestamp,
}

impl ChainTime {
    /// The chain's time at a real time.
    pub fn at(&self, real: Timestamp) -> Timestamp {
        let lead = self.chain.since(self.real).saturating_sub(real.since(self.real) / 10);
        real.saturating_add(lead)
    }

    /// The real time from which the two are the same.
    pub fn ends(&self) -> Timestamp {
        self.real.saturating_add(self.chain.since(self.real).saturating_mul(10))
    }
}

impl std::fmt::Display for ChainTime {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "{}@{}", utc(self.chain), utc(self.real))
    }
}

impl std::str::FromStr for ChainTime {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let times = text
            .split_once('@')
            .and_then(|(chain, real)| Some(Self { chain: parse_utc(chain)?, real: parse_utc(real)? }));
        let expected = "expected CHAIN@REAL with the later time first, such as 2026-11-26T05:00Z@2026-11-25T05:00Z";
        times.filter(|times| times.chain > times.real).ok_or_else(|| expected.to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chain_time_never_goes_back_and_meets_real_time_after_ten_times_its_lead() {
        let times: ChainTime = "1970-01-01T00:00:03Z@1970-01-01T00:00:01Z".parse().unwrap();
        assert_eq!(times.to_string().parse(), Ok(times));
        let at = |real| times.at(Timestamp::new(real)).get();
        assert_eq!(
            [at(1000), at(11_000), at(21_000), at(50_000), times.ends().get()],
            [3000, 12_000, 21_000, 50_000, 21_000]
        );
        assert!((0..30_000).all(|real| at(real) <= at(real + 1)));
        assert!("1970-01-01@1970-01-02".parse::<ChainTime>().is_err());
    }

    #[test]
    fn a_duration_has_a_unit_and_is_positive() {
        assert_eq!(
            ["90s", "30m", "12h", "400d", "1h30m"].map(|text| duration(text).unwrap() / 1000),
            [90, 1800, 43_200, 34_560_000, 5400]
        );
        for wrong in ["", "3", "0d", "-3d", "1mo", "d", "3x"] {
            assert!(duration(wrong).is_err(), "{wrong}");
        }
    }
}

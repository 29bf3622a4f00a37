//! Times as people write them: UTC, in the form of RFC 3339.

use syndic_types::numbers::Timestamp;
use syndic_types::time_text::parse_utc;
pub use syndic_types::time_text::utc;

/// The milliseconds of a time as people write it, such as `30m`, `12h` or `7d`.
///
/// # Errors
/// It is none, or is zero.
pub fn duration(text: &str) -> Result<u64, String> {
    let fault = || "expected a positive number followed by s, m, h or d, such as 3d".to_owned();
    let (number, unit) = text.split_at_checked(text.len().saturating_sub(1)).ok_or_else(fault)?;
    let seconds = match unit {
        "s" => 1,
        "m" => 60,
        "h" => 60 * 60,
        "d" => 24 * 60 * 60,
        _ => return Err(fault()),
    };
    let number: u64 = number.parse().map_err(|_| fault())?;
    number.checked_mul(seconds * 1_000).filter(|milliseconds| *milliseconds > 0).ok_or_else(fault)
}

/// A time in UTC as people write it, such as `2026-11-25` or `2026-11-25T05:00Z`.
///
/// # Errors
/// It is none.
pub fn time(text: &str) -> Result<Timestamp, String> {
    parse_utc(text).ok_or_else(|| "expected a UTC date or time, such as 2026-11-25 or 2026-11-25T05:00Z".to_owned())
}

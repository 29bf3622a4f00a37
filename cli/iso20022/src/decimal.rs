//! Exact decimal numbers, for amounts whose asset is not known yet and for their sums.

use std::fmt;
use std::str::FromStr;

const SCALE: usize = 12;
const ONE: i128 = 1_000_000_000_000;
/// With at most so many digits before the decimal point, no sum of fewer than 10^6 largest numbers overflows.
const WHOLE_DIGITS_MAX: usize = 20;

/// A number with up to 12 decimals. Its format's precision is the least number of decimals to write; none is ever dropped.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Decimal(i128);

impl Decimal {
    /// Zero.
    pub const ZERO: Self = Self(0);

    /// So many minor units of an asset with at most 12 decimals.
    pub fn of_units(units: i128, decimals: u8) -> Self {
        Self(units.saturating_mul(10i128.pow(12u32.saturating_sub(u32::from(decimals)))))
    }

    /// The number in minor units, if it has no more decimals than they.
    pub fn to_units(self, decimals: u8) -> Option<i128> {
        let unit = Self::of_units(1, decimals).0;
        (self.0 % unit == 0).then_some(self.0 / unit)
    }

    /// Without its sign.
    #[must_use]
    pub const fn abs(self) -> Self {
        Self(self.0.saturating_abs())
    }
}

impl std::ops::Add for Decimal {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self(self.0.saturating_add(other.0))
    }
}

impl std::ops::AddAssign for Decimal {
    fn add_assign(&mut self, other: Self) {
        *self = *self + other;
    }
}

impl std::ops::Neg for Decimal {
    type Output = Self;

    fn neg(self) -> Self {
        Self(self.0.saturating_neg())
    }
}

/// Reads `xs:decimal`: a sign, digits and a decimal point.
impl FromStr for Decimal {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
        let (whole, fraction) = unsigned.split_once('.').unwrap_or((unsigned, ""));
        if whole.len() + fraction.len() == 0 || !whole.bytes().chain(fraction.bytes()).all(|byte| byte.is_ascii_digit())
        {
            return Err("it is not a number");
        }
        let (whole, fraction) = (whole.trim_start_matches('0'), fraction.trim_end_matches('0'));
        if whole.len() > WHOLE_DIGITS_MAX {
            return Err("it is too large");
        }
        if fraction.len() > SCALE {
            return Err("it has too many decimals, and amounts are never rounded");
        }
        let digits = whole.bytes().chain(fraction.bytes().chain(std::iter::repeat(b'0')).take(SCALE));
        let number = Self(digits.fold(0, |number, digit| number * 10 + i128::from(digit - b'0')));
        Ok(if text.starts_with('-') { -number } else { number })
    }
}

impl fmt::Display for Decimal {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (sign, number) = (if self.0 < 0 { "-" } else { "" }, self.abs().0);
        let (fraction, least) = (format!("{:0SCALE$}", number % ONE), formatter.precision().unwrap_or(0));
        let fraction = format!("{:0<least$}", fraction.trim_end_matches('0'));
        write!(formatter, "{sign}{}{}{fraction}", number / ONE, if fraction.is_empty() { "" } else { "." })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_read_added_and_written_without_loss() {
        let read = |text: &str| text.parse::<Decimal>();
        let sum = read("0.1").unwrap() + read(".20").unwrap() + read("+18446744073709551615.").unwrap();
        assert_eq!(
            format!("{sum} {sum:.2} {:.2}", read("-0.125").unwrap()),
            "18446744073709551615.3 18446744073709551615.30 -0.125"
        );
        assert_eq!([2, 3].map(|decimals| read("1.005").unwrap().to_units(decimals)), [None, Some(1_005)]);
        for text in ["", ".", "-", "1e3", "1,5", "1.2.3", "--1", "0.0000000000001", "100000000000000000000"] {
            assert!(read(text).is_err(), "{text}");
        }
    }
}

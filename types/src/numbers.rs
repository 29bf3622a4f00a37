//! Numbers with names: a [`Height`] is not a [`View`].
//!
//! None of them converts from a bare integer by itself and none has `+`: whoever counts says `checked_add` and
//! answers for the overflow.

use crate::codec::{Decode, Encode};
use crate::schema::Schema;
use std::fmt;

macro_rules! number {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
        pub struct $name(u64);

        impl $name {
            /// Zero.
            pub const ZERO: Self = Self(0);
            /// The largest value.
            pub const MAX: Self = Self(u64::MAX);

            /// Names a bare integer.
            pub const fn new(value: u64) -> Self {
                Self(value)
            }

            /// The bare integer.
            pub const fn get(self) -> u64 {
                self.0
            }

            /// The sum with a bare integer, or `None` beyond the largest value.
            pub const fn checked_add(self, more: u64) -> Option<Self> {
                match self.0.checked_add(more) {
                    Some(sum) => Some(Self(sum)),
                    None => None,
                }
            }

            /// The difference with a bare integer, or `None` below zero.
            pub const fn checked_sub(self, less: u64) -> Option<Self> {
                match self.0.checked_sub(less) {
                    Some(difference) => Some(Self(difference)),
                    None => None,
                }
            }

            /// The sum with a bare integer, at most the largest value.
            pub const fn saturating_add(self, more: u64) -> Self {
                Self(self.0.saturating_add(more))
            }

            /// The difference with a bare integer, at least zero.
            pub const fn saturating_sub(self, less: u64) -> Self {
                Self(self.0.saturating_sub(less))
            }

            /// How far this is above another, zero if it is not.
            pub const fn since(self, earlier: Self) -> u64 {
                self.0.saturating_sub(earlier.0)
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.fmt(formatter)
            }
        }
    };
}

number! {
    /// How many blocks lie below a block; the genesis is height 0, the first block height 1.
    Height
}
number! {
    /// A round of agreement within an epoch; the first is 1.
    View
}
number! {
    /// A term of one validator set; the genesis gives epoch 0 its set.
    Epoch
}
number! {
    /// Milliseconds since 1970-01-01T00:00:00Z, without leap seconds.
    Timestamp
}
number! {
    /// Voting weight or stake.
    Weight
}
number! {
    /// A quantity of an asset in its minor unit.
    Amount
}

impl Height {
    /// The height above, or `None` at the end of the numbers.
    pub const fn next(self) -> Option<Self> {
        self.checked_add(1)
    }
}

impl View {
    /// The view after this one, or `None` at the end of the numbers.
    pub const fn next(self) -> Option<Self> {
        self.checked_add(1)
    }
}

impl Weight {
    /// Whether this weight is a quorum of `total`: more than two thirds, in exact integer arithmetic.
    pub fn is_quorum_of(self, total: Self) -> bool {
        // 128 bits hold three times any 64-bit value.
        u128::from(self.0).saturating_mul(3) > u128::from(total.0).saturating_mul(2)
    }

    /// The sum of two weights, or `None` beyond the largest value.
    pub const fn plus(self, other: Self) -> Option<Self> {
        self.checked_add(other.0)
    }
}

impl Amount {
    /// The sum of two amounts, or `None` beyond the largest value.
    pub const fn plus(self, other: Self) -> Option<Self> {
        self.checked_add(other.0)
    }

    /// The difference of two amounts, or `None` below zero.
    pub const fn minus(self, other: Self) -> Option<Self> {
        self.checked_sub(other.0)
    }

    /// Whether there is nothing of it.
    pub const fn is_zero(self) -> bool {
        self.0 == 0
    }

    /// The amount as people write it, with `decimals` digits after the point: 12345 with 2 decimals is
    /// `123.45`.
    pub fn to_decimal(self, decimals: u8) -> String {
        let digits = format!("{:0>width$}", self.0, width = usize::from(decimals).saturating_add(1));
        if decimals == 0 {
            return digits;
        }
        let (whole, fraction) = digits.split_at(digits.len().saturating_sub(usize::from(decimals)));
        format!("{whole}.{fraction}")
    }

    /// Reads an amount as people write it; `separator` is the decimal sign.
    ///
    /// # Errors
    /// Anything but digits, at most one separator, and at most `decimals` digits after it; never rounds.
    pub fn from_decimal(text: &str, decimals: u8, separator: char) -> Result<Self, DecimalError> {
        let (whole, fraction) = text.split_once(separator).unwrap_or((text, ""));
        let bare_separator = text.contains(separator) && fraction.is_empty();
        if whole.is_empty() || bare_separator || !whole.bytes().chain(fraction.bytes()).all(|b| b.is_ascii_digit()) {
            return Err(DecimalError::NotANumber);
        }
        if whole.len() > 1 && whole.starts_with('0') {
            return Err(DecimalError::NotANumber);
        }
        let missing = usize::from(decimals)
            .checked_sub(fraction.len())
            .ok_or(DecimalError::TooManyDecimals { found: fraction.len(), decimals })?;
        let digits = format!("{whole}{fraction}{:0<missing$}", "");
        digits.parse().map(Self).map_err(|_| DecimalError::TooLarge)
    }
}

/// Why a text is no amount.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum DecimalError {
    /// Signs, blanks, grouping, exponents, leading zeros and the like.
    #[error("not an amount: write digits and at most one decimal sign, such as 12.50")]
    NotANumber,
    /// More digits after the decimal sign than the asset has; amounts are never rounded.
    #[error("{found} digits after the decimal sign, the asset has {decimals}: amounts are never rounded")]
    TooManyDecimals {
        /// How many digits the text has.
        found: usize,
        /// How many the asset has.
        decimals: u8,
    },
    /// More than 64 bits of minor units.
    #[error("the amount is larger than 18446744073709551615 minor units")]
    TooLarge,
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn a_quorum_is_more_than_two_thirds() {
        for (weight, total, is_quorum) in [(2, 3, false), (3, 4, true), (67, 100, true), (66, 99, false), (0, 0, false)]
        {
            assert_eq!(Weight::new(weight).is_quorum_of(Weight::new(total)), is_quorum, "{weight} of {total}");
        }
        assert!(Weight::MAX.is_quorum_of(Weight::MAX));
    }

    #[test]
    fn amounts_are_read_exactly_or_refused() {
        let check = |text: &str, expected: Result<u64, DecimalError>| {
            assert_eq!(Amount::from_decimal(text, 2, '.').map(Amount::get), expected, "{text:?}");
        };
        check("12.50", Ok(1250));
        check("12.5", Ok(1250));
        check("12", Ok(1200));
        check("0.01", Ok(1));
        check("184467440737095516.15", Ok(u64::MAX));
        check("184467440737095516.16", Err(DecimalError::TooLarge));
        check("1.005", Err(DecimalError::TooManyDecimals { found: 3, decimals: 2 }));
        for text in ["", ".", "1.", ".5", "-1", "+1", "1e3", "01", " 1", "1 ", "1,5", "1_000", "\u{ff11}"] {
            check(text, Err(DecimalError::NotANumber));
        }
    }

    proptest! {
        #[test]
        fn an_amount_prints_and_parses_to_itself(units: u64, decimals in 0u8..=12) {
            let text = Amount::new(units).to_decimal(decimals);
            prop_assert_eq!(Amount::from_decimal(&text, decimals, '.'), Ok(Amount::new(units)));
        }
    }
}

//! Ranges of account numbers.

use crate::account::AccountNumber;
use crate::codec::{Decode, Encode, List};
use crate::families::gift::NUMBERS as DERIVED_FIRST;
use crate::families::staff::POSITION_NUMBER;
use crate::schema::Schema;
use std::fmt;

const DERIVED_LAST: u64 = 2 * DERIVED_FIRST - 1;
const INTERNAL_LAST: u64 = 9_999_999_999_999_999_999;

/// The private numbers of a bank, in any order.
pub type Ranges = List<NumberRange, 32>;

/// Account numbers, written `FIRST-LAST`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct NumberRange {
    /// The lowest.
    pub first: AccountNumber,
    /// The highest.
    pub last: AccountNumber,
}

impl NumberRange {
    /// The number before the first.
    pub fn before(&self) -> Option<AccountNumber> {
        self.first.offset(-1)
    }
}

impl fmt::Display for NumberRange {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}-{}", self.first, self.last)
    }
}

impl std::str::FromStr for NumberRange {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text.split_once('-').map(|(first, last)| (AccountNumber::parse(first), AccountNumber::parse(last))) {
            Some((Ok(first), Ok(last))) if first <= last => Ok(Self { first, last }),
            _ => Err("expected an ascending range of account numbers, such as 1000-4999"),
        }
    }
}

/// Whether one of some ranges has a number.
pub fn contains(ranges: &[NumberRange], number: AccountNumber) -> bool {
    ranges.iter().any(|range| (range.first..=range.last).contains(&number))
}

/// Whether some ranges have every number of some others.
pub fn covers(ranges: &[NumberRange], others: &[NumberRange]) -> bool {
    gaps(ranges.to_vec()).iter().all(|gap| others.iter().all(|other| other.last < gap.first || gap.last < other.first))
}

/// The numbers that are in both lists of ranges.
pub fn common(ranges: &[NumberRange], others: &[NumberRange]) -> Vec<NumberRange> {
    gaps([gaps(ranges.to_vec()), gaps(others.to_vec())].concat())
}

fn exempt() -> [NumberRange; 2] {
    [(DERIVED_FIRST, DERIVED_LAST), (POSITION_NUMBER, INTERNAL_LAST)]
        .map(|(first, last)| NumberRange { first: first.into(), last: last.into() })
}

/// Whether a number is internal, or among those that are derived from keys. No range restricts these.
pub fn is_on_any_ledger(number: AccountNumber) -> bool {
    contains(&exempt(), number)
}

/// The numbers that only the shared ledger can have, given the private ones.
pub fn shared_numbers(private: &[NumberRange]) -> Vec<NumberRange> {
    gaps(private.iter().copied().chain(exempt()).collect())
}

/// The numbers that are in no range.
fn gaps(mut ranges: Vec<NumberRange>) -> Vec<NumberRange> {
    ranges.sort_unstable();
    let (mut gaps, mut first) = (Vec::new(), AccountNumber::from(0));
    for range in ranges {
        gaps.extend(range.before().filter(|last| first <= *last).map(|last| NumberRange { first, last }));
        let Some(next) = range.last.offset(1) else { return gaps };
        first = first.max(next);
    }
    gaps.push(NumberRange { first, last: AccountNumber::MAX });
    gaps
}

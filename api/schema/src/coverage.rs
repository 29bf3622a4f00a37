//! Response headers that say how much of the ledger an answer covers: the history that the node lacks, and the scope that
//! filters the view. They are headers because released clients read some answers strictly.

use crate::time_text::utc;
use std::fmt;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Height, Timestamp};

/// On the answer to every read, if the node lacks part of the history: a [`MissingHistory`].
pub const MISSING_HISTORY_HEADER: &str = "syndic-history-missing";
/// On every answer that the credential's scope narrows: a [`Filter`].
pub const FILTERED_HEADER: &str = "syndic-filtered";

/// The HTTP status with which a node without indexes refuses a request that needs them. Another node may answer it.
pub const NO_INDEXES_STATUS: u16 = 421;

/// What to do about that status.
pub const NO_INDEXES_HINT: &str = "use a replica, or another node that has indexes";

/// What to do about missing history.
pub const MISSING_HISTORY_HINT: &str = "use a node that retains the full history (an archive), or have this node's operator \
                                        fetch it with the `backfill` setting, and raise `keep` if the node prunes";

/// The blocks that a node lacks, because it pruned them or began with state sync. It has all later ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct MissingHistory {
    /// The height of the last missing block.
    pub through: Height,
    /// The time of that block, if the node told it.
    pub time: Option<Timestamp>,
}

impl MissingHistory {
    /// The blocks up to one.
    pub const fn new(through: Height, time: Option<Timestamp>) -> Self {
        Self { through, time }
    }

    /// The header's value: `through=HEIGHT, time=MILLISECONDS`.
    pub fn to_header(&self) -> String {
        let time = self.time.map(|time| format!(", time={}", time.get()));
        format!("through={}{}", self.through.get(), time.unwrap_or_default())
    }

    /// Reads the header's value, and ignores unknown parameters.
    pub fn from_header(text: &str) -> Option<Self> {
        let number = |name: &str| parameter(text, name)?.parse::<u64>().ok();
        Some(Self { through: Height::new(number("through")?), time: number("time").map(Timestamp::new) })
    }
}

impl fmt::Display for MissingHistory {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let time = self.time.map(|time| format!(" ({})", utc(time))).unwrap_or_default();
        let (last, first) = (self.through, self.through.saturating_add(1));
        write!(formatter, "this node has no history up to block {last}{time}, only the blocks from {first} onwards")
    }
}

/// The scope to which an answer was narrowed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Filter {
    /// An institution and its accounts.
    Institution(InstitutionCode),
    /// So many accounts; none for an anonymous visitor.
    Accounts(usize),
}

impl Filter {
    /// The header's value: `institution=CODE` or `accounts=COUNT`.
    pub fn to_header(&self) -> String {
        match self {
            Self::Institution(code) => format!("institution={code}"),
            Self::Accounts(count) => format!("accounts={count}"),
        }
    }

    /// Reads the header's value, and ignores unknown parameters.
    pub fn from_header(text: &str) -> Option<Self> {
        match parameter(text, "institution") {
            Some(code) => code.parse().ok().map(Self::Institution),
            None => parameter(text, "accounts")?.parse().ok().map(Self::Accounts),
        }
    }
}

impl fmt::Display for Filter {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Institution(code) => write!(formatter, "the data of institution {code} and its accounts"),
            Self::Accounts(0) => formatter.write_str("public data"),
            Self::Accounts(1) => formatter.write_str("the data of one account"),
            Self::Accounts(count) => write!(formatter, "the data of {count} accounts"),
        }
    }
}

fn parameter<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    let mut pairs = text.split(',').filter_map(|pair| pair.trim().split_once('='));
    pairs.find(|(found, _)| *found == name).map(|(_, value)| value)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headers_are_read_back_and_may_gain_parameters() {
        let missing = MissingHistory::new(Height::new(3), Some(Timestamp::new(1_000)));
        assert_eq!(missing.to_header(), "through=3, time=1000");
        assert_eq!(MissingHistory::from_header("later=1, through=3, time=1000"), Some(missing));
        assert_eq!(MissingHistory::from_header("time=1000"), None);
        for filter in [Filter::Institution("AB".parse().unwrap()), Filter::Accounts(2)] {
            assert_eq!(Filter::from_header(&filter.to_header()), Some(filter));
        }
    }
}

//! Reconciliation: an institution's own records against the ledger's bookings.
//!
//! [`books`] reads the records, [`matching`] pairs them with the bookings, and [`report`] says what is left.

pub(crate) mod books;
pub(crate) mod dates;
pub(crate) mod matching;
pub(crate) mod report;

use jiff::civil::Date;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::num::NonZeroU64;
use syndic_iso20022::Decimal;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::PaymentId;

/// The hash of a reference or an account.
pub(crate) type Key = NonZeroU64;

/// The key of a text, unless it is empty. Spreadsheets drop leading zeros and people ignore case, so neither counts.
pub(crate) fn key(text: &str) -> Option<Key> {
    let text = text.trim().trim_start_matches('\'');
    let mut hasher = DefaultHasher::new();
    text.trim_start_matches('0').to_lowercase().replace('-', "").hash(&mut hasher);
    Key::new(hasher.finish()).filter(|_| !text.is_empty() && text != "NOTPROVIDED")
}

/// Where a record comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Origin {
    /// This line of the books.
    Line(u32),
    /// This payment on the ledger.
    Payment(PaymentId),
}

/// A line of the books, or a booking of the ledger.
#[derive(Debug, Clone)]
pub(crate) struct Record {
    pub(crate) origin: Origin,
    pub(crate) asset: AssetCode,
    /// Negative for money that leaves the account, if the books have signs.
    pub(crate) amount: Decimal,
    pub(crate) date: Option<Date>,
    /// The reference that is shown.
    pub(crate) reference: Box<str>,
    /// The references by which it can be matched.
    pub(crate) references: [Option<Key>; 2],
    /// On the ledger: its run.
    pub(crate) run: Option<Key>,
    pub(crate) counterparty: Option<Key>,
}

//! Reconciliation: an institution's own records against the ledger's bookings.
//!
//! [`books`] reads the records and [`ledger`] the bookings. [`parties`] finds the accounts that the books name, [`matching`]
//! pairs records with bookings, [`claims`] checks the matches against unused columns, [`balances`] compares the balances,
//! and [`report`] presents the result.

pub(crate) mod balances;
pub(crate) mod books;
pub(crate) mod claims;
pub(crate) mod ledger;
pub(crate) mod matching;
pub(crate) mod parties;
pub(crate) mod references;
pub(crate) mod report;

use jiff::civil::Date;
use parties::Party;
use references::References;
use syndic_iso20022::Decimal;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::PaymentId;

/// Where a record comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Origin {
    /// This line of the books.
    Line(u32),
    /// This payment on the ledger.
    Payment(PaymentId),
}

/// A line of the books, or a booking of the ledger. A field that the source does not state is none.
#[derive(Debug, Clone)]
pub(crate) struct Record {
    pub(crate) origin: Origin,
    pub(crate) asset: AssetCode,
    /// Negative for money that leaves the account, if the books have signs.
    pub(crate) amount: Decimal,
    pub(crate) date: Option<Date>,
    pub(crate) references: References,
    pub(crate) account: Option<Party>,
    pub(crate) counterparty: Option<Party>,
}

impl Record {
    /// Its line in the books.
    pub(crate) const fn line(&self) -> Option<u32> {
        if let Origin::Line(line) = self.origin { Some(line) } else { None }
    }
}

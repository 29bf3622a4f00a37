//! Reconciliation: an institution's own records against the ledger's bookings.
//!
//! [`books`] reads the records and [`ledger`] the bookings. [`parties`] finds the accounts that the books name, [`matching`]
//! pairs records with bookings, [`claims`] checks the matches against unused columns and [`states`] against statuses,
//! [`signs`] recognises inverted books, [`balances`] compares the balances, and [`report`] presents the result.

pub mod balances;
pub mod books;
pub mod claims;
pub mod ledger;
pub mod matching;
pub mod parties;
pub mod references;
pub mod report;
pub mod signs;
pub mod states;

use jiff::civil::Date;
use parties::Party;
use references::References;
use syndic_iso20022::Decimal;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::PaymentId;

/// Where a record comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// This line of the books.
    Line(u32),
    /// This payment on the ledger.
    Payment(PaymentId),
}

/// A line of the books, or a booking of the ledger. A field that the source does not state is none.
#[derive(Debug, Clone)]
pub struct Record {
    pub origin: Origin,
    pub asset: AssetCode,
    /// Negative for money that leaves the account, if the books have signs.
    pub amount: Decimal,
    pub date: Option<Date>,
    pub references: References,
    pub account: Option<Party>,
    pub counterparty: Option<Party>,
}

impl Record {
    /// Its line in the books.
    pub const fn line(&self) -> Option<u32> {
        if let Origin::Line(line) = self.origin { Some(line) } else { None }
    }
}

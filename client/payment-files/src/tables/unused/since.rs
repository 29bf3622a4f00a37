//! The layout version that introduced each check of an unused cell or a title.

use super::words::*;
use super::{Claim, is_stopped};
use crate::tables::dictionary::BOOKING_DATE;
use crate::tables::headings::is_among;
use crate::versions::UNVERSIONED;

impl Claim {
    /// The layout version from which this claim can stop a file. `heading` is empty for a title.
    pub(super) fn since(self, heading: &str, cell: &str) -> u32 {
        match self {
            Self::ReportedAsMade | Self::CancelledOn => 1,
            // Release 0.3.0 saved unversioned layouts too, and paid rows with a date such as `Check-in`.
            Self::Date { is_of_payment: false } if !heading.is_empty() && !is_among(heading, BOOKING_DATE) => 1,
            Self::Stopped { .. } if is_only_reverted(heading, cell) => 1,
            Self::Stopped { only_orders: true } if mentions(heading, STATUSES) && is_only_undone(cell) => 1,
            Self::Account(_)
            | Self::Denomination { .. }
            | Self::Direction(_)
            | Self::Date { .. }
            | Self::Amount(_)
            | Self::Stopped { .. }
            | Self::Paid
            | Self::PartlyPaid
            | Self::PaidOn
            | Self::Method
            | Self::NoTransfer => UNVERSIONED,
        }
    }
}

/// Whether no other word than `Reverted` stops the payment.
fn is_only_reverted(heading: &str, cell: &str) -> bool {
    let [other_heading, other_cell] = [heading, cell].map(|text| text.to_lowercase().replace("reverted", ""));
    let has_other_word = affirms(&other_cell, STOPPED) || affirms(&other_cell, PAID) || is_stopped(&other_cell);
    (mentions(heading, "reverted") || mentions(cell, "reverted"))
        && !has_other_word
        && !is_stopped(&other_heading)
        && !mentions(heading, HOLDS)
}

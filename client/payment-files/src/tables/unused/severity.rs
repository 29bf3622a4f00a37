//! Whether a contradiction stops its row, or is only a warning because honest files have such cells too.

use super::words::*;
use super::{Contradiction, Hint, Subject};
use crate::tables::denomination::{has, words};
use crate::tables::headings::folded;

/// What a contradiction means for its row.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Severity {
    Stops,
    /// It stops the row unless every row has it. `CR` throughout is the payees' view; among `DR`, it marks a credit note.
    StopsIfSingledOut,
    Warns,
}

impl Contradiction {
    pub(super) fn severity_under(&self, heading: &str, hint: Hint, lists_invoices: bool) -> Severity {
        let cell = self.value.as_str();
        match self.subject {
            Subject::Direction if has(CREDITS, &folded(cell)) => Severity::StopsIfSingledOut,
            // `Home currency`, as opposed to `Payment currency`.
            Subject::Currency if hint == Hint::Unknown && mentions(heading, CURRENCIES) && !is_own(heading) => {
                Severity::Warns
            }
            Subject::Status => status_severity(heading, hint, cell, lists_invoices),
            _ => self.severity,
        }
    }
}

fn status_severity(heading: &str, hint: Hint, cell: &str, lists_invoices: bool) -> Severity {
    let is_other_object = mentions(heading, OTHER_OBJECTS) && !mentions(heading, PAYMENTS);
    let is_other = is_other_object || mentions(heading, REASONS);
    // A status is the row's own unless its heading says otherwise. A note is so only in a list of invoices: in a file of
    // refunds, `Cancelled` is why the row pays.
    let is_own_column = match hint {
        Hint::Stopped | Hint::Approval | Hint::Paid => !is_other_object,
        Hint::Status => !is_other,
        _ => is_own(heading) || (!is_other && (lists_invoices || folded(heading).ends_with("status"))),
    };
    if reports_as_made(heading, cell) {
        return Severity::StopsIfSingledOut;
    }
    if hint == Hint::Status && is_only_undone(cell) {
        // A shop marks an order as refunded before it pays the refund.
        let is_own_refund = mentions(heading, REFUNDS) || (is_own_column && lists_invoices);
        return if is_own_refund { Severity::StopsIfSingledOut } else { Severity::Warns };
    }
    if hint == Hint::Paid || affirms(cell, PAID) {
        if mentions(cell, "already") && !is_other {
            return Severity::Stops;
        }
        // In a file of refunds, `Amount paid` is what each customer paid.
        let may_be_other_payment = !is_own_column || mentions(heading, AMOUNTS);
        return if may_be_other_payment { Severity::StopsIfSingledOut } else { Severity::Stops };
    }
    let is_instruction = mentions(cell, WITHHELD) || (hint == Hint::Stopped && mentions(heading, WITHHELD));
    let names_payment = mentions(cell, PAYMENTS) && !mentions(heading, REASONS);
    if is_own_column || is_instruction || names_payment { Severity::Stops } else { Severity::Warns }
}

/// Whether a heading describes the payment itself, and not an order, a customer or a reason.
fn is_own(heading: &str) -> bool {
    let is_qualifier = |word: &String| [STATUSES, CURRENCIES, OWN_QUALIFIERS].iter().any(|list| mentions(word, list));
    let all = words(heading);
    let has_only_qualifiers = !all.is_empty() && all.iter().all(is_qualifier) && !mentions(heading, OTHER_OBJECTS);
    !mentions(heading, REASONS) && (has_only_qualifiers || mentions(heading, PAYMENTS))
}

//! The separate check: rules over what one transaction touched, each restated in its own arithmetic in a file of
//! its own, which calls no rule that execution uses. A rule that does not hold turns the transaction into a
//! refusal; it is a defect of the ledger that costs nobody money.

#![allow(clippy::wildcard_enum_match_arm, reason = "a rule looks at the kinds it is about; a new kind brings its own")]
#![allow(
    clippy::arithmetic_side_effects,
    reason = "128 bits hold the sum of far more 64-bit amounts than a receipt has postings, 64 bits that of 32-bit counts"
)]

mod holdings_are_counted;
mod payments_are_posted;
mod postings_explain_changes;
mod reserves_are_explained;
mod supply_is_bounded;
mod supply_is_conserved;
mod terminal_states_stay;

use crate::checks::{Rule, TransactionChange};
use crate::families;
use syndic_types::receipt::Invariant;

/// The rules that concern all families.
const SHARED: &[(Invariant, Rule)] = &[
    (Invariant::SupplyIsConserved, supply_is_conserved::holds),
    (Invariant::PostingsExplainChanges, postings_explain_changes::holds),
    (Invariant::SupplyIsBounded, supply_is_bounded::holds),
    (Invariant::TerminalStatesStay, terminal_states_stay::holds),
    (Invariant::HoldingsAreCounted, holdings_are_counted::holds),
    (Invariant::ReservesAreExplained, reserves_are_explained::holds),
    (Invariant::PaymentsArePosted, payments_are_posted::holds),
];

/// The first invariant that does not hold, in the order of their declaration.
pub(crate) fn first_violated(change: &TransactionChange<'_>) -> Option<Invariant> {
    let rules = SHARED.iter().chain(families::INVARIANTS.iter().copied().flatten());
    rules.filter(|(_, holds)| !holds(change)).map(|(invariant, _)| *invariant).min()
}

#[cfg(test)]
mod tests;

//! The rules that a separate piece of code checks over what each transaction touched, by name.

use crate::codec::{Decode, Encode};
use crate::schema::Schema;

/// A rule that no transaction breaks. The tags are part of the format: new ones are added at the end.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Invariant {
    /// Minted less burned is what the holdings sum to.
    SupplyIsConserved,
    /// A receipt's postings sum to zero per asset and explain every change of a holding.
    PostingsExplainChanges,
    /// No supply is above its bound.
    SupplyIsBounded,
    /// Refunds are at most the payment.
    RefundsAreBounded,
    /// What is over stays over, and what is fixed at creation stays as it is.
    TerminalStatesStay,
    /// An account counts exactly its holdings that are not zero.
    HoldingsAreCounted,
    /// Who takes part, and with which stake and keys, changes only where a proposal takes effect.
    InstitutionsAreGoverned,
    /// What is reserved in a holding is what is left of its gifts and offers, its vouchers that are shown, its lots and highest bids.
    ReservesAreExplained,
    /// A code with which a voucher is shown serves once: what was redeemed or withdrawn never opens again.
    CodesServeOnce,
    /// The terms of a voucher never change, and all redemptions keep to them, to the budget and to each holder's bound.
    TermsAreKept,
    /// Of a holder's vouchers no more count as passed on, or as shown to a cashier, than it has.
    VouchersAreCounted,
    /// All vouchers of a sale together are worth at most the purchase, and of a group there is one.
    SalesAreBounded,
    /// A request is paid as often as it says at most, and never once it is cancelled or over.
    RequestsAreKept,
    /// Who is owed for a request or a voucher that counts as paid was paid.
    PaymentsArePosted,
    /// The rules of an added family, as its module states them.
    FamilyRulesHold,
}

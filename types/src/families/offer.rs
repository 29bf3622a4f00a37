//! Offers: something set aside for whoever gives what is wanted for it. Whole, it is a swap; in parts, at a fixed rate, an
//! exchange.

use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::codec::{Decode, Encode, List, Text, Version};
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;

/// The most assets on either side of an offer.
pub const LEGS_MAX: usize = 8;
/// The longest note of an offer, in bytes of UTF-8.
pub const OFFER_NOTE_BYTES_MAX: usize = 140;

/// An amount of an asset.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Leg {
    /// Of what.
    pub asset: AssetCode,
    /// How much.
    pub amount: Amount,
}

/// What somebody offers.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Offer {
    /// Who offers; its keys sign.
    pub from: AccountId,
    /// What it gives, each asset once.
    pub give: List<Leg, LEGS_MAX>,
    /// What it wants, each asset once, and none that it gives.
    pub want: List<Leg, LEGS_MAX>,
    /// Who may take it; anybody if there is none.
    pub to: Option<AccountId>,
    /// Whether parts of it can be taken, at the rate of the two amounts: then there is one asset on each side.
    pub is_divisible: bool,
    /// Until when it can be taken (exclusive); what is left then returns.
    pub until: Timestamp,
    /// A line for those who read it; empty for none.
    pub note: Text<OFFER_NOTE_BYTES_MAX>,
}

/// An offer as the ledger keeps it.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct OfferState {
    /// The format.
    pub version: Version<1>,
    /// What was offered.
    pub offer: Offer,
    /// When it was made.
    pub created: Timestamp,
    /// What is left of each asset that it gives; the holdings of who offers keep it reserved. Empty when it is over.
    pub left: List<Amount, LEGS_MAX>,
    /// Who took from it last, and when.
    pub taken: Option<(AccountId, Timestamp)>,
}

/// What somebody gets for a payment at the rate of an offer: rounded down, so that who offers never loses by it, and gains less
/// than one unit. Nothing if it does not fit.
pub fn exchanged(give: Amount, want: Amount, pay: Amount) -> Option<Amount> {
    let product = u128::from(pay.get()).checked_mul(u128::from(give.get()))?;
    let units = product.checked_div(u128::from(want.get()))?;
    u64::try_from(units).ok().map(Amount::new)
}

/// What so much of `give` costs in an exchange of all of it for `want`, rounded up.
pub fn price(give: Amount, want: Amount, amount: Amount) -> Option<Amount> {
    let product = u128::from(amount.get()).checked_mul(u128::from(want.get()))?;
    let give = u128::from(give.get());
    let units = product.checked_div(give)?.checked_add(u128::from(product.checked_rem(give)? > 0))?;
    u64::try_from(units).ok().map(Amount::new)
}

//! The voucher market: what is for sale, and whether it can be used.

pub mod auctions;
pub mod cards;
pub mod catalogue;
mod consent;
pub(crate) mod index;
pub mod offers;

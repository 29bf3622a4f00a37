//! Reports on the objects of an account: mandates, holds, agreements, keys and others.

pub mod account_keys;
pub mod accounts;
pub mod agreements;
pub mod approval_requests;
pub mod authority;
pub mod cards;
pub mod checkouts;
pub mod entitlements;
pub mod gift_titles;
pub mod holds;
pub mod mandates;
pub mod orders;
pub mod payouts;
pub mod shop_grants;
pub mod shops;
pub mod standbys;
pub mod vouchers;
pub mod wallets;

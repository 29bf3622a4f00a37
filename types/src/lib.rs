//! What travels and what is stored: ids, amounts, keys, transactions, batches, blocks, votes, certificates,
//! receipts, state and proofs; the one codec, the one hash, the one signature rule.
//!
//! This crate is pure: no clock, no randomness, no I/O, no floating point, no hash-map order, no platform
//! widths. The same input gives the same bytes on every machine, for ever.
#![cfg_attr(
    not(test),
    warn(clippy::arithmetic_side_effects, clippy::float_arithmetic, clippy::wildcard_enum_match_arm)
)]

pub mod codec;
pub mod dated_keys;
pub mod hash;
pub mod numbers;
pub mod protocol;
pub mod schema;
pub mod signature;
pub mod verified;

pub mod account;
pub mod asset;
pub mod identity;
mod ids;
pub mod institution;

pub mod families;
pub mod instruction;
pub mod time_text;
pub mod transaction;

pub mod batch;

pub mod block;
pub mod calendar;
pub mod certificate;
pub mod epoch;
pub mod evidence;
#[doc(hidden)]
pub mod history;
pub mod message;
pub mod recovery;
pub mod reveal;
pub mod validator_set;
pub mod vote;

pub mod genesis;
pub mod intended;
#[doc(hidden)]
pub mod parties;
pub mod payment_record;
pub mod proof;
pub mod receipt;
pub mod receipt_tree;
pub mod snapshot;
#[doc(hidden)]
pub mod split;
pub mod state;
#[doc(hidden)]
pub mod used_keys;

pub use families::{auction, gift, governance, offer, request, voucher};
pub use signature::scheme;

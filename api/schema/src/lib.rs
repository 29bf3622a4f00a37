//! What travels between a node's HTTP API and its clients, as JSON. Both sides use these types.
//!
//! - no free-form objects, and unions only of objects with a `kind`;
//! - amounts and other 64-bit numbers are strings of decimal digits ([`number::Whole`]);
//! - ids, keys, accounts, codes and digests are strings, written as `syndic-types` prints them;
//! - a request with an unknown field is refused, and a client ignores unknown fields of an answer. The exceptions are the genesis,
//!   and instructions and their terms: they stand for signed bytes, of which no part may go unseen.
#![cfg_attr(
    not(any(test, feature = "openapi")),
    allow(unused_imports, dead_code, reason = "used by the OpenAPI description")
)]

pub mod access;
pub mod account;
#[doc(hidden)]
pub mod addressing;
pub mod approval_request;
pub mod asset;
mod asset_kind;
pub mod auction;
pub mod audit;
pub mod bank;
#[doc(hidden)]
pub mod bank_records;
pub mod block;
#[doc(hidden)]
pub mod booked;
pub mod booking;
pub mod catalogue;
pub mod coverage;
pub mod duplicates;
pub mod election;
pub mod epoch;
pub mod event;
mod extended;
pub mod families;
#[doc(hidden)]
pub mod fees;
pub mod file_review;
pub mod gateway;
pub mod gift;
pub mod governance;
pub mod health;
pub mod held;
pub mod history;
#[doc(hidden)]
pub mod if_stopped;
pub mod institution;
pub mod instruction;
pub mod location;
pub mod lookup;
pub mod mirror;
pub mod name;
#[doc(hidden)]
pub mod name_matching;
pub mod network;
pub mod node;
pub mod number;
pub mod offer;
pub mod open_item;
pub mod order;
pub mod outstanding;
pub mod page;
pub mod payment;
pub mod payment_check;
pub mod payment_details;
pub mod payment_failure;
pub mod payment_record;
pub mod payment_status;
pub mod points;
pub mod prepare;
pub mod problem;
pub mod proof;
#[doc(hidden)]
pub mod reason;
pub mod record;
pub mod redemption;
pub mod refusal;
pub mod request;
pub mod review;
pub mod routes;
pub mod shop_report;
pub mod status;
pub mod tenders;
pub mod text;
pub mod transaction;
pub mod uetr;
pub mod validator;
pub mod voucher;
pub mod wallet;
pub mod work_list;

mod field_error;
mod freeze;
mod history_text;
mod keys;

pub mod genesis_file;
pub mod recovery_file;
#[doc(hidden)]
pub mod test_network;
pub mod time_text;

#[cfg(test)]
mod tests;

/// The OpenAPI description, as `syndic-openapi` recorded it from the types and handlers. Internal to Syndic's crates.
#[doc(hidden)]
pub static OPENAPI_JSON: &str = include_str!("../../../docs/reference/openapi.json");

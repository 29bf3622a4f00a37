//! Paying or collecting a file of orders, each exactly once.
//!
//! 1. [`input`]: the file as a table, with its [`layout`], that of a [`message`], or an inferred one;
//! 2. [`columns`], [`naming`](crate::naming) and [`orders`]: rows to orders, checked against all that the file has [`stated`], with their
//!    execution dates, and every fault with its line, column and reason;
//! 3. [`accounts`]: which accounts are missing, and who can sign for the payers;
//! 4. [`journal`]: what was sent, kept beside the result, so that an edited file shows;
//! 5. [`paid`]: what the ledger has paid already, and whether as the file says; [`forecast`]: what it would refuse;
//! 6. [`payouts`] and [`sending`]: many at once, until each [`outcome`] is known, also at [`other_banks`];
//! 7. [`report`]: the result file, and what it sums to; [`status_report`]: the same as pain.002; [`left_out`]: the bad rows;
//!    [`outputs`]: where they may go.
//!
//! [`run`] takes a file through these steps. That an order is paid once
//! does not rest on any file here: its key (run and order id) is the ledger's to refuse.

pub mod accounts;
pub mod declared;
pub mod forecast;
pub mod input;
pub mod journal;
pub mod left_out;
pub mod orders;
pub mod other_banks;
pub mod outcome;
pub mod outputs;
pub mod paid;
pub mod payees;
pub mod payouts;
pub mod pulls;
pub mod questions;
pub mod report;
pub mod review;
pub mod routes;
pub mod run;
pub mod sending;
pub mod status_report;
pub mod stored_files;

pub use syndic_payment_files::{columns, layout, message, stated};

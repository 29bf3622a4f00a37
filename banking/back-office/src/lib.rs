//! The back office on a client: payment files, statements and reconciliation. Internal to Syndic's crates.
//!
//! It reads no command line and prints nothing. Settings come in as values; reports, questions and failures go out as
//! values, and notes and progress go to the program's [`feedback::Display`].

pub mod approvals;
pub mod assets;
pub mod bookings;
pub mod calendar;
pub mod clock;
pub mod coverage;
pub mod customers;
pub mod dossier;
pub mod download;
pub mod duplicates;
pub mod exceptions;
pub mod failure;
pub mod feedback;
pub(crate) mod gift_claims;
pub mod interbank;
pub mod moving;
pub mod names;
pub mod naming;
pub mod obligations;
pub mod ordering;
pub mod outbound;
pub mod outcomes;
pub mod pay_file;
pub mod reading;
pub mod reconcile;
pub mod review;
pub mod sealing;
pub mod search_index;
pub mod sending;
pub mod signing_key;
pub mod statement;
pub mod statuses;
pub mod tables;
pub mod terms;

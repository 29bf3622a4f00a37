//! The banking rules above the ledger: each has its one home here. Internal to Syndic's crates.
//!
//! A rule does no I/O and reads no clock. It asks a [`source::Source`] for facts, and returns its decision as a value.
//! A node answers those questions from its stores. Against an older node, the command line answers them over HTTP.

pub mod assets;
pub mod direct;
pub mod duplicates;
pub mod exceptions;
pub mod fees;
pub mod file_review;
pub mod findings;
pub mod market;
pub mod outgoing;
pub mod outstanding;
pub mod period;
pub mod points;
pub mod quoting;
pub mod reach;
pub mod recourse;
pub mod returns;
pub mod review;
pub mod sale_numbers;
pub mod sales;
pub mod source;
pub mod stakes;
pub mod statuses;
pub mod tenders;

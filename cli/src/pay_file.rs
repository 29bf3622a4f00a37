//! Paying a file of orders, each exactly once.
//!
//! 1. [`layout`]: where in the file is what;
//! 2. [`decoding`] and [`rows`]: bytes to text, text to rows of cells;
//! 3. [`orders`]: rows to orders, and every fault with its line, column and reason;
//! 4. [`accounts`]: which accounts are missing, and who can sign for the payers;
//! 5. [`journal`]: what was sent, kept beside the result, so that an edited file shows;
//! 6. [`paid`]: what the ledger has paid already, and whether as the file says; [`forecast`]: what it would refuse;
//! 7. [`sending`]: many at once, until each outcome is known;
//! 8. [`report`]: the result file, and what it sums to; [`left_out`]: the bad rows; [`outputs`]: where both may go;
//!    [`formulas`]: how their cells stay text in a spreadsheet.
//!
//! That an order is paid once does not rest on any file here: its key (run and order id) is the ledger's to refuse.

pub(crate) mod accounts;
pub(crate) mod decoding;
pub(crate) mod forecast;
pub(crate) mod formulas;
pub(crate) mod journal;
pub(crate) mod layout;
pub(crate) mod left_out;
pub(crate) mod orders;
pub(crate) mod outputs;
pub(crate) mod paid;
pub(crate) mod report;
pub(crate) mod rows;
pub(crate) mod sending;

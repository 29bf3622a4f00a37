//! The reader of payment files and books, for the command line and the treasury page. It has no I/O and no clock, and knows
//! nothing of the ledger. Its items are internal, and may change in any release.
//!
//! 1. `tables`: bytes to rows, the dictionary of headings, and the check of unused columns;
//! 2. `input`: a payment file with its `layout`, that of a `message`, or an inferred one;
//! 3. `columns`: the cells of each order, checked against all that the file has `stated`; `versions` says which checks stop it;
//! 4. `json`: all of that as one function, for the WebAssembly module.

#[doc(hidden)]
pub mod columns;
#[doc(hidden)]
pub mod declaration;
mod fault;
mod inferring;
#[doc(hidden)]
pub mod input;
#[doc(hidden)]
pub mod json;
#[doc(hidden)]
pub mod layout;
#[doc(hidden)]
pub mod message;
#[doc(hidden)]
pub mod stated;
#[doc(hidden)]
pub mod tables;
#[doc(hidden)]
pub mod versions;

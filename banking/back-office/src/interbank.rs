//! The audit of a private ledger against its bank's payments on the shared ledger.

pub mod books;
pub mod direct;
pub mod history;
pub mod matching;
pub mod report;
pub mod shared;
#[cfg(test)]
mod tests;

//! Shops' fees and bills, calculated from the payment record.

pub mod fees;
pub mod listing;

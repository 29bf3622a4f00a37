//! Other banks: the directory, gateways, deposits and settlement.

pub mod aliases;
pub mod deposits;
pub mod directory;
pub mod gateways;
mod ibans;
pub mod interbank;
pub mod kyc;
pub mod locations;
pub mod outbound;
pub mod own;
pub mod profile;
pub mod quotes;
pub(crate) mod reliances;
pub mod settlement;

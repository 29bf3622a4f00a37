//! The accounts and the payment with which the manual's examples begin. `syndic testnet up` and
//! `syndic-node dev --testnet-accounts` both create them. Internal to Syndic's crates.

/// The currency, which the first institution issues.
pub const ASSET: &str = "DEM";
/// The currency's name.
pub const ASSET_NAME: &str = "Demonstration money";
/// The key name, label and number of the payer's account, at the first institution.
pub const PAYER: (&str, &str, u64) = ("alice", "Alice", 1001);
/// The same for the payee, at the second institution.
pub const PAYEE: (&str, &str, u64) = ("bob", "Bob", 2002);
/// The amount that is minted for the payer.
pub const MINTED: &str = "1000";
/// The amount of the payment.
pub const PAID: &str = "12.50";
/// The payment's run.
pub const RUN: &str = "demonstration";
/// The payment's order id.
pub const ORDER: &str = "1";

//! What the programs that start a test network agree on with its nodes. Internal to Syndic's crates.

/// The name in the genesis of a test network.
pub const NAME: &str = "Test network";
/// The environment variable in which `syndic testnet` names the operator's key file for the start page.
pub const START_KEY_VARIABLE: &str = "SYNDIC_TESTNET_START_KEY";

/// The line that leads a user to the start page of the node at `url`.
pub fn start_line(url: &str) -> String {
    format!("Try it in a browser, as a customer, a shop or the bank: {url}/start")
}

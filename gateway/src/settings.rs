//! The settings of an engine.

use crate::books::Membership;
use syndic_types::account::AccountId;
use syndic_types::families::interbank::Mode;

/// How a gateway behaves. `docs/reference/gateway-configuration.md` describes the values.
#[derive(Debug, Clone)]
pub struct Settings {
    /// The bank, its counterparties and its currencies.
    pub membership: Membership,
    /// The bank's settlement account.
    pub settlement_account: AccountId,
    /// Whether the shared ledger's events are read unfiltered, so that the settlement account may have changed.
    pub reads_all_events: bool,
    /// How bundles settle.
    pub mode: Mode,
    /// The number of lanes to each bank, from 1 to 16.
    pub lanes: u8,
    /// How long a bundle stays open.
    pub lifetime_milliseconds: u64,
    /// How long a payment waits for liquidity.
    pub max_wait_milliseconds: u64,
    /// How long an instant payment may stay unsent.
    pub instant_milliseconds: u64,
    /// How long a payment of a file is repeated during an outage.
    pub file_wait_milliseconds: u64,
    /// How long a payment waits for `min_lines` payments.
    pub linger_milliseconds: u64,
    /// The number of payments that ends the lingering.
    pub min_lines: usize,
    /// The most enquiries of one customer in an hour.
    pub enquiries_per_customer: u32,
    /// The most enquiries of one other bank that are answered in an hour.
    pub enquiries_per_bank: u32,
}

//! Amounts as people read them.

use std::collections::BTreeMap;
use syndic_types::numbers::Amount;

/// The number of decimal places of each asset, by its code.
#[derive(Debug, Clone, Default)]
pub struct Decimals(pub BTreeMap<String, u8>);

impl Decimals {
    pub fn of(&self, asset: &str) -> Option<u8> {
        self.0.get(asset).copied()
    }

    /// An amount with its asset, such as `12.50 EUR`.
    pub fn text(&self, units: u64, asset: &str) -> String {
        match self.of(asset) {
            Some(decimals) => format!("{} {asset}", Amount::new(units).to_decimal(decimals)),
            None => format!("{units} minor units of {asset}"),
        }
    }
}

//! Per asset, the supply changes by exactly what the holdings change by in all.

use crate::checks::TransactionChange;
use crate::index_map::IndexMap;
use syndic_types::asset::AssetCode;
use syndic_types::state::{StateKey, StateValue};

pub(super) fn holds(change: &TransactionChange<'_>) -> bool {
    let mut surplus: IndexMap<AssetCode, i128> = IndexMap::default();
    for touched in change.touched {
        let (asset, sign) = match touched.key {
            StateKey::Holding(_, asset) => (*asset, 1),
            StateKey::Asset(asset) => (*asset, -1),
            _ => continue,
        };
        *surplus.or_default(&asset) += sign * (units(touched.after) - units(touched.before));
    }
    surplus.values().all(|surplus| *surplus == 0)
}

/// The units in a holding or a supply.
fn units(value: Option<&StateValue>) -> i128 {
    match value {
        Some(StateValue::Holding(holding)) => i128::from(holding.available.get()) + i128::from(holding.held.get()),
        Some(StateValue::Asset(asset)) => i128::from(asset.supply.get()),
        _ => 0,
    }
}

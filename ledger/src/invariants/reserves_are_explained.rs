//! What is reserved in a holding changes by exactly what the open entries of all families reserve in it.

use crate::checks::TransactionChange;
use crate::families;
use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::state::{StateKey, StateValue};

pub(super) fn holds(change: &TransactionChange<'_>) -> bool {
    let mut surplus: BTreeMap<(AccountId, AssetCode), i128> = BTreeMap::new();
    let mut add = |account, asset, units| {
        if units != 0 {
            *surplus.entry((account, asset)).or_default() += units;
        }
    };
    for touched in change.touched {
        for (value, sign) in [(touched.before, -1), (touched.after, 1)] {
            match (touched.key, value) {
                (StateKey::Holding(account, asset), Some(StateValue::Holding(holding))) => {
                    add(*account, *asset, sign * i128::from(holding.held.get()));
                }
                (_, Some(value)) => {
                    families::reserved(value, &mut |account, asset, units| {
                        add(account, asset, -sign * i128::from(units.get()))
                    });
                }
                (_, None) => {}
            }
        }
    }
    surplus.values().all(|surplus| *surplus == 0)
}

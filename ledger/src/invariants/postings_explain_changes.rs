//! Per asset, a receipt's credits equal its debits; per place, its postings sum to the change and end at the value
//! that the state has afterwards. A place without a posting did not change.

use crate::checks::TransactionChange;
use crate::index_map::IndexMap;
use syndic_types::asset::AssetCode;
use syndic_types::receipt::{Change, Place};
use syndic_types::state::{StateKey, StateValue};

pub(super) fn holds(change: &TransactionChange<'_>) -> bool {
    let mut balances: IndexMap<AssetCode, i128> = IndexMap::default();
    // Per place: the sum of its postings, and what the last one says it has.
    let mut places: IndexMap<(Place, AssetCode), Option<(i128, i128)>> = IndexMap::default();
    for posting in change.postings {
        let amount = match posting.change {
            Change::Credit(amount) => i128::from(amount.get()),
            Change::Debit(amount) => -i128::from(amount.get()),
        };
        *balances.or_default(&posting.asset) += amount;
        let place = places.or_default(&(posting.place, posting.asset)).get_or_insert_default();
        *place = (place.0 + amount, i128::from(posting.after.get()));
    }
    if balances.values().any(|sum| *sum != 0) {
        return false;
    }
    for touched in change.touched {
        let (place, sign) = match touched.key {
            StateKey::Holding(account, asset) => ((Place::Account(*account), *asset), 1),
            // What is debited from the issue is added to the supply.
            StateKey::Asset(asset) => ((Place::Issue, *asset), -1),
            _ => continue,
        };
        let (before, after) = (units(touched.before), units(touched.after));
        let (posted, last) = places.or_default(&place).take().unwrap_or((0, after));
        if posted * sign != after - before || last != after {
            return false;
        }
    }
    places.values().all(Option::is_none)
}

fn units(value: Option<&StateValue>) -> i128 {
    match value {
        Some(StateValue::Holding(holding)) => i128::from(holding.available.get()) + i128::from(holding.held.get()),
        Some(StateValue::Asset(asset)) => i128::from(asset.supply.get()),
        _ => 0,
    }
}

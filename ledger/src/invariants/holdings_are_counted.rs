//! An account's count of holdings changes by exactly the holdings that became zero or stopped being so.

use crate::checks::TransactionChange;
use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::state::{StateKey, StateValue};

pub(super) fn holds(change: &TransactionChange<'_>) -> bool {
    // What is counted less what is there, per account.
    let mut surplus: BTreeMap<AccountId, i64> = BTreeMap::new();
    for touched in change.touched {
        match touched.key {
            StateKey::Holding(account, _) => {
                let delta = occupied(touched.after) - occupied(touched.before);
                if delta != 0 {
                    *surplus.entry(*account).or_default() -= delta;
                }
            }
            StateKey::Account(account) => {
                *surplus.entry(*account).or_default() += counted(touched.after) - counted(touched.before);
            }
            _ => {}
        }
    }
    surplus.values().all(|surplus| *surplus == 0)
}

fn occupied(value: Option<&StateValue>) -> i64 {
    match value {
        Some(StateValue::Holding(holding)) => i64::from(holding.available.get() > 0 || holding.held.get() > 0),
        _ => 0,
    }
}

fn counted(value: Option<&StateValue>) -> i64 {
    match value {
        Some(StateValue::Account(account)) => i64::from(account.holdings),
        _ => 0,
    }
}

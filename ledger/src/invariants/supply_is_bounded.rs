//! No supply is above its bound, and no bound moves.

use crate::checks::TransactionChange;
use syndic_types::state::StateValue;

pub(super) fn holds(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| {
        let Some(StateValue::Asset(after)) = touched.after else { return true };
        let is_within = after.supply_max.is_none_or(|max| after.supply.get() <= max.get());
        let Some(StateValue::Asset(before)) = touched.before else { return is_within };
        is_within && before.supply_max == after.supply_max
    })
}

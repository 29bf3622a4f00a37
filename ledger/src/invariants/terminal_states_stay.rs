//! What is over stays over, and what is fixed at creation stays as it is: a closed account, the number and issuer
//! of anything, a record, an order key that is still remembered.

use crate::checks::TransactionChange;
use syndic_types::state::{AccountStatus, StateValue};

pub(super) fn holds(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| {
        let Some(before) = touched.before else { return true };
        match (before, touched.after) {
            (StateValue::Account(before), Some(StateValue::Account(after))) => {
                let stays_closed = before.status != AccountStatus::Closed || before == after;
                let closes_empty = after.status != AccountStatus::Closed || after.holdings == 0;
                stays_closed && closes_empty && before.opened == after.opened
            }
            (StateValue::Asset(before), Some(StateValue::Asset(after))) => {
                (before.issuer, before.kind, before.decimals, &before.name, before.powers)
                    == (after.issuer, after.kind, after.decimals, &after.name, after.powers)
            }
            (StateValue::Order(before), Some(StateValue::Order(_))) => before.until <= change.now,
            (StateValue::Record(before), Some(StateValue::Record(after))) => before == after,
            (StateValue::Account(_) | StateValue::Asset(_) | StateValue::Order(_) | StateValue::Record(_), _) => false,
            // Nothing that a transaction does changes it.
            (StateValue::Chain(_), _) => false,
            _ => true,
        }
    })
}

//! Of a holder's vouchers no more count as passed on than it has, and no more as shown to a cashier than it has set
//! aside; the latter changes by exactly what its codes show, or is not counted at all.
#![allow(clippy::arithmetic_side_effects, reason = "128 bits hold the sum of far more amounts than a receipt has")]

use crate::checks::TransactionChange;
use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::voucher::{Shown, VoucherHolderState};

pub(crate) fn holds(change: &TransactionChange<'_>) -> bool {
    if !change.touched.iter().any(|touched| matches!(touched.key, StateKey::VoucherHolder(..))) {
        return true;
    }
    // Gathered once: a transaction can have vouchers passed on to four thousand holders.
    let (had, opened) = (set_aside(change), opened(change));
    change.touched.iter().all(|touched| {
        let StateKey::VoucherHolder(account, asset) = touched.key else { return true };
        let (before, after) = (holder(touched.before), holder(touched.after));
        let passed: i128 =
            after.into_iter().flat_map(|state| state.passed.iter()).map(|units| i128::from(units.get())).sum();
        let (units, held) = had.get(&(*account, *asset)).copied().unwrap_or_default();
        let more = shown(after) - shown(before);
        passed <= units && shown(after) <= held && (more == 0 || opened.get(&(*account, *asset)) == Some(&more))
    })
}

fn holder(value: Option<&StateValue>) -> Option<&VoucherHolderState> {
    match value {
        Some(StateValue::VoucherHolder(state)) => Some(state),
        _ => None,
    }
}

fn shown(state: Option<&VoucherHolderState>) -> i128 {
    state.map_or(0, |state| i128::from(state.shown.get()))
}

/// What accounts have, and how much of it is set aside: whatever counts vouchers moves or reserves some.
fn set_aside(change: &TransactionChange<'_>) -> BTreeMap<(AccountId, AssetCode), (i128, i128)> {
    let holdings = change.touched.iter().filter_map(|touched| match (touched.key, touched.after) {
        (StateKey::Holding(account, asset), Some(StateValue::Holding(state))) => {
            let held = i128::from(state.held.get());
            Some(((*account, *asset), (i128::from(state.available.get()) + held, held)))
        }
        _ => None,
    });
    holdings.collect()
}

/// How many units more than before the codes of accounts show.
fn opened(change: &TransactionChange<'_>) -> BTreeMap<(AccountId, AssetCode), i128> {
    let mut opened = BTreeMap::new();
    for touched in change.touched {
        for (value, sign) in [(touched.before, -1), (touched.after, 1)] {
            if let Some(StateValue::Shown(code)) = value
                && code.shown == Shown::Open
            {
                *opened.entry((code.from, code.asset)).or_insert(0) += sign * i128::from(code.amount.get());
            }
        }
    }
    opened
}

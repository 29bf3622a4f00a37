//! A code serves once: what is shown is redeemed or withdrawn, what was redeemed can be reversed, also in parts, and while
//! a code is remembered nothing opens it again. What it stands for never changes.
#![allow(clippy::arithmetic_side_effects, reason = "128 bits hold the sum of far more amounts than a receipt has")]

use crate::checks::TransactionChange;
use syndic_types::numbers::Timestamp;
use syndic_types::state::StateValue;
use syndic_types::voucher::{Redemption, SHOWN_MILLISECONDS_MAX, Shown, ShownState};

pub(crate) fn holds(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| match (touched.before, touched.after) {
        (Some(StateValue::Shown(before)), Some(StateValue::Shown(after))) if is_remembered(before, after, change) => {
            let same = (before.asset, before.amount, before.from, before.until)
                == (after.asset, after.amount, after.from, after.until);
            same && became(&before.shown, after, change.now)
        }
        // A new code, or one that was forgotten.
        (_, Some(StateValue::Shown(after))) => {
            let latest = change.now.saturating_add(SHOWN_MILLISECONDS_MAX);
            let is_timely = change.now < after.until && after.until <= latest;
            is_timely && !after.amount.is_zero() && became(&Shown::Open, after, change.now)
        }
        (Some(StateValue::Shown(_)), _) => false,
        _ => true,
    })
}

fn is_remembered(before: &ShownState, after: &ShownState, change: &TransactionChange<'_>) -> bool {
    // One that is taken back so late can be shown anew at once; then it ends at another time.
    let is_it = before.shown == Shown::Open && before.until == after.until;
    is_it || change.now < before.until.saturating_add(change.order_retention)
}

/// Whether that can become of a code in one transaction.
fn became(before: &Shown, after: &ShownState, now: Timestamp) -> bool {
    match (before, &after.shown) {
        (Shown::Open, Shown::Redeemed(redemption) | Shown::Reversed(redemption)) => {
            let is_part = !redemption.units.is_zero() && redemption.units <= after.amount;
            redemption.at == now && now < after.until && is_part
        }
        (Shown::Open, Shown::Withdrawn) => true,
        (Shown::Redeemed(before), Shown::Redeemed(after) | Shown::Reversed(after)) => {
            let rest = Redemption { paid: after.paid, units: after.paid, ..before.clone() };
            before == after || (*after == rest && !after.paid.is_zero() && after.paid < before.paid)
        }
        (before, after) => before == after,
    }
}

//! Garbage collection: deletes entries whose retention has ended, before a block's transactions run.
//!
//! - it works in the order (hour, place), within a budget for each block, and changes no outcome: it only frees space;
//! - a long entry counts once more for each kibibyte, since it is read;
//! - an entry that was queued again for a later hour stays until then.

use super::read_budget;
use crate::execution::expiry::{self, hour_of};
use crate::families;
use crate::quota;
use crate::state::{Overlay, Unreadable};
use syndic_types::numbers::Timestamp;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::state::{EndingState, StateKey, StateValue};

/// Clears away what has ended, from the hour up to which that was done before; gives the hour up to which it is
/// done now. Only whole hours that are over are cleared.
pub(crate) fn clear(
    overlay: &mut Overlay<'_>,
    ended_until: u64,
    now: Timestamp,
    config: &ProtocolConfig,
) -> Result<u64, Unreadable> {
    let (mut hour, mut budget) = (ended_until, config.expiries_per_block_max);
    while hour < hour_of(now) && budget > 0 {
        budget = budget.saturating_sub(1);
        if let Some(ending) = overlay.ending(hour)?.copied() {
            let ending = clear_hour(overlay, hour, ending, now, &mut budget, config)?;
            if ending.cleared < ending.noted {
                overlay.set(StateKey::Ending(hour), Some(StateValue::Ending(ending)))?;
                return Ok(hour);
            }
            overlay.set(StateKey::Ending(hour), None)?;
        }
        hour = hour.saturating_add(1);
    }
    Ok(hour)
}

fn clear_hour(
    overlay: &mut Overlay<'_>,
    hour: u64,
    mut ending: EndingState,
    now: Timestamp,
    budget: &mut u32,
    config: &ProtocolConfig,
) -> Result<EndingState, Unreadable> {
    while ending.cleared < ending.noted && *budget > 0 {
        *budget = budget.saturating_sub(1);
        let item = overlay.ending_item(hour, ending.cleared)?.copied().ok_or(Unreadable)?;
        overlay.set(StateKey::EndingItem(hour, ending.cleared), None)?;
        ending.cleared = ending.cleared.saturating_add(1);
        let key = item.key.entry();
        let entries = overlay.count();
        let can_forget = families::can_forget(overlay, key, now)? || quota::can_forget(overlay, key, now)?;
        *budget = budget.saturating_sub(u32::try_from(entries.saturating_sub(overlay.count())).unwrap_or(u32::MAX));
        *budget = budget.saturating_sub(overlay.get(key)?.map_or(0, read_budget::kibibytes));
        if can_forget
            && config.unpaid_files_are_kept
            && let Some(until) = families::payout::unpaid_file_kept_until(overlay, key)?.filter(|until| now < *until)
        {
            expiry::note(overlay, until, item.key)?;
        } else if can_forget {
            overlay.set(key, None)?;
        }
    }
    Ok(ending)
}

#[cfg(test)]
mod tests;

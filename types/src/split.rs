//! The amounts of the parts of a split.
//!
//! - the parts sum to the whole, and each is at least 1;
//! - all parts with a ratio together get the whole times the sum of their ratios, rounded down; each gets its own
//!   share rounded down, and the units that this leaves go one each to them, in their order;
//! - the rest is what the others leave.

use crate::instruction::{Share, SplitPart};
use crate::numbers::Amount;
use crate::receipt::RefusalReason;

/// The whole in basis points.
const BASIS_POINTS: u128 = 10_000;

/// What each part of a split receives. Internal to Syndic's crates.
///
/// # Errors
/// The parts do not divide the whole.
pub fn divide(whole: Amount, parts: &[SplitPart]) -> Result<Vec<Amount>, RefusalReason> {
    let whole_wide = u128::from(whole.get());
    let (mut exact, mut ratios, mut rests) = (0u128, 0u128, 0usize);
    for part in parts {
        match part.share {
            Share::Exact(amount) => exact = exact.saturating_add(u128::from(amount.get())),
            Share::BasisPoints(ratio) => ratios = ratios.saturating_add(u128::from(ratio)),
            Share::Rest => rests = rests.saturating_add(1),
        }
    }
    if parts.is_empty() || rests > 1 || ratios > BASIS_POINTS {
        return Err(RefusalReason::PartsMalformed);
    }
    let pool = portion(whole_wide, ratios);
    let named = exact.saturating_add(pool);
    if named > whole_wide || (rests == 0 && named != whole_wide) {
        return Err(RefusalReason::PartsDiffer { parts: narrow(named), whole });
    }
    let rest = whole_wide.saturating_sub(named);
    let floors = parts.iter().map(|part| match part.share {
        Share::BasisPoints(ratio) => portion(whole_wide, u128::from(ratio)),
        Share::Exact(_) | Share::Rest => 0,
    });
    // Rounding down leaves less than one unit per part with a ratio.
    let mut left_over = pool.saturating_sub(floors.sum());
    let mut amounts = Vec::with_capacity(parts.len());
    for (place, part) in (0u8..).zip(parts) {
        let amount = match part.share {
            Share::Exact(amount) => u128::from(amount.get()),
            Share::Rest => rest,
            Share::BasisPoints(ratio) => {
                let extra = left_over.min(1);
                left_over = left_over.saturating_sub(extra);
                portion(whole_wide, u128::from(ratio)).saturating_add(extra)
            }
        };
        if amount == 0 {
            return Err(RefusalReason::PartZero(place));
        }
        amounts.push(narrow(amount));
    }
    Ok(amounts)
}

/// `whole * ratio / 10000`, rounded down; 64 bits times 14 bits fit 128.
fn portion(whole: u128, ratio: u128) -> u128 {
    whole.saturating_mul(ratio).checked_div(BASIS_POINTS).unwrap_or_default()
}

/// Parts that were checked are at most the whole; a sum in a refusal stops at the largest amount.
fn narrow(amount: u128) -> Amount {
    Amount::new(u64::try_from(amount).unwrap_or(u64::MAX))
}

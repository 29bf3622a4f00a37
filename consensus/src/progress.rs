//! How far the chain has come, by what validators say of themselves.

use syndic_types::numbers::{Height, Weight};

/// The highest height that more than a third of the weight names or exceeds: an honest validator has reached it.
pub fn reached_by_a_third(mut said: Vec<(Height, Weight)>, total: Weight) -> Height {
    said.sort_unstable_by_key(|(height, _)| std::cmp::Reverse(*height));
    let mut weight = 0u128;
    for (height, more) in said {
        weight = weight.saturating_add(more.get().into());
        if weight.saturating_mul(3) > u128::from(total.get()) {
            return height;
        }
    }
    Height::ZERO
}

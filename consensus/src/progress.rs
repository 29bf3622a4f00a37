//! How far the chain has come: the height that validators have reached, and when an epoch ends.

use syndic_types::block::Block;
use syndic_types::epoch::EpochTerms;
use syndic_types::numbers::{Height, Timestamp, Weight};

/// Whether a block is the last one of its epoch, which ends at a time. The genesis block never is.
pub fn ends(block: &Block, end: Timestamp) -> bool {
    block.timestamp >= end && block.height.get() > 0
}

/// Whether it is time for candidates to declare that they are ready for the next epoch.
pub fn is_readiness_due(terms: &EpochTerms, now: Timestamp) -> bool {
    terms.parameters.epoch_length > 0 && now >= terms.second_half()
}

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

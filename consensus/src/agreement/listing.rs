//! Rule 2: whether the leader lists the batches that it holds, or only those that a quorum has announced.
//!
//! On long links, awaiting the announcements costs a message delay. It is not needed for safety, because a validator votes only
//! for a block whose batches it holds. But an author can give the leader a batch that the others refuse, and the leader then
//! loses its slot. These limits keep that from adding up to jail, a take-over or a halt:
//!
//! - a leader that has lost a slot awaits announcements for the rest of the epoch;
//! - so does one that has restarted, and may have forgotten such a loss, until it has led successfully;
//! - so does the leader that follows a lost view, so that timeouts do not double from view to view.

use super::Simplex;
use super::chain::Branch;
use super::pool::Holders;
use syndic_types::block::Block;

/// What this validator knows of its own leader slots in the epoch.
#[derive(Debug, Clone, Default)]
pub(super) struct OwnSlots {
    /// The turn of its newest final block, or 0.
    newest_final: u64,
    has_proposed: bool,
    has_lost_one: bool,
}

impl Simplex {
    /// The turn in which this validator proposed a block of this epoch, if it did.
    fn own_turn(&self, block: &Block) -> Option<u64> {
        let is_own = Some(self.schedule.leader(block.view)) == self.own_index();
        is_own.then(|| self.schedule.turn(block.view))
    }

    /// Whether this validator's previous slot, if it had one, gave a block on a branch.
    pub(super) fn won_previous_slot(&self, branch: &Branch) -> bool {
        let ancestors =
            std::iter::successors(self.chain.block(&branch.parent), |block| self.chain.block(&block.parent));
        let mut open = ancestors.take_while(|block| self.chain.view_of(block) > self.chain.final_view());
        let newest = open.find_map(|block| self.own_turn(block)).unwrap_or(self.own_slots.newest_final);
        newest.saturating_add(1) == self.schedule.turn(self.view)
    }

    /// Who must hold a batch before this validator, as the present leader, lists it on a branch.
    pub(super) fn required_holders(&self, branch: &Branch) -> Holders {
        let is_prompt = self.distance.is_long()
            && !self.own_slots.has_lost_one
            && !self.timing.follows_lost_view()
            && self.won_previous_slot(branch);
        if is_prompt { Holders::ThisNode } else { Holders::Announced }
    }

    /// Records that this validator proposes on a branch.
    pub(super) fn note_own_proposal(&mut self, branch: &Branch) {
        self.own_slots.has_lost_one |= self.own_slots.has_proposed && !self.won_previous_slot(branch);
        self.own_slots.has_proposed = true;
    }

    /// Records a final block.
    pub(super) fn note_final_slot(&mut self, block: &Block) {
        self.own_slots.newest_final = self.own_turn(block).unwrap_or(self.own_slots.newest_final);
    }
}

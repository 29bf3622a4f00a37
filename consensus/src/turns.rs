//! Turns: who led in an epoch, and whose turns came to nothing. It shows in the chain itself: the views between a block's
//! parent and the block were nullified.
//!
//! What comes after an epoch's last block is not in the chain, and counts for nobody.

use crate::leader_schedule::LeaderSchedule;
use std::collections::BTreeMap;
use syndic_types::block::Block;
use syndic_types::epoch::EpochTerms;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Timestamp, View};
use syndic_types::validator_set::{Validator, ValidatorSet};

/// How many of each leader's newest turns are remembered: who was away and is back has had good ones since.
const RECENT: u32 = 16;

/// The turns of an epoch, block by block.
#[derive(Debug, Clone)]
pub struct Turns {
    institutions: Vec<InstitutionCode>,
    schedule: LeaderSchedule,
    last: View,
    /// For each validator its newest turns, the last one in the lowest bit, which is set if it came to nothing.
    recent: Vec<u32>,
    /// For each validator what all its turns came to.
    all: Vec<Missed>,
    second_half: Option<Timestamp>,
}

/// What turns of one validator came to.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Missed {
    /// How many it had.
    pub turns: u64,
    /// How many of them came to nothing.
    pub missed: u64,
}

impl Turns {
    /// None yet.
    pub fn new(set: &ValidatorSet) -> Self {
        let institutions: Vec<_> = set.validators().iter().map(|validator| validator.institution).collect();
        let (recent, all) = (vec![0; institutions.len()], vec![Missed::default(); institutions.len()]);
        Self { institutions, schedule: LeaderSchedule::new(set), last: View::ZERO, recent, all, second_half: None }
    }

    /// The next block of the epoch, which has these terms.
    pub fn take(&mut self, block: &Block, terms: &EpochTerms) {
        self.block(block.view);
        if block.timestamp >= terms.second_half() {
            self.second_half.get_or_insert(block.timestamp);
        }
    }

    /// The time of the first block of the epoch's second half, if there is one.
    pub(crate) const fn second_half(&self) -> Option<Timestamp> {
        self.second_half
    }

    /// The next block of the epoch was proposed in this view.
    pub fn block(&mut self, view: View) {
        while let Some(next) = self.last.next().filter(|next| *next <= view) {
            self.schedule.move_to(next);
            let place = usize::from(self.schedule.leader(next).0);
            if let (Some(recent), Some(all)) = (self.recent.get_mut(place), self.all.get_mut(place)) {
                *recent = *recent << 1 | u32::from(next < view);
                all.turns = all.turns.saturating_add(1);
                all.missed = all.missed.saturating_add(u64::from(next < view));
            }
            self.last = next;
        }
    }

    /// The view of the last block.
    pub const fn last(&self) -> View {
        self.last
    }

    /// How many turns each validator has had after a view, by index.
    pub(crate) fn through(&self, view: View) -> Vec<u64> {
        self.schedule.turns_through(view)
    }

    /// How many turns each validator's reveal chain has links for after the last block, in the order of the set.
    pub fn links_left(&self, set: &ValidatorSet) -> Vec<u64> {
        let left = |(validator, turns): (&Validator, u64)| {
            u64::from(validator.reveal.length().saturating_sub(validator.opened)).saturating_sub(turns)
        };
        set.validators().iter().zip(self.through(self.last)).map(left).collect()
    }

    /// What each validator's newest turns came to, the last 16 at most: nobody is jailed who is back.
    pub fn each(&self) -> BTreeMap<InstitutionCode, Missed> {
        let of = |(recent, all): (&u32, &Missed)| Missed {
            turns: all.turns.min(u64::from(RECENT)),
            missed: u64::from((recent & ((1 << RECENT) - 1)).count_ones()),
        };
        self.institutions.iter().copied().zip(self.recent.iter().zip(&self.all).map(of)).collect()
    }

    /// How many of an institution's newest turns in a row came to nothing, up to 32; zero if it has no seat. Internal to Syndic's
    /// crates.
    #[doc(hidden)]
    pub fn missed_in_a_row(&self, code: &InstitutionCode) -> u32 {
        let own = self.institutions.iter().zip(&self.recent).find(|(each, _)| *each == code);
        own.map_or(0, |(_, recent)| recent.trailing_ones())
    }

    /// What all turns of each validator in the epoch came to.
    pub fn in_epoch(&self) -> BTreeMap<InstitutionCode, Missed> {
        self.institutions.iter().copied().zip(self.all.iter().copied()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::codec::{List, Version};
    use syndic_types::genesis::ChainId;
    use syndic_types::hash::Digest;
    use syndic_types::numbers::{Epoch, Weight};
    use syndic_types::reveal::RevealAnchor;
    use syndic_types::signature::SecretKey;
    use syndic_types::validator_set::{Validator, ValidatorSetContent};

    #[test]
    fn the_views_between_two_blocks_count_as_missed_by_their_leaders() {
        let validator = |place: u8| Validator {
            institution: format!("A{}", char::from(b'A' + place)).parse().unwrap(),
            vote_key: SecretKey::from_seed(&[place; 32]).public(),
            weight: Weight::new(1),
            reveal: RevealAnchor { anchor: Digest::ZERO, links: 1, epoch: Epoch::ZERO },
            opened: 0,
        };
        let validators = List::try_from((0..4).map(validator).collect::<Vec<_>>()).unwrap();
        let (chain, epoch) = (ChainId(Digest::ZERO), Epoch::ZERO);
        let set = ValidatorSet::new(ValidatorSetContent { version: Version, chain, epoch, validators }).unwrap();
        let mut turns = Turns::new(&set);
        // Equal weights lead in the order of their codes: AB missed views 2, 6 and 10, AA view 9.
        [1, 3, 4, 5, 7, 8, 11].into_iter().for_each(|view| turns.block(View::new(view)));
        let found: Vec<(u64, u64)> = turns.each().values().map(|each| (each.missed, each.turns)).collect();
        assert_eq!(found, [(1, 3), (3, 3), (0, 3), (0, 2)]);
        let in_a_row = ["AA", "AB", "AC", "ZZ"].map(|code| turns.missed_in_a_row(&code.parse().unwrap()));
        assert_eq!(in_a_row, [1, 3, 0, 0]);
        // It is back, and after sixteen turns nobody remembers that it was away.
        (12..=74).map(View::new).for_each(|view| turns.block(view));
        assert_eq!(turns.each().values().map(|each| (each.missed, each.turns)).collect::<Vec<_>>(), [(0, 16); 4]);
        // The whole epoch still tells.
        let all: Vec<(u64, u64)> = turns.in_epoch().values().map(|each| (each.missed, each.turns)).collect();
        assert_eq!(all, [(1, 19), (3, 19), (0, 18), (0, 18)]);
    }
}

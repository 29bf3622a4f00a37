//! The rate at which institutions add to the state: a leaky bucket for each, which holds its share and drains in one period.
//!
//! Levels are kept in entries times the milliseconds of the period, so that no time is too short to count, and nothing is rounded.

use std::collections::BTreeMap;
use syndic_types::codec::List;
use syndic_types::genesis::Parameters;
use syndic_types::institution::{INSTITUTIONS_MAX, InstitutionCode};
use syndic_types::numbers::Timestamp;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::state::ChainState;

const HOUR_MILLISECONDS: u64 = 60 * 60 * 1000;
pub(crate) const DAY_MILLISECONDS: u64 = 24 * HOUR_MILLISECONDS;
/// From here on a node takes in nothing more: what it took in before needs the rest.
const TAKEN_IN_MILLISECONDS_MAX: u64 = HOUR_MILLISECONDS - 60 * 1000;

/// The level of each institution's bucket.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Growth {
    added: BTreeMap<InstitutionCode, u64>,
    share: u64,
    period: u64,
}

impl Growth {
    /// The levels at `now`, from those that the last block left.
    pub(crate) fn at(now: Timestamp, last: &ChainState, parameters: &Parameters, config: &ProtocolConfig) -> Self {
        if config.state_quotas {
            let mut growth = Self::drained(now, last, parameters.state_entries_max, DAY_MILLISECONDS);
            // Only a lowered quota leaves such a level. The reserve must stay free for a proposal that raises it again.
            let [full, most] = [0, config.governance_reserve]
                .map(|reserve| growth.share.saturating_add(reserve).saturating_mul(DAY_MILLISECONDS));
            growth.added.values_mut().filter(|level| **level > most).for_each(|level| *level = full);
            growth
        } else {
            Self::drained(now, last, parameters.ids_per_institution_max, HOUR_MILLISECONDS)
        }
    }

    fn drained(now: Timestamp, last: &ChainState, share: u64, period: u64) -> Self {
        let faded = now.since(last.timestamp).saturating_mul(share);
        // What was added under a larger share counts as two shares at most: nobody waits for longer than one period.
        let most = share.saturating_mul(period.saturating_mul(2));
        let left = last.growth.iter().map(|(author, added)| (*author, (*added).min(most).saturating_sub(faded)));
        Self { added: left.filter(|(_, added)| *added > 0).collect(), share, period }
    }

    /// An institution's level in entries, rounded up.
    pub(crate) fn used(&self, institution: InstitutionCode) -> u64 {
        self.added.get(&institution).map_or(0, |added| added.div_ceil(self.period))
    }

    /// Whether an institution has to wait until less counts, also with a reserve of so many entries.
    pub(crate) fn is_used_up(&self, author: InstitutionCode, reserve: u64) -> bool {
        self.has_added(author, self.share.saturating_add(reserve), self.period)
    }

    /// Whether its node should wait already. What fades until the next block would else let in far more than that block has room
    /// for, and blocks pass over the rest without a word.
    pub(crate) fn is_nearly_used_up(&self, author: InstitutionCode) -> bool {
        self.has_added(author, self.share, TAKEN_IN_MILLISECONDS_MAX)
    }

    fn has_added(&self, author: InstitutionCode, entries: u64, milliseconds: u64) -> bool {
        self.added.get(&author).is_some_and(|added| *added >= entries.saturating_mul(milliseconds))
    }

    /// Charges an institution for entries.
    pub(crate) fn add(&mut self, author: InstitutionCode, entries: u64) {
        if entries > 0 {
            let added = self.added.entry(author).or_default();
            *added = added.saturating_add(entries.saturating_mul(self.period));
        }
    }

    /// For the next block.
    pub(crate) fn into_state(self) -> List<(InstitutionCode, u64), INSTITUTIONS_MAX> {
        // There are never more institutions than the list holds.
        List::try_from(self.added.into_iter().collect::<Vec<_>>()).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::codec::Version;
    use syndic_types::hash::Digest;
    use syndic_types::numbers::Height;

    fn left(growth: Growth, timestamp: u64) -> ChainState {
        ChainState {
            version: Version,
            height: Height::ZERO,
            block: Digest::ZERO,
            timestamp: Timestamp::new(timestamp),
            randomness: Digest::ZERO,
            ended_until: 0,
            growth: growth.into_state(),
        }
    }

    #[test]
    fn a_share_is_free_again_evenly_within_an_hour_however_often_it_is_looked_at() {
        let (author, other) = ("AB".parse().unwrap(), "CD".parse().unwrap());
        let mut growth = Growth { added: BTreeMap::new(), share: 10, period: HOUR_MILLISECONDS };
        growth.add(author, 9);
        assert!(!growth.is_used_up(author, 0));
        growth.add(author, 1);
        assert!(growth.is_used_up(author, 0) && !growth.is_used_up(other, 0));
        let mut last = left(growth, 0);
        for now in 1..=HOUR_MILLISECONDS / 1_000 {
            let mut growth = Growth::drained(Timestamp::new(now * 1_000), &last, 10, HOUR_MILLISECONDS);
            assert!(!growth.is_used_up(author, 0), "after {now} s");
            // One in six minutes is what it may add for ever.
            growth.add(author, u64::from(now % 360 == 0));
            last = left(growth, now * 1_000);
        }
        assert!(Growth::drained(Timestamp::new(HOUR_MILLISECONDS), &last, 10, HOUR_MILLISECONDS).is_used_up(author, 0));
        let much_later = Growth::drained(Timestamp::new(2 * HOUR_MILLISECONDS), &last, 10, HOUR_MILLISECONDS);
        assert_eq!(much_later, Growth { added: BTreeMap::new(), share: 10, period: HOUR_MILLISECONDS });
    }

    #[test]
    fn nobody_waits_for_longer_than_an_hour_where_the_share_became_smaller() {
        let author = "AB".parse().unwrap();
        let mut growth = Growth { added: BTreeMap::new(), share: 1_000, period: HOUR_MILLISECONDS };
        growth.add(author, 900);
        let last = left(growth, 0);
        let is_used_up = |now| Growth::drained(Timestamp::new(now), &last, 10, HOUR_MILLISECONDS).is_used_up(author, 0);
        assert!(is_used_up(HOUR_MILLISECONDS) && !is_used_up(HOUR_MILLISECONDS + 1));
    }

    #[test]
    fn a_node_waits_before_blocks_pass_over_what_it_took_in() {
        let author = "AB".parse().unwrap();
        let mut growth = Growth { added: BTreeMap::new(), share: 600, period: HOUR_MILLISECONDS };
        growth.add(author, 589);
        assert!(!growth.is_nearly_used_up(author));
        growth.add(author, 1);
        assert!(growth.is_nearly_used_up(author) && !growth.is_used_up(author, 0));
    }

    #[test]
    fn a_share_without_bound_is_never_used_up() {
        let author = "AB".parse().unwrap();
        let mut growth = Growth { added: BTreeMap::new(), share: u64::MAX, period: HOUR_MILLISECONDS };
        growth.add(author, u64::MAX / HOUR_MILLISECONDS);
        assert!(!growth.is_used_up(author, 0));
    }
}

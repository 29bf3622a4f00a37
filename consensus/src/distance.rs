//! How far a node is from a quorum, and the pace of batches that follows from it.
//!
//! The distance is a local measurement. It changes when a node proposes, seals and fetches, and never what it may sign.

use syndic_types::block::BLOCK_BATCHES_MAX;
use syndic_types::genesis::Parameters;
use syndic_types::numbers::Weight;
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};

/// From this round trip on, in milliseconds, messages take longer than processing them. Blocks then fill by themselves,
/// and every wait for a fuller one only adds latency.
const LONG_ROUND_TRIP: u64 = 20;
/// The shortest interval between an author's batches on long links, in milliseconds.
const SEAL_INTERVAL_MIN: u64 = 25;
/// A view takes one round trip. In that time, all authors together may fill one part in this many of a block's list, so that
/// the backlog of a lost view is soon worked off.
const SPARE_FACTOR: u64 = 2;

/// How a node reaches a quorum. The default is a local network.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Distance {
    round_trip: u64,
    is_relayed: bool,
}

impl Distance {
    /// The validators that are connected directly are no quorum, but they relay the votes of one.
    pub const RELAYED: Self = Self { round_trip: 0, is_relayed: true };

    /// The nearest quorum answers within so many milliseconds.
    pub const fn direct(round_trip: u64) -> Self {
        Self { round_trip, is_relayed: false }
    }

    /// The distance to the nearest quorum, from the round trip to each connected validator; a validator gives 0 for itself.
    /// `None` if they are no quorum. Validators with less than a third of the weight cannot make it longer than the round trip
    /// to the farthest of the others.
    pub fn measure(set: &ValidatorSet, round_trips: impl IntoIterator<Item = (ValidatorIndex, u64)>) -> Option<Self> {
        let mut nearest_first: Vec<(ValidatorIndex, u64)> = round_trips.into_iter().collect();
        nearest_first.sort_unstable_by_key(|(_, round_trip)| *round_trip);
        let mut weight = Weight::ZERO;
        nearest_first.into_iter().find_map(|(validator, round_trip)| {
            weight = weight.saturating_add(set.weight(validator).get());
            weight.is_quorum_of(set.total()).then_some(Self::direct(round_trip))
        })
    }

    /// The round trip to the nearest quorum, in milliseconds; `None` if some of its votes are relayed.
    pub const fn round_trip(self) -> Option<u64> {
        if self.is_relayed { None } else { Some(self.round_trip) }
    }

    /// Whether latency is decided by the links, and not by processing.
    pub const fn is_long(self) -> bool {
        self.round_trip >= LONG_ROUND_TRIP
    }

    /// Whether a validator at this distance should decline to lead, given the distances that the others report for themselves.
    /// It should if a quorum is less than half as far from its own quorums: its slots would hold everybody up.
    pub fn is_outlying(self, set: &ValidatorSet, reported: impl IntoIterator<Item = (ValidatorIndex, u64)>) -> bool {
        Self::measure(set, reported)
            .is_some_and(|usual| self.round_trip > usual.round_trip.saturating_mul(2).saturating_add(LONG_ROUND_TRIP))
    }

    /// The milliseconds between a node's batches while so many authors are submitting; `None` on short links.
    pub fn seal_interval(self, authors: usize, parameters: &Parameters) -> Option<u64> {
        let batches = u64::try_from(authors).unwrap_or(u64::MAX).saturating_mul(SPARE_FACTOR);
        let interval = self.round_trip.saturating_mul(batches).checked_div(parameters.block_batches_max.into())?;
        self.is_long().then_some(interval.max(SEAL_INTERVAL_MIN))
    }

    /// The default parameters, raised as far as so many authors at this distance need.
    pub fn suitable_parameters(self, authors: usize) -> Parameters {
        let defaults = Parameters::DEFAULT;
        // Each author can then seal twice in a round trip, so a payment waits for half a delay on average.
        let wanted = u64::try_from(authors).unwrap_or(u64::MAX).saturating_mul(2).saturating_mul(SPARE_FACTOR);
        let batches = if self.is_long() { wanted.min(BLOCK_BATCHES_MAX as u64) } else { 0 };
        // A view takes up to three one-way delays. The whole timeout also covers fetching a batch, and a margin.
        let leader_timeout = defaults.leader_timeout.max(self.round_trip.saturating_mul(4));
        Parameters {
            block_batches_max: defaults.block_batches_max.max(u16::try_from(batches).unwrap_or(u16::MAX)),
            leader_timeout,
            leader_timeout_short: defaults.leader_timeout_short.max(self.round_trip.saturating_mul(2)),
            leader_timeout_max: defaults.leader_timeout_max.max(leader_timeout),
            ..defaults
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::codec::{List, Version};
    use syndic_types::genesis::ChainId;
    use syndic_types::hash::Digest;
    use syndic_types::numbers::Epoch;
    use syndic_types::reveal::RevealAnchor;
    use syndic_types::signature::SecretKey;
    use syndic_types::validator_set::{Validator, ValidatorSetContent};

    fn set(weights: &[u64]) -> ValidatorSet {
        let validator = |(place, weight): (u8, &u64)| Validator {
            institution: format!("A{}", char::from(b'A' + place)).parse().unwrap(),
            vote_key: SecretKey::from_seed(&[place; 32]).public(),
            weight: Weight::new(*weight),
            reveal: RevealAnchor { anchor: Digest::ZERO, links: 1, epoch: Epoch::ZERO },
            opened: 0,
        };
        let validators = List::try_from((0..).zip(weights).map(validator).collect::<Vec<_>>()).unwrap();
        let chain = ChainId(Digest::ZERO);
        ValidatorSet::new(ValidatorSetContent { version: Version, chain, epoch: Epoch::ZERO, validators }).unwrap()
    }

    #[test]
    fn the_distance_is_that_of_the_nearest_quorum_by_weight() {
        let measure = |weights: &[u64], round_trips: &[u64]| {
            let round_trips = (0..).map(ValidatorIndex).zip(round_trips.iter().copied());
            Distance::measure(&set(weights), round_trips).and_then(Distance::round_trip)
        };
        assert_eq!(measure(&[1; 4], &[0, 600, 2, 1]), Some(2));
        assert_eq!(measure(&[1; 4], &[0, 220, 80, 0]), Some(80));
        assert_eq!(measure(&[3, 3, 3, 1, 1], &[0, 50, 200, 1, 1]), Some(50));
        assert_eq!(measure(&[1; 4], &[0, 1]), None);
    }

    #[test]
    fn a_validator_is_outlying_only_by_the_reports_of_a_quorum() {
        let is_outlying = |own: u64, reported: &[u64]| {
            Distance::direct(own).is_outlying(&set(&[1; 4]), (0..).map(ValidatorIndex).zip(reported.iter().copied()))
        };
        assert!(is_outlying(600, &[0, 0, 0]) && is_outlying(220, &[80, 80, 80]));
        assert!(!is_outlying(20, &[0, 0, 0]) && !is_outlying(180, &[80, 80, 80]));
        assert!(!is_outlying(200, &[0, 200, 200]) && !is_outlying(600, &[0, 0]));
    }

    #[test]
    fn parameters_grow_with_authors_and_distance_and_never_fall_below_the_defaults() {
        let suitable = |round_trip, authors| {
            let found = Distance::direct(round_trip).suitable_parameters(authors);
            (found.block_batches_max, found.leader_timeout, found.leader_timeout_short)
        };
        assert_eq!([suitable(1, 100), suitable(100, 4)], [(64, 1_000, 250); 2]);
        assert_eq!([suitable(200, 50), suitable(600, 100)], [(200, 1_000, 400), (256, 2_400, 1_200)]);
    }

    #[test]
    fn all_authors_together_fill_half_a_block_in_a_round_trip() {
        let interval = |round_trip, authors| Distance::direct(round_trip).seal_interval(authors, &Parameters::DEFAULT);
        assert_eq!([19, 20].map(|round_trip| interval(round_trip, 4)), [None, Some(25)]);
        assert_eq!([4, 16, 64].map(|authors| interval(200, authors)), [25, 100, 400].map(Some));
    }
}

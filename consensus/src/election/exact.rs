//! Voting weights by exact division of stake: their proportions depend on the proportions of the stakes alone.
//!
//! 1. Stakes are reduced to lowest terms. Each is divided equally among its elected approvals, in fractions: no remainder goes
//!    to anybody, so codes play no part, and every elected candidate gets a weight.
//! 2. The sums are reduced to lowest terms, brought to a total of at least 1000, and capped below a third.
//! 3. The weights are stated in units of stake where that is possible in whole numbers, and in lowest terms otherwise.
#![allow(
    clippy::arithmetic_side_effects,
    reason = "256 stakes of 64 bits in 2^48 parts fit 120 bits, and no divisor is zero"
)]

use super::{ElectionError, Elector, StakeBehind, cut_below_a_third};
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Weight;
use syndic_types::validator_set::ValidatorSet;

/// The most parts of a unit of stake. Ballots whose sizes have no common multiple below it are rounded down to such parts.
const PARTS_MAX: u128 = 1 << 48;
/// The cap is a whole number, so the weights need some resolution before it is applied.
const TOTAL_MIN: u128 = 1000;
/// A larger total is scaled down to about this, to fit 64 bits.
const TOTAL_MAX: u128 = 1 << 62;

fn gcd(one: u128, other: u128) -> u128 {
    if other == 0 { one } else { gcd(other, one % other) }
}

fn common_divisor(numbers: impl Iterator<Item = u128>) -> u128 {
    numbers.fold(0, gcd).max(1)
}

fn narrow(number: u128) -> u64 {
    u64::try_from(number).unwrap_or(u64::MAX)
}

/// The electors with their stakes divided by the greatest common divisor of all.
pub(super) fn in_lowest_terms(electors: &[Elector]) -> Vec<Elector> {
    let divisor = narrow(common_divisor(electors.iter().map(|elector| elector.stake.get().into())));
    electors
        .iter()
        .map(|elector| Elector { stake: Weight::new(elector.stake.get() / divisor), ..elector.clone() })
        .collect()
}

/// A ballot that counts: who cast it, its stake, and its elected approvals.
type Ballot = (InstitutionCode, u128, BTreeSet<InstitutionCode>);

fn ballots(electors: &[Elector], elected: &BTreeSet<InstitutionCode>) -> Vec<Ballot> {
    let ballot = |elector: &Elector| -> Ballot {
        let approvals = elector.approvals.iter().copied().filter(|code| elected.contains(code));
        (elector.code, elector.stake.get().into(), approvals.collect())
    };
    electors.iter().map(ballot).filter(|(_, stake, approvals)| *stake > 0 && !approvals.is_empty()).collect()
}

/// Step 2.
fn cut_finely(sums: BTreeMap<InstitutionCode, u128>) -> Result<BTreeMap<InstitutionCode, u64>, ElectionError> {
    let divisor = common_divisor(sums.values().copied());
    let total = (sums.values().sum::<u128>() / divisor).max(1);
    let finer = [1, 10, 100].into_iter().find(|factor| total * factor >= TOTAL_MIN).unwrap_or(TOTAL_MIN);
    let scaled = |sum: u128| narrow((sum / divisor * finer).div_ceil(total.div_ceil(TOTAL_MAX)));
    cut_below_a_third(sums.into_iter().map(|(code, sum)| (code, scaled(sum))).collect())
}

/// The weights of validators that stay after a failed election: unchanged, unless one of them now reaches a third.
pub(super) fn cut_if_needed(
    weights: BTreeMap<InstitutionCode, u64>,
) -> Result<BTreeMap<InstitutionCode, u64>, ElectionError> {
    let wide: BTreeMap<_, _> = weights.iter().map(|(code, weight)| (*code, u128::from(*weight))).collect();
    let total: u128 = wide.values().sum();
    if wide.values().all(|weight| 3 * weight < total) { Ok(weights) } else { cut_finely(wide) }
}

/// The weights of four or more elected candidates, each of which has some stake behind it.
pub(super) fn weights(
    electors: &[Elector],
    elected: &BTreeSet<InstitutionCode>,
) -> Result<BTreeMap<InstitutionCode, u64>, ElectionError> {
    let ballots = ballots(electors, elected);
    let unit = common_divisor(ballots.iter().map(|(_, stake, _)| *stake));
    let sizes = ballots.iter().map(|(_, _, approvals)| approvals.len() as u128);
    let parts = sizes
        .into_iter()
        .try_fold(1, |parts, size| Some(parts / gcd(parts, size) * size).filter(|parts| *parts <= PARTS_MAX));
    let mut sums: BTreeMap<InstitutionCode, u128> = BTreeMap::new();
    for (_, stake, approvals) in &ballots {
        let share = stake / unit * parts.unwrap_or(PARTS_MAX) / approvals.len() as u128;
        approvals.iter().for_each(|code| *sums.entry(*code).or_default() += share);
    }
    let mut weights = cut_finely(sums)?;

    let divisor = common_divisor(weights.values().map(|weight| u128::from(*weight)));
    let total = (weights.values().map(|weight| u128::from(*weight)).sum::<u128>() / divisor).max(1);
    let stake: u128 = ballots.iter().map(|(_, stake, _)| stake).sum();
    let factor = if stake.is_multiple_of(total) && stake <= u64::MAX.into() { (stake / total).max(1) } else { 1 };
    weights.values_mut().for_each(|weight| *weight = narrow(u128::from(*weight) / divisor * factor));
    Ok(weights)
}

/// Who gave how much to whom: in whole stake, or else in hundredths of it, rounded down; and which of the two.
pub(super) fn stake_behind(set: &ValidatorSet, electors: &[Elector]) -> (StakeBehind, u64) {
    let elected = set.validators().iter().map(|validator| validator.institution).collect();
    let ballots = ballots(electors, &elected);
    let is_whole = ballots.iter().all(|(_, stake, approvals)| stake.is_multiple_of(approvals.len() as u128));
    let parts = if is_whole || ballots.iter().any(|(_, stake, _)| *stake > TOTAL_MAX / 100) { 1 } else { 100 };
    let mut shares: BTreeMap<InstitutionCode, BTreeMap<InstitutionCode, u64>> = BTreeMap::new();
    for (giver, stake, approvals) in &ballots {
        for receiver in approvals {
            shares.entry(*receiver).or_default().insert(*giver, narrow(stake * parts / approvals.len() as u128));
        }
    }
    let weights = weights(electors, &elected).unwrap_or_default();
    let is_exact =
        set.validators().iter().all(|validator| weights.get(&validator.institution) == Some(&validator.weight.get()));
    (StakeBehind { shares, is_exact }, narrow(parts))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::election::elect;
    use proptest::prelude::*;
    use syndic_types::genesis::{Candidate, ChainId, ElectionMethod, Parameters};
    use syndic_types::hash::Digest;
    use syndic_types::numbers::Epoch;
    use syndic_types::reveal::RevealAnchor;
    use syndic_types::signature::SecretKey;

    const METHODS: [ElectionMethod; 2] = [ElectionMethod::Top, ElectionMethod::Proportional];

    /// The weight of each institution, 0 if it is not elected. Institution `n` has the `order[n]`th code.
    fn outcome(
        protocol: u32,
        election: ElectionMethod,
        seats: u16,
        ballots: &[(u64, Vec<usize>)],
        order: &[usize],
    ) -> Option<Vec<u64>> {
        let code = |number: usize| format!("A{}", char::from(b'A' + order[number] as u8)).parse().unwrap();
        let elector = |(number, (stake, approvals)): (usize, &(u64, Vec<usize>))| Elector {
            code: code(number),
            stake: Weight::new(*stake),
            approvals: approvals.iter().map(|approved| code(*approved)).collect(),
            node_key: None,
            candidate: Some(Candidate {
                vote_key: SecretKey::from_seed(&[number as u8; 32]).public(),
                reveal: RevealAnchor { anchor: Digest::ZERO, links: 1, epoch: Epoch::ZERO },
            }),
            is_ready: true,
            is_barred: false,
            protocol,
            unjailed: None,
        };
        let electors: Vec<Elector> = ballots.iter().enumerate().map(elector).collect();
        let parameters = Parameters { protocol, election, validators_max: seats, ..Parameters::DEFAULT };
        let set = elect(ChainId(Digest::ZERO), Epoch::ZERO, &parameters, &electors).ok()?;
        Some(
            (0..ballots.len())
                .map(|number| set.index_of(code(number)).map_or(0, |index| set.weight(index).get()))
                .collect(),
        )
    }

    fn proportions(weights: Option<Vec<u64>>) -> Option<Vec<u128>> {
        let divisor = common_divisor(weights.as_ref()?.iter().map(|weight| u128::from(*weight)));
        Some(weights?.into_iter().map(|weight| u128::from(weight) / divisor).collect())
    }

    const IN_ORDER: [usize; 7] = [0, 1, 2, 3, 4, 5, 6];

    #[test]
    fn four_institutions_of_stake_one_elect_the_four_that_they_approve() {
        let mut ballots = vec![(1, vec![0, 1, 2, 3]); 4];
        ballots.push((1, vec![4]));
        for method in METHODS {
            assert_eq!(outcome(2, method, 4, &ballots, &IN_ORDER), None, "protocol 2 keeps its rule");
            assert_eq!(outcome(3, method, 4, &ballots, &IN_ORDER), Some(vec![1, 1, 1, 1, 0]));
        }
    }

    #[test]
    fn stakes_that_divide_evenly_below_the_cap_give_the_weights_of_protocol_2() {
        for stakes in [[1, 1, 1, 1], [100, 100, 100, 100], [30, 25, 25, 20]] {
            let ballots: Vec<_> = stakes.into_iter().zip(0..).map(|(stake, own)| (stake, vec![own])).collect();
            for protocol in [2, 3] {
                assert_eq!(outcome(protocol, ElectionMethod::Top, 4, &ballots, &IN_ORDER), Some(stakes.to_vec()));
            }
        }
    }

    #[test]
    fn the_cut_after_a_failed_election_does_not_depend_on_the_scale_either() {
        let cut = |weights: [u64; 4]| {
            let codes = ["AB", "CD", "EF", "GH"].map(|code| code.parse().unwrap());
            cut_if_needed(codes.into_iter().zip(weights).collect()).unwrap().into_values().collect::<Vec<_>>()
        };
        assert_eq!([cut([3, 3, 1, 1]), cut([300, 300, 100, 100])], [[1999, 1999, 1000, 1000]; 2]);
        assert_eq!(cut([3, 3, 2, 2]), [3, 3, 2, 2]);
    }

    #[test]
    fn the_largest_and_smallest_stakes_together_give_everybody_a_weight() {
        let ballots = [
            (u64::MAX, vec![0, 1, 2]),
            (u64::MAX - 1, vec![0, 3]),
            (u64::MAX, vec![1]),
            (1, vec![2, 3, 4]),
            (0, vec![4]),
        ];
        assert!(outcome(3, ElectionMethod::Top, 5, &ballots, &IN_ORDER).unwrap().iter().all(|weight| *weight > 0));
    }

    fn any_ballots() -> impl Strategy<Value = Vec<(u64, Vec<usize>)>> {
        prop::collection::vec((0u64..12, prop::sample::subsequence(IN_ORDER.to_vec(), 0..=7)), 7)
    }

    proptest! {
        #[test]
        fn the_outcome_does_not_depend_on_the_scale_of_the_stakes(ballots in any_ballots(), seats in 4u16..8, scale in 2u64..1 << 56) {
            let scaled: Vec<_> = ballots.iter().map(|(stake, approvals)| (stake * scale, approvals.clone())).collect();
            for method in METHODS {
                let [small, large] = [&ballots, &scaled].map(|ballots| proportions(outcome(3, method, seats, ballots, &IN_ORDER)));
                prop_assert_eq!(small, large);
            }
        }

        #[test]
        fn codes_decide_nothing_but_ties_for_a_seat(ballots in any_ballots(), seats in 4u16..8, order in Just(IN_ORDER.to_vec()).prop_shuffle()) {
            let support = |number: usize| ballots.iter().filter(|(_, approved)| approved.contains(&number)).map(|(stake, _)| stake).sum();
            let mut ranked: Vec<u64> = (0..7).map(support).filter(|support| *support > 0).collect();
            ranked.sort_unstable_by(|one, other| other.cmp(one));
            let is_tied = ranked.get(usize::from(seats)).is_some_and(|next| *next == ranked[usize::from(seats) - 1]);
            for method in METHODS {
                let [one, other] = [&IN_ORDER[..], &order].map(|order| outcome(3, method, seats, &ballots, order));
                prop_assert_eq!(one.is_some(), ranked.len() >= 4, "an election fails only for lack of candidates");
                let elected = |weights: &Option<Vec<u64>>| weights.iter().flatten().map(|weight| *weight > 0).collect::<Vec<_>>();
                if elected(&one) == elected(&other) || method == ElectionMethod::Top && !is_tied {
                    prop_assert_eq!(one, other);
                }
            }
        }
    }
}

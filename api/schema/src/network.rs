//! A node's links to the other members, and how many more failures the network can take.

use crate::number::Whole;
use syndic_api_schema_derive::json;
use syndic_types::numbers::Weight;

/// The route of [`NetworkReport`].
pub const NETWORK: &str = "/v1/network";

/// The network, as one node sees it.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct NetworkReport {
    /// The members that run a node, sorted by institution code.
    pub members: Vec<MemberLink>,
    /// The weight of the validators that vote and that this node can reach.
    pub weight_reachable: Whole,
    /// The weight of all validators.
    pub weight_total: Whole,
    /// Whether the reachable weight is a quorum: more than two thirds of the total.
    pub is_quorum: bool,
    /// How many more validators can fail, whichever they are, before the chain halts.
    pub failures_tolerated: u32,
    /// Whether one process signs for all validators, as `syndic-node dev` does.
    pub is_simulated: bool,
}

/// The link to a member's node.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct MemberLink {
    /// The institution code.
    pub institution: String,
    /// Its voting weight; absent unless it is a validator.
    pub weight: Option<Whole>,
    /// Whether it is this node's own institution.
    pub is_own: bool,
    /// Whether this node reaches it, directly or through others.
    pub is_reachable: bool,
    /// Whether there is no direct link, and other validators relay its votes.
    pub is_relayed: bool,
    /// Whether its weight counts in `weight_reachable`.
    pub is_voting: bool,
    /// The shortest round trip of the last few probes; absent without a direct link.
    pub round_trip_microseconds: Option<Whole>,
}

impl NetworkReport {
    /// The report on some links. The heaviest validators are assumed to fail first.
    pub fn of(members: Vec<MemberLink>) -> Self {
        let weights = |counts: fn(&MemberLink) -> bool| {
            Vec::from_iter(members.iter().filter(|member| counts(member)).filter_map(|member| Some(member.weight?.0)))
        };
        let sum = |weights: &[u64]| weights.iter().fold(0u64, |sum, weight| sum.saturating_add(*weight));
        let (mut voting, total) = (weights(|member| member.is_voting), sum(&weights(|_| true)));
        let is_quorum = |weights: &[u64]| Weight::new(sum(weights)).is_quorum_of(Weight::new(total));
        let mut report = Self {
            weight_reachable: Whole(sum(&voting)),
            weight_total: Whole(total),
            is_quorum: is_quorum(&voting),
            ..Self::default()
        };
        voting.sort_unstable();
        while voting.pop().is_some() && is_quorum(&voting) {
            report.failures_tolerated += 1;
        }
        Self { members, ..report }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_failures_that_can_be_taken_are_those_of_the_heaviest_validators() {
        let check = |voting: &[u64], away: &[u64]| {
            let link =
                |weight: &u64, is_voting| MemberLink { weight: Some(Whole(*weight)), is_voting, ..Default::default() };
            let links =
                voting.iter().map(|weight| link(weight, true)).chain(away.iter().map(|weight| link(weight, false)));
            let report = NetworkReport::of(links.collect());
            (report.is_quorum, report.failures_tolerated)
        };
        assert_eq!(check(&[1; 4], &[]), (true, 1));
        assert_eq!(check(&[1; 3], &[1]), (true, 0));
        assert_eq!(check(&[1; 2], &[1; 2]), (false, 0));
        assert_eq!(check(&[1; 6], &[]), (true, 1));
        assert_eq!(check(&[1; 7], &[]), (true, 2));
        assert_eq!(check(&[1, 3, 1, 1, 1, 1, 1, 1], &[]), (true, 1));
    }
}

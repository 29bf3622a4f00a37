//! Who can decide proposals: each member's share of the stake, and whether one can pass or block them alone.

use crate::findings;
use std::collections::{BTreeMap, BTreeSet};
use syndic_api_schema::review::Finding;
use syndic_types::governance::stake_needed;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Weight;

/// The stakes with which members vote on proposals.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Stakes {
    /// Without the members that have none.
    members: BTreeMap<InstitutionCode, u128>,
    approval_share: u16,
}

/// The stakes before and after a proposal takes effect.
#[derive(Debug, Clone)]
pub struct StakeChange {
    pub before: Stakes,
    pub after: Stakes,
}

impl Stakes {
    /// `members` are the active ones.
    pub fn new(members: impl IntoIterator<Item = (InstitutionCode, Weight)>, approval_share: u16) -> Self {
        let members = members.into_iter().map(|(code, stake)| (code, u128::from(stake.get())));
        Self { members: members.filter(|(_, stake)| *stake > 0).collect(), approval_share }
    }

    fn total(&self) -> u128 {
        self.members.values().sum()
    }

    fn needed(&self) -> u128 {
        stake_needed(self.total(), self.approval_share)
    }

    /// A member's share, rounded down to a tenth of a percent.
    fn share(&self, code: InstitutionCode) -> String {
        let tenths = self.members.get(&code).and_then(|stake| (stake * 1000).checked_div(self.total())).unwrap_or(0);
        format!("{}.{}%", tenths / 10, tenths % 10)
    }

    /// The members without whose vote no proposal passes.
    pub fn blockers(&self) -> Vec<InstitutionCode> {
        let (total, needed) = (self.total(), self.needed());
        self.members.iter().filter(|(_, stake)| total - **stake < needed).map(|(code, _)| *code).collect()
    }

    /// A warning for each member that can pass or block proposals alone.
    pub fn warnings(&self) -> Vec<Finding> {
        let warning = |code| match self.members.get(&code).is_some_and(|stake| *stake >= self.needed()) {
            true => findings::passes_proposals_alone(code, &self.share(code)).0,
            false => findings::blocks_proposals_alone(code, &self.share(code)).0,
        };
        self.blockers().into_iter().map(warning).collect()
    }
}

impl StakeChange {
    /// Every share before and after, and the warnings about the result. None if the proposal moves nothing.
    pub fn findings(&self) -> Vec<Finding> {
        let Self { before, after } = self;
        if before == after {
            return Vec::new();
        }
        let codes: BTreeSet<InstitutionCode> = before.members.keys().chain(after.members.keys()).copied().collect();
        let shares = codes.into_iter().map(|code| format!("{code} {} → {}", before.share(code), after.share(code)));
        let shares = findings::stake_shares(&shares.collect::<Vec<_>>().join(", "));
        [shares.0].into_iter().chain(after.warnings()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stakes(each: &[u64], approval_share: u16) -> Stakes {
        let codes = ["AA", "BB", "CC", "DD", "EE"].map(|code| code.parse().unwrap());
        Stakes::new(codes.into_iter().zip(each.iter().copied().map(Weight::new)), approval_share)
    }

    #[test]
    fn a_member_is_named_from_the_stake_at_which_it_decides_alone() {
        let cases: [(&[u64], u16, &str); 9] = [
            (&[1, 1, 1, 1], 6_666, ""),
            (&[1, 1, 1], 6_666, ""),
            (&[1, 1, 1], 6_667, "AA blocks, BB blocks, CC blocks"),
            (&[2, 1, 1, 1], 6_666, "AA blocks"),
            (&[5, 1, 1, 1], 6_666, "AA blocks"),
            (&[6, 1, 1, 1], 6_666, "AA passes"),
            (&[1, 1, 1, 1, 100], 6_666, "EE passes"),
            (&[u64::MAX, u64::MAX], 5_000, "AA blocks, BB blocks"),
            (&[0, 0], 6_666, ""),
        ];
        for (each, approval_share, expected) in cases {
            let named = |found: &Finding| format!("{} {}", found.values["bank"], found.code.split('_').next().unwrap());
            let found: Vec<String> = stakes(each, approval_share).warnings().iter().map(named).collect();
            assert_eq!(found.join(", "), expected, "{each:?}");
        }
    }

    #[test]
    fn shares_are_listed_only_if_something_moves() {
        let change = |after: &[u64]| StakeChange { before: stakes(&[1, 1], 6_666), after: stakes(after, 6_666) };
        assert!(change(&[1, 1, 0]).findings().is_empty());
        let found = change(&[1, 0, 2]).findings();
        assert_eq!(found[0].values["shares"], "AA 50.0% → 33.3%, BB 50.0% → 0.0%, CC 0.0% → 66.6%");
    }
}

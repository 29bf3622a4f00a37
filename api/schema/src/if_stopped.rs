//! What is left of a quorum if a node stops: said before somebody stops it, by what the node itself hears. Internal to
//! Syndic's crates.
//!
//! - a validator counts as there if it has voted in the last views, and its node is connected and says that it votes, or only
//!   lacks a link to this one;
//! - those that are left must all be connected with each other, because nodes of release 0.4.0 and earlier relay no votes;
//! - the validators that would be elected now need a quorum too, because a stopped node that has declared itself ready is elected.

use crate::election::TrialElection;
use crate::node::{Membership, NodeInfo, NodeRole};
use crate::number::Whole;
use crate::status::{Peer, Status, ViewOutcome, ViewReport, VotingState};
use crate::validator::{Validator, ValidatorList};
use serde::{Deserialize, Serialize};
use syndic_types::numbers::Weight;

/// In fewer views a vote may just be late.
const SILENT_VIEWS_MIN: usize = 4;

/// What the others have without a node.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IfStopped {
    institution: String,
    /// What the votes of the others weigh that are there.
    weight_left: Whole,
    weight_total: Whole,
    /// Whether the chain goes on with them.
    pub is_quorum: bool,
    /// The other validators that are away already.
    away: Vec<String>,
    /// Those that are there, but not counted because they lack a link to another.
    unlinked: Vec<String>,
    /// Present if only the validators of the next epoch would lack a quorum.
    #[serde(skip_serializing_if = "Option::is_none")]
    next_epoch: Option<NextEpoch>,
    /// Whether the node is a validator in this epoch.
    is_validator: bool,
}

/// What to say of a machine that the quorum cannot need, whomever it hears: JSON, and the same for people.
pub fn by_role(institution: &str, node: &NodeInfo) -> Option<(serde_json::Value, String)> {
    let reason = match (node.role, node.membership) {
        (NodeRole::Replica | NodeRole::Standby, _) => format!("this node is a {}", node.role.name()),
        (NodeRole::Observer, Membership::Removed | Membership::Suspended) => {
            format!("{institution} has no seat any more")
        }
        _ => return None,
    };
    let json = serde_json::json!({"institution": institution, "role": node.role, "affects_quorum": false});
    Some((json, format!("{reason}: stopping it does not affect the quorum")))
}

#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
struct NextEpoch {
    epoch: Whole,
    weight_left: Whole,
    weight_total: Whole,
    away: Vec<String>,
}

impl NextEpoch {
    /// None if the others would have a quorum. `lacking` are the present validators that do not count.
    fn without_quorum(election: &TrialElection, own: &str, lacking: &[&str]) -> Option<Self> {
        let others = election.validators.iter().filter(|each| each.institution != own);
        let (there, away): (Vec<_>, Vec<_>) =
            others.partition(|each| each.is_heard && !lacking.contains(&each.institution.as_str()));
        let left = there.iter().fold(0u64, |sum, each| sum.saturating_add(each.weight.0));
        (!Weight::new(left).is_quorum_of(Weight::new(election.weight_total.0))).then(|| Self {
            epoch: election.epoch,
            weight_left: Whole(left),
            weight_total: election.weight_total,
            away: away.iter().map(|each| each.institution.clone()).collect(),
        })
    }
}

impl IfStopped {
    /// By a node's status, the validators of its epoch, and its trial election if it holds one.
    pub fn of(status: &Status, list: &ValidatorList, election: Option<&TrialElection>) -> Self {
        let others = list.validators.iter().filter(|validator| validator.institution != status.institution);
        let (mut there, away): (Vec<&Validator>, Vec<&Validator>) =
            others.partition(|validator| is_there(status, &validator.institution));
        let mut unlinked = Vec::new();
        while let Some(place) = worst_linked(status, &there) {
            unlinked.push(there.remove(place).institution.clone());
        }
        let left = there.iter().fold(0u64, |sum, validator| sum.saturating_add(validator.weight.0));
        let has_quorum = Weight::new(left).is_quorum_of(Weight::new(list.weight_total.0));
        let lacking: Vec<&str> =
            away.iter().map(|each| &each.institution).chain(&unlinked).map(String::as_str).collect();
        let next_epoch = election
            .filter(|election| has_quorum && !election.sitting_go_on)
            .and_then(|election| NextEpoch::without_quorum(election, &status.institution, &lacking));
        Self {
            institution: status.institution.clone(),
            weight_left: Whole(left),
            weight_total: list.weight_total,
            is_quorum: has_quorum && next_epoch.is_none(),
            away: away.iter().map(|validator| validator.institution.clone()).collect(),
            unlinked,
            next_epoch,
            is_validator: status.voting.state != VotingState::Observer,
        }
    }

    /// The same for people.
    pub fn text(&self) -> String {
        let Self { institution, weight_left, weight_total, is_quorum, away, unlinked, next_epoch, is_validator } = self;
        if let Some(NextEpoch { epoch, weight_left, weight_total, away }) = next_epoch {
            let away =
                if away.is_empty() { String::new() } else { format!("; already unavailable: {}", away.join(", ")) };
            return format!(
                "without {institution}, the other validators elected for epoch {epoch} would have a weight of {weight_left} of \
                 {weight_total}, NO quorum: the chain halts when this epoch ends{away}\n\
                 `syndic candidates` shows the next election"
            );
        }
        let end = match (is_quorum, unlinked.is_empty()) {
            (true, _) => "a quorum: the chain continues",
            (false, true) => "NO quorum: the chain halts",
            (false, false) => "NO quorum: the chain halts unless their votes are relayed",
        };
        let away = if away.is_empty() { String::new() } else { format!("; already unavailable: {}", away.join(", ")) };
        let away = match unlinked.is_empty() {
            true => away,
            false => format!("{away}; not connected to all other validators: {}", unlinked.join(", ")),
        };
        let left = format!(
            "without {institution}, the other validators have a weight of {weight_left} of {weight_total}, \
             {end}{away}"
        );
        if !is_validator {
            return format!("{left}\nthis node does not vote in the present epoch");
        }
        format!("{left}\nwhen the node is started again, it catches up and resumes voting automatically")
    }
}

/// The place of the validator that lacks links to the most weight of the others; none if all are linked.
fn worst_linked(status: &Status, there: &[&Validator]) -> Option<usize> {
    let lacks = |one: &Validator, other: &Validator| {
        let peer = status.peers.iter().find(|peer| peer.institution == one.institution);
        peer.and_then(|peer| peer.linked_to.as_ref()).is_some_and(|links| !links.contains(&other.institution))
    };
    let unreached = |one: &Validator| {
        let cut = there
            .iter()
            .filter(|other| one.institution != other.institution && (lacks(one, other) || lacks(other, one)));
        cut.map(|other| u128::from(other.weight.0)).sum::<u128>()
    };
    let lacking =
        there.iter().enumerate().map(|(place, one)| (unreached(one), place)).filter(|(weight, _)| *weight > 0);
    lacking.max().map(|(_, place)| place)
}

fn is_there(status: &Status, code: &str) -> bool {
    let is_connected =
        status.peers.iter().any(|peer| peer.institution == code && peer.is_connected && peer.is_voting != Some(false));
    // Only a validator sees the others' votes.
    let sees_votes = status.voting.state == VotingState::Voting;
    let ended: Vec<_> = status.views.iter().filter(|view| view.outcome != ViewOutcome::Open).collect();
    let is_missing = |view: &&ViewReport| view.missing.iter().any(|missing| missing == code);
    let is_silent = sees_votes && ended.len() >= SILENT_VIEWS_MIN && ended.iter().all(is_missing);
    let is_linked_to = |peer: &Peer| peer.linked_to.iter().flatten().any(|linked| linked == code);
    let is_relayed = sees_votes
        && ended.len() >= SILENT_VIEWS_MIN
        && status.peers.iter().any(|peer| peer.institution == code && !peer.is_connected)
        && status.peers.iter().any(is_linked_to);
    (is_connected || is_relayed) && !is_silent
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::status::{ProtocolReport, Voting};

    fn peer(code: &str, is_connected: bool) -> Peer {
        Peer {
            institution: code.to_owned(),
            is_connected,
            is_validator: true,
            is_voting: None,
            linked_to: None,
            address: None,
            height: None,
            clock_offset_milliseconds: None,
            last_heard: None,
        }
    }

    fn validator(code: &str) -> Validator {
        Validator {
            index: 0,
            institution: code.to_owned(),
            vote_key: String::new(),
            weight: Whole(1),
            stake_behind: Vec::new(),
            views_led: None,
            views_missed: None,
            recent_missed: None,
        }
    }

    /// What AB says if some of CD, EF and GH are connected, and some did not vote in any of the last views.
    fn check(connected: &[&str], silent: &[&str], expected: &str) {
        let view = |view: u64| ViewReport {
            view: Whole(view),
            leader: "AB".to_owned(),
            outcome: ViewOutcome::Finalized,
            missing: silent.iter().map(|code| (*code).to_owned()).collect(),
        };
        let status = Status {
            public_url: None,
            credential: None,
            chain: String::new(),
            name: String::new(),
            institution: "AB".to_owned(),
            version: String::new(),
            height: Whole(9),
            block: String::new(),
            state_root: String::new(),
            block_time: Whole(0),
            block_epoch: Whole(0),
            final_height: Whole(9),
            attested_height: Whole(9),
            epoch: Whole(0),
            protocol: ProtocolReport {
                in_force: 1,
                known: 1,
                wanted: None,
                wanted_from: None,
                wanted_time: None,
                lacking: Vec::new(),
            },
            view: Whole(10),
            node_time: Whole(0),
            is_synced: true,
            lacks: None,
            problem: None,
            warnings: Vec::new(),
            voting: Voting {
                state: VotingState::Voting,
                reason: String::new(),
                vote_key: None,
                last_vote_view: None,
                weight_heard: Whole(4),
                weight_total: Whole(4),
            },
            clock_offset_milliseconds: None,
            invalid_batches_of: Vec::new(),
            peers: ["CD", "EF", "GH"].map(|code| peer(code, connected.contains(&code))).to_vec(),
            views: [4, 3, 2, 1].map(view).to_vec(),
            queues: Vec::new(),
            disk: Vec::new(),
            disk_free_bytes: None,
            state_entries: Whole(0),
            state_entries_max: Whole(1),
        };
        let list = ValidatorList {
            epoch: Whole(0),
            digest: String::new(),
            weight_total: Whole(4),
            is_explained: true,
            next_leaders: Vec::new(),
            validators: ["AB", "CD", "EF", "GH"].map(validator).to_vec(),
        };
        let said = IfStopped::of(&status, &list, None).text();
        let (left, undo) = said.split_once('\n').unwrap();
        assert_eq!(left, format!("without AB, the other validators have a weight of {expected}"));
        assert!(undo.starts_with("when the node is started again"), "{undo}");
    }

    #[test]
    fn a_node_may_stop_if_the_others_are_there_and_vote() {
        check(&["CD", "EF", "GH"], &[], "3 of 4, a quorum: the chain continues");
        check(&["CD", "GH"], &[], "2 of 4, NO quorum: the chain halts; already unavailable: EF");
        check(&["CD", "EF", "GH"], &["GH"], "2 of 4, NO quorum: the chain halts; already unavailable: GH");
    }
}

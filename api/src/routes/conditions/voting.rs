//! The conditions `seat`, `membership` and `quorum`: whether the institution and the consortium have the votes that they need.

use crate::routes::network;
use std::collections::BTreeMap;
use syndic_api_schema::health::HealthCondition;
use syndic_api_schema::health::HealthVerdict::{self, Failed, Unknown, Warning};
use syndic_api_schema::node::{Membership, NodeInfo, NodeRole};
use syndic_api_schema::status::{Voting, VotingState};
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::health::presence::Neighbour;
use syndic_types::institution::InstitutionCode;

type Neighbours = BTreeMap<InstitutionCode, Neighbour>;

/// After so many missed leader slots in a row, the blocks show that a validator does not vote.
const MISSED_MAX: u32 = 3;
const ASK_THE_VALIDATOR: &str = "run `syndic-node doctor` on the validator, and start it if it is stopped";

pub(super) fn conditions(
    shared: &NodeContext,
    info: &NodeInfo,
    voting: &Voting,
    neighbours: &Neighbours,
) -> impl Iterator<Item = HealthCondition> {
    [seat(shared, info, voting, neighbours), Some(membership(info)), quorum(shared, info)].into_iter().flatten()
}

/// Whether one of the institution's machines votes for its seat. A replica can tell only once the seat has had a leader slot.
fn seat(shared: &NodeContext, info: &NodeInfo, voting: &Voting, neighbours: &Neighbours) -> Option<HealthCondition> {
    let (code, epoch) = (shared.institution, shared.epoch());
    let judged = |verdict, cause: String, step: &str| Some(HealthCondition::new("seat", verdict, cause, step));
    let ok = |cause: String| Some(HealthCondition::ok("seat", cause));
    let (has_seat, is_voting) = (epoch.set.index_of(code).is_some(), voting.state == VotingState::Voting);
    if (is_voting || !has_seat) && info.partner.is_none() && shared.board.machines().has_other_vote_key {
        let cause = format!(
            "this node does not have the vote key that {code} has registered, so {code} cannot be elected, and elections fail \
             if too few others can"
        );
        let step =
            format!("run `syndic institution stand {code} --file institution.json --key FILE` with this node's file");
        return judged(Warning, cause, &step);
    }
    if !has_seat {
        return ok(format!("{code} has no seat in epoch {}", epoch.terms.epoch()));
    }
    if is_voting {
        return ok(format!("this machine votes for {code}"));
    }
    let turns = shared.board.turns(epoch.terms.epoch());
    let missed = turns.as_ref().map_or(0, |turns| turns.missed_in_a_row(&code));
    let partner = neighbours.get(&code).and_then(Neighbour::is_voting);
    if partner == Some(true) {
        return ok(format!("the other machine votes for {code}"));
    }
    let silent = |why: &str| format!("{code} has a seat, but none of its machines votes: {why}");
    if info.role != NodeRole::Replica && (info.partner.is_none() || partner.is_some()) {
        let step = "see \"The node is not synced or not voting\" in docs/operate/troubleshooting.md";
        return judged(Failed, silent(&voting.reason), step);
    }
    if missed >= MISSED_MAX {
        return judged(Failed, silent(&format!("it has missed its last {missed} leader slots")), ASK_THE_VALIDATOR);
    }
    if info.role == NodeRole::Replica {
        let has_led = turns?.in_epoch().get(&code).is_some_and(|slots| slots.turns > 0);
        return ok(format!("the validator of {code} made a block in its last leader slot"))
            .filter(|_| has_led && missed == 0);
    }
    let mut reports = neighbours.values().filter_map(|peer| peer.presence.as_ref()).peekable();
    if reports.peek().is_some() && reports.all(|presence| !presence.links.contains(&code)) {
        return judged(Failed, silent("no member is connected to its validator"), ASK_THE_VALIDATOR);
    }
    let cause = format!("this machine does not vote, and does not hear whether the other machine of {code} does");
    judged(Unknown, cause, ASK_THE_VALIDATOR)
}

fn membership(info: &NodeInfo) -> HealthCondition {
    let verdict = match info.membership {
        Membership::Elected | Membership::Candidate | Membership::NotCandidate => HealthVerdict::Ok,
        Membership::NotAdmitted | Membership::Jailed | Membership::Banned => Warning,
        Membership::Suspended | Membership::Removed => Failed,
    };
    HealthCondition::new("membership", verdict, &info.explanation, "see docs/operate/membership.md")
}

fn quorum(shared: &NodeContext, info: &NodeInfo) -> Option<HealthCondition> {
    // The other members refuse a suspended or removed node, so it knows nothing of them.
    if info.role == NodeRole::Replica || shared.members.is_out(&shared.institution) {
        return None;
    }
    let report = network::report(shared);
    let away = report.members.iter().filter(|link| link.weight.is_some() && !link.is_voting);
    let away = Vec::from_iter(away.map(|link| link.institution.as_str())).join(", ");
    let step = "have those validators started or connected, and stop no other one until then";
    Some(match report.failures_tolerated {
        _ if report.is_simulated => HealthCondition::ok("quorum", "this process signs for all validators"),
        _ if !report.is_quorum => {
            HealthCondition::new("quorum", Failed, format!("this node reaches no quorum; not voting: {away}"), step)
        }
        0 if away.is_empty() => {
            let step = "ask the members for more validators, or for more even stakes";
            HealthCondition::new("quorum", Warning, "the chain can halt if one validator fails", step)
        }
        0 => {
            let cause = format!("the chain can halt if one more validator fails; not voting: {away}");
            HealthCondition::new("quorum", Warning, cause, step)
        }
        count => HealthCondition::ok(
            "quorum",
            format!("the chain survives the failure of any {count} of the voting validators"),
        ),
    })
}

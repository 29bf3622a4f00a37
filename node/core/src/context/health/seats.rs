//! What nodes tell each other about leader slots from protocol 6 on, and what follows from it. Internal to Syndic's crates.
//!
//! Each conclusion needs the reports of a quorum, so a minority cannot bring it about.

use super::presence::{self, Neighbour, SeatReport};
use crate::context::NodeContext;
use std::collections::BTreeMap;
use syndic_consensus::agreement::VotingState;
use syndic_types::codec::List;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::validator_set::ValidatorIndex;

/// Round trips are reported in steps of so many milliseconds, because each change of a presence is sent to all peers.
const ROUND_TRIP_STEP: u64 = 10;

fn is_active(shared: &NodeContext) -> bool {
    ProtocolConfig::for_version(shared.epoch().terms.parameters.protocol).validators_can_decline_to_lead
}

/// This node's report; `None` before protocol 6, where a peer might not understand it.
pub(super) fn own_report(shared: &NodeContext, peers: &BTreeMap<InstitutionCode, Neighbour>) -> Option<SeatReport> {
    let epoch = shared.epoch();
    let round_trip = shared.board.topology().distance().round_trip().unwrap_or(u64::MAX);
    let without_slots = epoch.set.validators().iter().filter(|seat| seat.reveal.declines_to_lead());
    let silent = without_slots.map(|seat| seat.institution).filter(|code| {
        *code != shared.institution && peers.get(code).is_none_or(|peer| peer.is_voting() == Some(false))
    });
    let silent = List::try_from(Vec::from_iter(silent)).unwrap_or_default();
    is_active(shared).then_some((round_trip / ROUND_TRIP_STEP * ROUND_TRIP_STEP, silent))
}

/// The reports of the other institutions' validators that this node hears.
fn reports(shared: &NodeContext, now: Timestamp) -> Vec<(ValidatorIndex, SeatReport)> {
    let (epoch, neighbours) = (shared.epoch(), presence::neighbours(shared, now));
    let reports = shared.peers().into_values().filter_map(|peer| {
        let code = shared.institution_of(&peer.key).filter(|code| *code != shared.institution)?;
        neighbours.get(&code).filter(|neighbour| !neighbour.is_silent)?;
        Some((epoch.set.index_of(code)?, presence::seat_report_in(&shared.network.presence_of(&peer.key)?)?))
    });
    reports.collect()
}

/// Whether this node is so far from the others that it should decline its leader slots. Without the reports of a quorum, as
/// while a peer restarts, its seat stays as it is.
pub fn should_decline(shared: &NodeContext, now: Timestamp) -> bool {
    let (epoch, reports) = (shared.epoch(), reports(shared, now));
    let own_seat = epoch.set.index_of(shared.institution).and_then(|index| epoch.set.get(index));
    // A validator that cannot vote must keep its slots, because missing them is what gets it jailed.
    let voting = shared.board.agreement().map(|report| report.voting);
    if !is_active(shared) || !matches!(voting, Some(VotingState::Voting | VotingState::Observer)) {
        return false;
    }
    if !epoch.set.is_quorum(reports.iter().map(|(validator, _)| *validator)) {
        return own_seat.is_some_and(|seat| seat.reveal.declines_to_lead());
    }
    let reported = reports.into_iter().map(|(validator, (round_trip, _))| (validator, round_trip));
    shared.board.topology().distance().is_outlying(&epoch.set, reported)
}

/// Whether this node's institution has a seat without leader slots, and a quorum says that it does not vote.
pub fn is_own_seat_silent(shared: &NodeContext, now: Timestamp) -> bool {
    let witnesses = reports(shared, now).into_iter().filter(|(_, (_, silent))| silent.contains(&shared.institution));
    shared.epoch().set.is_quorum(witnesses.map(|(validator, _)| validator))
}

//! What nodes tell each other about leader slots from protocol 6 on, and what follows from it. Internal to Syndic's crates.
//!
//! Each conclusion needs the reports of a quorum, so a minority cannot bring it about.

use super::presence::{self, Neighbour, SeatReport};
use crate::context::NodeContext;
use std::collections::BTreeMap;
use std::time::Duration;
use syndic_consensus::agreement::VotingState;
use syndic_types::codec::List;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Epoch, Timestamp};
use syndic_types::protocol::ProtocolConfig;
use syndic_types::validator_set::ValidatorIndex;

/// Round trips are reported in steps of so many milliseconds, because each change of a presence is sent to all peers.
const ROUND_TRIP_STEP: u64 = 10;
/// The shortest measurement that changes a seat, unless epochs are very short.
const MEASURED_MIN: Duration = Duration::from_secs(10);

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

/// Whether this node is now so far from the others that it should not lead. `None` without the reports of a quorum, as while a
/// peer restarts.
fn is_outlying(shared: &NodeContext, now: Timestamp) -> Option<bool> {
    // A validator that cannot vote must keep its slots, because missing them is what gets it jailed.
    let voting = shared.board.agreement().map(|report| report.voting);
    if !matches!(voting, Some(VotingState::Voting | VotingState::Observer)) {
        return Some(false);
    }
    let (epoch, reports) = (shared.epoch(), reports(shared, now));
    let has_quorum = epoch.set.is_quorum(reports.iter().map(|(validator, _)| *validator));
    let reported = reports.into_iter().map(|(validator, (round_trip, _))| (validator, round_trip));
    has_quorum.then(|| shared.board.topology().distance().is_outlying(&epoch.set, reported))
}

/// For how long this node has been near the others, and far from them, in the present epoch.
#[derive(Debug, Default)]
pub struct DistanceRecord {
    epoch: Epoch,
    near: Duration,
    far: Duration,
}

impl DistanceRecord {
    /// Adds a sample, which stands for some time.
    pub fn sample(&mut self, shared: &NodeContext, now: Timestamp, time: Duration) {
        let epoch = shared.epoch().terms.epoch();
        if epoch != self.epoch {
            *self = Self { epoch, ..Self::default() };
        }
        match is_outlying(shared, now) {
            Some(true) => self.far += time,
            Some(false) => self.near += time,
            None => {}
        }
    }

    /// Whether the node should decline its leader slots: if it was far for most of the time. After too short a measurement, as after
    /// a restart, its seat stays as it is.
    pub fn should_decline(&self, shared: &NodeContext) -> bool {
        let epoch = shared.epoch();
        let own_seat = epoch.set.index_of(shared.institution).and_then(|index| epoch.set.get(index));
        let enough = MEASURED_MIN.min(Duration::from_millis(epoch.terms.parameters.epoch_length / 4));
        let has_declined = own_seat.is_some_and(|seat| seat.reveal.declines_to_lead());
        is_active(shared) && if self.near + self.far < enough { has_declined } else { self.far > self.near }
    }
}

/// Whether this node's institution has a seat without leader slots, and a quorum says that it does not vote.
pub fn is_own_seat_silent(shared: &NodeContext, now: Timestamp) -> bool {
    let witnesses = reports(shared, now).into_iter().filter(|(_, (_, silent))| silent.contains(&shared.institution));
    shared.epoch().set.is_quorum(witnesses.map(|(validator, _)| validator))
}

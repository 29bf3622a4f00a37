//! This node's links to the other members, and how many more failures the network can take.

use super::openapi::Problems;
use super::status::heard;
use crate::context::Api;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::network::{MemberLink, NETWORK, NetworkReport};
use syndic_api_schema::node::NodeRole;
use syndic_api_schema::number::Whole;
use syndic_consensus::agreement::VotingState;
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::health::presence;
use syndic_node_core::process::clock;
use syndic_node_core::process::status::Health;
use syndic_service::failure::Failure;
use syndic_types::state::InstitutionStatus;

/// Returns the links to the other members, and how many more validators can fail.
///
/// A replica is not connected to the other members, and answers with status 404.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = NETWORK,
    tag = "node",
    responses((status = 200, description = "The network, as this node sees it.", body = NetworkReport), Problems)
))]
pub(crate) async fn get_network(State(api): State<Arc<Api>>) -> Result<Json<NetworkReport>, Failure> {
    let shared = &*api.shared;
    if super::node::role(shared) == NodeRole::Replica {
        return Err(Failure::not_found(
            "this node is a replica and is not connected to the other members: ask the validator or its standby",
        ));
    }
    Ok(Json(report(shared)))
}

pub(super) fn report(shared: &NodeContext) -> NetworkReport {
    let (epoch, topology, is_simulated) = (shared.epoch(), shared.board.topology(), shared.board.is_simulating());
    let (connections, neighbours) = (shared.peers(), presence::neighbours(shared, clock::now()));
    let heard = heard(shared, &neighbours);
    // A validator that only waits for the others still counts.
    let has_stopped_voting = shared.board.fault().is_some()
        || Health::of(shared).is_far_behind
        || shared.board.agreement().is_some_and(|report| matches!(report.voting, VotingState::Stopped { .. }));
    let mut links = Vec::new();
    for (code, member) in shared.members.present().iter() {
        let seat = epoch.set.index_of(*code);
        let Some(key) = member.node_key.filter(|_| seat.is_some() || member.status == InstitutionStatus::Active) else {
            continue;
        };
        let mut link = MemberLink::default();
        link.institution = code.to_string();
        link.weight = seat.and_then(|seat| epoch.set.get(seat)).map(|validator| Whole(validator.weight.get()));
        link.is_own = *code == shared.institution;
        link.is_relayed = !topology.detours_to(*code).is_empty();
        let is_direct = neighbours.get(code).is_some_and(|neighbour| !neighbour.is_silent);
        link.is_reachable = link.is_own || link.is_relayed || is_direct || is_simulated;
        link.is_voting = seat.is_some_and(|seat| heard.contains(&seat)) && !(link.is_own && has_stopped_voting);
        let connection = connections.get(&key).filter(|_| is_direct && !link.is_own && !link.is_relayed);
        let round_trip = connection.and_then(|peer| shared.network.shortest_round_trip(&peer.key));
        link.round_trip_microseconds = round_trip.map(|time| Whole(time.as_micros() as u64));
        links.push(link);
    }
    let mut report = NetworkReport::of(links);
    report.is_simulated = is_simulated;
    report
}

//! The role of the node, and its links to the other machines of its institution.

use super::openapi::Problems;
use crate::context::Api;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::node::{LinkedMachine, NODE, NodeInfo, NodeRole};
use syndic_api_schema::number::Whole;
use syndic_consensus::agreement::VotingState;
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::health::membership;
use syndic_node_core::context::sync_status::Standing;
use syndic_node_core::process::clock;
use syndic_node_core::process::machines::MachineLink;
use syndic_service::access::caller::{Caller, Role};

/// Returns the role of the node and the standing of its institution.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = NODE,
    tag = "node",
    responses((status = 200, description = "The role and the standing.", body = NodeInfo), Problems)
))]
pub(crate) async fn get_node(State(api): State<Arc<Api>>, caller: Caller) -> Json<NodeInfo> {
    Json(describe(&api.shared, caller.role == Some(Role::Operator)))
}

pub(crate) fn describe(shared: &NodeContext, shows_addresses: bool) -> NodeInfo {
    let (machines, final_height) = (shared.board.machines(), Standing::of(shared, clock::now()).final_height);
    let linked = |link: &MachineLink| LinkedMachine {
        key: link.key.to_string(),
        is_connected: link.is_connected,
        address: link.address.clone().filter(|_| shows_addresses),
        blocks_behind: link.height.filter(|_| link.is_connected).map(|height| Whole(final_height.since(height))),
    };
    let (membership, explanation) = membership::of(shared);
    NodeInfo {
        role: role(shared),
        membership,
        explanation,
        upstreams: machines.upstreams.iter().map(linked).collect(),
        replicas: machines.replicas.iter().map(linked).collect(),
        partner: machines.partner.as_ref().map(linked),
    }
}

/// After a takeover, the old machine remains the validator until the epoch ends.
pub(super) fn role(shared: &NodeContext) -> NodeRole {
    let machines = shared.board.machines();
    if !machines.upstreams.is_empty() {
        NodeRole::Replica
    } else if shared.board.agreement().is_some_and(|report| report.voting != VotingState::Observer) {
        NodeRole::Validator
    } else if machines.is_standby {
        NodeRole::Standby
    } else {
        NodeRole::Observer
    }
}

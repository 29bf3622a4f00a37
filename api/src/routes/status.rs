//! The state of the node, from the board, the stores and the network.

use super::openapi::Problems;
use crate::context::Api;
use axum::Json;
use axum::extract::State;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use syndic_api_schema::node::{Membership, NodeRole};
use syndic_api_schema::number::Whole;
use syndic_api_schema::routes;
use syndic_api_schema::status::{
    CallerCredential, Peer, Queue, Status, ViewOutcome, ViewReport, Voting, VotingState as ShownVoting,
};
use syndic_consensus::agreement::{ViewEnd, VotingState};
use syndic_network::PeerState;
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::freshness::Stale;
use syndic_node_core::context::health::has_epoch_just_begun;
use syndic_node_core::context::health::membership::{self, WITHOUT_QUORUM};
use syndic_node_core::context::health::presence::{self, Neighbour};
use syndic_node_core::context::protocol;
use syndic_node_core::context::sync_status::Standing;
use syndic_node_core::mempool::invalid_batches;
use syndic_node_core::mempool::submit::QUEUE_MAX;
use syndic_node_core::process::clock;
use syndic_node_core::process::free_space;
use syndic_node_core::process::status::Health;
use syndic_node_core::process::status::offset_of;
use syndic_service::access::caller::Caller;
use syndic_service::state::parameters::parameters;
use syndic_storage::Head;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::View;
use syndic_types::signature::PublicKey;
use syndic_types::validator_set::ValidatorIndex;

/// Returns the status of the node.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::STATUS,
    tag = "node",
    responses((status = 200, description = "The node status.", body = Status), Problems)
))]
pub(crate) async fn get_status(State(api): State<Arc<Api>>, caller: Caller) -> Json<Status> {
    let disk = if caller.role.is_some() { api.disk().await } else { Vec::new() };
    let (shared, now) = (&*api.shared, clock::now());
    let standing = Standing::of(shared, now);
    let Standing { head, final_height, .. } = standing;
    let agreement = shared.board.agreement();
    let (connections, health, neighbours) = (shared.peers(), Health::of(shared), presence::neighbours(shared, now));
    let stale = Stale::of(shared);
    Json(caller.status(Status {
        chain: shared.chain.to_string(),
        name: shared.genesis.name.to_string(),
        institution: shared.institution.to_string(),
        version: env!("CARGO_PKG_VERSION").to_owned(),
        height: Whole(head.height.get()),
        block: head.block.to_string(),
        state_root: head.state_root.to_string(),
        block_time: Whole(head.timestamp.get()),
        block_epoch: Whole(head.epoch.get()),
        final_height: Whole(final_height.get()),
        attested_height: Whole(api.newest_attested()),
        epoch: Whole(shared.epoch().terms.epoch().get()),
        protocol: protocol::report(shared),
        view: Whole(agreement.as_ref().map_or(head.view, |report| report.view).get()),
        node_time: Whole(now.get()),
        is_synced: standing.is_synced() && stale.is_none(),
        lacks: shared.board.lack(),
        voting: voting(shared, &health, &neighbours),
        problem: health.problem.or_else(|| stale.map(|stale| stale.to_string())),
        warnings: health.warnings,
        clock_offset_milliseconds: shared.board.measured_clock_offset(now).map(milliseconds),
        invalid_batches_of: invalid_batches::authors(&shared.data),
        peers: peers(shared, &connections, &neighbours),
        views: views(shared, &head),
        queues: queues(shared),
        disk,
        disk_free_bytes: disk_free(shared),
        state_entries: Whole(shared.store.state_entries()),
        state_entries_max: Whole(parameters(shared).state_entries_max),
        credential:
            caller.role.map(|role| CallerCredential { role: role.to_string(), scope: caller.scope.to_string() }),
        public_url: api.access.config.public.as_ref().map(|public| public.url.clone()),
    }))
}

fn milliseconds(offset: i64) -> i32 {
    i32::try_from(offset).unwrap_or(if offset < 0 { i32::MIN } else { i32::MAX })
}

/// The seat for which this machine votes.
fn own_seat(shared: &NodeContext) -> Option<ValidatorIndex> {
    let is_observer = shared.board.agreement().is_some_and(|report| report.voting == VotingState::Observer);
    let is_replica = super::node::role(shared) == NodeRole::Replica;
    shared.epoch().set.index_of(shared.institution).filter(|_| !is_observer && !is_replica)
}

/// The validators whose votes reach this node, its own included.
pub(super) fn heard(shared: &NodeContext, neighbours: &BTreeMap<InstitutionCode, Neighbour>) -> Vec<ValidatorIndex> {
    let (epoch, me) = (shared.epoch(), own_seat(shared));
    let set = &epoch.set;
    if shared.board.is_simulating() {
        return set.indices().collect();
    }
    let voting = neighbours.iter().filter(|(_, peer)| peer.is_voting() != Some(false));
    let topology = shared.board.topology();
    let seats = set.validators().iter().map(|seat| seat.institution);
    let relayed = seats.filter(|code| !topology.detours_to(*code).is_empty());
    let codes = voting.map(|(code, _)| *code).chain(relayed.filter(|_| me.is_some()));
    codes.filter_map(|code| set.index_of(code)).chain(me).collect()
}

pub(super) fn voting(
    shared: &NodeContext,
    health: &Health,
    neighbours: &BTreeMap<InstitutionCode, Neighbour>,
) -> Voting {
    let (agreement, epoch) = (shared.board.agreement(), shared.epoch());
    let set = &epoch.set;
    let is_replica = super::node::role(shared) == NodeRole::Replica;
    let (me, heard) = (own_seat(shared), heard(shared, neighbours));
    let (state, reason) = match (shared.board.fault(), agreement.as_ref().map(|report| &report.voting)) {
        (Some(fault), _) => (ShownVoting::NotVoting, fault.report),
        _ if is_replica => (ShownVoting::Observer, "the node is a replica and never votes".to_owned()),
        (None, None) => (ShownVoting::NotVoting, "the node is starting".to_owned()),
        (None, Some(VotingState::Voting)) => match health.keeps_from_voting() {
            Some(reason) => (ShownVoting::NotVoting, reason),
            None => (ShownVoting::Voting, "the node votes in every view".to_owned()),
        },
        (None, Some(VotingState::Observer)) => {
            let lacks_quorum = health.problem.is_some() && !set.is_quorum(heard.iter().copied());
            (ShownVoting::Observer, observer_reason(shared, lacks_quorum))
        }
        (None, Some(VotingState::WaitingForStartRecords { .. }))
            if has_epoch_just_begun(shared) && health.keeps_from_voting().is_none() =>
        {
            (ShownVoting::Voting, "the node is entering a new epoch".to_owned())
        }
        (None, Some(VotingState::WaitingForStartRecords { recorded })) => {
            let names: Vec<String> = recorded.iter().map(|index| epoch.code_of(*index)).collect();
            let names = if names.is_empty() { "nobody".to_owned() } else { names.join(", ") };
            let reason = format!(
                "waiting until validators with more than two thirds of the voting weight have recorded its \
                 start (so far: {names})"
            );
            (ShownVoting::NotVoting, reason)
        }
        (None, Some(VotingState::Stopped { reason })) => (ShownVoting::NotVoting, reason.to_string()),
    };
    Voting {
        state,
        reason,
        vote_key: me.and_then(|index| set.get(index)).map(|validator| validator.vote_key.to_string()),
        last_vote_view: agreement.and_then(|report| report.last_vote).map(|view| Whole(view.get())),
        weight_heard: Whole(set.weight_of(heard).get()),
        weight_total: Whole(set.total().get()),
    }
}

/// Why a node that follows the chain has no seat, and what would give it one.
fn observer_reason(shared: &NodeContext, lacks_quorum: bool) -> String {
    let (standing, explanation) = membership::of(shared);
    let (code, epoch) = (shared.institution, shared.epoch());
    let is_registered = || {
        let candidate = shared.members.present().get(&code).and_then(|member| member.candidate);
        candidate.map(|candidate| candidate.vote_key) == shared.vote_key
    };
    let is_electable = matches!(standing, Membership::Elected | Membership::Candidate);
    let standby_note = shared.standby_note().filter(|_| is_electable);
    let reason = standby_note.unwrap_or_else(|| match (standing, shared.vote_key) {
        (Membership::Elected | Membership::Candidate, None) => {
            "the node is an observer and never votes: its configuration has `observe = true`".to_owned()
        }
        (Membership::Elected | Membership::Candidate, Some(_)) if !is_registered() => {
            "the node's vote key is not in this epoch's validator set: it votes once the key is registered (`syndic \
             institution stand`) and elected"
                .to_owned()
        }
        (Membership::Elected, Some(_)) => {
            "the node's vote key is not in this epoch's validator set: it is registered, and votes once it is elected"
                .to_owned()
        }
        _ if epoch.set.index_of(code).is_some() => explanation,
        _ => format!("{code} has no validator in epoch {}: {explanation}", epoch.set.epoch()),
    });
    // The others no longer connect to such a node, so it cannot tell whether they have a quorum.
    if lacks_quorum && !matches!(standing, Membership::Removed | Membership::Suspended) {
        format!("{reason}; but {WITHOUT_QUORUM}")
    } else {
        reason
    }
}

fn peers(
    shared: &NodeContext,
    connections: &BTreeMap<PublicKey, PeerState>,
    neighbours: &BTreeMap<InstitutionCode, Neighbour>,
) -> Vec<Peer> {
    let (reports, epoch, topology) = (shared.board.peers(), shared.epoch(), shared.board.topology());
    let members = shared.members.present();
    let is_simulated = shared.board.is_simulating();
    // A replica connects to no other member.
    let is_replica = super::node::role(shared) == NodeRole::Replica;
    let others = members.iter().filter(|(code, _)| !is_replica && **code != shared.institution);
    let peer = |(code, key): (InstitutionCode, PublicKey)| {
        let (connection, report) = (connections.get(&key), reports.get(&key));
        let neighbour = neighbours.get(&code);
        let links = neighbour.and_then(|peer| Some(&peer.presence.as_ref()?.links));
        // A link to the standby is no substitute for the one to a validator that is running.
        let is_standby = |peer: &PeerState| {
            shared.machine_of(&peer.key).is_some_and(|machine| !shared.members.standbys().is_signer(machine))
        };
        let is_relayed = !topology.detours_to(code).is_empty();
        Peer {
            institution: code.to_string(),
            is_connected: is_simulated
                || connection.is_some_and(|peer| peer.connected && !(is_relayed && is_standby(peer))),
            is_validator: epoch.set.index_of(code).is_some(),
            is_voting: neighbour.and_then(Neighbour::is_voting).or(is_simulated.then_some(true)),
            linked_to: links.map(|links| links.iter().map(ToString::to_string).collect()),
            address: connection.and_then(|peer| peer.address.clone()),
            height: report.map(|report| Whole(report.status.height.get())),
            clock_offset_milliseconds: report.map(|report| milliseconds(offset_of(report))),
            last_heard: report.map(|report| Whole(report.heard.get())),
        }
    };
    others.filter_map(|(code, other)| Some((*code, other.node_key?))).map(peer).collect()
}

/// The present view, and those before it, newest first.
fn views(shared: &NodeContext, head: &Head) -> Vec<ViewReport> {
    let Some(report) = shared.board.agreement() else { return Vec::new() };
    let Ok(epoch) = shared.epochs.of(&shared.store, report.epoch) else { return Vec::new() };
    // The last block may still be that of the epoch before.
    let executed = if head.epoch == report.epoch { head.view } else { View::ZERO };
    let mut recent = report.recent;
    recent.sort_unstable_by_key(|ended| std::cmp::Reverse(ended.view));
    let ended = recent.iter().map(|view| ViewReport {
        view: Whole(view.view.get()),
        leader: epoch.code_of(view.leader),
        outcome: match view.end {
            ViewEnd::Nullified => ViewOutcome::Nullified,
            ViewEnd::Notarized if view.view <= executed => ViewOutcome::Finalized,
            ViewEnd::Notarized => ViewOutcome::Notarized,
        },
        missing: view.missing.iter().map(|index| epoch.code_of(*index)).collect(),
    });
    let open = ViewReport {
        view: Whole(report.view.get()),
        leader: epoch.code_of(report.leader),
        outcome: ViewOutcome::Open,
        missing: Vec::new(),
    };
    std::iter::once(open).chain(ended).collect()
}

fn queues(shared: &NodeContext) -> Vec<Queue> {
    let board = &shared.board;
    let queue = |name: &str, length: u64, limit: u64| Queue {
        name: name.to_owned(),
        length: Whole(length),
        limit: Whole(limit),
    };
    let (judged, judged_max) = shared.submitter.judged_again();
    vec![
        queue("refusals judged again", judged as u64, judged_max as u64),
        queue("transactions to seal", board.waiting_to_seal.load(Ordering::Relaxed), QUEUE_MAX as u64),
        queue(
            "blocks to execute",
            board.waiting_to_execute.load(Ordering::Relaxed),
            shared.epoch().terms.parameters.execution_lag_max,
        ),
        queue("transactions waited for", shared.waiters.len() as u64, shared.waiters.limit() as u64),
    ]
}

/// Bytes that a process without privileges may still write beside the data; none if the system does not say.
fn disk_free(shared: &NodeContext) -> Option<Whole> {
    free_space::free_bytes(&shared.data).ok().map(Whole)
}

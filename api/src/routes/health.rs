//! Health for supervisors and load balancers, and metrics.

#[cfg(feature = "openapi")]
use super::description::Text;
use super::openapi::Problems;
use crate::context::Api;
use crate::routes::metrics::{self, Facts};
use axum::extract::State;
use axum::http::header;
use axum::response::IntoResponse;
use std::sync::Arc;
use syndic_api_schema::node::NodeRole;
use syndic_api_schema::problem::ProblemKind;
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::freshness::Stale;
use syndic_node_core::context::health::presence;
use syndic_node_core::context::protocol;
use syndic_node_core::context::sync_status::Standing;
use syndic_node_core::process::clock;
use syndic_node_core::process::fd_limit;
use syndic_node_core::process::free_space;
use syndic_node_core::process::log_queue;
use syndic_node_core::process::status::Fault;
use syndic_node_core::process::status::Health;
use syndic_service::failure::Failure;
use syndic_service::limits::readiness::Observed;
use syndic_service::state::parameters::parameters;

/// Where the metrics are.
pub(crate) const METRICS: &str = "/metrics";
/// Whether the process is well.
pub(crate) const LIVE: &str = "/health/live";
/// Whether the node is of use now.
pub(crate) const READY: &str = "/health/ready";
/// Whether the node can answer reads.
pub(crate) const SERVING: &str = "/health/serving";

/// Liveness probe: checks that the node process is healthy.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = LIVE,
    tag = "node",
    responses((status = 200, description = "The node is live.", body = Text, content_type = "text/plain"), Problems)
))]
pub(crate) async fn get_live(State(api): State<Arc<Api>>) -> Result<&'static str, Failure> {
    if let Health { is_dead: true, problem: Some(problem), .. } = Health::of(&api.shared) {
        return Err(Failure::new(ProblemKind::NotReady, problem));
    }
    match api.shared.board.fault() {
        // A node that rests goes on by itself: to end it would help nobody.
        None | Some(Fault { is_passing: true, .. }) => Ok("live\n"),
        Some(fault) => Err(Failure::new(ProblemKind::NotReady, fault.report)),
    }
}

/// Readiness probe: checks that the node is synced and receives new blocks.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = READY,
    tag = "node",
    responses((status = 200, description = "The node is ready.", body = Text, content_type = "text/plain"), Problems)
))]
pub(crate) async fn get_ready(State(api): State<Arc<Api>>) -> Result<&'static str, Failure> {
    readiness(&api).map(|()| "ready\n")
}

/// Why the node is not ready, if it is not. The condition `node` is `ok` exactly if it is.
pub(super) fn readiness(api: &Api) -> Result<(), Failure> {
    let (shared, now) = (&api.shared, clock::now());
    let standing = Standing::of(shared, now);
    let observed = Observed {
        stops: *shared.stopping.borrow(),
        fault: shared.board.fault().map(|fault| fault.report),
        lack: shared
            .board
            .lack()
            .or(Health::of(shared).problem)
            .or_else(|| shared.node_key_fault())
            .or_else(|| shared.data_fault()),
        blocks_behind: standing.blocks_behind,
        idle: now.since(standing.head.timestamp),
        idle_interval: shared.epoch().terms.parameters.idle_interval,
    };
    api.readiness.judge(&observed).map_err(|reason| Failure::new(ProblemKind::NotReady, reason))?;
    Stale::of(shared).map_or(Ok(()), |stale| Err(stale.into()))
}

/// Serving probe: checks that the node can answer reads, even while the chain is halted or the node is read-only.
///
/// It fails on a node that is behind or has no connection, because other nodes probably have newer data.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = SERVING,
    tag = "node",
    responses((status = 200, description = "The node answers reads.", body = Text, content_type = "text/plain"), Problems)
))]
pub(crate) async fn get_serving(State(api): State<Arc<Api>>) -> Result<&'static str, Failure> {
    let shared = &api.shared;
    let behind = Standing::of(shared, clock::now()).blocks_behind;
    let reason = match shared.board.fault() {
        Some(Fault { is_passing: false, report }) => report,
        _ if *shared.stopping.borrow() => "the node is shutting down".to_owned(),
        // Other nodes have newer data, so reads belong there.
        _ if behind > shared.ready.behind => Stale::Behind(behind).to_string(),
        _ => match Stale::of(shared) {
            Some(stale @ (Stale::NoUpstream | Stale::NoPeers | Stale::Uninformed | Stale::Behind(_))) => {
                stale.to_string()
            }
            // While the chain is halted, no other node has more.
            None | Some(Stale::Upstream | Stale::Halted | Stale::Fault) => return Ok("serving\n"),
        },
    };
    Err(Failure::new(ProblemKind::NotReady, reason))
}

/// Returns metrics in the Prometheus text format.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = METRICS,
    tag = "node",
    responses((status = 200, description = "The metrics.", body = Text, content_type = "text/plain"), Problems)
))]
pub(crate) async fn get_metrics(State(api): State<Arc<Api>>) -> impl IntoResponse {
    let disk = api.disk().await;
    let (shared, now) = (&*api.shared, clock::now());
    let standing = Standing::of(shared, now);
    let health = Health::of(shared);
    let voting = super::status::voting(shared, &health, &presence::neighbours(shared, now));
    let validators = super::validators::seats(&api).list.validators.into_iter();
    let service = metrics::Service {
        weight: (
            (super::node::role(shared) != NodeRole::Replica).then_some(voting.weight_heard.0),
            voting.weight_total.0,
        ),
        proposals: validators
            .map(|each| {
                (each.institution, each.views_led.unwrap_or_default().0, each.views_missed.unwrap_or_default().0)
            })
            .collect(),
        access: &api.access,
    };
    let mut text = metrics::render(&Facts {
        institution: shared.institution.to_string(),
        chain: shared.chain.to_string(),
        epoch: shared.epoch().terms.epoch().get(),
        protocol: protocol::report(shared),
        height: standing.head.height.get(),
        block_time: standing.head.timestamp.get(),
        final_height: standing.final_height.get(),
        is_synced: standing.is_synced() && Stale::of(shared).is_none(),
        can_vote: health.keeps_from_voting().is_none() && shared.board.fault().is_none(),
        has_problem: health.problem.is_some(),
        warnings: health.warnings.len(),
        reveal_links_left: health.reveal_links_left,
        log_lines_dropped: log_queue::dropped(),
        waited_for: shared.waiters.len() as u64,
        clock_offset: shared.board.measured_clock_offset(now),
        peers: shared.machines(),
        network: shared.network.counters(),
        memory: memory(shared),
        disk_free: free_space::free_bytes(&shared.data).ok(),
        open_files: fd_limit::count(),
        state_entries: (shared.store.state_entries(), parameters(shared).state_entries_max),
        state_quota_used: state_quota_used(shared),
        disk: disk.into_iter().map(|part| (part.part, part.bytes.0)).collect(),
        board: &shared.board,
    });
    text += &metrics::render_service(&service, &shared.board);
    text += &metrics::upkeep::render(shared, &api.access);
    text += &metrics::upkeep::render_health(&super::conditions::judge(&api, false));
    ([(header::CONTENT_TYPE, metrics::CONTENT_TYPE)], text)
}

fn state_quota_used(shared: &NodeContext) -> u64 {
    let protocol = shared.epoch().terms.parameters.protocol;
    if !syndic_types::protocol::ProtocolConfig::for_version(protocol).state_quotas {
        return shared.store.state_entries();
    }
    let used = shared
        .store
        .with_state(|state| syndic_ledger::quota_used(state, state.head().timestamp, protocol, shared.institution));
    used.unwrap_or_default()
}

fn memory(shared: &NodeContext) -> Vec<(String, u64)> {
    let parts = |store: &str, usage: [(&str, u64); 3]| usage.map(|(kind, bytes)| (format!("{store}/{kind}"), bytes));
    let batches = parts("batches", shared.batches.memory_usage());
    parts("chain", shared.store.memory_usage())
        .into_iter()
        .chain(batches)
        .chain([("state/pages".to_owned(), shared.store.state_memory())])
        .collect()
}

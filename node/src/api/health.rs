//! Health for supervisors and load balancers, and metrics.

use super::Api;
use super::description::{Problems, Text};
use super::failure::Failure;
use super::proposals::parameters;
use crate::board::Fault;
use crate::clock;
use crate::config::ReadyBounds;
use crate::disk_watch;
use crate::health::Health;
use crate::log_queue;
use crate::metrics::{self, Facts};
use crate::open_files;
use crate::protocol;
use crate::shared::Shared;
use crate::standing::{BLOCKS_BEHIND_SYNCED, Standing};
use axum::extract::State;
use axum::http::header;
use axum::response::IntoResponse;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use syndic_client::api::problem::ProblemKind;

/// Where the metrics are.
pub(super) const METRICS: &str = "/metrics";
/// Whether the process is well.
pub(super) const LIVE: &str = "/health/live";
/// Whether the node is of use now.
pub(super) const READY: &str = "/health/ready";

/// Whether the node was ready when it was last asked: the bounds for becoming ready are tighter than those for
/// staying so, so that a node at a bound does not flap.
pub(super) struct Readiness {
    bounds: ReadyBounds,
    was_ready: AtomicBool,
}

/// What readiness is judged by.
#[derive(Debug, Clone)]
pub(super) struct Observed {
    pub(super) stops: bool,
    pub(super) fault: Option<String>,
    /// What the node lacks to catch up, or to follow a living chain.
    pub(super) lack: Option<String>,
    pub(super) blocks_behind: u64,
    /// How long ago the last block was made, in milliseconds.
    pub(super) idle: u64,
    /// The consortium's idle interval, in milliseconds.
    pub(super) idle_interval: u64,
}

impl Readiness {
    pub(super) const fn new(bounds: ReadyBounds) -> Self {
        Self { bounds, was_ready: AtomicBool::new(false) }
    }

    /// Whether the node is ready, and if not, why.
    pub(super) fn judge(&self, observed: &Observed) -> Result<(), String> {
        let verdict = judge(self.bounds, self.was_ready.load(Ordering::Relaxed), observed);
        self.was_ready.store(verdict.is_ok(), Ordering::Relaxed);
        verdict
    }
}

fn judge(bounds: ReadyBounds, was_ready: bool, observed: &Observed) -> Result<(), String> {
    let (behind_max, intervals) = if was_ready { (bounds.behind, 4) } else { (BLOCKS_BEHIND_SYNCED, 2) };
    let late_max = bounds.late.saturating_mul(1000);
    let idle_max = observed.idle_interval.saturating_mul(intervals).saturating_add(late_max);
    if let Some(fault) = &observed.fault {
        return Err(fault.clone());
    }
    if observed.stops {
        return Err("the node is shutting down".to_owned());
    }
    if let Some(lack) = &observed.lack {
        return Err(lack.clone());
    }
    if observed.blocks_behind > behind_max {
        return Err(format!("the node is {} blocks behind and catches up", observed.blocks_behind));
    }
    if observed.idle > idle_max {
        let seconds = observed.idle / 1000;
        return Err(format!("the last block is {seconds} seconds old: see /v1/status for whom this node hears"));
    }
    Ok(())
}

/// Whether the process is well.
#[utoipa::path(
    get,
    path = LIVE,
    tag = "node",
    responses((status = 200, description = "It is.", body = Text, content_type = "text/plain"), Problems)
)]
pub(super) async fn get_live(State(api): State<Arc<Api>>) -> Result<&'static str, Failure> {
    if let Health { is_dead: true, problem: Some(problem), .. } = Health::of(&api.shared) {
        return Err(Failure::new(ProblemKind::NotReady, problem));
    }
    match api.shared.board.fault() {
        // A node that rests goes on by itself: to end it would help nobody.
        None | Some(Fault { is_passing: true, .. }) => Ok("live\n"),
        Some(fault) => Err(Failure::new(ProblemKind::NotReady, fault.report)),
    }
}

/// Whether the node is of use now: synced, and blocks come.
#[utoipa::path(
    get,
    path = READY,
    tag = "node",
    responses((status = 200, description = "It is.", body = Text, content_type = "text/plain"), Problems)
)]
pub(super) async fn get_ready(State(api): State<Arc<Api>>) -> Result<&'static str, Failure> {
    let (shared, now) = (&api.shared, clock::now());
    let standing = Standing::of(shared, now);
    let observed = Observed {
        stops: *shared.stopping.borrow(),
        fault: shared.board.fault().map(|fault| fault.report),
        lack: shared.board.lack().or(Health::of(shared).problem),
        blocks_behind: standing.blocks_behind,
        idle: now.since(standing.head.timestamp),
        idle_interval: shared.epoch().terms.parameters.idle_interval,
    };
    api.readiness.judge(&observed).map(|()| "ready\n").map_err(|reason| Failure::new(ProblemKind::NotReady, reason))
}

/// Metrics in the text format of Prometheus.
#[utoipa::path(
    get,
    path = METRICS,
    tag = "node",
    responses((status = 200, description = "The metrics.", body = Text, content_type = "text/plain"), Problems)
)]
pub(super) async fn get_metrics(State(api): State<Arc<Api>>) -> impl IntoResponse {
    let disk = api.disk().await;
    let (shared, now) = (&*api.shared, clock::now());
    let standing = Standing::of(shared, now);
    let health = Health::of(shared);
    let text = metrics::render(&Facts {
        institution: shared.institution.to_string(),
        chain: shared.chain.to_string(),
        epoch: shared.epoch().terms.epoch().get(),
        protocol: protocol::report(shared),
        height: standing.head.height.get(),
        block_time: standing.head.timestamp.get(),
        final_height: standing.final_height.get(),
        is_synced: standing.is_synced() && health.problem.is_none(),
        can_vote: health.keeps_from_voting().is_none() && shared.board.fault().is_none(),
        has_problem: health.problem.is_some(),
        warnings: health.warnings.len(),
        reveal_links_left: health.reveal_links_left,
        log_lines_dropped: log_queue::dropped(),
        waited_for: shared.waiters.len() as u64,
        clock_offset: shared.board.clock_offset(now),
        peers: shared.peers().into_values().collect(),
        network: shared.network.counters(),
        memory: memory(shared),
        disk_free: disk_watch::free_bytes(&shared.data).ok(),
        open_files: open_files::count(),
        state_entries: (shared.store.state_entries(), parameters(shared).state_entries_max),
        disk: disk.into_iter().map(|part| (part.part, part.bytes.0)).collect(),
        board: &shared.board,
    });
    ([(header::CONTENT_TYPE, metrics::CONTENT_TYPE)], text)
}

fn memory(shared: &Shared) -> Vec<(String, u64)> {
    let parts = |store: &str, usage: [(&str, u64); 3]| usage.map(|(kind, bytes)| (format!("{store}/{kind}"), bytes));
    let batches = parts("batches", shared.batches.memory_usage());
    parts("chain", shared.store.memory_usage()).into_iter().chain(batches).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn observed(blocks_behind: u64, idle: u64) -> Observed {
        Observed { stops: false, fault: None, lack: None, blocks_behind, idle, idle_interval: 10_000 }
    }

    fn check(behind: u64, late: u64, asked: &[(u64, u64, bool)]) {
        let readiness = Readiness::new(ReadyBounds { behind, late });
        for (blocks_behind, idle, is_ready) in asked {
            let verdict = readiness.judge(&observed(*blocks_behind, *idle));
            assert_eq!(verdict.is_ok(), *is_ready, "{blocks_behind} behind, idle for {idle}: {verdict:?}");
        }
    }

    #[test]
    fn a_node_at_a_bound_does_not_flap() {
        let asked = [
            (0, 60_000, false),
            (3, 0, false),
            (2, 0, true),
            (20, 0, true),
            (21, 0, false),
            (20, 0, false),
            (0, 25_001, false),
            (0, 25_000, true),
            (0, 45_000, true),
            (0, 45_001, false),
        ];
        check(20, 5, &asked);
    }

    #[test]
    fn the_configuration_says_how_far_behind_and_how_late_a_ready_node_may_be() {
        check(2, 0, &[(3, 0, false), (2, 20_001, false), (2, 20_000, true), (3, 0, false)]);
        check(100, 60, &[(3, 0, false), (0, 80_000, true), (100, 100_000, true), (101, 0, false)]);
        // Two blocks behind again and again is no reason to go out of service.
        check(2, 5, &[(0, 0, true), (2, 1_000, true)].repeat(1_000));
    }

    #[test]
    fn a_node_that_stops_or_has_a_fault_is_not_ready_and_says_why() {
        let readiness = Readiness::new(ReadyBounds { behind: 20, late: 5 });
        let stops = Observed { stops: true, ..observed(0, 0) };
        assert_eq!(readiness.judge(&stops), Err("the node is shutting down".to_owned()));
        let fault = Observed { fault: Some("the disk is full".to_owned()), ..observed(0, 0) };
        assert_eq!(readiness.judge(&fault), Err("the disk is full".to_owned()));
        let lack = Observed { lack: Some("nobody has block 7".to_owned()), ..observed(9, 0) };
        assert_eq!(readiness.judge(&lack), Err("nobody has block 7".to_owned()));
    }
}

//! Whether the node's state is current. The API, the probes and the answers to replicas all use this one definition.
//! Internal to Syndic's crates.
//!
//! A node is current if it hears where a live chain stands, and has executed every block that it knew to be final
//! 10 seconds ago. The lag is a time, because a healthy node under load can be dozens of blocks behind.

use super::NodeContext;
use super::sync_status::{self, Standing};
use crate::process::clock;
use crate::process::status::{Health, Progress};
use std::collections::VecDeque;
use std::fmt;
use std::time::Duration;
use syndic_types::numbers::{Height, Timestamp};
use tokio::time::Instant;

/// How long a final block may wait for its execution on a current node.
const LAG_MAX: Duration = Duration::from_secs(10);

/// Why a node is not current. Its text is ASCII, and fit for anonymous callers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stale {
    /// A replica without a connected upstream.
    NoUpstream,
    /// Any other node without a connected peer.
    NoPeers,
    /// Too few validators have reported their heights, as after a start, or too few to rule out the greater height that one reports.
    Uninformed,
    /// So many final blocks are not executed.
    Behind(u64),
    /// No connected upstream is current itself.
    Upstream,
    /// The health monitor has found another problem, such as a missing quorum.
    Halted,
    /// The node is in read-only mode, or exiting after a fault.
    Fault,
}

impl fmt::Display for Stale {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::NoUpstream => "this replica is not connected to any upstream",
            Self::NoPeers => "this node is not connected to any peer",
            Self::Uninformed => "the node has not yet heard from enough of its peers",
            Self::Behind(blocks) => return write!(formatter, "the node is {blocks} blocks behind and catching up"),
            Self::Upstream => "no upstream of this replica is current",
            Self::Halted => "the chain is halted, or this node cannot follow it",
            Self::Fault => "the node has a fault and executes no blocks",
        })
    }
}

impl Stale {
    /// Why the node is not current now; `None` if it is.
    pub fn of(shared: &NodeContext) -> Option<Self> {
        let (standing, health) = (Standing::of(shared, clock::now()), Health::of(shared));
        // A development node has no health monitor, and makes every block itself.
        let keeps_up = shared.board.progress().map_or(standing.is_synced(), |progress| {
            !health.is_far_behind && progress.confirmed.is_some_and(|at| at.elapsed() < LAG_MAX)
        });
        match newest_height(shared, &standing, &health) {
            Err(stale) => Some(stale),
            Ok(newest) if keeps_up || newest <= standing.head.height => None,
            Ok(_) if standing.blocks_behind > 0 => Some(Self::Behind(standing.blocks_behind)),
            Ok(_) => Some(Self::Uninformed),
        }
    }
}

/// The height that the chain may have reached, or why the node cannot tell.
fn newest_height(shared: &NodeContext, standing: &Standing, health: &Health) -> Result<Height, Stale> {
    let known = standing.head.height.saturating_add(standing.blocks_behind);
    let (machines, now) = (shared.board.machines(), clock::now());
    let is_replica = !machines.upstreams.is_empty();
    if is_replica && machines.upstreams.iter().all(|link| !link.is_connected) {
        return Err(Stale::NoUpstream);
    }
    if shared.board.fault().is_some() {
        return Err(Stale::Fault);
    }
    if health.problem.is_some() {
        let is_isolated = shared.board.findings().iter().any(|(key, _)| key == super::health::NO_PEERS);
        return Err(if is_isolated { Stale::NoPeers } else { Stale::Halted });
    }
    if is_replica {
        return if machines.are_upstreams_stale { Err(Stale::Upstream) } else { Ok(known) };
    }
    let Some(progress) = shared.board.progress() else { return Ok(known) };
    let (made, idle) = (standing.head.timestamp, shared.epoch().terms.parameters.idle_interval);
    // Without timely links to a quorum, a late block cannot be told from the newest one of an idle chain.
    let idle = if shared.board.topology().reaches_quorum() { idle } else { 0 };
    let has_new_block =
        made >= progress.start_time && Duration::from_millis(now.since(made).saturating_sub(idle)) < LAG_MAX;
    if has_new_block {
        return Ok(known);
    }
    sync_status::reported_height_max(shared, now).map(|reported| reported.max(known)).ok_or(Stale::Uninformed)
}

/// How old the node's state may be.
pub fn state_age(shared: &NodeContext) -> Duration {
    match shared.board.progress().and_then(|progress| progress.confirmed) {
        Some(at) => at.elapsed(),
        None => Duration::from_millis(clock::now().get().abs_diff(shared.store.head().timestamp.get())),
    }
}

/// Whether this process was running at a time.
pub(super) fn was_running(shared: &NodeContext, time: Timestamp) -> bool {
    shared.board.progress().is_some_and(|progress| progress.start_time < time)
}

/// The time since the node last had all final blocks, or else since it started; `None` without a health monitor.
pub fn outage(shared: &NodeContext) -> Option<Duration> {
    shared.board.progress().map(|progress| progress.confirmed.unwrap_or(progress.started).elapsed())
}

/// Keeps [`Progress`] up to date.
pub(super) struct Tracker {
    progress: Progress,
    /// The unexecuted final heights of the last [`LAG_MAX`], with the moments at which they were the newest.
    awaited: VecDeque<(Height, Instant)>,
}

impl Tracker {
    pub(super) fn start(shared: &NodeContext) -> Self {
        let progress = Progress { started: Instant::now(), start_time: clock::now(), confirmed: None };
        shared.board.post_progress(progress);
        Self { progress, awaited: VecDeque::new() }
    }

    pub(super) fn look(&mut self, shared: &NodeContext) {
        let standing = Standing::of(shared, clock::now());
        let newest = newest_height(shared, &standing, &Health::of(shared));
        // Read again: the report that made contact may have arrived just now.
        let Standing { head, blocks_behind, .. } = Standing::of(shared, clock::now());
        if let Ok(newest) = newest {
            self.awaited.push_back((newest.max(head.height.saturating_add(blocks_behind)), Instant::now()));
        }
        let reached = self.awaited.iter().rfind(|(height, _)| *height <= head.height).map(|(_, at)| *at);
        self.progress.confirmed = self.progress.confirmed.max(reached);
        self.awaited.retain(|(height, at)| *height > head.height && at.elapsed() < LAG_MAX);
        shared.board.post_progress(self.progress);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::process::machines::MachineLink;
    use crate::testing::TestNode;
    use syndic_types::message::NodeStatus;
    use syndic_types::numbers::{Epoch, View};
    use syndic_types::signature::SecretKey;

    #[tokio::test]
    async fn a_peer_that_lags_too_does_not_hide_one_that_is_ahead() {
        let node = TestNode::new().await;
        let shared = &node.shared;
        let mut tracker = Tracker::start(shared);
        let mut hear = |code: &str, height: u64| {
            let key = shared.members.node_key_of(&code.parse().unwrap()).unwrap();
            let status =
                NodeStatus { epoch: Epoch::ZERO, view: View::ZERO, height: Height::new(height), clock: clock::now() };
            shared.board.post_status(key, status, Duration::ZERO, Duration::ZERO);
            tracker.look(shared);
            Stale::of(shared)
        };
        assert_eq!([hear("BB", 0), hear("CC", 110)], [Some(Stale::Uninformed); 2]);
        // One validator alone cannot make the others stale.
        assert_eq!(hear("DD", 0), None);
    }

    #[tokio::test]
    async fn a_node_is_current_once_it_has_caught_up_and_for_as_long_as_it_keeps_up() {
        let mut node = TestNode::new().await;
        let (shared, key) = (node.shared.clone(), SecretKey::from_seed(&[9; 32]).public());
        let mut tracker = Tracker::start(&shared);
        assert_eq!(Stale::of(&shared), Some(Stale::Uninformed));
        let hear = |tracker: &mut Tracker, height: u64| {
            let link = MachineLink { key, is_connected: true, address: None, height: Some(Height::new(height)) };
            shared.board.post_machines(|machines| machines.upstreams = vec![link]);
            tracker.look(&shared);
            Stale::of(&shared)
        };
        assert_eq!(hear(&mut tracker, 1), Some(Stale::Behind(1)));
        node.step();
        assert_eq!(hear(&mut tracker, 41), None);
        tracker.progress.confirmed = Instant::now().checked_sub(LAG_MAX);
        assert_eq!(hear(&mut tracker, 41), Some(Stale::Behind(40)));
    }
}

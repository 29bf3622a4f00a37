//! Whether the node is healthy, and if not, why. Status, probes, metrics and the log all report this one judgement.

pub mod presence;
mod warnings;

use crate::context::NodeContext;
use crate::context::sync_status::Standing;
use crate::process::clock;
use crate::process::status::Health;
use crate::process::supervisor::Supervisor;
use presence::{Neighbour, Presence};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};
use syndic_api_schema::time_text::ChainTime;
use syndic_consensus::agreement::VotingState;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Height, Timestamp};
use warnings::Warnings;

const LOOK_EVERY: Duration = Duration::from_millis(250);
/// A thread that has not reported for so long is stalled.
const STALLED: Duration = Duration::from_secs(10);
/// After so long a restart is the better cure, and the liveness probe fails.
const DEAD: Duration = Duration::from_secs(60);
/// What lasts less is not logged: every start and every reconnection would be.
const LOGGED_AFTER: Duration = Duration::from_secs(5);
/// What lasts is logged again so often.
const LOGGED_EVERY: Duration = Duration::from_secs(10 * 60);

impl Health {
    /// The newest judgement. The monitor itself may be among what is stalled.
    pub fn of(shared: &NodeContext) -> Self {
        let Some((age, mut health)) = shared.board.health() else { return Self::default() };
        let silence = if shared.board.is_resting() { age } else { age.max(shared.board.agreement_silence()) };
        if silence >= STALLED {
            health.problem = Some(stalled(silence));
            health.is_dead = silence >= DEAD;
        }
        health
    }

    /// Why a validator's votes count for nothing now.
    pub fn keeps_from_voting(&self) -> Option<String> {
        self.problem.clone().or_else(|| self.is_far_behind.then(|| "the node is catching up".to_owned()))
    }
}

fn stalled(silence: Duration) -> String {
    format!("the node has been stalled for {} s: check its disk and load, and restart it", silence.as_secs())
}

/// Judges the node now, and from now on.
pub fn start(shared: Arc<NodeContext>, stopper: &Supervisor) {
    let mut monitor = Monitor { shared, quorum_lost_at: None, seen: BTreeMap::new() };
    monitor.look();
    stopper.task("health", async move {
        let mut stopping = monitor.shared.stopping.clone();
        while tokio::time::timeout(LOOK_EVERY, stopping.wait_for(|stops| *stops)).await.is_err() {
            monitor.look();
        }
    });
}

struct Monitor {
    shared: Arc<NodeContext>,
    /// The final height at which this node last ceased to hear a quorum.
    quorum_lost_at: Option<Height>,
    /// Each present finding: since when it holds, and when it was last logged.
    seen: BTreeMap<String, (Instant, Option<Instant>)>,
}

impl Monitor {
    fn look(&mut self) {
        let (shared, now) = (self.shared.clone(), clock::now());
        let (standing, peers) = (Standing::of(&shared, now), presence::neighbours(&shared, now));
        let is_far_behind = standing.head.height.saturating_add(standing.blocks_behind).since(standing.final_height)
            > shared.ready.behind;
        let silence = if shared.board.is_resting() { Duration::ZERO } else { shared.board.agreement_silence() };
        let is_signing = shared.board.agreement().is_some_and(|report| report.voting == VotingState::Voting);
        let is_voting = is_signing && shared.board.fault().is_none() && silence < STALLED && !is_far_behind;
        let epoch = shared.epoch();
        let links = peers.keys().copied().filter(|code| epoch.set.index_of(*code).is_some()).collect();
        let duplicates = peers.iter().filter(|(_, peer)| peer.duplicate.is_some()).map(|(code, _)| *code).collect();
        shared.network.set_presence(Presence { is_voting, links, duplicates }.encode());

        let mut found = Warnings::new();
        warnings::of_clock(&shared, now, &mut found);
        warnings::of_peers(&shared, &peers, &mut found);
        let reveal_links_left = warnings::of_reveals(&shared, &mut found);
        let problem = if silence >= STALLED {
            Some(("stalled", stalled(silence)))
        } else {
            self.problem(&standing, &peers, is_voting, now)
        };
        // Links come up one after the other when a node starts.
        let has_lasted = |key: &String| {
            key != "links" || self.seen.get(key).is_some_and(|(since, _)| since.elapsed() >= LOGGED_AFTER)
        };
        let warnings = found.iter().filter(|(key, _)| has_lasted(key)).map(|(_, text)| text.clone()).collect();
        found.extend(problem.clone().map(|(key, text)| (key.to_owned(), text)));
        self.log(&found);
        let problem = problem.map(|(_, text)| text);
        shared.board.post_health(Health { problem, is_dead: false, is_far_behind, warnings, reveal_links_left });
    }

    fn problem(
        &mut self,
        standing: &Standing,
        peers: &BTreeMap<InstitutionCode, Neighbour>,
        is_voting: bool,
        now: Timestamp,
    ) -> Option<(&'static str, String)> {
        let (shared, epoch) = (&self.shared, self.shared.epoch());
        let is_heard = |code: InstitutionCode| match peers.get(&code) {
            Some(peer) => peer.is_voting() != Some(false),
            None => code == shared.institution && is_voting,
        };
        let (heard, away): (Vec<_>, Vec<_>) = epoch
            .set
            .indices()
            .partition(|index| epoch.set.get(*index).is_some_and(|validator| is_heard(validator.institution)));
        self.quorum_lost_at =
            if epoch.set.is_quorum(heard) { None } else { self.quorum_lost_at.or(Some(standing.final_height)) };
        let no_quorum = self.quorum_lost_at.map(|_| {
            let away: Vec<String> = away.iter().map(|index| epoch.code_of(*index)).collect();
            format!("this node cannot reach a quorum; validators not connected or not voting: {}", away.join(", "))
        });
        if peers.is_empty() {
            return Some((
                "no peers",
                "this node is not connected to any peer: check the network and the `peers` setting".to_owned(),
            ));
        }
        let parameters = &epoch.terms.parameters;
        let ahead = standing.head.timestamp.since(now);
        if ahead > parameters.clock_drift_max.saturating_add(clock::STEP_MAX.unsigned_abs()) {
            let setting = ChainTime { chain: standing.head.timestamp, real: clock::real() };
            let text = format!(
                "the last block is dated {} s ahead of this node's clock. If the clock is right, wait that long, or set \
                 chain_time = \"{setting}\" on all nodes: see \"A wrong clock\" in docs/operate/troubleshooting.md",
                ahead / 1000
            );
            return Some(("chain time", text));
        }
        let idle = now.since(standing.head.timestamp);
        let idle_max =
            parameters.idle_interval.saturating_mul(4).saturating_add(shared.ready.late.saturating_mul(1000));
        if standing.is_synced() && idle > idle_max {
            let cause = shared.board.lack().or(no_quorum);
            let cause = cause
                .as_deref()
                .unwrap_or("a quorum is connected; run `syndic status` to see warnings and missing votes");
            return Some((
                "halt",
                format!("the chain is halted, and the last block is {} s old: {cause}", idle / 1000),
            ));
        }
        // Blocks may still reach this node through the peers that it has.
        let is_cut_off = self.quorum_lost_at.is_some_and(|lost| standing.final_height.since(lost) <= 2);
        no_quorum.filter(|_| is_cut_off).map(|text| ("no quorum", text))
    }

    fn log(&mut self, found: &Warnings) {
        self.seen.retain(|key, (_, logged)| {
            if logged.is_some() && !found.contains_key(key) {
                tracing::info!("warning cleared: {key}");
            }
            found.contains_key(key)
        });
        for (key, text) in found {
            let (since, logged) = self.seen.entry(key.clone()).or_insert_with(|| (Instant::now(), None));
            if since.elapsed() >= LOGGED_AFTER && logged.is_none_or(|at| at.elapsed() >= LOGGED_EVERY) {
                *logged = Some(Instant::now());
                tracing::warn!("{text}");
            }
        }
    }
}

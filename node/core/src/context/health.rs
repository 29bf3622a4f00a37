//! Whether the node is healthy, and if not, why. Status, probes, metrics and the log all report this one judgement.

#[doc(hidden)]
pub mod membership;
pub mod presence;
#[doc(hidden)]
pub mod seats;
mod warnings;

use crate::context::NodeContext;
use crate::context::freshness::Tracker;
use crate::context::sync_status::Standing;
use crate::process::clock;
use crate::process::machines::MachineLink;
use crate::process::status::Health;
use crate::process::supervisor::Supervisor;
use presence::{Neighbour, Presence};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use syndic_api_schema::time_text::ChainTime;
use syndic_consensus::agreement::VotingState;
use syndic_types::codec;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Epoch, Height, Timestamp};
use tokio::time::Instant;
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
/// For so long after an epoch begins, a peer's report that it does not vote may still be about the previous epoch.
const HANDOVER: Duration = Duration::from_secs(5);
/// The key of the finding that the node is connected to no peer.
pub(super) const NO_PEERS: &str = "no peers";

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

impl NodeContext {
    /// Why ordinary requests would fail although the state is current: a store is damaged, or recent history is still being
    /// fetched. It makes the node unready, and never keeps it from voting. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn data_fault(&self) -> Option<String> {
        let damaged = self.damage().map(|_| "a store of this node is damaged: see its status".to_owned());
        damaged.or_else(|| self.board.backfill.awaited())
    }

    fn damage(&self) -> Option<String> {
        self.store.damage().or(self.batches.damage()).map(ToString::to_string)
    }
}

fn stalled(silence: Duration) -> String {
    format!("the node has been stalled for {} s: check its disk and load, and restart it", silence.as_secs())
}

/// Judges the node now, and from now on.
pub fn start(shared: Arc<NodeContext>, stopper: &Supervisor) {
    let epoch = (shared.epoch().terms.epoch(), None);
    let mut monitor =
        Monitor { freshness: Tracker::start(&shared), shared, epoch, quorum_lost_at: None, seen: BTreeMap::new() };
    monitor.look();
    stopper.task("health", async move {
        let mut stopping = monitor.shared.stopping.clone();
        while tokio::time::timeout(LOOK_EVERY, stopping.wait_for(|stops| *stops)).await.is_err() {
            monitor.look();
        }
    });
}

struct Monitor {
    freshness: Tracker,
    shared: Arc<NodeContext>,
    /// The current epoch, and when it began if that was during this process.
    epoch: (Epoch, Option<Instant>),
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
        let agreement = shared.board.agreement();
        let epoch = shared.epoch();
        if self.epoch.0 != epoch.terms.epoch() {
            self.epoch = (epoch.terms.epoch(), Some(Instant::now()));
        }
        let is_signing = agreement.is_some_and(|report| takes_part(&report.voting, self.is_handing_over()));
        let is_voting = is_signing && shared.board.fault().is_none() && silence < STALLED && !is_far_behind;
        let links = presence::linked_validators(&shared, &peers);
        let duplicates = peers.iter().filter(|(_, peer)| peer.duplicate.is_some()).map(|(code, _)| *code).collect();
        shared.board.post_topology(presence::topology(&shared, &peers, now));
        let mut published = Presence { is_voting, links, duplicates }.encode();
        published.extend(seats::own_report(&shared, &peers).iter().flat_map(codec::encode));
        published
            .extend(shared.members.standbys().of(&shared.institution).map(|_| shared.board.machines().holding as u8));
        shared.network.set_presence(published);

        let mut found = Warnings::new();
        found.extend(shared.board.access_warnings());
        found.extend(shared.damage().map(|text| ("damage".to_owned(), text)));
        found.extend(shared.board.backfill.recent_failure().map(|text| ("history".to_owned(), text)));
        warnings::of_signatures(&mut found);
        warnings::of_clock(&shared, now, &mut found);
        let upstreams = shared.board.machines().upstreams;
        if upstreams.is_empty() {
            warnings::of_peers(&shared, &peers, &mut found);
            found.extend(shared.failover_fault().map(|text| ("failover".to_owned(), text)));
            found.extend(shared.node_key_fault().map(|text| ("node key".to_owned(), text)));
        }
        let reveal_links_left = warnings::of_reveals(&shared, &mut found);
        let problem = if silence >= STALLED {
            Some(("stalled", stalled(silence)))
        } else {
            self.problem(&standing, &peers, &upstreams, is_voting, now)
        };
        // Links come up one after the other when a node starts, and a report that was delayed looks like a wrong clock.
        let has_lasted = |key: &String| {
            !matches!(key.as_str(), "links" | "standby links" | "failover" | "clock")
                || self.seen.get(key).is_some_and(|(since, _)| since.elapsed() >= LOGGED_AFTER)
        };
        let warnings = found.iter().filter(|(key, _)| has_lasted(key)).map(|(_, text)| text.clone()).collect();
        found.extend(problem.clone().map(|(key, text)| (key.to_owned(), text)));
        shared.board.post_findings(found.clone().into_iter().filter(|(key, _)| has_lasted(key)).collect());
        self.log(&found);
        let problem = problem.map(|(_, text)| text);
        shared.board.post_health(Health { problem, is_dead: false, is_far_behind, warnings, reveal_links_left });
        self.freshness.look(&shared);
    }

    fn is_handing_over(&self) -> bool {
        self.epoch.1.is_some_and(|began| began.elapsed() < HANDOVER)
    }

    fn problem(
        &mut self,
        standing: &Standing,
        peers: &BTreeMap<InstitutionCode, Neighbour>,
        upstreams: &[MachineLink],
        is_voting: bool,
        now: Timestamp,
    ) -> Option<(&'static str, String)> {
        let (shared, epoch) = (&self.shared, self.shared.epoch());
        let (is_replica, is_handing_over) = (!upstreams.is_empty(), self.is_handing_over());
        let topology = shared.board.topology();
        let is_heard = |code: InstitutionCode| {
            (is_voting && (code == shared.institution || !topology.detours_to(code).is_empty()))
                || peers.get(&code).is_some_and(|peer| counts(peer, is_handing_over))
        };
        let (heard, away): (Vec<_>, Vec<_>) = epoch
            .set
            .indices()
            .partition(|index| epoch.set.get(*index).is_some_and(|validator| is_heard(validator.institution)));
        self.quorum_lost_at = if is_replica || epoch.set.is_quorum(heard) {
            None
        } else {
            self.quorum_lost_at.or(Some(standing.final_height))
        };
        let no_quorum = self.quorum_lost_at.map(|_| {
            let away: Vec<String> = away.iter().map(|index| epoch.code_of(*index)).collect();
            format!(
                "this node cannot reach a quorum; validators not connected or not voting: {}; if they lost their vote keys \
                 or data, see docs/operate/disaster-recovery.md",
                away.join(", ")
            )
        });
        if is_replica && upstreams.iter().all(|upstream| !upstream.is_connected) {
            let text = "this replica is not connected to any upstream: check that they run, that `upstream` has their keys \
                        and addresses, and that their `replicas` setting lists this node's key";
            return Some(("no upstream", text.to_owned()));
        }
        if !is_replica && peers.is_empty() {
            return Some((NO_PEERS, isolation(shared)));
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
            let cause = cause.as_deref().unwrap_or(if is_replica {
                "an upstream is connected but has no newer block; run `syndic status` on it"
            } else {
                "a quorum is connected; run `syndic status` to see warnings and missing votes"
            });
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

/// Whether the running node has only just entered its epoch, so that it is no fault if a quorum has yet to record its start.
pub fn has_epoch_just_begun(shared: &NodeContext) -> bool {
    let epoch = shared.epoch();
    let began = epoch.terms.ends.saturating_sub(epoch.terms.parameters.epoch_length);
    let is_recent = began <= clock::now() && Duration::from_millis(clock::now().since(began)) < HANDOVER;
    is_recent && super::freshness::was_running(shared, began)
}

/// Whether a validator tells its peers that it votes. At the start of every epoch each validator waits one round trip for
/// a quorum to record its start, which is no absence.
const fn takes_part(voting: &VotingState, is_handing_over: bool) -> bool {
    match voting {
        VotingState::Voting => true,
        VotingState::WaitingForStartRecords { .. } => is_handing_over,
        VotingState::Observer | VotingState::Stopped { .. } => false,
    }
}

/// Whether a connected validator counts towards a quorum.
fn counts(peer: &Neighbour, is_handing_over: bool) -> bool {
    peer.is_voting() != Some(false) || (is_handing_over && !peer.is_silent)
}

/// Why a node has no peers.
fn isolation(shared: &NodeContext) -> String {
    let cause = if shared.members.is_out(&shared.institution) {
        membership::of(shared).1
    } else if let Some(cause) = shared.members.this_machine().isolation() {
        return cause;
    } else {
        "check the network and the `peers` setting".to_owned()
    };
    format!("this node is not connected to any peer: {cause}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_start_of_an_epoch_is_no_loss_of_the_quorum() {
        let waiting = VotingState::WaitingForStartRecords { recorded: Vec::new() };
        assert!(takes_part(&waiting, true) && !takes_part(&waiting, false));
        assert!(!takes_part(&VotingState::Observer, true));
        let presence = Some(Presence { is_voting: false, links: Vec::new(), duplicates: Vec::new() });
        let peer = Neighbour { presence, is_silent: false, duplicate: None };
        assert!(counts(&peer, true) && !counts(&peer, false));
        assert!(!counts(&Neighbour { is_silent: true, ..peer }, true));
    }
}

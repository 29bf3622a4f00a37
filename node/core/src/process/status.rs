//! The status and metrics that the node's threads publish. Readers get the latest published value, and never wait for
//! the publishing thread to respond.

use super::machines::Machines;
use super::topology::Topology;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use syndic_consensus::agreement::{RecentView, VotingState};
use syndic_consensus::turns::Turns;
use syndic_types::evidence::Evidence;
use syndic_types::institution::InstitutionCode;
use syndic_types::message::NodeStatus;
use syndic_types::numbers::{Epoch, Height, Timestamp, View};
use syndic_types::signature::PublicKey;
use syndic_types::validator_set::ValidatorIndex;
use tokio::sync::Notify;
use tokio::sync::futures::Notified;
use tokio::time::Instant;

/// A status that may be older than this says nothing about its sender's clock, so the earlier reading stays.
const CLOCK_READING_AGE_MAX: Duration = Duration::from_secs(3);

/// The node's progress, as the health monitor publishes it.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Progress {
    pub(crate) started: tokio::time::Instant,
    pub(crate) start_time: Timestamp,
    /// The last moment at which the node heard where the chain stood, and whose blocks it has executed since.
    pub(crate) confirmed: Option<tokio::time::Instant>,
}

/// The findings of the health monitor.
#[derive(Debug, Clone, Default)]
pub struct Health {
    /// Why the node is not following a live chain. If set, it does not count as synced, ready or voting.
    pub problem: Option<String>,
    /// Whether its threads have been stalled for so long that it should be restarted.
    pub is_dead: bool,
    /// Whether it is so far behind its peers that its votes arrive too late.
    pub is_far_behind: bool,
    pub warnings: Vec<String>,
    /// The fewest links, and thus leader slots, left in any validator's reveal chain.
    pub reveal_links_left: Option<u64>,
}

/// The most pieces of equivocation evidence kept in memory.
const EVIDENCE_MAX: usize = 64;

/// The latest status of the consensus thread.
#[derive(Debug, Clone)]
pub struct AgreementReport {
    /// The current epoch.
    pub epoch: Epoch,
    /// The current view.
    pub view: View,
    /// The current view's leader.
    pub leader: ValidatorIndex,
    /// The highest finalized height.
    pub final_height: Height,
    /// Whether the node votes, and if not, why.
    pub voting: VotingState,
    /// The most recent views.
    pub recent: Vec<RecentView>,
    /// The newest view in which this node voted.
    pub last_vote: Option<View>,
    /// Set if validators' execution results differ so much that none can reach a quorum: which validators found which
    /// result, and what the operator should do.
    pub disagreement: Option<String>,
}

/// The latest status that a peer sent.
#[derive(Debug, Clone, Copy)]
pub struct PeerReport {
    /// The status, with what the peer's clock showed at `heard`.
    pub status: NodeStatus,
    /// The earliest time at which the peer can have sent it, by this node's clock. A link can delay it for long.
    pub heard: Timestamp,
}

/// Why the node is exiting or in read-only mode.
#[derive(Debug, Clone)]
pub struct Fault {
    /// What happened, and what the operator should do.
    pub report: String,
    /// Whether the fault is temporary: the node is in read-only mode until the disk is usable again.
    pub is_passing: bool,
}

macro_rules! tallies {
    ($($(#[doc = $doc:literal])+ $name:ident,)*) => {
        /// Counters that increase monotonically from the start of the process.
        #[derive(Debug, Default)]
        pub struct Tallies { $($(#[doc = $doc])+ pub $name: AtomicU64,)* }

        impl Tallies {
            /// The name, help text and value of each counter, for the metrics endpoint.
            pub fn each(&self) -> Vec<(&'static str, &'static str, u64)> {
                vec![$((stringify!($name), concat!($($doc),+), self.$name.load(Ordering::Relaxed)),)*]
            }
        }
    };
}

tallies! {
    /// Transactions accepted by the API.
    transactions_accepted,
    /// Transactions refused by the API before anything was queued.
    transactions_refused_at_entry,
    /// Transactions executed and applied.
    transactions_applied,
    /// Transactions executed and refused by the ledger.
    transactions_refused,
    /// Transactions in ordered batches that were duplicates, expired or too far ahead.
    transactions_skipped,
    /// Batches sealed by this node.
    batches_sealed,
    /// Batches of others that were stored.
    batches_received,
    /// Batches of others that were not taken because their author has enough outstanding.
    batches_over_quota,
    /// Batches of others that were invalid by their bytes.
    batches_invalid,
    /// Batches fetched from peers because gossip had not brought them.
    batches_fetched,
    /// Blocks executed.
    blocks_executed,
    /// Microseconds spent executing blocks.
    execute_microseconds,
    /// Microseconds spent storing blocks.
    commit_microseconds,
    /// Votes and attestations whose signature was checked.
    votes_verified,
    /// Agreement messages whose signature did not hold.
    messages_invalid,
    /// Agreement messages that were not looked at because too many final blocks waited to be executed.
    messages_passed_over,
    /// Writes of the vote journal.
    journal_writes,
    /// Microseconds spent writing the vote journal.
    journal_microseconds,
    /// Validators seen contradicting themselves.
    evidence_seen,
    /// Connections of the API's clients that were closed or refused because the connection limit was reached.
    connections_dropped,
}

/// The latest status, health, faults and counters of a node, shared between its threads.
#[derive(Default)]
pub struct StatusBoard {
    agreement: Mutex<Option<AgreementReport>>,
    reported: Mutex<Option<Instant>>,
    health: Mutex<Option<(Instant, Health)>>,
    progress: Mutex<Option<Progress>>,
    turns: Mutex<Option<(Epoch, Turns)>>,
    counts: Mutex<BTreeMap<Height, (usize, usize)>>,
    peers: Mutex<BTreeMap<PublicKey, PeerReport>>,
    clock_read: Mutex<Option<Instant>>,
    evidence: Mutex<Vec<Evidence>>,
    fault: Mutex<Option<Fault>>,
    lack: Mutex<Option<String>>,
    machines: Mutex<Machines>,
    journal_directory: Mutex<Option<PathBuf>>,
    access_warnings: Mutex<Vec<(String, String)>>,
    findings: Mutex<Vec<(String, String)>>,
    topology: Mutex<Arc<Topology>>,
    seal_interval: Mutex<Option<Duration>>,
    leader: Mutex<Option<InstitutionCode>>,
    attested_stored: Notify,
    is_resting: AtomicBool,
    is_simulating: AtomicBool,
    /// The newest attested height.
    pub attested: AtomicU64,
    /// The number of accepted transactions waiting to be sealed.
    pub waiting_to_seal: AtomicU64,
    /// The number of finalized blocks waiting to be executed.
    pub waiting_to_execute: AtomicU64,
    /// The counters.
    pub tallies: Tallies,
    /// The latency histograms of the pipeline's steps.
    pub latencies: super::latencies::Latencies,
    /// The history backfill. Internal to Syndic's crates.
    #[doc(hidden)]
    pub backfill: super::backfill::Backfill,
}

/// The name up to release 0.2.0.
#[doc(hidden)]
pub use StatusBoard as Board;

fn read<T: Clone>(place: &Mutex<T>) -> Option<T> {
    place.lock().ok().map(|value| value.clone())
}

fn write<T>(place: &Mutex<T>, change: impl FnOnce(&mut T)) {
    if let Ok(mut value) = place.lock() {
        change(&mut value);
    }
}

/// Adds to a counter.
pub fn add(tally: &AtomicU64, more: u64) {
    tally.fetch_add(more, Ordering::Relaxed);
}

impl StatusBoard {
    /// Records a write to the vote journal and its duration.
    pub fn note_journal_write(&self, took: Duration) {
        add(&self.tallies.journal_writes, 1);
        add(&self.tallies.journal_microseconds, took.as_micros() as u64);
        self.latencies.journal.observe(took.as_secs_f64());
    }

    /// Publishes the consensus thread's status.
    pub fn post_agreement(&self, report: AgreementReport) {
        write(&self.agreement, |place| *place = Some(report));
        write(&self.reported, |place| *place = Some(Instant::now()));
    }

    /// The time since the consensus thread last reported. It normally reports ten times a second.
    pub fn agreement_silence(&self) -> Duration {
        read(&self.reported).flatten().map_or(Duration::ZERO, |at| at.elapsed())
    }

    pub fn post_health(&self, health: Health) {
        write(&self.health, |place| *place = Some((Instant::now(), health)));
    }

    /// The age and content of the health monitor's latest findings.
    pub fn health(&self) -> Option<(Duration, Health)> {
        read(&self.health).flatten().map(|(at, health)| (at.elapsed(), health))
    }

    /// The consensus thread's latest status; `None` before its first report.
    pub fn agreement(&self) -> Option<AgreementReport> {
        read(&self.agreement).flatten()
    }

    /// Publishes an epoch's leader slot statistics up to the last executed block. Jailing uses the same figures.
    pub fn post_turns(&self, epoch: Epoch, turns: Turns) {
        write(&self.turns, |place| *place = Some((epoch, turns)));
    }

    /// An epoch's leader slot statistics; `None` until this process has executed a block of that epoch.
    pub fn turns(&self, epoch: Epoch) -> Option<Turns> {
        read(&self.turns).flatten().filter(|(of, _)| *of == epoch).map(|(_, turns)| turns)
    }

    /// Internal: records how many transactions a block executed, and how many of them it applied.
    #[doc(hidden)]
    pub fn post_counts(&self, height: Height, executed: usize, applied: usize) {
        const BLOCKS_MAX: usize = 64;
        write(&self.counts, |counts| {
            counts.insert(height, (executed, applied));
            if counts.len() > BLOCKS_MAX {
                counts.pop_first();
            }
        });
    }

    /// Internal: those two numbers, for one of the newest blocks.
    #[doc(hidden)]
    pub fn counts(&self, height: Height) -> Option<(usize, usize)> {
        self.counts.lock().ok()?.get(&height).copied()
    }

    /// Internal: records that this process signs for all validators, as `syndic-node dev` does.
    #[doc(hidden)]
    pub fn simulate_validators(&self) {
        self.is_simulating.store(true, Ordering::Relaxed);
    }

    /// Internal: whether it does. All validators then count as connected.
    #[doc(hidden)]
    pub fn is_simulating(&self) -> bool {
        self.is_simulating.load(Ordering::Relaxed)
    }

    pub(crate) fn post_topology(&self, topology: Topology) {
        write(&self.topology, |place| *place = Arc::new(topology));
    }

    /// Internal: this node's place in the network, as the health monitor last saw it.
    #[doc(hidden)]
    pub fn topology(&self) -> Arc<Topology> {
        read(&self.topology).unwrap_or_default()
    }

    /// Internal: publishes the interval between this node's batches on long links.
    #[doc(hidden)]
    pub fn post_seal_interval(&self, interval: Option<Duration>) {
        write(&self.seal_interval, |place| *place = interval);
    }

    /// Internal: that interval; `None` on short links.
    #[doc(hidden)]
    pub fn seal_interval(&self) -> Option<Duration> {
        read(&self.seal_interval).flatten()
    }

    /// Internal: publishes the leader of the view in which consensus asks for something.
    #[doc(hidden)]
    pub fn post_leader(&self, leader: Option<InstitutionCode>) {
        write(&self.leader, |place| *place = leader);
    }

    /// Internal: that leader.
    #[doc(hidden)]
    pub fn leader(&self) -> Option<InstitutionCode> {
        read(&self.leader).flatten()
    }

    /// Internal: records that the attestation certificate of a height is stored.
    #[doc(hidden)]
    pub fn post_attested(&self, height: Height) {
        self.attested.fetch_max(height.get(), Ordering::Release);
        self.attested_stored.notify_waiters();
    }

    /// Internal: completes at the first `post_attested` after this call.
    #[doc(hidden)]
    pub fn next_attested(&self) -> Notified<'_> {
        self.attested_stored.notified()
    }

    /// Records a peer's status. Only members' nodes are peers, which bounds the map.
    pub fn post_peer(&self, key: PublicKey, report: PeerReport) {
        write(&self.peers, |peers| {
            peers.insert(key, report);
        });
    }

    /// Internal: records a status that arrives now. It has probably taken `delay`, and at most `age_max`.
    #[doc(hidden)]
    pub fn post_status(&self, key: PublicKey, mut status: NodeStatus, delay: Duration, age_max: Duration) {
        let heard = super::clock::now().saturating_sub(age_max.as_millis() as u64);
        if age_max <= CLOCK_READING_AGE_MAX {
            write(&self.clock_read, |place| *place = Some(Instant::now()));
        }
        write(&self.peers, |peers| {
            status.clock = if age_max <= CLOCK_READING_AGE_MAX {
                status.clock.saturating_add(delay.as_millis() as u64).saturating_sub(age_max.as_millis() as u64)
            } else {
                Timestamp::new(heard.get().saturating_add_signed(peers.get(&key).map_or(0, offset_of)))
            };
            peers.insert(key, PeerReport { status, heard });
        });
    }

    /// Drops the reports of nodes that are not in `present`, so that a former peer no longer counts towards the
    /// estimate of the chain's height.
    pub fn keep_peers(&self, present: &BTreeSet<PublicKey>) {
        write(&self.peers, |peers| peers.retain(|key, _| present.contains(key)));
    }

    /// The latest status of each peer.
    pub fn peers(&self) -> BTreeMap<PublicKey, PeerReport> {
        read(&self.peers).unwrap_or_default()
    }

    /// Counts equivocation evidence and returns whether it was kept. One piece is kept per validator and epoch, so that
    /// one validator cannot crowd out evidence against others. When the list is full, the oldest epoch's evidence is
    /// evicted.
    pub fn post_evidence(&self, evidence: Evidence) -> bool {
        add(&self.tallies.evidence_seen, 1);
        let mut is_kept = false;
        write(&self.evidence, |kept| {
            let offender = |of: &Evidence| of.offence().map(|(validator, epoch, _)| (epoch, validator));
            let new = offender(&evidence);
            if let Err(place) = kept.binary_search_by_key(&new, offender) {
                kept.insert(place, evidence);
                let gone = kept.drain(..kept.len().saturating_sub(EVIDENCE_MAX)).count();
                is_kept = place >= gone;
            }
        });
        is_kept
    }

    /// The newest evidence seen since the start, ascending by epoch.
    pub fn evidence(&self) -> Vec<Evidence> {
        read(&self.evidence).unwrap_or_default()
    }

    /// Records why the node is exiting or, if `is_passing`, entering read-only mode. The first fault is kept, except
    /// that a fatal one replaces a temporary one.
    pub fn post_fault(&self, report: String, is_passing: bool) {
        write(&self.fault, |place| {
            if place.as_ref().is_none_or(|fault| fault.is_passing && !is_passing) {
                *place = Some(Fault { report, is_passing });
            }
        });
        self.is_resting.fetch_or(is_passing, Ordering::Release);
    }

    /// Records why the node is about to exit, replacing any earlier fault, and enters read-only mode until then.
    pub fn post_end(&self, report: String) {
        write(&self.fault, |place| *place = Some(Fault { report, is_passing: false }));
        self.is_resting.store(true, Ordering::Release);
    }

    /// Whether the node is in read-only mode: it does not vote, accept transactions or write to disk.
    pub fn is_resting(&self) -> bool {
        self.is_resting.load(Ordering::Acquire)
    }

    /// Why the node is exiting or in read-only mode, if it is.
    pub fn fault(&self) -> Option<Fault> {
        read(&self.fault).flatten()
    }

    /// Publishes why the node cannot catch up and what the operator should do; `None` clears it.
    pub fn post_lack(&self, lack: Option<String>) {
        write(&self.lack, |place| *place = lack);
    }

    /// Why this node cannot catch up, or else why the validators cannot make progress, with advice for the operator.
    pub fn lack(&self) -> Option<String> {
        read(&self.lack).flatten().or_else(|| self.agreement()?.disagreement)
    }

    /// Updates the links to the institution's other machines. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn post_machines(&self, change: impl FnOnce(&mut Machines)) {
        write(&self.machines, change);
    }

    /// The links to the institution's other machines. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn machines(&self) -> Machines {
        read(&self.machines).unwrap_or_default()
    }

    /// Publishes the directory that holds the vote journal. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn post_journal_directory(&self, directory: PathBuf) {
        write(&self.journal_directory, |place| *place = Some(directory));
    }

    /// The directory that holds the vote journal, once it is published. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn journal_directory(&self) -> Option<PathBuf> {
        read(&self.journal_directory).flatten()
    }

    /// Replaces the warnings about credentials, certificates and reloads, each a key and a text. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn post_access_warnings(&self, warnings: Vec<(String, String)>) {
        write(&self.access_warnings, |place| *place = warnings);
    }

    pub(crate) fn post_progress(&self, progress: Progress) {
        write(&self.progress, |place| *place = Some(progress));
    }

    pub(crate) fn progress(&self) -> Option<Progress> {
        read(&self.progress).flatten()
    }

    pub(crate) fn post_findings(&self, findings: Vec<(String, String)>) {
        write(&self.findings, |place| *place = findings);
    }

    /// The health monitor's warnings and problem, each a constant key and a text. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn findings(&self) -> Vec<(String, String)> {
        read(&self.findings).unwrap_or_default()
    }

    pub(crate) fn access_warnings(&self) -> Vec<(String, String)> {
        read(&self.access_warnings).unwrap_or_default()
    }

    /// How far this node's clock is ahead of the median of its peers' clocks, in milliseconds, from their reports of
    /// the last 30 seconds.
    pub fn clock_offset(&self, now: Timestamp) -> Option<i64> {
        let peers = self.peers();
        let fresh = peers.values().filter(|report| now.since(report.heard) < 30_000);
        let mut ahead: Vec<i64> = fresh.map(|report| -offset_of(report)).collect();
        ahead.sort_unstable();
        ahead.get(ahead.len() / 2).copied()
    }

    /// Internal: the same, unless all recent reports were too slow to show a clock.
    #[doc(hidden)]
    pub fn measured_clock_offset(&self, now: Timestamp) -> Option<i64> {
        let is_recent = read(&self.clock_read).flatten().is_some_and(|at| at.elapsed() < Duration::from_secs(30));
        self.clock_offset(now).filter(|_| is_recent)
    }
}

/// How far a peer's clock was ahead of this node's at its last report, in milliseconds.
pub fn offset_of(report: &PeerReport) -> i64 {
    let (theirs, ours) = (report.status.clock.get(), report.heard.get());
    let ahead = i64::try_from(theirs.saturating_sub(ours)).unwrap_or(i64::MAX);
    ahead.saturating_sub(i64::try_from(ours.saturating_sub(theirs)).unwrap_or(i64::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::hash::Digest;
    use syndic_types::signature::{SecretKey, Signature};
    use syndic_types::validator_set::ValidatorIndex;
    use syndic_types::vote::{Subject, Vote};

    #[test]
    fn who_lies_in_every_epoch_leaves_room_for_evidence_against_others() {
        let evidence = |validator, epoch| {
            let (validator, epoch, signature) =
                (ValidatorIndex(validator), Epoch::new(epoch), Signature::Ed25519([0; 64]));
            let vote = |subject| Box::new(Vote { epoch, view: View::new(1), subject, validator, signature });
            Evidence::Votes { first: vote(Subject::Nullify), second: vote(Subject::Finalize(Digest::ZERO)) }
        };
        let board = StatusBoard::default();
        for epoch in 0..=200 {
            assert!(board.post_evidence(evidence(3, epoch)) && !board.post_evidence(evidence(3, epoch)));
        }
        assert!(board.post_evidence(evidence(0, 200)) && !board.post_evidence(evidence(0, 1)));
        assert!(board.evidence().len() == EVIDENCE_MAX && board.evidence().contains(&evidence(0, 200)));
    }

    #[test]
    fn who_is_no_peer_any_more_has_no_word() {
        let board = StatusBoard::default();
        let [stays, leaves] = [1, 2].map(|seed| SecretKey::from_seed(&[seed; 32]).public());
        let status =
            NodeStatus { epoch: Epoch::ZERO, view: View::ZERO, height: Height::new(u64::MAX), clock: Timestamp::ZERO };
        for key in [stays, leaves] {
            board.post_peer(key, PeerReport { status, heard: Timestamp::ZERO });
        }
        board.keep_peers(&BTreeSet::from([stays]));
        assert!(board.peers().keys().eq([&stays]));
    }
}

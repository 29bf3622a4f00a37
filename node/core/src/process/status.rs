//! What the node's threads say of themselves, for status and metrics: written by one, read by many, never waited for.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};
use syndic_consensus::agreement::{RecentView, VotingState};
use syndic_consensus::turns::Turns;
use syndic_types::evidence::Evidence;
use syndic_types::message::NodeStatus;
use syndic_types::numbers::{Epoch, Height, Timestamp, View};
use syndic_types::signature::PublicKey;
use syndic_types::validator_set::ValidatorIndex;

/// What the monitor found.
#[derive(Debug, Clone, Default)]
pub struct Health {
    /// Why the node does not follow a living chain. It is then neither synced, nor ready, nor voting.
    pub problem: Option<String>,
    /// Whether its threads have been stalled for so long that it should be restarted.
    pub is_dead: bool,
    /// Whether it is so far behind the others that its votes come too late.
    pub is_far_behind: bool,
    pub warnings: Vec<String>,
    /// The fewest turns that any validator's reveal chain has links for.
    pub reveal_links_left: Option<u64>,
}

/// Evidence that is kept, to accuse with.
const EVIDENCE_MAX: usize = 64;

/// What the agreement thread last said.
#[derive(Debug, Clone)]
pub struct AgreementReport {
    /// The epoch in force.
    pub epoch: Epoch,
    /// The present view.
    pub view: View,
    /// Its leader.
    pub leader: ValidatorIndex,
    /// The last final height.
    pub final_height: Height,
    /// Whether the node votes, and if not, why.
    pub voting: VotingState,
    /// The last views.
    pub recent: Vec<RecentView>,
    /// The newest view in which this node voted.
    pub last_vote: Option<View>,
    /// Who found what where no result can get a quorum any more, and what to do.
    pub disagreement: Option<String>,
}

/// What a peer last said of itself.
#[derive(Debug, Clone, Copy)]
pub struct PeerReport {
    /// Its words.
    pub status: NodeStatus,
    /// When they came, by this node's clock.
    pub heard: Timestamp,
}

/// Why the node stops or rests.
#[derive(Debug, Clone)]
pub struct Fault {
    /// What happened, and what to do.
    pub report: String,
    /// Whether the node only rests until the disk serves again.
    pub is_passing: bool,
}

macro_rules! tallies {
    ($($(#[doc = $doc:literal])+ $name:ident,)*) => {
        /// Counts since the start, all growing.
        #[derive(Debug, Default)]
        pub struct Tallies { $($(#[doc = $doc])+ pub $name: AtomicU64,)* }

        impl Tallies {
            /// Name, meaning and value of each, for metrics.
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

/// The board.
#[derive(Default)]
pub struct StatusBoard {
    agreement: Mutex<Option<AgreementReport>>,
    reported: Mutex<Option<Instant>>,
    health: Mutex<Option<(Instant, Health)>>,
    turns: Mutex<Option<(Epoch, Turns)>>,
    peers: Mutex<BTreeMap<PublicKey, PeerReport>>,
    evidence: Mutex<Vec<Evidence>>,
    fault: Mutex<Option<Fault>>,
    lack: Mutex<Option<String>>,
    is_resting: AtomicBool,
    /// The newest attested height.
    pub attested: AtomicU64,
    /// Transactions that wait to be sealed.
    pub waiting_to_seal: AtomicU64,
    /// Final blocks that wait to be executed.
    pub waiting_to_execute: AtomicU64,
    /// Counts.
    pub tallies: Tallies,
    /// How long the steps take.
    pub latencies: super::latencies::Latencies,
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

/// Adds to a count.
pub fn add(tally: &AtomicU64, more: u64) {
    tally.fetch_add(more, Ordering::Relaxed);
}

impl StatusBoard {
    /// Counts a write of the vote journal.
    pub fn note_journal_write(&self, took: Duration) {
        add(&self.tallies.journal_writes, 1);
        add(&self.tallies.journal_microseconds, took.as_micros() as u64);
        self.latencies.journal.observe(took.as_secs_f64());
    }

    /// Posts what the agreement thread says.
    pub fn post_agreement(&self, report: AgreementReport) {
        write(&self.agreement, |place| *place = Some(report));
        write(&self.reported, |place| *place = Some(Instant::now()));
    }

    /// How long the agreement thread has not reported; it does so ten times a second.
    pub fn agreement_silence(&self) -> Duration {
        read(&self.reported).flatten().map_or(Duration::ZERO, |at| at.elapsed())
    }

    pub fn post_health(&self, health: Health) {
        write(&self.health, |place| *place = Some((Instant::now(), health)));
    }

    /// What the health monitor last found, and how long ago.
    pub fn health(&self) -> Option<(Duration, Health)> {
        read(&self.health).flatten().map(|(at, health)| (at.elapsed(), health))
    }

    /// What the agreement thread last said; none before it started.
    pub fn agreement(&self) -> Option<AgreementReport> {
        read(&self.agreement).flatten()
    }

    /// Posts what the turns of an epoch came to, up to the last executed block: the same by which validators are jailed.
    pub fn post_turns(&self, epoch: Epoch, turns: Turns) {
        write(&self.turns, |place| *place = Some((epoch, turns)));
    }

    /// What the turns of an epoch came to; none before a block of it was executed since the start.
    pub fn turns(&self, epoch: Epoch) -> Option<Turns> {
        read(&self.turns).flatten().filter(|(of, _)| *of == epoch).map(|(_, turns)| turns)
    }

    /// Posts what a peer says of itself. Peers are members' nodes, so they are bounded.
    pub fn post_peer(&self, key: PublicKey, report: PeerReport) {
        write(&self.peers, |peers| {
            peers.insert(key, report);
        });
    }

    /// Forgets what all others said: nobody who is no peer any more counts among those who say how far the chain is.
    pub fn keep_peers(&self, present: &BTreeSet<PublicKey>) {
        write(&self.peers, |peers| peers.retain(|key, _| present.contains(key)));
    }

    /// What the peers last said.
    pub fn peers(&self) -> BTreeMap<PublicKey, PeerReport> {
        read(&self.peers).unwrap_or_default()
    }

    /// Posts evidence; tells whether it is kept: one of each validator and epoch, so that nobody's lies leave no room for those
    /// of others, and that of the oldest epoch makes room. All of it is counted.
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

    /// Posts why the node stops or rests; the first reason stays, but one to stop takes the place of one to rest.
    pub fn post_fault(&self, report: String, is_passing: bool) {
        write(&self.fault, |place| {
            if place.as_ref().is_none_or(|fault| fault.is_passing && !is_passing) {
                *place = Some(Fault { report, is_passing });
            }
        });
        self.is_resting.fetch_or(is_passing, Ordering::Release);
    }

    /// Posts why the node ends, in place of what was posted before; until then it rests.
    pub fn post_end(&self, report: String) {
        write(&self.fault, |place| *place = Some(Fault { report, is_passing: false }));
        self.is_resting.store(true, Ordering::Release);
    }

    /// Whether the node rests: it votes for nothing, takes nothing in and writes nothing.
    pub fn is_resting(&self) -> bool {
        self.is_resting.load(Ordering::Acquire)
    }

    /// Why the node stops or rests, if it does.
    pub fn fault(&self) -> Option<Fault> {
        read(&self.fault).flatten()
    }

    /// Posts what the node lacks to catch up, and what to do; nothing if it lacks nothing.
    pub fn post_lack(&self, lack: Option<String>) {
        write(&self.lack, |place| *place = lack);
    }

    /// What the node lacks to catch up, or all validators to go on, and what to do.
    pub fn lack(&self) -> Option<String> {
        read(&self.lack).flatten().or_else(|| self.agreement()?.disagreement)
    }

    /// How far this node's clock is ahead of the median of its peers', in milliseconds, by what they said in the
    /// last half minute.
    pub fn clock_offset(&self, now: Timestamp) -> Option<i64> {
        let peers = self.peers();
        let fresh = peers.values().filter(|report| now.since(report.heard) < 30_000);
        let mut ahead: Vec<i64> = fresh.map(|report| -offset_of(report)).collect();
        ahead.sort_unstable();
        ahead.get(ahead.len() / 2).copied()
    }
}

/// How far a peer's clock was ahead of ours when its words came, in milliseconds.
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

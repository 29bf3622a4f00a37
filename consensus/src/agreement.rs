//! The agreement core: weighted Simplex over lists of batch digests, a state machine without I/O.
//!
//! Source: Chan and Pass, "Simplex Consensus: A Simple and Fast Consensus Protocol" (2023), section 2; a vote for the
//! dummy block is a nullification here. In every view one leader proposes one block on a notarized block, such that
//! all views between are nullified. Validators notarize the first valid proposal, or nullify the view when its time
//! is over. A quorum (more than two thirds of the weight) under a notarization or a nullification ends the view; who
//! ends it by a notarization without having nullified it votes to finalize. A quorum of finalizations makes the
//! block and all its ancestors final.
//!
//! Where we deviate:
//! - votes are weighted, and leaders follow the election's schedule instead of a random choice;
//! - the leader's timer runs only while there is something to order or the idle interval is over;
//! - a leader that missed its last turn gets a short timer, except at every fourth of its turns, and none while it is silent;
//! - own votes are counted again after a restart, and resent with back-off while nothing moves;
//! - agreement runs ahead of execution by a bounded number of heights, by attestations of results;
//! - a validator votes only after a quorum has recorded its start, against a disk that was rolled back;
//! - an epoch ends: its last block is the first one whose time reaches the end, and what is proposed after it, empty and at
//!   the same height, only makes it final. Then the core does nothing but attest, until the next one takes over.
//!
//! What always holds: every vote passes [`journal::Journal::permits`]; the certificate by which a view was left comes
//! out before any later promise; heights come out as final once each, in order.

mod gathering;
mod interface;

mod attesting;
mod certificates;
mod chain;
mod journal;
mod judging;
mod listing;
mod pool;
mod proposing;
mod recovery;
mod resending;
mod sketch;
mod starting;
mod timing;
mod votes;
mod voting;

pub use attesting::Disagreement;
pub use interface::{
    BatchInfo, Config, Fetch, Input, Me, Output, Promise, Proven, RecentView, Recovered, StopReason, Timer, To,
    ViewEnd, VotingState,
};
pub use sketch::Sketch;

use crate::distance::Distance;
use crate::leader_schedule::LeaderSchedule;
use attesting::Attestations;
use certificates::Certificates;
use chain::Chain;
use journal::Journal;
use listing::OwnSlots;
use pool::BatchPool;
use proposing::Proposals;
use resending::Resending;
use starting::Starts;
use std::collections::{BTreeMap, VecDeque};
use syndic_types::certificate::Certificate;
use syndic_types::hash::Digest;
use syndic_types::message::Message;
use syndic_types::numbers::{Height, Timestamp, View};
use syndic_types::reveal::RevealCursor;
use syndic_types::validator_set::ValidatorIndex;
use timing::Timing;
use votes::Tallies;

/// Views remembered for status pages.
const RECENT_MAX: usize = 16;

/// The state of one node in the agreement of one epoch.
#[derive(Clone)]
pub struct Simplex {
    config: Config,
    schedule: LeaderSchedule,
    /// The view that the node is in.
    view: View,
    chain: Chain,
    certificates: Certificates,
    proposals: Proposals,
    /// The view whose proposal was found invalid, so that it is not judged again.
    proposals_refused: Option<View>,
    tallies: Tallies,
    journal: Journal,
    pool: BatchPool,
    /// The last link that was checked of each validator's reveal chain.
    reveals: BTreeMap<ValidatorIndex, RevealCursor>,
    attestations: Attestations,
    starts: Starts,
    timing: Timing,
    distance: Distance,
    own_slots: OwnSlots,
    resending: Resending,
    stopped: Option<StopReason>,
    recent: VecDeque<RecentView>,
    outputs: Vec<Output>,
}

/// The name up to release 0.2.0.
#[doc(hidden)]
pub use Simplex as Agreement;

impl Simplex {
    /// Takes in what happened and says what is to be done, in order.
    pub fn step(&mut self, now: Timestamp, input: Input) -> Vec<Output> {
        // What was on its way to the core of another epoch says nothing about this one.
        if input.epoch().is_some_and(|epoch| epoch != self.config.set.epoch()) {
            return Vec::new();
        }
        if self.timing.was_set_back(now) {
            self.timing.enter();
            self.moved(now);
        }
        match input {
            // Rule 3: the first valid proposal of a view is notarized.
            Input::Proposal(proposal) => self.on_proposal(proposal),
            // Rules 3 to 6: votes add up to certificates.
            Input::Vote(vote) => self.on_vote(now, vote),
            // Rules 4, 6 and 8: certificates end views, however far ahead.
            Input::Certificate(certificate) => self.on_certificate(now, certificate),
            Input::Attestation(vote) => self.on_attestation(now, vote),
            Input::Attested(certificate) => self.on_attested(certificate),
            Input::Start(start) => self.on_start(now, &start),
            Input::StartRecord(record) => self.on_start_record(now, &record),
            // Rule 2: what a quorum holds can be listed.
            Input::Announced { epoch: _, from, batches } => self.on_announced(now, from, batches),
            Input::BatchHeld(info) => self.on_batch_held(now, info),
            Input::Block(block) => self.on_block(block),
            Input::FinalBlocks { blocks, finality } => self.on_final_blocks(now, blocks, finality),
            Input::Executed { height, block, state_root, receipts_root, next_terms } => {
                self.on_executed(height, block, (state_root, receipts_root), next_terms);
            }
            // Rules 1 and 5: a view whose time is over is nullified.
            Input::Timer(Timer::Leader) => self.on_leader_timer(now),
            Input::Timer(Timer::Idle) => self.on_idle_timer(),
            Input::Timer(Timer::Judge | Timer::Announce) => {}
            // Rule 8: while nothing moves, what matters is sent again.
            Input::Timer(Timer::Resend) => self.on_resend_timer(now),
        }
        self.advance(now);
        std::mem::take(&mut self.outputs)
    }

    /// Takes the host's latest measurement of its links, which applies from the next step on.
    pub fn set_distance(&mut self, distance: Distance) {
        self.distance = distance;
        self.pool.set_relayed(distance == Distance::RELAYED, &self.config.set);
    }

    /// Does what the state now allows: finalize (rule 7), announce, notarize (rule 3), propose (rule 2), start timers (rule 1).
    fn advance(&mut self, now: Timestamp) {
        // Blocks come by many ways, and any may be the last that was lacking.
        if self.chain.take_new_blocks() {
            self.try_finalize(now);
        }
        self.announce_new(now);
        if self.chain.is_closed() {
            return;
        }
        self.judge(now);
        self.propose(now);
        self.start_timers(now);
    }

    fn out(&mut self, output: Output) {
        self.outputs.push(output);
    }

    fn send_all(&mut self, message: Message) {
        self.out(Output::Send(To::All, message));
    }

    /// Enters a view: what was known of it before counts at once.
    fn enter(&mut self, now: Timestamp, view: View) {
        assert!(view > self.view, "views only grow");
        self.view = view;
        self.schedule.move_to(view);
        self.timing.enter();
        self.moved(now);
    }

    fn remember_view(&mut self, certificate: &Certificate, end: ViewEnd) {
        let view = certificate.view;
        let mut voters = self.tallies.voters(view);
        voters.extend(certificate.signatures.signers());
        let missing = self.config.set.indices().filter(|index| !voters.contains(index)).collect();
        self.recent.push_back(RecentView { view, leader: self.schedule.leader(view), end, missing });
        if self.recent.len() > RECENT_MAX {
            self.recent.pop_front();
        }
    }

    /// The place of this validator, if it may sign now.
    fn signer(&self) -> Option<&Me> {
        let may_sign = self.stopped.is_none() && self.starts.is_confirmed();
        self.config.me.as_ref().filter(|_| may_sign)
    }

    fn own_index(&self) -> Option<ValidatorIndex> {
        self.config.me.as_ref().map(|me| me.index)
    }

    fn stop(&mut self, reason: StopReason) {
        if self.stopped.is_none()
            && (self.config.me.is_some() || matches!(reason, StopReason::ConflictingFinalization { .. }))
        {
            self.stopped = Some(reason.clone());
            self.out(Output::StopVoting { reason });
        }
    }

    /// What the core of the next epoch begins with, once this one's last block is final and its result attested. What the
    /// vote journal has of that epoch comes from the host.
    pub fn end(&self) -> Recovered {
        let stopped = self.stopped.clone();
        let (ordered, batches) = (self.chain.ordered_until(), self.pool.held_all());
        let (last_final, last_final_digest) = (self.chain.last_final().clone(), self.chain.last_final_digest());
        Recovered { ordered, stopped, batches, ..Recovered::new(last_final, last_final_digest) }
    }

    /// The view that the node is in.
    pub const fn view(&self) -> View {
        self.view
    }

    /// The leader of a view.
    pub fn leader_of(&self, view: View) -> ValidatorIndex {
        self.schedule.leader(view)
    }

    /// Height and digest of the last final block.
    pub fn last_final(&self) -> (Height, Digest) {
        (self.chain.last_final().height, self.chain.last_final_digest())
    }

    /// Whether this node votes, and if not, why.
    pub fn voting_state(&self) -> VotingState {
        match (&self.config.me, &self.stopped) {
            (_, Some(reason)) => VotingState::Stopped { reason: reason.clone() },
            (None, None) => VotingState::Observer,
            (Some(_), None) if self.starts.is_confirmed() => VotingState::Voting,
            (Some(_), None) => VotingState::WaitingForStartRecords { recorded: self.starts.recorders() },
        }
    }

    /// The last views that ended, oldest first.
    pub fn missed_recent(&self) -> Vec<RecentView> {
        self.recent.iter().cloned().collect()
    }
}

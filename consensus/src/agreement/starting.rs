//! Starts: a validator votes only after a quorum, itself included, has durably recorded its start. So a disk that was
//! rolled back, or a copy of it, stops before it votes, and for good:
//!
//! - whoever knows a newer start, or an equal counter of another start, answers with it;
//! - an image of the same run counts on as if nothing had happened: so before they record a start, others send its
//!   validator what they know and a rolled-back journal lacks, that is what its key signed in views that are not
//!   final, and the newest certificates, which move it past the views that are;
//! - they also send the newest vote that they saw of it, however old: a journal that lacks it was rolled back;
//! - the process that a new start replaces, should it still run, is sent that start. A peer has one connection for both
//!   processes, so the start is passed on to all peers, and each repeats it to that validator;
//! - each epoch has starts of its own, which its members announce as they enter it, one after the other: who comes later is
//!   shown what was said before.

use super::pool::LastChosen;
use super::resending::is_over;
use super::{Output, Promise, Simplex, StopReason, To};
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::codec::List;
use syndic_types::message::{ANNOUNCED_MAX, Message};
use syndic_types::numbers::Timestamp;
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};
use syndic_types::verified::Verified;
use syndic_types::vote::{Start, StartRecord, Vote};

/// A new start of one validator is recorded at most once in so many milliseconds: each costs a write.
const RECORD_PAUSE: u64 = 1_000;
/// A repeated start is answered at most once in so many milliseconds. Anybody can replay one, and the answers count towards this
/// node's rate limit at the starter.
const ANSWER_PAUSE: u64 = 20;
/// Every peer verifies and answers a start that is passed on to it, so that is done only a few times.
const RELAYS: u8 = 4;
/// Views whose certificates are shown to a validator that starts.
const SHOWN_VIEWS: usize = 2;

/// The newest start of each validator, and who has recorded ours.
#[derive(Debug, Clone, Default)]
pub(super) struct Starts {
    newest: BTreeMap<ValidatorIndex, Verified<Start>>,
    recorded_at: BTreeMap<ValidatorIndex, Timestamp>,
    /// When each validator was last answered for its newest start (`true`), and for another one.
    answered_at: BTreeMap<(ValidatorIndex, bool), Timestamp>,
    /// How often a start that replaced another one of this epoch is still to be passed on to all.
    relays: BTreeMap<ValidatorIndex, u8>,
    /// The vote of each validator with the highest view, also if that view is final.
    last_votes: BTreeMap<ValidatorIndex, Vote>,
    own: Option<Verified<Start>>,
    recorded_by: BTreeSet<ValidatorIndex>,
    is_confirmed: bool,
}

impl Starts {
    pub(super) fn recover(&mut self, starts: Vec<Verified<Start>>) {
        for start in starts {
            let newest = self.newest.entry(start.validator).or_insert_with(|| start.clone());
            if start.counter > newest.counter {
                *newest = start;
            }
        }
    }

    pub(super) fn note_vote(&mut self, vote: &Vote) {
        if self.last_votes.get(&vote.validator).is_none_or(|last| last.view < vote.view) {
            self.last_votes.insert(vote.validator, *vote);
        }
    }

    pub(super) const fn is_confirmed(&self) -> bool {
        self.is_confirmed
    }

    /// Who has recorded our start.
    pub(super) fn recorders(&self) -> Vec<ValidatorIndex> {
        self.recorded_by.iter().copied().collect()
    }

    /// Our start, as long as it is not confirmed.
    pub(super) fn unconfirmed(&self) -> Option<&Verified<Start>> {
        self.own.as_ref().filter(|_| !self.is_confirmed)
    }

    /// Whether another new start of a validator may be recorded now.
    fn may_record(&mut self, starter: ValidatorIndex, now: Timestamp) -> bool {
        let may = self.recorded_at.get(&starter).is_none_or(|at| is_over(*at, RECORD_PAUSE, now));
        if may {
            self.recorded_at.insert(starter, now);
        }
        may
    }

    /// Whether a start that is not new may be answered now.
    fn may_answer(&mut self, starter: ValidatorIndex, is_newest: bool, now: Timestamp) -> bool {
        let may = self.answered_at.get(&(starter, is_newest)).is_none_or(|at| is_over(*at, ANSWER_PAUSE, now));
        if may {
            self.answered_at.insert((starter, is_newest), now);
        }
        may
    }

    fn record(&mut self, by: ValidatorIndex, set: &ValidatorSet) -> bool {
        self.recorded_by.insert(by);
        let was_confirmed = self.is_confirmed;
        self.is_confirmed = set.is_quorum(self.recorded_by.iter().copied());
        self.is_confirmed && !was_confirmed
    }
}

impl Simplex {
    /// Announces our start; our own record of it is the promise itself.
    pub(super) fn announce_start(&mut self) {
        let Some(me) = self.config.me.as_ref().filter(|_| self.stopped.is_none()) else { return };
        let (index, counter, nonce) = (me.index, self.config.start_counter, self.config.start_nonce);
        if let Some(newer) = self.starts.newest.get(&index).filter(|start| start.counter >= counter) {
            let newer = newer.counter;
            return self.stop(StopReason::NewerStart { own: counter, newer });
        }
        let start = Start::sign(counter, nonce, index, &self.config.set, &me.vote_key);
        self.starts.newest.insert(index, start.clone());
        self.starts.own = Some(start.clone());
        self.starts.record(index, &self.config.set);
        self.out(Output::Promise(Promise::Start(start)));
    }

    pub(super) fn on_start(&mut self, now: Timestamp, start: &Verified<Start>) {
        self.timing.hear(start.validator, now);
        if Some(start.validator) == self.own_index() {
            return self.on_own_start(start.counter, start.nonce);
        }
        let known = self.starts.newest.get(&start.validator).cloned();
        match known {
            // Recorded before: a repetition costs no write.
            Some(known) if known.counter == start.counter && known.nonce == start.nonce => {
                if !self.starts.may_answer(start.validator, true, now) {
                    return;
                }
                if self.resending.may_help(start.validator, now) {
                    self.show(start.validator);
                } else {
                    self.show_last_vote(start.validator);
                }
                if let Some(record) = self.sign_record(start) {
                    self.out(Output::Send(To::One(start.validator), Message::StartRecord(*record)));
                }
            }
            // Proves to the one who starts that something newer, or something else, is known.
            Some(known) if known.counter >= start.counter => {
                if self.starts.may_answer(start.validator, false, now) {
                    self.out(Output::Send(To::One(start.validator), Message::Start(*known)));
                }
            }
            // It comes again until a quorum has recorded it. Others may be that quorum: what only we know is shown at once.
            _ if !self.starts.may_record(start.validator, now) => {
                if self.resending.may_help(start.validator, now) {
                    self.show(start.validator);
                }
            }
            _ => {
                if self.starts.newest.insert(start.validator, start.clone()).is_some() {
                    self.starts.relays.insert(start.validator, RELAYS);
                }
                self.out(Output::KeepStart(start.clone()));
                self.pass_on_start(start);
                self.show(start.validator);
                self.record_start(start);
            }
        }
    }

    fn pass_on_start(&mut self, start: &Start) {
        let to = match self.starts.relays.get_mut(&start.validator).filter(|left| **left > 0) {
            Some(left) => {
                *left = left.saturating_sub(1);
                To::All
            }
            None => To::One(start.validator),
        };
        self.out(Output::Send(to, Message::Start(*start)));
    }

    /// A process that was replaced may have been cut off when it was first told.
    pub(super) fn repeat_starts(&mut self) {
        let others = self.starts.newest.values().filter(|start| Some(start.validator) != self.own_index());
        others.map(|start| **start).collect::<Vec<Start>>().iter().for_each(|start| self.pass_on_start(start));
    }

    fn show_last_vote(&mut self, starter: ValidatorIndex) {
        if let Some(vote) = self.starts.last_votes.get(&starter).copied() {
            self.out(Output::Send(To::One(starter), Message::Vote(vote)));
        }
    }

    /// Sends a validator that starts what its journal must have, or has to know before it may vote.
    fn show(&mut self, starter: ValidatorIndex) {
        self.show_last_vote(starter);
        let above = self.chain.final_view();
        let proposed = self.proposals.of(starter).map(|proposal| Message::Proposal((**proposal).clone()));
        let voted = self.tallies.of(starter).map(|vote| Message::Vote(**vote));
        let finalization = self.certificates.finalization(above).cloned();
        let newest = self.certificates.newest(above, SHOWN_VIEWS);
        let certificates =
            finalization.into_iter().chain(newest).map(|certificate| Message::Certificate(certificate.into_inner()));
        let own = self.starts.unconfirmed().map(|start| Message::Start(**start));
        let held = List::try_from(self.pool.held_in_turn(&mut LastChosen::new(), ANNOUNCED_MAX))
            .ok()
            .filter(|held| !held.is_empty());
        let held = held.map(|batches| Message::Announce { epoch: self.config.set.epoch(), batches });
        let shown: Vec<Message> = proposed.chain(voted).chain(certificates).chain(own).chain(held).collect();
        shown.into_iter().for_each(|message| self.out(Output::Send(To::One(starter), message)));
    }

    /// Answering needs no confirmation of one's own start, so that all may start at once.
    fn record_start(&mut self, start: &Start) {
        if let Some(record) = self.sign_record(start) {
            self.out(Output::Promise(Promise::StartRecord(record)));
        }
    }

    fn sign_record(&self, start: &Start) -> Option<Verified<StartRecord>> {
        let me = self.config.me.as_ref().filter(|_| self.stopped.is_none())?;
        Some(StartRecord::sign(start, me.index, &self.config.set, &me.vote_key))
    }

    pub(super) fn on_start_record(&mut self, now: Timestamp, record: &Verified<StartRecord>) {
        self.timing.hear(record.validator, now);
        let Some(own) = self.starts.own.as_ref().filter(|own| own.validator == record.starter) else { return };
        if (own.counter, own.nonce) == (record.counter, record.nonce) {
            // Another's word about a newer start of ours would prove nothing: only our own signature does.
            if self.starts.record(record.validator, &self.config.set) {
                self.confirmed(now);
            }
        }
    }

    /// Somebody shows a start that our key signed.
    fn on_own_start(&mut self, counter: u64, nonce: [u8; 16]) {
        let Some(own) = &self.starts.own else { return };
        let is_ours = (own.counter, own.nonce) == (counter, nonce);
        if counter >= own.counter && !is_ours {
            let own = own.counter;
            self.stop(StopReason::NewerStart { own, newer: counter });
        }
    }
}

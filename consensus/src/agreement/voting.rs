//! Votes: our own pass the journal, those of others are counted, contradictions become evidence.

use super::votes::{Counted, VIEWS_AHEAD};
use super::{Output, Promise, Simplex, StopReason, To};
use syndic_types::evidence::Evidence;
use syndic_types::message::Message;
use syndic_types::numbers::{Timestamp, View};
use syndic_types::verified::Verified;
use syndic_types::vote::{Subject, Vote};

impl Simplex {
    /// Signs a vote if the journal permits it: promised, sent, and counted like everybody's.
    pub(super) fn vote(&mut self, now: Timestamp, view: View, subject: Subject) {
        let Some(me) = self.signer() else { return };
        let is_over = self.chain.is_closed() || view <= self.chain.final_view();
        if is_over || !self.journal.permits(view, &subject) {
            return;
        }
        let vote = Vote::sign(view, subject, me.index, &self.config.set, &me.vote_key);
        self.journal.record_vote(&vote);
        self.out(Output::Promise(Promise::Vote(vote.clone())));
        self.count(now, vote);
    }

    pub(super) fn on_vote(&mut self, now: Timestamp, vote: Verified<Vote>) {
        self.timing.hear(vote.validator, now);
        let view = vote.view;
        // It was only late: a view ends with the votes of a quorum.
        if let Some(recent) = self.recent.iter_mut().rev().find(|recent| recent.view == view) {
            recent.missing.retain(|missing| *missing != vote.validator);
        }
        self.starts.note_vote(&vote);
        if Some(vote.validator) == self.own_index() && self.journal.ends_before(view) {
            return self.stop(StopReason::ForeignVote { view });
        }
        if view <= self.chain.final_view() {
            self.help(now, &vote);
            return;
        }
        if Some(vote.validator) == self.own_index() {
            if !self.journal.has_signed(view, &vote.subject) && !self.journal.has_forgotten(view) {
                self.stop(StopReason::ForeignVote { view });
            }
            return;
        }
        if view.since(self.view) <= VIEWS_AHEAD {
            self.count(now, vote);
        }
    }

    fn count(&mut self, now: Timestamp, vote: Verified<Vote>) {
        match self.tallies.count(vote.clone(), &self.config.set) {
            Counted::New(Some(certificate)) => self.on_certificate(now, certificate),
            Counted::New(None) | Counted::Known | Counted::Contradiction(None) => {}
            Counted::Contradiction(Some(first)) => {
                self.timing.equivocated(vote.validator);
                self.out(Output::Evidence(Evidence::Votes {
                    first: Box::new(first),
                    second: Box::new(vote.into_inner()),
                }));
            }
        }
    }

    /// Who still votes on what is final gets the proof that it is, at most once per resend interval.
    fn help(&mut self, now: Timestamp, vote: &Vote) {
        let is_just_late = vote.view == self.chain.final_view() && self.resending.is_newly_final(now);
        if is_just_late || Some(vote.validator) == self.own_index() || !self.resending.may_help(vote.validator, now) {
            return;
        }
        let finalization = self.certificates.finalization(self.chain.final_view());
        if let Some(finalization) = finalization.or_else(|| self.certificates.newest_finalization()) {
            let message = Message::Certificate((**finalization).clone());
            self.out(Output::Send(To::One(vote.validator), message));
        }
    }
}

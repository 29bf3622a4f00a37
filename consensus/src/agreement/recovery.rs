//! Starting from what the disk holds: own promises bind and count again, certificates give the view.

use super::attesting::Attestations;
use super::certificates::Certificates;
use super::chain::Chain;
use super::journal::Journal;
use super::listing::OwnSlots;
use super::pool::BatchPool;
use super::proposing::Proposals;
use super::resending::Resending;
use super::starting::Starts;
use super::timing::Timing;
use super::votes::Tallies;
use super::{BatchInfo, Config, Output, Promise, Recovered, Simplex};
use crate::distance::Distance;
use crate::leader_schedule::LeaderSchedule;
use std::collections::{BTreeMap, VecDeque};
use syndic_types::message::ANNOUNCED_MAX;
use syndic_types::numbers::{Timestamp, View};
use syndic_types::vote::Subject;

impl Simplex {
    /// Starts from what the disk holds; gives what is to be done first.
    pub fn new(config: Config, recovered: Recovered, now: Timestamp) -> (Self, Vec<Output>) {
        let epoch = (config.set.epoch(), config.ends);
        let last_final = (recovered.last_final.clone(), recovered.last_final_digest);
        let chain = Chain::new(epoch, last_final, recovered.ordered.clone());
        let first_view = chain.final_view().next().unwrap_or(View::MAX);
        let mut agreement = Self {
            schedule: LeaderSchedule::new(&config.set),
            view: first_view,
            chain,
            certificates: Certificates::default(),
            proposals: Proposals::default(),
            proposals_refused: None,
            tallies: Tallies::default(),
            journal: Journal::new(recovered.forgotten_below),
            pool: BatchPool::default(),
            reveals: BTreeMap::new(),
            attestations: Attestations::recover(recovered.attested.clone(), config.after),
            starts: Starts::default(),
            timing: Timing::default(),
            distance: Distance::default(),
            own_slots: OwnSlots::default(),
            resending: Resending::default(),
            stopped: None,
            recent: VecDeque::new(),
            outputs: Vec::new(),
            config,
        };
        agreement.schedule.move_to(first_view);
        agreement.recover_attestations(&recovered);
        let stopped = recovered.stopped.clone();
        agreement.recover(now, recovered);
        if let Some(reason) = stopped {
            agreement.stop(reason);
        }
        agreement.announce_start();
        agreement.moved(now);
        agreement.advance(now);
        let outputs = std::mem::take(&mut agreement.outputs);
        (agreement, outputs)
    }

    fn recover(&mut self, now: Timestamp, recovered: Recovered) {
        let Recovered { promises, certificates, blocks, starts, batches, .. } = recovered;
        self.starts.recover(starts);
        let last_final = self.chain.final_view();
        let own = self.own_index();
        let epoch = self.config.set.epoch();
        // A batch can be ordered in its epoch and the next.
        let can_be_ordered = |info: &BatchInfo| info.epoch.saturating_add(1) >= epoch;
        for info in batches.into_iter().filter(can_be_ordered) {
            if !self.chain.has_ordered(&info.digest) {
                self.pool.hold(info, own, &self.config.set);
            }
        }
        self.announce_again(ANNOUNCED_MAX);
        for block in blocks {
            self.chain.insert(block.digest(), block);
        }
        for certificate in certificates {
            if certificate.view >= last_final {
                if let Subject::Notarize(digest) | Subject::Finalize(digest) = certificate.subject {
                    self.chain.want(digest, certificate.view);
                }
                self.certificates.store(certificate);
            }
        }
        // A view that was left stays left: nothing is signed below it but what certificates ask for.
        if let Some(next) = self.certificates.highest_view().and_then(View::next).filter(|next| *next > self.view) {
            self.view = next;
            self.schedule.move_to(next);
        }
        for promise in promises {
            self.recover_promise(promise, last_final);
        }
        self.try_finalize(now);
        // A notarization may have been kept just before the vote to finalize was signed.
        self.finalize_after_restart(now);
    }

    fn recover_promise(&mut self, promise: Promise, last_final: View) {
        match promise {
            Promise::Proposal(proposal) if proposal.block.view > last_final => {
                let digest = proposal.block.digest();
                self.journal.record_proposal(&proposal);
                self.proposals.store(proposal, digest);
            }
            Promise::Vote(vote) if vote.view > last_final => {
                self.journal.record_vote(&vote);
                // One validator is no quorum: this completes no certificate.
                self.tallies.count(vote, &self.config.set);
            }
            Promise::Vote(vote) => self.journal.note_voted(vote.view),
            // Starts came with `starts`, attestations before; a record binds nobody.
            Promise::Proposal(_) | Promise::Attestation(_) | Promise::Start(_) | Promise::StartRecord(_) => {}
        }
    }

    /// The start was confirmed: what could not be signed before is signed now.
    pub(super) fn confirmed(&mut self, now: Timestamp) {
        self.timing.enter();
        self.finalize_after_restart(now);
        self.attest_open();
        self.moved(now);
    }

    fn finalize_after_restart(&mut self, now: Timestamp) {
        let Some(view) = self.view.checked_sub(1) else { return };
        if let Some(digest) = self.certificates.notarized(view) {
            // Signed only once the start is confirmed; then the resend of others brings it up again.
            self.vote(now, view, Subject::Finalize(digest));
        }
    }
}

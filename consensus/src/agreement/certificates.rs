//! Certificates by view: by them views end and blocks become final.
//!
//! - of each view and kind one certificate is stored, from the last final block's view on;
//! - a new one that ends the current view or a later one is kept and passed on once, before anything later is
//!   promised (rule 8);
//! - none is stored ahead of the current view: a quorum has ended its view, so the node enters the next one. A limit on that
//!   distance would only keep a node that was away from joining the others;
//! - once the epoch's last block is final, none counts any more.

use super::chain::Path;
use super::votes::VIEWS_AHEAD;
use super::{Fetch, Output, Proven, Simplex, StopReason, To, ViewEnd};
use std::collections::BTreeMap;
use syndic_types::block::Block;
use syndic_types::certificate::Certificate;
use syndic_types::hash::Digest;
use syndic_types::message::Message;
use syndic_types::numbers::{Timestamp, View};
use syndic_types::verified::Verified;
use syndic_types::vote::Subject;

/// So many blocks below a final one are fetched one by one; of a longer absence the final blocks are asked for
/// together.
const SINGLE_FETCH_MAX: u64 = 3;

#[derive(Debug, Default, Clone)]
struct OfView {
    notarization: Option<Verified<Certificate>>,
    nullification: Option<Verified<Certificate>>,
    finalization: Option<Verified<Certificate>>,
}

/// The certificates of the views from the last final block's on.
#[derive(Debug, Clone, Default)]
pub(super) struct Certificates {
    views: BTreeMap<View, OfView>,
}

/// The block that a notarization or finalization names.
fn named_block(certificate: &Certificate) -> Option<Digest> {
    match certificate.subject {
        Subject::Notarize(digest) | Subject::Finalize(digest) => Some(digest),
        Subject::Nullify => None,
    }
}

impl Certificates {
    /// Stores a certificate; `false` if there is one of its kind and view.
    pub(super) fn store(&mut self, certificate: Verified<Certificate>) -> bool {
        let of_view = self.views.entry(certificate.view).or_default();
        let place = match certificate.subject {
            Subject::Notarize(_) => &mut of_view.notarization,
            Subject::Nullify => &mut of_view.nullification,
            Subject::Finalize(_) => &mut of_view.finalization,
        };
        let is_new = place.is_none();
        if is_new {
            *place = Some(certificate);
        }
        is_new
    }

    pub(super) fn is_nullified(&self, view: View) -> bool {
        self.views.get(&view).is_some_and(|of_view| of_view.nullification.is_some())
    }

    /// The block notarized in a view; a finalization counts as a notarization.
    pub(super) fn notarized(&self, view: View) -> Option<Digest> {
        let of_view = self.views.get(&view)?;
        of_view.notarization.as_ref().or(of_view.finalization.as_ref()).and_then(|certificate| named_block(certificate))
    }

    pub(super) fn finalization(&self, view: View) -> Option<&Verified<Certificate>> {
        self.views.get(&view)?.finalization.as_ref()
    }

    /// The newest finalization.
    pub(super) fn newest_finalization(&self) -> Option<&Verified<Certificate>> {
        self.views.values().rev().find_map(|of_view| of_view.finalization.as_ref())
    }

    /// The highest view that has any certificate.
    pub(super) fn highest_view(&self) -> Option<View> {
        self.views.keys().next_back().copied()
    }

    /// The newest notarized view below one, going down over nullified views only.
    pub(super) fn parent_view(&self, below: View, floor: View) -> Option<View> {
        let mut view = below.checked_sub(1)?;
        loop {
            if view == floor || self.notarized(view).is_some() {
                return Some(view);
            }
            if !self.is_nullified(view) || view < floor {
                return None;
            }
            view = view.checked_sub(1)?;
        }
    }

    /// The certificates above a view, of the newest `limit` views, ascending.
    pub(super) fn newest(&self, above: View, limit: usize) -> Vec<Verified<Certificate>> {
        let range = (std::ops::Bound::Excluded(above), std::ops::Bound::Unbounded);
        let newest: Vec<&OfView> = self.views.range(range).map(|(_, of_view)| of_view).rev().take(limit).collect();
        let kinds = newest.into_iter().rev().flat_map(|of_view| {
            [&of_view.notarization, &of_view.nullification, &of_view.finalization].into_iter().flatten().cloned()
        });
        kinds.collect()
    }

    pub(super) fn forget_below(&mut self, view: View) {
        self.views = self.views.split_off(&view);
    }
}

impl Simplex {
    pub(super) fn on_certificate(&mut self, now: Timestamp, certificate: Verified<Certificate>) {
        let view = certificate.view;
        if self.chain.is_closed()
            || view <= self.chain.final_view()
            || view.next().is_none()
            || !self.certificates.store(certificate.clone())
        {
            return;
        }
        let ends_view = view >= self.view;
        self.out(Output::KeepCertificate(certificate.clone()));
        let is_news =
            view.saturating_add(VIEWS_AHEAD) >= self.view && matches!(certificate.subject, Subject::Finalize(_));
        if ends_view || is_news {
            self.pass_on(&certificate);
        }
        if let Some(digest) = named_block(&certificate) {
            self.want_block(digest, view);
        }
        if ends_view {
            self.end_view(now, &certificate);
        }
        self.try_finalize(now);
    }

    /// Rule 8. Every node receives the votes and as a rule assembles the certificate itself, so only the next leader, whose
    /// block depends on it, sends it to all. If that leader is faulty, the resend timer does.
    fn pass_on(&mut self, certificate: &Certificate) {
        let Some(next_leader) = certificate.view.next().map(|next| self.schedule.leader(next)) else { return };
        let to = match certificate.subject {
            _ if Some(next_leader) == self.own_index() => To::All,
            // Something is wrong already.
            Subject::Nullify => To::All,
            Subject::Notarize(_) => To::One(next_leader),
            Subject::Finalize(_) => return,
        };
        self.out(Output::Send(to, Message::Certificate(certificate.clone())));
    }

    /// Rules 4 and 6: leaves the current view, or jumps, and votes to finalize what was notarized.
    fn end_view(&mut self, now: Timestamp, certificate: &Certificate) {
        let view = certificate.view;
        let leader = self.schedule.leader(view);
        match certificate.subject {
            Subject::Nullify => {
                self.note_nullified(view, now);
                self.remember_view(certificate, ViewEnd::Nullified);
            }
            Subject::Notarize(_) | Subject::Finalize(_) => {
                self.timing.notarized(leader, self.journal.has_nullified(view));
                self.remember_view(certificate, ViewEnd::Notarized);
            }
        }
        // The last view of the numbers was refused above.
        if let Some(next) = view.next() {
            self.enter(now, next);
        }
        if !matches!(certificate.subject, Subject::Nullify) {
            self.timing.pause(now);
        }
        if let Subject::Notarize(digest) = certificate.subject {
            self.timing.gathering = self.gathering_after(now, &digest);
            self.vote(now, view, Subject::Finalize(digest));
        }
    }

    /// A block that a certificate names: taken from the proposal if that is it, else fetched.
    fn want_block(&mut self, digest: Digest, view: View) {
        if !self.chain.want(digest, view) {
            return;
        }
        let proposed = self
            .proposals
            .get(view)
            .filter(|stored| stored.digest == digest)
            .map(|stored| stored.proposal.block.clone());
        match proposed {
            Some(block) => self.take_block(digest, block),
            None => self.out(Output::Fetch(Fetch::Block(digest))),
        }
    }

    /// Stores a block that is wanted, for this node and for those who will ask for it.
    pub(super) fn take_block(&mut self, digest: Digest, block: Block) {
        if self.chain.insert(digest, block.clone()) {
            self.out(Output::KeepBlock(block));
        }
    }

    pub(super) fn on_block(&mut self, block: Block) {
        let digest = block.digest();
        if self.chain.wants(&digest).is_some() {
            self.take_block(digest, block);
        }
    }

    /// Takes over the final blocks of an absence: they hang together, and the last one is proven final.
    pub(super) fn on_final_blocks(&mut self, now: Timestamp, blocks: Vec<Block>, finality: Proven) {
        let (mut parent, mut height) = (self.chain.last_final_digest(), self.chain.last_final().height);
        let mut view = self.chain.final_view();
        let mut taken = Vec::new();
        for block in blocks {
            if block.height <= self.chain.last_final().height {
                continue;
            }
            let is_next = block.parent == parent && Some(block.height) == height.next() && block.view > view;
            if !is_next || block.epoch != self.config.set.epoch() {
                return;
            }
            (parent, height, view) = (block.digest(), block.height, block.view);
            taken.push((parent, block));
        }
        if taken.is_empty() {
            // The blocks were known, and not that the epoch is over.
            if let Proven::Attested(attested) = finality {
                self.on_attested(attested);
            }
            return;
        }
        if !finality.is_of(parent, view) {
            return;
        }
        for (digest, block) in taken {
            // What is proven final needs no journal: it is executed and stored.
            self.chain.insert(digest, block);
        }
        let attested = match finality {
            Proven::Finalization(finalization) => {
                self.on_certificate(now, finalization);
                None
            }
            Proven::Attested(certificate) => Some(certificate),
            Proven::Recovery(_) => None,
        };
        // A newer finalization may be known whose blocks are not: these are final all the same.
        if let Path::Complete(path) = self.chain.path_to(parent)
            && !path.is_empty()
        {
            self.finalize(now, path);
        }
        if let Some(attested) = attested {
            self.on_attested(attested);
        }
    }

    /// Makes final what the newest finalization proves final, as far as the blocks are known.
    pub(super) fn try_finalize(&mut self, now: Timestamp) {
        let Some(finalization) = self.certificates.newest_finalization() else { return };
        let (view, Some(digest)) = (finalization.view, named_block(finalization)) else { return };
        if self.chain.is_closed() || view <= self.chain.final_view() {
            return;
        }
        match self.chain.path_to(digest) {
            Path::Complete(path) => self.finalize(now, path),
            Path::Missing { digest, above } => {
                let is_near =
                    above.is_some_and(|above| above.since(self.chain.last_final().height) <= SINGLE_FETCH_MAX);
                if self.chain.want(digest, view) {
                    self.out(Output::Fetch(if is_near { Fetch::Block(digest) } else { Fetch::FinalBlocks }));
                }
            }
            Path::Elsewhere(height) => self.stop(StopReason::ConflictingFinalization { height }),
        }
    }

    fn finalize(&mut self, now: Timestamp, path: Vec<Digest>) {
        for digest in path.into_iter().rev() {
            // What comes after the last block has done its work.
            if self.chain.is_closed() {
                break;
            }
            let Some(block) = self.chain.finalize(digest).cloned() else { continue };
            let finalization = self.certificates.finalization(block.view).cloned();
            block.batches.iter().for_each(|batch| self.pool.remove(batch));
            self.note_reveal(&block);
            self.note_final_slot(&block);
            self.out(Output::Finalized { block, finalization });
        }
        let (view, timestamp) = (self.chain.final_view(), self.chain.last_final().timestamp);
        self.chain.forget_abandoned();
        self.certificates.forget_below(view);
        self.proposals.forget_through(view);
        self.journal.forget_through(view);
        self.tallies.forget_through(view);
        self.pool.forget_expired(timestamp);
        self.timing.finalized();
        self.resending.finalized(now);
        self.moved(now);
        // Blocks whose result was attested may come without a certificate that ends their view.
        if let Some(next) = view.next().filter(|next| *next > self.view && !self.chain.is_closed()) {
            self.enter(now, next);
        }
    }
}

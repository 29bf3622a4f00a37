//! Nobody honest contradicts what it said before: one proposal, notarization and finalization a view, never finalization
//! and nullification of one view, one attestation a height; and nothing is said that is not durable.

use super::Broken;
use super::ballots::place;
use std::collections::BTreeMap;
use syndic_types::hash::Digest;
use syndic_types::message::Message;
use syndic_types::numbers::{Epoch, View};
use syndic_types::vote::Subject;

#[derive(Debug, Default)]
struct Said {
    proposed: Option<Digest>,
    notarized: Option<Digest>,
    nullified: bool,
    finalized: Option<Digest>,
}

/// All that the honest have ever said.
#[derive(Debug, Default)]
pub struct PromisesChecker {
    views: BTreeMap<(usize, u64), Said>,
    attested: BTreeMap<(usize, u64), (Digest, Digest)>,
}

fn once(place: &mut Option<Digest>, digest: Digest) -> bool {
    *place.get_or_insert(digest) == digest
}

impl PromisesChecker {
    /// Whether a node has nullified, notarized or finalized a view.
    pub fn has_said(&self, node: usize, view: u64, subject: &Subject) -> bool {
        self.views.get(&(node, view)).is_some_and(|said| match subject {
            Subject::Notarize(_) => said.notarized.is_some(),
            Subject::Nullify => said.nullified,
            Subject::Finalize(_) => said.finalized.is_some(),
        })
    }

    /// Whether a node has said exactly this.
    pub fn has_said_just(&self, node: usize, view: u64, subject: &Subject) -> bool {
        self.views.get(&(node, view)).is_some_and(|said| match subject {
            Subject::Notarize(digest) => said.notarized == Some(*digest),
            Subject::Nullify => said.nullified,
            Subject::Finalize(digest) => said.finalized == Some(*digest),
        })
    }

    /// A node came back in a view: it has left what it voted to finalize, and whatever came before its last vote.
    pub fn came_back(&self, node: usize, view: u64) -> Result<(), Broken> {
        // A ledger that lost its end brings a node back into an earlier epoch, in which it has left as much as ever.
        let newest = self.views.range((node, view)..=(node, view | place(Epoch::ZERO, View::new(u64::from(u32::MAX)))));
        let left = newest.rev().find(|((_, voted), said)| *voted > view || said.finalized.is_some());
        match left {
            Some(((_, voted), _)) => Err(format!("node {node} came back in view {view}, it had left view {voted}")),
            None => Ok(()),
        }
    }

    /// A node signs nothing more in the epochs in which it has said something.
    pub(super) fn forget(&mut self, node: usize) {
        self.views.retain(|(other, _), _| *other != node);
        self.attested.retain(|(other, _), _| *other != node);
    }

    /// The highest view in which a node has voted.
    pub fn newest_view(&self, node: usize) -> u64 {
        self.views.range((node, 0)..=(node, u64::MAX)).next_back().map_or(0, |((_, view), _)| *view)
    }

    /// A node says something to others, and makes each promise once.
    pub fn said(&mut self, node: usize, message: &Message, is_new: bool) -> Result<(), Broken> {
        if let Message::Vote(vote) = message
            && is_new
            && self.has_said_just(node, place(vote.epoch, vote.view), &vote.subject)
        {
            return Err(format!("node {node} signs again what it has said: {vote:?}"));
        }
        let holds = match message {
            Message::Proposal(proposal) => {
                let said = self.views.entry((node, place(proposal.block.epoch, proposal.block.view))).or_default();
                once(&mut said.proposed, proposal.block.digest())
            }
            Message::Vote(vote) => {
                let said = self.views.entry((node, place(vote.epoch, vote.view))).or_default();
                match vote.subject {
                    Subject::Notarize(digest) => once(&mut said.notarized, digest),
                    Subject::Nullify => {
                        said.nullified = true;
                        said.finalized.is_none()
                    }
                    Subject::Finalize(digest) => once(&mut said.finalized, digest) && !said.nullified,
                }
            }
            Message::Attestation(vote) => {
                let found = (vote.attestation.block, vote.attestation.state_root);
                *self.attested.entry((node, vote.attestation.height.get())).or_insert(found) == found
            }
            _ => true,
        };
        if holds { Ok(()) } else { Err(format!("node {node} contradicts itself: {message:?}")) }
    }
}

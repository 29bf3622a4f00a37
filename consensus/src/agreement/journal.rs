//! What this validator has promised in the views above the last final one, as its disk has it.
//!
//! - at most one proposal, one notarization and one finalization a view;
//! - never both a finalization and a nullification of a view;
//! - nothing where the disk no longer has what was signed: a node that builds its chain anew passes such views.
//!
//! Every signature of the core on a vote passes [`Journal::permits`], in whatever order the rules ask for it,
//! before and after a restart.

use std::collections::BTreeMap;
use syndic_types::block::Proposal;
use syndic_types::numbers::View;
use syndic_types::verified::Verified;
use syndic_types::vote::{Subject, Vote};

#[derive(Debug, Clone, Default)]
struct OwnView {
    proposal: Option<Verified<Proposal>>,
    notarize: Option<Verified<Vote>>,
    nullify: Option<Verified<Vote>>,
    finalize: Option<Verified<Vote>>,
}

/// Own promises by view.
#[derive(Debug, Clone, Default)]
pub(super) struct Journal {
    views: BTreeMap<View, OwnView>,
    forgotten_below: View,
    /// The highest view with a vote, also if that view is final.
    last_voted: View,
}

impl Journal {
    /// A journal that lacks what was signed below a view.
    pub(super) const fn new(forgotten_below: View) -> Self {
        Self { views: BTreeMap::new(), forgotten_below, last_voted: View::ZERO }
    }

    /// Notes a vote whose view may be final.
    pub(super) fn note_voted(&mut self, view: View) {
        self.last_voted = self.last_voted.max(view);
    }

    /// Whether this disk has no vote in a view or any later one, and would have kept it.
    pub(super) fn ends_before(&self, view: View) -> bool {
        view > self.last_voted && !self.has_forgotten(view)
    }

    /// Whether anything may have been signed in a view that is not here.
    pub(super) fn has_forgotten(&self, view: View) -> bool {
        view < self.forgotten_below
    }

    /// Whether a vote may be signed.
    pub(super) fn permits(&self, view: View, subject: &Subject) -> bool {
        if self.has_forgotten(view) {
            return false;
        }
        let Some(own) = self.views.get(&view) else { return true };
        match subject {
            // Also after a nullification: its leader may have known of something to order later than we did.
            Subject::Notarize(_) => own.notarize.is_none(),
            Subject::Nullify => own.nullify.is_none() && own.finalize.is_none(),
            Subject::Finalize(_) => own.finalize.is_none() && own.nullify.is_none(),
        }
    }

    /// Whether a block was proposed in a view.
    pub(super) fn has_proposed(&self, view: View) -> bool {
        self.views.get(&view).is_some_and(|own| own.proposal.is_some())
    }

    /// Whether a view was nullified by this validator.
    pub(super) fn has_nullified(&self, view: View) -> bool {
        self.views.get(&view).is_some_and(|own| own.nullify.is_some())
    }

    /// The block proposed in a view.
    pub(super) fn proposal(&self, view: View) -> Option<&Verified<Proposal>> {
        self.views.get(&view)?.proposal.as_ref()
    }

    /// Whether exactly this was signed.
    pub(super) fn has_signed(&self, view: View, subject: &Subject) -> bool {
        let vote = self.views.get(&view).and_then(|own| match subject {
            Subject::Notarize(_) => own.notarize.as_ref(),
            Subject::Nullify => own.nullify.as_ref(),
            Subject::Finalize(_) => own.finalize.as_ref(),
        });
        vote.is_some_and(|vote| vote.subject == *subject)
    }

    /// Records a vote.
    pub(super) fn record_vote(&mut self, vote: &Verified<Vote>) {
        self.note_voted(vote.view);
        let own = self.views.entry(vote.view).or_default();
        let place = match vote.subject {
            Subject::Notarize(_) => &mut own.notarize,
            Subject::Nullify => &mut own.nullify,
            Subject::Finalize(_) => &mut own.finalize,
        };
        *place = Some(vote.clone());
    }

    /// Records a proposal.
    pub(super) fn record_proposal(&mut self, proposal: &Verified<Proposal>) {
        self.views.entry(proposal.block.view).or_default().proposal = Some(proposal.clone());
    }

    /// The views in which a block was proposed.
    pub(super) fn proposed(&self) -> impl Iterator<Item = View> {
        self.views.iter().filter(|(_, own)| own.proposal.is_some()).map(|(view, _)| *view)
    }

    /// Own votes, ascending by view.
    pub(super) fn votes(&self) -> impl Iterator<Item = &Verified<Vote>> {
        self.views.values().flat_map(|own| own.notarize.iter().chain(&own.nullify).chain(&own.finalize))
    }

    /// Forgets all views up to one.
    pub(super) fn forget_through(&mut self, view: View) {
        while self.views.first_key_value().is_some_and(|(first, _)| *first <= view) {
            self.views.pop_first();
        }
    }
}

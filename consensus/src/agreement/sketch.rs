//! What a state comes down to, for a search through all states.

use super::Simplex;
use std::collections::BTreeMap;
use syndic_types::hash::Digest;
use syndic_types::numbers::View;
use syndic_types::reveal::RevealCursor;
use syndic_types::validator_set::ValidatorIndex;
use syndic_types::vote::Subject;

/// All that decides what a node may sign, take in or make final next, but for time, for the votes of others, and for what is
/// only sent again. Two nodes of one place with equal sketches do the same from there on, if certificates reach them whole.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Sketch {
    view: View,
    last_final: Digest,
    blocks: Vec<Digest>,
    wanted: Vec<Digest>,
    certificates: Vec<(View, Subject)>,
    proposals: Vec<(View, Digest)>,
    refused: Option<View>,
    proposed: Vec<View>,
    signed: Vec<(View, Subject)>,
    reveals: BTreeMap<ValidatorIndex, RevealCursor>,
    may_sign: bool,
}

impl Simplex {
    /// What the state comes down to.
    pub fn sketch(&self) -> Sketch {
        let mut signed: Vec<(View, Subject)> = self.journal.votes().map(|vote| (vote.view, vote.subject)).collect();
        signed.sort_unstable();
        let above = self.certificates.newest(View::ZERO, usize::MAX);
        Sketch {
            view: self.view,
            last_final: self.chain.last_final_digest(),
            blocks: self.chain.known().collect(),
            wanted: self.chain.wanted().copied().collect(),
            certificates: above.iter().map(|certificate| (certificate.view, certificate.subject)).collect(),
            proposals: self.proposals.all().map(|stored| (stored.proposal.block.view, stored.digest)).collect(),
            refused: self.proposals_refused,
            proposed: self.journal.proposed().collect(),
            signed,
            reveals: self.reveals.clone(),
            may_sign: self.signer().is_some(),
        }
    }
}

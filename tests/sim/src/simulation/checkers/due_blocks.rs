//! A node that has its newest finalization, and every block from there down to its last final one, has made them final: in whatever
//! order and by whatever way they came. Asking others for final blocks hides it if not, except at the end of an epoch.

use super::Broken;
use std::collections::BTreeMap;
use syndic_types::block::Block;
use syndic_types::certificate::Certificate;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, View};
use syndic_types::vote::Subject;

/// What each node has kept since it started.
#[derive(Debug, Default)]
pub(super) struct DueBlocksChecker {
    nodes: BTreeMap<usize, Kept>,
}

#[derive(Debug, Default)]
struct Kept {
    parents: BTreeMap<Digest, Digest>,
    newest: Option<(Epoch, View)>,
    /// The block of the newest finalization, until anything becomes final.
    proven: Option<Digest>,
}

impl DueBlocksChecker {
    /// A node started with these certificates.
    pub(super) fn booted<'a>(&mut self, node: usize, certificates: impl Iterator<Item = &'a Certificate>) {
        self.nodes.remove(&node);
        certificates.for_each(|kept| self.keeps_certificate(node, kept));
        self.finalized(node);
    }

    pub(super) fn keeps_block(&mut self, node: usize, block: &Block) {
        self.nodes.entry(node).or_default().parents.insert(block.digest(), block.parent);
    }

    pub(super) fn keeps_certificate(&mut self, node: usize, certificate: &Certificate) {
        let (kept, place) = (self.nodes.entry(node).or_default(), Some((certificate.epoch, certificate.view)));
        if let Subject::Finalize(digest) = certificate.subject
            && place > kept.newest
        {
            (kept.newest, kept.proven) = (place, Some(digest));
        }
    }

    pub(super) fn finalized(&mut self, node: usize) {
        self.nodes.entry(node).or_default().proven = None;
    }

    /// A node has done all that follows from what it heard.
    pub(super) fn settled(&self, node: usize, last_final: impl FnOnce() -> Option<Digest>) -> Result<(), Broken> {
        let Some(Kept { parents, proven: Some(proven), .. }) = self.nodes.get(&node) else { return Ok(()) };
        let last_final = last_final();
        let mut ancestors = std::iter::successors(parents.get(proven), |digest| parents.get(digest));
        if ancestors.any(|digest| Some(*digest) == last_final) {
            return Err(format!("node {node} has the finalization of {proven:?} and all blocks, and it is not final"));
        }
        Ok(())
    }
}

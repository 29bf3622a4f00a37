//! Evidence names only liars: two messages of one of them, of one view, that say different things.

use super::Broken;
use super::ballots::Ballots;
use std::collections::BTreeSet;
use syndic_types::evidence::Evidence;

/// Knows who lies.
#[derive(Debug)]
pub(super) struct EvidenceChecker {
    liars: BTreeSet<usize>,
}

impl EvidenceChecker {
    /// Nobody but these may be named.
    pub(super) const fn new(liars: BTreeSet<usize>) -> Self {
        Self { liars }
    }

    /// A node reported evidence; whom it accuses wrongly.
    pub(super) fn reported(&self, evidence: &Evidence, ballots: &Ballots) -> Result<(), (usize, Broken)> {
        let (first, second, views) = match evidence {
            Evidence::Proposals { first, second } => (
                (first.block.epoch, first.leader),
                (second.block.epoch, second.leader),
                (first.block.view, second.block.view),
            ),
            Evidence::Votes { first, second } => {
                ((first.epoch, first.validator), (second.epoch, second.validator), (first.view, second.view))
            }
        };
        let accused = ballots.who(first.0, first.1);
        if first != second || views.0 != views.1 || !self.liars.contains(&accused) {
            let broken = format!("evidence against an honest validator, or none at all: {evidence:?}");
            return Err((accused, broken));
        }
        Ok(())
    }
}

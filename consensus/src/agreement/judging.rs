//! Rule 3: whether the proposal of the current view can be notarized. One that is early, or of which something is
//! lacking, is kept and judged again.

use super::chain::Branch;
use super::pool;
use super::{Fetch, Output, Simplex, Timer};
use std::collections::BTreeSet;
use syndic_types::block::{Block, Proposal};
use syndic_types::hash::Digest;
use syndic_types::numbers::Timestamp;
use syndic_types::vote::Subject;

enum Verdict {
    Valid,
    /// Never valid in this view.
    Invalid,
    /// Not yet.
    Later,
    /// Not before this time.
    Early(Timestamp),
    /// Not without these batches.
    Lacking(Vec<Digest>),
}

impl Simplex {
    pub(super) fn judge(&mut self, now: Timestamp) {
        let view = self.view;
        let Some(stored) = self.proposals.get(view) else { return };
        let digest = stored.digest;
        if self.signer().is_none()
            || !self.journal.permits(view, &Subject::Notarize(digest))
            || self.proposals_refused == Some(view)
        {
            return;
        }
        let proposal = stored.proposal.clone();
        match self.verdict(now, &proposal) {
            Verdict::Valid => {
                let block = proposal.block.clone();
                if self.chain.insert(digest, block.clone()) && !self.journal.has_proposed(view) {
                    self.out(Output::KeepBlock(block));
                }
                self.vote(now, view, Subject::Notarize(digest));
            }
            Verdict::Invalid => self.proposals_refused = Some(view),
            Verdict::Later => {}
            Verdict::Early(at) => self.out(Output::SetTimer(Timer::Judge, at)),
            Verdict::Lacking(batches) => {
                let due = self.resending.lacks_since(view, now).saturating_add(self.patience_for_gossip(&batches));
                if now < due {
                    self.out(Output::SetTimer(Timer::Judge, due));
                } else if self.resending.may_fetch(view, now) {
                    let (vouched, proposed): (Vec<Digest>, Vec<Digest>) =
                        batches.into_iter().partition(|digest| self.pool.is_lacking(digest));
                    if !vouched.is_empty() {
                        self.out(Output::Fetch(Fetch::Batches(vouched)));
                    }
                    if !proposed.is_empty() {
                        self.out(Output::Fetch(Fetch::Proposed(proposed)));
                    }
                }
            }
        }
    }

    /// How long to wait before fetching a proposal's batches, in milliseconds. On long links the leader lists batches that gossip
    /// is still bringing. One that others have announced would have arrived by now.
    fn patience_for_gossip(&self, lacking: &[Digest]) -> u64 {
        if !self.distance.is_long() || lacking.iter().any(|digest| self.pool.is_lacking(digest)) {
            return 0;
        }
        let one_way = self.distance.round_trip().unwrap_or(0) / 2;
        one_way.min(self.config.parameters.leader_timeout / 8)
    }

    fn verdict(&mut self, now: Timestamp, proposal: &Proposal) -> Verdict {
        let block = &proposal.block;
        let branch = match self.branch_below(block) {
            Ok(branch) => branch,
            Err(verdict) => return verdict,
        };
        if Some(block.height) != branch.next_height() || block.timestamp <= branch.timestamp {
            return Verdict::Invalid;
        }
        let parameters = &self.config.parameters;
        if block.timestamp.since(now) > parameters.clock_drift_max {
            return Verdict::Early(block.timestamp.saturating_sub(parameters.clock_drift_max));
        }
        if now.since(block.timestamp) > parameters.clock_lag_max {
            return Verdict::Invalid;
        }
        if !self.check_reveal(block) {
            return Verdict::Invalid;
        }
        self.verdict_on_content(proposal, &branch)
    }

    /// The branch that a block is put on: its parent is notarized, and every view between is nullified. What is not
    /// known yet may come.
    fn branch_below(&self, block: &Block) -> Result<Branch, Verdict> {
        let parent = self.chain.block(&block.parent).ok_or(Verdict::Later)?;
        let below = self.chain.view_of(parent);
        if below < self.chain.final_view() || below >= block.view {
            return Err(Verdict::Invalid);
        }
        let is_final = block.parent == self.chain.last_final_digest();
        if !is_final && self.certificates.notarized(below) != Some(block.parent) {
            return Err(Verdict::Later);
        }
        let mut between = below.next();
        while let Some(view) = between.filter(|view| *view < block.view) {
            if !self.certificates.is_nullified(view) {
                return Err(Verdict::Later);
            }
            between = view.next();
        }
        self.chain.branch_to(block.parent).ok_or(Verdict::Later)
    }

    fn verdict_on_content(&self, proposal: &Proposal, branch: &Branch) -> Verdict {
        let (block, parameters) = (&proposal.block, &self.config.parameters);
        if block.batches.is_empty() {
            return Verdict::Valid;
        }
        if branch.is_over {
            return Verdict::Invalid;
        }
        let proven = proposal.attested.as_ref().map(|certificate| certificate.attestation.height).unwrap_or_default();
        let attested = proven.max(self.attestations.newest_height());
        if block.height.since(attested) > parameters.execution_lag_max {
            return Verdict::Later;
        }
        let unique: BTreeSet<&Digest> = block.batches.iter().collect();
        let is_repeated = |digest: &Digest| branch.ordered.contains(digest) || self.chain.has_ordered(digest);
        if unique.len() != block.batches.len()
            || block.batches.len() > usize::from(parameters.block_batches_max)
            || block.batches.iter().any(is_repeated)
        {
            return Verdict::Invalid;
        }
        let mut bytes = 0u64;
        let mut lacking = Vec::new();
        for digest in &block.batches {
            match self.pool.held(digest) {
                None => lacking.push(*digest),
                Some(info) if !pool::is_in_window(info, block.timestamp, block.epoch) => return Verdict::Invalid,
                Some(info) => bytes = bytes.saturating_add(info.bytes),
            }
        }
        // A batch can count for more than a block takes; then it has one to itself.
        match (bytes > parameters.block_bytes_max && block.batches.len() > 1, lacking.is_empty()) {
            (true, _) => Verdict::Invalid,
            (false, false) => Verdict::Lacking(lacking),
            (false, true) => Verdict::Valid,
        }
    }
}

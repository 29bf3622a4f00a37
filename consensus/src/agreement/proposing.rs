//! Rule 2: the leader of a view proposes one block on the newest notarized block it knows; and the proposals of
//! others, the first of each view.

use super::chain::Branch;
use super::pool::{Holders, Room};
use super::timing::{BACKLOG_BLOCKS, FILLED_AFTER, PAUSE, PAUSE_SHORT, SLOW_AFTER};
use super::votes::VIEWS_AHEAD;
use super::{Output, Promise, Simplex, StopReason, Timer};
use std::collections::BTreeMap;
use syndic_types::block::{Block, Proposal};
use syndic_types::codec::{List, Version};
use syndic_types::evidence::Evidence;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Timestamp, View};
use syndic_types::reveal::RevealCursor;
use syndic_types::validator_set::ValidatorIndex;
use syndic_types::verified::Verified;

/// A batch of no more bytes has a few payments at most, which customers make one by one.
const SMALL_BATCH_BYTES: u64 = 2 * 1024;
/// After a slow leader's turn much waits. The next block gets the oldest of each author in turn, up to so many bytes, and so is
/// executed soon; the one after it takes all the rest, at once.
const FIRST_BYTES: u64 = 32 * 1024;

/// Whether what follows a block at this moment comes after a slow leader's turn.
fn is_slow(now: Timestamp, below: Timestamp) -> bool {
    now >= below.saturating_add(SLOW_AFTER)
}

/// A proposal that is stored, with its block's digest.
#[derive(Debug, Clone)]
pub(super) struct Stored {
    pub(super) proposal: Verified<Proposal>,
    pub(super) digest: Digest,
    is_contradicted: bool,
}

/// The first proposal of each view above the last final one.
#[derive(Debug, Clone, Default)]
pub(super) struct Proposals {
    views: BTreeMap<View, Stored>,
}

impl Proposals {
    pub(super) fn get(&self, view: View) -> Option<&Stored> {
        self.views.get(&view)
    }

    /// All of them, ascending by view.
    pub(super) fn all(&self) -> impl Iterator<Item = &Stored> {
        self.views.values()
    }

    /// The proposals of one leader.
    pub(super) fn of(&self, leader: ValidatorIndex) -> impl Iterator<Item = &Verified<Proposal>> {
        self.all().map(|stored| &stored.proposal).filter(move |proposal| proposal.leader == leader)
    }

    /// Stores the first proposal of a view; gives the evidence if it contradicts the one that is stored.
    pub(super) fn store(&mut self, proposal: Verified<Proposal>, digest: Digest) -> Option<Evidence> {
        let view = proposal.block.view;
        match self.views.get_mut(&view) {
            None => {
                self.views.insert(view, Stored { proposal, digest, is_contradicted: false });
                None
            }
            Some(stored) if stored.digest == digest || stored.is_contradicted => None,
            Some(stored) => {
                stored.is_contradicted = true;
                let first = Box::new((*stored.proposal).clone());
                Some(Evidence::Proposals { first, second: Box::new(proposal.into_inner()) })
            }
        }
    }

    pub(super) fn forget_through(&mut self, view: View) {
        while self.views.first_key_value().is_some_and(|(first, _)| *first <= view) {
            self.views.pop_first();
        }
    }
}

impl Simplex {
    pub(super) fn on_proposal(&mut self, proposal: Verified<Proposal>) {
        // Who was away for long learns by it where attestations are now.
        if let Some(attested) = proposal.attested() {
            self.on_attested(attested);
        }
        let view = proposal.block.view;
        let is_near = view > self.chain.final_view() && view.since(self.view) <= VIEWS_AHEAD;
        if !is_near || proposal.leader != self.schedule.leader(view) {
            return;
        }
        let digest = proposal.block.digest();
        if self.chain.wants(&digest).is_some() {
            self.take_block(digest, proposal.block.clone());
        }
        let leader = proposal.leader;
        let is_own = Some(leader) == self.own_index() && !self.journal.has_forgotten(view);
        if is_own && self.journal.proposal(view).is_none_or(|own| own.block != proposal.block) {
            // Somebody else leads with our key.
            return self.stop(StopReason::ForeignVote { view });
        }
        if let Some(evidence) = self.proposals.store(proposal, digest) {
            self.timing.equivocated(leader);
            self.out(Output::Evidence(evidence));
        }
    }

    /// The branch to build on in a view, if everything between is nullified and every block is known.
    pub(super) fn branch_for(&self, view: View) -> Option<Branch> {
        let floor = self.chain.final_view();
        let parent_view = self.certificates.parent_view(view, floor)?;
        let parent = if parent_view == floor {
            self.chain.last_final_digest()
        } else {
            self.certificates.notarized(parent_view)?
        };
        self.chain.branch_to(parent)
    }

    /// Whether a block at this height may have content, by the newest attestation that is known (the bound K).
    pub(super) fn may_have_content(&self, branch: &Branch) -> bool {
        let attested = self.attestations.newest_height();
        branch.height.next().is_some_and(|height| height.since(attested) <= self.config.parameters.execution_lag_max)
    }

    /// The batches that a block on a branch could list now.
    fn content(&self, branch: &Branch, timestamp: Timestamp, holders: Holders) -> Vec<Digest> {
        if branch.is_over || !self.may_have_content(branch) {
            return Vec::new();
        }
        let parameters = &self.config.parameters;
        let (batches, bytes) = (usize::from(parameters.block_batches_max), parameters.block_bytes_max);
        let enough = if self.much_waits(branch, timestamp) { FIRST_BYTES } else { bytes };
        let room = Room { batches, bytes, enough };
        let is_ordered = |digest: &Digest| branch.ordered.contains(digest) || self.chain.has_ordered(digest);
        self.pool.choose(timestamp, self.config.set.epoch(), room, holders, is_ordered)
    }

    /// The leader's batches, and the block's time. After a lost slot it may get only the short timeout, which a clock error within
    /// the tolerance can exceed. So it then dates the block ahead, instead of waiting for its clock to reach a batch's date.
    fn dated_content(&self, now: Timestamp, branch: &Branch, earliest: Timestamp) -> (Timestamp, Vec<Digest>) {
        let holders = self.required_holders(branch);
        let batches = self.content(branch, earliest, holders);
        if !batches.is_empty() || self.won_previous_slot(branch) {
            return (earliest, batches);
        }
        let batches = self.content(branch, now.saturating_add(self.config.parameters.clock_drift_max), holders);
        let dates = batches.iter().filter_map(|digest| self.pool.held(digest)).map(|batch| batch.created);
        (dates.fold(earliest, Timestamp::max), batches)
    }

    /// Whether a slow leader's turn is just over, and took little with it. If its block is final already, nobody has waited for
    /// it. On long links, every turn takes that long.
    fn much_waits(&self, branch: &Branch, timestamp: Timestamp) -> bool {
        // First what is cheap: this is asked at every step.
        let is_final = branch.parent == self.chain.last_final_digest();
        if self.distance.is_long() || is_final || !is_slow(timestamp, branch.timestamp) {
            return false;
        }
        let below = self.chain.block(&branch.parent).map(|below| &*below.batches).unwrap_or_default();
        let bytes: Option<u64> = below.iter().map(|digest| self.pool.held(digest).map(|batch| batch.bytes)).sum();
        bytes.is_some_and(|bytes| bytes < FIRST_BYTES)
    }

    /// Whether leaders and timers have a reason to act: content, or content or the epoch's last block that is not final yet.
    pub(super) fn has_work(&self, branch: &Branch, now: Timestamp) -> bool {
        branch.is_over || !branch.ordered.is_empty() || !self.content(branch, now, Holders::Announced).is_empty()
    }

    /// Until when the leader waits before it proposes some batches, if it does.
    fn paused_until(&self, now: Timestamp, branch: &Branch, batches: &[Digest]) -> Option<Timestamp> {
        let below = self.chain.block(&branch.parent);
        // Several institutions, or one with much, had something to order in the block below.
        let is_busy = below.is_some_and(|below| below.batches.len() > 1);
        // Or they had gathered while a turn was slow or came to nothing, which is no sign of load.
        let left_much =
            || self.chain.time_before(&branch.parent).is_some_and(|before| is_slow(branch.timestamp, before));
        let is_small = |digest| self.pool.held(digest).is_some_and(|batch| batch.bytes <= SMALL_BATCH_BYTES);
        let backlog = self.chain.last_final().height.since(self.attestations.newest_height());
        let long = self.longest_pause();
        if let Some(gathering) = self.timing.gathering.as_ref().filter(|_| backlog <= BACKLOG_BLOCKS && !branch.is_over)
        {
            let authors = batches.iter().filter_map(|digest| self.pool.held(digest)).map(|batch| batch.author);
            let until = gathering.waits_until(now, authors);
            if until.is_some() || !batches.is_empty() {
                return until;
            }
        }
        let (pause, at_most) = match batches {
            _ if backlog > BACKLOG_BLOCKS && long > PAUSE && !branch.is_over => (long, long.max(FILLED_AFTER)),
            // The last block is to become final first.
            [] => (PAUSE, SLOW_AFTER),
            _ if self.distance.is_long() || !is_busy || left_much() => return None,
            some if some.iter().any(is_small) => (PAUSE_SHORT, FILLED_AFTER),
            _ => (PAUSE, FILLED_AFTER),
        };
        let until = self.timing.after_block(pause)?.min(branch.timestamp.saturating_add(at_most));
        (now < until).then_some(until)
    }

    pub(super) fn propose(&mut self, now: Timestamp) {
        let view = self.view;
        let Some(me) = self.signer() else { return };
        let journal = &self.journal;
        let is_done = journal.has_proposed(view) || journal.has_nullified(view) || journal.has_forgotten(view);
        if self.schedule.leader(view) != me.index || is_done {
            return;
        }
        let Some(branch) = self.branch_for(view) else { return };
        let timestamp = now.max(branch.timestamp.saturating_add(1));
        let earliest = timestamp.saturating_sub(self.config.parameters.clock_drift_max);
        if now < earliest {
            self.out(Output::SetTimer(Timer::Judge, earliest));
            return;
        }
        let (timestamp, batches) = self.dated_content(now, &branch, timestamp);
        if let Some(until) = self.paused_until(now, &branch, &batches) {
            self.out(Output::SetTimer(Timer::Judge, until));
            return;
        }
        let is_due = now >= self.idle_due(&branch);
        if batches.is_empty() && branch.ordered.is_empty() && !branch.is_over && !is_due {
            return;
        }
        let Some((height, reveal)) = branch.next_height().zip(me.reveal.open(self.link(me.index, view))) else {
            return;
        };
        let block = Block {
            version: Version,
            chain: self.config.set.chain(),
            epoch: self.config.set.epoch(),
            view,
            height,
            parent: branch.parent,
            timestamp,
            // At most what the parameters allow, which is below the list's bound.
            batches: List::try_from(batches).unwrap_or_default(),
            reveal,
        };
        let attested = self.attestations.newest().map(|certificate| (**certificate).clone());
        let proposal = Proposal::sign(block.clone(), attested, me.index, &self.config.set, &me.vote_key);
        self.journal.record_proposal(&proposal);
        self.note_own_proposal(&branch);
        self.out(Output::KeepBlock(block));
        self.out(Output::Promise(Promise::Proposal(proposal.clone())));
        self.on_proposal(proposal);
        self.judge(now);
    }

    /// The number of the link that a leader's chain opens in a view.
    fn link(&self, leader: ValidatorIndex, view: View) -> u64 {
        let opened = self.config.set.get(leader).map_or(0, |validator| validator.opened);
        self.schedule.turn(view).saturating_add(u64::from(opened))
    }

    /// Checks a block's reveal against its leader's chain.
    pub(super) fn check_reveal(&mut self, block: &Block) -> bool {
        let leader = self.schedule.leader(block.view);
        let turn = self.link(leader, block.view);
        let Some(validator) = self.config.set.get(leader) else { return false };
        let cursor = self.reveals.get(&leader).copied().unwrap_or_else(|| RevealCursor::new(validator.reveal));
        match cursor.check(turn, block.reveal) {
            Some(next) => {
                self.reveals.insert(leader, next);
                true
            }
            // A link that was checked before, when the same block was judged or finalized.
            None => u64::from(cursor.turn()) == turn && cursor.link() == block.reveal,
        }
    }

    /// A quorum checked the reveal of a final block: later ones are checked from there.
    pub(super) fn note_reveal(&mut self, block: &Block) {
        self.check_reveal(block);
    }
}

//! Who is honest proposes and notarizes only blocks that obey every rule: they follow a notarized block over nullified
//! views, their time lies between the parent's and the bounds around the voter's clock, their reveal is the leader's link
//! of this turn, and their batches are in their window, of this epoch, new, within the bounds of a block, and at most K
//! heights above what a quorum has attested.

use super::Broken;
use super::ballots::{Ballots, place};
use super::leaders::{self, Leaders};
use std::collections::{BTreeMap, BTreeSet};
use syndic_consensus::agreement::BatchInfo;
use syndic_types::block::Block;
use syndic_types::genesis::Parameters;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::numbers::{Epoch, View};
use syndic_types::recovery::Recovery;
use syndic_types::vote::Subject;

const HOUR: u64 = 60 * 60 * 1000;

/// Every block that somebody honest has called valid, and the order of the leaders, computed anew.
#[derive(Debug)]
pub(super) struct ValidBlocksChecker {
    parameters: Parameters,
    genesis: Digest,
    blocks: BTreeMap<Digest, Block>,
    /// By epoch.
    leaders: BTreeMap<u64, Leaders>,
    /// Of each reveal chain, by its end, the last link that was right, with its turn.
    opened: BTreeMap<Digest, (u64, Digest)>,
    proven: BTreeSet<Digest>,
    /// Time and view of the block before each epoch but the first: the last one of the epoch before.
    before: BTreeMap<u64, (u64, u64)>,
    /// The height at which a proven block lists a batch.
    ordered: BTreeMap<Digest, u64>,
    /// The epoch that begins with a recovery, and the block from which it goes on.
    recovery: Option<(Epoch, Digest)>,
}

impl ValidBlocksChecker {
    /// Only the genesis block is valid.
    pub(super) fn new(parameters: Parameters, genesis: &Block) -> Self {
        let digest = genesis.digest();
        Self {
            parameters,
            genesis: digest,
            blocks: BTreeMap::from([(digest, genesis.clone())]),
            leaders: BTreeMap::new(),
            opened: BTreeMap::new(),
            proven: BTreeSet::from([digest]),
            before: BTreeMap::from([(0, (genesis.timestamp.get(), 0))]),
            ordered: BTreeMap::new(),
            recovery: None,
        }
    }

    /// The chain goes on by a recovery from a block: its epoch ends by when it was made.
    pub(super) fn recovered(&mut self, recovery: &Recovery, last: &Block) {
        self.recovery = Some((recovery.epoch(), recovery.block));
        self.before.insert(recovery.epoch().get(), (recovery.made.get(), last.view.get()));
    }

    /// Somebody honest, whose clock shows `now`, proposes or notarizes a block.
    pub(super) fn called_valid(
        &mut self,
        (digest, block, now): (Digest, &Block, u64),
        batches: &BTreeMap<Digest, BatchInfo>,
        ballots: &Ballots,
    ) -> Result<(), Broken> {
        let (time, parameters) = (block.timestamp.get(), &self.parameters);
        if time > now + parameters.clock_drift_max || time + parameters.clock_lag_max < now {
            return Err(format!("block {block:?} is called valid at {now}"));
        }
        if self.blocks.contains_key(&digest) {
            return Ok(());
        }
        let placed = self.place(block, ballots);
        if let Some(parent) =
            self.blocks.get(&block.parent).filter(|parent| parent.epoch != block.epoch && placed.is_ok())
        {
            let before = (parent.timestamp.get(), parent.view.get());
            self.before.entry(block.epoch.get()).or_insert(before);
        }
        let breach = placed
            .and_then(|()| self.reveal(block, ballots))
            .and_then(|()| self.content(block, batches, ballots.newest_attested()));
        breach.map_err(|breach| format!("{breach}: {block:?}"))?;
        self.blocks.insert(digest, block.clone());
        Ok(())
    }

    fn place(&self, block: &Block, ballots: &Ballots) -> Result<(), &'static str> {
        let Some(parent) = self.blocks.get(&block.parent) else { return Err("its parent is not valid") };
        let is_over = self.is_over(parent);
        if parent.epoch != block.epoch && self.recovery != Some((block.epoch, block.parent)) {
            let follows = is_over && parent.epoch.get() + 1 == block.epoch.get() && self.proven.contains(&block.parent);
            if !follows
                || self
                    .blocks
                    .get(&parent.parent)
                    .is_some_and(|before| before.epoch == parent.epoch && self.is_over(before))
            {
                return Err("its parent is not the last block of the epoch before");
            }
        }
        let below = if parent.epoch == block.epoch { parent.view } else { View::ZERO };
        let (below, view) = (place(block.epoch, below), place(block.epoch, block.view));
        let is_notarized = parent.epoch != block.epoch
            || block.parent == self.genesis
            || ballots.could_be_certified(below, &Subject::Notarize(block.parent));
        if !is_notarized {
            return Err("its parent is not notarized");
        }
        if !(below + 1..view).all(|between| ballots.could_be_certified(between, &Subject::Nullify)) {
            return Err("a view below it is not nullified");
        }
        let closes = is_over && parent.epoch == block.epoch;
        let height = parent.height.get() + u64::from(!closes);
        if closes && !block.batches.is_empty() {
            return Err("it has content after the end of its epoch");
        }
        let follows = below < view && height == block.height.get() && parent.timestamp < block.timestamp;
        if follows { Ok(()) } else { Err("it does not follow its parent") }
    }

    /// Whether a block is at or after the end of its epoch.
    fn is_over(&self, block: &Block) -> bool {
        let length = self.parameters.epoch_length;
        let Some((begun, _)) = self.before.get(&block.epoch.get()).filter(|_| length > 0) else { return false };
        block.height.get() > 0 && block.timestamp.get() >= (begun / length + 1) * length
    }

    fn reveal(&mut self, block: &Block, ballots: &Ballots) -> Result<(), &'static str> {
        let (epoch, view) = (block.epoch.get(), block.view.get());
        let (leader, turn) = self.leader(epoch, view, ballots);
        let weights = ballots.leader_weights(epoch);
        if !leaders::is_fair(view, turn, weights[leader], weights) {
            return Err("its leader leads more or less often than its weight says");
        }
        let Some(anchor) = ballots.anchor(epoch, leader) else { return Err("its leader has no reveal chain") };
        // Every epoch goes on where the one before can have been at most.
        let turn = turn + self.opened_before(epoch, leader, ballots);
        let known = self.opened.get(&anchor).filter(|(opened, _)| *opened < turn);
        let (opened, end) = known.copied().unwrap_or((0, anchor));
        let link = (opened..turn).fold(block.reveal, |link, _| hash::hash(Context::RevealLink, link.as_bytes()));
        if link != end {
            return Err("its reveal is not the link of its leader's turn");
        }
        self.opened.insert(anchor, (turn, block.reveal));
        Ok(())
    }

    /// The links that a leader can have opened of its chain in the epochs just before in which it validated with it: up
    /// to 64 views after the last block of each.
    fn opened_before(&mut self, epoch: u64, leader: usize, ballots: &Ballots) -> u64 {
        let anchor = ballots.anchor(epoch, leader);
        let (mut opened, mut after) = (0, epoch);
        while let Some(before) = ballots.before(after).filter(|before| ballots.anchor(*before, leader) == anchor) {
            let last = self.before[&std::mem::replace(&mut after, before)].1 + 64;
            let weights = ballots.leader_weights(before);
            let order = self.leaders.entry(before).or_insert_with(|| Leaders::new(weights.len()));
            opened += order.through(last, weights).iter().filter(|(other, _)| *other == leader).count() as u64;
        }
        opened
    }

    fn leader(&mut self, epoch: u64, view: u64, ballots: &Ballots) -> (usize, u64) {
        let weights = ballots.leader_weights(epoch);
        self.leaders.entry(epoch).or_insert_with(|| Leaders::new(weights.len())).of(view, weights)
    }

    fn content(
        &self,
        block: &Block,
        batches: &BTreeMap<Digest, BatchInfo>,
        newest_attested: u64,
    ) -> Result<(), &'static str> {
        if block.batches.is_empty() {
            return Ok(());
        }
        if block.height.get() > newest_attested + self.parameters.execution_lag_max {
            return Err("it has content too far above what is attested");
        }
        let mut listed: BTreeSet<&Digest> = BTreeSet::new();
        let mut bytes = 0;
        for digest in &block.batches {
            let Some(batch) = batches.get(digest) else { return Err("it lists what nobody made") };
            let (created, time) = (batch.created.get(), block.timestamp.get());
            if !listed.insert(digest) {
                return Err("it lists a batch twice");
            }
            if created > time
                || time >= created + HOUR
                || (batch.epoch != block.epoch && batch.epoch.get() + 1 != block.epoch.get())
            {
                return Err("it lists a batch outside of its window");
            }
            bytes += batch.bytes;
        }
        if block.batches.len() > usize::from(self.parameters.block_batches_max)
            || (bytes > self.parameters.block_bytes_max && block.batches.len() > 1)
        {
            return Err("it lists too much");
        }
        let mut below = block.parent;
        while let Some(ancestor) = self.blocks.get(&below) {
            if ancestor.batches.iter().any(|digest| listed.contains(digest)) {
                return Err("it lists what is ordered already");
            }
            if self.proven.contains(&below) {
                let height = ancestor.height.get();
                let is_ordered = |digest: &&Digest| self.ordered.get(*digest).is_some_and(|at| *at <= height);
                return if listed.iter().any(is_ordered) { Err("it lists what is final already") } else { Ok(()) };
            }
            below = ancestor.parent;
        }
        Ok(())
    }

    /// Somebody honest votes to finalize: with a quorum, the block and all below it are final.
    pub(super) fn votes_to_finalize(&mut self, view: u64, digest: Digest, ballots: &Ballots) {
        if !ballots.could_be_certified(view, &Subject::Finalize(digest)) {
            return;
        }
        let mut next = digest;
        while self.proven.insert(next) {
            let Some(block) = self.blocks.get(&next) else { return };
            self.ordered.extend(block.batches.iter().map(|digest| (*digest, block.height.get())));
            next = block.parent;
        }
    }

    /// A node took a block as final.
    pub(super) fn finalized(&self, digest: &Digest) -> Result<(), Broken> {
        if !self.blocks.contains_key(digest) {
            return Err(format!("block {digest} is final and nobody honest called it valid"));
        }
        if !self.proven.contains(digest) {
            return Err(format!("block {digest} is final without a quorum of votes to finalize it or one above it"));
        }
        Ok(())
    }
}

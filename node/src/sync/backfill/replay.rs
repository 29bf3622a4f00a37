//! Executes the chain from the genesis in the temporary store of a backfill.
//!
//! - A block is executed only if a certificate of its epoch's validators, or a recovery that this node follows, names it or
//!   a descendant.
//! - The validators of each epoch come from this execution, never from a peer.
//! - Every stored attestation certificate is valid and agrees with the result.

use super::sources::{Checked, Link, Sources, wrong_kind};
use super::{Node, StepError};
use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;
use syndic_consensus::turns::Turns;
use syndic_node_core::chain::disaster_recovery::{self, LostQuorumError, Recoveries};
use syndic_node_core::chain::epochs::{self, EpochInForce};
use syndic_storage::{BatchStore, ChainStore, Commit, StorageError};
use syndic_types::batch::CheckedBatch;
use syndic_types::block::Block;
use syndic_types::certificate::{AttestationCertificate, Finality};
use syndic_types::hash::Digest;
use syndic_types::message::{ASKED_BATCHES_MAX, Request, Response};
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::recovery::Recovery;
use tokio::time::Instant;

/// Memory for the state tree of the temporary store, in bytes.
const STATE_CACHE_BYTES: usize = 64 * 1024 * 1024;
/// The most blocks that one step executes.
const STEP_BLOCKS_MAX: usize = 64;
/// The most blocks before a recovery that are fetched by digest for lack of a certificate.
const UNCERTIFIED_BLOCKS_MAX: u64 = 1024;
/// How often the temporary store drops blocks that are older than the target.
const PRUNE_EVERY: Duration = Duration::from_secs(10 * 60);
/// The history that it keeps then, in milliseconds.
const PRUNE_KEEP: u64 = 3 * 60 * 60 * 1000;

/// A final block that is not executed yet.
struct Pending {
    block: Block,
    finality: Option<Finality>,
    /// Whether it is the first of a response. Its attestation bounds the distance between stored certificates, which a peer
    /// that catches up from this node depends on, even if a restart cuts the previous response short.
    is_first: bool,
}

pub(super) struct Replay<'a> {
    node: Node<'a>,
    store: ChainStore,
    recoveries: Recoveries,
    /// The epoch of the next block.
    epoch: EpochInForce,
    turns: Turns,
    pending: VecDeque<Pending>,
    pruned: Instant,
}

impl From<LostQuorumError> for StepError {
    fn from(error: LostQuorumError) -> Self {
        match error {
            LostQuorumError::Storage(error) => Self::Storage(error),
            error @ LostQuorumError::File { .. } => Self::Unavailable(error.to_string()),
            error => Self::Contradiction(error.to_string()),
        }
    }
}

impl<'a> Replay<'a> {
    /// Opens the temporary store, or creates it from the genesis.
    pub(super) fn open(node: Node<'a>) -> Result<Self, StepError> {
        let chain = node.first.validators.chain;
        let recoveries = Recoveries::read(node.data, chain)?;
        let genesis = || (node.genesis)().map_err(StepError::Unavailable);
        let (store, _) = ChainStore::open_with_cache(&node.directory(), chain, STATE_CACHE_BYTES, genesis)?;
        store.save_epoch(node.first)?;
        let head = store.head();
        let (Some(last), Some(terms)) = (store.block(head.height)?, store.epoch(head.epoch)?) else {
            return Err(store.damaged("the last block or its epoch is missing").into());
        };
        let epoch = EpochInForce::of(terms)?;
        let turns = epochs::turns_until_now(&store, &epoch)?;
        let mut replay =
            Self { node, store, recoveries, epoch, turns, pending: VecDeque::new(), pruned: Instant::now() };
        replay.enter_epoch_after(&last)?;
        Ok(replay)
    }

    pub(super) const fn store(&self) -> &ChainStore {
        &self.store
    }

    /// Executes a few blocks, none above `goal`. Those dated `from` or later are staged, and their batches stored.
    pub(super) fn advance(
        &mut self,
        sources: &mut Sources<impl Link>,
        from: Timestamp,
        goal: Height,
    ) -> Result<(), StepError> {
        if self.pending.is_empty() {
            self.fetch_blocks(sources, goal)?;
        }
        let (mut count, mut digests) = (0, Vec::new());
        for Pending { block, .. } in self.pending.iter().take(STEP_BLOCKS_MAX) {
            if count > 0 && digests.len() + block.batches.len() > ASKED_BATCHES_MAX {
                break;
            }
            digests.extend(block.batches.iter().map(|digest| (*digest, block.timestamp >= from)));
            count += 1;
        }
        let batches = self.fetch_batches(sources, &digests)?;
        for _ in 0..count {
            let Some(next) = self.pending.front() else { break };
            let is_kept = next.block.timestamp >= from;
            let attested = self.fetch_attestation(sources, next, is_kept)?;
            let Some(next) = self.pending.pop_front() else { break };
            self.execute(&next, attested.as_ref(), &batches, is_kept)?;
        }
        if self.store.head().timestamp < from && self.pruned.elapsed() >= PRUNE_EVERY {
            // Pruning also deletes batches, and must not touch those of the node.
            let no_batches = BatchStore::open(&self.node.directory(), self.epoch.set.chain())?;
            self.store.prune(&no_batches, PRUNE_KEEP, || true)?;
            self.pruned = Instant::now();
        }
        Ok(())
    }

    fn fetch_blocks(&mut self, sources: &mut Sources<impl Link>, goal: Height) -> Result<(), StepError> {
        let after = self.store.head().height;
        let recovery = self.recoveries.first_above(after).map(|recovery| &recovery.content);
        let what = format!("block {}", after.saturating_add(1));
        let fetched =
            sources.require(&what, &Request::FinalBlocks { after }, |response| Ok(self.check_blocks(response)));
        let is_near = |recovery: &&Recovery| {
            recovery.block_epoch == self.epoch.terms.epoch() && recovery.height.since(after) <= UNCERTIFIED_BLOCKS_MAX
        };
        let (blocks, mut finality) = match (fetched, recovery.filter(is_near)) {
            (Ok((blocks, finality)), _) => (blocks, Some(finality)),
            (Err(_), Some(recovery)) => (self.fetch_ancestors(sources, recovery)?, None),
            (Err(error), None) => return Err(error),
        };
        let (goal, last) = (recovery.map_or(goal, |recovery| recovery.height.min(goal)), blocks.len());
        for (number, block) in (1..).zip(blocks).take_while(|(_, block)| block.height <= goal) {
            let ends = epochs::ends(&block, self.epoch.terms.ends);
            self.pending.push_back(Pending {
                block,
                finality: finality.take_if(|_| number == last),
                is_first: number == 1,
            });
            // The closing block that may follow has a valid certificate, but is not part of the chain.
            if ends {
                break;
            }
        }
        Ok(())
    }

    fn check_blocks(&self, response: Response) -> Checked<(Vec<Block>, Finality)> {
        let Response::FinalBlocks { blocks, finality } = response else { return wrong_kind() };
        let (Some(first), Some(finality)) = (blocks.first(), finality) else { return Checked::Lacking };
        let (head, set) = (self.store.head(), &self.epoch.set);
        if first.parent == head.block
            && first.epoch > set.epoch()
            && Recovery::first_epoch_of(first.epoch) == first.epoch
        {
            let missing = disaster_recovery::missing(self.node.data, first.epoch);
            return Checked::Unusable(format!("sent blocks that this node cannot check ({missing})"));
        }
        let (mut height, mut parent) = (head.height, head.block);
        for block in blocks.iter() {
            if (Some(block.height), block.parent, block.epoch) != (height.next(), parent, set.epoch()) {
                return Checked::False(format!("it sent a block that does not follow block {height}"));
            }
            (height, parent) = (block.height, block.digest());
        }
        if finality.block() != Some(parent) {
            return Checked::False(format!("its certificate is not for its block {height}"));
        }
        let verified = match finality.clone() {
            Finality::Finalization(certificate) => certificate.verify(set).map(drop),
            Finality::Attested(certificate) => certificate.verify(set).map(drop),
        };
        match verified {
            Ok(()) => Checked::Good((blocks.into_vec(), finality)),
            Err(error) => Checked::False(format!("its certificate of block {height} is invalid: {error}")),
        }
    }

    /// The blocks up to the one that a recovery continues from, whose certificates may have been lost with the quorum.
    fn fetch_ancestors(&self, sources: &mut Sources<impl Link>, recovery: &Recovery) -> Result<Vec<Block>, StepError> {
        let (head, mut digest, mut blocks) = (self.store.head(), recovery.block, Vec::new());
        for height in (head.height.get().saturating_add(1)..=recovery.height.get()).rev() {
            let block = sources.require(&format!("block {height}"), &Request::Block(digest), |response| {
                Ok(match response {
                    Response::Block(Some(block)) if block.digest() == digest && block.height.get() == height => {
                        Checked::Good(block)
                    }
                    Response::Block(Some(_)) => Checked::False(format!("it sent another block as block {height}")),
                    Response::Block(None) => Checked::Lacking,
                    _ => wrong_kind(),
                })
            })?;
            digest = block.parent;
            blocks.push(block);
        }
        if digest != head.block {
            let (number, height) = (recovery.number, head.height);
            return Err(StepError::Contradiction(format!(
                "the peers' block {height} does not lead to recovery {number}"
            )));
        }
        blocks.reverse();
        Ok(blocks)
    }

    /// Loads or fetches batches. Those marked `true` are in the node's batch store afterwards.
    fn fetch_batches(
        &self,
        sources: &mut Sources<impl Link>,
        digests: &[(Digest, bool)],
    ) -> Result<BTreeMap<Digest, CheckedBatch>, StepError> {
        let mut held = BTreeMap::new();
        for (digest, _) in digests {
            if let Some(stored) = self.node.batches.get(digest)? {
                held.insert(*digest, (*stored).clone());
            }
        }
        loop {
            let missing = digests.iter().map(|(digest, _)| *digest).filter(|digest| !held.contains_key(digest));
            let missing: Vec<Digest> = missing.take(ASKED_BATCHES_MAX).collect();
            if missing.is_empty() {
                return Ok(held);
            }
            let fetched = super::batches::fetch(sources, &self.store, &missing)?;
            let kept: Vec<_> = fetched.iter().filter(|batch| digests.contains(&(batch.digest, true))).collect();
            if !kept.is_empty() {
                self.node.batches.put_all(&kept)?;
            }
            held.extend(fetched.into_iter().map(|batch| (batch.digest, batch.into_inner())));
        }
    }

    /// The attestation certificate of a block, if proofs or peers will need it and a peer has it.
    fn fetch_attestation(
        &self,
        sources: &mut Sources<impl Link>,
        next: &Pending,
        is_kept: bool,
    ) -> Result<Option<AttestationCertificate>, StepError> {
        if let Some(Finality::Attested(certificate)) = &next.finality {
            return Ok(Some(certificate.clone()));
        }
        let (block, height) = (&next.block, next.block.height);
        let check = |response: Response| {
            let certificate = match response {
                Response::Attested(Some(certificate)) if certificate.attestation.height <= height => certificate,
                Response::Attested(_) => return Ok(Checked::Lacking),
                _ => return Ok(wrong_kind()),
            };
            if (certificate.attestation.height, certificate.attestation.block) != (height, block.digest()) {
                return Ok(Checked::False(format!("its attestation certificate is not for block {height}")));
            }
            Ok(match certificate.verify(&self.epoch.set) {
                Ok(certificate) => Checked::Good(certificate.into_inner()),
                Err(error) => Checked::False(format!("its attestation of block {height} is invalid: {error}")),
            })
        };
        let (what, request) = (format!("the attestation of block {height}"), Request::Attested { from: height });
        // Epoch-change proofs need the certificate that ends each epoch.
        if epochs::ends(block, self.epoch.terms.ends) && self.recoveries.of(&block.digest()).is_none() {
            sources.require(&what, &request, check).map(Some)
        } else if is_kept && (next.is_first || !block.batches.is_empty()) {
            sources.look_for(&what, &request, check)
        } else {
            Ok(None)
        }
    }

    fn execute(
        &mut self,
        Pending { block, finality, .. }: &Pending,
        attested: Option<&AttestationCertificate>,
        batches: &BTreeMap<Digest, CheckedBatch>,
        is_kept: bool,
    ) -> Result<(), StepError> {
        let (store, protocol, height) = (&self.store, self.epoch.terms.parameters.protocol, block.height);
        let listed: Vec<&CheckedBatch> = block.batches.iter().filter_map(|digest| batches.get(digest)).collect();
        let effects = store.with_state(|state| syndic_ledger::execute(state, block, protocol, &listed));
        let effects = effects.map_err(|reason| -> StorageError {
            store.take_read_failure().unwrap_or_else(|| store.damaged(format!("block {height}: {reason}")))
        })?;
        // Both precede the commit, so that no committed block lacks them after a crash.
        if is_kept {
            store.stage(height, &effects)?;
        }
        if let Some(certificate) = attested {
            store.save_attested(certificate)?;
        }
        let finalization = match finality {
            Some(Finality::Finalization(certificate)) => Some(certificate),
            Some(Finality::Attested(_)) | None => None,
        };
        let state_root = store.commit(&Commit { block, finalization, effects: &effects })?.state_root;
        self.turns.take(block, &self.epoch.terms);
        let found = (state_root, effects.receipts_root, self.enter_epoch_after(block)?);
        match attested.map(|certificate| certificate.attestation) {
            Some(quorum) if (quorum.state_root, quorum.receipts_root, quorum.next_terms) != found => {
                Err(StepError::Contradiction(format!(
                    "executing block {height} gives a different result than a quorum attested"
                )))
            }
            _ => Ok(()),
        }
    }

    /// Enters the epoch that follows the last executed block, if one does. Returns the digest of the elected terms.
    fn enter_epoch_after(&mut self, last: &Block) -> Result<Option<Digest>, StepError> {
        let elected = if epochs::ends(last, self.epoch.terms.ends) {
            Some(EpochInForce::of(epochs::elect(&self.store, &self.epoch.terms, last, &self.turns)?)?)
        } else {
            None
        };
        let digest = epochs::digest_of(&elected);
        if let Some(next) = self.recoveries.after(&self.store, last)?.or(elected) {
            self.turns = Turns::new(&next.set);
            self.epoch = next;
        }
        Ok(digest)
    }
}

//! Makes the blocks of a test network, one at a time: seals a batch, signs the finalization with every vote key, waits
//! for the executor, and attests its result.

use crate::steps::consensus::Event;
use crate::steps::execute::{FinalBlock, ForChain};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender};
use std::time::Duration;
use syndic_consensus::agreement::{Input, VotingState};
use syndic_consensus::leader_schedule::LeaderSchedule;
use syndic_node_core::context::NodeContext;
use syndic_node_core::mempool::submit::Waiting;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_node_core::process::status::{AgreementReport, Health, add};
use syndic_node_core::process::{clock, entropy};
use syndic_types::batch::{BatchLabel, seal};
use syndic_types::block::Block;
use syndic_types::certificate::{AttestationCertificate, Certificate};
use syndic_types::codec::{List, Version};
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, Height};
use syndic_types::signature::SecretKey;
use syndic_types::verified::Verified;
use syndic_types::vote::{Attestation, AttestationVote, Subject, Vote};
use tokio::sync::mpsc;

/// A batch is sealed once it has this many bytes or signatures. With one more transaction it is still within the
/// protocol's limits, whatever the signature schemes.
const SEAL_BYTES: usize = 96 * 1024;
const SEAL_SIGNATURES: usize = 128;
/// How often a wait for the executor checks whether the node has become read-only.
const LOOK_EVERY: Duration = Duration::from_millis(100);

pub(super) struct BlockMaker {
    pub(super) shared: Arc<NodeContext>,
    /// The mempool.
    pub(super) waiting: mpsc::Receiver<Waiting>,
    /// The executor's queue. It holds at most one block, because each is executed before the next is made.
    pub(super) executor: Sender<ForChain>,
    /// The executor's results.
    pub(super) results: Receiver<Event>,
    pub(super) node_key: SecretKey,
    /// In the order of the validator set.
    pub(super) vote_keys: Vec<SecretKey>,
    pub(super) schedule: LeaderSchedule,
}

fn executor_stopped() -> RunError {
    said("the executor has stopped")
}

impl BlockMaker {
    /// Makes at least one block, and as many as the transactions that are in the mempool now need.
    pub(super) fn make_all(&mut self) -> Result<(), RunError> {
        let mut left = self.waiting.len();
        loop {
            let taken = self.make(None)?;
            left = left.saturating_sub(taken);
            if left == 0 || taken == 0 {
                return Ok(());
            }
        }
    }

    /// Makes one block of `first` and the transactions behind it. Returns their number once it is executed.
    pub(super) fn make(&mut self, first: Option<Waiting>) -> Result<usize, RunError> {
        let taken = self.collect(first);
        let (shared, count) = (&self.shared, taken.len());
        shared.board.waiting_to_seal.fetch_sub(count as u64, Ordering::Relaxed);
        let (head, epoch) = (shared.store.head(), shared.epoch());
        let (height, view) = (head.height.saturating_add(1), head.view.saturating_add(1));
        let timestamp = clock::now().max(head.timestamp.saturating_add(1));
        let mut batches = Vec::new();
        if count > 0 {
            let label = BatchLabel {
                chain: shared.chain,
                epoch: Epoch::ZERO,
                author: shared.institution,
                created: timestamp,
                sequence: height.get(),
            };
            let transactions: Vec<_> = taken.into_iter().map(|waiting| waiting.transaction).collect();
            let batch = seal(label, transactions, &self.node_key).map_err(said)?;
            shared.batches.put_all(&[&batch])?;
            add(&shared.board.tallies.batches_sealed, 1);
            batches.push(batch.digest);
        }
        let block = Block {
            version: Version,
            chain: shared.chain,
            epoch: Epoch::ZERO,
            view,
            height,
            parent: head.block,
            timestamp,
            batches: List::try_from(batches).map_err(said)?,
            // The ledger's randomness. Only voters check it against the leader's reveal chain.
            reveal: Digest::from_bytes(entropy::bytes().map_err(said)?),
        };
        let (set, subject) = (&epoch.set, Subject::Finalize(block.digest()));
        let votes: Vec<_> =
            set.indices().zip(&self.vote_keys).map(|(index, key)| Vote::sign(view, subject, index, set, key)).collect();
        let finalization = Certificate::collect(set, &votes).map(Verified::into_inner);
        add(&shared.board.waiting_to_execute, 1);
        let block = ForChain::Block(Box::new(FinalBlock { block, finalization }));
        self.executor.send(block).map_err(|_| executor_stopped())?;
        self.attest_through(height)?;
        self.report();
        Ok(count)
    }

    fn collect(&mut self, mut first: Option<Waiting>) -> Vec<Waiting> {
        let (mut taken, mut bytes, mut signatures) = (Vec::new(), 0, 0);
        while bytes < SEAL_BYTES && signatures < SEAL_SIGNATURES {
            let Some(next) = first.take().or_else(|| self.waiting.try_recv().ok()) else { break };
            bytes += next.bytes;
            signatures += next.transaction.signed.signatures.len();
            taken.push(next);
        }
        taken
    }

    /// Attests the executor's results up to a height. After a restart, they begin with the blocks that lack one.
    fn attest_through(&self, last: Height) -> Result<(), RunError> {
        let epoch = self.shared.epoch();
        loop {
            let input = match self.results.recv_timeout(LOOK_EVERY) {
                Ok(Event::Input(input)) => input,
                Ok(_) => continue,
                Err(RecvTimeoutError::Timeout) if !self.shared.board.is_resting() => continue,
                Err(_) => return Err(executor_stopped()),
            };
            let Input::Executed { height, block, state_root, receipts_root, next_terms } = *input else { continue };
            let attestation = Attestation {
                version: Version,
                chain: self.shared.chain,
                epoch: Epoch::ZERO,
                height,
                block,
                state_root,
                receipts_root,
                next_terms,
            };
            let signers = epoch.set.indices().zip(&self.vote_keys);
            let votes: Vec<_> =
                signers.map(|(index, key)| AttestationVote::sign(attestation, index, &epoch.set, key)).collect();
            let certificate = AttestationCertificate::collect(&epoch.set, &votes)
                .ok_or_else(|| said("the vote keys of the test network are not a quorum"))?;
            let attested = ForChain::Attested(Box::new(certificate.into_inner()));
            self.executor.send(attested).map_err(|_| executor_stopped())?;
            if height >= last {
                return Ok(());
            }
        }
    }

    /// Publishes the status that the consensus thread and the health monitor publish on an ordinary node.
    pub(super) fn report(&self) {
        let head = self.shared.store.head();
        let view = head.view.saturating_add(1);
        self.shared.board.post_agreement(AgreementReport {
            epoch: Epoch::ZERO,
            view,
            leader: self.schedule.leader(view),
            final_height: head.height,
            voting: VotingState::Voting,
            recent: Vec::new(),
            last_vote: Some(head.view),
            disagreement: None,
        });
        self.shared.board.post_health(Health::default());
    }
}

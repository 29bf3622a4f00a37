//! Execution: runs finalized blocks in order, stores each with all its effects in one atomic write, and then notifies
//! consensus and waiting clients.

mod panic_report;
mod pipelined;
mod speculative;

pub use panic_report::RuleFailed;
pub use speculative::Speculation;
/// The name up to release 0.2.0.
#[doc(hidden)]
pub use speculative::Speculation as Ahead;

use super::consensus::Event;
use crate::steps::fetch::Wanted;
pub(crate) use pipelined::Inputs;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::sync::mpsc::{Receiver, SyncSender};
use std::time::Duration;
use syndic_consensus::agreement::{Fetch, Input};
use syndic_consensus::turns::Turns;
use syndic_ledger::{Effects, StateRead, Unreadable};
use syndic_node_core::chain::disaster_recovery::{LostQuorumError, Recoveries};
use syndic_node_core::chain::epochs::{self, EpochInForce, Epochs};
use syndic_node_core::chain::expiry_index::ExpiryIndex;
use syndic_node_core::chain::members::Members;
use syndic_node_core::chain::snapshots::Snapshots;
use syndic_node_core::mempool::author_quota::AuthorQuota;
use syndic_node_core::mempool::batch_cache::BatchCache;
use syndic_node_core::mempool::pending::Pending;
use syndic_node_core::mempool::waiters::Waiters;
use syndic_node_core::process::status::{StatusBoard, add};
use syndic_node_core::process::supervisor::Supervisor;
use syndic_storage::{BatchStore, ChainStore, Commit, StorageError};
use syndic_types::batch::CheckedBatch;
use syndic_types::block::Block;
use syndic_types::certificate::{AttestationCertificate, Certificate};
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, Height};
use syndic_types::receipt::Outcome;
use syndic_types::state::StateKey;
use tokio::sync::{mpsc, watch};
use tokio::time::Instant;

/// The chain store is fsynced every this many blocks, after which the vote journal is pruned up to that point.
const SYNC_EVERY_BLOCKS: u64 = 256;
/// How often to poll for a missing batch that a finalized block lists.
const LOOK_AGAIN: Duration = Duration::from_millis(2);
/// How often to ask the fetcher for that batch again.
const ASK_AGAIN: Duration = Duration::from_millis(500);

/// A finalized block.
pub struct FinalBlock {
    /// The block.
    pub block: Block,
    /// Its finalization certificate; `None` if none is known, as when it was finalized through a descendant.
    pub finalization: Option<Certificate>,
}

/// An input of the executor. Inputs are handled in order of arrival.
pub enum ForChain {
    /// A block to execute.
    Block(Box<FinalBlock>),
    /// A candidate for speculative execution: this node voted for the block, or knows a certificate for it.
    Voted(Box<Block>),
    /// An execution result that a quorum attested, to be stored.
    Attested(Box<AttestationCertificate>),
}

/// The result of one step of the executor.
pub(crate) enum Progress {
    Made,
    /// The queue is empty.
    Idle,
    /// The next block waits for batches that are being fetched.
    LacksBatches,
    /// The node is shutting down.
    Stopped,
}

/// Why execution stopped.
#[derive(Debug, thiserror::Error)]
pub enum ExecuteError {
    /// The disk fails. The block is executed again after the restart.
    #[error(transparent)]
    Storage(#[from] StorageError),
    /// The disaster recovery that continues from this block is invalid.
    #[error(transparent)]
    Recovery(LostQuorumError),
    /// The state cannot be read.
    #[error("block {height} was not executed: {reason}")]
    Unreadable {
        /// The block's height.
        height: u64,
        /// The cause.
        reason: Unreadable,
    },
    /// A ledger rule panicked.
    #[error(transparent)]
    RuleFailed(#[from] RuleFailed),
}

impl ExecuteError {
    /// Puts the node in read-only mode after a disk error, and shuts it down after any other.
    pub(crate) fn report(&self, supervisor: &Supervisor) {
        match self {
            Self::Storage(error) => supervisor.meet(error),
            Self::Unreadable { .. } | Self::Recovery(_) | Self::RuleFailed(_) => supervisor.fail(self),
        }
    }
}

impl From<LostQuorumError> for ExecuteError {
    fn from(error: LostQuorumError) -> Self {
        match error {
            LostQuorumError::Storage(error) => Self::Storage(error),
            other => Self::Recovery(other),
        }
    }
}

/// Executes and stores finalized blocks. It is the only step that changes the ledger state.
pub struct Executor {
    /// The blocks, receipts and ledger state.
    pub store: Arc<ChainStore>,
    /// The validator set and parameters of each epoch.
    pub epochs: Arc<Epochs>,
    /// The member institutions, refreshed when a block changes one.
    pub members: Arc<Members>,
    /// The snapshots for state sync, notified at the end of each epoch.
    pub snapshots: Arc<Snapshots>,
    /// The open reservations, updated from each block's changes.
    pub overdue: Arc<ExpiryIndex>,
    /// The disaster recoveries that this node knows.
    pub recoveries: Recoveries,
    /// The leader slot statistics of the epoch being executed.
    pub turns: Option<(Epoch, Turns)>,
    /// Batches on disk.
    pub batches: Arc<BatchStore>,
    /// Batches in memory.
    pub cache: Arc<BatchCache>,
    /// The per-institution quota of unexecuted batches.
    pub outstanding: Arc<AuthorQuota>,
    /// The consensus thread's queue, which receives execution results to attest.
    pub agreement: SyncSender<Event>,
    /// The fetcher's queue, for missing batches.
    pub fetcher: mpsc::Sender<Wanted>,
    /// The requests that are waiting for a transaction's outcome.
    pub waiters: Arc<Waiters>,
    /// The transactions that this node accepted and has not executed yet.
    pub pending: Arc<Pending>,
    /// The state of speculative execution.
    pub ahead: Speculation,
    /// The height of the last executed block.
    pub executed: watch::Sender<u64>,
    /// Status and metrics.
    pub board: Arc<StatusBoard>,
    /// Becomes true at shutdown.
    pub stopping: watch::Receiver<bool>,
}

impl Executor {
    /// Executes blocks until the consensus thread exits. Runs on its own thread.
    ///
    /// # Errors
    /// The disk fails, the state cannot be read, a disaster recovery is invalid, or a ledger rule panics.
    pub fn run(mut self, incoming: &Receiver<ForChain>) -> Result<(), ExecuteError> {
        self.tell_unattested()?;
        let mut inputs = Inputs::default();
        loop {
            match self.step(&mut inputs, incoming)? {
                Progress::Made => {}
                Progress::Idle => match incoming.recv() {
                    Ok(next) => inputs.seen.push_back(next),
                    Err(_) => return Ok(()),
                },
                Progress::LacksBatches => std::thread::sleep(LOOK_AGAIN),
                Progress::Stopped => return Ok(()),
            }
        }
    }

    /// Handles the next input without waiting. If there is none, executes speculatively.
    pub(crate) fn step(&mut self, inputs: &mut Inputs, queue: &Receiver<ForChain>) -> Result<Progress, ExecuteError> {
        match inputs.seen.pop_front().or_else(|| queue.try_recv().ok()) {
            None => {
                self.execute_ahead();
                return Ok(Progress::Idle);
            }
            Some(ForChain::Voted(block)) => self.ahead.voted(block),
            Some(ForChain::Attested(certificate)) => {
                self.store.save_attested(&certificate)?;
                self.board.post_attested(certificate.attestation.height);
            }
            // Finalized blocks that are left unexecuted are recovered from the vote journal at the next start.
            Some(ForChain::Block(_)) if *self.stopping.borrow() => return Ok(Progress::Stopped),
            Some(ForChain::Block(_)) if self.board.is_resting() => {}
            Some(ForChain::Block(next)) => {
                let Some(batches) = self.gather(&next.block, &mut inputs.asked)? else {
                    inputs.seen.push_front(ForChain::Block(next));
                    return Ok(Progress::LacksBatches);
                };
                let FinalBlock { block, finalization } = *next;
                let executed = match self.ahead.take_counted(&block.digest()) {
                    Some(executed) => executed,
                    None => self.execute(&block, &batches)?,
                };
                let commit = Commit { block: &block, finalization: finalization.as_ref(), effects: &executed.0 };
                self.commit_and_execute_next(&commit, &executed, inputs.look_ahead(queue))?;
            }
        }
        Ok(Progress::Made)
    }

    /// Stores an executed block, and notifies consensus and the waiting clients.
    fn commit(&mut self, commit: &Commit<'_>) -> Result<(), ExecuteError> {
        let Commit { block, effects, .. } = *commit;
        let begun = Instant::now();
        self.overdue.entry_indexes().iter().for_each(|index| index.executed(&effects.changes));
        let state_root = self.store.commit(commit)?.state_root;
        add(&self.board.tallies.commit_microseconds, begun.elapsed().as_micros() as u64);
        self.board.latencies.commit.observe(begun.elapsed().as_secs_f64());
        let age = syndic_node_core::process::clock::now().since(block.timestamp);
        self.board.latencies.finality.observe(age as f64 / 1000.0);
        self.overdue.executed(&effects.changes);
        if effects.changes.keys().any(|key| matches!(key, StateKey::Institution(_) | StateKey::Standby(_))) {
            self.members.refresh(&self.store)?;
        }
        let next = self.elect_after(block)?;
        if next.is_some() {
            self.snapshots.epoch_ended(&self.store);
        }
        self.tell(block, state_root, effects, next);
        if let Some(next) = self.recoveries.after(&self.store, block)? {
            let _ = self.agreement.send(Event::Recovered(Box::new(next)));
        }
        if block.height.get().is_multiple_of(SYNC_EVERY_BLOCKS) {
            let _ = self.agreement.send(Event::Durable(self.store.sync()?));
        }
        Ok(())
    }

    /// Gives a block's effects, and the number of state entries after it.
    fn execute(&self, block: &Block, batches: &[Arc<CheckedBatch>]) -> Result<(Effects, u64), ExecuteError> {
        let protocol = self.epochs.of(&self.store, block.epoch)?.terms.parameters.protocol;
        let executed = self.store.with_state(|state| execute_on(state, block, protocol, batches, &self.board))?;
        executed.map_err(|reason| self.unreadable(block, reason))
    }

    /// Updates the leader slot statistics with an executed block. After an epoch's last block, elects the next epoch.
    fn elect_after(&mut self, block: &Block) -> Result<Option<EpochInForce>, StorageError> {
        let epoch = self.epochs.of(&self.store, block.epoch)?;
        let turns = match &mut self.turns {
            Some((of, turns)) if *of == block.epoch => {
                turns.take(block, &epoch.terms);
                turns
            }
            turns => &mut turns.insert((block.epoch, epochs::turns_until_now(&self.store, &epoch)?)).1,
        };
        self.board.post_turns(block.epoch, turns.clone());
        if !epochs::ends(block, epoch.terms.ends) {
            return Ok(None);
        }
        Ok(Some(EpochInForce::of(epochs::elect(&self.store, &epoch.terms, block, turns)?)?))
    }

    /// The error for a failed state read: the underlying storage error, if there was one.
    fn unreadable(&self, block: &Block, reason: Unreadable) -> ExecuteError {
        match self.store.take_read_failure() {
            Some(error) => ExecuteError::Storage(error),
            None => ExecuteError::Unreadable { height: block.height.get(), reason },
        }
    }

    /// Reports the results of stored blocks above the newest attested height to consensus, or they would never be
    /// attested. They exist because consensus stops before execution does, and because a crash can leave the chain
    /// store ahead of the journal.
    pub(crate) fn tell_unattested(&mut self) -> Result<(), StorageError> {
        let attested = self.store.newest_attested()?.map_or(Height::ZERO, |newest| newest.attestation.height);
        let head = self.store.head().height;
        for height in (attested.get()..head.get()).filter_map(|below| Height::new(below).next()) {
            let (Some(block), Some((state_root, receipts_root))) =
                (self.store.block(height)?, self.store.roots(height)?)
            else {
                continue;
            };
            let next = if height == head { self.elect_after(&block)? } else { None };
            self.tell_agreement(&block, (state_root, receipts_root), next);
        }
        Ok(())
    }

    fn tell(&self, block: &Block, state_root: Digest, effects: &Effects, next: Option<EpochInForce>) {
        let tallies = &self.board.tallies;
        let applied =
            effects.receipts.iter().filter(|receipt| matches!(receipt.outcome, Outcome::Applied { .. })).count();
        self.board.post_counts(block.height, effects.receipts.len(), applied);
        add(&tallies.blocks_executed, 1);
        add(&tallies.transactions_applied, applied as u64);
        add(&tallies.transactions_refused, (effects.receipts.len() - applied) as u64);
        add(&tallies.transactions_skipped, effects.skipped.len() as u64);
        self.board.waiting_to_execute.fetch_sub(1, Ordering::Relaxed);
        self.executed.send_replace(block.height.get());
        let ids =
            || effects.entries.iter().map(|entry| &entry.id).chain(effects.skipped.iter().map(|skipped| &skipped.id));
        self.pending.forget(ids());
        self.waiters.wake(ids());
        self.tell_agreement(block, (state_root, effects.receipts_root), next);
        block.batches.iter().for_each(|digest| self.cache.remove(digest));
        self.outstanding.executed(block.batches.iter());
    }

    fn tell_agreement(&self, block: &Block, (state_root, receipts_root): (Digest, Digest), next: Option<EpochInForce>) {
        let next_terms = epochs::digest_of(&next);
        let (height, block) = (block.height, block.digest());
        let executed = Input::Executed { height, block, state_root, receipts_root, next_terms };
        // A send fails only at shutdown. The result goes first, so that the current core compares it with the quorum's
        // before `Elected` lets the next epoch's core take over.
        let _ = self.agreement.send(Event::Input(Box::new(executed)));
        if let Some(next) = next {
            let _ = self.agreement.send(Event::Elected(Box::new(next)));
        }
    }

    /// All batches of a block. If any is missing, as when catching up, asks the fetcher for it and returns `None`.
    fn gather(
        &self,
        block: &Block,
        asked: &mut Option<Instant>,
    ) -> Result<Option<Vec<Arc<CheckedBatch>>>, StorageError> {
        let found = block.batches.iter().map(|digest| self.find(digest)).collect::<Result<Vec<_>, _>>()?;
        let missing: Vec<Digest> =
            block.batches.iter().zip(&found).filter(|(_, batch)| batch.is_none()).map(|(digest, _)| *digest).collect();
        if missing.is_empty() {
            *asked = None;
        } else if asked.is_none_or(|asked| asked.elapsed() >= ASK_AGAIN) {
            let _ = self.fetcher.try_send(Wanted::Fetch(Fetch::Batches(missing)));
            *asked = Some(Instant::now());
        }
        Ok(found.into_iter().collect())
    }

    fn find(&self, digest: &Digest) -> Result<Option<Arc<CheckedBatch>>, StorageError> {
        match self.cache.get(digest) {
            Some(batch) => Ok(Some(batch)),
            None => Ok(self.batches.get(digest)?.map(|stored| Arc::new((*stored).clone()))),
        }
    }
}

/// Executes a block, and records the time that it took.
fn execute_on(
    state: &impl StateRead,
    block: &Block,
    protocol: u32,
    batches: &[Arc<CheckedBatch>],
    board: &StatusBoard,
) -> Result<Result<(Effects, u64), Unreadable>, RuleFailed> {
    let (borrowed, begun): (Vec<&CheckedBatch>, _) = (batches.iter().map(AsRef::as_ref).collect(), Instant::now());
    let executed = panic_report::execute(state, block, protocol, &borrowed);
    add(&board.tallies.execute_microseconds, begun.elapsed().as_micros() as u64);
    board.latencies.execute.observe(begun.elapsed().as_secs_f64());
    executed
}

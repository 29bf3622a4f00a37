//! Mempool admission: client transactions are verified in bulk, dry-run against the state, and queued for sealing.
//!
//! - A rejected transaction was not queued, and the error says why.
//! - A transient refusal, such as insufficient funds, is returned only after this node has executed the blocks that it
//!   knows to be finalized or in progress, or has retried for `JUDGED_FOR`. A client can thus spend funds that another
//!   node has just reported as final.
//! - After a crash, the state may be older than results that the node has already reported. Until it catches up,
//!   transient refusals are returned as `Crashed`.
//! - An auction reveal is accepted only once no future block can include another sealed bid.
//! - Resubmission is idempotent: a transaction that is pending or executed is not queued again.
//! - If the institution has used up its quota of transaction ids, the client gets an error here, because a block would
//!   skip the transaction without a receipt.
#![expect(clippy::result_large_err, reason = "the fields of `SubmitError` are public, so its refusal cannot be boxed")]

mod grouped;
mod open_items;
mod rebatching;
mod replica;

use crate::chain::epochs::Epochs;
use crate::chain::members::Members;
use crate::keys::node_key::NodeKeys;
use crate::mempool::author_quota::AuthorQuota;
use crate::mempool::batch_cache::BatchCache;
use crate::mempool::forwarding::Forwarding;
use crate::mempool::pending::Pending;
use crate::mempool::references::References;
use crate::process::clock;
use crate::process::host;
use crate::process::status::{StatusBoard, add};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use syndic_api_schema::instruction::explain;
use syndic_api_schema::lookup::Lookup;
use syndic_consensus::progress::reached_by_a_third;
use syndic_ledger::{SkipReason, Unreadable};
use syndic_storage::{ChainStore, StateSnapshot};
use syndic_types::codec::{DecodeError, encoded_length};
use syndic_types::genesis::ChainId;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Instruction, Transfer};
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::receipt::{Outcome, Refusal, RefusalReason};
use syndic_types::transaction::{
    IdentifiedTransaction, SignedTransaction, Transaction, TransactionError, TransactionId, verify_all,
};
use syndic_types::verified::Verified;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, watch};
use tokio::time::Instant;

/// The mempool's capacity in transactions: ten seconds of full load. Beyond it, clients are told to retry later.
pub const QUEUE_MAX: usize = 50_000;

/// How long a transaction with a transient refusal is rechecked as new blocks are executed.
const JUDGED_FOR: Duration = Duration::from_millis(500);
/// A cached batch older than this many milliseconds is not work in progress: it would have been executed by now.
const WORK_MILLISECONDS: u64 = 5_000;
/// The minimum interval between rechecks of the same transactions, since blocks may arrive faster.
const JUDGE_AGAIN: Duration = Duration::from_millis(20);
/// The most transactions being rechecked at once, which costs at most a tenth of a CPU core. Further ones are refused
/// without a recheck.
const JUDGED_AGAIN_MAX: usize = 256;

/// An accepted transaction that is waiting to be sealed into a batch.
pub struct Waiting {
    /// The transaction.
    pub transaction: Verified<IdentifiedTransaction>,
    /// The size of its encoding, in bytes.
    pub bytes: usize,
}

/// Why a transaction was not accepted. Nothing was queued.
#[derive(Debug, thiserror::Error)]
pub enum SubmitError {
    /// It is malformed or badly signed.
    #[error("{0}")]
    Malformed(#[from] TransactionError),
    /// The dry run refused it. This is not final: the result may differ in a later state.
    #[error("instruction {}: {message}", refusal.instruction)]
    DryRun {
        /// The refusal, as a receipt would record it.
        refusal: Refusal,
        /// A human-readable explanation.
        message: String,
        /// The refused instruction, if it is a transfer whose order key was already paid.
        repeated: Option<Box<Transfer>>,
    },
    /// The same signers used its reference for another transaction, which was applied or still can be.
    #[error("transaction {0} has the same signers and reference, but different content")]
    ReferenceReused(TransactionId),
    /// A block would skip it now.
    #[error("{0}")]
    Skipped(SkipReason),
    /// The dry run refused it, but this node's state lags behind the finalized chain. Also the error of a replica
    /// that has no upstream node to forward to.
    #[error("{}", lag_text(*behind, message))]
    Behind {
        /// The lag, in blocks; 0 on a replica without an upstream, which cannot know it.
        behind: u64,
        /// The refusal according to the stale state.
        message: String,
    },
    /// The dry run refused it, but the state may lack blocks that were finalized before the node crashed.
    #[error(
        "this node is still re-executing finalized blocks after a crash, so its check may be out of date: {message}"
    )]
    Crashed {
        /// The refusal according to the state recovered after the crash.
        message: String,
    },
    /// The node is in read-only mode, because its disk is failing or it is about to exit.
    #[error("this node is in read-only mode and accepts no transactions; its status gives the reason")]
    Resting,
    /// The mempool is full.
    #[error("the mempool is full: {QUEUE_MAX} transactions are waiting")]
    QueueFull,
    /// Backpressure: this node's unexecuted batches have filled its quota, or single transactions wait too long.
    #[error("node overloaded: too many of its transactions are not final yet; retry shortly")]
    Backlog,
    /// The institution is suspended or removed, so peers reject its batches.
    #[error(
        "this node accepts no transactions: its institution is suspended or removed, so its peers reject its batches"
    )]
    Inactive,
    /// The institution cannot create batches in this epoch, or this node lacks the epoch's node key.
    #[error(
        "this node accepts no transactions in this epoch: either its institution was admitted or reinstated during the \
         epoch and can create batches only from the next one, or the node key for this epoch is not in its key file"
    )]
    NoAuthor,
    /// The state cannot be read.
    #[error("the node cannot read its state")]
    Unreadable,
}

fn lag_text(behind: u64, message: &str) -> String {
    if behind == 0 {
        return "this replica has no upstream node that takes transactions now: retry shortly, or use another node"
            .to_owned();
    }
    format!("this node is {behind} blocks behind, so its check may be out of date: {message}")
}

fn dry_run_error(state: &StateSnapshot<'_>, content: &Transaction, refusal: Refusal) -> SubmitError {
    let refused = content.instructions.get(usize::from(refusal.instruction));
    let message = explain(&refusal.reason, refused, Lookup(&|key| state.get(key).ok().flatten()));
    let repeated = match (&refusal.reason, refused) {
        (RefusalReason::OrderRepeated(_), Some(Instruction::Transfer(transfer))) => Some(Box::new(transfer.clone())),
        _ => None,
    };
    SubmitError::DryRun { refusal, message, repeated }
}

impl SubmitError {
    /// Whether a later block may make the transaction acceptable.
    fn is_transient(&self) -> bool {
        match self {
            Self::DryRun { refusal, .. } => refusal.reason.is_transient(),
            Self::Malformed(_)
            | Self::ReferenceReused(_)
            | Self::Skipped(_)
            | Self::Behind { .. }
            | Self::Crashed { .. }
            | Self::Resting
            | Self::QueueFull
            | Self::Backlog
            | Self::Inactive
            | Self::NoAuthor
            | Self::Unreadable => false,
        }
    }
}

impl From<Unreadable> for SubmitError {
    fn from(_: Unreadable) -> Self {
        Self::Unreadable
    }
}

/// The inputs of the admission check: the current state, and the work in progress that may soon change it.
#[derive(Clone)]
pub struct StateAndWork {
    /// The chain and its state.
    pub store: Arc<ChainStore>,
    /// The height of the last executed block.
    pub executed: watch::Receiver<u64>,
    /// The batches that are stored but not executed yet.
    pub cache: Arc<BatchCache>,
    /// The progress reported by consensus and by peers.
    pub board: Arc<StatusBoard>,
    /// This node's institution.
    pub own: InstitutionCode,
    /// The member institutions and their status.
    pub members: Arc<Members>,
    /// This node's keys, one of which signs its batches.
    pub node_keys: Arc<NodeKeys>,
    /// The per-institution quota of unexecuted batches.
    pub outstanding: Arc<AuthorQuota>,
    /// The source of the current epoch.
    pub epochs: Arc<Epochs>,
}

impl StateAndWork {
    /// The highest finalized height, as known to this node's consensus or reported by more than a third of the voting
    /// weight, which includes an honest validator, or by a replica's upstream.
    fn newest_final(&self) -> Height {
        let own = self.board.agreement().map_or(Height::ZERO, |report| report.final_height);
        let epoch = self.epochs.present();
        let weight = |key| Some(epoch.set.weight(epoch.set.index_of(epoch.terms.author_of(key)?)?));
        let reports = self.board.peers();
        let told = reports.iter().filter_map(|(key, report)| Some((report.status.height, weight(key)?)));
        let upstreams = self.board.machines().upstreams;
        let upstream = upstreams.iter().filter(|link| link.is_connected).filter_map(|link| link.height).max();
        upstream.unwrap_or_else(|| reached_by_a_third(told.collect(), epoch.set.total())).max(own)
    }

    /// How many blocks up to `newest_final` this node has not executed yet.
    fn behind(&self) -> u64 {
        self.newest_final().since(self.store.head().height)
    }

    /// Whether blocks or recent batches are in progress, so that the state may change soon.
    fn has_work(&self) -> bool {
        self.behind() > 0
            || self.board.waiting_to_execute.load(Ordering::Relaxed) > 0
            || self.cache.has_one_since(clock::now().saturating_sub(WORK_MILLISECONDS))
    }
}

/// The entry point of the mempool. Cheap to clone.
#[derive(Clone)]
pub struct Submitter {
    chain: ChainId,
    view: StateAndWork,
    queue: mpsc::Sender<Waiting>,
    pending: Arc<Pending>,
    references: Arc<References>,
    groups: Arc<grouped::Groups>,
    expired: Arc<rebatching::Expired>,
    judged_again: Arc<Semaphore>,
    /// When this process started after a crash. Cleared once the chain has caught up with that time.
    resumed: Arc<Mutex<Option<Timestamp>>>,
    /// The cached result of `is_share_used_up`, with the height at which it was computed.
    share: Arc<Mutex<Option<(Height, bool)>>>,
    /// Set on a replica.
    forwarding: Option<Arc<Forwarding>>,
}

type Decoded = Result<SignedTransaction, DecodeError>;
type Verdict = Result<TransactionId, SubmitError>;

/// An accepted transaction and its reserved slot in the queue.
type Taken<'q> = (mpsc::Permit<'q, Waiting>, Waiting);

/// The check of several transactions.
#[derive(Default)]
struct Round<'q> {
    taken: Vec<Taken<'q>>,
    /// They share a snapshot until the next commit, which never waits for their dry runs.
    state: Option<StateSnapshot<'q>>,
}

/// Enqueues a request's transactions all at once, so that they are sealed together. Otherwise the sealer would close a
/// batch on the first few while hundreds more are still being checked.
fn queue(round: Round<'_>) {
    for (place, waiting) in round.taken {
        place.send(waiting);
    }
}

/// Transactions with a transient refusal, to be rechecked.
#[derive(Default)]
struct Refused {
    /// Each with its index in the request.
    transactions: Vec<(usize, Verified<IdentifiedTransaction>)>,
    /// The executed height before the first of them was checked.
    after: Height,
}

impl Submitter {
    /// Creates a submitter and the receiving end of its queue.
    pub fn new(chain: ChainId, view: StateAndWork) -> (Self, mpsc::Receiver<Waiting>) {
        let (queue, waiting) = mpsc::channel(QUEUE_MAX);
        let judged_again = Arc::new(Semaphore::new(JUDGED_AGAIN_MAX));
        let (pending, references, groups, expired, resumed, share) = Default::default();
        (
            Self {
                chain,
                view,
                queue,
                pending,
                references,
                groups,
                expired,
                judged_again,
                resumed,
                share,
                forwarding: None,
            },
            waiting,
        )
    }

    /// Notes that the previous process did not shut down cleanly. The last blocks may be missing from the chain store
    /// until they are recovered from the validators' vote journals.
    pub fn expect_lost_blocks(&self) {
        if let Ok(mut resumed) = self.resumed.lock() {
            *resumed = Some(clock::now());
        }
    }

    fn may_lack_blocks(&self) -> bool {
        let Ok(mut resumed) = self.resumed.lock() else { return false };
        let Some(begun) = *resumed else { return false };
        // Every lost block predates the restart, so this test also holds while they are recovered one epoch at a time.
        let has_gone_on = self.view.store.head().timestamp >= begun && self.view.behind() == 0;
        if has_gone_on {
            *resumed = None;
        }
        !has_gone_on
    }

    /// Checks and queues each transaction independently, and returns the results in input order.
    ///
    /// `place` is the caller's permit for concurrent verifications. It is held until the first check ends, even if the
    /// client disconnects, and is released before any recheck, so that rechecks do not delay other requests.
    pub async fn submit_all(
        &self,
        decoded: Vec<Result<SignedTransaction, DecodeError>>,
        place: Option<OwnedSemaphorePermit>,
    ) -> Vec<Verdict> {
        let count = decoded.len();
        if self.view.board.is_resting() {
            return (0..count).map(|_| Err(SubmitError::Resting)).collect();
        }
        let target = self.view.newest_final();
        let to_forward = self.forwarding.as_deref().map(|forwarding| (forwarding, decoded.clone()));
        // Verification is CPU-bound, so it must not run on the async runtime's threads.
        let judged = match place {
            Some(place) if grouped::is_small(&decoded) => self.take_grouped(decoded, place).await,
            place => {
                let this = self.clone();
                let work = host::blocking(move || {
                    let judged = this.take_all(decoded);
                    drop(place);
                    judged
                });
                work.await.ok()
            }
        };
        let lost = || ((0..count).map(|_| Err(SubmitError::Unreadable)).collect(), Refused::default());
        let (mut verdicts, refused) = judged.unwrap_or_else(lost);
        self.judge_again(&mut verdicts, refused, target).await;
        if self.may_lack_blocks() {
            for error in
                verdicts.iter_mut().filter_map(|verdict| verdict.as_mut().err()).filter(|error| error.is_transient())
            {
                *error = SubmitError::Crashed { message: error.to_string() };
            }
        }
        if let Some((forwarding, decoded)) = to_forward {
            self.forward(forwarding, &decoded, &mut verdicts).await;
        }
        let accepted = verdicts.iter().filter(|verdict| verdict.is_ok()).count();
        let tallies = &self.view.board.tallies;
        add(&tallies.transactions_accepted, accepted as u64);
        add(&tallies.transactions_refused_at_entry, (count - accepted) as u64);
        verdicts
    }

    fn take_all(&self, decoded: Vec<Decoded>) -> (Vec<Verdict>, Refused) {
        let malformed: Vec<Option<DecodeError>> = decoded.iter().map(|result| result.as_ref().err().cloned()).collect();
        let mut verified = verify_all(decoded.into_iter().flatten().collect(), self.chain).into_iter();
        let (mut refused, mut round, after) = (Vec::new(), Round::default(), self.view.store.head().height);
        let judge = |(place, malformed)| match malformed {
            Some(error) => Err(SubmitError::Malformed(TransactionError::Decode(error))),
            None => {
                // `verify_all` returns one result for each transaction that decoded.
                let transaction = verified.next().ok_or(SubmitError::Unreadable)??;
                let (verdict, again) = self.take(transaction, &mut round);
                refused.extend(again.map(|transaction| (place, transaction)));
                verdict
            }
        };
        let verdicts = malformed.into_iter().enumerate().map(judge).collect();
        queue(round);
        (verdicts, Refused { transactions: refused, after })
    }

    /// Rechecks transient refusals after each executed block, while work is in progress and for at most `JUDGED_FOR`.
    /// `target` is the finalized height when the request arrived: if execution has not reached it, the remaining
    /// refusals become `Behind`.
    async fn judge_again(&self, verdicts: &mut [Verdict], refused: Refused, target: Height) {
        let Refused { transactions: mut refused, mut after } = refused;
        // The order matters: a block is stored before it stops counting as work, so one of the two tests sees it.
        // A replica does not see the work in progress, so it expects some.
        let may_change =
            |after: Height| self.forwarding.is_some() || self.view.has_work() || self.view.store.head().height > after;
        if refused.is_empty() || !may_change(after) {
            return;
        }
        let many = u32::try_from(refused.len()).unwrap_or(u32::MAX);
        // Without a permit there is no recheck, but the client is still told if this node is behind.
        let permit = self.judged_again.try_acquire_many(many).ok();
        let deadline = Instant::now() + JUDGED_FOR;
        let mut executed = self.view.executed.clone();
        while permit.is_some() && may_change(after) && Instant::now() < deadline {
            let next_block = executed.wait_for(|height| *height > after.get());
            if !matches!(tokio::time::timeout_at(deadline, next_block).await, Ok(Ok(_))) {
                break;
            }
            after = self.view.store.head().height;
            let this = self.clone();
            let work = host::blocking(move || {
                let mut round = Round::default();
                let judge = |(place, transaction)| (place, this.take(transaction, &mut round));
                let judged = refused.into_iter().map(judge).collect::<Vec<_>>();
                queue(round);
                judged
            });
            refused = Vec::new();
            for (place, (verdict, again)) in work.await.unwrap_or_default() {
                refused.extend(again.map(|transaction| (place, transaction)));
                if let Some(known) = verdicts.get_mut(place) {
                    *known = verdict;
                }
            }
            if refused.is_empty() {
                return;
            }
            tokio::time::sleep(JUDGE_AGAIN).await;
        }
        let behind = target.since(after);
        for (place, _) in refused.iter().filter(|_| behind > 0) {
            if let Some(known) = verdicts.get_mut(*place)
                && let Err(error) = known
            {
                *known = Err(SubmitError::Behind { behind, message: error.to_string() });
            }
        }
    }

    /// Checks a transaction, and adds it to the round if it has to be queued. Gives it back after a transient refusal.
    fn take<'q>(
        &'q self,
        transaction: Verified<IdentifiedTransaction>,
        round: &mut Round<'q>,
    ) -> (Verdict, Option<Verified<IdentifiedTransaction>>) {
        match self.admit(&transaction, &mut round.state) {
            Ok(slot) => {
                let (id, bytes) = (transaction.id, encoded_length(&transaction.signed));
                round.taken.extend(slot.map(|slot| (slot, Waiting { transaction, bytes })));
                (Ok(id), None)
            }
            Err(error) if error.is_transient() => (Err(error), Some(transaction)),
            Err(error) => (Err(error), None),
        }
    }

    /// Runs the admission checks. Reserves a queue slot, unless the transaction is pending or this node is a replica.
    fn admit<'q>(
        &'q self,
        transaction: &Verified<IdentifiedTransaction>,
        state: &mut Option<StateSnapshot<'q>>,
    ) -> Result<Option<mpsc::Permit<'q, Waiting>>, SubmitError> {
        let (id, content) = (transaction.id, &transaction.signed.content);
        // Suspension applies from the block that decides it, not from the next epoch. This precedes the pending check:
        // a pending transaction may never be ordered now, so a client that resubmits it must also try another node.
        if self.view.members.is_out(&self.view.own) {
            return Err(SubmitError::Inactive);
        }
        let epoch = self.view.epochs.present();
        // Nodes of earlier releases would penalise a peer that relays a batch with an instruction of a later protocol.
        content.check_protocol(epoch.terms.parameters.protocol)?;
        if self.pending.contains(&id, epoch.terms.epoch()) {
            return Ok(None);
        }
        // A replica leaves the checks of its batches and its queue to the upstream.
        let seals = self.forwarding.is_none();
        let author = epoch.terms.node_key_of(&self.view.own);
        if seals && author.and_then(|key| self.view.node_keys.secret_of(key)).is_none() {
            return Err(SubmitError::NoAuthor);
        }
        let store = &self.view.store;
        let current = state.take().filter(StateSnapshot::is_current).map_or_else(|| store.snapshot(), Ok);
        let state = &*state.insert(current.map_err(|_| SubmitError::Unreadable)?);
        // Block timestamps differ slightly from the local clock, so this time is an estimate; execution decides.
        let last = state.head().timestamp;
        let now = clock::now().max(last);
        let waiting = self.view.board.waiting_to_seal.load(Ordering::Relaxed);
        if seals && !self.view.outstanding.has_own_room(&self.view.own, now, waiting) {
            return Err(SubmitError::Backlog);
        }
        // Check a reveal at the earliest time that the next block can have. Otherwise the next leader could read the
        // bid in transit and backdate its block to outbid it.
        let reveals = |instruction: &Instruction| matches!(instruction, Instruction::AuctionReveal { .. });
        let is_reveal = transaction.signed.content.instructions.iter().any(reveals);
        let judged_at = if is_reveal { epoch.earliest_next(last, now) } else { now };
        let judge = || {
            if let Some(reason) = syndic_ledger::skip_reason(state, self.chain, now, transaction)? {
                return Err(SubmitError::Skipped(reason));
            }
            if !syndic_ledger::governs(&transaction.signed.content)
                && self.is_share_used_up(state, now, epoch.terms.parameters.protocol)?
            {
                return Err(SubmitError::Skipped(SkipReason::IdTableFull));
            }
            let moment = epoch.moment(judged_at);
            if syndic_ledger::is_acceptable_chunk(state, moment, id, content)? {
                return Ok(());
            }
            match syndic_ledger::dry_run(state, moment, transaction)? {
                Outcome::Applied { .. } => Ok(()),
                Outcome::Refused(refusal) => Err(dry_run_error(state, content, refusal)),
            }
        };
        // Contain a panic in a ledger rule, which would otherwise drop the accepted transactions of the round.
        let judged = catch_unwind(AssertUnwindSafe(judge)).unwrap_or(Err(SubmitError::Unreadable));
        // A reused reference takes precedence over other errors, except a repeated order key: "expired" would invite
        // the client to pay again, and "insufficient funds" may be caused by the first payment.
        if judged.as_ref().is_err_and(|error| !matches!(error, SubmitError::DryRun { repeated: Some(_), .. }))
            && let Ok(Some(holder)) = self.references.holder(content, store)
            && holder.id != id
        {
            return Err(SubmitError::ReferenceReused(holder.id));
        }
        judged.map_err(|error| open_items::with_open_items(error, content, store))?;
        if !seals {
            return Ok(None);
        }
        let Ok(place) = self.queue.try_reserve() else { return Err(SubmitError::QueueFull) };
        if let Some(first) = self.references.claim(id, content, store).map_err(|_| SubmitError::Unreadable)? {
            return Err(SubmitError::ReferenceReused(first));
        }
        // Both updates precede the enqueue: the sealer decrements the counter, which must not underflow, and may drop
        // the transaction and remove it from `pending`.
        add(&self.view.board.waiting_to_seal, 1);
        self.pending.add(id, content.valid_until, epoch.terms.epoch(), now);
        Ok(Some(place))
    }

    /// Whether the institution has used up its quota of transaction ids or, before protocol 3, of hourly state growth.
    /// The result is cached per block because it costs as much as many payments, so the next block may still skip a few
    /// accepted transactions.
    fn is_share_used_up(&self, state: &StateSnapshot<'_>, now: Timestamp, protocol: u32) -> Result<bool, Unreadable> {
        let height = state.head().height;
        let counted = self.share.lock().ok().and_then(|share| *share);
        if let Some((_, is_used_up)) = counted.filter(|(at, _)| *at == height) {
            return Ok(is_used_up);
        }
        let is_used_up = syndic_ledger::is_share_used_up_under(state, now, protocol, self.view.own)?;
        if let Ok(mut share) = self.share.lock() {
            *share = Some((height, is_used_up));
        }
        Ok(is_used_up)
    }

    /// The pending set, from which the executor and the sealer remove transactions.
    pub fn pending(&self) -> Arc<Pending> {
        self.pending.clone()
    }

    /// The references of recent transactions.
    pub fn references(&self) -> Arc<References> {
        self.references.clone()
    }

    /// How many transactions are being rechecked now, and the limit.
    pub fn judged_again(&self) -> (usize, usize) {
        (JUDGED_AGAIN_MAX.saturating_sub(self.judged_again.available_permits()), JUDGED_AGAIN_MAX)
    }
}

//! The way in: transactions from clients, verified in bulk, dry-run against the state, and queued for sealing.
//!
//! - what is refused here was never queued, and the answer says why;
//! - a refusal that later blocks may lift is given only where this node has executed what it knows to be final or under
//!   way, or has tried for a moment: what another node reported final is no longer refused here;
//! - a node that crashed refuses nothing by a state that may be older than what it told before;
//! - a revealed bid is passed on only once no block can take another sealed one;
//! - an id that is waiting or executed is accepted again without being queued again: repeating is safe;
//! - where the institution's share of ids is used up, the client hears it: blocks pass over such a transaction without a word.
#![expect(clippy::result_large_err, reason = "the fields of `SubmitError` are public, so its refusal cannot be boxed")]

mod open_items;

use crate::chain::epochs::Epochs;
use crate::chain::members::Members;
use crate::keys::node_key::NodeKeys;
use crate::mempool::author_quota::AuthorQuota;
use crate::mempool::batch_cache::BatchCache;
use crate::mempool::pending::Pending;
use crate::mempool::references::References;
use crate::process::clock;
use crate::process::status::{StatusBoard, add};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use syndic_api_schema::instruction::explain;
use syndic_api_schema::lookup::Lookup;
use syndic_consensus::progress::reached_by_a_third;
use syndic_ledger::{SkipReason, StateRead, Unreadable};
use syndic_storage::{ChainStore, StateView};
use syndic_types::codec::{DecodeError, encoded_length};
use syndic_types::genesis::ChainId;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Instruction, Transfer};
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::receipt::{Outcome, Refusal, RefusalReason};
use syndic_types::transaction::{
    IdentifiedTransaction, SignedTransaction, TransactionError, TransactionId, verify_all,
};
use syndic_types::verified::Verified;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, watch};
use tokio::time::Instant;

/// Ten seconds of full load; a further transaction is refused with "try later".
pub const QUEUE_MAX: usize = 50_000;

/// How long a refusal that later blocks may lift is judged again, block by block.
const JUDGED_FOR: Duration = Duration::from_millis(500);
/// A held batch that is older than this, in milliseconds, is no sign of work: it would have been executed.
const WORK_MILLISECONDS: u64 = 5_000;
/// Between two judgements of the same transactions: blocks may come faster.
const JUDGE_AGAIN: Duration = Duration::from_millis(20);
/// Transactions that are judged again at a time, a tenth of a processor's work at most; a further one is refused at once.
const JUDGED_AGAIN_MAX: usize = 256;

/// A transaction on its way to a batch.
pub struct Waiting {
    /// The transaction.
    pub transaction: Verified<IdentifiedTransaction>,
    /// The size of its encoding, in bytes.
    pub bytes: usize,
}

/// Why a transaction was not taken in. Nothing was queued.
#[derive(Debug, thiserror::Error)]
pub enum SubmitError {
    /// It is malformed or badly signed.
    #[error("{0}")]
    Malformed(#[from] TransactionError),
    /// The ledger would refuse it now. Not final.
    #[error("instruction {}: {message}", refusal.instruction)]
    DryRun {
        /// Why, as a receipt would say.
        refusal: Refusal,
        /// Why, in words.
        message: String,
        /// The refused instruction, if it is a transfer for an order that was paid before.
        repeated: Option<Box<Transfer>>,
    },
    /// The same signers used its reference for another transaction, which was applied or still may be.
    #[error("transaction {0} has the same signers and reference, but different content")]
    ReferenceReused(TransactionId),
    /// It can't be executed at this time.
    #[error("{0}")]
    Skipped(SkipReason),
    /// The ledger would refuse it in the state that this node knows, which is not the newest.
    #[error("this node is {behind} blocks behind, so its check may be out of date: {message}")]
    Behind {
        /// By how many blocks.
        behind: u64,
        /// What the old state says.
        message: String,
    },
    /// The ledger would refuse it in a state that may be older than what was final before the node crashed.
    #[error(
        "this node is still re-executing finalized blocks after a crash, so its check may be out of date: {message}"
    )]
    Crashed {
        /// What the state says that the crash left.
        message: String,
    },
    /// The disk refuses to serve, or the node is about to end.
    #[error("this node is in read-only mode and accepts no transactions; its status gives the reason")]
    Resting,
    /// The queue is full.
    #[error("the mempool is full: {QUEUE_MAX} transactions are waiting")]
    QueueFull,
    /// Too much of what this node took in is not final yet.
    #[error("node overloaded: its quota of unfinalized batches is full; retry shortly")]
    Backlog,
    /// The institution is suspended or removed: nobody takes its batches any more.
    #[error(
        "this node accepts no transactions: its institution is suspended or removed, so its peers reject its batches"
    )]
    Inactive,
    /// The institution makes no batches in this epoch, or with a key that is not here.
    #[error(
        "this node accepts no transactions in this epoch: either its institution was admitted or reinstated during the \
         epoch and can create batches only from the next one, or the node key for this epoch is not in its key file"
    )]
    NoAuthor,
    /// The state can't be read.
    #[error("the node cannot read its state")]
    Unreadable,
}

impl SubmitError {
    /// Whether later blocks may lift it.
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

/// What a transaction is judged by: the state, and what is known to change it soon.
#[derive(Clone)]
pub struct StateAndWork {
    /// The state.
    pub store: Arc<ChainStore>,
    /// The height of the last executed block.
    pub executed: watch::Receiver<u64>,
    /// Batches that are held and not executed.
    pub cache: Arc<BatchCache>,
    /// What the agreement and the peers say.
    pub board: Arc<StatusBoard>,
    /// This node's institution.
    pub own: InstitutionCode,
    /// Who takes part.
    pub members: Arc<Members>,
    /// Its keys, one of which signs its batches.
    pub node_keys: Arc<NodeKeys>,
    /// The batches that are not executed yet.
    pub outstanding: Arc<AuthorQuota>,
    /// Which epoch is in force.
    pub epochs: Arc<Epochs>,
}

impl StateAndWork {
    /// The newest height that is final by this node's word, or by that of more than a third of the weight.
    fn newest_final(&self) -> Height {
        let own = self.board.agreement().map_or(Height::ZERO, |report| report.final_height);
        let epoch = self.epochs.present();
        let weight = |key| Some(epoch.set.weight(epoch.set.index_of(epoch.terms.author_of(key)?)?));
        let reports = self.board.peers();
        let told = reports.iter().filter_map(|(key, report)| Some((report.status.height, weight(key)?)));
        reached_by_a_third(told.collect(), epoch.set.total()).max(own)
    }

    /// How many blocks are final and not executed here, by what anybody says.
    fn behind(&self) -> u64 {
        self.newest_final().since(self.store.head().height)
    }

    /// Whether anything is under way that may change the state soon.
    fn has_work(&self) -> bool {
        self.behind() > 0
            || self.board.waiting_to_execute.load(Ordering::Relaxed) > 0
            || self.cache.has_one_since(clock::now().saturating_sub(WORK_MILLISECONDS))
    }
}

/// The way in. Cheap to clone.
#[derive(Clone)]
pub struct Submitter {
    chain: ChainId,
    view: StateAndWork,
    queue: mpsc::Sender<Waiting>,
    pending: Arc<Pending>,
    references: Arc<References>,
    judged_again: Arc<Semaphore>,
    /// When a process began after a crash, until the chain has gone on since then.
    resumed: Arc<Mutex<Option<Timestamp>>>,
    /// Whether the share of ids was used up after the block of a height.
    share: Arc<Mutex<Option<(Height, bool)>>>,
}

type Verdict = Result<TransactionId, SubmitError>;

/// What was taken in, and its place in the queue.
type Taken<'q> = (mpsc::Permit<'q, Waiting>, Waiting);

/// Queues what came together at once, so that it is sealed together: a batch that begins with the first of hundreds would be sealed
/// before the others are judged.
fn queue(taken: Vec<Taken<'_>>) {
    for (place, waiting) in taken {
        place.send(waiting);
    }
}

/// Transactions that were refused for a reason that may pass.
#[derive(Default)]
struct Refused {
    /// With their places among those handed in.
    transactions: Vec<(usize, Verified<IdentifiedTransaction>)>,
    /// The blocks up to this one were executed when the first of them was judged.
    after: Height,
}

impl Submitter {
    /// A way in, and the queue it fills.
    pub fn new(chain: ChainId, view: StateAndWork) -> (Self, mpsc::Receiver<Waiting>) {
        let (queue, waiting) = mpsc::channel(QUEUE_MAX);
        let judged_again = Arc::new(Semaphore::new(JUDGED_AGAIN_MAX));
        let (pending, references, resumed, share) = Default::default();
        (Self { chain, view, queue, pending, references, judged_again, resumed, share }, waiting)
    }

    /// The last process did not close the chain: blocks at its end may be missing, and come back as their votes are
    /// found in the journals.
    pub fn expect_lost_blocks(&self) {
        if let Ok(mut resumed) = self.resumed.lock() {
            *resumed = Some(clock::now());
        }
    }

    fn may_lack_blocks(&self) -> bool {
        let Ok(mut resumed) = self.resumed.lock() else { return false };
        let Some(begun) = *resumed else { return false };
        // What was lost was made before, also where it comes back epoch by epoch.
        let has_gone_on = self.view.store.head().timestamp >= begun && self.view.behind() == 0;
        if has_gone_on {
            *resumed = None;
        }
        !has_gone_on
    }

    /// Takes transactions in, each for itself; the results are in their order. The place is one of those whose transactions are
    /// verified, and free again once these are, also where the asker is gone before: one that is judged again keeps no other request
    /// waiting.
    pub async fn submit_all(
        &self,
        decoded: Vec<Result<SignedTransaction, DecodeError>>,
        place: Option<OwnedSemaphorePermit>,
    ) -> Vec<Verdict> {
        let count = decoded.len();
        if self.view.board.is_resting() {
            return (0..count).map(|_| Err(SubmitError::Resting)).collect();
        }
        let (this, target) = (self.clone(), self.view.newest_final());
        // Verification is work for a processor, not for the threads that wait on sockets.
        let work = tokio::task::spawn_blocking(move || {
            let judged = this.take_all(decoded);
            drop(place);
            judged
        });
        let lost = || ((0..count).map(|_| Err(SubmitError::Unreadable)).collect(), Refused::default());
        let (mut verdicts, refused) = work.await.unwrap_or_else(|_| lost());
        self.judge_again(&mut verdicts, refused, target).await;
        if self.may_lack_blocks() {
            for error in
                verdicts.iter_mut().filter_map(|verdict| verdict.as_mut().err()).filter(|error| error.is_transient())
            {
                *error = SubmitError::Crashed { message: error.to_string() };
            }
        }
        let accepted = verdicts.iter().filter(|verdict| verdict.is_ok()).count();
        let tallies = &self.view.board.tallies;
        add(&tallies.transactions_accepted, accepted as u64);
        add(&tallies.transactions_refused_at_entry, (count - accepted) as u64);
        verdicts
    }

    fn take_all(&self, decoded: Vec<Result<SignedTransaction, DecodeError>>) -> (Vec<Verdict>, Refused) {
        let malformed: Vec<Option<DecodeError>> = decoded.iter().map(|result| result.as_ref().err().cloned()).collect();
        let mut verified = verify_all(decoded.into_iter().flatten().collect(), self.chain).into_iter();
        let (mut refused, mut taken, after) = (Vec::new(), Vec::new(), self.view.store.head().height);
        let judge = |(place, malformed)| match malformed {
            Some(error) => Err(SubmitError::Malformed(TransactionError::Decode(error))),
            None => {
                // There is a verdict for each that decoded.
                let transaction = verified.next().ok_or(SubmitError::Unreadable)??;
                self.take(&transaction, &mut taken).inspect_err(|error| {
                    if error.is_transient() {
                        refused.push((place, transaction.clone()));
                    }
                })
            }
        };
        let verdicts = malformed.into_iter().enumerate().map(judge).collect();
        queue(taken);
        (verdicts, Refused { transactions: refused, after })
    }

    /// Judges again what was refused, after each block that is executed, as long as there is work under way. The target was final
    /// when they came.
    async fn judge_again(&self, verdicts: &mut [Verdict], refused: Refused, target: Height) {
        let Refused { transactions: mut refused, mut after } = refused;
        // In this order: a block is stored before its work is over.
        let may_change = |after: Height| self.view.has_work() || self.view.store.head().height > after;
        if refused.is_empty() || !may_change(after) {
            return;
        }
        let many = u32::try_from(refused.len()).unwrap_or(u32::MAX);
        // Too many are not judged again, and hear all the same if this node is behind.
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
            let work = tokio::task::spawn_blocking(move || {
                let mut taken = Vec::new();
                let judge = |(place, transaction)| (place, this.take(&transaction, &mut taken), transaction);
                let judged = refused.into_iter().map(judge).collect::<Vec<_>>();
                queue(taken);
                judged
            });
            refused = Vec::new();
            for (place, verdict, transaction) in work.await.unwrap_or_default() {
                if verdict.as_ref().is_err_and(SubmitError::is_transient) {
                    refused.push((place, transaction));
                }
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

    /// Takes a transaction in, if it may come, with its place in the queue.
    fn take<'q>(&'q self, transaction: &Verified<IdentifiedTransaction>, taken: &mut Vec<Taken<'q>>) -> Verdict {
        let (id, content) = (transaction.id, &transaction.signed.content);
        // From the deciding block on, whatever the epoch says. What is on its way may not arrive either: who repeats it is sent to
        // another node too.
        if self.view.members.is_out(&self.view.own) {
            return Err(SubmitError::Inactive);
        }
        let epoch = self.view.epochs.present();
        // Nodes of earlier versions would penalise whoever passes on a batch with a later instruction.
        content.check_protocol(epoch.terms.parameters.protocol)?;
        if self.pending.contains(&id, epoch.terms.epoch()) {
            return Ok(id);
        }
        let author = epoch.terms.node_key_of(&self.view.own);
        if author.and_then(|key| self.view.node_keys.secret_of(key)).is_none() {
            return Err(SubmitError::NoAuthor);
        }
        // Blocks carry times a little ahead of or behind this clock; the ledger has the last word.
        let store = &self.view.store;
        let last = store.head().timestamp;
        let now = clock::now().max(last);
        let waiting = self.view.board.waiting_to_seal.load(Ordering::Relaxed);
        if !self.view.outstanding.has_own_room(&self.view.own, now, waiting) {
            return Err(SubmitError::Backlog);
        }
        // Whoever leads next reads a revealed bid on its way, and could date its block back to bid a little more.
        let reveals = |instruction: &Instruction| matches!(instruction, Instruction::AuctionReveal { .. });
        let is_reveal = transaction.signed.content.instructions.iter().any(reveals);
        let judged_at = if is_reveal { epoch.earliest_next(last, now) } else { now };
        let judge = |state: &StateView<'_>| {
            if let Some(reason) = syndic_ledger::skip_reason(state, self.chain, now, transaction)? {
                return Err(SubmitError::Skipped(reason));
            }
            if !syndic_ledger::governs(&transaction.signed.content)
                && self.is_share_used_up(state, now, epoch.terms.parameters.protocol)?
            {
                return Err(SubmitError::Skipped(SkipReason::IdTableFull));
            }
            match syndic_ledger::dry_run(state, epoch.moment(judged_at), transaction)? {
                Outcome::Applied { .. } => Ok(()),
                Outcome::Refused(refusal) => {
                    let refused = content.instructions.get(usize::from(refusal.instruction));
                    let message = explain(&refusal.reason, refused, Lookup(&|key| state.get(key).ok().flatten()));
                    let repeated = match (&refusal.reason, refused) {
                        (RefusalReason::OrderRepeated(_), Some(Instruction::Transfer(transfer))) => {
                            Some(Box::new(transfer.clone()))
                        }
                        _ => None,
                    };
                    Err(SubmitError::DryRun { refusal, message, repeated })
                }
            }
        };
        // A rule that panics at one transaction takes with it none of those that are taken in and not queued yet.
        let judged = catch_unwind(AssertUnwindSafe(|| store.with_state(judge))).unwrap_or(Err(SubmitError::Unreadable));
        // "Expired" tells the client to pay again, and "insufficient funds" may be the first payment's doing.
        if judged.as_ref().is_err_and(|error| !matches!(error, SubmitError::DryRun { repeated: Some(_), .. }))
            && let Ok(Some(holder)) = self.references.holder(content, store)
            && holder.id != id
        {
            return Err(SubmitError::ReferenceReused(holder.id));
        }
        judged.map_err(|error| open_items::with_open_items(error, content, store))?;
        let bytes = encoded_length(&transaction.signed);
        let waiting = Waiting { transaction: transaction.clone(), bytes };
        let Ok(place) = self.queue.try_reserve() else { return Err(SubmitError::QueueFull) };
        if let Some(first) = self.references.claim(id, content, store).map_err(|_| SubmitError::Unreadable)? {
            return Err(SubmitError::ReferenceReused(first));
        }
        // Counted before it can be sealed, so that the count never falls below zero; remembered before it can be
        // dropped, and forgotten.
        add(&self.view.board.waiting_to_seal, 1);
        self.pending.add(id, content.valid_until, epoch.terms.epoch(), now);
        taken.push((place, waiting));
        Ok(id)
    }

    /// Whether the institution has used up its share of ids and of what an hour may add to the state. Counted once a block, for it
    /// takes as long as many payments: the next block may pass over a few.
    fn is_share_used_up(&self, state: &StateView<'_>, now: Timestamp, protocol: u32) -> Result<bool, Unreadable> {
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

    /// What was taken in, for who executes it or drops it.
    pub fn pending(&self) -> Arc<Pending> {
        self.pending.clone()
    }

    /// The references of recent transactions.
    pub fn references(&self) -> Arc<References> {
        self.references.clone()
    }

    /// How many transactions are judged again now, and how many may be.
    pub fn judged_again(&self) -> (usize, usize) {
        (JUDGED_AGAIN_MAX.saturating_sub(self.judged_again.available_permits()), JUDGED_AGAIN_MAX)
    }
}

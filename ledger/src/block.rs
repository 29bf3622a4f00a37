//! Block execution: garbage-collects expired entries, then runs the block's transactions in order.
//!
//! - A transaction is atomic and produces exactly one receipt, or is skipped and leaves no trace.
//! - A refusal consumes the transaction id, so the same transaction can never execute later.
//! - An independent invariant check runs over the entries that each transaction touched, before its changes are kept.

mod garbage_collection;
mod key_digests;
mod prefetch;
mod read_budget;
mod replay_protection;
mod work_budget;

use crate::context::BlockContext;
use crate::families::{self, Class};
use crate::growth::Growth;
use crate::index_map::IndexMap;
use crate::state::{Overlay, StateRead, Unreadable};
use crate::transaction::run_transaction;
use key_digests::KeyDigests;
use read_budget::LongEntries;
use replay_protection::Replay;
use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::batch::CheckedBatch;
use syndic_types::block::Block;
use syndic_types::codec::Version;
use syndic_types::genesis::ChainId;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::receipt::{Outcome, Receipt};
use syndic_types::receipt_tree;
use syndic_types::reveal;
use syndic_types::state::{ChainState, DeepTreeState, StateKey, StateValue};
use syndic_types::transaction::{IdentifiedTransaction, Transaction, TransactionId};
use work_budget::Work;

/// So many receipts are hashed as one job.
const JOB_RECEIPTS: usize = 256;

/// The complete result of executing a block.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Effects {
    /// One receipt per executed transaction, in order.
    pub receipts: Vec<Receipt>,
    /// The Merkle root of the receipts.
    pub receipts_root: Digest,
    /// The origin of each executed transaction, parallel to `receipts`.
    pub entries: Vec<Executed>,
    /// The skipped transactions, which have no receipt and do not consume their ids.
    pub skipped: Vec<Skipped>,
    /// The final value of each key that the block wrote; `None` for a deletion. The state root covers those for which
    /// [`StateKey::is_in_tree`] holds.
    pub changes: BTreeMap<StateKey, Option<StateValue>>,
    /// For each account the positions of the receipts that concern it, in ascending order.
    pub histories: BTreeMap<AccountId, Vec<u32>>,
    /// The `valid_until` minutes whose transactions have all expired, so that the host may delete their ids.
    pub expired_id_minutes: Vec<u64>,
}

/// An executed transaction: its id is consumed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Executed {
    /// The index of its receipt in the block, from 0.
    pub position: u32,
    /// The index of its batch in the block, from 0.
    pub batch: u16,
    /// Its index in the batch, from 0.
    pub place: u16,
    /// Its id.
    pub id: TransactionId,
    /// Its expiry time, until which the id must be remembered for replay protection.
    pub valid_until: Timestamp,
}

/// A transaction that the block skipped.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Skipped {
    /// The index of its batch in the block, from 0.
    pub batch: u16,
    /// Its index in the batch, from 0.
    pub place: u16,
    /// Its id.
    pub id: TransactionId,
    /// Why it was skipped.
    pub reason: SkipReason,
}

/// Why a transaction is skipped, with no receipt and without consuming its id. In order of precedence.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum SkipReason {
    /// It is meant for another chain.
    #[error("the transaction is meant for another chain")]
    WrongChain,
    /// The block's timestamp is at or past its `valid_until`.
    #[error("the transaction has expired: sign a new one")]
    Expired,
    /// Its `valid_until` is more than an hour ahead.
    #[error("the transaction's valid_until is more than an hour ahead: send it later, or sign one that expires sooner")]
    TooFarAhead,
    /// It was executed before; the first receipt stands.
    #[error("the transaction was already executed: see its receipt")]
    Duplicate,
    /// The batch's author is at its quota of unexpired transaction ids or, before protocol 3, of hourly state growth.
    #[error(
        "rate limit: the institution has too many transactions that are not yet expired, or has added too many state entries within an hour; retry in a minute"
    )]
    IdTableFull,
    /// The batch's author has used up its budget for this block: the read budget for large auctions, gifts and
    /// proposals, or the work budget for contracts and cycles. Only block execution detects this, not a dry run.
    #[error("the block's read or work budget was used up: send the same transaction again")]
    BlockFull,
}

/// Executes a finalized block on the state after its parent. `protocol` is the version in its epoch's terms.
///
/// # Errors
/// The state could not be read.
///
/// # Panics
/// If `batches` are not the ones that the block lists, in that order, or if the block's height does not follow the
/// state's. Either is a bug in the caller.
pub fn execute(
    state: &impl StateRead,
    block: &Block,
    protocol: u32,
    batches: &[&CheckedBatch],
) -> Result<Effects, Unreadable> {
    execute_counting(state, block, protocol, batches).map(|(effects, _)| effects)
}

/// Internal: [`execute`], which also gives [`StateRead::entries`] of the state after the block.
///
/// # Errors
/// The state could not be read.
pub fn execute_counting(
    state: &impl StateRead,
    block: &Block,
    protocol: u32,
    batches: &[&CheckedBatch],
) -> Result<(Effects, u64), Unreadable> {
    execute_in(Overlay::new(state), block, protocol, batches)
}

fn execute_in(
    mut overlay: Overlay<'_>,
    block: &Block,
    protocol: u32,
    batches: &[&CheckedBatch],
) -> Result<(Effects, u64), Unreadable> {
    let listed = block.batches.iter().eq(batches.iter().map(|batch| &batch.digest));
    assert!(listed, "the batches are not those that the block of height {} lists", block.height);
    let transactions: usize = batches.iter().map(|batch| batch.ids.len()).sum();
    overlay.begin();
    let chain = overlay.chain()?.ok_or(Unreadable)?.clone();
    assert!(
        chain.height.next() == Some(block.height),
        "the block of height {} does not follow {}",
        block.height,
        chain.height
    );
    let parameters = overlay.parameters()?.ok_or(Unreadable)?.parameters;
    let share = parameters.ids_per_institution_max;
    let (replay, expired_id_minutes) = Replay::open(&mut overlay, chain.timestamp, block.timestamp, share)?;
    let config = ProtocolConfig::for_version(protocol);
    let ended_until = garbage_collection::clear(&mut overlay, chain.ended_until, block.timestamp, config)?;
    let randomness = reveal::mix(&chain.randomness, &block.reveal);
    let key_digests = KeyDigests::open(&mut overlay, chain.timestamp, config)?;
    let is_prefetched = overlay.host().has_threads();
    if is_prefetched {
        prefetch::block(&mut overlay, batches, config)?;
    }
    let mut run = BlockRun {
        overlay,
        is_prefetched,
        replay,
        key_digests,
        growth: Some(Growth::at(block.timestamp, &chain, &parameters, config)),
        long_entries: LongEntries::new(config.read_budget_bytes),
        work: Work::new(config.work_budget_steps),
        config,
        block,
        moment: BlockContext::of(block, protocol, randomness),
        receipts: Vec::with_capacity(transactions),
        entries: Vec::with_capacity(transactions),
        skipped: Vec::new(),
        histories: IndexMap::default(),
    };
    for (place, batch) in (0u16..).zip(batches) {
        run.batch(place, batch)?;
    }
    let BlockRun { mut overlay, replay, key_digests, growth, receipts, entries, skipped, mut histories, .. } = run;
    overlay.begin();
    replay.close(&mut overlay)?;
    key_digests.close(&mut overlay, block.timestamp)?;
    let after = ChainState {
        version: Version,
        height: block.height,
        block: block.digest(),
        timestamp: block.timestamp,
        randomness,
        ended_until,
        growth: growth.map(Growth::into_state).unwrap_or_default(),
    };
    overlay.set(StateKey::Chain, Some(StateValue::Chain(after)))?;
    if config.deep_tree_entries.is_some_and(|entries| overlay.count() > entries)
        && overlay.get(StateKey::DeepTree)?.is_none()
    {
        let deep = DeepTreeState { version: Version, since: block.height };
        overlay.set(StateKey::DeepTree, Some(StateValue::DeepTree(deep)))?;
    }
    let digests = overlay.map_chunks(&receipts, JOB_RECEIPTS, |some| hash::hash_of_each(Context::Receipt, some));
    let receipts_root = receipt_tree::receipts_root(&digests.concat());
    let histories =
        histories.sorted(|_| true).map(|(account, positions)| (*account, std::mem::take(positions))).collect();
    let (count, changes) = (overlay.count(), overlay.into_changes());
    Ok((Effects { receipts, receipts_root, entries, skipped, changes, histories, expired_id_minutes }, count))
}

/// The outcome that a transaction would have if it were executed alone, for mempool admission. The result is not final.
/// The caller must have verified the signatures; [`skip_reason`] tells whether a block would skip it.
///
/// # Errors
/// The state could not be read.
pub fn dry_run(
    state: &impl StateRead,
    moment: BlockContext,
    transaction: &IdentifiedTransaction,
) -> Result<Outcome, Unreadable> {
    let mut overlay = Overlay::new(state);
    let content = &transaction.signed.content;
    Ok(run_transaction(&mut overlay, &mut None, moment, transaction.id, content)?.outcome)
}

/// Why a block at `now` would skip a transaction, if it would. The id quota is left to [`is_share_used_up`], which
/// costs more and is best called once per block.
///
/// # Errors
/// The state could not be read.
pub fn skip_reason(
    state: &impl StateRead,
    chain: ChainId,
    now: Timestamp,
    transaction: &IdentifiedTransaction,
) -> Result<Option<SkipReason>, Unreadable> {
    let content = &transaction.signed.content;
    if let Some(reason) = replay_protection::out_of_place(chain, now, content) {
        return Ok(Some(reason));
    }
    Ok(state.is_executed(&transaction.id, content.valid_until)?.then_some(SkipReason::Duplicate))
}

/// Whether a block at `now` would skip the transactions in `author`'s batches because its quota is used up.
///
/// The quota is the parameter `ids_per_institution_max`. It limits unexpired transaction ids and, before protocol 3,
/// the state entries added within an hour. The latter is reported slightly early, to leave room for transactions that
/// the author's node has already accepted.
///
/// # Errors
/// The state could not be read.
pub fn is_share_used_up(state: &impl StateRead, now: Timestamp, author: InstitutionCode) -> Result<bool, Unreadable> {
    let protocol = Overlay::new(state).parameters()?.ok_or(Unreadable)?.parameters.protocol;
    is_share_used_up_under(state, now, protocol, author)
}

/// [`is_share_used_up`] under the active protocol version, which can be older than the one that governance approved.
///
/// # Errors
/// The state could not be read.
pub fn is_share_used_up_under(
    state: &impl StateRead,
    now: Timestamp,
    protocol: u32,
    author: InstitutionCode,
) -> Result<bool, Unreadable> {
    let mut overlay = Overlay::new(state);
    let parameters = overlay.parameters()?.ok_or(Unreadable)?.parameters;
    let config = ProtocolConfig::for_version(protocol);
    let has_grown =
        !config.state_quotas && crate::quota::growth_at(&mut overlay, now, config)?.is_nearly_used_up(author);
    Ok(has_grown || replay_protection::ids_in_use(state, now, author)? >= parameters.ids_per_institution_max)
}

/// Whether a transaction has only governance instructions. Such a transaction can draw on a reserve, so that it
/// executes even when its batch's author has used up its quota.
pub fn governs(transaction: &Transaction) -> bool {
    transaction.instructions.iter().all(|instruction| families::profile(instruction).class == Class::Governance)
}

/// The working state of a block during execution.
struct BlockRun<'a> {
    overlay: Overlay<'a>,
    /// Whether the entries of all payments were read at the start.
    is_prefetched: bool,
    replay: Replay,
    key_digests: KeyDigests,
    /// Always `Some` here. Only a dry run passes `None`, to load it lazily.
    growth: Option<Growth>,
    long_entries: LongEntries,
    work: Work,
    config: &'static ProtocolConfig,
    block: &'a Block,
    moment: BlockContext,
    receipts: Vec<Receipt>,
    entries: Vec<Executed>,
    skipped: Vec<Skipped>,
    histories: IndexMap<AccountId, Vec<u32>>,
}

impl BlockRun<'_> {
    fn batch(&mut self, batch: u16, checked: &CheckedBatch) -> Result<(), Unreadable> {
        let content = &checked.batch.content;
        assert!(content.transactions.len() == checked.ids.len(), "a checked batch has one id per transaction");
        self.replay.note_batch(&mut self.overlay, checked)?;
        for (place, (signed, id)) in (0u16..).zip(content.transactions.iter().zip(&checked.ids)) {
            if !self.is_prefetched && usize::from(place).is_multiple_of(prefetch::TRANSACTIONS) {
                let rest = content.transactions.get(usize::from(place)..).unwrap_or_default();
                prefetch::next(&mut self.overlay, rest, self.config)?;
            }
            let (chain, now) = (self.block.chain, self.block.timestamp);
            let reason = self.replay.skip_reason(self.overlay.host(), chain, now, id, &signed.content)?;
            match reason.or_else(|| self.lack_of_room(content.author, &signed.content)) {
                Some(reason) => self.skipped.push(Skipped { batch, place, id: *id, reason }),
                None => self.transaction(batch, place, content.author, *id, &signed.content)?,
            }
        }
        Ok(())
    }

    /// The reason to skip a transaction if its batch's author has used up a quota or a per-block budget.
    fn lack_of_room(&self, author: InstitutionCode, content: &Transaction) -> Option<SkipReason> {
        let governs = governs(content);
        let reserve = if governs { self.config.governance_reserve } else { 0 };
        let by_author = self.growth.as_ref().filter(|_| !self.config.state_quotas);
        if self.replay.is_used_up(author, reserve) || by_author.is_some_and(|growth| growth.is_used_up(author, reserve))
        {
            return Some(SkipReason::IdTableFull);
        }
        (self.long_entries.must_wait(author, content, governs) || self.work.must_wait(author, content))
            .then_some(SkipReason::BlockFull)
    }

    fn transaction(
        &mut self,
        batch: u16,
        place: u16,
        author: InstitutionCode,
        id: TransactionId,
        content: &Transaction,
    ) -> Result<(), Unreadable> {
        let valid_until = content.valid_until;
        self.long_entries.count(&mut self.overlay, author, content)?;
        let ran = run_transaction(&mut self.overlay, &mut self.growth, self.moment, id, content)?;
        self.key_digests.count(&self.overlay, self.moment.now)?;
        self.work.add(author, ran.work);
        self.replay.consume(author, &id, valid_until);
        if let Some(growth) = self.growth.as_mut().filter(|_| !self.config.state_quotas)
            && !content.instructions.iter().all(|instruction| families::profile(instruction).class == Class::Releases)
        {
            growth.add(author, self.overlay.added());
        }
        // Cannot overflow: a block has at most 256 batches of at most 2,048 transactions.
        let position = u32::try_from(self.receipts.len()).unwrap_or(u32::MAX);
        for account in ran.concerned {
            self.histories.or_default(&account).push(position);
        }
        self.receipts.push(Receipt { version: Version, transaction: id, outcome: ran.outcome, events: ran.events });
        self.entries.push(Executed { position, batch, place, id, valid_until });
        Ok(())
    }
}

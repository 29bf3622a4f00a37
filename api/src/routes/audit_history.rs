//! The audit of the whole history: every block, its receipts and its orders from the first to the audited height,
//! against each other, the indexes and the state.
//!
//! - each block follows the one before it, and its receipts give the root that was recorded;
//! - each receipt is found under its transaction, and no other: so no id has two;
//! - each order that is still remembered was paid once, by the payment that the state names and with its details;
//! - the postings give the holdings and supplies of the state, and the instructions the entries of all families (the
//!   ledger's own audit of the history).
//!
//! An audit that begins at a checkpoint checks the same of the later blocks. It compares the balances only as one sum, and does
//! not rebuild the families' entries.

use super::audit::Pass;
use crate::context::Api;
use syndic_api_schema::audit::{AuditCheckpoint, HistoryTotals};
use syndic_api_schema::coverage::MISSING_HISTORY_HINT;
use syndic_api_schema::problem::ProblemKind;
use syndic_ledger::{BalanceSum, HistoryAudit, Redemptions, VIOLATIONS_LISTED_MAX};
use syndic_service::duplicates::order_keys::{UsedKey, details_of, paid_order};
use syndic_service::failure::Failure;
use syndic_service::history::content::BatchReader;
use syndic_service::history::missing::missing_history;
use syndic_service::history::outcome::postings_of;
use syndic_storage::StateSnapshot;
use syndic_types::account::AccountId;
use syndic_types::block::Block;
use syndic_types::families::payment_order::OrderKind;
use syndic_types::genesis::Genesis;
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::payment_record::{Payment, PaymentKind};
use syndic_types::receipt::{Outcome, Receipt};
use syndic_types::receipt_tree::receipts_root;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

const WITHOUT_INDEXES_HINT: &str = "audit only the state (`syndic audit --state-only`), or use a node that has indexes";

/// Where an audit of the history begins.
#[derive(Clone, Copy)]
pub(super) enum Start<'a> {
    /// With its accounts.
    Genesis(&'a Genesis),
    After(AuditCheckpoint),
}

/// What the receipts give so far.
enum Replay<'a> {
    Whole(Box<HistoryAudit<'a>>),
    Sum(BalanceSum),
}

/// An audit of the history that is under way.
pub(crate) struct HistoryReading<'a> {
    api: &'a Api,
    snapshot: &'a StateSnapshot<'a>,
    batches: BatchReader<'a>,
    /// The time of the audited height.
    now: Timestamp,
    replay: Replay<'a>,
    checks_orders: bool,
    totals: HistoryTotals,
    findings: Vec<String>,
}

impl<'a> HistoryReading<'a> {
    /// Reads everything up to the snapshot's height, as long as somebody waits for it.
    /// Returns `None` if the partition is too large.
    pub(super) fn new(pass: &Pass<'a>, start: Start<'a>) -> Result<Option<Self>, Failure> {
        let Pass { api, snapshot, partition, .. } = *pass;
        let mut reading = Self {
            api,
            snapshot,
            batches: BatchReader::new(api),
            now: snapshot.head().timestamp,
            replay: match start {
                Start::Genesis(genesis) => Replay::Whole(Box::new(HistoryAudit::of_partition(genesis, partition))),
                Start::After(checkpoint) => Replay::Sum(BalanceSum(checkpoint.balances)),
            },
            checks_orders: partition.is_first(),
            totals: HistoryTotals::default(),
            findings: Vec::new(),
        };
        let mut parent = block_before(api, snapshot, start)?;
        let first = parent.as_ref().map_or(0, |parent| parent.height.get().saturating_add(1));
        for height in first..=snapshot.head().height.get() {
            if !pass.has_room(reading.whole().map_or(0, |whole| whole.items()))? {
                return Ok(None);
            }
            let height = Height::new(height);
            match api.shared.store.block(height)? {
                Some(block) => {
                    reading.block(&block, parent.as_ref())?;
                    parent = Some(block);
                }
                None => {
                    reading.find(format!("block {height} is missing"));
                    parent = None;
                }
            }
        }
        // What the node has begun to prune meanwhile is no finding.
        block_before(api, snapshot, start)?;
        Ok(Some(reading))
    }

    fn whole(&mut self) -> Option<&mut HistoryAudit<'a>> {
        if let Replay::Whole(whole) = &mut self.replay { Some(whole) } else { None }
    }

    fn find(&mut self, finding: String) {
        if self.findings.len() < VIOLATIONS_LISTED_MAX {
            self.findings.push(finding);
        }
    }

    fn block(&mut self, block: &Block, parent: Option<&Block>) -> Result<(), Failure> {
        let (store, height) = (&self.api.shared.store, block.height);
        if parent.is_some_and(|parent| parent.digest() != block.parent || parent.timestamp > block.timestamp) {
            self.find(format!(
                "block {height} does not follow the previous block: wrong parent digest or earlier timestamp"
            ));
        }
        self.whole().into_iter().for_each(|whole| whole.begin_block(block.timestamp));
        let receipts = match store.receipts(height)? {
            None if height == Height::ZERO => Vec::new(),
            None => {
                self.find(format!("the receipts of block {height} are missing"));
                return Ok(());
            }
            Some(receipts) => receipts,
        };
        let leaves: Vec<Digest> = receipts.iter().map(Receipt::leaf).collect();
        match store.roots(height)? {
            None => self.find(format!("the roots of block {height} are missing")),
            Some((_, recorded)) if recorded != receipts_root(&leaves) => {
                self.find(format!("the receipts of block {height} do not match the recorded receipts root"));
            }
            Some(_) => {}
        }
        for (position, receipt) in (0u32..).zip(&receipts) {
            let violations = match &mut self.replay {
                Replay::Whole(whole) => whole.take(height, position, receipt),
                Replay::Sum(sum) => sum.take_receipt(height, position, receipt),
            };
            self.totals.postings.0 += postings_of(receipt).len() as u64;
            violations.into_iter().for_each(|violation| self.find(violation.to_string()));
            self.receipt(block, position, receipt)?;
        }
        self.totals.blocks.0 += 1;
        self.totals.receipts.0 += receipts.len() as u64;
        Ok(())
    }

    fn receipt(&mut self, block: &Block, position: u32, receipt: &Receipt) -> Result<(), Failure> {
        let (id, height) = (receipt.transaction, block.height);
        let location = self.api.shared.store.transaction_location(&id)?;
        let Some(location) = location.filter(|found| (found.height, found.position) == (height, position)) else {
            self.find(format!("transaction {id} of block {height} is indexed elsewhere, or has two receipts"));
            return Ok(());
        };
        if !matches!(receipt.outcome, Outcome::Applied { .. }) {
            return Ok(());
        }
        let signed = self.batches.transaction(&id, &location);
        if let Replay::Whole(whole) = &mut self.replay {
            whole.take_instructions(receipt, signed.map(|signed| &*signed.content.instructions));
        }
        let Some(signed) = signed else {
            let batch = location.batch;
            let finding = format!(
                "batch {batch} of block {height} is missing or damaged on this node, so its orders and \
                 the entries of the families were not checked; audit another node"
            );
            if self.findings.last() != Some(&finding) {
                self.find(finding);
            }
            return Ok(());
        };
        let instructions = &signed.content.instructions;
        if !self.checks_orders
            || instructions.iter().filter_map(Instruction::purpose).all(|purpose| purpose.order.is_none())
        {
            return Ok(());
        }
        let payments = Payment::all_of(id, postings_of(receipt), instructions, &mut |_| None);
        let owned = |payment: Payment| {
            let key = match instructions.get(usize::from(payment.id.instruction.instruction))?.collection() {
                Some((mandate, _)) => (OrderKind::Collection, mandate.creditor),
                None => (OrderKind::Payment, payment.originator?),
            };
            Some((key, payment))
        };
        let orders: Vec<_> = payments.into_iter().filter_map(owned).collect();
        for ((kind, owner), payment) in orders {
            self.order(block, kind, owner, &payment)?;
        }
        Ok(())
    }

    /// The state names one payment of an order; another that was applied while it is remembered is one too many.
    fn order(&mut self, block: &Block, kind: OrderKind, payer: AccountId, payment: &Payment) -> Result<(), Failure> {
        let Some(order) = &payment.references.order else { return Ok(()) };
        self.totals.orders.0 += u64::from(matches!(payment.kind, PaymentKind::Transfer | PaymentKind::Payout));
        let retention = self.api.shared.genesis.parameters.order_retention;
        let until = block.timestamp.saturating_add(retention);
        if until <= self.now {
            return Ok(());
        }
        let (run, id, by) = (&order.run, &order.id, payment.id.instruction);
        let TransactionId(transaction) = by.transaction;
        let recorded = match paid_order(self.snapshot, payer, kind, order)? {
            None => "none".to_owned(),
            Some(used) if used.payment != by => used.payment.transaction.0.to_string(),
            Some(UsedKey { paid: Some(paid), .. })
                if paid.time != block.timestamp || Some(&paid.details) != details_of(payment, kind).as_ref() =>
            {
                "other details".to_owned()
            }
            Some(_) => return Ok(()),
        };
        self.find(format!(
            "order {id} of run {run} of {payer} was paid by transaction {transaction}, but the state records {recorded}"
        ));
        Ok(())
    }

    /// Compares an entry of the state with what the receipts give.
    pub(crate) fn compare(&mut self, key: &StateKey, value: &StateValue) {
        let violation = self.whole().and_then(|whole| whole.compare(key, value));
        violation.into_iter().for_each(|violation| self.find(violation.to_string()));
    }

    /// What was read, and what does not fit. `balances` are those of the state.
    pub(crate) fn finish(self, redemptions: &mut Redemptions, balances: BalanceSum) -> (HistoryTotals, Vec<String>) {
        let Self { replay, totals, mut findings, .. } = self;
        match replay {
            Replay::Whole(whole) => findings.extend(whole.finish_partition(redemptions).iter().map(ToString::to_string)),
            Replay::Sum(sum) if sum == balances => {}
            Replay::Sum(_) => findings.push(
                "the postings since the checkpoint do not give the present balances and supplies; a full audit names those \
                 that differ"
                    .to_owned(),
            ),
        }
        (totals, findings)
    }
}

/// The block of the checkpoint, if the audit has one. Fails unless the node has all blocks that it needs, with their indexes.
fn block_before(api: &Api, snapshot: &StateSnapshot<'_>, start: Start<'_>) -> Result<Option<Block>, Failure> {
    let Start::After(AuditCheckpoint { chain, height, block: digest, .. }) = start else {
        return check_whole(api).map(|()| None);
    };
    if chain != api.shared.chain {
        return Err(
            Failure::malformed(format!("since: the checkpoint is of another chain, {chain}")).with_field("since")
        );
    }
    api.indexed_store().map_err(|failure| failure.with_hint(WITHOUT_INDEXES_HINT))?;
    let lacks = |cause: String| {
        Failure::new(ProblemKind::NotReady, format!("the checkpoint is of block {height}, but {cause}"))
    };
    if height > snapshot.head().height {
        let cause = format!("this node has only reached block {}", snapshot.head().height);
        return Err(lacks(cause).with_hint("wait until it has caught up"));
    }
    if let Some(missing) = missing_history(&api.shared.store)?.filter(|missing| missing.through > height) {
        let hint = "audit a node with more history, or skip these blocks: add `--state-only` once";
        return Err(lacks(missing.to_string()).with_hint(hint));
    }
    let block = api.shared.store.block(height)?.filter(|block| block.digest() == digest);
    let differs = || {
        Failure::malformed(format!("since: this node's block {height} is not the one that the checkpoint names"))
            .with_field("since")
            .with_hint("the history has changed: compare it with another node's")
    };
    block.map(Some).ok_or_else(differs)
}

/// Fails unless the node has its chain from the genesis on, with its indexes.
fn check_whole(api: &Api) -> Result<(), Failure> {
    api.indexed_store().map_err(|failure| failure.with_hint(WITHOUT_INDEXES_HINT))?;
    if let Some(missing) = missing_history(&api.shared.store)? {
        return Err(Failure::new(ProblemKind::NotReady, format!("the history cannot be audited: {missing}"))
            .with_hint(format!("audit only the state (`syndic audit --state-only`), or {MISSING_HISTORY_HINT}")));
    }
    Ok(())
}

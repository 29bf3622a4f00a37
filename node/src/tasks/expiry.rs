//! The expiry sweeper: submits the instructions that release expired reservations. They need no party's signature.

use std::sync::Arc;
use std::time::Duration;
use syndic_ledger::SkipReason;
use syndic_node_core::chain::entry_index::EntryIndex;
use syndic_node_core::chain::expiry_index::ExpiryIndex;
use syndic_node_core::context::NodeContext;
use syndic_node_core::mempool::submit::SubmitError;
use syndic_node_core::process::host;
use syndic_node_core::process::{clock, entropy};
use syndic_types::codec::{List, Version};
use syndic_types::institution::InstitutionCode;
use syndic_types::signature::SecretKey;
use syndic_types::transaction::{Transaction, signers_of};
use tokio::time::Instant;

/// How often the node looks for what is over.
const LOOK_EVERY: Duration = Duration::from_millis(500);

/// How long the transaction is valid, in milliseconds.
const VALIDITY: u64 = 60_000;

/// The least pause between two scans of the state.
const SCAN_PAUSE: Duration = Duration::from_secs(5);
/// The pause is at least so many times as long as the scan.
const SCAN_PAUSE_FACTOR: u32 = 9;

/// Fills the index from the state at the start, and again for as long as it has no room for every reservation.
pub(crate) async fn refill(shared: Arc<NodeContext>) {
    let (mut stopping, mut has_warned) = (shared.stopping.clone(), false);
    loop {
        let begun = Instant::now();
        if !shared.reservations.is_complete() {
            let own = shared.clone();
            let scan = move || own.reservations.refill(&own.store, || *own.stopping.borrow());
            if let Ok(Err(error)) = host::blocking(scan).await {
                tracing::warn!("failed to read the open reservations: {error}");
            } else if !(has_warned || shared.reservations.is_complete() || *stopping.borrow()) {
                has_warned = true;
                tracing::warn!(
                    "there are more open reservations than fit in memory, so some agreements and contracts may run only at \
                     their deadlines: raise `state_cache`"
                );
            }
        }
        tokio::select! {
            () = tokio::time::sleep(SCAN_PAUSE.max(begun.elapsed() * SCAN_PAUSE_FACTOR)) => {}
            _ = stopping.changed() => return,
        }
    }
}

/// Applies the executed blocks to the indexes of accounts and outstanding payments, once a query has built them.
pub(crate) async fn update_entry_indexes(shared: Arc<NodeContext>) {
    let mut stopping = shared.stopping.clone();
    while tokio::time::timeout(SCAN_PAUSE, stopping.changed()).await.is_err() {
        let own = shared.reservations.clone();
        if own.entry_indexes().into_iter().any(EntryIndex::is_behind) {
            let _ = host::blocking(move || own.entry_indexes().map(EntryIndex::catch_up)).await;
        }
    }
}

/// Returns what is over until the node ends. The node's own key signs, since every transaction has a signer.
pub(crate) async fn run(shared: Arc<NodeContext>, overdue: Arc<ExpiryIndex>, node_key: SecretKey) {
    let mut tick = tokio::time::interval(LOOK_EVERY);
    tick.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    let mut stopping = shared.stopping.clone();
    loop {
        tokio::select! {
            _ = tick.tick() => {}
            _ = stopping.changed() => return,
        }
        // Only one of an institution's two machines submits releases.
        if shared.leaves_due_work() {
            continue;
        }
        submit_due(&shared, &overdue, shared.institution, &node_key).await;
    }
}

/// Submits the releases that the node of `owner` should submit now. Returns whether the mempool accepted any.
pub(crate) async fn submit_due(
    shared: &NodeContext,
    overdue: &ExpiryIndex,
    owner: InstitutionCode,
    node_key: &SecretKey,
) -> bool {
    let now = clock::now();
    let (due, mut transactions) = (overdue.due(owner, now), Vec::new());
    for some in &due {
        let Ok(reference) = entropy::bytes() else { return false };
        let instructions = overdue.releases(some);
        let keys = [node_key.clone()];
        let transaction = Transaction {
            version: Version,
            chain: shared.chain,
            valid_until: now.saturating_add(VALIDITY),
            reference,
            signers: signers_of(&keys),
            instructions: List::try_from(instructions).unwrap_or_default(),
        };
        transactions.push(Ok(transaction.sign(&keys)));
    }
    if transactions.is_empty() {
        return false;
    }
    let verdicts = shared.submitter.submit_all(transactions, None).await;
    let is_any_accepted = verdicts.iter().any(Result::is_ok);
    for (some, verdict) in due.iter().zip(verdicts) {
        // It is tried again; another node may have done it.
        let Err(error) = verdict else { continue };
        tracing::debug!("the transaction that releases expired reservations was not accepted: {error}");
        // A share that is used up says nothing about them either.
        let is_judged = match error {
            SubmitError::Skipped(reason) => reason != SkipReason::IdTableFull,
            _ => matches!(error, SubmitError::DryRun { .. }),
        };
        if !is_judged {
            overdue.wake(some);
        }
        if some.len() > 1 && !is_judged {
            overdue.were_not_sent(some);
        }
    }
    is_any_accepted
}

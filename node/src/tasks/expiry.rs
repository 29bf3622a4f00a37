//! The expiry sweeper: submits the instructions that release expired reservations. They need no party's signature.

use std::sync::Arc;
use std::time::Duration;
use syndic_ledger::SkipReason;
use syndic_node_core::chain::expiry_index::Overdue;
use syndic_node_core::context::Shared;
use syndic_node_core::mempool::submit::SubmitError;
use syndic_node_core::process::{clock, entropy};
use syndic_types::codec::{List, Version};
use syndic_types::signature::SecretKey;
use syndic_types::transaction::{Transaction, signers_of};

/// How often the node looks for what is over.
const LOOK_EVERY: Duration = Duration::from_millis(500);

/// How long the transaction is valid, in milliseconds.
const VALIDITY: u64 = 60_000;

/// Returns what is over until the node ends. The node's own key signs, since every transaction has a signer.
pub(crate) async fn run(shared: Arc<Shared>, overdue: Arc<Overdue>, node_key: SecretKey) {
    let mut tick = tokio::time::interval(LOOK_EVERY);
    tick.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    let mut stopping = shared.stopping.clone();
    loop {
        tokio::select! {
            _ = tick.tick() => {}
            _ = stopping.changed() => return,
        }
        let now = clock::now();
        let (due, mut transactions) = (overdue.due(shared.institution, now), Vec::new());
        for some in &due {
            let Ok(reference) = entropy::bytes() else { return };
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
            continue;
        }
        for (some, verdict) in due.iter().zip(shared.submitter.submit_all(transactions, None).await) {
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
    }
}

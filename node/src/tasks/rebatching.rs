//! Puts the transactions of this institution's expired batches into new ones.

use std::sync::Arc;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::host;
use syndic_node_core::process::supervisor::Supervisor;

/// Runs until the node ends.
pub(crate) async fn run(shared: Arc<NodeContext>, stopper: Supervisor) {
    let mut stopping = shared.stopping.clone();
    loop {
        let expired = tokio::select! {
            expired = shared.submitter.next_expired() => expired,
            _ = stopping.wait_for(|stops| *stops) => return,
        };
        let (reading, digests) = (shared.clone(), expired.clone());
        let live = match host::blocking(move || reading.submitter.take_live(&reading.batches, &digests)).await {
            Ok(live) => live.inspect_err(|error| stopper.meet(error)).unwrap_or_default(),
            Err(_) => return,
        };
        let mut transactions = 0;
        for digest in expired {
            let reading = shared.clone();
            let mut valid = match host::blocking(move || reading.submitter.still_valid(&reading.batches, &digest)).await
            {
                Ok(valid) => valid.inspect_err(|error| stopper.meet(error)).unwrap_or_default(),
                Err(_) => return,
            };
            valid.retain(|waiting| !live.contains(&waiting.transaction.id));
            tokio::select! {
                queued = shared.submitter.queue_again(valid) => transactions += queued,
                _ = stopping.wait_for(|stops| *stops) => return,
            }
        }
        if transactions > 0 {
            tracing::info!(
                transactions,
                "queued transactions again, because no block listed their batches within two epochs"
            );
        }
    }
}

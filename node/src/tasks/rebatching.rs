//! Puts the transactions of this institution's expired batches into new ones.

use std::sync::Arc;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::supervisor::Supervisor;

/// Runs until the node ends.
pub(crate) async fn run(shared: Arc<NodeContext>, stopper: Supervisor) {
    let mut stopping = shared.stopping.clone();
    loop {
        let expired = tokio::select! {
            expired = shared.submitter.next_expired() => expired,
            _ = stopping.wait_for(|stops| *stops) => return,
        };
        let mut transactions = 0;
        for digest in expired {
            let reading = shared.clone();
            let read = move || {
                let NodeContext { submitter, batches, .. } = &*reading;
                submitter.recall_live(batches).and_then(|()| submitter.still_valid(batches, &digest))
            };
            match tokio::task::spawn_blocking(read).await {
                Ok(Ok(valid)) => tokio::select! {
                    queued = shared.submitter.queue_again(valid) => transactions += queued,
                    _ = stopping.wait_for(|stops| *stops) => return,
                },
                Ok(Err(error)) => stopper.meet(&error),
                Err(_) => return,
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

//! Batches that nobody ordered in time are removed, now and then.

use std::sync::Arc;
use std::time::Duration;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::clock;
use syndic_node_core::process::host;
use syndic_node_core::process::supervisor::Supervisor;
use tokio::time::MissedTickBehavior;

/// How often: there is something to remove once an hour.
const LOOK_EVERY: Duration = Duration::from_secs(10 * 60);

/// Removes them until the node ends.
pub(crate) async fn remove(shared: Arc<NodeContext>, stopper: Supervisor) {
    let mut stopping = shared.stopping.clone();
    let mut tick = tokio::time::interval(LOOK_EVERY);
    tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        tokio::select! {
            _ = tick.tick() => {}
            _ = stopping.wait_for(|stops| *stops) => return,
        }
        let (looking, now) = (shared.clone(), clock::now());
        let remove = move || looking.batches.remove_postdated(now, looking.store.head().timestamp);
        if !shared.board.is_resting()
            && let Ok(Err(error)) = host::blocking(remove).await
        {
            stopper.meet(&error);
        }
        // An hour at a time, so that a node that was away for long can still be stopped.
        while !*stopping.borrow() && !shared.board.is_resting() {
            let looking = shared.clone();
            let looked = host::blocking(move || looking.batches.remove_abandoned(&looking.store)).await;
            match looked {
                Ok(Ok(Some(0))) => {}
                Ok(Ok(Some(removed))) => tracing::info!(removed, "removed expired batches that no block included"),
                Ok(Ok(None)) | Err(_) => break,
                Ok(Err(error)) => {
                    stopper.meet(&error);
                    break;
                }
            }
        }
    }
}

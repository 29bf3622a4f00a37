//! What a node does not have to keep goes, now and then: blocks, receipts and batches older than `keep`. Small table files are
//! merged at the same times.

use std::sync::Arc;
use std::time::Duration;
use syndic_node_core::config::Config;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::free_space::free_bytes;
use syndic_node_core::process::supervisor::Supervisor;
use syndic_types::genesis::Parameters;
use tokio::time::{Instant, MissedTickBehavior};

/// How often: a chain begins at the end of an epoch, an hour as a rule.
const LOOK_EVERY: Duration = Duration::from_secs(10 * 60);
/// Merging frees nothing while a backup or a snapshot has links to the old files, so it leaves this much of the disk.
const MERGING_FREE_BYTES_MIN: u64 = 4 << 30;

/// Why `keep` does not do what is meant by it, if so.
pub(crate) fn warning(config: &Config, parameters: &Parameters) -> Option<&'static str> {
    if config.keep == 0 {
        None
    } else if parameters.epoch_length == 0 {
        Some("`keep` has no effect: only completed epochs are pruned, and this chain has no `epoch_length`")
    } else if config.snapshot_every > config.keep {
        Some(
            "`snapshot_every` is greater than `keep`: at times this node will have no snapshot to serve for state sync",
        )
    } else {
        None
    }
}

/// Prunes and merges until the node ends. `keep` is in seconds; zero keeps everything.
pub(crate) async fn prune(shared: Arc<NodeContext>, stopper: Supervisor, keep: u64) {
    let mut stopping = shared.stopping.clone();
    let mut tick = tokio::time::interval(LOOK_EVERY);
    tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        tokio::select! {
            _ = tick.tick() => {}
            _ = stopping.wait_for(|stops| *stops) => return,
        }
        let (pruning, stops) = (shared.clone(), stopping.clone());
        let pruned = tokio::task::spawn_blocking(move || {
            let goes_on = || !*stops.borrow() && !pruning.board.is_resting();
            let keep = keep.saturating_mul(1000);
            let pruned =
                if keep > 0 && goes_on() { pruning.store.prune(&pruning.batches, keep, goes_on)? } else { None };
            let has_room = || free_bytes(&pruning.data).is_ok_and(|free| free >= MERGING_FREE_BYTES_MIN);
            let begun = Instant::now();
            let merges = || goes_on() && has_room() && begun.elapsed() < LOOK_EVERY;
            pruning.store.merge_small_files(&pruning.batches, merges).map(|()| pruned)
        });
        match pruned.await {
            Ok(Ok(Some(pruned))) => tracing::info!(
                height = pruned.height.get(),
                blocks = pruned.blocks,
                batches = pruned.batches,
                "pruned history older than `keep`: the stored chain now begins after this height"
            ),
            Ok(Ok(None)) | Err(_) => {}
            Ok(Err(error)) => stopper.meet(&error),
        }
    }
}

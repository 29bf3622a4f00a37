//! What a node does not have to keep goes, now and then: blocks, receipts and batches older than `keep`, unless a peer that
//! is catching up still needs them. Small table files are merged at the same times.

use crate::sync::backfill::former;
use std::sync::Arc;
use std::time::Duration;
use syndic_node_core::config::Config;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::free_space::free_bytes;
use syndic_node_core::process::host;
use syndic_node_core::process::supervisor::Supervisor;
use syndic_types::genesis::Parameters;
use tokio::time::{Instant, MissedTickBehavior};

/// How often: a chain begins at the end of an epoch, an hour as a rule.
const LOOK_EVERY: Duration = Duration::from_secs(10 * 60);
/// With less free disk, nothing is kept for peers, and nothing is merged: that frees nothing while a backup or a snapshot has
/// links to the old files.
const FREE_BYTES_MIN: u64 = 4 << 30;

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
        let pruned = host::blocking(move || {
            let goes_on = || !*stops.borrow() && !pruning.board.is_resting();
            let has_room = || free_bytes(&pruning.data).is_ok_and(|free| free >= FREE_BYTES_MIN);
            let pruned = if keep > 0 && goes_on() {
                let needed = if has_room() { pruning.snapshots.history_needed(&pruning.store)? } else { 0 };
                pruning.store.prune(&pruning.batches, keep.saturating_mul(1000).max(needed), goes_on)?
            } else {
                None
            };
            if goes_on() || pruned.is_some() {
                former::note(&pruning, pruned.is_some());
            }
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sync::test_chain::{World, key};
    use syndic_node_core::chain::demand::LEASE;
    use syndic_node_core::chain::snapshots::Snapshots;
    use syndic_types::numbers::Height;

    #[tokio::test(start_paused = true)]
    async fn the_blocks_that_a_peer_is_replaying_stay_until_it_moves_on_or_stops_asking() {
        let mut world = World::new();
        world.blocks(18);
        let snapshots = Snapshots::open(world.directory.path(), Duration::ZERO, &world.store);
        let begins_after = || {
            world.store.prune(&world.batches, snapshots.history_needed(&world.store).unwrap(), || true).unwrap();
            world.store.origin().unwrap().unwrap().height.get()
        };
        snapshots.note_replay(key(1).public(), Height::new(6));
        snapshots.note_replay(key(2).public(), Height::new(10));
        assert_eq!(begins_after(), 4);
        snapshots.note_replay(key(1).public(), Height::new(17));
        assert_eq!(begins_after(), 8);
        tokio::time::advance(LEASE).await;
        assert_eq!(begins_after(), 16);
    }
}

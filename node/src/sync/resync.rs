//! Catching up by the cheaper way: a node that missed much begins anew with a snapshot instead of executing it.
//!
//! - one that does not have to keep everything does so where that is less to take in;
//! - one that keeps everything does so only where nobody has the next block any more (`standstill.rs`);
//! - nothing is believed that is not proven from the genesis on;
//! - the snapshot takes the chain's place when the node starts again, in the same process: `state_sync.rs`.

pub(super) mod stalled;

use crate::sync::state_sync::{BLOCKS_MIN, checked, sources};
use stalled::Standstill;
use std::fs::File;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use syndic_node_core::config::Config;
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::sync_status::Standing;
use syndic_node_core::process::clock;
use syndic_node_core::process::host;
use syndic_node_core::process::supervisor::Supervisor;
use syndic_storage::{Head, StorageError, TableUsage};
use syndic_types::codec;
use syndic_types::epoch::EpochTerms;
use syndic_types::message::{Request, Response};
use syndic_types::numbers::{Height, Timestamp};
use tokio::time::MissedTickBehavior;

const LOOK_EVERY: Duration = Duration::from_millis(200);
/// Who could not join anew tries to catch up block by block for so long, before it tries again.
const TRY_AGAIN: Duration = Duration::from_secs(10 * 60);
/// From so many of the newest blocks it is taken what one has on average.
const BLOCKS_MEASURED: u64 = 256;
/// So many bytes must a snapshot save: fewer are executed within seconds, and a chain that begins anew has no past.
const SAVED_MIN: u64 = 64 * 1024 * 1024;

/// What the note says once the node has begun anew, or tried.
const TRIED: &str = "tried";

/// The note that a node is to begin anew with a snapshot: the height of the one for which it ended.
fn note(data: &Path) -> PathBuf {
    data.join("rejoin")
}

/// Durably: after a power cut no chain is replaced that has gone on since.
fn write_note(data: &Path, text: &str) -> std::io::Result<()> {
    let mut file = File::create(note(data))?;
    file.write_all(text.as_bytes())?;
    file.set_modified(clock::system())?;
    file.sync_all()
}

/// The least height of a snapshot that is to take the chain's place, if a process ended for that and the attempt is not over.
pub(crate) fn pending(data: &Path) -> Option<Height> {
    std::fs::read_to_string(note(data)).ok()?.parse().ok().map(Height::new)
}

/// Ends a pending attempt. Call it before the chain goes on or is replaced.
///
/// # Errors
/// The disk fails.
pub(crate) fn end(data: &Path) -> std::io::Result<()> {
    pending(data).map_or(Ok(()), |_| write_note(data, TRIED))
}

/// Watches how far behind the node is, until it ends. `first` are the terms of the genesis.
pub(crate) async fn watch(shared: Arc<NodeContext>, stopper: Supervisor, config: Config, first: EpochTerms) {
    let mut stopping = shared.stopping.clone();
    let mut tick = tokio::time::interval(LOOK_EVERY);
    tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let (mut sizes, mut standstill) = (None, Standstill::new(shared.store.head().height));
    loop {
        tokio::select! {
            _ = tick.tick() => {}
            _ = stopping.wait_for(|stops| *stops) => return,
        }
        if shared.board.is_resting() {
            continue;
        }
        let standing = Standing::of(&shared, clock::now());
        let is_far = config.keep > 0 && standing.blocks_behind >= BLOCKS_MIN;
        if !is_far {
            sizes = None;
        } else if config.rejoin_after.is_none() {
            let measured = shared.clone();
            let measure = host::blocking(move || Sizes::measured(sizes, &measured));
            sizes = measure.await.ok().and_then(Result::ok);
        }
        let is_cheaper = |height: Height, time: Timestamp| {
            is_far && Missed::between(&standing.head, height, time).favours_snapshot(config.rejoin_after, sizes)
        };
        let has_tried = was_tried(&config);
        let is_only_way = standstill.look(&shared, &config, &standing, has_tried).await;
        let reached = standing.head.height.saturating_add(standing.blocks_behind);
        // Who knows no addresses could ask nobody.
        let can_join = !has_tried && sources(&config) > 0;
        if !can_join || !is_only_way && !is_cheaper(reached, clock::now()) {
            continue;
        }
        for peer in shared.network.peers().into_iter().filter(|peer| peer.connected) {
            let Ok(Response::Snapshot(Some(offered))) = shared.network.request(&peer.key, Request::Snapshot).await
            else {
                continue;
            };
            let (height, time) = (offered.block.height, offered.block.timestamp);
            let helps = height > standing.head.height && (is_only_way || is_cheaper(height, time));
            if !helps || checked(offered, &first).await.is_err() {
                continue;
            }
            if let Err(error) = write_note(&config.data, &height.to_string()) {
                tracing::warn!("{}: {error}", note(&config.data).display());
                break;
            }
            tracing::info!(
                height = height.get(),
                missed_seconds = time.since(standing.head.timestamp) / 1000,
                "this node is far behind: restarting in the same process to resync from a snapshot"
            );
            return stopper.start_again();
        }
    }
}

/// Whether it was tried in vain lately.
fn was_tried(config: &Config) -> bool {
    let modified = std::fs::metadata(note(&config.data)).and_then(|found| found.modified());
    modified.is_ok_and(|at| clock::system().duration_since(at).is_ok_and(|since| since < TRY_AGAIN))
}

/// What lies between the last executed block and another one.
#[derive(Debug, Clone, Copy)]
struct Missed {
    blocks: u64,
    seconds: u64,
}

impl Missed {
    const fn between(head: &Head, height: Height, time: Timestamp) -> Self {
        Self { blocks: height.since(head.height), seconds: time.since(head.timestamp) / 1000 }
    }

    /// Whether a snapshot is the cheaper way: by the configured number of seconds, else by what has to be taken in.
    fn favours_snapshot(self, rejoin_after: Option<u64>, sizes: Option<Sizes>) -> bool {
        match (rejoin_after, sizes) {
            (Some(seconds), _) => self.seconds > seconds,
            (None, Some(sizes)) => self.blocks.saturating_mul(sizes.block()) > sizes.state.saturating_add(SAVED_MIN),
            (None, None) => false,
        }
    }
}

/// What has to be taken in either way, in bytes, by what this node has.
#[derive(Debug, Clone, Copy)]
struct Sizes {
    /// The newest blocks when it found that it is far behind.
    before: Stretch,
    /// Those that it has executed since.
    since: Stretch,
    /// The last of them.
    head: Height,
    /// A snapshot.
    state: u64,
}

impl Sizes {
    /// What is known by now, with what was before.
    fn measured(known: Option<Self>, shared: &NodeContext) -> Result<Self, StorageError> {
        let head = shared.store.head().height;
        if let Some(known) = known {
            return Ok(Self { since: known.since.with(shared, head, head.since(known.head))?, head, ..known });
        }
        let tables = shared.store.disk_usage()?.tables;
        let state = snapshot_bytes(&tables);
        let none = Stretch::default();
        Ok(Self { before: none.with(shared, head, BLOCKS_MEASURED)?, since: none, head, state })
    }

    /// What a missed block has, on average. Who left at night learns on its way how full the day's blocks are; that counts once
    /// they were more than a snapshot, so that a small burst in a quiet week is no reason to give up the past.
    fn block(self) -> u64 {
        let seen = if self.since.bytes >= self.state.saturating_add(SAVED_MIN) { self.since } else { self.before };
        seen.bytes / seen.blocks.max(1)
    }
}

/// About how large a snapshot is. On an old chain, the used keys are far more than the state.
fn snapshot_bytes(tables: &[TableUsage]) -> u64 {
    tables
        .iter()
        .filter(|table| ["state", "used_keys", "dated_keys"].contains(&table.name))
        .map(|table| table.bytes)
        .sum()
}

/// Some blocks, and their bytes with their batches.
#[derive(Debug, Clone, Copy, Default)]
struct Stretch {
    blocks: u64,
    bytes: u64,
}

impl Stretch {
    /// With so many more up to a height, as far as they are here.
    fn with(mut self, shared: &NodeContext, last: Height, blocks: u64) -> Result<Self, StorageError> {
        for height in (0..blocks).map_while(|back| last.checked_sub(back)) {
            let Some(block) = shared.store.block(height)? else { break };
            self.blocks += 1;
            self.bytes += codec::encoded_length(&block) as u64;
            for batch in &block.batches {
                self.bytes += shared.batches.info(batch)?.map_or(0, |info| info.bytes);
            }
        }
        Ok(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_attempt_is_pending_until_it_is_ended_whatever_a_power_cut_leaves_of_the_note() {
        let directory = tempfile::tempdir().unwrap();
        let data = directory.path();
        end(data).unwrap();
        assert!(!note(data).exists(), "it would delay the first attempt");
        write_note(data, &Height::new(1300).to_string()).unwrap();
        assert_eq!(pending(data), Some(Height::new(1300)));
        end(data).unwrap();
        assert_eq!(pending(data), None);
        write_note(data, "").unwrap();
        assert_eq!(pending(data), None);
    }

    #[test]
    fn the_used_keys_count_for_the_size_of_a_snapshot() {
        let world = crate::sync::test_chain::World::new();
        let mut tables = world.store.disk_usage().unwrap().tables;
        tables.iter_mut().for_each(|table| table.bytes = 1);
        assert_eq!(snapshot_bytes(&tables), 3);
    }

    #[test]
    fn what_was_executed_on_the_way_counts_once_it_is_more_than_a_burst() {
        let before = Stretch { blocks: 256, bytes: 256 * 300 };
        let block =
            |bytes| Sizes { before, since: Stretch { blocks: 64, bytes }, head: Height::ZERO, state: 0 }.block();
        assert_eq!([block(SAVED_MIN - 1), block(SAVED_MIN)], [300, SAVED_MIN / 64]);
    }

    #[test]
    fn a_snapshot_is_the_cheaper_way_where_it_is_less_to_take_in() {
        const MIB: u64 = 1024 * 1024;
        let check = |blocks: u64, block: u64, state: u64, expected: bool| {
            let missed = Missed { blocks, seconds: 1_000_000 };
            let sizes = Sizes {
                before: Stretch { blocks: 1, bytes: block },
                since: Stretch::default(),
                head: Height::ZERO,
                state,
            };
            assert_eq!(missed.favours_snapshot(None, Some(sizes)), expected, "{blocks} of {block}");
        };
        // A week without payments, and an hour with thousands a second.
        check(60_000, 300, MIB, false);
        check(10_000, MIB, 1_000 * MIB, true);
        // The same hour over a state that is larger than what it changed; and a minute, which is executed soon.
        check(10_000, MIB, 20_000 * MIB, false);
        check(60, MIB, 0, false);
        let missed = Missed { blocks: 1, seconds: 6 };
        assert!(missed.favours_snapshot(Some(5), None) && !missed.favours_snapshot(Some(6), None));
        assert!(!missed.favours_snapshot(None, None));
    }
}

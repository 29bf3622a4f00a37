//! Backfill: fetches the history that a state-synced or pruned node lacks.
//!
//! No certificate covers account histories, and not every block is attested, so only execution can verify old results. The
//! node executes the chain from the genesis in a temporary store. Once that arrives at the node's origin with the same block
//! and roots, the results are copied into the node's chain, newest first.
//!
//! - Both phases resume after a crash.
//! - One thread does the work. It pauses as long as it computes, and whenever the node has a backlog of its own blocks.
//! - Blocks that `keep` would prune are executed but not added.

mod batches;
pub(crate) mod certificates;
mod copy;
pub(crate) mod former;
pub(crate) mod recent;
mod replay;
mod sources;
mod witnesses;

use replay::Replay;
use sources::{Link, NetworkLink, Sources};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::thread::JoinHandle;
use std::time::Duration;
use syndic_node_core::config::Config;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::backfill::{Phase, Repair, Report, Target};
use syndic_node_core::process::free_space::free_bytes;
use syndic_node_core::process::host;
use syndic_node_core::process::supervisor::Supervisor;
use syndic_storage::{BatchStore, ChainStore, Extension, StorageError};
use syndic_types::epoch::EpochTerms;
use syndic_types::genesis::Genesis;
use syndic_types::numbers::{Height, Timestamp};
use tokio::time::Instant;

/// The temporary store in the data directory.
const DIRECTORY: &str = "backfill";
/// How often a waiting backfill checks for a new target or a shutdown.
const POLL: Duration = Duration::from_millis(100);
/// The pause after a failure grows by a second with each further one, up to this.
const RETRY_SECONDS_MAX: u64 = 30;
/// Fewer failures in a row are not reported: peers take a moment to connect after a start.
const FAILURES_REPORTED: u64 = 3;
/// The backfill waits while the node has more finalized blocks than this to execute.
const BACKLOG_MAX: u64 = 8;
/// Disk space that the backfill leaves to the node, in bytes.
const FREE_BYTES_MIN: u64 = 1024 * 1024 * 1024;
/// The same for one that nobody has asked for: the node then warns of its disk.
const REPAIR_FREE_BYTES_MIN: u64 = 5_000_000_000;
const LOG_EVERY: Duration = Duration::from_secs(30);

/// Why a step failed.
#[derive(Debug, thiserror::Error)]
enum StepError {
    /// The node's stores or the temporary one failed.
    #[error(transparent)]
    Storage(#[from] StorageError),
    /// A later attempt may succeed.
    #[error("{0}")]
    Unavailable(String),
    /// The executed chain contradicts certified data, so nothing of it may be used.
    #[error(
        "{0}; no block of this attempt was added. Run `syndic-node verify` on this node and on the peers, and restart \
         this node to try again"
    )]
    Contradiction(String),
}

/// The parts of the node that a backfill uses.
#[derive(Clone, Copy)]
struct Node<'a> {
    data: &'a Path,
    store: &'a ChainStore,
    batches: &'a BatchStore,
    /// The terms of the first epoch.
    first: &'a EpochTerms,
    genesis: &'a dyn Fn() -> Result<Genesis, String>,
}

impl Node<'_> {
    fn directory(&self) -> PathBuf {
        self.data.join(DIRECTORY)
    }
}

/// Starts the backfill thread, which follows the `backfill` setting until shutdown. `first` are the terms of the genesis.
///
/// # Errors
/// The operating system cannot create the thread.
pub(crate) fn start(
    shared: Arc<NodeContext>,
    config: &Config,
    first: EpochTerms,
    stopper: &Supervisor,
) -> std::io::Result<JoinHandle<()>> {
    former::note(&shared, false);
    configure(&shared, config, config.keep);
    let (keep, runtime) = (config.keep, tokio::runtime::Handle::current());
    stopper.thread("backfill", move |stopper| {
        // Elections of past epochs log as present ones do; the span tells them apart.
        let _span = tracing::warn_span!("backfill").entered();
        let genesis = || shared.whole_genesis();
        let node = Node {
            data: &shared.data,
            store: &shared.store,
            batches: &shared.batches,
            first: &first,
            genesis: &genesis,
        };
        while !*shared.stopping.borrow() {
            let link = NetworkLink::new(shared.network.clone(), runtime.clone());
            let task = Task { shared: &shared, stopper, keep, target: shared.board.backfill.target() };
            task.run(Job::new(node, link));
            task.pause(Duration::MAX);
        }
    })
}

/// Sets the targets by a configuration. `keep`, in seconds, is that of the start.
pub(crate) fn configure(shared: &NodeContext, config: &Config, keep: u64) {
    shared.board.backfill.set_target(config.backfill());
    let repair = Repair { had_after: former::wanted_after(shared, config), keep: keep.saturating_mul(1000) };
    shared.board.backfill.set_repair(repair);
}

/// The time from which blocks are added, and whether `keep`, in seconds, makes it later than the wanted one.
fn start_of(wanted: Timestamp, keep: u64, (genesis, head): (Timestamp, Timestamp)) -> (Timestamp, bool) {
    let kept = head.saturating_sub(keep.saturating_mul(1000));
    if keep > 0 && kept > wanted.max(genesis) { (kept, true) } else { (wanted, false) }
}

/// Paces and reports the work towards one target.
struct Task<'a> {
    shared: &'a NodeContext,
    stopper: &'a Supervisor,
    keep: u64,
    target: Target,
}

impl Task<'_> {
    /// Returns when the target is reached, unreachable or changed, or at shutdown.
    fn run(&self, mut job: Job<'_, NetworkLink>) {
        let (board, mut report) = (&self.shared.board, Report { target: self.target, ..Report::default() });
        let Some(wanted) = self.target.time() else {
            // A repair continues its work once the recent days are back.
            if board.backfill.repair().had_after.is_none()
                && let Err(error) = job.discard()
            {
                tracing::warn!("{error}");
            }
            board.backfill.post(report);
            return;
        };
        report.phase = Phase::Executing;
        board.backfill.post(report.clone());
        let (mut failures, mut logged) = (0u64, None::<Instant>);
        while self.is_current() {
            if board.is_resting() || board.waiting_to_execute.load(Ordering::Relaxed) > BACKLOG_MAX {
                self.pause(POLL);
                continue;
            }
            let times = (self.shared.genesis.created, self.shared.store.head().timestamp);
            let (from, is_limited_by_keep) = start_of(wanted, self.keep, times);
            let begun = Instant::now();
            let is_repair = board.backfill.repair().had_after.is_some();
            let has_room = || free_bytes(&self.shared.data).is_ok_and(|free| free >= REPAIR_FREE_BYTES_MIN);
            let is_lacking = || matches!(self.shared.store.origin(), Ok(Some(origin)) if origin.timestamp >= from);
            let stepped = if is_repair && !has_room() && is_lacking() {
                let reason =
                    "less than 5 GB of disk space is free; free some, or set `backfill = \"off\"` to delete the work";
                Err(StepError::Unavailable(reason.to_owned()))
            } else {
                job.step(from)
            };
            let worked = begun.elapsed().saturating_sub(job.sources.take_waited());
            (report.executed, report.is_limited_by_keep) = (job.executed(), is_limited_by_keep);
            let is_over = matches!(stepped, Ok(Phase::Done) | Err(StepError::Contradiction(_)));
            match stepped {
                Ok(phase) => {
                    if phase != report.phase || logged.is_none_or(|logged| logged.elapsed() >= LOG_EVERY) {
                        self.log(phase, &report);
                        logged = Some(Instant::now());
                    }
                    (failures, report.phase, report.reason) = (0, phase, None);
                }
                Err(error) => {
                    failures = failures.saturating_add(1);
                    let reason = Some(error.to_string());
                    if self.is_current() && (is_over || failures >= FAILURES_REPORTED) && report.reason != reason {
                        tracing::warn!("the backfill is stuck: {error}");
                        (report.phase, report.reason) = (Phase::Stuck, reason);
                    }
                    if let Some(error) = job.recover_from(error) {
                        self.stopper.meet(&error);
                    }
                }
            }
            board.backfill.post(report.clone());
            if is_over {
                return;
            }
            self.pause(worked.max(Duration::from_secs(failures.min(RETRY_SECONDS_MAX))));
        }
    }

    fn log(&self, phase: Phase, report: &Report) {
        let Ok(origin) = self.shared.store.origin() else { return };
        let missing_through = origin.map_or(0, |origin| origin.height.get());
        match phase {
            Phase::Executing => {
                let executed = report.executed.map_or(0, Height::get);
                tracing::info!("backfill: executed {executed} of {missing_through} blocks");
            }
            Phase::Storing if missing_through > 0 => {
                tracing::info!("backfill: adding verified blocks below block {missing_through}");
            }
            Phase::Done if missing_through == 0 => tracing::info!("backfill complete: this node holds all history"),
            Phase::Done if report.is_limited_by_keep => tracing::info!(
                "backfill complete: the history begins after block {missing_through}, because `keep` would prune \
                 older blocks; raise `keep` to hold more"
            ),
            Phase::Done => tracing::info!("backfill complete: the history begins after block {missing_through}"),
            Phase::Off | Phase::Fetching | Phase::Storing | Phase::Stuck => {}
        }
    }

    fn is_current(&self) -> bool {
        !*self.shared.stopping.borrow() && self.shared.board.backfill.target() == self.target
    }

    /// Sleeps, unless the target changes or the node shuts down.
    fn pause(&self, duration: Duration) {
        pause(duration, || self.is_current());
    }
}

fn pause(duration: Duration, goes_on: impl Fn() -> bool) {
    let begun = Instant::now();
    while goes_on() && begun.elapsed() < duration {
        host::sleep(duration.saturating_sub(begun.elapsed()).min(POLL));
    }
}

fn check_room(data: &Path) -> Result<(), StepError> {
    if free_bytes(data).is_ok_and(|free| free < FREE_BYTES_MIN) {
        return Err(StepError::Unavailable(format!(
            "{} has less than 1 GiB of free disk space; free some",
            data.display()
        )));
    }
    Ok(())
}

/// A backfill that advances in short steps.
struct Job<'a, L> {
    node: Node<'a>,
    sources: Sources<L>,
    replay: Option<Replay<'a>>,
}

impl<'a, L: Link> Job<'a, L> {
    fn new(node: Node<'a>, link: L) -> Self {
        Self { node, sources: Sources::new(link), replay: None }
    }

    fn executed(&self) -> Option<Height> {
        self.replay.as_ref().map(|replay| replay.store().head().height)
    }

    /// Advances towards holding all blocks from a time on, and returns the phase of the step.
    fn step(&mut self, from: Timestamp) -> Result<Phase, StepError> {
        let node = self.node;
        let Some(origin) = node.store.origin()?.filter(|origin| origin.timestamp >= from) else {
            // The copied blocks must survive a power cut before their source is deleted.
            node.store.sync()?;
            return self.discard().map(|()| Phase::Done);
        };
        check_room(node.data)?;
        let replay = match self.replay.take() {
            Some(replay) => replay,
            None => Replay::open(node)?,
        };
        let replay = self.replay.insert(replay);
        if replay.store().head().height < origin.height {
            return replay.advance(&mut self.sources, from, origin.height).map(|()| Phase::Executing);
        }
        match node.store.extend_history(replay.store(), node.batches, from)? {
            Extension::Moved | Extension::Complete => Ok(Phase::Storing),
            Extension::NotStaged => {
                tracing::info!("backfill: starting again, because the target needs blocks that were not kept");
                self.discard().map(|()| Phase::Executing)
            }
            Extension::OtherChain => Err(StepError::Contradiction(format!(
                "the blocks from the peers ({}) do not lead to this node's block {} and its state",
                self.sources.names(),
                origin.height
            ))),
        }
    }

    /// Prepares the next attempt after a failed step. Returns the error if it is one of the node's own stores.
    fn recover_from(&mut self, error: StepError) -> Option<StorageError> {
        let is_unusable = match error {
            StepError::Unavailable(_) => return None,
            StepError::Contradiction(_) => true,
            StepError::Storage(error) => {
                self.replay = None;
                if let StorageError::Disk { path, .. } | StorageError::Damaged { path, .. } = &error
                    && !path.starts_with(self.node.directory())
                {
                    return Some(error);
                }
                if matches!(error, StorageError::Disk { .. } | StorageError::Locked { .. }) {
                    return None;
                }
                tracing::warn!("the temporary store of the backfill is unusable; deleting it and starting again");
                true
            }
        };
        if is_unusable && let Err(error) = self.discard() {
            tracing::warn!("{error}");
        }
        None
    }

    /// Deletes the temporary store.
    fn discard(&mut self) -> Result<(), StepError> {
        self.replay = None;
        let directory = self.node.directory();
        match std::fs::remove_dir_all(&directory) {
            Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
                Err(StepError::Unavailable(format!("cannot delete {}: {error}", directory.display())))
            }
            _ => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests;

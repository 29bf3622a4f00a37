//! The history that a node fetches without being asked: lost batches, and the recent blocks that state sync has left out.
//!
//! - After its start, a replica or standby is not ready while it lacks recent history and is getting it. Nothing else waits for this
//!   thread.
//! - If the history is unavailable, the node becomes ready, states the gap and keeps trying.
//! - Older blocks that the node once had are left to the backfill, which begins when this copy has ended or is stuck.

use super::copy::HistoryCopy;
use super::sources::{Link, NetworkLink, Sources};
use super::witnesses::Witnessed;
use super::{BACKLOG_MAX, LOG_EVERY, Node, POLL, RETRY_SECONDS_MAX, StepError, batches, check_room};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::thread::JoinHandle;
use std::time::Duration;
use syndic_node_core::config::Config;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::backfill::{DUPLICATE_WINDOW, Phase, Report, Target};
use syndic_node_core::process::host;
use syndic_node_core::process::supervisor::Supervisor;
use syndic_storage::StorageError;
use syndic_types::epoch::EpochTerms;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::signature::PublicKey;
use tokio::time::Instant;

/// How long readiness waits without progress.
const PATIENCE: Duration = Duration::from_secs(20);
/// The same once a machine has said that it has nothing older. Another one may be about to connect.
const DENIED_PATIENCE: Duration = Duration::from_secs(2);
const RETRY: Duration = Duration::from_millis(500);
const DENIED: &str = "no connected machine of this institution offers older blocks: it lacks them too, has no indexes, or \
                      runs release 0.3.0; set `backfill` to fetch them from an archive";
const UNCONFIRMED: &str = "too few connected members offer the same older blocks, and a copy needs validators with more than a \
                           third of the weight; `backfill` needs only one archive";
/// What a bank's only node copies first, in milliseconds: the days without which it makes no payments, and one more.
const FIRST_WINDOW: u64 = DUPLICATE_WINDOW + 24 * 60 * 60 * 1000;

/// Starts the thread. `first` are the terms of the genesis.
///
/// # Errors
/// The operating system cannot create the thread.
pub(crate) fn start(
    shared: Arc<NodeContext>,
    config: &Config,
    first: EpochTerms,
    stopper: &Supervisor,
) -> std::io::Result<JoinHandle<()>> {
    let has_partner =
        !config.setting("link_key").is_empty() || shared.members.standbys().of(&shared.institution).is_some();
    let window = config.recent_history_milliseconds();
    let (copies, has_own_source) = (window > 0 && config.has_indexes(), config.is_replica() || has_partner);
    // The other machine may have lost the same blocks.
    let asks_members = !config.is_replica() && (!has_partner || shared.board.backfill.repair().had_after.is_some());
    let (task, runtime) = (Task { shared, window, copies, has_own_source }, tokio::runtime::Handle::current());
    // Before the API answers its first probe.
    if task.lacks_recent() {
        task.post(Phase::Fetching, "fetching recent history".to_owned(), true);
    }
    stopper.thread("history", move |stopper| {
        let shared = &*task.shared;
        let genesis = || shared.whole_genesis();
        let node = Node {
            data: &shared.data,
            store: &shared.store,
            batches: &shared.batches,
            first: &first,
            genesis: &genesis,
        };
        let link = || NetworkLink::new(shared.network.clone(), runtime.clone());
        let is_own =
            |key: &PublicKey| shared.network.is_replica() || registered_for(shared, key) == Some(shared.institution);
        let suffice = |keys: &[PublicKey]| {
            let set = &shared.epoch().set;
            let weight = set.weight_of(keys.iter().filter_map(|key| set.index_of(registered_for(shared, key)?)));
            u128::from(weight.get()) * 3 > u128::from(set.total().get())
        };
        let sources =
            Witnessed { link: link(), is_own: &is_own, asks_members, suffice: &suffice, misses: BTreeMap::new() };
        task.run(Work::new(node, link(), sources), stopper);
        shared.board.backfill.continue_repair();
    })
}

/// The institution whose machine has a key according to the chain. A key that only a file or a setting names has no say.
fn registered_for(shared: &NodeContext, key: &PublicKey) -> Option<InstitutionCode> {
    shared.institution_of(key).filter(|code| {
        let link_key = shared.members.standbys().of(code).map(|standby| standby.link_key);
        [shared.members.node_key_of(code), shared.epoch().terms.node_key_of(code), link_key].contains(&Some(*key))
    })
}

/// Paces and reports the work.
struct Task {
    shared: Arc<NodeContext>,
    /// The age up to which history is recent, in milliseconds.
    window: u64,
    copies: bool,
    /// Whether the institution has another machine to copy from.
    has_own_source: bool,
}

impl Task {
    fn run(&self, mut work: Work<'_, NetworkLink>, stopper: &Supervisor) {
        let board = &self.shared.board;
        let (mut is_awaited, mut advanced, mut logged) = (true, Instant::now(), None::<Instant>);
        while !*self.shared.stopping.borrow() {
            if board.is_resting() || board.waiting_to_execute.load(Ordering::Relaxed) > BACKLOG_MAX {
                advanced = Instant::now();
                host::sleep(POLL);
                continue;
            }
            let begun = Instant::now();
            let stepped = work.step(self.copies.then(|| self.next_window()));
            let worked = begun.elapsed().saturating_sub(work.peers.take_waited() + work.own.take_waited());
            is_awaited = is_awaited && self.lacks_recent();
            let (phase, reason, patience) = match stepped {
                Ok(Step::Complete) => return board.backfill.post_recent(None, false),
                Ok(Step::Advanced(None)) => {
                    board.backfill.post_recent(None, false);
                    self.pause(worked);
                    continue;
                }
                Ok(Step::Advanced(Some(progress))) => {
                    if logged.is_none_or(|logged| logged.elapsed() >= LOG_EVERY) {
                        tracing::info!("{progress}");
                        logged = Some(Instant::now());
                    }
                    self.post(Phase::Fetching, progress, is_awaited);
                    self.pause(worked);
                    advanced = Instant::now();
                    continue;
                }
                Ok(Step::Waiting) => {
                    self.pause(worked);
                    continue;
                }
                Ok(Step::Denied) if self.has_own_source => (Phase::Done, DENIED.to_owned(), DENIED_PATIENCE),
                Ok(Step::Denied) => (Phase::Done, UNCONFIRMED.to_owned(), PATIENCE),
                Err(StepError::Storage(error @ StorageError::Disk { .. })) => return stopper.rest(&error),
                Err(error) => (Phase::Stuck, format!("this node lacks history: {error}"), PATIENCE),
            };
            if advanced.elapsed() < patience {
                self.pause(RETRY);
                continue;
            }
            is_awaited = false;
            board.backfill.continue_repair();
            self.post(phase, reason, false);
            let is_checking = phase == Phase::Done && work.unchecked.is_some();
            self.pause(if is_checking { worked } else { Duration::from_secs(RETRY_SECONDS_MAX) });
        }
    }

    /// The age up to which blocks are copied now. A bank's only node goes beyond the first days only for blocks that it once had.
    fn next_window(&self) -> u64 {
        if self.has_own_source {
            return self.window;
        }
        let (store, repair) = (&self.shared.store, self.shared.board.backfill.repair());
        let age = |time: Timestamp| store.head().timestamp.since(time);
        let lacks_first = matches!(store.origin(), Ok(Some(origin)) if age(origin.timestamp) <= FIRST_WINDOW);
        let had = repair.had_after.filter(|_| !lacks_first).map_or(0, |after| age(after.saturating_add(1)));
        self.window.min(had.max(FIRST_WINDOW))
    }

    fn since(&self) -> Timestamp {
        self.shared.store.head().timestamp.saturating_sub(self.window)
    }

    /// Whether the node lacks recent history that its readiness waits for.
    fn lacks_recent(&self) -> bool {
        let store = &self.shared.store;
        let is_fetched =
            (self.copies && self.has_own_source) || (self.window > 0 && matches!(store.lost_batches(), Ok(Some(_))));
        is_fetched && matches!(store.history_start(), Ok(Some(start)) if start.timestamp >= self.since())
    }

    fn post(&self, phase: Phase, reason: String, is_awaited: bool) {
        let report = Report { target: Target::Since(self.since()), phase, reason: Some(reason), ..Report::default() };
        self.shared.board.backfill.post_recent(Some(report), is_awaited);
    }

    fn pause(&self, duration: Duration) {
        super::pause(duration, || !*self.shared.stopping.borrow());
    }
}

/// The outcome of a step.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Step {
    /// There is more to do. The text says what is being fetched, if anything is.
    Advanced(Option<String>),
    /// A copy has begun or resumed, which is no progress yet.
    Waiting,
    /// The sources have nothing older.
    Denied,
    Complete,
}

pub(super) struct Work<'a, L> {
    node: Node<'a>,
    peers: Sources<L>,
    own: Sources<Witnessed<'a, L>>,
    /// The newest block whose batches are still to be checked.
    unchecked: Option<Height>,
    /// Where that check began.
    head: Height,
    copy: Option<HistoryCopy<'a>>,
    /// The furthest that any copy has come. One that fails at the same place again and again must not keep the node unready.
    furthest: Option<(std::cmp::Reverse<Height>, u64)>,
}

impl<'a, L: Link> Work<'a, L> {
    pub(super) fn new(node: Node<'a>, peers: L, own: Witnessed<'a, L>) -> Self {
        let (head, peers, own) = (node.store.head().height, Sources::new(peers), Sources::new(own));
        Self { node, peers, own, unchecked: Some(head), head, copy: None, furthest: None }
    }

    /// Restores some lost batches, or copies a page of the last `window` milliseconds.
    pub(super) fn step(&mut self, window: Option<u64>) -> Result<Step, StepError> {
        let (node, store) = (self.node, self.node.store);
        if let Some(height) = self.unchecked {
            let (next, missing) = store.check_batches(node.batches, height)?;
            self.unchecked = next;
            if next.is_none() {
                store.note_batches_checked(node.batches, self.head)?;
            }
            if let Some((lost, _)) = store.lost_batches()? {
                check_room(node.data)?;
                batches::complete(&mut self.peers, store, node.batches, missing)?;
                return Ok(Step::Advanced(Some(format!("fetching missing batches, from block {lost} backwards"))));
            }
        }
        let from = store.head().timestamp.saturating_sub(window.unwrap_or(0));
        let Some((origin, window)) = store.origin()?.filter(|origin| origin.timestamp >= from).zip(window) else {
            return Ok(if self.unchecked.is_some() { Step::Advanced(None) } else { Step::Complete });
        };
        check_room(node.data)?;
        // After a failure the copy begins again, because its source may have pruned.
        let Some(mut copy) = self.copy.take() else {
            self.copy = HistoryCopy::begin(node, &mut self.own, origin, from)?;
            return Ok(if self.copy.is_some() { Step::Waiting } else { Step::Denied });
        };
        let has_ended = copy.step(&mut self.own, window)?;
        let reached = Some(copy.position());
        let step = if reached > self.furthest { Step::Advanced(Some(copy.progress())) } else { Step::Waiting };
        (self.furthest, self.copy) = (self.furthest.max(reached), (!has_ended).then_some(copy));
        Ok(step)
    }
}

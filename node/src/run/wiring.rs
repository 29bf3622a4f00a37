//! Connects the steps of the pipeline, starts the background tasks, and ends them in order.

use super::drivers::BlockingSteps;
use super::promises::read_promises;
use super::stores::Stores;
use crate::steps::consensus::{EVENTS_MAX, Event, Host, Wiring};
use crate::steps::execute::{Executor, Speculation};
use crate::steps::fetch::{Fetcher, WANTED_MAX};
use crate::steps::persist::{BatchWriter, KEEP_QUEUE_MAX};
use crate::steps::seal::Sealer;
use crate::steps::serve::OpenBlocks;
use crate::sync::backfill;
use crate::sync::divergence;
use crate::sync::resync;
use crate::tasks::expiry;
use crate::tasks::{backup, batch_gc, disk_monitor, duties, pruning, rebatching};
use crate::{pipeline, replica};
use std::sync::Arc;
use std::sync::mpsc::TrySendError;
use std::time::Duration;
use syndic_network::{NetworkEvents, NetworkHandle};
use syndic_node_core::chain::expiry_index::ExpiryIndex;
use syndic_node_core::chain::snapshots::Snapshots;
use syndic_node_core::config::Config;
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::{health, protocol};
use syndic_node_core::keys::identity::{Identity, open_genesis};
use syndic_node_core::mempool::author_quota::AuthorQuota;
use syndic_node_core::mempool::batch_cache::BatchCache;
use syndic_node_core::mempool::forwarding::Forwarding;
use syndic_node_core::mempool::in_flight::InFlight;
use syndic_node_core::mempool::submit::StateAndWork;
use syndic_node_core::mempool::waiters::Waiters;
use syndic_node_core::process::alarm::Alarm;
use syndic_node_core::process::clock;
use syndic_node_core::process::host::{self, VirtualHost};
use syndic_node_core::process::run_error::RunError;
use syndic_node_core::process::run_error::said;
use syndic_node_core::process::status::StatusBoard;
use syndic_node_core::process::supervisor::Supervisor;
use syndic_types::message::{Message, NodeStatus};
use tokio::sync::{mpsc, watch};

/// How often a node tells its peers where it is.
const STATUS_EVERY: Duration = Duration::from_secs(1);
/// How long the threads get to end.
const END_PATIENCE: Duration = Duration::from_secs(20);
const END_POLL: Duration = Duration::from_millis(2);

/// The parts of a running node that a shutdown must stop.
pub(super) struct Running {
    pub(super) shared: Arc<NodeContext>,
    events: std::sync::mpsc::SyncSender<Event>,
    threads: Vec<std::thread::JoinHandle<()>>,
}

#[expect(clippy::too_many_arguments, reason = "the one place where everything comes together")]
pub(super) fn wire(
    config: &Config,
    identity: Identity,
    stores: Stores,
    network: NetworkHandle,
    incoming: NetworkEvents,
    board: Arc<StatusBoard>,
    stopper: &Supervisor,
    stopping: watch::Receiver<bool>,
) -> Result<Running, RunError> {
    let chain = identity.set.chain();
    let (events, event_queue) = std::sync::mpsc::sync_channel(EVENTS_MAX);
    let (blocks, block_queue) = std::sync::mpsc::channel();
    let (keep, keep_queue) = mpsc::channel(KEEP_QUEUE_MAX);
    let (wanted, wanted_queue) = mpsc::channel(WANTED_MAX);
    let (executed, executed_height) = watch::channel(stores.chain.head().height.get());
    let (cache, waiters) = (Arc::new(BatchCache::default()), Arc::new(Waiters::default()));
    let open: OpenBlocks = Arc::default();
    let arriving = Arc::new(InFlight::default());

    let outstanding: Arc<AuthorQuota> = Arc::default();
    let (epochs, members) = (stores.epochs, stores.members);
    let view = StateAndWork {
        store: stores.chain.clone(),
        executed: executed_height.clone(),
        cache: cache.clone(),
        board: board.clone(),
        own: config.institution,
        members: members.clone(),
        node_keys: identity.node_keys.clone(),
        outstanding: outstanding.clone(),
        epochs: epochs.clone(),
    };
    let (submitter, waiting) = pipeline::submit(chain, view);
    let (forwarding, offers) = config.is_replica().then(Forwarding::new).unzip();
    let submitter = match forwarding {
        Some(forwarding) => submitter.forwarding_to(forwarding),
        None => submitter,
    };
    if stores.has_crashed {
        submitter.expect_lost_blocks();
    }
    if let Err(error) = submitter.references().reload(&stores.chain, &stores.batches) {
        tracing::warn!("the references of recent transactions could not be read: {error}");
    }
    let snapshots = Arc::new(Snapshots::open(&config.data, Duration::from_secs(config.snapshot_every), &stores.chain));
    let shared = Arc::new(NodeContext {
        institution: config.institution,
        chain,
        genesis: identity.genesis,
        genesis_file: Arc::new(open_genesis(config)?),
        epochs: epochs.clone(),
        members: members.clone(),
        protocol: config.protocol,
        ready: config.ready,
        data: config.data.clone(),
        vote_key: stores.journal.as_ref().map(|(journal, _)| journal.vote_key().public()),
        known: Arc::default(),
        store: stores.chain.clone(),
        snapshots: snapshots.clone(),
        batches: stores.batches.clone(),
        arriving: arriving.clone(),
        network: network.clone(),
        submitter: submitter.clone(),
        waiters: waiters.clone(),
        reservations: Arc::new(ExpiryIndex::within(config.state_cache)),
        outstanding: outstanding.clone(),
        board: board.clone(),
        executed: executed_height,
        stopping: stopping.clone(),
    });
    let (alarm, alarmed) = Alarm::new(stopper.clone());
    alarm.look_back(&shared.store)?;
    tokio::spawn(divergence::report(shared.clone(), stopper.clone(), alarmed));
    let (voter, journal, recovered) = read_promises(&shared, stores.journal, stores.recoveries.signs_from())?;
    if let Some(vote_key) = voter.vote_key() {
        tokio::spawn(duties::run(shared.clone(), vote_key.clone(), stores.next_key.clone()));
    }
    let wiring = Wiring {
        next_key: stores.next_key,
        executor: blocks,
        fetcher: wanted.clone(),
        open: Arc::clone(&open),
        stopper: stopper.clone(),
        alarm,
    };
    let (host, first) = Host::start(&shared, wiring, (voter, journal), recovered);
    let overdue = shared.reservations.clone();
    tokio::spawn(expiry::refill(shared.clone()));
    tokio::spawn(expiry::update_entry_indexes(shared.clone()));
    if !config.is_replica() {
        tokio::spawn(expiry::run(shared.clone(), overdue.clone(), identity.node_key));
    }
    let sealer = Sealer {
        chain,
        epochs: epochs.clone(),
        author: config.institution,
        members: members.clone(),
        node_keys: identity.node_keys,
        keep: keep.clone(),
        pending: submitter.pending(),
        board: board.clone(),
    };
    let keeper = BatchWriter {
        store: stores.batches.clone(),
        arriving,
        cache: cache.clone(),
        outstanding: outstanding.clone(),
        references: submitter.references(),
        agreement: events.clone(),
        network: network.clone(),
        runtime: tokio::runtime::Handle::current(),
        board: board.clone(),
    };
    let executor = Executor {
        store: stores.chain,
        epochs,
        members,
        snapshots,
        overdue,
        ahead: Speculation::default(),
        recoveries: stores.recoveries.clone(),
        turns: None,
        batches: stores.batches,
        cache,
        outstanding,
        agreement: events.clone(),
        fetcher: wanted.clone(),
        waiters,
        pending: submitter.pending(),
        executed,
        board,
        stopping,
    };
    let fetcher = Fetcher::new(shared.clone(), keep.clone(), events.clone(), stores.recoveries);

    if !config.is_replica() {
        pipeline::seal(sealer, waiting, stopper);
        tokio::spawn(rebatching::run(shared.clone(), stopper.clone()));
    }
    pipeline::gossip(shared.clone(), incoming.batches, keep, stopper);
    let mut threads = vec![backfill::start(shared.clone(), config, identity.terms.clone(), stopper).map_err(said)?];
    threads.push(backfill::recent::start(shared.clone(), config, identity.terms.clone(), stopper).map_err(said)?);
    let steps = BlockingSteps {
        shared: shared.clone(),
        keep: (keeper, keep_queue),
        listen: (incoming.messages, wanted),
        agree: (host, first, event_queue),
        execute: (executor, block_queue),
    };
    match VirtualHost::current() {
        None => threads.extend(steps.on_threads(stopper).map_err(said)?),
        Some(machine) => stopper.task("steps", steps.in_turn(machine, stopper.clone())),
    }
    if config.is_replica() {
        threads.push(backfill::certificates::start(shared.clone(), stopper).map_err(said)?);
    }
    pipeline::greet(incoming.changes, events.clone(), stopper);
    replica::start(&shared, config, (fetcher.clone(), open.clone()), offers, stopper);
    pipeline::fetch(fetcher, wanted_queue, stopper);
    pipeline::serve(shared.clone(), open, incoming.requests, stopper);
    tokio::spawn(watch_network(shared.clone(), stopper.clone()));
    tokio::spawn(tell_status(shared.clone()));
    health::start(shared.clone(), stopper);
    tokio::spawn(protocol::watch(shared.clone()));
    shared.board.post_journal_directory(config.journal_directory());
    tokio::spawn(disk_monitor::watch(shared.clone(), config.journal_directory(), stopper.clone()));
    tokio::spawn(batch_gc::remove(shared.clone(), stopper.clone()));
    tokio::spawn(backup::watch(shared.clone()));
    pruning::warning(config, &identity.terms.parameters).inspect(|warning| tracing::warn!("{warning}"));
    tokio::spawn(pruning::prune(shared.clone(), stopper.clone(), config.keep));
    tokio::spawn(resync::watch(shared.clone(), stopper.clone(), config.clone(), identity.terms));
    Ok(Running { shared, events, threads })
}

/// Shuts the node down if the network's task ends before it is told to. Otherwise the node would run on, cut off for good.
async fn watch_network(shared: Arc<NodeContext>, stopper: Supervisor) {
    let (network, stopping) = (shared.network.clone(), shared.stopping.clone());
    drop(shared);
    network.ended().await;
    if !*stopping.borrow() {
        stopper.fail("internal error: the network task ended; restart the node and report this bug");
    }
}

async fn tell_status(shared: Arc<NodeContext>) {
    let mut tick = tokio::time::interval(STATUS_EVERY);
    let mut stopping = shared.stopping.clone();
    loop {
        tokio::select! {
            _ = tick.tick() => {}
            _ = stopping.changed() => return,
        }
        let Some(report) = shared.board.agreement() else { continue };
        let status =
            NodeStatus { epoch: report.epoch, view: report.view, height: report.final_height, clock: clock::now() };
        shared.network.send_all(&Message::Status(status));
    }
}

impl Running {
    /// Ends agreement first, so that nothing more is promised, then the network, then execution; closes the stores.
    pub(super) async fn end(self, network: &NetworkHandle) -> Result<(), RunError> {
        let Self { shared, events, threads } = self;
        let (store, batches, snapshots) = (shared.store.clone(), shared.batches.clone(), shared.snapshots.clone());
        drop(shared);
        // The queue closes when consensus has flushed its journal and ended.
        let agreement_ended = async {
            while !matches!(events.try_send(Event::Stop), Err(TrySendError::Disconnected(_))) {
                tokio::time::sleep(END_POLL).await;
            }
        };
        let deadline = tokio::time::Instant::now() + END_PATIENCE;
        let _ = tokio::time::timeout_at(deadline, agreement_ended).await;
        network.shutdown().await;
        let ended = async move {
            // Polled, because a blocking join would stop virtual time, for which a thread may be waiting.
            while !threads.iter().all(std::thread::JoinHandle::is_finished) {
                tokio::time::sleep(END_POLL).await;
            }
            host::blocking(move || snapshots.end()).await
        };
        if tokio::time::timeout_at(deadline, ended).await.is_err() {
            tracing::warn!(
                "a thread did not stop in time; shutting down without it, which loses no signed votes or finalized \
                 blocks"
            );
        }
        // So that the next start finds no logs to read.
        store.close().and_then(|()| batches.close()).map_err(said)
    }
}

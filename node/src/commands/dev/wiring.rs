//! Opens the stores of a test network, connects the mempool, the executor and the API, and closes them in order.

use super::blocks::BlockMaker;
use super::control::Driver;
use super::directory::{Directory, at};
use super::genesis::{HOST, describe, parse};
use crate::pipeline;
use crate::steps::consensus::{EVENTS_MAX, Event};
use crate::steps::execute::{Executor, ForChain, Speculation};
use std::fs::File;
use std::io::Write;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use syndic_api::dev::{Command, Sockets};
use syndic_api_schema::test_network::start_line;
use syndic_consensus::election::genesis_terms;
use syndic_consensus::leader_schedule::LeaderSchedule;
use syndic_network::{Network, NetworkConfig, NetworkHandle};
use syndic_node_core::chain::disaster_recovery::Recoveries;
use syndic_node_core::chain::epochs::{self, Epochs};
use syndic_node_core::chain::expiry_index::ExpiryIndex;
use syndic_node_core::chain::members::Members;
use syndic_node_core::chain::snapshots::Snapshots;
use syndic_node_core::config::ReadyBounds;
use syndic_node_core::context::{NodeContext, protocol};
use syndic_node_core::keys::node_key::NodeKeys;
use syndic_node_core::mempool::batch_cache::BatchCache;
use syndic_node_core::mempool::submit::StateAndWork;
use syndic_node_core::process::clock;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_node_core::process::status::StatusBoard;
use syndic_node_core::process::supervisor::Supervisor;
use syndic_storage::{BatchStore, ChainStore};
use syndic_types::codec::List;
use syndic_types::genesis::{Genesis, PROTOCOL_NEWEST};
use syndic_types::signature::SecretKey;
use syndic_types::validator_set::ValidatorSet;
use tokio::runtime::Handle;
use tokio::sync::{mpsc, oneshot, watch};

/// The capacity of the queue of commands. Further requests wait.
const COMMANDS_MAX: usize = 64;

/// Runs the network until `stopping` turns true.
pub(super) async fn run(
    directory: &Directory,
    genesis: Genesis,
    sockets: Sockets,
    board: Arc<StatusBoard>,
    stopper: &Supervisor,
    stopping: watch::Receiver<bool>,
) -> Result<(), RunError> {
    let addresses = sockets.addresses().map_err(said)?;
    let description = describe(directory, &genesis, addresses)?;
    let node_key = directory.keys().read(&format!("{HOST}.node"))?;
    // The API reads its peers from the network, which here has no listener and no peer.
    let config = NetworkConfig::new(node_key.clone(), genesis.chain(), Vec::new(), Vec::new());
    let (network, _events) = Network::start(config).await.map_err(said)?;
    board.simulate_validators();
    let (maker, executor, block_queue) = assemble(directory, genesis, node_key, network.clone(), board, stopping)?;
    let shared = maker.shared.clone();
    tokio::spawn(crate::tasks::expiry::update_entry_indexes(shared.clone()));
    tokio::spawn(crate::tasks::pruning::prune(shared.clone(), stopper.clone(), 0));
    // Block times never go back, so a chain whose clock was advanced stays ahead.
    clock::advance(shared.store.head().timestamp.since(clock::now()));

    let (commands, queue) = mpsc::channel(COMMANDS_MAX);
    let driver = Driver { maker, commands: queue, keys: directory.keys(), runtime: Handle::current(), is_paused: true };
    let stopping = shared.stopping.clone();
    let drive = move |stopper: &Supervisor| {
        if let Err(error) = driver.run()
            && !*stopping.borrow()
        {
            stopper.fail(error);
        }
    };
    let threads = [pipeline::execute(executor, block_queue, stopper), stopper.thread("blocks", drive)];

    let serve = async {
        if let Some(error) = threads.iter().find_map(|thread| thread.as_ref().err()) {
            return Err(said(error));
        }
        // The first block gives proofs an attested state.
        let (reply, begun) = oneshot::channel();
        if commands.send(Command::Resume(reply)).await.is_err() || begun.await.is_err() {
            return Ok(());
        }
        announce(directory, &description.to_string())?;
        // Standard output is for programs, and standard error may be closed.
        let _ = writeln!(std::io::stderr(), "{}", start_line(&format!("http://{}", addresses.0)));
        let served = sockets.serve(shared.clone(), description, commands).await;
        served.map_err(|error| said(format!("the API server stopped: {error}")))
    };
    let served = serve.await;

    stopper.stop();
    let join = move || threads.into_iter().flatten().for_each(|thread| drop(thread.join()));
    tokio::task::spawn_blocking(join).await.map_err(said)?;
    network.shutdown().await;
    shared.snapshots.end();
    served.and(shared.store.close().and_then(|()| shared.batches.close()).map_err(said))
}

/// Prints the ready line. The sockets are bound already, so a connection made right after it succeeds.
fn announce(directory: &Directory, line: &str) -> Result<(), RunError> {
    let path = directory.path.join("network.json");
    std::fs::write(&path, format!("{line}\n")).map_err(at(&path))?;
    writeln!(std::io::stdout(), "{line}").map_err(|error| said(format!("cannot write to standard output: {error}")))
}

fn assemble(
    directory: &Directory,
    genesis: Genesis,
    node_key: SecretKey,
    network: NetworkHandle,
    board: Arc<StatusBoard>,
    stopping: watch::Receiver<bool>,
) -> Result<(BlockMaker, Executor, std::sync::mpsc::Receiver<ForChain>), RunError> {
    let (chain, data, genesis_file) = (genesis.chain(), directory.path.join("data"), directory.genesis_file());
    let store = Arc::new(ChainStore::open(&data, &genesis)?.0);
    let batches = Arc::new(BatchStore::open(&data, chain)?);
    let epoch = epochs::resume(&store, &genesis_terms(&genesis).map_err(said)?)?;
    protocol::check(&epoch.terms, PROTOCOL_NEWEST).map_err(said)?;
    let (vote_keys, schedule) = (vote_keys(directory, &epoch.set)?, LeaderSchedule::new(&epoch.set));
    if let Some(attested) = store.newest_attested()? {
        board.attested.store(attested.attestation.height.get(), Ordering::Release);
    }
    let (executed, executed_height) = watch::channel(store.head().height.get());
    let view = StateAndWork {
        store: store.clone(),
        executed: executed_height,
        cache: Arc::default(),
        board: board.clone(),
        own: parse(HOST)?,
        members: Arc::new(Members::read(&store)?),
        node_keys: Arc::new(NodeKeys::new(directory.keys().path(&format!("{HOST}.node")), node_key.clone())),
        outstanding: Arc::default(),
        epochs: Arc::new(Epochs::new(epoch)),
    };
    let (submitter, waiting) = pipeline::submit(chain, view.clone());
    submitter.references().reload(&store, &batches).map_err(said)?;
    let shared = Arc::new(NodeContext {
        institution: view.own,
        chain,
        genesis: Genesis { accounts: List::new(), ..genesis },
        genesis_file: Arc::new(File::open(&genesis_file).map_err(at(&genesis_file))?),
        epochs: view.epochs,
        members: view.members,
        vote_key: vote_keys.first().map(SecretKey::public),
        protocol: PROTOCOL_NEWEST,
        ready: ReadyBounds { behind: 20, late: 5 },
        snapshots: Arc::new(Snapshots::open(&data, Duration::ZERO, &store)),
        reservations: Arc::new(ExpiryIndex::read(&store)?),
        data,
        store,
        batches,
        arriving: Arc::default(),
        known: Arc::default(),
        network,
        submitter,
        waiters: Arc::default(),
        outstanding: view.outstanding,
        board,
        executed: view.executed,
        stopping,
    });
    let (agreement, results) = std::sync::mpsc::sync_channel(EVENTS_MAX);
    let (blocks, block_queue) = std::sync::mpsc::channel();
    let executor = executor(&shared, view.cache, agreement, executed)?;
    let maker = BlockMaker { shared, waiting, executor: blocks, results, node_key, vote_keys, schedule };
    Ok((maker, executor, block_queue))
}

fn executor(
    shared: &NodeContext,
    cache: Arc<BatchCache>,
    agreement: std::sync::mpsc::SyncSender<Event>,
    executed: watch::Sender<u64>,
) -> Result<Executor, RunError> {
    Ok(Executor {
        store: shared.store.clone(),
        epochs: shared.epochs.clone(),
        members: shared.members.clone(),
        snapshots: shared.snapshots.clone(),
        overdue: shared.reservations.clone(),
        recoveries: Recoveries::read(&shared.data, shared.chain).map_err(said)?,
        turns: None,
        batches: shared.batches.clone(),
        cache,
        outstanding: shared.outstanding.clone(),
        agreement,
        // Every batch is stored before its block is made, so nothing is fetched.
        fetcher: mpsc::channel(1).0,
        waiters: shared.waiters.clone(),
        pending: shared.submitter.pending(),
        ahead: Speculation::default(),
        executed,
        board: shared.board.clone(),
        stopping: shared.stopping.clone(),
    })
}

fn vote_keys(directory: &Directory, set: &ValidatorSet) -> Result<Vec<SecretKey>, RunError> {
    let (keys, mut found) = (directory.keys(), Vec::new());
    for validator in set.validators() {
        let name = format!("{}.vote", validator.institution);
        let key = keys.read(&name)?;
        if key.public() != validator.vote_key {
            let path = keys.path(&name);
            return Err(said(format!(
                "{}: this is not the key in the genesis; start a new network with another --dir",
                path.display()
            )));
        }
        found.push(key);
    }
    Ok(found)
}

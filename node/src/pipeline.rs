//! A transaction's path through a node: one function starts each step, in the order of the path. Steps do not call each
//! other; each sends its output to the next step's queue.
//!
//! ```text
//! bytes -submit-> waiting -seal-> batch -keep-> held -agree-> final block -execute-> stored, told
//!                                   ^ gossip (batches of others)       listen, greet, fetch, serve: from and to peers
//! ```
//!
//! The `Supervisor` runs the steps, and shuts the node down if one panics.

use crate::steps::consensus::{Event, Host};
use crate::steps::execute::{Executor, ForChain};
use crate::steps::fetch::{Fetcher, Wanted};
use crate::steps::inbound;
use crate::steps::persist::{BatchWriter, Keep};
use crate::steps::resend;
use crate::steps::seal::Sealer;
use crate::steps::serve::{self, OpenBlocks};
use std::sync::Arc;
use std::sync::mpsc::{Receiver, SyncSender};
use std::thread::JoinHandle;
use syndic_consensus::agreement::Output;
use syndic_network::{InboundBatch, InboundMessage, InboundRequest, PeerChange};
use syndic_node_core::context::NodeContext;
use syndic_node_core::mempool::submit::{StateAndWork, Submitter, Waiting};
use syndic_node_core::process::supervisor::Supervisor;
use syndic_types::genesis::ChainId;
use tokio::sync::mpsc;

/// Submit: clients' transactions are verified in bulk, dry-run and queued in the mempool.
pub fn submit(chain: ChainId, view: StateAndWork) -> (Submitter, mpsc::Receiver<Waiting>) {
    Submitter::new(chain, view)
}

/// Seal: queued transactions are collected into a batch, which this node signs.
pub fn seal(sealer: Sealer, waiting: mpsc::Receiver<Waiting>, stopper: &Supervisor) {
    let own = stopper.clone();
    stopper.task("seal", async move {
        if let Err(error) = sealer.run(waiting).await {
            own.fail(error);
        }
    });
}

/// Gossip: peers' batches are verified in bulk and passed to the `BatchWriter`.
pub fn gossip(
    shared: Arc<NodeContext>,
    batches: mpsc::Receiver<InboundBatch>,
    keep: mpsc::Sender<Keep>,
    stopper: &Supervisor,
) {
    stopper.task("gossip", inbound::batches(shared, batches, keep));
}

/// Keep: this node's batches are gossiped, all batches are made durable, and consensus is told that they are available.
pub fn keep(
    keeper: BatchWriter,
    batches: mpsc::Receiver<Keep>,
    stopper: &Supervisor,
) -> std::io::Result<JoinHandle<()>> {
    stopper.thread("keep", move |stopper| {
        if let Err(error) = keeper.run(batches) {
            stopper.meet(&error);
        }
    })
}

/// Listen: peers' consensus messages are verified and passed to the consensus thread.
pub fn listen(
    shared: Arc<NodeContext>,
    messages: mpsc::Receiver<InboundMessage>,
    agreement: SyncSender<Event>,
    fetcher: mpsc::Sender<Wanted>,
    stopper: &Supervisor,
) -> std::io::Result<JoinHandle<()>> {
    stopper.thread("listen", move |_| inbound::messages(&shared, messages, &agreement, &fetcher))
}

/// Greet: when a peer connects, consensus resends the messages that the peer may have missed.
pub fn greet(changes: mpsc::Receiver<PeerChange>, agreement: SyncSender<Event>, stopper: &Supervisor) {
    stopper.task("greet", resend::peers(changes, agreement));
}

/// Agree: the `Simplex` core orders batches into blocks. The messages that it signs are written to the vote journal
/// before they are sent, and finalized blocks go to the executor.
pub fn agree(
    host: Host,
    first: Vec<Output>,
    events: Receiver<Event>,
    stopper: &Supervisor,
) -> std::io::Result<JoinHandle<()>> {
    stopper.thread("agree", move |_| host.run(first, &events))
}

/// Execute: each finalized block is executed and stored atomically with its effects, and waiting clients are woken.
pub fn execute(
    executor: Executor,
    blocks: Receiver<ForChain>,
    stopper: &Supervisor,
) -> std::io::Result<JoinHandle<()>> {
    stopper.thread("execute", move |stopper| executor.run(&blocks).unwrap_or_else(|error| error.report(stopper)))
}

/// Fetch: batches and blocks that gossip and the consensus streams did not deliver are requested from peers.
pub fn fetch(fetcher: Fetcher, wanted: mpsc::Receiver<Wanted>, stopper: &Supervisor) {
    stopper.task("fetch", fetcher.run(wanted));
}

/// Serve: peers' requests for blocks, batches, snapshots and proofs are answered.
pub fn serve(
    shared: Arc<NodeContext>,
    open: OpenBlocks,
    requests: mpsc::Receiver<InboundRequest>,
    stopper: &Supervisor,
) {
    stopper.task("serve", serve::requests(shared, open, requests));
}

//! The way of a transaction through a node, one function a step, in the order of the way. A later step never calls
//! an earlier one: what it makes goes into the next one's queue.
//!
//! ```text
//! bytes -submit-> waiting -seal-> batch -keep-> held -agree-> final block -execute-> stored, told
//!                                   ^ gossip (batches of others)       listen, greet, fetch, serve: from and to peers
//! ```
//!
//! The stopper runs them: a step that panics ends the node.

use crate::steps::consensus::{Event, Host};
use crate::steps::execute::{ExecuteError, Executor, ForChain};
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

/// Submit: bytes of clients are decoded, verified in bulk, dry-run and queued.
pub fn submit(chain: ChainId, view: StateAndWork) -> (Submitter, mpsc::Receiver<Waiting>) {
    Submitter::new(chain, view)
}

/// Seal: what waits becomes a batch of this node's.
pub fn seal(sealer: Sealer, waiting: mpsc::Receiver<Waiting>, stopper: &Supervisor) {
    let own = stopper.clone();
    stopper.task("seal", async move {
        if let Err(error) = sealer.run(waiting).await {
            own.fail(error);
        }
    });
}

/// Gossip: batches of others are verified in bulk and go to the keeper.
pub fn gossip(
    shared: Arc<NodeContext>,
    batches: mpsc::Receiver<InboundBatch>,
    keep: mpsc::Sender<Keep>,
    stopper: &Supervisor,
) {
    stopper.task("gossip", inbound::batches(shared, batches, keep));
}

/// Keep: own batches are gossiped, all become durable, and the agreement learns that they are held.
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

/// Listen: what validators say is verified and goes to the agreement.
pub fn listen(
    shared: Arc<NodeContext>,
    messages: mpsc::Receiver<InboundMessage>,
    agreement: SyncSender<Event>,
    fetcher: mpsc::Sender<Wanted>,
    stopper: &Supervisor,
) -> std::io::Result<JoinHandle<()>> {
    stopper.thread("listen", move |_| inbound::messages(&shared, messages, &agreement, &fetcher))
}

/// Greet: a peer that connects is told again what it has missed of the agreement.
pub fn greet(changes: mpsc::Receiver<PeerChange>, agreement: SyncSender<Event>, stopper: &Supervisor) {
    stopper.task("greet", resend::peers(changes, agreement));
}

/// Agree: the core orders batches; its promises are journaled before they leave, and final blocks go on.
pub fn agree(
    host: Host,
    first: Vec<Output>,
    events: Receiver<Event>,
    stopper: &Supervisor,
) -> std::io::Result<JoinHandle<()>> {
    stopper.thread("agree", move |_| host.run(first, &events))
}

/// Execute: final blocks change the state, are stored with all their effects at once, and are told about.
pub fn execute(
    executor: Executor,
    blocks: Receiver<ForChain>,
    stopper: &Supervisor,
) -> std::io::Result<JoinHandle<()>> {
    stopper.thread("execute", move |stopper| match executor.run(&blocks) {
        Ok(()) => {}
        Err(ExecuteError::Storage(error)) => stopper.meet(&error),
        Err(error @ (ExecuteError::Unreadable { .. } | ExecuteError::Recovery(_) | ExecuteError::RuleFailed(_))) => {
            stopper.fail(error);
        }
    })
}

/// Fetch: what gossip and streams did not bring is asked for.
pub fn fetch(fetcher: Fetcher, wanted: mpsc::Receiver<Wanted>, stopper: &Supervisor) {
    stopper.task("fetch", fetcher.run(wanted));
}

/// Serve: peers that lack something get it.
pub fn serve(
    shared: Arc<NodeContext>,
    open: OpenBlocks,
    requests: mpsc::Receiver<InboundRequest>,
    stopper: &Supervisor,
) {
    stopper.task("serve", serve::requests(shared, open, requests));
}

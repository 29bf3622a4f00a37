//! Replication: a replica follows its upstream nodes and forwards transactions to them, and any node can be an upstream.

mod follow;
mod forward;
mod links;
mod serve;
pub(crate) mod wire;

use crate::steps::fetch::Fetcher;
use crate::steps::serve::{OpenBlocks, requests};
use links::Links;
use std::sync::Arc;
use syndic_network::NetworkHandle;
use syndic_node_core::config::Config;
use syndic_node_core::context::NodeContext;
use syndic_node_core::mempool::forwarding::Offer;
use syndic_node_core::process::supervisor::Supervisor;
use tokio::sync::mpsc;

/// Starts to serve this node's replicas and, given the queue of a replica's mempool, to follow and forward.
pub(crate) fn start(
    shared: &Arc<NodeContext>,
    config: &Config,
    (fetcher, open): (Fetcher, OpenBlocks),
    offers: Option<mpsc::Receiver<Offer>>,
    stopper: &Supervisor,
) {
    shared.network.set_upstreams(config.upstreams());
    shared.network.set_replicas(config.replicas());
    let links = Arc::new(Links::new(shared.clone()));
    links.post();
    if let Some((offers, forwarding)) = offers.zip(shared.submitter.forwarding()) {
        stopper.task("follow", until_stopped(shared, follow::run(links.clone(), fetcher)));
        stopper.task("forward", until_stopped(shared, forward::run(links.clone(), forwarding.clone(), offers)));
    }
    let serving = async move {
        let calls = links.shared.network.serve_replicas().await;
        tokio::join!(
            links.keep_posting(),
            serve::polls(&links, calls.follow),
            serve::transactions(&links.shared, calls.forward),
            requests(links.shared.clone(), open, calls.requests),
        );
    };
    stopper.task("serve replicas", until_stopped(shared, serving));
}

/// Applies reloaded settings. Only a restart makes a node a replica, or a replica another kind of node.
pub(crate) fn reload(network: &NetworkHandle, config: &Config) {
    network.set_replicas(config.replicas());
    if network.is_replica() == config.is_replica() {
        network.set_upstreams(config.upstreams());
    }
}

fn until_stopped<F: Future<Output = ()> + Send>(
    shared: &NodeContext,
    task: F,
) -> impl Future<Output = ()> + Send + use<F> {
    let mut stopping = shared.stopping.clone();
    async move {
        tokio::select! {
            () = task => {}
            _ = stopping.wait_for(|stops| *stops) => {}
        }
    }
}

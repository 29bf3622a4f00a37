//! In-process networks on loopback, and waiting for what must come.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::panic, reason = "a test fails by panicking")]

use std::net::SocketAddr;
use std::time::{Duration, Instant};
use syndic_network::{Network, NetworkConfig, NetworkEvents, NetworkHandle, Peer};
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;
use syndic_types::message::{Message, NodeStatus};
use syndic_types::numbers::{Epoch, Height, Timestamp, View};
use syndic_types::signature::{PublicKey, SecretKey};

/// Nothing here takes nearly this long; more means that it does not come.
pub(crate) const SOON: Duration = Duration::from_secs(20);

pub(crate) struct Node {
    pub(crate) identity: SecretKey,
    pub(crate) handle: NetworkHandle,
    pub(crate) events: NetworkEvents,
}

pub(crate) fn chain(mark: u8) -> ChainId {
    ChainId(Digest::from_bytes([mark; 32]))
}

pub(crate) fn secret(mark: u8) -> SecretKey {
    SecretKey::from_seed(&[mark; 32])
}

pub(crate) fn loopback(port: u16) -> SocketAddr {
    SocketAddr::from(([127, 0, 0, 1], port))
}

impl Node {
    pub(crate) async fn start(mark: u8, chain: ChainId, port: u16, peers: Vec<Peer>) -> Self {
        Self::start_with(NetworkConfig::new(secret(mark), chain, vec![loopback(port)], peers)).await
    }

    pub(crate) async fn start_with(config: NetworkConfig) -> Self {
        let identity = config.identity.clone();
        let (handle, events) = Network::start(config).await.unwrap();
        Self { identity, handle, events }
    }

    pub(crate) fn key(&self) -> PublicKey {
        self.identity.public()
    }

    pub(crate) fn address(&self) -> SocketAddr {
        self.handle.listening()[0]
    }

    pub(crate) fn as_peer(&self) -> Peer {
        Peer { key: self.key(), name: format!("node {}", self.key()), addresses: vec![self.address().to_string()] }
    }

    pub(crate) fn connected(&self) -> usize {
        self.handle.peers().iter().filter(|peer| peer.connected).count()
    }

    pub(crate) fn is_connected_to(&self, key: PublicKey) -> bool {
        self.handle.peers().iter().any(|peer| peer.key == key && peer.connected)
    }
}

/// Nodes that know each other and start to connect at the same time.
pub(crate) async fn nodes(count: u8) -> Vec<Node> {
    let mut nodes = Vec::new();
    for mark in 1..=count {
        nodes.push(Node::start(mark, chain(1), 0, Vec::new()).await);
    }
    introduce(&nodes).await;
    nodes
}

pub(crate) async fn introduce(nodes: &[Node]) {
    let peers: Vec<Peer> = nodes.iter().map(Node::as_peer).collect();
    futures::future::join_all(nodes.iter().map(|node| node.handle.set_allowed(peers.clone()))).await;
}

/// Nodes in a full mesh.
pub(crate) async fn connected_nodes(count: u8) -> Vec<Node> {
    let nodes = nodes(count).await;
    full_mesh(&nodes, SOON).await;
    nodes
}

pub(crate) async fn full_mesh(nodes: &[Node], limit: Duration) {
    until("all are connected", limit, || nodes.iter().all(|node| node.connected() == nodes.len() - 1)).await;
}

/// Waits for a condition, and fails with its name after the limit.
pub(crate) async fn until(what: &str, limit: Duration, mut holds: impl FnMut() -> bool) {
    let deadline = Instant::now() + limit;
    while !holds() {
        assert!(Instant::now() < deadline, "not within {limit:?}: {what}");
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
}

/// What comes within [`SOON`].
pub(crate) async fn soon<T>(what: &str, coming: impl Future<Output = Option<T>>) -> T {
    tokio::time::timeout(SOON, coming).await.unwrap_or_else(|_| panic!("did not come: {what}")).unwrap()
}

/// A batch published as soon as somebody takes it.
pub(crate) async fn publish(node: &Node, bytes: Vec<u8>) {
    let deadline = Instant::now() + SOON;
    while node.handle.publish_batch(bytes.clone()).await.is_err() {
        assert!(Instant::now() < deadline, "nobody takes the batch");
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
}

pub(crate) fn status(view: u64) -> Message {
    let (epoch, view, height, clock) = (Epoch::ZERO, View::new(view), Height::ZERO, Timestamp::new(0));
    Message::Status(NodeStatus { epoch, view, height, clock })
}

pub(crate) fn view_of(message: &Message) -> u64 {
    match message {
        Message::Status(status) => status.view.get(),
        other => panic!("{other:?}"),
    }
}

//! The handle's methods for replicas and their upstream nodes. Internal to Syndic's crates.

use super::{Command, InboundRequest, NetworkHandle};
use crate::bounds::{CALLS_PER_REPLICA_MAX, REPLICAS_MAX, REQUESTS_QUEUED_MAX};
use crate::config::Peer;
use crate::error::RequestError;
use crate::peers::PeerState;
use crate::replication::{CallToken, InboundCall, Service};
use crate::violation::Violation;
use syndic_types::signature::PublicKey;
use tokio::sync::{mpsc, oneshot};

/// What replicas send, in queues that no member's request shares. While one is full, further requests are refused.
#[derive(Debug)]
#[non_exhaustive]
pub struct ReplicaEvents {
    /// Calls of [`Service::Follow`].
    pub follow: mpsc::Receiver<InboundCall>,
    /// Calls of [`Service::Forward`].
    pub forward: mpsc::Receiver<InboundCall>,
    /// Requests of the sync protocol.
    pub requests: mpsc::Receiver<InboundRequest>,
}

/// The sending ends of [`ReplicaEvents`].
#[derive(Debug, Clone)]
pub(crate) struct ReplicaQueues {
    pub(crate) follow: mpsc::Sender<InboundCall>,
    pub(crate) forward: mpsc::Sender<InboundCall>,
    pub(crate) requests: mpsc::Sender<InboundRequest>,
}

#[doc(hidden)]
impl NetworkHandle {
    /// Replaces the nodes that this replica follows. They appear in [`Self::peers`] and answer [`Self::request`].
    pub fn set_upstreams(&self, upstreams: Vec<Peer>) {
        self.roster.send_modify(|roster| roster.upstreams = upstreams);
    }

    /// The nodes that this replica follows, in the order in which they were given.
    pub fn upstreams(&self) -> Vec<Peer> {
        self.roster.borrow().upstreams.clone()
    }

    /// Whether this node has upstream nodes.
    pub fn is_replica(&self) -> bool {
        !self.roster.borrow().upstreams.is_empty()
    }

    /// Replaces the keys of the replicas that may follow this node. A removed replica is disconnected at once.
    pub fn set_replicas(&self, replicas: Vec<PublicKey>) {
        self.roster.send_modify(|roster| roster.replicas = replicas);
    }

    /// The state of each listed replica.
    pub fn replicas(&self) -> Vec<PeerState> {
        self.link().shared.replicas.all().iter().map(|record| record.state()).collect()
    }

    /// Starts to take replicas' requests, which are refused until then. The queues end with the network.
    pub async fn serve_replicas(&self) -> ReplicaEvents {
        let (follow, follow_in) = mpsc::channel(REPLICAS_MAX * CALLS_PER_REPLICA_MAX);
        let (forward, forward_in) = mpsc::channel(REPLICAS_MAX * CALLS_PER_REPLICA_MAX);
        let (requests, requests_in) = mpsc::channel(REQUESTS_QUEUED_MAX);
        let _ = self.link().commands.send(Command::ServeReplicas(ReplicaQueues { follow, forward, requests })).await;
        ReplicaEvents { follow: follow_in, forward: forward_in, requests: requests_in }
    }

    /// Calls an upstream node. Neither the request nor the reply may be empty.
    ///
    /// # Errors
    /// No reply came. The upstream may have acted on the request all the same.
    pub async fn call(&self, to: &PublicKey, service: Service, bytes: Vec<u8>) -> Result<Vec<u8>, RequestError> {
        let (link, (done, reply)) = (self.link(), oneshot::channel());
        link.commands.send(Command::Call { to: *to, service, bytes, done }).await.map_err(|_| RequestError::Stopped)?;
        reply.await.unwrap_or(Err(RequestError::Stopped))
    }

    /// Replies to a call. If the network does not take the reply, the replica sees a refusal.
    pub fn reply(&self, token: CallToken, bytes: Vec<u8>) {
        let _ = self.link().commands.try_send(Command::Reply { token, bytes });
    }

    /// Reports that a call or a reply does not decode. Its sender is disconnected and banned for a while.
    pub fn report_undecodable(&self, by: &PublicKey) {
        let (link, violation) = (self.link(), Violation::Undecodable);
        if link.commands.try_send(Command::Violation { by: *by, violation }).is_err() {
            link.shared.counters.verdicts_lost.add(1);
        }
    }
}

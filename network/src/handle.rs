//! What the node holds of the network: a handle to send with, and the queues of what came in.

mod notes;
pub(crate) mod replicas;

use crate::bounds::COMMANDS_QUEUED_MAX;
use crate::config::{NetworkConfig, Peer};
use crate::error::{PublishError, RequestError, RespondError};
use crate::outbox::Frame;
use crate::peers::{PeerState, PeerTable, Tally};
use crate::quota::Charge;
use crate::replication::{CallToken, Reply, Role, Roster, Service};
use crate::sync::ReplyTo;
use crate::violation::Violation;
use libp2p::PeerId;
use libp2p::gossipsub::MessageId;
use replicas::ReplicaQueues;
use std::future::Future;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, PoisonError, RwLock};
use std::time::Duration;
use syndic_types::batch::BATCH_BYTES_MAX;
use syndic_types::codec;
use syndic_types::message::{ANSWER_BYTES_MAX, Message, Request, Response};
use syndic_types::signature::PublicKey;
use tokio::sync::{OwnedSemaphorePermit, mpsc, oneshot, watch};

/// What the node orders.
#[derive(Debug)]
pub(crate) enum Command {
    Publish { bytes: Vec<u8>, done: oneshot::Sender<Result<(), PublishError>> },
    Verdict { token: BatchToken, verdict: Verdict },
    Request { to: PublicKey, request: Request, done: oneshot::Sender<Answer> },
    Respond { token: ResponseToken, bytes: Vec<u8> },
    Violation { by: PublicKey, violation: Violation },
    SetAllowed(Vec<Peer>),
    ServeReplicas(ReplicaQueues),
    Call { to: PublicKey, service: Service, bytes: Vec<u8>, done: oneshot::Sender<Reply> },
    Reply { token: CallToken, bytes: Vec<u8> },
    LendQueues { done: oneshot::Sender<Queues> },
    Shutdown { done: oneshot::Sender<()> },
}

pub(crate) type Answer = Result<Vec<u8>, RequestError>;

/// What comes in leaves through these.
#[derive(Debug, Clone)]
pub(crate) struct Queues {
    pub(crate) messages: mpsc::Sender<InboundMessage>,
    pub(crate) batches: mpsc::Sender<InboundBatch>,
    pub(crate) requests: mpsc::Sender<InboundRequest>,
    pub(crate) changes: mpsc::Sender<PeerChange>,
    /// `None` until the node serves replicas.
    pub(crate) replicas: Option<ReplicaQueues>,
    /// The upstream nodes and replicas, which stay the same when the node changes its key.
    pub(crate) roster: watch::Receiver<Roster>,
    /// The transport of each key of the node; `None` for libp2p.
    pub(crate) transport: Option<Transport>,
}

type Begin = dyn Fn(&NetworkConfig, Queues, Arc<Shared>) -> Link + Send + Sync;

/// Starts the task that owns the connections of one key.
#[derive(Clone)]
pub(crate) struct Transport(pub(crate) Arc<Begin>);

impl std::fmt::Debug for Transport {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str("Transport")
    }
}

/// Answers above this size are decoded off the asynchronous threads.
pub(crate) const DECODE_INLINE_BYTES_MAX: usize = 64 * 1024;

/// An agreement message that a peer sent. It is well formed, and nothing more is known of it.
#[derive(Debug)]
pub struct InboundMessage {
    /// Which peer sent it: the authenticated node key.
    pub from: PublicKey,
    /// What it sent.
    pub message: Message,
}

/// A batch that a peer published or forwarded.
#[derive(Debug)]
pub struct InboundBatch {
    /// To report the verdict with: until then the batch is forwarded to nobody.
    pub token: BatchToken,
    /// Which peer it came from; not necessarily its author.
    pub from: PublicKey,
    /// The encoded batch, not yet looked at; at most `BATCH_BYTES_MAX`.
    pub bytes: Vec<u8>,
}

/// A request of a peer.
#[derive(Debug)]
pub struct InboundRequest {
    /// To answer with. Dropping it tells the asker that there is no answer.
    pub token: ResponseToken,
    /// Who asks.
    pub from: PublicKey,
    /// What is asked.
    pub request: Request,
}

/// A peer came or went. `NetworkHandle::peers` has the whole picture.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PeerChange {
    /// Connected.
    Up(PublicKey),
    /// Disconnected.
    Down(PublicKey),
}

/// What came in, in queues of their own, so that none can delay another.
#[derive(Debug)]
pub struct NetworkEvents {
    /// Agreement messages. While it is full, the streams of the senders wait.
    pub messages: mpsc::Receiver<InboundMessage>,
    /// Batches. While it is full, further ones are dropped and counted.
    pub batches: mpsc::Receiver<InboundBatch>,
    /// Requests. While it is full, further ones get no answer.
    pub requests: mpsc::Receiver<InboundRequest>,
    /// Peers that came and went.
    pub changes: mpsc::Receiver<PeerChange>,
}

/// Stands for a batch whose verdict is open.
#[derive(Debug)]
pub struct BatchToken {
    pub(crate) id: MessageId,
    pub(crate) source: PeerId,
    /// The batch's size.
    pub(crate) bytes: usize,
    /// One of the peer's open verdicts.
    pub(crate) _open: OwnedSemaphorePermit,
}

/// Stands for a request that was not answered yet.
#[derive(Debug)]
pub struct ResponseToken {
    pub(crate) asker: PeerId,
    pub(crate) channel: ReplyTo,
}

/// What the node found of a batch.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    /// Valid: forward it.
    Accept,
    /// Not useful to others and nobody's fault (known, stale, of an epoch not known here, sent to all by its author): do not forward it.
    Ignore,
    /// Invalid by its bytes alone, so no honest peer can have forwarded it: the peer it came from is disconnected.
    Reject,
}

macro_rules! counters {
    ($($(#[doc = $doc:literal])+ $name:ident,)*) => {
        /// Counts since the start, all growing.
        #[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
        #[non_exhaustive]
        pub struct Counters { $($(#[doc = $doc])+ pub $name: u64,)* }

        #[derive(Debug, Default)]
        pub(crate) struct LiveCounters { $(pub(crate) $name: Tally,)* }

        impl LiveCounters {
            pub(crate) fn read(&self) -> Counters {
                Counters { $($name: self.$name.get(),)* }
            }
        }

        impl Counters {
            /// What each counts, in the order of [`Self::each`].
            pub const MEANINGS: &[&str] = &[$(concat!($($doc),+),)*];

            /// Name and value of each, for metrics.
            pub fn each(&self) -> impl Iterator<Item = (&'static str, u64)> + use<> {
                [$((stringify!($name), self.$name),)*].into_iter()
            }
        }
    };
}

counters! {
    /// Connections refused because the key is not on the list.
    refused_unknown,
    /// Connections refused because of an earlier violation.
    refused_banned,
    /// Connections refused because there were too many.
    refused_limit,
    /// Inbound handshakes that failed: another chain, another protocol, or no end in time.
    handshakes_failed,
    /// Dials.
    dials,
    /// Dials that did not lead to a connection.
    dials_failed,
    /// Connections that came up.
    connections,
    /// Connections closed because another one with the same peer is kept.
    connections_surplus,
    /// Violations: frames that do not decode, half frames, rejected batches, forged signatures, floods.
    violations,
    /// Messages, batches, requests and streams dropped because a peer sent more than its quota.
    over_quota,
    /// Agreement messages that came.
    messages_in,
    /// Agreement messages that were queued to a peer.
    messages_out,
    /// Agreement messages that were dropped before they were written.
    messages_dropped,
    /// Batches that came for the first time.
    batches_in,
    /// Batches published.
    batches_out,
    /// Batches that came and were dropped because the node did not take them.
    batches_dropped,
    /// Batches that could not be published.
    publish_failed,
    /// Verdicts that were lost because the network did not take them.
    verdicts_lost,
    /// Requests that came.
    requests_in,
    /// Requests that came and were refused: too many or too much at once, or the node did not take them.
    requests_refused,
    /// Requests sent.
    requests_out,
    /// Requests sent that got no usable answer.
    requests_failed,
    /// Log lines that were left out because their source had too many.
    log_lines_suppressed,
}

/// What handle, swarm and stream tasks share.
#[derive(Debug, Default)]
pub(crate) struct Shared {
    pub(crate) peers: PeerTable,
    pub(crate) replicas: PeerTable,
    /// Those of the node, whichever key it shows.
    pub(crate) counters: Arc<LiveCounters>,
    pub(crate) listening: RwLock<Vec<SocketAddr>>,
    /// What this node publishes of itself; empty for nothing.
    pub(crate) presence: RwLock<Vec<u8>>,
}

impl Shared {
    pub(crate) const fn table_of(&self, role: Role) -> &PeerTable {
        match role {
            Role::Member | Role::Upstream => &self.peers,
            Role::Replica => &self.replicas,
        }
    }
}

/// The way to the network. Cheap to clone; the network runs until [`NetworkHandle::shutdown`] or until the last
/// handle is gone.
#[derive(Debug, Clone)]
pub struct NetworkHandle {
    /// Another one takes its place when the node goes on with another key.
    pub(crate) link: Arc<RwLock<Link>>,
    /// The one before it, which ends by itself, and with the network.
    pub(crate) leaving: Arc<Mutex<Option<Link>>>,
    pub(crate) request_timeout: Duration,
    pub(crate) roster: Arc<watch::Sender<Roster>>,
}

/// The way to the task that owns all connections of one key of the node.
#[derive(Debug, Clone)]
pub(crate) struct Link {
    pub(crate) shared: Arc<Shared>,
    pub(crate) commands: mpsc::Sender<Command>,
    /// Larger answers are decoded on a blocking thread.
    pub(crate) decodes_inline: usize,
}

pub(crate) fn command_queue() -> (mpsc::Sender<Command>, mpsc::Receiver<Command>) {
    mpsc::channel(COMMANDS_QUEUED_MAX)
}

impl Link {
    fn queue(&self, record: &crate::peers::PeerRecord, frame: &Frame) -> bool {
        let pushed = record.outbox.push(frame.clone());
        if pushed.queued {
            self.shared.counters.messages_out.add(1);
        }
        self.shared.counters.messages_dropped.add(pushed.dropped);
        pushed.queued
    }

    pub(crate) async fn shutdown(&self) {
        let (done, ended) = oneshot::channel();
        if self.commands.send(Command::Shutdown { done }).await.is_ok() {
            // An error means that it had ended already.
            let _ = ended.await;
        }
    }
}

impl NetworkHandle {
    pub(crate) fn link(&self) -> Link {
        self.link.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Queues a message to a peer, without waiting. `false` if the peer is unknown or not connected: agreement
    /// sends again what still matters. If the peer's queue is full, the oldest message in it is dropped, hints
    /// (status, announcements) before others.
    pub fn send(&self, to: &PublicKey, message: &Message) -> bool {
        let link = self.link();
        let Some(record) = link.shared.peers.get(to) else { return false };
        link.queue(&record, &Frame::new(message))
    }

    /// Queues a message to all connected peers, encoded once. Tells to how many.
    pub fn send_all(&self, message: &Message) -> usize {
        let (link, frame) = (self.link(), Frame::new(message));
        link.shared.peers.all().iter().filter(|record| link.queue(record, &frame)).count()
    }

    /// Gossips a batch. `Ok` once it is in the queues of those who are connected; publishing again what was
    /// published before is `Ok` too, and does nothing.
    ///
    /// # Errors
    /// Nobody got it: see [`PublishError`].
    pub async fn publish_batch(&self, bytes: Vec<u8>) -> Result<(), PublishError> {
        let link = self.link();
        if bytes.len() > BATCH_BYTES_MAX {
            link.shared.counters.publish_failed.add(1);
            return Err(PublishError::TooLarge { bytes: bytes.len(), max: BATCH_BYTES_MAX });
        }
        let (done, outcome) = oneshot::channel();
        let command = Command::Publish { bytes, done };
        link.commands.send(command).await.map_err(|_| PublishError::Stopped)?;
        outcome.await.unwrap_or(Err(PublishError::Stopped))
    }

    /// Charges more bytes to the rate limit of the peer that sent a batch, for signatures that are slow to verify.
    /// Returns whether the peer is still within the limit. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn charge_batch(&self, from: &PublicKey, bytes: usize) -> bool {
        let link = self.link();
        let Some(record) = link.shared.peers.get(from) else { return false };
        let is_within = record.charge(|quotas| &mut quotas.batches, bytes) == Charge::Within;
        if !is_within {
            link.shared.counters.over_quota.add(1);
        }
        is_within
    }

    /// Reports what the node found of a batch.
    pub fn report_batch(&self, token: BatchToken, verdict: Verdict) {
        let link = self.link();
        if link.commands.try_send(Command::Verdict { token, verdict }).is_err() {
            link.shared.counters.verdicts_lost.add(1);
        }
    }

    /// Reports that a message of a peer bears a signature that does not hold. Nobody honest sends one, not even
    /// another's: the peer is disconnected.
    pub fn report_forgery(&self, by: &PublicKey) {
        let (link, violation) = (self.link(), Violation::Forgery);
        if link.commands.try_send(Command::Violation { by: *by, violation }).is_err() {
            link.shared.counters.verdicts_lost.add(1);
        }
    }

    /// Asks a peer. The future is independent of the handle; dropping it forgets the answer.
    pub fn request(
        &self,
        to: &PublicKey,
        request: Request,
    ) -> impl Future<Output = Result<Response, RequestError>> + Send + use<> {
        let (handle, to) = (self.clone(), *to);
        async move {
            let answer = handle.ask(to, request).await;
            if answer.is_err() {
                handle.link().shared.counters.requests_failed.add(1);
            }
            answer
        }
    }

    async fn ask(&self, to: PublicKey, request: Request) -> Result<Response, RequestError> {
        let (link, (done, outcome)) = (self.link(), oneshot::channel());
        link.commands.send(Command::Request { to, request, done }).await.map_err(|_| RequestError::Stopped)?;
        // The swarm has its own timeout; this one covers a swarm that is late itself.
        let limit = self.request_timeout.saturating_mul(2);
        let bytes = tokio::time::timeout(limit, outcome)
            .await
            .map_err(|_| RequestError::TimedOut)?
            .unwrap_or(Err(RequestError::Stopped))?;
        let decoded = if bytes.len() <= link.decodes_inline {
            codec::decode(&bytes, ANSWER_BYTES_MAX).ok()
        } else {
            let task = tokio::task::spawn_blocking(move || codec::decode(&bytes, ANSWER_BYTES_MAX).ok());
            task.await.unwrap_or(None)
        };
        if decoded.is_none() {
            let violation = Violation::Undecodable;
            link.commands.send(Command::Violation { by: to, violation }).await.map_err(|_| RequestError::Stopped)?;
        }
        decoded.ok_or(RequestError::Undecodable)
    }

    /// Answers a request.
    ///
    /// # Errors
    /// The answer is too large, or the network does not take it: the asker gets none.
    pub fn respond(&self, token: ResponseToken, response: &Response) -> Result<(), RespondError> {
        let bytes = codec::encode(response);
        if bytes.len() > ANSWER_BYTES_MAX {
            return Err(RespondError::TooLarge { bytes: bytes.len(), max: ANSWER_BYTES_MAX });
        }
        self.link().commands.try_send(Command::Respond { token, bytes }).map_err(|_| RespondError::Stopped)
    }

    /// What is known of each peer on the list, by key.
    pub fn peers(&self) -> Vec<PeerState> {
        self.link().shared.peers.all().iter().map(|record| record.state()).collect()
    }

    /// Publishes a few bytes about this node to every connected peer, now and whenever one connects. They travel by a
    /// protocol of their own, which nodes of release 0.1.0 neither speak nor mind.
    pub fn set_presence(&self, bytes: Vec<u8>) {
        *self.link().shared.presence.write().unwrap_or_else(PoisonError::into_inner) = bytes;
    }

    /// What a connected peer has published of itself, unchecked.
    pub fn presence_of(&self, key: &PublicKey) -> Option<Vec<u8>> {
        self.link().shared.peers.get(key)?.presence()
    }

    /// The address from which a second process with a peer's key was turned away in the last minute.
    pub fn duplicate_of(&self, key: &PublicKey) -> Option<String> {
        self.link().shared.peers.get(key)?.duplicate()
    }

    /// Why the last dial of a peer, or the last connection with it, failed. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn failure_of(&self, key: &PublicKey) -> Option<String> {
        self.link().shared.peers.get(key)?.failure()
    }

    /// How long a peer has been connected, by the monotonic clock. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn connected_for(&self, key: &PublicKey) -> Option<Duration> {
        self.link().shared.peers.get(key)?.connected_for()
    }

    /// The shortest round trip of the last few probes of a peer. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn shortest_round_trip(&self, key: &PublicKey) -> Option<Duration> {
        self.link().shared.peers.get(key)?.shortest_round_trip()
    }

    /// How old a status of a peer can be by now, whatever the two clocks show; `None` if many later ones have arrived. Internal to
    /// Syndic's crates.
    #[doc(hidden)]
    pub fn status_age_max(&self, key: &PublicKey, status: &syndic_types::message::NodeStatus) -> Option<Duration> {
        self.link().shared.peers.get(key)?.status_age_max(status)
    }

    /// What a peer is called on the list.
    pub fn name_of(&self, key: &PublicKey) -> Option<String> {
        self.link().shared.peers.get(key).map(|record| record.name())
    }

    /// Replaces the list of peers: who is no longer on it is disconnected at once.
    pub async fn set_allowed(&self, peers: Vec<Peer>) {
        // A network that was shut down has nobody connected.
        let _ = self.link().commands.send(Command::SetAllowed(peers)).await;
    }

    /// Counts since the start.
    pub fn counters(&self) -> Counters {
        self.link().shared.counters.read()
    }

    /// The addresses that are listened on, with the ports that the system chose.
    pub fn listening(&self) -> Vec<SocketAddr> {
        self.link().shared.listening.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Waits until the network has ended, by a shutdown or because its task panicked. Internal to Syndic's crates.
    #[doc(hidden)]
    pub async fn ended(&self) {
        loop {
            let link = self.link();
            link.commands.closed().await;
            // After a change of key, another task has taken its place.
            if self.link().commands.same_channel(&link.commands) {
                return;
            }
        }
    }

    /// Ends the network: closes all connections and listeners, and returns when that is done.
    pub async fn shutdown(&self) {
        loop {
            let link = self.link();
            link.shutdown().await;
            let leaving = self.leaving.lock().unwrap_or_else(PoisonError::into_inner).take();
            if let Some(leaving) = leaving {
                leaving.shutdown().await;
            }
            // Another one may have taken its place just before it ended.
            if self.link().commands.same_channel(&link.commands) {
                return;
            }
        }
    }
}

//! The one task that owns all connections: it takes the node's orders and the swarm's events, in turn.
//!
//! - it never waits for the node or for a peer: what has no room is dropped and counted
//! - agreement messages do not pass through it: tasks of their own write and read the streams
//! - its tables have an entry for each peer of the list and for each request under way, no other

mod dialling;
mod listing;
mod notes;
mod presence;
mod relay;
mod replicas;
mod traffic;

use crate::admission::{Refusal, far_end};
use crate::behaviour::{self, Behaviour, BehaviourEvent};
use crate::bounds::{BATCHES_QUEUED_MAX, CHANGES_QUEUED_MAX, MESSAGES_QUEUED_MAX, PEERS_MAX, REQUESTS_QUEUED_MAX};
use crate::config::{NetworkConfig, Peer};
use crate::dial::{self, Connection};
use crate::error::{NetworkError, RequestError};
use crate::handle::{Answer, Command, Queues, Transport};
use crate::handle::{Link, LiveCounters, NetworkEvents, NetworkHandle, PeerChange, Shared, command_queue};
use crate::quiet::LogLimit;
use crate::quota::Charge;
use crate::replication::{Reply, Role, Roster, Service};
use crate::slot::{Outbound, Slot};
use crate::streams::{self, Opened, StreamEvent};
use crate::violation::Violation;
use crate::{gossip, memory};
use futures::StreamExt;
use libp2p::core::ConnectedPoint;
use libp2p::gossipsub::IdentTopic;
use libp2p::request_response::{InboundRequestId, OutboundRequestId};
use libp2p::swarm::{ConnectionId, ListenError, SwarmEvent};
use libp2p::{Multiaddr, PeerId, Swarm, ping};
use std::collections::HashMap;
use std::sync::{Arc, PoisonError, RwLock};
use std::time::{Duration, Instant};
use syndic_types::signature::PublicKey;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::task::JoinSet;

/// How often waits and scores are looked at.
const TICK: Duration = Duration::from_millis(50);
/// How long the system may take to report the addresses that are listened on.
const LISTEN_TIMEOUT: Duration = Duration::from_secs(5);

/// How a task of ours ended.
enum Ended {
    Writer(PeerId, ConnectionId),
    Reader(PeerId, Option<Violation>),
    Resolved(PeerId, Vec<Multiaddr>),
}

/// Starts networks.
#[derive(Debug)]
pub struct Network;

impl Network {
    /// Listens, and connects to the peers from now on, on the current tokio runtime. When it returns, the
    /// addresses are bound.
    ///
    /// # Errors
    /// An address that can't be listened on, an unusable key, too many peers.
    pub async fn start(config: NetworkConfig) -> Result<(NetworkHandle, NetworkEvents), NetworkError> {
        // The transport shares its port with any other process of the same user, and would not notice that it is taken.
        for address in &config.listen {
            let taken = |error| NetworkError::Listen {
                address: *address,
                reason: format!("the port is taken or not allowed ({error})"),
            };
            drop(std::net::TcpListener::bind(address).map_err(taken)?);
        }
        Self::start_on(config, None).await
    }

    /// The same on an in-memory transport. Internal to Syndic's crates.
    #[doc(hidden)]
    pub async fn start_in_memory(
        config: NetworkConfig,
        interface: memory::Interface,
    ) -> Result<(NetworkHandle, NetworkEvents), NetworkError> {
        let begin = move |config: &NetworkConfig, queues, shared| memory::begin(&interface, config, queues, shared);
        Self::start_on(config, Some(Transport(Arc::new(begin)))).await
    }

    async fn start_on(
        config: NetworkConfig,
        transport: Option<Transport>,
    ) -> Result<(NetworkHandle, NetworkEvents), NetworkError> {
        let (messages, messages_in) = mpsc::channel(MESSAGES_QUEUED_MAX);
        let (batches, batches_in) = mpsc::channel(BATCHES_QUEUED_MAX);
        let (requests, requests_in) = mpsc::channel(REQUESTS_QUEUED_MAX);
        let (changes, changes_in) = mpsc::channel(CHANGES_QUEUED_MAX);
        let (roster, listed) = watch::channel(Roster::default());
        let queues = Queues { messages, batches, requests, changes, replicas: None, roster: listed, transport };
        let link = begin(&config, queues, Arc::default()).await?;
        let (link, leaving) = (Arc::new(RwLock::new(link)), Arc::default());
        let handle = NetworkHandle { link, leaving, request_timeout: config.request_timeout, roster: Arc::new(roster) };
        let events =
            NetworkEvents { messages: messages_in, batches: batches_in, requests: requests_in, changes: changes_in };
        Ok((handle, events))
    }
}

/// Begins the task that owns the connections of one key. It ends when it is told to, or with the last link to it.
pub(crate) async fn begin(
    config: &NetworkConfig,
    queues: Queues,
    counters: Arc<LiveCounters>,
) -> Result<Link, NetworkError> {
    if config.peers.len() > PEERS_MAX {
        return Err(NetworkError::TooManyPeers { count: config.peers.len(), max: PEERS_MAX });
    }
    let shared = Arc::new(Shared { counters, ..Shared::default() });
    if let Some(Transport(begin)) = queues.transport.clone() {
        return Ok(begin(config, queues, shared));
    }
    let mut swarm = behaviour::swarm(config)?;
    listen(&mut swarm, config, &shared).await?;
    let (commands, orders) = command_queue();
    let mut driver = Driver {
        swarm,
        shared: Arc::clone(&shared),
        own_key: config.identity.public(),
        topic: gossip::topic(config.chain),
        members: Vec::new(),
        slots: HashMap::new(),
        calling: HashMap::new(),
        asked: HashMap::new(),
        answering: HashMap::new(),
        relay: relay::Relay::default(),
        tasks: JoinSet::new(),
        queues,
        log: LogLimit::new(Instant::now()),
    };
    driver.set_allowed(&config.peers);
    tokio::spawn(driver.run(orders));
    Ok(Link { shared, commands, decodes_inline: crate::handle::DECODE_INLINE_BYTES_MAX })
}

async fn listen(swarm: &mut Swarm<Behaviour>, config: &NetworkConfig, shared: &Shared) -> Result<(), NetworkError> {
    for address in &config.listen {
        let failed = |reason: String| NetworkError::Listen { address: *address, reason };
        let listener = swarm.listen_on(dial::multiaddr(*address)).map_err(|error| failed(error.to_string()))?;
        let bound = async {
            loop {
                match swarm.select_next_some().await {
                    SwarmEvent::NewListenAddr { listener_id, address } if listener_id == listener => {
                        return Ok(address);
                    }
                    SwarmEvent::ListenerError { listener_id, error } if listener_id == listener => {
                        return Err(error.to_string());
                    }
                    SwarmEvent::ListenerClosed { listener_id, reason, .. } if listener_id == listener => {
                        return Err(reason.err().map_or_else(|| "closed".to_owned(), |error| error.to_string()));
                    }
                    _ => {}
                }
            }
        };
        let bound = tokio::time::timeout(LISTEN_TIMEOUT, bound).await;
        let bound =
            bound.map_err(|_| failed("timed out waiting for the listener to bind".to_owned()))?.map_err(failed)?;
        let mut listening = shared.listening.write().unwrap_or_else(PoisonError::into_inner);
        listening.extend(dial::socket_address(&bound));
    }
    Ok(())
}

struct Driver {
    swarm: Swarm<Behaviour>,
    shared: Arc<Shared>,
    own_key: PublicKey,
    topic: IdentTopic,
    members: Vec<Peer>,
    slots: HashMap<PeerId, Slot>,
    /// Our calls to upstream nodes; each ends with a reply or a failure.
    calling: HashMap<(Service, OutboundRequestId), oneshot::Sender<Reply>>,
    /// Our requests; bounded by `ASKING_PER_PEER_MAX`.
    asked: HashMap<OutboundRequestId, (PeerId, oneshot::Sender<Answer>)>,
    /// Requests of peers; bounded by `ANSWERING_PER_PEER_MAX`.
    answering: HashMap<InboundRequestId, PeerId>,
    relay: relay::Relay,
    tasks: JoinSet<Ended>,
    queues: Queues,
    log: LogLimit,
}

impl Driver {
    async fn run(mut self, mut orders: mpsc::Receiver<Command>) {
        let mut tick = tokio::time::interval(TICK);
        tick.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Skip);
        let mut done = None;
        loop {
            tokio::select! {
                order = orders.recv() => match order {
                    Some(Command::Shutdown { done: sender }) => { done = Some(sender); break; }
                    Some(order) => self.obey(order),
                    None => break,
                },
                event = self.swarm.select_next_some() => self.on_event(event),
                Some(Ok(ended)) = self.tasks.join_next() => self.on_ended(ended),
                Ok(()) = self.queues.roster.changed() => self.apply_lists(),
                _ = tick.tick() => self.on_tick(Instant::now()),
            }
        }
        self.shared.peers.all().iter().chain(&self.shared.replicas.all()).for_each(|record| {
            record.outbox.close();
            record.disconnected();
        });
        // Dropping the swarm closes listeners and connections, dropping the task set ends readers and writers.
        drop(self);
        // Nothing takes the place of a network that has ended.
        drop(orders);
        if let Some(done) = done {
            // Nobody waits: nothing to tell.
            let _ = done.send(());
        }
    }

    fn obey(&mut self, order: Command) {
        match order {
            Command::Publish { bytes, done } => {
                let outcome = self.publish(bytes);
                let counters = &self.shared.counters;
                if outcome.is_ok() {
                    counters.batches_out.add(1)
                } else {
                    counters.publish_failed.add(1)
                }
                // The publisher may have given up.
                let _ = done.send(outcome);
            }
            Command::Verdict { token, verdict } => self.judge(&token, verdict),
            Command::Request { to, done, .. } if self.shared.replicas.get(&to).is_some() => {
                let _ = done.send(Err(RequestError::UnknownPeer));
            }
            Command::Request { to, request, done } => self.ask(&to, request, done),
            Command::Respond { token, bytes } => {
                if let Some(slot) = self.slots.get(&token.asker) {
                    // What is over is noticed at the next question.
                    slot.record.charge(|quotas| &mut quotas.answers, bytes.len());
                }
                token.channel.send(Some(&mut self.swarm.behaviour_mut().sync), bytes);
            }
            Command::Violation { by, violation } => {
                if let Ok(peer) = behaviour::peer_id(&by) {
                    self.punish(peer, violation);
                }
            }
            Command::SetAllowed(peers) => self.set_allowed(&peers),
            Command::ServeReplicas(queues) => self.queues.replicas = Some(queues),
            Command::Call { to, service, bytes, done } => self.call(&to, service, bytes, done),
            Command::Reply { token, bytes } => self.reply(token, bytes),
            // What comes in with the node's next key takes the same way.
            Command::LendQueues { done } => drop(done.send(self.queues.clone())),
            Command::Shutdown { .. } => {}
        }
    }

    fn on_tick(&mut self, now: Instant) {
        let mut hopeless = Vec::new();
        for (peer, slot) in &mut self.slots {
            if slot.should_dial(now) {
                slot.dialling = true;
                let policy = self.queues.roster.borrow().dial_policy.clone();
                let (peer, found) = (*peer, dial::resolve_all(slot.addresses.clone(), slot.published.clone(), policy));
                self.tasks.spawn(async move { Ended::Resolved(peer, found.await) });
            }
            if let Some(connection) = slot.should_open(now) {
                if let Outbound::Writing(_, task, _) =
                    std::mem::replace(&mut slot.outbound, Outbound::Opening(connection))
                {
                    task.abort();
                }
                self.swarm.behaviour_mut().streams.open(*peer, connection);
            }
            if !slot.connections.is_empty() && gossip::is_hopeless(&self.swarm.behaviour().gossip, peer) {
                hopeless.push(*peer);
            }
        }
        hopeless.into_iter().for_each(|peer| self.punish(peer, Violation::Gossip));
        self.watch_peers(now);
        self.send_notes(now);
        self.relay_due(now);
    }

    fn on_ended(&mut self, ended: Ended) {
        let now = Instant::now();
        match ended {
            Ended::Resolved(peer, addresses) => self.dial(peer, addresses),
            Ended::Reader(peer, Some(violation)) => self.punish(peer, violation),
            Ended::Reader(_, None) => {}
            Ended::Writer(peer, connection) => {
                let Some(slot) = self.slots.get_mut(&peer) else { return };
                if let Outbound::Writing(current, _, since) = slot.outbound
                    && current == connection
                {
                    slot.outbound = Outbound::None;
                    slot.reopen.ended(now, now.saturating_duration_since(since));
                }
            }
        }
    }

    fn on_event(&mut self, event: SwarmEvent<BehaviourEvent>) {
        match event {
            SwarmEvent::Behaviour(BehaviourEvent::Streams(event)) => self.on_stream(event),
            SwarmEvent::Behaviour(BehaviourEvent::Sync(event)) => {
                if let Some(event) = self.divert_replica_request(event) {
                    self.on_sync(event);
                }
            }
            SwarmEvent::Behaviour(BehaviourEvent::Follow(event)) => self.on_service(Service::Follow, event),
            SwarmEvent::Behaviour(BehaviourEvent::Forward(event)) => self.on_service(Service::Forward, event),
            SwarmEvent::Behaviour(BehaviourEvent::Presence(event)) => self.on_presence(event),
            SwarmEvent::Behaviour(BehaviourEvent::Notes(event)) => self.on_note(event),
            SwarmEvent::Behaviour(BehaviourEvent::Gossip(event)) => self.on_gossip(event),
            SwarmEvent::Behaviour(BehaviourEvent::Ping(event)) => self.on_ping(&event),
            SwarmEvent::Behaviour(BehaviourEvent::Admission(never)) => match never {},
            SwarmEvent::ConnectionEstablished { peer_id, connection_id, endpoint, .. } => {
                self.on_connected(peer_id, connection_id, &endpoint);
            }
            SwarmEvent::ConnectionClosed { peer_id, connection_id, .. } => self.on_closed(peer_id, connection_id),
            SwarmEvent::OutgoingConnectionError { peer_id: Some(peer), error, .. } => self.dial_failed(peer, &error),
            SwarmEvent::IncomingConnectionError { send_back_addr, error, .. } => {
                self.on_refused(&send_back_addr, &error)
            }
            SwarmEvent::ListenerError { error, .. } => {
                self.note("listener", |left_out| tracing::error!(%error, left_out, "listener error"));
            }
            SwarmEvent::ListenerClosed { addresses, reason, .. } => {
                tracing::error!(?addresses, ?reason, "the listener closed: no peer can connect to this node");
            }
            _ => {}
        }
    }

    fn on_refused(&mut self, address: &Multiaddr, error: &ListenError) {
        let refusal = match error {
            ListenError::Denied { cause } => cause.downcast_ref::<Refusal>().copied(),
            _ => None,
        };
        let counters = &self.shared.counters;
        match refusal {
            Some(Refusal::Unknown) => counters.refused_unknown.add(1),
            Some(Refusal::Banned) => counters.refused_banned.add(1),
            Some(Refusal::TooManyOfPeer | Refusal::TooManyPending) => counters.refused_limit.add(1),
            None => counters.handshakes_failed.add(1),
        }
        let source = dial::readable(&address.iter().take(1).collect());
        let reason = refusal.map_or_else(
            || "the handshake failed: different chain, different protocol, or timeout".to_owned(),
            |refusal| refusal.to_string(),
        );
        let address = dial::readable(address);
        self.note(&source, |left_out| tracing::warn!(address, reason, left_out, "refused an incoming connection"));
    }

    fn on_connected(&mut self, peer: PeerId, connection: ConnectionId, endpoint: &ConnectedPoint) {
        let (by_us, address) = far_end(endpoint);
        let Some(slot) = self.slots.get_mut(&peer) else {
            self.swarm.close_connection(connection);
            return;
        };
        self.shared.counters.connections.add(1);
        let established = Instant::now();
        slot.dialling &= !by_us;
        let was_up = !slot.connections.is_empty();
        let new = Connection { id: connection, by_smaller: by_us != slot.is_smaller, established };
        if slot.refuses(&new) {
            slot.refused.get_or_insert((dial::readable(address), established));
            self.shared.counters.connections_surplus.add(1);
            self.swarm.close_connection(connection);
            return;
        }
        slot.connections.push(new);
        (slot.heard.1, slot.refused, slot.presence.1) = (established, None, established);
        let active = slot.active();
        for surplus in slot.connections.iter().filter(|one| Some(one.id) != active) {
            self.shared.counters.connections_surplus.add(1);
            self.swarm.close_connection(surplus.id);
        }
        slot.record.connected(dial::readable(address));
        if was_up {
            return;
        }
        slot.reopen = dial::Backoff::new(established, false);
        let (key, name) = (slot.record.key, slot.record.name());
        if slot.role == Role::Member {
            slot.record.outbox.open();
            // The node sees in `peers()` what has no room here.
            let _ = self.queues.changes.try_send(PeerChange::Up(key));
        }
        let address = dial::readable(address);
        self.note(&name, |left_out| tracing::info!(peer = %name, address, left_out, "connected"));
        self.on_tick(established);
    }

    fn on_closed(&mut self, peer: PeerId, connection: ConnectionId) {
        let Some(mut slot) = self.slots.remove(&peer) else { return };
        let now = Instant::now();
        let established = slot.connections.iter().find(|one| one.id == connection).map(|one| one.established);
        slot.connection_ended(connection);
        if let Some(left) = slot.active() {
            if slot.role == Role::Member {
                gossip::subscribe_again(&mut self.swarm.behaviour_mut().gossip, peer, left);
            }
        } else {
            let lived = established.map_or(Duration::ZERO, |since| now.saturating_duration_since(since));
            slot.dial.ended(now, lived);
            // A node closes a connection that it does not admit as soon as the handshake has shown the key.
            let has_worked = slot.record.shortest_round_trip().is_some();
            slot.record.failed(if has_worked { crate::peers::ENDED } else { crate::peers::TURNED_AWAY });
            self.answering.retain(|_, asker| *asker != peer);
            slot.answering = 0;
            self.disconnected(&mut slot);
        }
        self.slots.insert(peer, slot);
    }

    fn disconnected(&mut self, slot: &mut Slot) {
        slot.stop_streams();
        let dropped = slot.record.outbox.close();
        self.shared.counters.messages_dropped.add(dropped);
        if !slot.record.state().connected {
            return;
        }
        slot.record.disconnected();
        let (key, name) = (slot.record.key, slot.record.name());
        // One that changes over to another key is looked for with that at once.
        for other in self.slots.values_mut().filter(|other| other.record.name() == name) {
            other.dial = dial::Backoff::new(Instant::now(), false);
        }
        if slot.role == Role::Member {
            // The node sees in `peers()` what has no room here.
            let _ = self.queues.changes.try_send(PeerChange::Down(key));
        }
        self.note(&name, |left_out| tracing::info!(peer = %name, left_out, "disconnected"));
    }

    fn on_stream(&mut self, StreamEvent { peer, connection, opened }: StreamEvent) {
        let now = Instant::now();
        let Some(slot) = self.slots.get_mut(&peer) else { return };
        if slot.connections.iter().all(|known| known.id != connection) {
            return;
        }
        match opened {
            Opened::Failed => {
                if matches!(slot.outbound, Outbound::Opening(current) if current == connection) {
                    slot.outbound = Outbound::None;
                    slot.reopen.failed(now);
                    let name = slot.record.name();
                    self.note(&name, |left_out| {
                        tracing::warn!(
                            peer = %name,
                            left_out,
                            "the peer does not accept consensus messages: it may be running a different release"
                        );
                    });
                }
            }
            Opened::Outbound(stream) => {
                if !matches!(slot.outbound, Outbound::Opening(current) if current == connection) {
                    return;
                }
                let record = Arc::clone(&slot.record);
                let task = self.tasks.spawn(async move {
                    streams::write_frames(stream, record).await;
                    Ended::Writer(peer, connection)
                });
                slot.outbound = Outbound::Writing(connection, task, now);
            }
            Opened::Inbound(_) if slot.role == Role::Replica => self.punish(peer, Violation::ReplicaVotes),
            // The upstream takes this replica's key for a member's.
            Opened::Inbound(_) if slot.role == Role::Upstream => {}
            Opened::Inbound(stream) => match slot.record.charge(|quotas| &mut quotas.streams, 0) {
                Charge::Within => {
                    let (record, shared) = (Arc::clone(&slot.record), Arc::clone(&self.shared));
                    let messages = self.queues.messages.clone();
                    let task = self.tasks.spawn(async move {
                        Ended::Reader(peer, streams::read_frames(stream, record, shared, messages).await)
                    });
                    // One reader a peer: who opens a new stream has given up the old one.
                    if let Some((_, old)) = slot.reader.replace((connection, task)) {
                        old.abort();
                    }
                }
                Charge::Over => self.shared.counters.over_quota.add(1),
                Charge::Flood => self.punish(peer, Violation::Flood),
            },
        }
    }

    fn on_ping(&mut self, event: &ping::Event) {
        match (&event.result, self.slots.get(&event.peer)) {
            (Ok(round_trip), Some(slot)) => slot.record.probed(*round_trip),
            (Err(ping::Failure::Unsupported), _) | (Ok(_), None) => {}
            // A link that is dead without a word.
            (Err(_), _) => drop(self.swarm.close_connection(event.connection)),
        }
    }

    /// Disconnects a peer and keeps it out for a while.
    fn punish(&mut self, peer: PeerId, violation: Violation) {
        self.shared.counters.violations.add(1);
        let now = Instant::now();
        let Some(slot) = self.slots.get_mut(&peer) else { return };
        let ban = slot.standing.strike(now);
        slot.stop_streams();
        let name = slot.record.name();
        self.swarm.behaviour_mut().admission.ban(&peer, now + ban);
        // An error means that it is gone already.
        let _ = self.swarm.disconnect_peer_id(peer);
        let seconds = ban.as_secs();
        self.note(&name, |left_out| {
            tracing::warn!(peer = %name, reason = %violation, seconds, left_out, "disconnected and banned a peer");
        });
    }

    /// Writes a line about a source unless it had too many.
    fn note(&mut self, source: &str, write: impl FnOnce(u64)) {
        match self.log.admit(Instant::now(), source) {
            Some(left_out) => write(left_out),
            None => self.shared.counters.log_lines_suppressed.add(1),
        }
    }
}

//! The task that owns the in-memory connections of one key: it dials, admits, probes and closes them.

use super::traffic::Traffic;
use super::{Address, Body, Interface, Packet, Route, Switch};
use crate::admission::Refusal;
use crate::bounds::{BAN_FIRST, DIAL_WAIT_FIRST, UNACKNOWLEDGED_MAX, WRITE_BYTES};
use crate::config::{NetworkConfig, Peer};
use crate::handle::{Command, Link, PeerChange, Queues, Shared, command_queue};
use crate::peers::{ENDED, PeerRecord};
use crate::replication::Role;
use crate::violation::Violation;
use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::{Arc, PoisonError};
use syndic_types::signature::PublicKey;
use tokio::sync::mpsc;
use tokio::task::AbortHandle;
use tokio::time::{Instant, MissedTickBehavior};

pub(super) struct Endpoint {
    pub(super) switch: Switch,
    pub(super) config: NetworkConfig,
    pub(super) shared: Arc<Shared>,
    pub(super) queues: Queues,
    pub(super) listed: BTreeMap<PublicKey, Listed>,
    pub(super) traffic: Traffic,
    address: Address,
}

/// A key that may connect.
pub(super) struct Listed {
    pub(super) role: Role,
    pub(super) record: Arc<PeerRecord>,
    pub(super) connection: Option<Connection>,
    addresses: Vec<String>,
    banned_until: Instant,
}

pub(super) struct Connection {
    pub(super) route: Route,
    /// When the peer last replied to a ping.
    answered: Instant,
    writer: AbortHandle,
}

/// Starts the task. It ends when it is told to, or with the last link to it.
pub(crate) fn begin(interface: &Interface, config: &NetworkConfig, queues: Queues, shared: Arc<Shared>) -> Link {
    let (switch, config) = (interface.switch.clone(), config.clone());
    let (address, packets) = switch.bind(interface.host, &config);
    shared.listening.write().unwrap_or_else(PoisonError::into_inner).clone_from(&config.listen);
    let (listed, traffic) = Default::default();
    let mut endpoint = Endpoint { switch, config, shared: shared.clone(), queues, listed, traffic, address };
    endpoint.apply_lists();
    let (commands, received) = command_queue();
    tokio::spawn(endpoint.run(received, packets));
    Link { shared, commands, decodes_inline: usize::MAX }
}

impl Endpoint {
    async fn run(mut self, mut commands: mpsc::Receiver<Command>, mut packets: mpsc::Receiver<Packet>) {
        let mut tick = tokio::time::interval(DIAL_WAIT_FIRST);
        tick.set_missed_tick_behavior(MissedTickBehavior::Skip);
        loop {
            tokio::select! {
                biased;
                Ok(()) = self.queues.roster.changed() => self.apply_lists(),
                command = commands.recv() => match command {
                    Some(Command::Shutdown { done }) => return drop((self, commands, done)),
                    Some(command) => self.on_command(command),
                    None => return,
                },
                Some(packet) = packets.recv() => self.on_packet(packet),
                _ = tick.tick() => self.on_tick(),
            }
        }
    }

    fn on_command(&mut self, command: Command) {
        match command {
            Command::Publish { bytes, done } => drop(done.send(self.publish(bytes))),
            Command::Verdict { token, verdict } => self.on_verdict(&token, verdict),
            Command::Request { to, request, done } => {
                self.request(to, None, syndic_types::codec::encode(&request), done)
            }
            Command::Call { to, service, bytes, done } => self.request(to, Some(service), bytes, done),
            Command::Respond { token, bytes } => token.channel.send(None, bytes),
            Command::Reply { token, bytes } => token.channel.send(None, bytes),
            Command::Violation { by, violation } => self.ban(by, violation),
            Command::SetAllowed(peers) => {
                self.config.peers = peers;
                self.apply_lists();
            }
            Command::ServeReplicas(queues) => self.queues.replicas = Some(queues),
            Command::LendQueues { done } => drop(done.send(self.queues.clone())),
            Command::Shutdown { .. } => {}
        }
    }

    fn apply_lists(&mut self) {
        let wanted = self.queues.roster.borrow_and_update().with_members(&self.config.peers, self.address.key);
        for (key, role) in self.listed.iter().map(|(key, peer)| (*key, peer.role)).collect::<Vec<_>>() {
            if wanted.get(&key).is_none_or(|(wanted, _)| *wanted != role) {
                self.close(key);
                self.listed.remove(&key);
                self.shared.table_of(role).remove(&key);
            }
        }
        for (key, (role, peer)) in wanted {
            let (record, Peer { mut addresses, .. }) = (self.shared.table_of(role).enter(&peer), peer);
            let roster = self.queues.roster.borrow();
            let is_allowed = |address: &String| {
                address.parse::<SocketAddr>().is_ok_and(|socket| roster.dial_policy.allows(socket.ip()))
            };
            addresses.extend(roster.published_by(&key).into_iter().filter(is_allowed));
            let new = Listed { role, record, connection: None, addresses: Vec::new(), banned_until: Instant::now() };
            self.listed.entry(key).or_insert(new).addresses = addresses;
        }
    }

    fn on_tick(&mut self) {
        let mut silent = Vec::new();
        for (key, peer) in self.listed.iter().filter(|(_, peer)| peer.banned_until <= Instant::now()) {
            match &peer.connection {
                Some(connection) if connection.answered.elapsed() > UNACKNOWLEDGED_MAX => silent.push(*key),
                Some(connection) => {
                    self.ping(connection.route);
                    let unsent = peer.record.notes().take_unsent();
                    unsent.into_iter().for_each(|message| self.switch.send(connection.route, Body::Note(message)));
                }
                None => {
                    if let Some(to) = self.switch.find(self.config.chain, *key, &peer.addresses) {
                        self.switch
                            .send(Route { from: self.address, to, connection: self.switch.next_id() }, Body::Dial);
                        peer.record.failed(crate::TURNED_AWAY);
                    } else if !peer.addresses.is_empty() {
                        peer.record.failed(&format!("no node with its key answers at {}", peer.addresses.join(", ")));
                    }
                }
            }
        }
        silent.into_iter().for_each(|key| self.close(key));
        self.traffic.expire();
    }

    fn ping(&self, route: Route) {
        let presence = self.shared.presence.read().unwrap_or_else(PoisonError::into_inner).clone();
        self.switch.send(route, Body::Ping(Instant::now(), presence));
    }

    fn on_packet(&mut self, Packet { route, body }: Packet) {
        let (key, back) = (route.from.key, Route { from: route.to, to: route.from, ..route });
        let known = self.listed.get_mut(&key).and_then(|peer| {
            let connection = peer.connection.as_mut().filter(|connection| connection.route.to == route.from)?;
            Some((connection, peer.role, peer.record.clone()))
        });
        match (body, known) {
            (Body::Dial, _) => match self.admit(back) {
                Ok(()) => {
                    self.switch.send(back, Body::Accept);
                    self.ping(back);
                }
                Err(reason) => tracing::warn!(%reason, "refused an incoming connection"),
            },
            (Body::Accept, _) => match self.admit(back) {
                Ok(()) => self.ping(back),
                Err(_) => self.switch.send(back, Body::Close),
            },
            (Body::Close, Some((connection, ..))) if connection.route.connection <= route.connection => self.close(key),
            (Body::Close, _) => {}
            (_, None) => self.switch.send(back, Body::Close),
            (Body::Ping(sent, presence), Some((_, role, record))) => {
                if role == Role::Member && !presence.is_empty() {
                    record.set_presence(presence);
                }
                self.switch.send(back, Body::Pong(sent));
            }
            (Body::Note(message), Some((.., record))) => record.notes().receive(&message),
            (Body::Pong(sent), Some((connection, _, record))) => {
                connection.answered = Instant::now();
                record.probed(sent.elapsed());
            }
            (Body::Frames(bytes), Some((_, Role::Member, _))) => self.on_frames(key, &bytes),
            (Body::Batch(id, bytes), Some((_, Role::Member, _))) => self.on_batch(key, id, bytes),
            (Body::Frames(_) | Body::Batch(..), Some(_)) => {}
            (Body::Request(id, service, bytes), Some((_, role, _))) => self.on_request(back, role, id, service, bytes),
            (Body::Response(id, bytes), Some(_)) => self.traffic.on_response(id, bytes),
        }
    }

    fn admit(&mut self, route: Route) -> Result<(), Refusal> {
        let peer = self.listed.get_mut(&route.to.key).ok_or(Refusal::Unknown)?;
        match &mut peer.connection {
            _ if peer.banned_until > Instant::now() => return Err(Refusal::Banned),
            Some(other) if other.route.to != route.to => return Err(Refusal::TooManyOfPeer),
            // Both sides dialled.
            Some(same) => same.route.connection = same.route.connection.max(route.connection),
            None => {
                let (switch, record) = (self.switch.clone(), peer.record.clone());
                let writer = tokio::spawn(async move {
                    loop {
                        switch.send(route, Body::Frames(record.outbox.take(WRITE_BYTES).await));
                    }
                });
                peer.connection = Some(Connection { route, answered: Instant::now(), writer: writer.abort_handle() });
                peer.record.connected(format!("host {}", route.to.host));
                if peer.role == Role::Member {
                    peer.record.outbox.open();
                    let _ = self.queues.changes.try_send(PeerChange::Up(route.to.key));
                }
                tracing::info!(peer = %peer.record.name(), "connected");
            }
        }
        Ok(())
    }

    fn close(&mut self, key: PublicKey) {
        let Some(peer) = self.listed.get_mut(&key) else { return };
        let Some(connection) = peer.connection.take() else { return };
        connection.writer.abort();
        self.switch.send(connection.route, Body::Close);
        peer.record.outbox.close();
        peer.record.disconnected();
        peer.record.failed(ENDED);
        if peer.role == Role::Member {
            let _ = self.queues.changes.try_send(PeerChange::Down(key));
        }
        self.traffic.on_closed(key);
        tracing::info!(peer = %peer.record.name(), "disconnected");
    }

    pub(super) fn ban(&mut self, key: PublicKey, violation: Violation) {
        self.shared.counters.violations.add(1);
        self.close(key);
        if let Some(peer) = self.listed.get_mut(&key) {
            peer.banned_until = Instant::now() + BAN_FIRST;
            tracing::warn!(peer = %peer.record.name(), reason = %violation, "disconnected and banned a peer");
        }
    }
}

/// Closes the connections, as the operating system does when a process ends.
impl Drop for Endpoint {
    fn drop(&mut self) {
        for key in self.listed.keys().copied().collect::<Vec<_>>() {
            self.close(key);
        }
        self.switch.lock().sockets.remove(&self.address);
    }
}

//! An in-memory transport behind [`NetworkHandle`](crate::NetworkHandle), for nodes that run in one process in virtual
//! time. Internal to Syndic's crates.
//!
//! - A node connects only with listed keys of its chain, at their configured addresses.
//! - Like TCP, a link keeps the order, and a cut delays packets until the connection times out.
//! - It has no encryption, rate limits or peer scoring. Those are tested on libp2p.

mod endpoint;
mod traffic;

use crate::bounds::UNACKNOWLEDGED_MAX;
use crate::config::NetworkConfig;
use crate::replication::Service;
use libp2p::gossipsub::MessageId;
use std::collections::{BTreeMap, VecDeque};
use std::fmt::Debug;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use syndic_types::genesis::ChainId;
use syndic_types::signature::PublicKey;
use tokio::sync::mpsc;

pub(crate) use endpoint::begin;

/// The packets that an endpoint has not read yet. Further ones wait on their link.
const INBOX_MAX: usize = 1024;

/// Carries packets between hosts. Nothing arrives until [`Switch::deliver`] is called.
#[derive(Debug, Clone, Default)]
pub struct Switch(Arc<Mutex<State>>);

/// One host's attachment to a switch.
#[derive(Debug, Clone)]
pub struct Interface {
    switch: Switch,
    host: usize,
}

#[derive(Debug, Default)]
struct State {
    now: Duration,
    last_id: u64,
    sockets: BTreeMap<Address, Socket>,
    /// The packets in flight from one host to another, each with the time when it was sent.
    links: BTreeMap<(usize, usize), VecDeque<(Duration, Packet)>>,
    fingerprint: Option<DefaultHasher>,
}

/// An endpoint: one key of one run of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Address {
    id: u64,
    host: usize,
    key: PublicKey,
}

#[derive(Debug)]
struct Socket {
    chain: ChainId,
    listen: Vec<SocketAddr>,
    inbox: mpsc::Sender<Packet>,
}

/// One direction of a connection. A later connection has a higher number.
#[derive(Debug, Clone, Copy)]
struct Route {
    from: Address,
    to: Address,
    connection: u64,
}

#[derive(Debug)]
struct Packet {
    route: Route,
    body: Body,
}

#[derive(Debug)]
enum Body {
    Dial,
    Accept,
    Close,
    /// Carries the sender's presence. The reply repeats the time.
    Ping(tokio::time::Instant, Vec<u8>),
    Pong(tokio::time::Instant),
    Note(Vec<u8>),
    Frames(Vec<u8>),
    Batch(MessageId, Arc<[u8]>),
    /// Without a service, it is a request of the sync protocol.
    Request(u64, Option<Service>, Vec<u8>),
    /// Without bytes, it is a refusal.
    Response(u64, Option<Vec<u8>>),
}

impl Body {
    /// What it carries, without the instants of probes, which depend on the real clock.
    fn payload(&self) -> &[u8] {
        match self {
            Self::Dial | Self::Accept | Self::Close | Self::Pong(_) | Self::Response(_, None) => &[],
            Self::Ping(_, bytes)
            | Self::Note(bytes)
            | Self::Frames(bytes)
            | Self::Request(.., bytes)
            | Self::Response(_, Some(bytes)) => bytes,
            Self::Batch(_, bytes) => bytes,
        }
    }
}

impl Interface {
    /// Adds something that the host did to the switch's fingerprint.
    pub fn note(&self, event: &dyn Debug) {
        let state = &mut *self.switch.lock();
        if let Some(fingerprint) = &mut state.fingerprint {
            (state.now, format!("{event:?}")).hash(fingerprint);
        }
    }
}

impl Switch {
    /// A hash of all packets and of the hosts' notes, with their times, since the first call.
    pub fn fingerprint(&self) -> u64 {
        self.lock().fingerprint.get_or_insert_default().finish()
    }

    /// The interface of the host with this number.
    pub fn interface(&self, host: usize) -> Interface {
        Interface { switch: self.clone(), host }
    }

    /// Sets the time, and delivers the packets that are due. `delay` gives the latency from one host to another, or
    /// `None` while that direction is cut.
    pub fn deliver(&self, now: Duration, delay: &mut dyn FnMut(usize, usize) -> Option<Duration>) {
        let state = &mut *self.lock();
        state.now = now;
        for ((from, to), packets) in state.links.iter_mut().filter(|(_, packets)| !packets.is_empty()) {
            let Some(delay) = delay(*from, *to) else {
                // The connections of older ones have timed out.
                packets.drain(..packets.partition_point(|(sent, _)| *sent + 2 * UNACKNOWLEDGED_MAX < now));
                continue;
            };
            while let Some((sent, packet)) = packets.pop_front() {
                let Some(socket) = state.sockets.get(&packet.route.to) else { continue };
                match socket.inbox.try_reserve() {
                    Ok(place) if sent + delay <= now => place.send(packet),
                    _ => {
                        packets.push_front((sent, packet));
                        break;
                    }
                }
            }
        }
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn next_id(&self) -> u64 {
        let mut state = self.lock();
        state.last_id += 1;
        state.last_id
    }

    fn bind(&self, host: usize, config: &NetworkConfig) -> (Address, mpsc::Receiver<Packet>) {
        let address = Address { id: self.next_id(), host, key: config.identity.public() };
        let (inbox, packets) = mpsc::channel(INBOX_MAX);
        self.lock().sockets.insert(address, Socket { chain: config.chain, listen: config.listen.clone(), inbox });
        (address, packets)
    }

    /// The endpoint of a chain that has this key and listens at one of these addresses.
    fn find(&self, chain: ChainId, key: PublicKey, addresses: &[String]) -> Option<Address> {
        let listens = |socket: &Socket| socket.listen.iter().any(|own| addresses.contains(&own.to_string()));
        let state = self.lock();
        let found = state.sockets.iter().find(|(at, socket)| at.key == key && socket.chain == chain && listens(socket));
        found.map(|(address, _)| *address)
    }

    fn send(&self, route: Route, body: Body) {
        let state = &mut *self.lock();
        if let Some(fingerprint) = &mut state.fingerprint {
            (state.now, route.from.key, route.to.key, std::mem::discriminant(&body), body.payload()).hash(fingerprint);
        }
        state.links.entry((route.from.host, route.to.host)).or_default().push_back((state.now, Packet { route, body }));
    }
}

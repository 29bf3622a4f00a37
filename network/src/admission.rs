//! Admission: who may connect, and how many connections there may be. The first behaviour that is asked.
//!
//! - only keys of the list get past the handshake, and none that is banned
//! - handshakes under way are bounded for each address and in total, so strangers cannot use up sockets

use crate::bounds::{CONNECTIONS_PER_PEER_MAX, PENDING_MAX, PENDING_PER_ADDRESS_MAX};
use libp2p::core::transport::PortUse;
use libp2p::core::{ConnectedPoint, Endpoint};
use libp2p::multiaddr::Protocol;
use libp2p::swarm::{
    ConnectionClosed, ConnectionDenied, ConnectionId, FromSwarm, ListenFailure, NetworkBehaviour, THandler,
    THandlerInEvent, THandlerOutEvent, ToSwarm, dummy,
};
use libp2p::{Multiaddr, PeerId};
use std::collections::HashMap;
use std::convert::Infallible;
use std::net::IpAddr;
use std::task::{Context, Poll};
use std::time::Instant;

/// Why a connection is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub(crate) enum Refusal {
    #[error("the peer's node key is not registered on this chain, and is not in `replicas`")]
    Unknown,
    #[error("the peer is temporarily banned for a protocol violation")]
    Banned,
    #[error("the peer has too many connections")]
    TooManyOfPeer,
    #[error("too many handshakes are in progress")]
    TooManyPending,
}

/// Admits and refuses connections.
#[derive(Debug, Default)]
pub(crate) struct Admission {
    allowed: HashMap<PeerId, Standing>,
    pending: HashMap<ConnectionId, Option<IpAddr>>,
}

#[derive(Debug, Default)]
struct Standing {
    banned_until: Option<Instant>,
    connections: usize,
}

impl Admission {
    pub(crate) fn allow(&mut self, peer: PeerId) {
        self.allowed.entry(peer).or_default();
    }

    pub(crate) fn disallow(&mut self, peer: &PeerId) {
        self.allowed.remove(peer);
    }

    pub(crate) fn ban(&mut self, peer: &PeerId, until: Instant) {
        if let Some(standing) = self.allowed.get_mut(peer) {
            standing.banned_until = Some(until);
        }
    }

    fn check_pending(&self, address: Option<IpAddr>) -> Result<(), Refusal> {
        let same = self.pending.values().filter(|other| **other == address).count();
        if self.pending.len() >= PENDING_MAX || same >= PENDING_PER_ADDRESS_MAX {
            return Err(Refusal::TooManyPending);
        }
        Ok(())
    }

    fn check(&self, peer: &PeerId) -> Result<(), Refusal> {
        let standing = self.allowed.get(peer).ok_or(Refusal::Unknown)?;
        if standing.banned_until.is_some_and(|until| Instant::now() < until) {
            return Err(Refusal::Banned);
        }
        if standing.connections >= CONNECTIONS_PER_PEER_MAX {
            return Err(Refusal::TooManyOfPeer);
        }
        Ok(())
    }
}

fn ip_of(address: &Multiaddr) -> Option<IpAddr> {
    match address.iter().next()? {
        Protocol::Ip4(ip) => Some(ip.into()),
        Protocol::Ip6(ip) => Some(ip.into()),
        _ => None,
    }
}

impl NetworkBehaviour for Admission {
    type ConnectionHandler = dummy::ConnectionHandler;
    type ToSwarm = Infallible;

    fn handle_pending_inbound_connection(
        &mut self,
        connection: ConnectionId,
        _: &Multiaddr,
        remote: &Multiaddr,
    ) -> Result<(), ConnectionDenied> {
        let address = ip_of(remote);
        self.check_pending(address).map_err(ConnectionDenied::new)?;
        self.pending.insert(connection, address);
        Ok(())
    }

    fn handle_established_inbound_connection(
        &mut self,
        connection: ConnectionId,
        peer: PeerId,
        _: &Multiaddr,
        _: &Multiaddr,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        self.pending.remove(&connection);
        self.check(&peer).map_err(ConnectionDenied::new)?;
        Ok(dummy::ConnectionHandler)
    }

    fn handle_established_outbound_connection(
        &mut self,
        _: ConnectionId,
        peer: PeerId,
        _: &Multiaddr,
        _: Endpoint,
        _: PortUse,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        self.check(&peer).map_err(ConnectionDenied::new)?;
        Ok(dummy::ConnectionHandler)
    }

    fn on_swarm_event(&mut self, event: FromSwarm<'_>) {
        match event {
            FromSwarm::ConnectionEstablished(established) => {
                if let Some(standing) = self.allowed.get_mut(&established.peer_id) {
                    standing.connections = standing.connections.saturating_add(1);
                }
            }
            FromSwarm::ConnectionClosed(ConnectionClosed { peer_id, remaining_established, .. }) => {
                if let Some(standing) = self.allowed.get_mut(&peer_id) {
                    standing.connections = remaining_established;
                }
            }
            FromSwarm::ListenFailure(ListenFailure { connection_id, .. }) => {
                self.pending.remove(&connection_id);
            }
            _ => {}
        }
    }

    fn on_connection_handler_event(&mut self, _: PeerId, _: ConnectionId, event: THandlerOutEvent<Self>) {
        match event {}
    }

    fn poll(&mut self, _: &mut Context<'_>) -> Poll<ToSwarm<Self::ToSwarm, THandlerInEvent<Self>>> {
        Poll::Pending
    }
}

/// Whether we dialled, and the far end.
pub(crate) fn far_end(endpoint: &ConnectedPoint) -> (bool, &Multiaddr) {
    match endpoint {
        ConnectedPoint::Dialer { address, .. } => (true, address),
        ConnectedPoint::Listener { send_back_addr, .. } => (false, send_back_addr),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn handshakes_under_way_are_bounded_for_each_address_and_in_total() {
        let mut admission = Admission::default();
        let mut open = |address: String| {
            let address: Multiaddr = address.parse().unwrap();
            let connection = ConnectionId::new_unchecked(admission.pending.len());
            admission.handle_pending_inbound_connection(connection, &address, &address).is_ok()
        };
        let from_one = (0..1_000).filter(|port| open(format!("/ip4/10.0.0.1/tcp/{}", port + 1))).count();
        assert_eq!(from_one, PENDING_PER_ADDRESS_MAX);
        let from_many =
            (0..1_000).filter(|host| open(format!("/ip4/10.1.{}.{}/tcp/1", host / 250, host % 250))).count();
        assert_eq!(from_one + from_many, PENDING_MAX);
    }

    #[test]
    fn a_ban_ends_and_an_unknown_key_stays_unknown() {
        let (known, unknown) = (PeerId::random(), PeerId::random());
        let mut admission = Admission::default();
        admission.allow(known);
        admission.ban(&unknown, Instant::now());
        assert_eq!(admission.check(&unknown), Err(Refusal::Unknown));
        admission.ban(&known, Instant::now() + std::time::Duration::from_secs(60));
        assert_eq!(admission.check(&known), Err(Refusal::Banned));
        admission.ban(&known, Instant::now());
        assert_eq!(admission.check(&known), Ok(()));
        admission.disallow(&known);
        assert_eq!(admission.check(&known), Err(Refusal::Unknown));
    }
}

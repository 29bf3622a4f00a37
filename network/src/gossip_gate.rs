//! Keeps gossip off the connections between a replica and its upstream. The protocol is not offered on them, so a replica
//! can neither publish batches nor take a place in the mesh.

use crate::gossip;
use libp2p::core::Endpoint;
use libp2p::core::transport::PortUse;
use libp2p::swarm::derive_prelude::Either;
use libp2p::swarm::{
    ConnectionDenied, ConnectionId, FromSwarm, NetworkBehaviour, THandler, THandlerInEvent, THandlerOutEvent, ToSwarm,
    dummy,
};
use libp2p::{Multiaddr, PeerId, gossipsub};
use std::collections::HashSet;
use std::ops::{Deref, DerefMut};
use std::task::{Context, Poll};

/// Gossip with everybody but some keys.
pub(crate) struct GossipGate {
    gossip: gossip::Behaviour,
    /// The keys whose new connections get no gossip.
    pub(crate) excluded: HashSet<PeerId>,
    /// The open connections that gossip knows nothing of.
    hidden: HashSet<ConnectionId>,
}

impl GossipGate {
    pub(crate) fn new(gossip: gossip::Behaviour) -> Self {
        Self { gossip, excluded: HashSet::new(), hidden: HashSet::new() }
    }
}

impl Deref for GossipGate {
    type Target = gossip::Behaviour;

    fn deref(&self) -> &Self::Target {
        &self.gossip
    }
}

impl DerefMut for GossipGate {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.gossip
    }
}

impl NetworkBehaviour for GossipGate {
    type ConnectionHandler = Either<THandler<gossip::Behaviour>, dummy::ConnectionHandler>;
    type ToSwarm = gossipsub::Event;

    fn handle_established_inbound_connection(
        &mut self,
        connection: ConnectionId,
        peer: PeerId,
        local: &Multiaddr,
        remote: &Multiaddr,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        if self.excluded.contains(&peer) {
            self.hidden.insert(connection);
            return Ok(Either::Right(dummy::ConnectionHandler));
        }
        self.gossip.handle_established_inbound_connection(connection, peer, local, remote).map(Either::Left)
    }

    fn handle_established_outbound_connection(
        &mut self,
        connection: ConnectionId,
        peer: PeerId,
        address: &Multiaddr,
        role: Endpoint,
        port_use: PortUse,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        if self.excluded.contains(&peer) {
            self.hidden.insert(connection);
            return Ok(Either::Right(dummy::ConnectionHandler));
        }
        self.gossip.handle_established_outbound_connection(connection, peer, address, role, port_use).map(Either::Left)
    }

    fn on_swarm_event(&mut self, event: FromSwarm<'_>) {
        let is_hidden = match &event {
            FromSwarm::ConnectionEstablished(established) => self.hidden.contains(&established.connection_id),
            FromSwarm::AddressChange(change) => self.hidden.contains(&change.connection_id),
            FromSwarm::ConnectionClosed(closed) => self.hidden.remove(&closed.connection_id),
            _ => false,
        };
        if !is_hidden {
            self.gossip.on_swarm_event(event);
        }
    }

    fn on_connection_handler_event(&mut self, peer: PeerId, connection: ConnectionId, event: THandlerOutEvent<Self>) {
        match event {
            Either::Left(event) => self.gossip.on_connection_handler_event(peer, connection, event),
            Either::Right(never) => match never {},
        }
    }

    fn poll(&mut self, context: &mut Context<'_>) -> Poll<ToSwarm<Self::ToSwarm, THandlerInEvent<Self>>> {
        self.gossip.poll(context).map(|event| event.map_in(Either::Left))
    }
}

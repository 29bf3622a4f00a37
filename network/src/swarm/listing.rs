//! The keys that may connect: members' nodes, this node's upstream nodes, and its replicas.

use super::Driver;
use crate::behaviour;
use crate::bounds::PEERS_MAX;
use crate::config::Peer;
use crate::dial::Backoff;
use crate::replication::Role;
use crate::slot::Slot;
use libp2p::PeerId;
use std::collections::HashMap;
use std::time::Instant;

impl Driver {
    pub(super) fn set_allowed(&mut self, peers: &[Peer]) {
        self.members = peers.iter().take(PEERS_MAX).cloned().collect();
        self.apply_lists();
    }

    /// Disconnects every key that is no longer listed or has another role, and admits the others.
    pub(super) fn apply_lists(&mut self) {
        let (now, listed) = (Instant::now(), self.listed());
        let is_gone = |(id, slot): &(&PeerId, &Slot)| listed.get(*id).is_none_or(|(role, _)| *role != slot.role);
        let gone: Vec<PeerId> = self.slots.iter().filter(is_gone).map(|(id, _)| *id).collect();
        for id in gone {
            self.swarm.behaviour_mut().admission.disallow(&id);
            self.swarm.behaviour_mut().gossip.excluded.remove(&id);
            // An error means that it is not connected.
            let _ = self.swarm.disconnect_peer_id(id);
            if let Some(mut slot) = self.slots.remove(&id) {
                self.disconnected(&mut slot);
                self.shared.table_of(slot.role).remove(&slot.record.key);
            }
        }
        for (id, (role, peer)) in listed {
            self.swarm.behaviour_mut().admission.allow(id);
            if role != Role::Member {
                self.swarm.behaviour_mut().gossip.excluded.insert(id);
            }
            let record = self.shared.table_of(role).enter(&peer);
            // An upstream never dials, so its replica has no reason to yield.
            let is_smaller = role == Role::Member && peer.key < self.own_key;
            let slot = self.slots.entry(id).or_insert_with(|| Slot::new(record, Vec::new(), is_smaller, now));
            let published = self.queues.roster.borrow().published_by(&peer.key);
            if published != slot.published && slot.connections.is_empty() {
                slot.dial = Backoff::new(now, is_smaller);
            }
            (slot.role, slot.addresses, slot.published) = (role, peer.addresses, published);
        }
    }

    fn listed(&mut self) -> HashMap<PeerId, (Role, Peer)> {
        let mut listed = HashMap::new();
        for (role, peer) in
            self.queues.roster.borrow_and_update().with_members(&self.members, self.own_key).into_values()
        {
            match behaviour::peer_id(&peer.key) {
                Ok(id) => drop(listed.insert(id, (role, peer))),
                Err(error) => tracing::warn!(peer = %peer.name, %error, "ignoring a peer with an unusable node key"),
            }
        }
        listed
    }
}

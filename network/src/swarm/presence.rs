//! Who is there: what each node publishes of itself, and second processes that come with a peer's key.

use super::Driver;
use crate::bounds::{DIAL_WAIT_FIRST, PRESENCE_EVERY, SILENCE_OF_THE_DEAD};
use crate::quota::Charge;
use crate::replication::Role;
use crate::sync::SyncEvent;
use crate::violation::Violation;
use libp2p::request_response::{Message, OutboundFailure};
use std::sync::PoisonError;
use std::time::Instant;

impl Driver {
    pub(super) fn watch_peers(&mut self, now: Instant) {
        let own = self.shared.presence.read().unwrap_or_else(PoisonError::into_inner).clone();
        let mut duplicates = Vec::new();
        for (peer, slot) in self.slots.iter_mut().filter(|(_, slot)| !slot.connections.is_empty()) {
            if slot.record.bytes_in.get() != slot.heard.0 {
                slot.heard = (slot.record.bytes_in.get(), now);
            }
            // The old connection still speaks long after the new one came, so it is not the same process that restarted.
            if let Some((address, _)) = slot.refused.take_if(|(_, at)| slot.heard.1 > *at + SILENCE_OF_THE_DEAD) {
                slot.record.set_duplicate(address.clone());
                duplicates.push((slot.record.name(), address));
            }
            if slot.role == Role::Member && !own.is_empty() && (own != slot.presence.0 || now >= slot.presence.1) {
                slot.presence = (own.clone(), now + PRESENCE_EVERY);
                self.swarm.behaviour_mut().presence.send_request(peer, own.clone());
            }
        }
        for (name, address) in duplicates {
            self.note(&name, |left_out| {
                tracing::warn!(
                    peer = %name,
                    address,
                    left_out,
                    "rejected a second process that uses this peer's node key"
                );
            });
        }
    }

    pub(super) fn on_presence(&mut self, event: SyncEvent) {
        match event {
            SyncEvent::Message { peer, connection_id, message: Message::Request { request, channel, .. } } => {
                let Some(slot) = self.slots.get(&peer) else { return };
                match slot.record.charge(|quotas| &mut quotas.requests, request.len()) {
                    Charge::Within if slot.connections.iter().any(|known| known.id == connection_id) => {
                        slot.record.set_presence(request);
                        // The codec takes no empty answer.
                        let _ = self.swarm.behaviour_mut().presence.send_response(channel, vec![0]);
                    }
                    Charge::Within | Charge::Over => {}
                    Charge::Flood => self.punish(peer, Violation::Flood),
                }
            }
            SyncEvent::OutboundFailure { peer, error, .. }
                if !matches!(error, OutboundFailure::UnsupportedProtocols) =>
            {
                if let Some(slot) = self.slots.get_mut(&peer) {
                    slot.presence.1 = Instant::now() + DIAL_WAIT_FIRST;
                }
            }
            _ => {}
        }
    }
}

//! Sending and receiving notes. The next ones to a peer wait for its acknowledgement, so they arrive in order.

use super::Driver;
use crate::bounds::DIAL_WAIT_FIRST;
use crate::quota::Charge;
use crate::sync::SyncEvent;
use crate::violation::Violation;
use libp2p::request_response::{Message, OutboundFailure};
use std::time::Instant;

impl Driver {
    pub(super) fn send_notes(&mut self, now: Instant) {
        for (peer, slot) in &mut self.slots {
            if slot.connections.is_empty() || slot.notes.0 > 0 || now < slot.notes.1 {
                continue;
            }
            let unsent = slot.record.notes().take_unsent();
            slot.notes.0 = unsent.len();
            for message in unsent {
                self.swarm.behaviour_mut().notes.send_request(peer, message);
            }
        }
    }

    pub(super) fn on_note(&mut self, event: SyncEvent) {
        let (peer, is_lost) = match event {
            SyncEvent::Message { peer, connection_id, message: Message::Request { request, channel, .. } } => {
                let Some(slot) = self.slots.get(&peer) else { return };
                match slot.record.charge(|quotas| &mut quotas.requests, request.len()) {
                    Charge::Within if slot.connections.iter().any(|known| known.id == connection_id) => {
                        slot.record.notes().receive(&request);
                        // The codec takes no empty answer.
                        let _ = self.swarm.behaviour_mut().notes.send_response(channel, vec![0]);
                    }
                    Charge::Within | Charge::Over => {}
                    Charge::Flood => self.punish(peer, Violation::Flood),
                }
                return;
            }
            SyncEvent::Message { peer, .. } => (peer, false),
            SyncEvent::OutboundFailure { peer, error, .. } => {
                (peer, !matches!(error, OutboundFailure::UnsupportedProtocols))
            }
            SyncEvent::InboundFailure { .. } | SyncEvent::ResponseSent { .. } => return,
        };
        let Some(slot) = self.slots.get_mut(&peer) else { return };
        slot.notes.0 = slot.notes.0.saturating_sub(1);
        if is_lost {
            slot.record.notes().send_again();
            slot.notes.1 = Instant::now() + DIAL_WAIT_FIRST;
        }
    }
}

//! The traffic between replicas and their upstream nodes, checked against each replica's quotas.

use super::Driver;
use crate::behaviour;
use crate::bounds::ANSWERING_PER_PEER_MAX;
use crate::error::RequestError;
use crate::handle::{InboundRequest, ResponseToken};
use crate::quota::Charge;
use crate::replication::{CallToken, InboundCall, Reply, Role, Service};
use crate::sync::{self, SyncEvent};
use crate::violation::Violation;
use libp2p::PeerId;
use libp2p::request_response::{Message, OutboundFailure, ResponseChannel};
use std::sync::Arc;
use syndic_types::signature::PublicKey;
use tokio::sync::oneshot;

impl Driver {
    pub(super) fn role_of(&self, peer: &PeerId) -> Option<Role> {
        self.slots.get(peer).map(|slot| slot.role)
    }

    fn protocol_of(&mut self, service: Service) -> &mut sync::Sync {
        match service {
            Service::Follow => &mut self.swarm.behaviour_mut().follow,
            Service::Forward => &mut self.swarm.behaviour_mut().forward,
        }
    }

    pub(super) fn call(&mut self, to: &PublicKey, service: Service, bytes: Vec<u8>, done: oneshot::Sender<Reply>) {
        let slot = behaviour::peer_id(to).ok().and_then(|peer| Some((peer, self.slots.get(&peer)?)));
        let refused = match slot.filter(|(_, slot)| slot.role == Role::Upstream) {
            None => RequestError::UnknownPeer,
            Some((_, slot)) if slot.connections.is_empty() => RequestError::NotConnected,
            Some((peer, slot)) => {
                slot.record.bytes_out.add_bytes(bytes.len());
                let id = self.protocol_of(service).send_request(&peer, bytes);
                self.calling.insert((service, id), done);
                return;
            }
        };
        // The caller may have given up.
        let _ = done.send(Err(refused));
    }

    pub(super) fn reply(&mut self, token: CallToken, bytes: Vec<u8>) {
        if let Some(slot) = self.slots.get(&token.caller) {
            // An excess is noticed at the next call.
            slot.record.charge(|quotas| &mut quotas.replies, bytes.len());
            slot.record.bytes_out.add_bytes(bytes.len());
        }
        token.channel.send(Some(self.protocol_of(token.service)), bytes);
    }

    pub(super) fn on_service(&mut self, service: Service, event: SyncEvent) {
        let (id, reply) = match event {
            SyncEvent::Message { peer, message: Message::Request { request, channel, .. }, .. } => {
                return self.on_call(peer, service, request, channel);
            }
            SyncEvent::Message { peer, message: Message::Response { request_id, response }, .. } => {
                if let Some(slot) = self.slots.get(&peer) {
                    slot.record.bytes_in.add_bytes(response.len());
                }
                (request_id, Ok(response))
            }
            SyncEvent::OutboundFailure { request_id, error, .. } => {
                let error = match error {
                    OutboundFailure::Timeout => RequestError::TimedOut,
                    OutboundFailure::DialFailure | OutboundFailure::ConnectionClosed => RequestError::NotConnected,
                    OutboundFailure::UnsupportedProtocols | OutboundFailure::Io(_) => RequestError::Refused,
                };
                (request_id, Err(error))
            }
            SyncEvent::InboundFailure { .. } | SyncEvent::ResponseSent { .. } => return,
        };
        if let Some(done) = self.calling.remove(&(service, id)) {
            let _ = done.send(reply);
        }
    }

    fn on_call(&mut self, peer: PeerId, service: Service, bytes: Vec<u8>, channel: ResponseChannel<Vec<u8>>) {
        let Some(slot) = self.slots.get(&peer) else { return };
        slot.record.bytes_in.add_bytes(bytes.len());
        match slot.record.charge(|quotas| &mut quotas.calls, bytes.len()) {
            Charge::Within => {}
            Charge::Over => return self.shared.counters.over_quota.add(1),
            Charge::Flood => return self.punish(peer, Violation::Flood),
        }
        let queues = self.queues.replicas.as_ref().filter(|_| slot.role == Role::Replica);
        let queue = match service {
            Service::Follow if slot.record.charge(|quotas| &mut quotas.replies, 0) != Charge::Within => None,
            Service::Follow => queues.map(|queues| &queues.follow),
            Service::Forward => queues.map(|queues| &queues.forward),
        };
        let is_taken = queue.zip(Arc::clone(&slot.calls).try_acquire_owned().ok()).is_some_and(|(queue, open)| {
            let token = CallToken { service, caller: peer, channel: sync::ReplyTo::Stream(channel), _open: open };
            queue.try_send(InboundCall { token, from: slot.record.key, bytes }).is_ok()
        });
        self.shared.counters.requests_refused.add(u64::from(!is_taken));
    }

    /// Takes a replica's request of the sync protocol, and gives back any other event.
    pub(super) fn divert_replica_request(&mut self, event: SyncEvent) -> Option<SyncEvent> {
        match event {
            SyncEvent::Message { peer, message: Message::Request { request_id, request, channel }, .. }
                if self.role_of(&peer) == Some(Role::Replica) =>
            {
                if self.on_replica_request(peer, &request, channel) {
                    self.answering.insert(request_id, peer);
                }
                None
            }
            other => Some(other),
        }
    }

    /// Returns whether the request was queued.
    fn on_replica_request(&mut self, peer: PeerId, bytes: &[u8], channel: ResponseChannel<Vec<u8>>) -> bool {
        let Some(slot) = self.slots.get_mut(&peer) else { return false };
        slot.record.bytes_in.add_bytes(bytes.len());
        let violation =
            match (slot.record.charge(|quotas| &mut quotas.requests, bytes.len()), sync::decode_request(bytes)) {
                (Charge::Flood, _) => Violation::Flood,
                (_, None) => Violation::Undecodable,
                (Charge::Over, _) => {
                    self.shared.counters.over_quota.add(1);
                    return false;
                }
                (Charge::Within, Some(request)) => {
                    let inbound = InboundRequest {
                        token: ResponseToken { asker: peer, channel: sync::ReplyTo::Stream(channel) },
                        from: slot.record.key,
                        request,
                    };
                    let is_taken = slot.record.charge(|quotas| &mut quotas.answers, 0) == Charge::Within
                        && slot.answering < ANSWERING_PER_PEER_MAX
                        && self
                            .queues
                            .replicas
                            .as_ref()
                            .is_some_and(|queues| queues.requests.try_send(inbound).is_ok());
                    slot.answering = slot.answering.saturating_add(usize::from(is_taken));
                    self.shared.counters.requests_in.add(1);
                    self.shared.counters.requests_refused.add(u64::from(!is_taken));
                    return is_taken;
                }
            };
        self.punish(peer, violation);
        false
    }
}

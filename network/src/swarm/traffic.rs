//! What passes through the swarm's task: batches, questions and answers, each checked against its peer's quota.

use super::{Answer, Driver};
use crate::bounds::{ANSWERING_PER_PEER_MAX, ASKING_PER_PEER_MAX, UNVERIFIED_BATCH_BYTES_MIN};
use crate::error::{PublishError, RequestError};
use crate::handle::{BatchToken, InboundBatch, InboundRequest, ResponseToken, Verdict};
use crate::quota::Charge;
use crate::sync::SyncEvent;
use crate::violation::Violation;
use crate::{behaviour, sync};
use libp2p::PeerId;
use libp2p::gossipsub::{self, MessageAcceptance, MessageId};
use libp2p::request_response::{InboundRequestId, Message, OutboundFailure, OutboundRequestId};
use std::sync::Arc;
use std::time::Instant;
use syndic_types::batch::BATCH_BYTES_MAX;
use syndic_types::codec;
use syndic_types::message::Request;
use syndic_types::signature::PublicKey;
use tokio::sync::oneshot;

impl Driver {
    pub(super) fn publish(&mut self, bytes: Vec<u8>) -> Result<(), PublishError> {
        let size = bytes.len();
        match self.swarm.behaviour_mut().gossip.publish(self.topic.clone(), bytes) {
            Ok(_) | Err(gossipsub::PublishError::Duplicate) => Ok(()),
            Err(gossipsub::PublishError::NoPeersSubscribedToTopic) => Err(PublishError::NoPeers),
            Err(gossipsub::PublishError::MessageTooLarge) => {
                Err(PublishError::TooLarge { bytes: size, max: BATCH_BYTES_MAX })
            }
            Err(_) => Err(PublishError::Busy),
        }
    }

    pub(super) fn judge(&mut self, token: &BatchToken, verdict: Verdict) {
        if verdict != Verdict::Accept || !self.relay.delay(Instant::now(), &token.id, token.source, token.bytes) {
            self.accept(&token.id, token.source, verdict);
        }
    }

    /// Forwards the delayed batches to the peers that have not declined them.
    pub(super) fn relay_due(&mut self, now: Instant) {
        while let Some((id, source)) = self.relay.next_due(now) {
            self.accept(&id, source, Verdict::Accept);
        }
    }

    fn accept(&mut self, id: &MessageId, source: PeerId, verdict: Verdict) {
        let acceptance = match verdict {
            Verdict::Accept => MessageAcceptance::Accept,
            Verdict::Ignore => MessageAcceptance::Ignore,
            Verdict::Reject => MessageAcceptance::Reject,
        };
        let gossip = &mut self.swarm.behaviour_mut().gossip;
        // False where the verdict came so late that the batch is no longer in the cache: then nobody lacks it.
        let _ = gossip.report_message_validation_result(id, &source, acceptance);
        if verdict == Verdict::Reject {
            self.punish(source, Violation::InvalidBatch);
        }
    }

    pub(super) fn ask(&mut self, to: &PublicKey, request: Request, done: oneshot::Sender<Answer>) {
        let slot = behaviour::peer_id(to).ok().and_then(|peer| Some((peer, self.slots.get_mut(&peer)?)));
        let refused = match slot {
            None => RequestError::UnknownPeer,
            Some((_, slot)) if slot.connections.is_empty() => RequestError::NotConnected,
            Some((_, slot)) if slot.asking >= ASKING_PER_PEER_MAX => RequestError::Busy,
            Some((peer, slot)) => {
                slot.asking = slot.asking.saturating_add(1);
                let bytes = codec::encode(&request);
                slot.record.bytes_out.add_bytes(bytes.len());
                self.shared.counters.requests_out.add(1);
                let id = self.swarm.behaviour_mut().sync.send_request(&peer, bytes);
                self.asked.insert(id, (peer, done));
                return;
            }
        };
        // The asker may have given up.
        let _ = done.send(Err(refused));
    }

    pub(super) fn on_gossip(&mut self, event: gossipsub::Event) {
        let gossipsub::Event::Message { propagation_source: source, message_id: id, message } = event else { return };
        let Some(slot) = self.slots.get(&source) else { return self.accept(&id, source, Verdict::Ignore) };
        let bytes = message.data;
        slot.record.bytes_in.add_bytes(bytes.len());
        let charge = slot.record.charge(|quotas| &mut quotas.batches, bytes.len());
        let counters = &self.shared.counters;
        if bytes.len() > BATCH_BYTES_MAX {
            self.accept(&id, source, Verdict::Ignore);
            return self.punish(source, Violation::Undecodable);
        }
        if slot.record.charge(|quotas| &mut quotas.gossip, 0) == Charge::Flood {
            self.accept(&id, source, Verdict::Ignore);
            return self.punish(source, Violation::Flood);
        }
        if charge != Charge::Within {
            // It may only pass on what others flood it with, so it is not blamed for such a number.
            counters.over_quota.add(1);
            return self.accept(&id, source, Verdict::Ignore);
        }
        counters.batches_in.add(1);
        let size = u32::try_from(bytes.len().max(UNVERIFIED_BATCH_BYTES_MIN)).unwrap_or(u32::MAX);
        let Ok(open) = Arc::clone(&slot.verdicts).try_acquire_many_owned(size) else {
            counters.batches_dropped.add(1);
            return self.accept(&id, source, Verdict::Ignore);
        };
        let token = BatchToken { id, source, bytes: bytes.len(), _open: open };
        let batch = InboundBatch { token, from: slot.record.key, bytes };
        if let Err(error) = self.queues.batches.try_send(batch) {
            counters.batches_dropped.add(1);
            let batch = error.into_inner();
            self.judge(&batch.token, Verdict::Ignore);
        }
    }

    pub(super) fn on_sync(&mut self, event: SyncEvent) {
        match event {
            SyncEvent::Message { peer, message: Message::Request { request_id, request, channel }, .. } => {
                self.on_request(
                    peer,
                    request_id,
                    &request,
                    ResponseToken { asker: peer, channel: sync::ReplyTo::Stream(channel) },
                );
            }
            SyncEvent::Message { peer, message: Message::Response { request_id, response }, .. } => {
                if let Some(slot) = self.slots.get(&peer) {
                    slot.record.bytes_in.add_bytes(response.len());
                }
                self.answered(request_id, Ok(response));
            }
            SyncEvent::OutboundFailure { request_id, error, .. } => {
                let error = match error {
                    OutboundFailure::Timeout => RequestError::TimedOut,
                    OutboundFailure::DialFailure | OutboundFailure::ConnectionClosed => RequestError::NotConnected,
                    OutboundFailure::UnsupportedProtocols => RequestError::Refused,
                    OutboundFailure::Io(_) => RequestError::Refused,
                };
                self.answered(request_id, Err(error));
            }
            SyncEvent::InboundFailure { request_id, .. } | SyncEvent::ResponseSent { request_id, .. } => {
                self.no_longer_answering(request_id);
            }
        }
    }

    fn on_request(&mut self, peer: PeerId, id: InboundRequestId, bytes: &[u8], token: ResponseToken) {
        let Some(slot) = self.slots.get_mut(&peer) else { return };
        let counters = &self.shared.counters;
        slot.record.bytes_in.add_bytes(bytes.len());
        match slot.record.charge(|quotas| &mut quotas.requests, bytes.len()) {
            Charge::Within => {}
            Charge::Over => return counters.over_quota.add(1),
            Charge::Flood => return self.punish(peer, Violation::Flood),
        }
        let Some(request) = sync::decode_request(bytes) else { return self.punish(peer, Violation::Undecodable) };
        counters.requests_in.add(1);
        let inbound = InboundRequest { token, from: slot.record.key, request };
        let has_had_enough = slot.record.charge(|quotas| &mut quotas.answers, 0) != Charge::Within;
        if has_had_enough || slot.answering >= ANSWERING_PER_PEER_MAX || self.queues.requests.try_send(inbound).is_err()
        {
            counters.requests_refused.add(1);
            return;
        }
        slot.answering = slot.answering.saturating_add(1);
        self.answering.insert(id, peer);
    }

    fn no_longer_answering(&mut self, id: InboundRequestId) {
        if let Some(slot) = self.answering.remove(&id).and_then(|peer| self.slots.get_mut(&peer)) {
            slot.answering = slot.answering.saturating_sub(1);
        }
    }

    fn answered(&mut self, id: OutboundRequestId, answer: Answer) {
        let Some((peer, done)) = self.asked.remove(&id) else { return };
        if let Some(slot) = self.slots.get_mut(&peer) {
            slot.asking = slot.asking.saturating_sub(1);
        }
        // The asker may have given up.
        let _ = done.send(answer);
    }
}

//! Consensus messages, gossip and requests over in-memory connections, in their wire encoding.

use super::endpoint::Endpoint;
use super::{Body, Route};
use crate::behaviour::peer_id;
use crate::bounds::{ASKING_PER_PEER_MAX, BATCHES_QUEUED_MAX, FORWARD_TIMEOUT};
use crate::error::{PublishError, RequestError};
use crate::handle::{Answer, BatchToken, InboundBatch, InboundMessage, InboundRequest, ResponseToken, Verdict};
use crate::replication::{CallToken, InboundCall, Role, Service};
use crate::sync::{ReplyTo, decode_request};
use crate::violation::Violation;
use libp2p::gossipsub::MessageId;
use std::collections::{BTreeMap, HashMap};
use std::hash::{DefaultHasher, Hasher};
use std::sync::Arc;
use std::time::Duration;
use syndic_types::codec;
use syndic_types::message::MESSAGE_BYTES_MAX;
use syndic_types::signature::PublicKey;
use tokio::sync::{Semaphore, oneshot};
use tokio::time::Instant;

/// How long a batch is recognised as a duplicate.
const SEEN_FOR: Duration = Duration::from_secs(60);

pub(super) struct Traffic {
    /// Recent batches, with the time of their arrival and their sender.
    seen: HashMap<MessageId, (Instant, PublicKey, Arc<[u8]>)>,
    /// This node's open requests, with their deadlines.
    requests: BTreeMap<u64, (PublicKey, Instant, oneshot::Sender<Answer>)>,
    /// Bounds the batches and calls that the node is working on.
    open: Arc<Semaphore>,
}

impl Default for Traffic {
    fn default() -> Self {
        Self { seen: HashMap::new(), requests: BTreeMap::new(), open: Arc::new(Semaphore::new(BATCHES_QUEUED_MAX)) }
    }
}

impl Traffic {
    pub(super) fn expire(&mut self) {
        let now = Instant::now();
        self.seen.retain(|_, (at, ..)| now < *at + SEEN_FOR);
        self.fail(RequestError::TimedOut, |_, deadline| deadline <= now);
    }

    pub(super) fn on_closed(&mut self, key: PublicKey) {
        self.fail(RequestError::NotConnected, |to, _| to == key);
    }

    pub(super) fn on_response(&mut self, id: u64, bytes: Option<Vec<u8>>) {
        if let Some((.., done)) = self.requests.remove(&id) {
            let _ = done.send(bytes.ok_or(RequestError::Refused));
        }
    }

    fn fail(&mut self, error: RequestError, has_failed: impl Fn(PublicKey, Instant) -> bool) {
        for (id, (to, deadline, done)) in std::mem::take(&mut self.requests) {
            if has_failed(to, deadline) {
                let _ = done.send(Err(error));
            } else {
                self.requests.insert(id, (to, deadline, done));
            }
        }
    }
}

impl Endpoint {
    pub(super) fn on_frames(&mut self, from: PublicKey, mut bytes: &[u8]) {
        while let Some((length, rest)) = bytes.split_first_chunk()
            && let Some((frame, rest)) = rest.split_at_checked(u32::from_be_bytes(*length) as usize)
        {
            let Ok(message) = codec::decode(frame, MESSAGE_BYTES_MAX) else {
                return self.ban(from, Violation::Undecodable);
            };
            self.listed.get(&from).inspect(|peer| peer.record.note_read(&message));
            // The queue fills only during state sync, when nothing reads it.
            let _ = self.queues.messages.try_send(InboundMessage { from, message });
            bytes = rest;
        }
    }

    pub(super) fn publish(&mut self, bytes: Vec<u8>) -> Result<(), PublishError> {
        let mut hasher = DefaultHasher::new();
        hasher.write(&bytes);
        let (id, own, bytes) =
            (MessageId::new(&hasher.finish().to_le_bytes()), self.config.identity.public(), bytes.into());
        if !self.traffic.seen.contains_key(&id) && self.flood(&id, own, &bytes) == 0 {
            return Err(PublishError::NoPeers);
        }
        self.traffic.seen.entry(id).or_insert((Instant::now(), own, bytes));
        Ok(())
    }

    /// Sends a batch to every connected member but its source. Returns their number.
    fn flood(&self, id: &MessageId, source: PublicKey, bytes: &Arc<[u8]>) -> usize {
        let members = self.listed.values().filter(|peer| peer.role == Role::Member && peer.record.key != source);
        let routes: Vec<Route> = members.filter_map(|peer| Some(peer.connection.as_ref()?.route)).collect();
        routes.iter().for_each(|route| self.switch.send(*route, Body::Batch(id.clone(), bytes.clone())));
        routes.len()
    }

    pub(super) fn on_batch(&mut self, from: PublicKey, id: MessageId, bytes: Arc<[u8]>) {
        if !self.traffic.seen.contains_key(&id)
            && let (Ok(source), Ok(open)) = (peer_id(&from), self.traffic.open.clone().try_acquire_owned())
        {
            let token = BatchToken { id: id.clone(), source, bytes: bytes.len(), _open: open };
            let _ = self.queues.batches.try_send(InboundBatch { token, from, bytes: bytes.to_vec() });
            self.traffic.seen.insert(id, (Instant::now(), from, bytes));
        }
    }

    pub(super) fn on_verdict(&mut self, token: &BatchToken, verdict: Verdict) {
        let Some((_, source, bytes)) = self.traffic.seen.get(&token.id) else { return };
        match verdict {
            Verdict::Accept => _ = self.flood(&token.id, *source, bytes),
            Verdict::Ignore => {}
            Verdict::Reject => self.ban(*source, Violation::InvalidBatch),
        }
    }

    pub(super) fn request(
        &mut self,
        to: PublicKey,
        service: Option<Service>,
        bytes: Vec<u8>,
        done: oneshot::Sender<Answer>,
    ) {
        let serves = |role| role == Role::Upstream || (role == Role::Member && service.is_none());
        let open = self.traffic.requests.values().filter(|(peer, ..)| *peer == to).count();
        let refused = match self.listed.get(&to).filter(|peer| serves(peer.role)).map(|peer| &peer.connection) {
            None => RequestError::UnknownPeer,
            Some(None) => RequestError::NotConnected,
            Some(Some(_)) if service.is_none() && open >= ASKING_PER_PEER_MAX => RequestError::Busy,
            Some(Some(connection)) => {
                let timeout =
                    if service == Some(Service::Forward) { FORWARD_TIMEOUT } else { self.config.request_timeout };
                let id = self.switch.next_id();
                self.traffic.requests.insert(id, (to, Instant::now() + timeout, done));
                return self.switch.send(connection.route, Body::Request(id, service, bytes));
            }
        };
        let _ = done.send(Err(refused));
    }

    /// Queues a request for the node. Dropping its reply channel, here or there, refuses it.
    pub(super) fn on_request(&mut self, back: Route, role: Role, id: u64, service: Option<Service>, bytes: Vec<u8>) {
        let ((reply, replied), switch) = (futures::channel::oneshot::channel(), self.switch.clone());
        tokio::spawn(async move { switch.send(back, Body::Response(id, replied.await.ok())) });
        let (from, channel) = (back.to.key, ReplyTo::Memory(reply));
        let Ok(caller) = peer_id(&from) else { return };
        let of_replica = self.queues.replicas.as_ref().filter(|_| role == Role::Replica);
        match (service, of_replica) {
            (None, None) if role == Role::Replica => {}
            (None, _) => {
                let Some(request) = decode_request(&bytes) else { return self.ban(from, Violation::Undecodable) };
                let queue = of_replica.map_or(&self.queues.requests, |queues| &queues.requests);
                let _ =
                    queue.try_send(InboundRequest { token: ResponseToken { asker: caller, channel }, from, request });
            }
            (Some(service), Some(queues)) => {
                let Ok(open) = self.traffic.open.clone().try_acquire_owned() else { return };
                let queue = if service == Service::Follow { &queues.follow } else { &queues.forward };
                let _ = queue.try_send(InboundCall {
                    token: CallToken { service, caller, channel, _open: open },
                    from,
                    bytes,
                });
            }
            (Some(_), None) => {}
        }
    }
}

//! Gossip of batches.
//!
//! - a message is named by the hash of its bytes and carries neither source nor signature: the batch inside is
//!   signed by its author, and whoever repeats its bytes repeats the same message
//! - a batch is forwarded only after the node found it valid
//! - the author sends to everybody who is connected, and the node has a batch forwarded only if that may not be everybody;
//!   receivers tell each other which large batches they have, so that those are seldom forwarded in vain
//! - the protocol keeps the library's names, since under a name of its own it would leave that out; the chain is in
//!   the handshake and in the topic

use crate::bounds::{GOSSIP_CONTROL_BYTES_MAX, GOSSIP_FRAME_BYTES_MAX, GOSSIP_QUEUED_MAX, LARGE_BATCH_BYTES};
use libp2p::core::ConnectedPoint;
use libp2p::gossipsub::{
    self, ConfigBuilder, DataTransform, IdentTopic, IdentityTransform, Message, MessageAuthenticity, MessageId,
    PeerScoreParams, PeerScoreThresholds, RawMessage, TopicHash, TopicScoreParams, ValidationMode,
    WhitelistSubscriptionFilter,
};
use libp2p::swarm::behaviour::ConnectionEstablished;
use libp2p::swarm::{ConnectionId, FromSwarm, NetworkBehaviour};
use libp2p::{Multiaddr, PeerId};
use std::io;
use std::time::Duration;
use syndic_types::genesis::ChainId;
use syndic_types::hash::{self, Context};

/// Below this a peer's gossip is not even read, and the peer is disconnected: after about 330 breaches of the
/// protocol within seconds (grafts against a back-off, promises of messages that never come). An honest peer whose
/// link is overloaded breaks a promise now and then; who invents ids breaks a thousand a second.
pub(crate) const SCORE_MIN: f64 = -1_000.0;

/// Gossip that knows one topic: a peer's wish for any other is not even remembered, so that what peers can make this
/// node remember does not grow with what they ask for.
pub(crate) type Behaviour = gossipsub::Behaviour<BatchesOnly, WhitelistSubscriptionFilter>;

/// Refuses what is of another topic or has a key beside its bytes, before anything of it is remembered. The library would keep the id
/// of the one, and pass on the other, padded to a size at which the next peer ends the stream.
pub(crate) struct BatchesOnly(TopicHash);

impl DataTransform for BatchesOnly {
    fn inbound_transform(&self, message: RawMessage) -> io::Result<Message> {
        if message.topic != self.0 || message.key.is_some() {
            return Err(io::ErrorKind::InvalidData.into());
        }
        IdentityTransform.inbound_transform(message)
    }

    fn outbound_transform(&self, _: &TopicHash, data: Vec<u8>) -> io::Result<Vec<u8>> {
        Ok(data)
    }
}

/// The topic of a chain's batches.
pub(crate) fn topic(chain: ChainId) -> IdentTopic {
    IdentTopic::new(format!("syndic/{chain}/batches/1"))
}

fn message_id(message: &Message) -> MessageId {
    MessageId::new(hash::hash(Context::Batch, &message.data).as_bytes())
}

/// The behaviour, subscribed to the chain's topic.
///
/// # Errors
/// Parameters that the library refuses: our own mistake.
pub(crate) fn behaviour(chain: ChainId) -> Result<Behaviour, String> {
    let config = ConfigBuilder::default()
        .validation_mode(ValidationMode::Anonymous)
        .validate_messages()
        .message_id_fn(message_id)
        .max_transmit_size(GOSSIP_FRAME_BYTES_MAX)
        .max_control_message_size(GOSSIP_CONTROL_BYTES_MAX)
        .max_publish_messages(64)
        .max_control_messages_sent(1000)
        .flood_publish(true)
        .idontwant_message_size_threshold(LARGE_BATCH_BYTES)
        .mesh_n_low(6)
        .mesh_n(12)
        .mesh_n_high(24)
        .mesh_outbound_min(2)
        .heartbeat_initial_delay(Duration::from_millis(200))
        .heartbeat_interval(Duration::from_secs(1))
        .history_length(4)
        .history_gossip(3)
        .duplicate_cache_time(Duration::from_secs(120))
        .connection_handler_queue_len(GOSSIP_QUEUED_MAX)
        .forward_queue_duration(Duration::from_secs(3))
        .publish_queue_duration(Duration::from_secs(5))
        .build()
        .map_err(|error| error.to_string())?;
    let topics = WhitelistSubscriptionFilter([topic(chain).hash()].into());
    let only = BatchesOnly(topic(chain).hash());
    let mut gossip =
        Behaviour::new_with_subscription_filter_and_transform(MessageAuthenticity::Anonymous, config, topics, only)
            .map_err(str::to_owned)?;
    gossip.with_peer_score(score(chain), thresholds())?;
    gossip.subscribe(&topic(chain)).map_err(|error| error.to_string())?;
    Ok(gossip)
}

/// Only misbehaviour counts. Being slow, being quiet and sharing an address are no faults in a consortium, where
/// every node is known by its key; and what a batch is worth, the node judges.
fn score(chain: ChainId) -> PeerScoreParams {
    let batches = TopicScoreParams {
        topic_weight: 1.0,
        time_in_mesh_weight: 0.0,
        first_message_deliveries_weight: 0.0,
        mesh_message_deliveries_weight: 0.0,
        mesh_failure_penalty_weight: 0.0,
        invalid_message_deliveries_weight: -10.0,
        invalid_message_deliveries_decay: 0.9,
        ..TopicScoreParams::default()
    };
    PeerScoreParams {
        topics: [(topic(chain).hash(), batches)].into(),
        app_specific_weight: 0.0,
        ip_colocation_factor_weight: 0.0,
        slow_peer_weight: 0.0,
        behaviour_penalty_weight: -1.0,
        behaviour_penalty_threshold: 300.0,
        behaviour_penalty_decay: 0.9,
        decay_interval: Duration::from_secs(1),
        retain_score: Duration::from_secs(600),
        ..PeerScoreParams::default()
    }
}

fn thresholds() -> PeerScoreThresholds {
    PeerScoreThresholds {
        gossip_threshold: SCORE_MIN / 4.0,
        publish_threshold: SCORE_MIN / 2.0,
        graylist_threshold: SCORE_MIN,
        ..PeerScoreThresholds::default()
    }
}

/// Tells a peer again that this node wants batches. The library does so on a first connection only, which may be one that the peer's
/// last process left behind, or the one of two that was closed.
pub(crate) fn subscribe_again(gossip: &mut Behaviour, peer_id: PeerId, connection_id: ConnectionId) {
    let endpoint = &ConnectedPoint::Listener { local_addr: Multiaddr::empty(), send_back_addr: Multiaddr::empty() };
    let first = ConnectionEstablished { peer_id, connection_id, endpoint, failed_addresses: &[], other_established: 0 };
    gossip.on_swarm_event(FromSwarm::ConnectionEstablished(first));
}

/// Whether a peer's score has fallen so far that it is disconnected.
pub(crate) fn is_hopeless(gossip: &Behaviour, peer: &PeerId) -> bool {
    gossip.peer_score(peer).is_some_and(|score| score < SCORE_MIN)
}

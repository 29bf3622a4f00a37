//! The behaviours of a connection, and the transport under them.
#![expect(unreachable_code, reason = "libp2p derives code for the events of behaviours that have none")]

use crate::admission::Admission;
use crate::bounds::{
    CALLS_PER_REPLICA_MAX, FOLLOW_STREAMS_MAX, FORWARD_BYTES_MAX, FORWARD_TIMEOUT, HANDSHAKE_TIMEOUT, NOTE_STREAMS_MAX,
    PING_INTERVAL, PING_TIMEOUT, REQUEST_BYTES_MAX, STREAMS_PER_CONNECTION_MAX, UNACKNOWLEDGED_MAX,
};
use crate::config::NetworkConfig;
use crate::error::NetworkError;
use crate::gossip_gate::GossipGate;
use crate::notes::NOTE_BYTES_MAX;
use crate::streams::Streams;
use crate::sync::SyncCodec;
use crate::throttle::Throttled;
use crate::{gossip, sync};
use libp2p::core::upgrade::Version;
use libp2p::identity::{Keypair, ed25519};
use libp2p::swarm::NetworkBehaviour;
use libp2p::{PeerId, StreamProtocol, Swarm, SwarmBuilder, Transport, noise, ping, tcp, yamux};
use std::num::NonZeroU8;
use std::time::Duration;
use syndic_types::genesis::ChainId;
use syndic_types::message::ANSWER_BYTES_MAX;
use syndic_types::signature::{PublicKey, SecretKey};

/// In the order in which they are asked.
#[derive(NetworkBehaviour)]
pub(crate) struct Behaviour {
    pub(crate) admission: Admission,
    pub(crate) streams: Streams,
    pub(crate) sync: sync::Sync,
    pub(crate) presence: sync::Sync,
    pub(crate) notes: sync::Sync,
    pub(crate) follow: sync::Sync,
    pub(crate) forward: sync::Sync,
    pub(crate) gossip: GossipGate,
    pub(crate) ping: ping::Behaviour,
}

/// The libp2p name of a key.
///
/// # Errors
/// Bytes that are no point of the curve.
pub(crate) fn peer_id(key: &PublicKey) -> Result<PeerId, NetworkError> {
    let key = ed25519::PublicKey::try_from_bytes(key.as_bytes())
        .map_err(|error| NetworkError::Identity { reason: error.to_string() })?;
    Ok(libp2p::identity::PublicKey::from(key).to_peer_id())
}

fn keypair(identity: &SecretKey) -> Result<Keypair, NetworkError> {
    let mut seed = identity.seed();
    Keypair::ed25519_from_bytes(&mut seed).map_err(|error| NetworkError::Identity { reason: error.to_string() })
}

/// The name of a protocol of a chain, such as `/syndic/<chain>/agreement/1`.
fn protocol(chain: ChainId, name: &str) -> Result<StreamProtocol, NetworkError> {
    let setup = |error: libp2p::swarm::InvalidProtocol| NetworkError::Setup { reason: error.to_string() };
    StreamProtocol::try_from_owned(format!("/syndic/{chain}/{name}/1")).map_err(setup)
}

/// Lets the system end a connection that carries nothing any more (TCP's user timeout, RFC 9293, section 3.10.8). Closing it from
/// above is not enough: that first sends what is queued, for which a dead link has no room, and until then nobody dials anew.
fn with_deadline(stream: tcp::tokio::TcpStream) -> tcp::tokio::TcpStream {
    #[cfg(target_os = "linux")]
    if let Err(error) = socket2::SockRef::from(&stream.0).set_tcp_user_timeout(Some(UNACKNOWLEDGED_MAX)) {
        tracing::debug!("failed to set the TCP user timeout on a connection: {error}");
    }
    stream
}

/// TCP without delay and throttled, Noise whose prologue is the chain (so nodes of two chains cannot finish a handshake), Yamux.
///
/// # Errors
/// An unusable key, or parameters that the libraries refuse.
pub(crate) fn swarm(config: &NetworkConfig) -> Result<Swarm<Behaviour>, NetworkError> {
    let setup = |reason: String| NetworkError::Setup { reason };
    let chain = config.chain;
    let follow = SyncCodec { request_bytes_max: REQUEST_BYTES_MAX, answer_bytes_max: ANSWER_BYTES_MAX };
    let forward = SyncCodec { request_bytes_max: FORWARD_BYTES_MAX, answer_bytes_max: ANSWER_BYTES_MAX };
    let notes = SyncCodec { request_bytes_max: NOTE_BYTES_MAX + 1, answer_bytes_max: 1 };
    let behaviour = Behaviour {
        admission: Admission::default(),
        streams: Streams::new(protocol(chain, "agreement")?),
        sync: sync::behaviour(protocol(chain, "sync")?, config.request_timeout, ANSWER_BYTES_MAX),
        presence: sync::behaviour(protocol(chain, "presence")?, config.request_timeout, 1),
        notes: sync::with_limits(protocol(chain, "notes")?, config.request_timeout, NOTE_STREAMS_MAX, notes),
        follow: sync::with_limits(protocol(chain, "follow")?, config.request_timeout, FOLLOW_STREAMS_MAX, follow),
        forward: sync::with_limits(protocol(chain, "forward")?, FORWARD_TIMEOUT, CALLS_PER_REPLICA_MAX, forward),
        gossip: GossipGate::new(gossip::behaviour(chain).map_err(setup)?),
        ping: ping::Behaviour::new(ping::Config::new().with_interval(PING_INTERVAL).with_timeout(PING_TIMEOUT)),
    };
    let prologue = format!("syndic {chain}").into_bytes();
    let noise = move |keypair: &Keypair| noise::Config::new(keypair).map(|config| config.with_prologue(prologue));
    let yamux = || {
        let mut config = yamux::Config::default();
        config.set_max_num_streams(STREAMS_PER_CONNECTION_MAX);
        config
    };
    let transport = |keypair: &Keypair| {
        let streams = tcp::tokio::Transport::new(tcp::Config::default().nodelay(true));
        let throttled = streams.map(|stream, _| Throttled::new(with_deadline(stream))).upgrade(Version::V1Lazy);
        Ok::<_, Box<dyn std::error::Error + Send + Sync>>(throttled.authenticate(noise(keypair)?).multiplex(yamux()))
    };
    let Ok(builder) = SwarmBuilder::with_existing_identity(keypair(&config.identity)?)
        .with_tokio()
        .with_other_transport(transport)
        .map_err(|error| setup(error.to_string()))?
        .with_behaviour(|_| behaviour);
    let swarm = builder
        .with_swarm_config(|swarm| {
            swarm
                .with_idle_connection_timeout(Duration::from_secs(60))
                .with_max_negotiating_inbound_streams(STREAMS_PER_CONNECTION_MAX)
                .with_dial_concurrency_factor(NonZeroU8::MIN)
        })
        .with_connection_timeout(HANDSHAKE_TIMEOUT)
        .build();
    Ok(swarm)
}

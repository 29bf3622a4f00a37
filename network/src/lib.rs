//! Who may speak, and what is carried between nodes: agreement messages on direct streams, batches by gossip,
//! questions and answers for those who catch up. Nothing here knows a rule about votes or money.
//!
//! - a connection stands only with a node key of the configured list, on the same chain;
//! - every queue, table and frame has a bound (`bounds`), every peer its quotas, and what is dropped is counted;
//! - the three kinds of traffic leave through queues of their own, so that none delays another;
//! - nothing that a peer sends can panic: it is refused, counted, and ends the connection for a while.

mod bounds;
mod config;
mod error;
mod handle;

mod behaviour;
#[doc(hidden)]
pub mod memory;
mod succession;
mod swarm;

mod admission;
mod dial;
mod gossip;
mod gossip_gate;
mod notes;
mod outbox;
mod peers;
mod published;
mod quiet;
mod quota;
mod replication;
mod slot;
mod streams;
mod sync;
mod throttle;
mod violation;

pub mod decoders;

pub use config::{NetworkConfig, Peer};
pub use error::{NetworkError, PublishError, RequestError, RespondError};
pub use handle::{
    BatchToken, Counters, InboundBatch, InboundMessage, InboundRequest, NetworkEvents, NetworkHandle, PeerChange,
    ResponseToken, Verdict,
};
pub use peers::PeerState;
#[doc(hidden)]
pub use peers::TURNED_AWAY;
pub use swarm::Network;

#[doc(hidden)]
pub use {
    bounds::{FORWARD_BYTES_MAX, REPLICAS_MAX},
    handle::replicas::ReplicaEvents,
    notes::{NOTE_BYTES_MAX, Topic},
    published::DialPolicy,
    replication::{CallToken, InboundCall, Service},
};

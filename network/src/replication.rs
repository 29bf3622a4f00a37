//! The link between a replica and its upstream nodes. Internal to Syndic's crates.
//!
//! - Only the replica dials and only the replica asks, so an upstream queues nothing for a replica that stalls.
//! - The link carries no consensus messages, gossip or presence. Both sides can leave notes, of which only the last is kept.
//! - A replica is not among its upstream's peers, and its requests have their own queues.

use crate::bounds::{PEERS_MAX, REPLICAS_MAX};
use crate::config::Peer;
use crate::error::RequestError;
use crate::published::DialPolicy;
use crate::sync::ReplyTo;
use libp2p::PeerId;
use std::collections::BTreeMap;
use syndic_types::signature::PublicKey;
use tokio::sync::OwnedSemaphorePermit;

/// What a listed key is to this node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Role {
    /// A node of a member institution.
    Member,
    /// A node that this replica follows.
    Upstream,
    /// A replica that follows this node.
    Replica,
}

/// The listed keys that are not members', and the members' published addresses.
#[derive(Debug, Clone, Default)]
pub(crate) struct Roster {
    pub(crate) upstreams: Vec<Peer>,
    pub(crate) replicas: Vec<PublicKey>,
    pub(crate) published: BTreeMap<PublicKey, Vec<String>>,
    pub(crate) dial_policy: DialPolicy,
}

impl Roster {
    /// The published addresses at which a key is looked for, after its configured ones.
    pub(crate) fn published_by(&self, key: &PublicKey) -> Vec<String> {
        self.published.get(key).filter(|_| !self.dial_policy.is_closed()).cloned().unwrap_or_default()
    }

    /// Every key that may connect. A member's key is never taken for a replica's, whatever the configuration says.
    pub(crate) fn with_members(&self, members: &[Peer], own_key: PublicKey) -> BTreeMap<PublicKey, (Role, Peer)> {
        let replica = |&key| (Role::Replica, Peer { key, name: format!("replica {key}"), addresses: Vec::new() });
        let replicas = self.replicas.iter().take(REPLICAS_MAX).map(replica);
        let upstreams = self.upstreams.iter().take(PEERS_MAX).map(|peer| (Role::Upstream, peer.clone()));
        let members = members.iter().map(|peer| (Role::Member, peer.clone()));
        let mut listed = BTreeMap::new();
        listed.extend(replicas.chain(upstreams).chain(members).map(|(role, peer)| (peer.key, (role, peer))));
        listed.remove(&own_key);
        listed
    }
}

/// A protocol by which a replica calls its upstream. The network does not read the bytes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Service {
    /// A long poll for finalized blocks.
    Follow,
    /// Clients' transactions.
    Forward,
}

/// A replica's call.
#[derive(Debug)]
#[non_exhaustive]
pub struct InboundCall {
    /// To reply with. Dropping it refuses the call.
    pub token: CallToken,
    /// The replica's key.
    pub from: PublicKey,
    /// The request, unchecked.
    pub bytes: Vec<u8>,
}

/// Stands for a call that has no reply yet.
#[derive(Debug)]
pub struct CallToken {
    pub(crate) service: Service,
    pub(crate) caller: PeerId,
    pub(crate) channel: ReplyTo,
    /// One of the replica's open calls.
    pub(crate) _open: OwnedSemaphorePermit,
}

pub(crate) type Reply = Result<Vec<u8>, RequestError>;

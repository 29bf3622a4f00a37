//! Dialling a peer whose addresses were looked up, and what is said when that fails.

use super::Driver;
use crate::admission::Refusal;
use crate::dial;
use crate::replication::Role;
use libp2p::swarm::DialError;
use libp2p::swarm::dial_opts::{DialOpts, PeerCondition};
use libp2p::{Multiaddr, PeerId};
use std::collections::BTreeSet;
use std::time::Instant;
use syndic_types::signature::PublicKey;

impl Driver {
    pub(super) fn dial(&mut self, peer: PeerId, addresses: Vec<Multiaddr>) {
        let is_there = self.has_other_key(&peer);
        let Some(slot) = self.slots.get_mut(&peer) else { return };
        if !slot.connections.is_empty() {
            slot.dialling = false;
            return;
        }
        if is_there {
            slot.dialling = false;
            slot.dial.failed(Instant::now());
            return;
        }
        if addresses.is_empty() {
            let reason = if slot.addresses.is_empty() {
                format!(
                    "no published address resolves to one that `dial_published` allows: {}",
                    slot.published.join(", ")
                )
            } else {
                format!("no address resolves: {}", slot.addresses.join(", "))
            };
            self.not_connected(peer, &reason, false);
            return;
        }
        self.shared.counters.dials.add(1);
        // A port of its own: two nodes that dial each other from their listening ports at one instant would meet
        // in one TCP connection with two initiators.
        let options = DialOpts::peer_id(peer)
            .addresses(addresses)
            .condition(PeerCondition::DisconnectedAndNotDialing)
            .allocate_new_port()
            .build();
        if let Err(error) = self.swarm.dial(options) {
            self.dial_failed(peer, &error);
        }
    }

    /// Whether the node of a peer is connected with another of its keys, or is just being dialled with it. It would take the dial
    /// that finds that key for our newest connection, and close the one that works.
    fn has_other_key(&self, peer: &PeerId) -> bool {
        let Some(name) = self.slots.get(peer).map(|slot| slot.record.name()) else { return false };
        let mut others = self.slots.iter().filter(|(id, other)| *id != peer && other.record.name() == name);
        others.any(|(_, other)| other.dialling || !other.connections.is_empty())
    }

    pub(super) fn dial_failed(&mut self, peer: PeerId, error: &DialError) {
        self.shared.counters.dials_failed.add(1);
        self.not_connected(peer, &dial_reason(error), !matches!(error, DialError::Transport(_)));
    }

    /// An attempt has come to nothing. Where somebody answered, the way is there, and trying more often helps nobody.
    fn not_connected(&mut self, peer: PeerId, reason: &str, has_answered: bool) {
        let (now, should_hurry) = (Instant::now(), !has_answered && self.is_cut_off());
        let Some(slot) = self.slots.get_mut(&peer) else { return };
        slot.dialling = false;
        slot.record.failed(reason);
        if should_hurry {
            slot.dial.hurry(now);
        } else {
            slot.dial.failed(now);
        }
        if slot.connections.is_empty() && slot.is_news(reason, now) {
            let name = slot.record.name();
            self.note(&name, |left_out| tracing::warn!(peer = %name, reason, left_out, "cannot connect; trying again"));
        }
    }

    /// By names: a node may be listed with several keys.
    fn is_cut_off(&self) -> bool {
        let peers = || self.slots.values().filter(|slot| slot.role != Role::Replica);
        let all: BTreeSet<_> = peers().map(|slot| slot.record.name()).collect();
        let connected = peers().filter(|slot| !slot.connections.is_empty());
        let connected: BTreeSet<_> = connected.map(|slot| slot.record.name()).collect();
        dial::is_cut_off(connected.len(), all.len())
    }
}

fn dial_reason(error: &DialError) -> String {
    match error {
        DialError::WrongPeerId { obtained, address } => {
            format!(
                "a different node answers at {} ({}): check the peer's address and node key",
                dial::readable(address),
                named(obtained)
            )
        }
        DialError::Denied { cause } => {
            cause.downcast_ref::<Refusal>().map_or_else(|| cause.to_string(), ToString::to_string)
        }
        DialError::Transport(errors) => {
            let each = errors.iter().map(|(address, error)| format!("{}: {}", dial::readable(address), causes(error)));
            let each = each.collect::<Vec<_>>().join("; ");
            // Nothing has answered there, so no handshake has begun.
            let is_silent = ["refused", "unreachable", "No route"].iter().any(|word| each.contains(word));
            if is_silent { each } else { format!("{each} (a failed handshake means a different chain or protocol)") }
        }
        other => other.to_string(),
    }
}

/// A peer by its node key, as its institution and the ledger name it.
fn named(peer: &PeerId) -> String {
    let bytes = peer.to_bytes();
    // The libp2p name of such a key is the key itself, behind six bytes that say what it is.
    let key = bytes.strip_prefix(&[0, 36, 8, 1, 18, 32]).and_then(|key| <[u8; 32]>::try_from(key).ok());
    key.map_or_else(|| peer.to_string(), |key| PublicKey::Ed25519(key).to_string())
}

/// An error and its causes, each said once: some of the library's errors say their cause themselves, others don't.
fn causes(error: &dyn std::error::Error) -> String {
    let mut text = error.to_string();
    let mut source = error.source();
    while let Some(cause) = source {
        let said = cause.to_string();
        if !text.contains(&said) {
            text = if text.is_empty() { said } else { format!("{text}: {said}") };
        }
        source = cause.source();
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug, thiserror::Error)]
    #[error("{0}")]
    struct Repeating(#[source] std::io::Error);

    #[derive(Debug, thiserror::Error)]
    #[error("the dial failed")]
    struct Silent(#[source] Repeating);

    #[test]
    fn who_answers_at_an_address_is_named_by_its_node_key() {
        let key = syndic_types::signature::SecretKey::from_seed(&[1; 32]).public();
        assert_eq!(named(&crate::behaviour::peer_id(&key).unwrap()), key.to_string());
    }

    #[test]
    fn a_cause_is_said_once_whether_or_not_the_error_says_it_itself() {
        let refused = || Repeating(std::io::Error::other("connection refused"));
        assert_eq!(causes(&refused()), "connection refused");
        assert_eq!(causes(&Silent(refused())), "the dial failed: connection refused");
    }
}

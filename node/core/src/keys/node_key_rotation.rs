//! The key that this node shows to the others when it connects:
//!
//! - it is the one by which the newest state knows the node. When the members decide on another one, they let the node in with
//!   either until the epoch is over, so that it changes over without losing a connection. Batches are signed by the terms of
//!   each epoch, whichever key is shown;
//! - while nobody lets the node in, its keys take turns: the others may have gone on without it, and know it by a newer one;
//! - the second machine of an institution always shows its link key.

use crate::config::Config;
use crate::keys::identity::Identity;
use crate::keys::node_key::{KeyFile, NodeKeys};
use crate::keys::refusals::Refusals;
use crate::process::run_error::{RunError, said};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;
use syndic_network::{NetworkConfig, NetworkHandle, Peer};
use syndic_types::genesis::ChainId;
use syndic_types::signature::{PublicKey, SecretKey};
use tokio::time::Instant;

/// How long nobody has let this node in when another key has its turn.
const ALONE_MAX: Duration = Duration::from_secs(10);
/// How often it is looked whether anybody has.
const LOOK_EVERY: Duration = Duration::from_secs(1);
/// A key that was tried in vain is not tried again for so long, unless it has its turn.
const PAUSE: Duration = Duration::from_secs(3);

/// The key that is shown, and the others.
pub struct OwnKey {
    keys: Arc<NodeKeys>,
    shown: SecretKey,
    /// The last one that was tried.
    tried: PublicKey,
    /// Since when nobody has let this node in.
    alone_since: Instant,
    /// When the key by which the state knows this node may be tried again.
    again_at: Instant,
    /// One by which the state knows this node, and which it does not have: that is said once.
    lacks: Option<PublicKey>,
    chain: ChainId,
    listen: SocketAddr,
    /// Whether `shown` is a link key.
    is_second: bool,
    refusals: Refusals,
    is_refused: bool,
}

impl OwnKey {
    /// Begins with the key by which the state knows this node, else with the newest.
    pub fn new(config: &Config, identity: &Identity, named: Option<PublicKey>) -> Self {
        let keys = identity.node_keys.clone();
        let shown = named.and_then(|named| keys.secret_of(named)).unwrap_or_else(|| identity.node_key.clone());
        let (tried, chain, listen) = (shown.public(), identity.set.chain(), config.listen);
        let now = Instant::now();
        Self {
            keys,
            shown,
            tried,
            alone_since: now,
            again_at: now,
            lacks: None,
            chain,
            listen,
            is_second: false,
            refusals: Refusals::default(),
            is_refused: false,
        }
    }

    /// The same, but with the link key if the configuration has one. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The link key cannot be read, or is a node key.
    #[doc(hidden)]
    pub fn of(config: &Config, identity: &Identity, named: Option<PublicKey>) -> Result<Self, RunError> {
        let own = Self::new(config, identity, named);
        let Some(path) = config.link_key() else { return Ok(own) };
        let shown = KeyFile::new(config, &path).read()?;
        if own.keys.secret_of(shown.public()).is_some() {
            return Err(said(format!(
                "{}: the link key is a copy of the node key, but a second machine needs a key of its own: create \
                 the machine with `syndic-node init --standby`",
                path.display()
            )));
        }
        Ok(Self { shown, is_second: true, ..own })
    }

    /// The link key, if this is a second machine. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn link_key(&self) -> Option<PublicKey> {
        self.is_second.then(|| self.shown.public())
    }

    /// The key under which this machine connects now. Internal to Syndic's crates.
    #[doc(hidden)]
    pub const fn shown(&self) -> &SecretKey {
        &self.shown
    }

    /// The registered node key, if the key file lacks it. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn lacked(&self, named: Option<PublicKey>) -> Option<PublicKey> {
        named.filter(|key| self.keys.secret_of(*key).is_none())
    }

    /// The possible causes and what to do, while the peers refuse this process. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn refusal(&self) -> Option<String> {
        let causes = match self.link_key() {
            Some(key) => format!(
                "Either the link key {key} is not registered yet (`syndic institution standby set`), or a second \
                 process with the same key is already connected"
            ),
            None => "Either a second process with the same node key is already connected (stop one of the two; for a \
                     read-only copy, create a replica with `syndic-node init --replica`), or the peers do not admit \
                     the key, because its institution is not admitted, is suspended or removed, or has replaced it"
                .to_owned(),
        };
        self.is_refused
            .then(|| format!("this node is not connected to any peer: they close each connection at once. {causes}"))
    }

    /// What the network starts with.
    pub fn network(&self, peers: Vec<Peer>) -> NetworkConfig {
        self.network_of(self.shown.clone(), peers)
    }

    fn network_of(&self, key: SecretKey, peers: Vec<Peer>) -> NetworkConfig {
        NetworkConfig::new(key, self.chain, vec![self.listen], peers)
    }

    /// Waits until another key is to be shown; `named` is the one by which the newest state knows this node. Can be dropped.
    pub async fn next(&mut self, network: &NetworkHandle, named: Option<PublicKey>) -> SecretKey {
        loop {
            // A connection that stands may still be refused by the far side; who answers has let this node in.
            let is_answered = network.peers().iter().any(|peer| peer.round_trip.is_some());
            if is_answered {
                self.alone_since = Instant::now();
            }
            let is_refused = self.refusals.look(network.counters().connections, is_answered, Instant::now());
            let was_refused = std::mem::replace(&mut self.is_refused, is_refused);
            if !was_refused && let Some(refusal) = self.refusal() {
                tracing::warn!("{refusal}");
            }
            if !self.is_second
                && let Some(next) = self.in_turn().or_else(|| self.named(named))
            {
                return next;
            }
            tokio::time::sleep(LOOK_EVERY).await;
        }
    }

    /// The key whose turn it is, where nobody has let this node in for a while.
    fn in_turn(&mut self) -> Option<SecretKey> {
        if self.alone_since.elapsed() < ALONE_MAX {
            return None;
        }
        self.alone_since = Instant::now();
        let next = self.keys.after(self.tried)?;
        self.tried = next.public();
        (self.tried != self.shown.public()).then_some(next)
    }

    /// The key by which the state knows this node, if another one is shown: one that had its turn may be let in only until the
    /// epoch is over.
    fn named(&mut self, named: Option<PublicKey>) -> Option<SecretKey> {
        let key = named.filter(|key| *key != self.shown.public())?;
        let secret = self.keys.secret_of(key);
        if secret.is_none() && self.lacks != Some(key) {
            self.lacks = Some(key);
            tracing::warn!(
                node_key = %key,
                "the node key registered for this node is not in its key file, so peers will disconnect it when the \
                 epoch ends: restore the key, or propose a key that is in the file (`syndic-node new-node-key` creates \
                 one)"
            );
        }
        secret.filter(|_| Instant::now() >= self.again_at)
    }

    /// Shows a key from now on, if these peers let the node in with it; takes seconds at most. To be dropped only when the node
    /// ends.
    pub async fn show(&mut self, key: SecretKey, network: &NetworkHandle, peers: &[Peer]) {
        let config = self.network_of(key.clone(), peers.to_vec());
        let changed = network.change_key(&config).await;
        self.again_at = Instant::now() + PAUSE;
        match changed {
            Ok(true) => {
                tracing::info!(node_key = %key.public(), "this node connects with another key from now on");
                self.tried = key.public();
                self.shown = key;
            }
            Ok(false) => tracing::debug!(node_key = %key.public(), "too few peers accepted this node key"),
            Err(error) => tracing::warn!("cannot switch to a different node key yet: {error}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::keys::node_key;
    use crate::testing::{config, found};
    use syndic_network::Network;

    #[tokio::test]
    async fn a_node_goes_back_to_the_key_by_which_the_state_knows_it_after_another_had_its_turn() {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let mut config = config(directory.path());
        config.listen.set_port(0);
        let old = node_key::read(&config.node_key).unwrap().public();
        node_key::add(&config.node_key, SecretKey::from_seed(&[9; 32])).unwrap();
        let identity = Identity::read(&config).unwrap();
        let new = identity.node_key.public();
        let mut own = OwnKey::new(&config, &identity, Some(new));
        let (network, _events) = Network::start(own.network(Vec::new())).await.unwrap();
        assert!(own.named(Some(new)).is_none() && own.in_turn().is_none());
        let foreign = Some(SecretKey::from_seed(&[77; 32]).public());
        assert_eq!([own.lacked(Some(old)), own.lacked(foreign)], [None, foreign]);
        // Nobody was there for a while.
        own.alone_since = own.alone_since.checked_sub(ALONE_MAX).unwrap();
        let turn = own.next(&network, Some(new)).await;
        assert_eq!(turn.public(), old);
        own.shown = turn;
        assert_eq!(own.next(&network, Some(new)).await.public(), new);
        // One that was tried in vain has a pause.
        own.again_at = Instant::now() + ALONE_MAX;
        assert!(own.named(Some(new)).is_none());
    }

    #[test]
    fn a_second_machine_shows_its_link_key_which_must_not_be_the_node_key() {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let link_key = SecretKey::from_seed(&[9; 32]);
        node_key::write(&directory.path().join("AB/link.key"), &link_key).unwrap();
        let with = |file: &str| {
            let flags = [("link_key".to_owned(), file.to_owned())];
            let config = Config::load(&directory.path().join("AB/node.toml"), std::iter::empty(), &flags).unwrap();
            let identity = Identity::read(&config).unwrap();
            let own = OwnKey::of(&config, &identity, Some(identity.node_key.public()));
            own.map(|own| own.network(Vec::new()).identity.public())
        };
        assert_eq!(with("link.key").unwrap(), link_key.public());
        assert!(with("node.key").unwrap_err().to_string().contains("needs a key of its own"));
    }
}

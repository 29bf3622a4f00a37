//! Exchanges the address book with the peers, and tells the network where to look for them.

use crate::address_book::{AddressBook, Admitted};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use syndic_network::{DialPolicy, Peer, Topic};
use syndic_node_core::chain::members::standbys::Machine;
use syndic_node_core::config::Config;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::clock;
use syndic_types::signature::{PublicKey, SecretKey};
use tokio::time::Instant;

/// A changed book goes to every peer, so a larger one waits longer between changes: 10 s for 200 machines.
const PAUSE_PER_RECORD: Duration = Duration::from_millis(50);

/// The reloadable settings.
#[derive(Clone)]
pub(crate) struct Advertising {
    own: Vec<String>,
    policy: DialPolicy,
}

impl Advertising {
    pub(crate) fn of(config: &Config) -> Self {
        Self { own: config.advertised(), policy: config.dial_policy() }
    }
}

pub(super) struct Exchange {
    book: AddressBook,
    /// The book as it was last saved.
    saved: AddressBook,
    admitted: Admitted,
    /// The note of each peer that was last read.
    read: BTreeMap<PublicKey, Arc<[u8]>>,
    note: Option<Arc<[u8]>>,
    next_change: Instant,
}

impl Exchange {
    pub(super) fn new(shared: &NodeContext) -> Self {
        let book = AddressBook::read(&shared.data, shared.chain);
        let (admitted, read) = Default::default();
        Self { saved: book.clone(), book, admitted, read, note: None, next_change: Instant::now() }
    }

    pub(super) fn look(
        &mut self,
        shared: &NodeContext,
        own: (Machine, &SecretKey),
        peers: &[Peer],
        settings: &Advertising,
    ) {
        let (name, key) = (own.0.to_string(), own.1);
        let mut admitted = Admitted::from_iter(peers.iter().map(|peer| (peer.key, peer.name.clone())));
        admitted.insert(key.public(), name.clone());
        if admitted != self.admitted {
            // A note may have arrived before the block that admits one of its keys.
            self.read.clear();
            self.book.keep_only(&admitted);
            self.admitted = admitted;
        }
        for peer in peers {
            if let Some(note) = shared.network.note_from(&peer.key, Topic::Addresses)
                && self.read.get(&peer.key).is_none_or(|read| !Arc::ptr_eq(read, &note))
            {
                self.book.take(&note, &self.admitted);
                self.read.insert(peer.key, note);
            }
        }
        self.book.publish(key, &name, &settings.own, clock::real().get());
        let count = self.book.machines().count();
        if self.book != self.saved && Instant::now() >= self.next_change {
            self.next_change = Instant::now() + PAUSE_PER_RECORD * count as u32;
            self.book.save(&shared.data);
            self.saved = self.book.clone();
            self.note = None;
        }
        if count > 0 {
            let note = self.note.get_or_insert_with(|| self.book.note(key.public()).into());
            peers.iter().for_each(|peer| shared.network.set_note(&peer.key, Topic::Addresses, note));
        }
        // A node whose key was replaced is looked for with the new one.
        let is_current = |(key, name, _): &(PublicKey, &str, &[String])| {
            Machine::named(name).is_some_and(|machine| {
                machine.is_second || shared.members.node_key_of(&machine.institution) == Some(*key)
            })
        };
        let published = self.book.machines().filter(is_current).map(|(key, _, addresses)| (key, addresses.to_vec()));
        shared.network.set_published(published.collect(), settings.policy.clone());
    }
}

//! Notes: a few bytes of state that a node keeps current at a peer. Internal to Syndic's crates.
//!
//! A note replaces the last one of its topic, is sent again on each new connection, and is forgotten when the connection ends.
//! The network does not read it. Nodes up to release 0.4.0 do not speak the protocol, and receive nothing.

use std::sync::Arc;

/// The largest note.
pub const NOTE_BYTES_MAX: usize = 256 * 1024;

/// What a note is about. The numbers are sent to peers, which ignore those that they do not know.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Topic {
    /// The members' signed addresses.
    Addresses = 0,
    /// What the machines of one bank know of its bank store.
    BankStore = 1,
}

/// The notes between this node and one peer, by the number of their topic.
#[derive(Debug, Default)]
pub(crate) struct Notes([Exchange; 2]);

#[derive(Debug, Default)]
struct Exchange {
    own: Option<Arc<[u8]>>,
    is_sent: bool,
    received: Option<Arc<[u8]>>,
}

impl Notes {
    pub(crate) fn set(&mut self, topic: Topic, note: &Arc<[u8]>) {
        if let Some(exchange) = self.0.get_mut(topic as usize).filter(|exchange| exchange.own.as_ref() != Some(note)) {
            (exchange.own, exchange.is_sent) = (Some(note.clone()), false);
        }
    }

    pub(crate) fn received(&self, topic: Topic) -> Option<Arc<[u8]>> {
        self.0.get(topic as usize)?.received.clone()
    }

    /// The messages to send: each is a topic's number and its note.
    pub(crate) fn take_unsent(&mut self) -> Vec<Vec<u8>> {
        let unsent = (0u8..).zip(&mut self.0).filter_map(|(number, exchange)| {
            let own = exchange.own.as_deref().filter(|_| !exchange.is_sent)?;
            let message = [[number].as_slice(), own].concat();
            exchange.is_sent = true;
            Some(message)
        });
        unsent.collect()
    }

    pub(crate) fn receive(&mut self, message: &[u8]) {
        if let Some((number, note)) = message.split_first().filter(|(_, note)| note.len() <= NOTE_BYTES_MAX)
            && let Some(exchange) = self.0.get_mut(usize::from(*number))
        {
            exchange.received = Some(note.into());
        }
    }

    pub(crate) fn send_again(&mut self) {
        self.0.iter_mut().for_each(|exchange| exchange.is_sent = false);
    }

    pub(crate) fn forget_received(&mut self) {
        self.0.iter_mut().for_each(|exchange| exchange.received = None);
    }
}

//! What handle, swarm and stream tasks share of each peer. There is one record for each key of the list, and none
//! for anybody else: so nothing here grows with who tries to connect.

use crate::bounds::{DUPLICATE_REMEMBERED, PROBES_KEPT, STATUSES_KEPT};
use crate::config::Peer;
use crate::notes::Notes;
use crate::outbox::Outbox;
use crate::quota::{Charge, Quotas};
use std::collections::{BTreeMap, VecDeque};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, RwLock};
use std::time::{Duration, SystemTime};
use syndic_types::message::{Message, NodeStatus};
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;
use tokio::time::Instant;

/// What is known of a peer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PeerState {
    /// Its node key.
    pub key: PublicKey,
    /// Its name in the configuration.
    pub name: String,
    /// Whether a connection stands.
    pub connected: bool,
    /// The far end of the connection, or of the last one.
    pub address: Option<String>,
    /// Since when it is connected, or was not; `None` if it never was.
    pub since: Option<SystemTime>,
    /// The last probe's round trip.
    pub round_trip: Option<Duration>,
    /// Bytes of messages, batches, requests and answers that came from it.
    pub bytes_in: u64,
    /// The same that were sent to it directly (batches not included: gossip decides who gets them).
    pub bytes_out: u64,
    /// Messages that were not sent to it because its queue was full or the connection ended.
    pub dropped_messages: u64,
}

/// The failure of a peer that has the expected key, and does not admit this node's. Internal to Syndic's crates.
pub const TURNED_AWAY: &str = "it answers, but turns this node away";
/// The failure of a connection that had worked.
pub(crate) const ENDED: &str = "the connection ended";

/// A count that several tasks add to.
#[derive(Debug, Default)]
pub(crate) struct Tally(AtomicU64);

impl Tally {
    pub(crate) fn add(&self, amount: u64) {
        self.0.fetch_add(amount, Ordering::Relaxed);
    }

    pub(crate) fn add_bytes(&self, bytes: usize) {
        self.add(u64::try_from(bytes).unwrap_or(u64::MAX));
    }

    pub(crate) fn get(&self) -> u64 {
        self.0.load(Ordering::Relaxed)
    }
}

/// One peer of the list.
#[derive(Debug)]
pub(crate) struct PeerRecord {
    pub(crate) key: PublicKey,
    pub(crate) outbox: Outbox,
    pub(crate) bytes_in: Tally,
    pub(crate) bytes_out: Tally,
    quotas: Mutex<Quotas>,
    link: Mutex<Link>,
    notes: Mutex<Notes>,
}

#[derive(Debug)]
struct Link {
    name: String,
    connected: Option<Instant>,
    address: Option<String>,
    since: Option<SystemTime>,
    /// Those of the last probes on this connection, newest first.
    round_trips: VecDeque<Duration>,
    /// When the newest answered probe was sent.
    echoed: Option<Instant>,
    /// The clocks of the last statuses, newest first, each with the earliest moment at which it can have been sent.
    statuses: VecDeque<(Timestamp, Instant)>,
    /// What it last published of itself on this connection.
    presence: Option<Vec<u8>>,
    /// Where and when a second process last came with its key.
    duplicate: Option<(String, Instant)>,
    /// Why the last dial or connection failed.
    failure: Option<String>,
}

impl PeerRecord {
    fn new(peer: &Peer) -> Self {
        let name = peer.name.clone();
        Self {
            key: peer.key,
            outbox: Outbox::default(),
            bytes_in: Tally::default(),
            bytes_out: Tally::default(),
            quotas: Mutex::new(Quotas::new(Instant::now().into_std())),
            link: Mutex::new(Link {
                name,
                connected: None,
                address: None,
                since: None,
                round_trips: VecDeque::new(),
                echoed: None,
                statuses: VecDeque::new(),
                presence: None,
                duplicate: None,
                failure: None,
            }),
            notes: Mutex::default(),
        }
    }

    pub(crate) fn name(&self) -> String {
        self.link().name.clone()
    }

    pub(crate) fn rename(&self, name: &str) {
        self.link().name = name.to_owned();
    }

    pub(crate) fn notes(&self) -> MutexGuard<'_, Notes> {
        self.notes.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn connected(&self, address: String) {
        self.notes().send_again();
        let mut link = self.link();
        if link.connected.is_none() {
            (link.connected, link.since) = (Some(Instant::now()), Some(SystemTime::now()));
        }
        link.address = Some(address);
    }

    pub(crate) fn connected_for(&self) -> Option<Duration> {
        self.link().connected.map(|since| since.elapsed())
    }

    pub(crate) fn disconnected(&self) {
        self.notes().forget_received();
        let mut link = self.link();
        link.connected = None;
        link.since = Some(SystemTime::now());
        link.round_trips.clear();
        link.presence = None;
    }

    pub(crate) fn set_presence(&self, bytes: Vec<u8>) {
        self.link().presence = Some(bytes);
    }

    pub(crate) fn presence(&self) -> Option<Vec<u8>> {
        self.link().presence.clone()
    }

    pub(crate) fn set_duplicate(&self, address: String) {
        self.link().duplicate = Some((address, Instant::now()));
    }

    pub(crate) fn duplicate(&self) -> Option<String> {
        self.link().duplicate.clone().filter(|(_, at)| at.elapsed() < DUPLICATE_REMEMBERED).map(|(address, _)| address)
    }

    pub(crate) fn failed(&self, reason: &str) {
        self.link().failure = Some(reason.to_owned());
    }

    pub(crate) fn failure(&self) -> Option<String> {
        self.link().failure.clone()
    }

    pub(crate) fn probed(&self, round_trip: Duration) {
        let mut link = self.link();
        link.round_trips.push_front(round_trip);
        link.round_trips.truncate(PROBES_KEPT);
        link.echoed = link.echoed.max(Instant::now().checked_sub(round_trip));
    }

    /// Dates a status as it is read, before it waits in a queue. It was sent after the last answered probe, unless it has waited in
    /// the peer's own outbox. The start of the connection is no such bound: the end of the handshake may have been delayed too.
    pub(crate) fn note_read(&self, message: &Message) {
        let Message::Status(status) = message else { return };
        let mut link = self.link();
        if let Some(earliest) = link.echoed {
            link.statuses.push_front((status.clock, earliest));
            link.statuses.truncate(STATUSES_KEPT);
        }
    }

    pub(crate) fn status_age_max(&self, status: &NodeStatus) -> Option<Duration> {
        self.link().statuses.iter().find(|(clock, _)| *clock == status.clock).map(|(_, earliest)| earliest.elapsed())
    }

    pub(crate) fn shortest_round_trip(&self) -> Option<Duration> {
        self.link().round_trips.iter().min().copied()
    }

    /// Charges one of the peer's quotas with one thing of so many bytes.
    pub(crate) fn charge(&self, quota: impl Fn(&mut Quotas) -> &mut crate::quota::Quota, bytes: usize) -> Charge {
        let mut quotas = self.quotas.lock().unwrap_or_else(PoisonError::into_inner);
        quota(&mut quotas).charge(Instant::now().into_std(), bytes)
    }

    pub(crate) fn state(&self) -> PeerState {
        let link = self.link();
        PeerState {
            key: self.key,
            name: link.name.clone(),
            connected: link.connected.is_some(),
            address: link.address.clone(),
            since: link.since,
            round_trip: link.round_trips.front().copied(),
            bytes_in: self.bytes_in.get(),
            bytes_out: self.bytes_out.get(),
            dropped_messages: self.outbox.dropped(),
        }
    }

    fn link(&self) -> MutexGuard<'_, Link> {
        self.link.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The records, by key.
#[derive(Debug, Default)]
pub(crate) struct PeerTable(RwLock<BTreeMap<PublicKey, Arc<PeerRecord>>>);

impl PeerTable {
    pub(crate) fn get(&self, key: &PublicKey) -> Option<Arc<PeerRecord>> {
        self.0.read().unwrap_or_else(PoisonError::into_inner).get(key).cloned()
    }

    pub(crate) fn all(&self) -> Vec<Arc<PeerRecord>> {
        self.0.read().unwrap_or_else(PoisonError::into_inner).values().cloned().collect()
    }

    /// The record of a peer, new if there was none.
    pub(crate) fn enter(&self, peer: &Peer) -> Arc<PeerRecord> {
        let mut records = self.0.write().unwrap_or_else(PoisonError::into_inner);
        let record = records.entry(peer.key).or_insert_with(|| Arc::new(PeerRecord::new(peer)));
        record.rename(&peer.name);
        Arc::clone(record)
    }

    pub(crate) fn remove(&self, key: &PublicKey) {
        self.0.write().unwrap_or_else(PoisonError::into_inner).remove(key);
    }
}

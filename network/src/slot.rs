//! A slot: what the swarm's task keeps of one peer of the list.

use crate::bounds::{
    BAN_FIRST, BAN_FORGOTTEN, BAN_MAX, CALLS_PER_REPLICA_MAX, DIAL_WAIT_MAX, SILENCE_OF_THE_DEAD, SIMULTANEOUS,
    UNVERIFIED_BYTES_PER_PEER_MAX,
};
use crate::dial::{Backoff, Connection, kept};
use crate::peers::PeerRecord;
use crate::replication::Role;
use libp2p::swarm::ConnectionId;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::Semaphore;
use tokio::task::AbortHandle;

/// Everything about one peer. All its parts are bounded: connections by admission, the rest by nature.
#[derive(Debug)]
pub(crate) struct Slot {
    pub(crate) record: Arc<PeerRecord>,
    pub(crate) role: Role,
    pub(crate) addresses: Vec<String>,
    /// The addresses that it has published.
    pub(crate) published: Vec<String>,
    /// Whether its key is smaller than ours.
    pub(crate) is_smaller: bool,
    pub(crate) connections: Vec<Connection<ConnectionId>>,
    pub(crate) dialling: bool,
    pub(crate) dial: Backoff,
    /// The last reason that was logged for a failed dial, and when.
    told: Option<(String, Instant)>,
    pub(crate) outbound: Outbound,
    pub(crate) reopen: Backoff,
    pub(crate) reader: Option<(ConnectionId, AbortHandle)>,
    pub(crate) standing: Standing,
    /// Limits the bytes of its batches that await verification.
    pub(crate) verdicts: Arc<Semaphore>,
    /// One permit for each of its calls to which the node has not replied.
    pub(crate) calls: Arc<Semaphore>,
    pub(crate) answering: usize,
    pub(crate) asking: usize,
    /// How many bytes had come from it when that number last grew, and when that was.
    pub(crate) heard: (u64, Instant),
    /// A further connection that was refused because the present one seemed alive: from where, and when.
    pub(crate) refused: Option<(String, Instant)>,
    /// What it was last sent of this node's presence, and when to send that again.
    pub(crate) presence: (Vec<u8>, Instant),
    /// How many notes to it have not been acknowledged, and the earliest time for the next ones.
    pub(crate) notes: (usize, Instant),
}

/// Our stream to the peer.
#[derive(Debug)]
pub(crate) enum Outbound {
    /// There is none.
    None,
    /// One was ordered on this connection.
    Opening(ConnectionId),
    /// One is written to.
    Writing(ConnectionId, AbortHandle, Instant),
}

impl Slot {
    pub(crate) fn new(record: Arc<PeerRecord>, addresses: Vec<String>, is_smaller: bool, now: Instant) -> Self {
        Self {
            record,
            role: Role::Member,
            addresses,
            published: Vec::new(),
            is_smaller,
            connections: Vec::new(),
            dialling: false,
            dial: Backoff::new(now, is_smaller),
            told: None,
            outbound: Outbound::None,
            reopen: Backoff::new(now, false),
            reader: None,
            standing: Standing::default(),
            verdicts: Arc::new(Semaphore::new(UNVERIFIED_BYTES_PER_PEER_MAX)),
            calls: Arc::new(Semaphore::new(CALLS_PER_REPLICA_MAX)),
            answering: 0,
            asking: 0,
            heard: (0, now),
            refused: None,
            presence: (Vec::new(), now),
            notes: (0, now),
        }
    }

    /// The connection that is used.
    pub(crate) fn active(&self) -> Option<ConnectionId> {
        kept(&self.connections)
    }

    /// Whether a new connection must leave the present one in place. A node dials only while it has no connection, so a
    /// further one is from both sides dialling at once, from a peer that lost the present one, or from a second process.
    pub(crate) fn refuses(&self, new: &Connection<ConnectionId>) -> bool {
        let is_crossing = |old: &Connection<ConnectionId>| {
            old.by_smaller != new.by_smaller
                && new.established.saturating_duration_since(old.established) < SIMULTANEOUS
        };
        let is_alive = new.established.saturating_duration_since(self.heard.1) < SILENCE_OF_THE_DEAD;
        is_alive && !self.connections.is_empty() && !self.connections.iter().any(is_crossing)
    }

    pub(crate) fn should_dial(&self, now: Instant) -> bool {
        self.connections.is_empty()
            && !self.dialling
            && !(self.addresses.is_empty() && self.published.is_empty())
            && self.dial.is_due(now)
            && !self.standing.is_banned(now)
    }

    /// Takes the reason for a failed dial, and tells whether it is worth a line: the same one again and again would use up the
    /// peer's share of the log, and hide that it is back.
    pub(crate) fn is_news(&mut self, reason: &str, now: Instant) -> bool {
        let is_told = |(told, at): &(String, Instant)| told == reason && now < *at + DIAL_WAIT_MAX;
        let is_news = !self.told.as_ref().is_some_and(is_told);
        if is_news {
            self.told = Some((reason.to_owned(), now));
        }
        is_news
    }

    /// Where our stream must be opened now, if it must.
    pub(crate) fn should_open(&self, now: Instant) -> Option<ConnectionId> {
        let active = self.active().filter(|_| self.role == Role::Member)?;
        match self.outbound {
            Outbound::None => self.reopen.is_due(now).then_some(active),
            Outbound::Opening(connection) | Outbound::Writing(connection, _, _) => {
                (connection != active).then_some(active)
            }
        }
    }

    /// Forgets our stream if it is on a connection that has ended.
    pub(crate) fn connection_ended(&mut self, ended: ConnectionId) {
        self.connections.retain(|connection| connection.id != ended);
        match &self.outbound {
            Outbound::Opening(connection) if *connection == ended => self.outbound = Outbound::None,
            Outbound::Writing(connection, task, _) if *connection == ended => {
                task.abort();
                self.outbound = Outbound::None;
            }
            _ => {}
        }
        if let Some((_, task)) = self.reader.take_if(|(connection, _)| *connection == ended) {
            task.abort();
        }
    }

    /// Ends both stream tasks.
    pub(crate) fn stop_streams(&mut self) {
        if let Outbound::Writing(_, task, _) = std::mem::replace(&mut self.outbound, Outbound::None) {
            task.abort();
        }
        if let Some((_, task)) = self.reader.take() {
            task.abort();
        }
    }
}

/// What a peer did wrong, and how long it is kept out for it.
#[derive(Debug, Default)]
pub(crate) struct Standing {
    strikes: u32,
    last: Option<Instant>,
    until: Option<Instant>,
}

impl Standing {
    pub(crate) fn is_banned(&self, now: Instant) -> bool {
        self.until.is_some_and(|until| now < until)
    }

    /// Counts a violation and tells how long the peer is kept out.
    pub(crate) fn strike(&mut self, now: Instant) -> Duration {
        if self.last.is_some_and(|last| now.saturating_duration_since(last) >= BAN_FORGOTTEN) {
            self.strikes = 0;
        }
        let doubled = 2u32.checked_pow(self.strikes).unwrap_or(u32::MAX);
        let ban = BAN_FIRST.saturating_mul(doubled).min(BAN_MAX);
        self.strikes = self.strikes.saturating_add(1);
        self.last = Some(now);
        self.until = Some(now + ban);
        ban
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bans_double_up_to_the_bound_and_are_forgotten() {
        let now = Instant::now();
        let mut standing = Standing::default();
        assert_eq!(standing.strike(now), BAN_FIRST);
        assert_eq!(standing.strike(now), BAN_FIRST * 2);
        (0..100).for_each(|_| assert!(standing.strike(now) <= BAN_MAX));
        assert!(standing.is_banned(now + BAN_MAX / 2) && !standing.is_banned(now + BAN_MAX));
        assert_eq!(standing.strike(now + BAN_FORGOTTEN), BAN_FIRST);
    }
}

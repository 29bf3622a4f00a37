//! When to dial whom, and which connection to keep where both sides dialled.
//!
//! - one attempt at a time for each peer, with a jittered wait that doubles between attempts
//! - but not while the node is cut off from half of all, and nobody answers: the chain may stand still for it
//! - both sides choose the same connection to keep, without a word

use crate::bounds::{
    ADDRESSES_MAX, DIAL_WAIT_FIRST, DIAL_WAIT_MAX, DIAL_YIELD, GOOD_CONNECTION, RESOLVE_PUBLISHED_TIMEOUT,
    RESOLVE_TIMEOUT, SIMULTANEOUS,
};
use crate::published::DialPolicy;
use libp2p::Multiaddr;
use libp2p::multiaddr::Protocol;
use std::hash::{BuildHasher, Hasher, RandomState};
use std::net::SocketAddr;
use std::time::{Duration, Instant};

/// The wait before the next attempt.
#[derive(Debug)]
pub(crate) struct Backoff {
    wait: Duration,
    next: Instant,
}

impl Backoff {
    /// The first attempt is at once, or a little later if the peer is the one that should dial.
    pub(crate) fn new(now: Instant, should_yield: bool) -> Self {
        let delay = if should_yield { jittered(DIAL_YIELD) } else { Duration::ZERO };
        Self { wait: DIAL_WAIT_FIRST, next: now + delay }
    }

    pub(crate) fn is_due(&self, now: Instant) -> bool {
        now >= self.next
    }

    /// An attempt failed, or what it led to has ended.
    pub(crate) fn failed(&mut self, now: Instant) {
        self.next = now + jittered(self.wait);
        self.wait = self.wait.saturating_mul(2).min(DIAL_WAIT_MAX);
    }

    /// An attempt failed, and the next is as urgent as the first.
    pub(crate) fn hurry(&mut self, now: Instant) {
        self.next = now + jittered(DIAL_WAIT_FIRST);
    }

    /// Something ended that had lived for `lived`.
    pub(crate) fn ended(&mut self, now: Instant, lived: Duration) {
        if lived >= GOOD_CONNECTION {
            self.wait = DIAL_WAIT_FIRST;
        }
        self.failed(now);
    }
}

/// Whether a node that is connected with so many of its peers is among half of all nodes at most. However the nodes are parted, that
/// holds on one side of every cut, so weights need not be known here.
pub(crate) const fn is_cut_off(connected: usize, peers: usize) -> bool {
    connected.saturating_mul(2) < peers
}

/// Three quarters to five quarters of a duration, drawn anew each time: nodes that failed together must not try
/// again together. The standard library's hash keys are random, which is random enough for this.
pub(crate) fn jittered(duration: Duration) -> Duration {
    let drawn = RandomState::new().build_hasher().finish() % 512;
    let thousandths = 750u64.saturating_add(drawn);
    let milliseconds = u64::try_from(duration.as_millis()).unwrap_or(u64::MAX).saturating_mul(thousandths) / 1000;
    Duration::from_millis(milliseconds)
}

async fn look_up(address: String) -> Vec<SocketAddr> {
    tokio::net::lookup_host(address).await.into_iter().flatten().collect()
}

/// Resolves `host:port` texts to what can be dialled. What does not resolve in time is left out.
async fn resolve_within<F: Future<Output = Vec<SocketAddr>>>(
    time: Duration,
    addresses: Vec<String>,
    look_up: impl Fn(String) -> F,
) -> Vec<Multiaddr> {
    let lookups = addresses.into_iter().map(|address| tokio::time::timeout(time, look_up(address)));
    let mut found = Vec::new();
    for address in futures::future::join_all(lookups).await.into_iter().flatten().flatten().map(multiaddr) {
        if found.len() < ADDRESSES_MAX && !found.contains(&address) {
            found.push(address);
        }
    }
    found
}

/// The configured addresses, and then those published ones that the policy allows.
pub(crate) async fn resolve_all(configured: Vec<String>, published: Vec<String>, policy: DialPolicy) -> Vec<Multiaddr> {
    resolve_all_with(configured, published, policy, look_up).await
}

async fn resolve_all_with<F: Future<Output = Vec<SocketAddr>>>(
    configured: Vec<String>,
    mut published: Vec<String>,
    policy: DialPolicy,
    look_up: impl Fn(String) -> F + Copy,
) -> Vec<Multiaddr> {
    published.retain(|address| !configured.contains(address));
    let mut found = resolve_within(RESOLVE_TIMEOUT, configured, look_up).await;
    let time = if found.is_empty() { RESOLVE_TIMEOUT } else { RESOLVE_PUBLISHED_TIMEOUT };
    for address in resolve_within(time, published, look_up).await {
        if socket_address(&address).is_some_and(|socket| policy.allows(socket.ip())) && !found.contains(&address) {
            found.push(address);
        }
    }
    found
}

pub(crate) fn multiaddr(address: SocketAddr) -> Multiaddr {
    Multiaddr::from(address.ip()).with(Protocol::Tcp(address.port()))
}

/// `ip:port` of an address, for people.
pub(crate) fn readable(address: &Multiaddr) -> String {
    socket_address(address).map_or_else(|| address.to_string(), |socket| socket.to_string())
}

pub(crate) fn socket_address(address: &Multiaddr) -> Option<SocketAddr> {
    let mut parts = address.iter();
    let ip = match parts.next()? {
        Protocol::Ip4(ip) => ip.into(),
        Protocol::Ip6(ip) => ip.into(),
        _ => return None,
    };
    match parts.next()? {
        Protocol::Tcp(port) => Some(SocketAddr::new(ip, port)),
        _ => None,
    }
}

/// A connection that stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Connection<Id> {
    pub(crate) id: Id,
    /// Whether the side with the smaller key dialled it.
    pub(crate) by_smaller: bool,
    pub(crate) established: Instant,
}

/// Which of several connections with one peer is kept.
///
/// A node dials only while it knows of no connection. So either both dialled at once, and both sides keep the one
/// that the smaller key dialled; or the other side has lost the older ones (it restarted, a link broke), and the
/// newest is the only one that works. One that comes while the old one is alive never gets here (`Slot::refuses`).
pub(crate) fn kept<Id: Copy>(connections: &[Connection<Id>]) -> Option<Id> {
    let newest = connections.iter().map(|connection| connection.established).max()?;
    connections
        .iter()
        .filter(|connection| newest.saturating_duration_since(connection.established) < SIMULTANEOUS)
        .max_by_key(|connection| (connection.by_smaller, connection.established))
        .map(|connection| connection.id)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Connections as `<who dialled><second>`, such as `s0 g3`: `s` for the smaller key, `g` for the greater.
    fn check(connections: &str, expected: &str) {
        let start = Instant::now();
        let parsed: Vec<Connection<&str>> = connections
            .split(' ')
            .map(|text| Connection {
                id: text,
                by_smaller: text.starts_with('s'),
                established: start + Duration::from_secs(text[1..].parse().unwrap()),
            })
            .collect();
        assert_eq!(kept(&parsed), Some(expected), "{connections}");
    }

    #[test]
    fn of_two_simultaneous_connections_both_sides_keep_the_smaller_keys() {
        check("s0 g0", "s0");
        check("g0 s1", "s1");
        check("s0 g4", "s0");
    }

    #[test]
    fn a_peer_that_comes_back_is_heard_on_its_new_connection() {
        check("s0 g60", "g60");
        check("s0 s60", "s60");
        check("g0 g2", "g2");
    }

    #[tokio::test(start_paused = true)]
    async fn published_names_that_do_not_resolve_hardly_delay_a_configured_address() {
        // The port is the lookup's time in milliseconds.
        let look_up = |address: String| async move {
            let socket: SocketAddr = address.parse().unwrap();
            tokio::time::sleep(Duration::from_millis(socket.port().into())).await;
            vec![socket]
        };
        let check = async |configured: &str, published: &str, expected: &str, milliseconds: u128| {
            let list = |ports: &str| Vec::from_iter(ports.split_whitespace().map(|port| format!("10.0.0.1:{port}")));
            let policy = DialPolicy::parse("any", [10, 0, 0, 2].into()).unwrap();
            let begun = tokio::time::Instant::now();
            let found = resolve_all_with(list(configured), list(published), policy, look_up).await;
            assert_eq!(Vec::from_iter(found.iter().map(readable)), list(expected));
            assert_eq!(begun.elapsed().as_millis(), milliseconds);
        };
        check("1", "60000 60001 2", "1 2", 501).await;
        check("", "60000 60001 4000", "4000", 5_000).await;
    }

    #[test]
    fn waits_double_up_to_the_bound_and_start_again_after_a_good_connection() {
        let now = Instant::now();
        let mut backoff = Backoff::new(now, false);
        assert!(backoff.is_due(now));
        (0..20).for_each(|_| backoff.failed(now));
        assert!(!backoff.is_due(now + DIAL_WAIT_MAX / 2) && backoff.is_due(now + DIAL_WAIT_MAX * 2));
        backoff.ended(now, Duration::ZERO);
        assert!(!backoff.is_due(now + DIAL_WAIT_MAX / 2));
        backoff.ended(now, GOOD_CONNECTION);
        assert!(backoff.is_due(now + DIAL_WAIT_FIRST * 2));
    }

    #[test]
    fn a_minute_of_failures_has_fewer_than_ten_dials() {
        let start = Instant::now();
        let mut backoff = Backoff::new(start, false);
        let dials = (0..60_000u64)
            .filter(|millisecond| {
                let now = start + Duration::from_millis(*millisecond);
                backoff.is_due(now).then(|| backoff.failed(now)).is_some()
            })
            .count();
        assert!((5..10).contains(&dials), "{dials} dials");
    }

    #[test]
    fn one_side_of_every_cut_hurries_and_nobody_for_one_peer_of_several() {
        for nodes in 2..=100 {
            for side in 1..nodes {
                assert!([side, nodes - side].iter().any(|size| is_cut_off(size - 1, nodes - 1)), "{side} of {nodes}");
            }
            assert_eq!(is_cut_off(nodes - 2, nodes - 1), nodes == 2);
        }
    }

    #[tokio::test]
    async fn published_addresses_follow_the_configured_ones_and_only_they_are_restricted() {
        let policy = DialPolicy::parse("192.0.2.0/24", [0, 0, 0, 0].into()).unwrap();
        let published = ["localhost:3", "192.0.2.1:2", "198.51.100.1:4"].map(String::from).to_vec();
        let found = resolve_all(vec!["127.0.0.1:1".into()], published, policy).await;
        assert_eq!(found.iter().map(readable).collect::<Vec<_>>(), ["127.0.0.1:1", "192.0.2.1:2"]);
    }

    #[tokio::test]
    async fn names_resolve_and_what_does_not_is_left_out() {
        let configured = ["127.0.0.1:7", "no port", "127.0.0.1:7", "[::1]:8"].map(String::from);
        let found = resolve_all(configured.into(), Vec::new(), DialPolicy::default()).await;
        assert_eq!(found.iter().map(readable).collect::<Vec<_>>(), ["127.0.0.1:7", "[::1]:8"]);
    }
}

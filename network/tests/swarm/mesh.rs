//! Who connects with whom.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test fails by panicking")]

use crate::support::{
    Node, SOON, chain, connected_nodes, full_mesh, introduce, loopback, nodes, secret, soon, status, until, view_of,
};
use std::collections::BTreeSet;
use std::time::{Duration, Instant};
use syndic_network::{NetworkConfig, NetworkError, Peer, PeerChange};
use syndic_testkit::suite_or_soak;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn seven_nodes_started_at_once_are_all_connected_every_time() {
    for _ in 0..suite_or_soak(5, 100) {
        let nodes = nodes(7).await;
        full_mesh(&nodes, suite_or_soak(SOON, Duration::from_secs(5))).await;
        futures::future::join_all(nodes.iter().map(|node| node.handle.shutdown())).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_connection_a_pair_stays_and_nobody_dials_on() {
    let nodes = connected_nodes(7).await;
    let count =
        |of: fn(&syndic_network::Counters) -> u64| nodes.iter().map(|node| of(&node.handle.counters())).sum::<u64>();
    // Where both sides dialled, the surplus connection closes; then nothing may move any more.
    let mut last = (0, Instant::now());
    until("no more dials", SOON, || {
        let dials = count(|counters| counters.dials);
        if dials != last.0 {
            last = (dials, Instant::now());
        }
        last.1.elapsed() > Duration::from_secs(2)
    })
    .await;
    full_mesh(&nodes, SOON).await;
    let (connections, surplus) =
        (count(|counters| counters.connections), count(|counters| counters.connections_surplus));
    assert!(connections - surplus <= 2 * 7 * 6, "{connections} connections, {surplus} surplus");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_unknown_key_is_refused_and_counted() {
    let nodes = connected_nodes(2).await;
    let peers = nodes.iter().map(Node::as_peer).collect();
    let stranger = Node::start(99, chain(1), 0, peers).await;
    until("both refuse", SOON, || nodes.iter().all(|node| node.handle.counters().refused_unknown > 0)).await;
    assert!(nodes.iter().all(|node| node.connected() == 1));
    // Its own handshake is done before it is refused, so to itself it looks connected for a moment.
    until("the stranger is hung up on", SOON, || !stranger.handle.send(&nodes[0].key(), &status(1))).await;
    assert!(nodes.iter().all(|node| !node.handle.send(&stranger.key(), &status(1))));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nodes_of_two_chains_refuse_each_other() {
    let pair = [Node::start(3, chain(1), 0, Vec::new()).await, Node::start(4, chain(2), 0, Vec::new()).await];
    introduce(&pair).await;
    until("both have failed", SOON, || pair.iter().all(|node| node.handle.counters().dials_failed > 0)).await;
    assert!(pair.iter().all(|node| node.connected() == 0 && node.handle.counters().connections == 0));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_restarts_on_its_port_is_connected_again() {
    let mut nodes = connected_nodes(3).await;
    for round in 1..=3u64 {
        let (port, peers) = (nodes[0].address().port(), nodes.iter().map(Node::as_peer).collect());
        nodes[0].handle.shutdown().await;
        let key = nodes[0].key();
        until("it is gone", SOON, || !nodes[1].is_connected_to(key) && !nodes[2].is_connected_to(key)).await;
        nodes[0] = Node::start(1, chain(1), port, peers).await;
        full_mesh(&nodes, Duration::from_secs(40)).await;
        let to = nodes[1].key();
        assert!(nodes[0].handle.send(&to, &status(round)));
        let came = soon("a message", nodes[1].events.messages.recv()).await;
        assert_eq!((came.from, view_of(&came.message)), (key, round));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn who_is_taken_off_the_list_is_disconnected_and_who_is_put_on_it_connects() {
    let mut nodes = connected_nodes(3).await;
    let all: Vec<Peer> = nodes.iter().map(Node::as_peer).collect();
    let removed = nodes[2].key();
    nodes[0].handle.set_allowed(all[..2].to_vec()).await;
    nodes[1].handle.set_allowed(all[..2].to_vec()).await;
    until("the third is alone", SOON, || nodes[2].connected() == 0).await;
    assert!(!nodes[0].handle.send(&removed, &status(1)));
    let mut seen = Vec::new();
    while !seen.contains(&PeerChange::Down(removed)) {
        seen.push(soon("changes", nodes[0].events.changes.recv()).await);
    }
    assert!(seen.contains(&PeerChange::Up(removed)));
    introduce(&nodes).await;
    full_mesh(&nodes, Duration::from_secs(40)).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_may_have_either_of_two_keys_is_called_with_one_at_a_time() {
    let first = Node::start(1, chain(1), 0, Vec::new()).await;
    let second = Node::start(2, chain(1), 0, Vec::new()).await;
    let mut caller = second.as_peer();
    caller.addresses.clear();
    first.handle.set_allowed(vec![caller]).await;
    until("the first lets the second in", SOON, || first.handle.peers().len() == 1).await;
    let other = Peer { key: secret(9).public(), ..first.as_peer() };
    // Of a node with a smaller key than its own the second would wait for a call.
    assert!(second.key() < first.key().min(other.key));
    second.handle.set_allowed(vec![other, first.as_peer()]).await;
    until("they are connected", SOON, || second.is_connected_to(first.key()) && first.connected() == 1).await;
    assert_eq!(first.handle.counters().connections_surplus, 0);
}

/// What a node needs to go on with another key.
fn with_key(node: &Node, mark: u8, peers: &[Node]) -> NetworkConfig {
    NetworkConfig::new(secret(mark), chain(1), vec![node.address()], peers.iter().map(Node::as_peer).collect())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_goes_on_with_another_key_and_no_message_is_lost_in_either_direction() {
    let mut nodes = connected_nodes(3).await;
    let (old, new) = (nodes[0].key(), secret(9).public());
    let failed = |nodes: &[Node]| nodes[1..].iter().map(|node| node.handle.counters().dials_failed).sum::<u64>();
    let failed_before = failed(&nodes);
    let_in_with_another_key(&nodes).await;
    let (handle, config) = (nodes[0].handle.clone(), with_key(&nodes[0], 9, &nodes[1..]));
    let changed = tokio::spawn(async move { handle.change_key(&config).await.unwrap() });
    let (begun, mut sent) = (Instant::now(), 0);
    while !changed.is_finished() || nodes[1..].iter().any(|node| node.is_connected_to(old)) {
        assert!(begun.elapsed() < SOON, "the old connections stay");
        sent += 1;
        let reached = nodes.iter().map(|node| node.handle.send_all(&status(sent))).min();
        assert!(reached >= Some(2), "message {sent} goes to {reached:?}");
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
    assert!(changed.await.unwrap());
    assert!(nodes[1..].iter().all(|node| node.is_connected_to(new)));
    // Nobody looked for the new key where the old one still answered.
    assert_eq!(failed(&nodes), failed_before);
    for (to, from) in [(0, vec![nodes[1].key()]), (1, vec![old, new])] {
        let mut missing: BTreeSet<u64> = (1..=sent).collect();
        while !missing.is_empty() {
            let came = soon("every message", nodes[to].events.messages.recv()).await;
            if from.contains(&came.from) {
                missing.remove(&view_of(&came.message));
            }
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_nobody_lets_in_with_another_key_goes_on_as_before() {
    let nodes = connected_nodes(2).await;
    let config = with_key(&nodes[0], 9, &nodes[1..]);
    assert!(!nodes[0].handle.change_key(&config).await.unwrap());
    assert!(nodes[1].handle.counters().refused_unknown > 0);
    assert!(nodes[0].is_connected_to(nodes[1].key()) && nodes[1].is_connected_to(nodes[0].key()));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_peer_alone_does_not_draw_a_node_away_from_the_others() {
    let nodes = connected_nodes(4).await;
    until("all have answered", SOON, || nodes[0].handle.peers().iter().all(|peer| peer.round_trip.is_some())).await;
    let mut peers: Vec<Peer> = nodes.iter().map(Node::as_peer).collect();
    peers.push(Peer { key: secret(9).public(), ..peers[0].clone() });
    nodes[1].handle.set_allowed(peers).await;
    until("one lets the new key in", SOON, || nodes[1].handle.peers().len() == 4).await;
    assert!(!nodes[0].handle.change_key(&with_key(&nodes[0], 9, &nodes[1..])).await.unwrap());
    assert_eq!(nodes[0].connected(), 3);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn who_has_no_address_of_most_others_is_called_back_by_them_when_it_gets_another_key() {
    let nodes = connected_nodes(4).await;
    until("all have answered", SOON, || nodes[0].handle.peers().iter().all(|peer| peer.round_trip.is_some())).await;
    let_in_with_another_key(&nodes).await;
    let mut config = with_key(&nodes[0], 9, &nodes[1..]);
    config.peers.iter_mut().skip(1).for_each(|peer| peer.addresses.clear());
    assert!(nodes[0].handle.change_key(&config).await.unwrap());
    let new = secret(9).public();
    until("all have come", Duration::from_secs(40), || nodes[1..].iter().all(|node| node.is_connected_to(new))).await;
}

/// The others let the first node in with its next key too, and look for it with that one.
async fn let_in_with_another_key(nodes: &[Node]) {
    let mut peers: Vec<Peer> = nodes.iter().map(Node::as_peer).collect();
    peers.push(Peer { key: secret(9).public(), ..peers[0].clone() });
    peers[0].addresses.clear();
    for node in &nodes[1..] {
        node.handle.set_allowed(peers.clone()).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_network_that_ends_while_it_gets_another_key_listens_nowhere() {
    let nodes = connected_nodes(2).await;
    let_in_with_another_key(&nodes).await;
    let (address, handle, config) = (nodes[0].address(), nodes[0].handle.clone(), with_key(&nodes[0], 9, &nodes[1..]));
    let changes = tokio::spawn(async move { handle.change_key(&config).await.unwrap() });
    // Both keys are let in, and the old one is still in use.
    until("it connects with both", SOON, || nodes[1].connected() == 2 || changes.is_finished()).await;
    nodes[0].handle.shutdown().await;
    changes.await.unwrap();
    until("the port is free", SOON, || std::net::TcpListener::bind(address).is_ok()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_network_that_ends_just_after_it_got_another_key_listens_nowhere() {
    let nodes = connected_nodes(2).await;
    let_in_with_another_key(&nodes).await;
    let address = nodes[0].address();
    assert!(nodes[0].handle.change_key(&with_key(&nodes[0], 9, &nodes[1..])).await.unwrap());
    nodes[0].handle.shutdown().await;
    std::net::TcpListener::bind(address).unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn names_and_several_addresses_lead_to_one_connection() {
    let first = Node::start(1, chain(1), 0, Vec::new()).await;
    let port = first.address().port();
    let addresses = vec!["127.0.0.1:1".to_owned(), format!("localhost:{port}"), format!("127.0.0.1:{port}")];
    let mut peer = first.as_peer();
    peer.addresses = addresses;
    let second = Node::start(2, chain(1), 0, vec![peer]).await;
    // The first has no address of the second: it only accepts.
    let mut caller = second.as_peer();
    caller.addresses.clear();
    first.handle.set_allowed(vec![caller]).await;
    until("they are connected", SOON, || first.connected() == 1 && second.connected() == 1).await;
    until("the round trip is known", SOON, || second.handle.peers()[0].round_trip.is_some()).await;
    assert_eq!((first.handle.counters().connections, second.handle.counters().connections), (1, 1));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_starts_a_hundred_times_on_other_ports_is_connected_each_time() {
    let first = Node::start(1, chain(1), 0, Vec::new()).await;
    // Who comes more often than twice a second, for long, floods and is kept out.
    let mut pace = tokio::time::interval(Duration::from_millis(500));
    pace.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    for _ in 0..100 {
        pace.tick().await;
        let second = Node::start(2, chain(1), 0, vec![first.as_peer()]).await;
        first.handle.set_allowed(vec![second.as_peer()]).await;
        until("they are connected", SOON, || first.connected() == 1 && second.connected() == 1).await;
        second.handle.shutdown().await;
        until("it is gone", SOON, || first.connected() == 0).await;
    }
    // Both may have dialled at once; nothing is closed and dialled again and again.
    let connections = first.handle.counters().connections;
    assert!(connections <= 200, "{connections} connections");
}

#[tokio::test]
async fn an_address_in_use_is_named() {
    let taken = std::net::TcpListener::bind(loopback(0)).unwrap();
    let address = taken.local_addr().unwrap();
    let config = NetworkConfig::new(secret(1), chain(1), vec![address], Vec::new());
    let error = syndic_network::Network::start(config).await.unwrap_err();
    assert!(matches!(error, NetworkError::Listen { address: named, .. } if named == address), "{error}");
}

/// Its waits would have doubled to the longest by then, and the peer, which has no address of it, can't call first.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_is_cut_off_dials_as_often_as_at_first() {
    let away = Node::start(2, chain(1), 0, Vec::new()).await;
    let (port, peer) = (away.address().port(), away.as_peer());
    away.handle.shutdown().await;
    let alone = Node::start(1, chain(1), 0, vec![peer]).await;
    until("it has dialled in vain", SOON, || alone.handle.counters().dials_failed >= 6).await;
    let unlisted = Peer { addresses: Vec::new(), ..alone.as_peer() };
    let back = Node::start(2, chain(1), port, vec![unlisted]).await;
    // Shorter than the longest wait between two dials.
    until("they are connected", Duration::from_secs(suite_or_soak(10, 5)), || back.connected() == 1).await;
    assert_eq!(alone.handle.counters().log_lines_suppressed, 0, "failures have used up the peer's share of the log");
}

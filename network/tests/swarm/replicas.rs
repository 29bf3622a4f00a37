//! A replica is served apart from the peers: stalled or hostile, it costs only itself.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test fails by panicking")]

use crate::support::{Node, SOON, chain, connected_nodes, publish, secret, soon, status, until, view_of};
use syndic_network::{PublishError, ReplicaEvents, RequestError, Service};
use syndic_types::message::{Request, Response};

const MARK: u8 = 77;

/// Two members, of which the first lists a replica.
async fn members() -> (Vec<Node>, ReplicaEvents) {
    let nodes = connected_nodes(2).await;
    let calls = nodes[0].handle.serve_replicas().await;
    nodes[0].handle.set_replicas(vec![secret(MARK).public()]);
    until("the replica is listed", SOON, || nodes[0].handle.replicas().len() == 1).await;
    (nodes, calls)
}

async fn replica_of(upstream: &Node) -> Node {
    let replica = Node::start(MARK, chain(1), 0, Vec::new()).await;
    replica.handle.set_upstreams(vec![upstream.as_peer()]);
    until("the replica is connected", SOON, || replica.connected() == 1 && upstream.handle.replicas()[0].connected)
        .await;
    replica
}

/// The second member's vote, batch and request are the first that reach the first member's queues.
async fn members_are_served(nodes: &mut [Node]) {
    let (first, second) = (nodes[0].key(), nodes[1].key());
    assert!(nodes[1].handle.send(&first, &status(7)));
    let came = soon("a message", nodes[0].events.messages.recv()).await;
    assert_eq!((came.from, view_of(&came.message)), (second, 7));
    publish(&nodes[1], b"a batch".to_vec()).await;
    assert_eq!(soon("a batch", nodes[0].events.batches.recv()).await.from, second);
    let asking = tokio::spawn(nodes[1].handle.request(&first, Request::Snapshot));
    let request = soon("a request", nodes[0].events.requests.recv()).await;
    assert_eq!(request.from, second);
    nodes[0].handle.respond(request.token, &Response::Snapshot(None)).unwrap();
    assert_eq!(asking.await.unwrap(), Ok(Response::Snapshot(None)));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replica_is_answered_but_is_no_peer_and_is_disconnected_with_its_key() {
    let (mut nodes, mut calls) = members().await;
    let (replica, upstream) = (replica_of(&nodes[0]).await, nodes[0].handle.clone());
    let key = nodes[0].key();
    let answering = async {
        let call = soon("a poll", calls.follow.recv()).await;
        assert_eq!((call.from, call.bytes), (replica.key(), vec![1]));
        upstream.reply(call.token, vec![2]);
    };
    assert_eq!(tokio::join!(replica.handle.call(&key, Service::Follow, vec![1]), answering).0, Ok(vec![2]));

    assert_eq!((upstream.peers().len(), upstream.send_all(&status(1))), (1, 1));
    assert_eq!(upstream.request(&replica.key(), Request::Snapshot).await, Err(RequestError::UnknownPeer));
    assert_eq!(replica.handle.send_all(&status(1)), 0);
    members_are_served(&mut nodes).await;
    assert_eq!(replica.handle.publish_batch(b"from a replica".to_vec()).await, Err(PublishError::NoPeers));

    upstream.set_replicas(Vec::new());
    until("its key is refused", SOON, || upstream.counters().refused_unknown > 0).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replica_that_acts_as_a_member_is_banned_unheard() {
    let (mut nodes, _calls) = members().await;
    let hostile = Node::start(MARK, chain(1), 0, vec![nodes[0].as_peer()]).await;
    until("it is banned", SOON, || {
        hostile.handle.send_all(&status(666));
        nodes[0].handle.counters().violations > 0
    })
    .await;
    assert_eq!(nodes[0].handle.counters().messages_in, 0);
    members_are_served(&mut nodes).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replicas_unanswered_requests_are_bounded_and_take_no_room_from_members() {
    let (mut nodes, calls) = members().await;
    let (replica, key) = (replica_of(&nodes[0]).await, nodes[0].key());
    for _ in 0..32 {
        tokio::spawn(replica.handle.request(&key, Request::Snapshot));
    }
    for service in [[Service::Forward; 16].as_slice(), &[Service::Follow; 4]].concat() {
        let handle = replica.handle.clone();
        tokio::spawn(async move { handle.call(&key, service, vec![1]).await });
    }
    until("the excess is refused", SOON, || nodes[0].handle.counters().requests_refused >= 24 + 4).await;
    assert_eq!((calls.requests.len(), calls.follow.len() + calls.forward.len()), (8, 16));
    members_are_served(&mut nodes).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_end_of_the_network_task_is_noticed() {
    let node = Node::start(1, chain(1), 0, Vec::new()).await;
    let mut ended = std::pin::pin!(node.handle.ended());
    assert!(futures::FutureExt::now_or_never(ended.as_mut()).is_none());
    node.handle.shutdown().await;
    tokio::time::timeout(SOON, ended).await.unwrap();
}

//! What is carried: each kind of traffic, its largest objects, and that none delays another.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::panic, reason = "a test fails by panicking")]

use crate::support::{Node, SOON, chain, connected_nodes, publish, secret, soon, status, until, view_of};
use std::time::{Duration, Instant};
use syndic_network::{NetworkConfig, PublishError, RequestError, RespondError, Verdict};
use syndic_testkit::assert_timing;
use syndic_types::batch::{BATCH_BYTES_MAX, Batch, BatchContent};
use syndic_types::block::{BLOCK_BATCHES_MAX, Block};
use syndic_types::codec::{self, Bytes, List, Version};
use syndic_types::hash::Digest;
use syndic_types::message::{
    ANNOUNCED_MAX, ANSWER_BLOCKS_MAX, ANSWER_BYTES_MAX, ASKED_BATCHES_MAX, MESSAGE_BYTES_MAX, Message, Request,
    Response,
};
use syndic_types::numbers::{Epoch, Height, Timestamp};
use syndic_types::signature::Signature;
use syndic_types::snapshot::PART_BYTES_MAX;
use syndic_types::transaction::{SIGNERS_MAX, SignedTransaction, Transaction};

/// A batch whose encoding is as close to the bound as whole transactions allow.
fn largest_batch(sequence: u64) -> Batch {
    let signatures = List::try_from(vec![Signature::Ed25519([255; 64]); SIGNERS_MAX]).unwrap();
    let content = Transaction {
        version: Version,
        chain: chain(1),
        valid_until: Timestamp::MAX,
        reference: [255; 16],
        signers: List::try_from(vec![secret(1).public(); SIGNERS_MAX]).unwrap(),
        instructions: List::new(),
    };
    let transaction = SignedTransaction { content, signatures };
    let count = (BATCH_BYTES_MAX - 256) / codec::encode(&transaction).len();
    let content = BatchContent {
        version: Version,
        chain: chain(1),
        epoch: Epoch::MAX,
        author: "YZ".parse().unwrap(),
        created: Timestamp::MAX,
        sequence,
        transactions: List::try_from(vec![transaction; count]).unwrap(),
    };
    content.sign(&secret(1))
}

/// Publishes probes from the first node until each of the others has received the same one directly. Gossip does not
/// repeat a batch that was published before a peer subscribed, or on the surplus one of two simultaneous connections.
async fn wait_for_subscriptions(nodes: &mut [Node]) {
    for probe in 0..100u8 {
        publish(&nodes[0], vec![probe]).await;
        let receiving = nodes[1..].iter_mut().map(async |node| {
            loop {
                let came = node.events.batches.recv().await.unwrap();
                node.handle.report_batch(came.token, Verdict::Ignore);
                if came.bytes == [probe] {
                    break;
                }
            }
        });
        if tokio::time::timeout(Duration::from_millis(500), futures::future::join_all(receiving)).await.is_ok() {
            return;
        }
    }
    panic!("a connected peer never subscribed to batches");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_batch_reaches_everybody_once_and_the_largest_does_too() {
    let mut nodes = connected_nodes(4).await;
    wait_for_subscriptions(&mut nodes).await;
    for bytes in [b"a small one".to_vec(), vec![7; BATCH_BYTES_MAX]] {
        publish(&nodes[0], bytes.clone()).await;
        let taking = nodes[1..].iter_mut().map(async |node| {
            let came = soon("the batch", node.events.batches.recv()).await;
            assert_eq!(came.bytes, bytes);
            node.handle.report_batch(came.token, Verdict::Accept);
        });
        futures::future::join_all(taking).await;
    }
    let failed = nodes[0].handle.counters().publish_failed;
    let too_large = nodes[0].handle.publish_batch(vec![7; BATCH_BYTES_MAX + 1]).await;
    assert_eq!(too_large, Err(PublishError::TooLarge { bytes: BATCH_BYTES_MAX + 1, max: BATCH_BYTES_MAX }));
    assert_eq!(nodes[0].handle.publish_batch(b"a small one".to_vec()).await, Ok(()));
    assert!(nodes[0].events.batches.try_recv().is_err() && nodes[1].events.batches.try_recv().is_err());
    assert_eq!(nodes[0].handle.counters().publish_failed, failed + 1);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_peers_unverified_batches_are_limited_by_size() {
    let mut nodes = connected_nodes(2).await;
    wait_for_subscriptions(&mut nodes).await;
    let mut unverified = Vec::new();
    // Forty of these fit into 4 MiB.
    for number in 0..40 {
        publish(&nodes[0], vec![number; 100 * 1024]).await;
        unverified.push(soon("a batch", nodes[1].events.batches.recv()).await);
    }
    publish(&nodes[0], vec![40; 100 * 1024]).await;
    until("the next batch is dropped", SOON, || nodes[1].handle.counters().batches_dropped == 1).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_batch_is_forwarded_only_after_it_was_accepted() {
    // The middle knows both ends, the ends know only the middle.
    let mut middle = Node::start(2, chain(1), 0, Vec::new()).await;
    let left = Node::start(1, chain(1), 0, vec![middle.as_peer()]).await;
    let mut right = Node::start(3, chain(1), 0, vec![middle.as_peer()]).await;
    middle.handle.set_allowed(vec![left.as_peer(), right.as_peer()]).await;
    until("the chain stands", SOON, || middle.connected() == 2).await;
    publish(&left, b"ignored".to_vec()).await;
    let ignored = soon("the first batch", middle.events.batches.recv()).await;
    middle.handle.report_batch(ignored.token, Verdict::Ignore);
    // What is accepted before the right one has subscribed passes it by: so several are published.
    let accepting = async {
        for count in 0..100u8 {
            publish(&left, [b"accepted", &[count][..]].concat()).await;
            let accepted = soon("a batch", middle.events.batches.recv()).await;
            assert_eq!(accepted.from, left.key());
            middle.handle.report_batch(accepted.token, Verdict::Accept);
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    };
    let came = tokio::select! {
        () = accepting => panic!("no accepted batch was forwarded"),
        came = soon("an accepted batch", right.events.batches.recv()) => came,
    };
    assert!(came.bytes.starts_with(b"accepted") && came.from == middle.key());
    // A large batch is forwarded after a delay. Small ones may still be queued before it.
    publish(&left, vec![7; BATCH_BYTES_MAX]).await;
    let large = loop {
        let batch = soon("the large batch", middle.events.batches.recv()).await;
        if batch.bytes.len() == BATCH_BYTES_MAX {
            break batch;
        }
    };
    middle.handle.report_batch(large.token, Verdict::Accept);
    while soon("the forwarded large batch", right.events.batches.recv()).await.bytes.len() != BATCH_BYTES_MAX {}
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn messages_arrive_in_order_and_the_largest_does_too() {
    let mut nodes = connected_nodes(4).await;
    let digests = List::try_from(vec![Digest::from_bytes([255; 32]); ANNOUNCED_MAX]).unwrap();
    let largest = Message::Announce { epoch: Epoch::MAX, batches: digests };
    assert!(codec::encode(&largest).len() <= MESSAGE_BYTES_MAX);
    for view in 0..100 {
        assert_eq!(nodes[0].handle.send_all(&status(view)), 3);
    }
    assert_eq!(nodes[0].handle.send_all(&largest), 3);
    let from = nodes[0].key();
    for node in &mut nodes[1..] {
        for view in 0..100 {
            let came = soon("a status", node.events.messages.recv()).await;
            assert_eq!((came.from, view_of(&came.message)), (from, view));
        }
        assert_eq!(soon("the largest", node.events.messages.recv()).await.message, largest);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_largest_questions_and_answers_arrive() {
    let mut nodes = connected_nodes(2).await;
    let block = Block {
        batches: List::try_from(vec![Digest::from_bytes([255; 32]); BLOCK_BATCHES_MAX]).unwrap(),
        ..Block::genesis(chain(1), Timestamp::MAX)
    };
    let blocks = List::try_from(vec![block; ANSWER_BLOCKS_MAX]).unwrap();
    let batches: Vec<Batch> = (0..31).map(largest_batch).collect();
    let digests = List::try_from(vec![Digest::from_bytes([255; 32]); ASKED_BATCHES_MAX]).unwrap();
    let part = Bytes::try_from(vec![255u8; PART_BYTES_MAX]).unwrap();
    let exchanges = [
        (Request::FinalBlocks { after: Height::ZERO }, Response::FinalBlocks { blocks, finality: None }),
        (Request::Batches(digests), Response::Batches(List::try_from(batches).unwrap())),
        (
            Request::SnapshotParts { height: Height::MAX, first: u32::MAX, count: u32::MAX },
            Response::SnapshotParts(List::try_from(vec![part]).unwrap()),
        ),
        (Request::Block(Digest::ZERO), Response::Block(None)),
    ];
    let to = nodes[1].key();
    for (request, response) in exchanges {
        let asked = nodes[0].handle.request(&to, request.clone());
        let answered = async {
            let came = nodes[1].events.requests.recv().await.unwrap();
            assert_eq!(came.request, request);
            nodes[1].handle.respond(came.token, &response).unwrap();
        };
        let (answer, ()) = tokio::join!(asked, answered);
        assert_eq!(answer, Ok(response));
    }
    let too_many = Response::Batches(List::try_from((0..40).map(largest_batch).collect::<Vec<_>>()).unwrap());
    let asked = tokio::spawn(nodes[0].handle.request(&to, Request::Block(Digest::ZERO)));
    let came = soon("the request", nodes[1].events.requests.recv()).await;
    let refused = nodes[1].handle.respond(came.token, &too_many);
    assert!(matches!(refused, Err(RespondError::TooLarge { max: ANSWER_BYTES_MAX, .. })), "{refused:?}");
    assert_eq!(asked.await.unwrap(), Err(RequestError::Refused));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn who_never_answers_times_out_and_who_is_not_there_is_said_at_once() {
    let (first, mut second) =
        (Node::start(1, chain(1), 0, Vec::new()).await, Node::start(2, chain(1), 0, Vec::new()).await);
    let mut config = NetworkConfig::new(secret(3), chain(1), vec![crate::support::loopback(0)], vec![second.as_peer()]);
    config.request_timeout = Duration::from_millis(500);
    let asker = Node::start_with(config).await;
    second.handle.set_allowed(vec![asker.as_peer()]).await;
    until("they are connected", SOON, || asker.connected() == 1).await;
    let start = Instant::now();
    let asked = tokio::spawn(asker.handle.request(&second.key(), Request::Block(Digest::ZERO)));
    let _never_answered = soon("the request", second.events.requests.recv()).await;
    assert_eq!(asked.await.unwrap(), Err(RequestError::TimedOut));
    assert_timing!(start.elapsed() < Duration::from_secs(5));
    let unknown = asker.handle.request(&first.key(), Request::Block(Digest::ZERO)).await;
    assert_eq!(unknown, Err(RequestError::UnknownPeer));
    second.handle.shutdown().await;
    until("it is gone", SOON, || asker.connected() == 0).await;
    let gone = asker.handle.request(&second.key(), Request::Block(Digest::ZERO)).await;
    assert_eq!(gone, Err(RequestError::NotConnected));
}

/// The 99th percentile of the round trips of a thousand messages.
async fn round_trip(one: &mut Node, other: &mut Node) -> Duration {
    let mut took = Vec::new();
    for view in 0..1_000 {
        let start = Instant::now();
        assert!(one.handle.send(&other.key(), &status(view)));
        soon("the way there", other.events.messages.recv()).await;
        assert!(other.handle.send(&one.key(), &status(view)));
        soon("the way back", one.events.messages.recv()).await;
        took.push(start.elapsed());
    }
    took.sort();
    took[989]
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn messages_pass_while_batches_flood() {
    let mut nodes = connected_nodes(4).await;
    publish(&nodes[2], b"the mesh stands".to_vec()).await;
    let (left, right) = nodes.split_at_mut(1);
    let (one, other) = (&mut left[0], &mut right[0]);
    let quiet = round_trip(one, other).await;
    // The other three flood; the two that talk take the batches from their queues like a node does.
    let flooder = right[1].handle.clone();
    let flood = tokio::spawn(async move {
        for count in 0..u64::MAX {
            let mut bytes = vec![7; BATCH_BYTES_MAX];
            bytes[..8].copy_from_slice(&count.to_be_bytes());
            // A full queue is what a flood meets.
            let _ = flooder.publish_batch(bytes).await;
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    });
    let counters = other_handle(&right[0]);
    until("the flood comes", SOON, || counters().batches_in > 10).await;
    let before = counters().batches_in;
    let (one, other) = (&mut left[0], &mut right[0]);
    let loaded = round_trip(one, other).await;
    let during = counters().batches_in - before;
    flood.abort();
    assert!(during > 0, "there was no flood");
    println!("round trip p99: {quiet:?} quiet, {loaded:?} while {during} of the largest batches came");
    // Behind the batches in one queue it would be seconds: the bound is loose because the machine is shared.
    assert_timing!(loaded < (quiet * 50).max(Duration::from_millis(500)), "{quiet:?} quiet, {loaded:?} loaded");
}

fn other_handle(node: &Node) -> impl Fn() -> syndic_network::Counters + use<> {
    let handle = node.handle.clone();
    move || handle.counters()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_weight_of_signatures_uses_up_the_batch_rate_of_their_sender_only() {
    let nodes = connected_nodes(3).await;
    let charge = |peer: usize, bytes: usize| nodes[0].handle.charge_batch(&nodes[peer].key(), bytes);
    assert!(charge(1, 2_700 * 128));
    assert!(!charge(1, 1 << 30));
    assert!(charge(2, 2_700 * 128));
}

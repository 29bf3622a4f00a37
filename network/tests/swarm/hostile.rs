//! Peers with a key of the list that misbehave: each costs only itself.
//!
//! They speak the real transport through a swarm of the library's own parts, and say what they like on it.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::panic, reason = "a test fails by panicking")]

use crate::support::{Node, SOON, chain, connected_nodes, publish, secret, soon, status, until, view_of};
use futures::{AsyncReadExt, AsyncWriteExt, StreamExt};
use libp2p::swarm::dial_opts::DialOpts;
use libp2p::{Stream, StreamProtocol, Swarm, SwarmBuilder, identity::Keypair, noise, tcp, yamux};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use syndic_network::{Peer, Verdict};
use syndic_testkit::assert_timing;
use syndic_types::batch::BATCH_BYTES_MAX;
use syndic_types::codec;

/// A hostile peer: the connection is driven in the background while streams are opened and written to.
struct Hostile {
    control: libp2p_stream::Control,
    target: libp2p::PeerId,
    /// All that it was sent as gossip.
    heard: Arc<Mutex<Vec<u8>>>,
}

const MARK: u8 = 66;

fn gossip() -> StreamProtocol {
    StreamProtocol::new("/meshsub/1.1.0")
}

/// As it is on the lists of the honest: it only dials.
fn as_peer() -> Peer {
    Peer { key: secret(MARK).public(), name: "hostile".to_owned(), addresses: Vec::new() }
}

impl Hostile {
    /// Dials a node as a member of its chain.
    fn connect(target: &Node) -> Self {
        let prologue = format!("syndic {}", chain(1)).into_bytes();
        let noise = move |keypair: &Keypair| noise::Config::new(keypair).map(|config| config.with_prologue(prologue));
        let mut seed = secret(MARK).seed();
        let mut swarm: Swarm<libp2p_stream::Behaviour> =
            SwarmBuilder::with_existing_identity(Keypair::ed25519_from_bytes(&mut seed).unwrap())
                .with_tokio()
                .with_tcp(tcp::Config::default(), noise, yamux::Config::default)
                .unwrap()
                .with_behaviour(|_| libp2p_stream::Behaviour::new())
                .unwrap()
                .with_swarm_config(|config| config.with_idle_connection_timeout(Duration::from_secs(600)))
                .build();
        let key = libp2p::identity::ed25519::PublicKey::try_from_bytes(target.key().as_bytes()).unwrap();
        let target_id = libp2p::identity::PublicKey::from(key).to_peer_id();
        let address = format!("/ip4/127.0.0.1/tcp/{}", target.address().port()).parse().unwrap();
        swarm.dial(DialOpts::peer_id(target_id).addresses(vec![address]).build()).unwrap();
        let mut control = swarm.behaviour().new_control();
        // Who does not take gossip is not heard on it either.
        let mut gossip = control.accept(gossip()).unwrap();
        let heard: Arc<Mutex<Vec<u8>>> = Arc::default();
        let hearing = heard.clone();
        tokio::spawn(async move {
            while let Some((_, mut stream)) = gossip.next().await {
                let (hearing, mut bytes) = (hearing.clone(), [0; 1024]);
                tokio::spawn(async move {
                    while let Ok(count @ 1..) = stream.read(&mut bytes).await {
                        hearing.lock().unwrap().extend(&bytes[..count]);
                    }
                });
            }
        });
        tokio::spawn(async move {
            loop {
                swarm.select_next_some().await;
            }
        });
        Self { control, target: target_id, heard }
    }

    fn has_heard_of_the_topic(&self) -> bool {
        String::from_utf8_lossy(&self.heard.lock().unwrap()).contains("/batches/1")
    }

    /// Gossips frames; the connection may end before they do.
    async fn gossip(&mut self, frames: &[u8]) -> Stream {
        let mut stream = self.control.open_stream(self.target, gossip()).await.unwrap();
        let _ = stream.write_all(frames).await;
        let _ = stream.flush().await;
        stream
    }

    async fn open(&mut self, name: &str) -> Stream {
        let protocol = StreamProtocol::try_from_owned(format!("/syndic/{}/{name}/1", chain(1))).unwrap();
        tokio::time::timeout(SOON, self.control.open_stream(self.target, protocol)).await.unwrap().unwrap()
    }
}

/// Two honest nodes that also list the hostile key, and the hostile peer, connected to the first.
async fn scene() -> (Vec<Node>, Hostile) {
    let nodes = connected_nodes(2).await;
    let mut peers: Vec<Peer> = nodes.iter().map(Node::as_peer).collect();
    peers.push(as_peer());
    nodes[0].handle.set_allowed(peers).await;
    until("the list is taken", SOON, || nodes[0].handle.peers().len() == 2).await;
    let hostile = Hostile::connect(&nodes[0]);
    until("the hostile peer is connected", SOON, || nodes[0].is_connected_to(as_peer().key)).await;
    (nodes, hostile)
}

/// The hostile peer is out, cannot come back at once, and honest traffic goes on.
async fn dropped_and_honest_traffic_goes_on(mut nodes: Vec<Node>) {
    until("it is dropped", SOON, || !nodes[0].is_connected_to(as_peer().key)).await;
    assert!(nodes[0].handle.counters().violations > 0);
    let refused = nodes[0].handle.counters().refused_banned;
    let _again = Hostile::connect(&nodes[0]);
    until("it is kept out", SOON, || nodes[0].handle.counters().refused_banned > refused).await;
    let (from, to) = (nodes[0].key(), nodes[1].key());
    assert!(nodes[0].handle.send(&to, &status(7)));
    let came = soon("an honest message", nodes[1].events.messages.recv()).await;
    assert_eq!((came.from, view_of(&came.message)), (from, 7));
    publish(&nodes[1], b"an honest batch".to_vec()).await;
    let came = soon("an honest batch", nodes[0].events.batches.recv()).await;
    assert_eq!(came.bytes, b"an honest batch");
}

async fn check_frames(bytes: &[u8]) {
    let (nodes, mut hostile) = scene().await;
    let mut stream = hostile.open("agreement").await;
    stream.write_all(bytes).await.unwrap();
    stream.flush().await.unwrap();
    dropped_and_honest_traffic_goes_on(nodes).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_frame_of_garbage_drops_its_sender() {
    check_frames(&[0, 0, 0, 4, 99, 99, 99, 99]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_frame_that_claims_four_gibibytes_drops_its_sender() {
    check_frames(&[255; 64]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn half_a_frame_and_then_nothing_drops_its_sender() {
    check_frames(&[0, 0, 1, 0, 1, 2, 3]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_flood_of_well_formed_messages_drops_its_sender() {
    let (mut nodes, mut hostile) = scene().await;
    let mut stream = hostile.open("agreement").await;
    let encoded = codec::encode(&status(1));
    let mut frame = u32::try_from(encoded.len()).unwrap().to_be_bytes().to_vec();
    frame.extend(encoded);
    let flood = tokio::spawn(async move {
        // Ends when the stream is reset.
        while stream.write_all(&frame.repeat(100)).await.is_ok() {}
    });
    let mut messages = std::mem::replace(&mut nodes[0].events.messages, tokio::sync::mpsc::channel(1).1);
    let taken = tokio::spawn(async move { while messages.recv().await.is_some() {} });
    until("it is dropped", SOON, || !nodes[0].is_connected_to(as_peer().key)).await;
    flood.await.unwrap();
    assert!(nodes[0].handle.counters().over_quota > 0);
    dropped_and_honest_traffic_goes_on(nodes).await;
    taken.abort();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn opening_streams_again_and_again_drops_the_peer() {
    let (nodes, mut hostile) = scene().await;
    let key = as_peer().key;
    let opened = tokio::spawn(async move {
        let protocol = StreamProtocol::try_from_owned(format!("/syndic/{}/agreement/1", chain(1))).unwrap();
        while hostile.control.open_stream(hostile.target, protocol.clone()).await.is_ok() {}
    });
    until("it is dropped", SOON, || !nodes[0].is_connected_to(key)).await;
    opened.abort();
    dropped_and_honest_traffic_goes_on(nodes).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_request_of_garbage_drops_its_sender() {
    let (nodes, mut hostile) = scene().await;
    let mut stream = hostile.open("sync").await;
    stream.write_all(&[99; 16]).await.unwrap();
    stream.close().await.unwrap();
    dropped_and_honest_traffic_goes_on(nodes).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_answer_of_garbage_and_one_without_end_drop_their_sender() {
    for garbage in [vec![99; 16], vec![0; 9 * 1024 * 1024]] {
        let (nodes, mut hostile) = scene().await;
        let protocol = StreamProtocol::try_from_owned(format!("/syndic/{}/sync/1", chain(1))).unwrap();
        let mut asked = hostile.control.accept(protocol).unwrap();
        // Streams are accepted on connections that come up after the registration.
        let again = Hostile { control: hostile.control.clone(), target: hostile.target, heard: Arc::default() };
        let answering = tokio::spawn(async move {
            while let Some((_, mut stream)) = asked.next().await {
                let mut question = Vec::new();
                stream.read_to_end(&mut question).await.unwrap();
                // Refused midway where it is too long.
                let _ = stream.write_all(&garbage).await;
                let _ = stream.close().await;
            }
        });
        let request = syndic_types::message::Request::Block(syndic_types::hash::Digest::ZERO);
        let answer = nodes[0].handle.request(&as_peer().key, request).await;
        assert_eq!(answer, Err(syndic_network::RequestError::Undecodable));
        dropped_and_honest_traffic_goes_on(nodes).await;
        answering.abort();
        drop(again);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn who_forwards_an_invalid_batch_is_dropped() {
    let mut nodes = connected_nodes(3).await;
    // Gossip may know one of the others first, which forwards nothing that it has not judged: until both are known, more follow.
    let came = soon("a batch", async {
        for number in 0u64.. {
            publish(&nodes[1], [&b"invalid "[..], &number.to_le_bytes()].concat()).await;
            let coming = tokio::time::timeout(Duration::from_millis(200), nodes[0].events.batches.recv());
            if let Ok(came) = coming.await {
                return came;
            }
        }
        None
    })
    .await;
    assert_eq!(came.from, nodes[1].key());
    nodes[0].handle.report_batch(came.token, Verdict::Reject);
    until("it is dropped", SOON, || !nodes[0].is_connected_to(nodes[1].key())).await;
    assert!(nodes[0].is_connected_to(nodes[2].key()));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn garbage_and_silence_on_the_gossip_stream_change_nothing_for_others() {
    let (mut nodes, mut hostile) = scene().await;
    for garbage in [&[255u8; 4096][..], &[5, 1], &[]] {
        let mut stream = hostile.control.open_stream(hostile.target, gossip()).await.unwrap();
        // It may be reset at any byte.
        let _ = stream.write_all(garbage).await;
        let _ = stream.flush().await;
    }
    publish(&nodes[1], b"an honest batch".to_vec()).await;
    let came = soon("an honest batch", nodes[0].events.batches.recv()).await;
    assert_eq!(came.bytes, b"an honest batch");
}

/// A field of a protocol buffer with a length in front.
fn field(number: u8, content: &[u8]) -> Vec<u8> {
    let mut bytes = vec![number << 3 | 2];
    bytes.extend(varint(content.len()));
    bytes.extend_from_slice(content);
    bytes
}

fn varint(mut value: usize) -> Vec<u8> {
    let mut bytes = Vec::new();
    while value >= 128 {
        bytes.push(u8::try_from(value % 128).unwrap() | 128);
        value /= 128;
    }
    bytes.push(u8::try_from(value).unwrap());
    bytes
}

/// One gossip frame with a control message: `ihave` of invented ids, or a graft.
fn control_frame(kind: u8, ids: std::ops::Range<u64>) -> Vec<u8> {
    let mut content = field(1, format!("syndic/{}/batches/1", chain(1)).as_bytes());
    for id in ids {
        content.extend(field(2, &[&[0; 24][..], &id.to_be_bytes()].concat()));
    }
    let frame = field(3, &field(kind, &content));
    [varint(frame.len()), frame].concat()
}

/// One gossip frame with a batch.
fn batch_frame(bytes: &[u8]) -> Vec<u8> {
    message_frame(bytes, &format!("syndic/{}/batches/1", chain(1)), &[])
}

/// One gossip frame with a message of a topic, and further fields.
fn message_frame(bytes: &[u8], topic: &str, more: &[u8]) -> Vec<u8> {
    let frame = field(2, &[&field(2, bytes), &field(4, topic.as_bytes()), more].concat());
    [varint(frame.len()), frame].concat()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_gossip_frame_above_the_limit_ends_its_stream_and_a_small_one_is_taken() {
    let (mut nodes, mut hostile) = scene().await;
    let mut stream = hostile.control.open_stream(hostile.target, gossip()).await.unwrap();
    // More than control messages may add to the largest batch.
    let frame = batch_frame(&vec![7; BATCH_BYTES_MAX + 64 * 1024]);
    let ending = async {
        // It may be reset at any byte.
        let _ = stream.write_all(&frame).await;
        let _ = stream.flush().await;
        stream.read(&mut [0]).await
    };
    let end = tokio::time::timeout(SOON, ending).await.expect("the stream goes on");
    assert!(!end.is_ok_and(|bytes| bytes > 0));
    let mut stream = hostile.control.open_stream(hostile.target, gossip()).await.unwrap();
    stream.write_all(&batch_frame(b"a small one")).await.unwrap();
    stream.flush().await.unwrap();
    let came = soon("a batch", nodes[0].events.batches.recv()).await;
    assert_eq!((came.from, &came.bytes[..]), (as_peer().key, &b"a small one"[..]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn who_publishes_a_batch_above_the_limit_is_dropped() {
    let (nodes, mut hostile) = scene().await;
    let mut stream = hostile.control.open_stream(hostile.target, gossip()).await.unwrap();
    // The connection may end before this does.
    let _ = stream.write_all(&batch_frame(&vec![7; BATCH_BYTES_MAX + 1])).await;
    let _ = stream.flush().await;
    dropped_and_honest_traffic_goes_on(nodes).await;
}

/// What was remembered of them would make the same bytes a duplicate.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn gossip_of_another_topic_or_padded_with_a_key_is_neither_taken_nor_remembered() {
    let (mut nodes, mut hostile) = scene().await;
    let topic = format!("syndic/{}/batches/1", chain(1));
    let odd = [message_frame(b"foreign", "another", &[]), message_frame(b"padded", &topic, &field(6, &[0; 1000]))];
    let plain = [&b"first"[..], b"foreign", b"padded"];
    let _stream = hostile.gossip(&[odd.concat(), plain.map(batch_frame).concat()].concat()).await;
    for expected in plain {
        assert_eq!(soon("a batch", nodes[0].events.batches.recv()).await.bytes, expected);
    }
}

/// Nobody judges what is over the quota, and the id of each takes memory.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn who_gossips_more_messages_than_anybody_could_pass_on_is_dropped() {
    let (mut nodes, mut hostile) = scene().await;
    let frames: Vec<u8> = (0u32..200_000).flat_map(|number| batch_frame(&number.to_be_bytes())).collect();
    let _stream = hostile.gossip(&frames).await;
    until("it is dropped", SOON, || !nodes[0].is_connected_to(as_peer().key)).await;
    assert!(nodes[0].handle.counters().violations > 0);
    publish(&nodes[1], b"an honest batch".to_vec()).await;
    while soon("an honest batch", nodes[0].events.batches.recv()).await.bytes != b"an honest batch" {}
}

/// Its machine was reset, and it is back before anybody has noticed.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn who_connects_anew_beside_its_old_connection_is_told_again_that_batches_are_wanted() {
    let (nodes, old) = scene().await;
    until("the first process is told", SOON, || old.has_heard_of_the_topic()).await;
    // It is let in once the old connection has been silent for a while, and dials until then.
    let mut new = (Hostile::connect(&nodes[0]), std::time::Instant::now());
    until("the second process is told", SOON, || {
        if !new.0.has_heard_of_the_topic() && new.1.elapsed() > Duration::from_secs(3) {
            new = (Hostile::connect(&nodes[0]), std::time::Instant::now());
        }
        new.0.has_heard_of_the_topic()
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn who_promises_batches_that_never_come_is_dropped_and_votes_stay_on_time() {
    let (mut nodes, mut hostile) = scene().await;
    let mut stream = hostile.control.open_stream(hostile.target, gossip()).await.unwrap();
    let flood = tokio::spawn(async move {
        for round in 0u64.. {
            let ihave = control_frame(1, round * 500..(round + 1) * 500);
            let graft = control_frame(3, 0..0);
            // Ends when the connection does.
            if stream.write_all(&ihave).await.is_err() || stream.write_all(&graft).await.is_err() {
                return;
            }
            tokio::time::sleep(Duration::from_millis(1)).await;
        }
    });
    let (left, right) = nodes.split_at_mut(1);
    let mut slowest = Duration::ZERO;
    let mut view = 0;
    while left[0].is_connected_to(as_peer().key) {
        let start = std::time::Instant::now();
        assert!(left[0].handle.send(&right[0].key(), &status(view)));
        soon("a message under the flood", right[0].events.messages.recv()).await;
        slowest = slowest.max(start.elapsed());
        view += 1;
        tokio::time::sleep(Duration::from_millis(5)).await;
        assert!(view < 4_000, "it is not dropped");
    }
    flood.await.unwrap();
    assert_timing!(slowest < Duration::from_secs(1), "a message took {slowest:?}");
    dropped_and_honest_traffic_goes_on(nodes).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn who_never_finishes_a_handshake_is_let_go() {
    let node = Node::start(1, chain(1), 0, Vec::new()).await;
    let silent: Vec<std::net::TcpStream> =
        (0..100).map(|_| std::net::TcpStream::connect(node.address()).unwrap()).collect();
    let counters = || node.handle.counters();
    until("some are refused at once, the others in time", SOON, || {
        counters().refused_limit > 0 && counters().refused_limit + counters().handshakes_failed == 100
    })
    .await;
    assert!(counters().log_lines_suppressed > 50);
    drop(silent);
}

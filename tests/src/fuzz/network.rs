//! What peers send beside encoded values: frames on the long-lived streams, questions with their own limit, and
//! addresses.

use super::codec::made;
use super::targets::Target;
use crate::network::fixture;
use syndic_network::decoders;
use syndic_types::codec::{self, Bytes, List};
use syndic_types::message::{MESSAGE_BYTES_MAX, NodeStatus, Request};
use syndic_types::numbers::{Epoch, Height, Timestamp, View};

pub(super) fn targets() -> Vec<Target> {
    vec![
        Target::new("stream_frames", frames(), stream_frames()),
        Target::new("sync_request", made("request"), |bytes| {
            let again = decoders::request(bytes);
            let is_request = codec::decode::<Request>(bytes, MESSAGE_BYTES_MAX).is_ok();
            assert!(again.as_ref().is_none_or(|again| again == bytes && is_request), "a question is another");
            again.is_some()
        }),
        Target::new("peer_address", addresses(), |bytes| decoders::address(bytes).is_some()),
        replica_message("poll", codec::encode(&(Epoch::ZERO, Height::new(7), Height::new(6), true, false))),
        replica_message("update", update()),
        replica_message("transactions", codec::encode(&list_of(Bytes::<100>::try_from(vec![7u8; 100]).ok()))),
        replica_message("answers", codec::encode(&list_of([(0u8, None::<u8>, None::<u8>), (7, None, None)]))),
    ]
}

fn replica_message(name: &'static str, seed: Vec<u8>) -> Target {
    Target::new(&format!("replica_{name}"), vec![seed], move |bytes| {
        let again = syndic_node::decoders::replica_message(name, bytes);
        assert!(again.as_ref().is_none_or(|again| again == bytes), "a message has two encodings");
        again.is_some()
    })
}

fn list_of<T>(items: impl IntoIterator<Item = T>) -> List<T, 16> {
    List::try_from(items.into_iter().collect::<Vec<T>>()).unwrap_or_default()
}

fn update() -> Vec<u8> {
    let status = NodeStatus { epoch: Epoch::ZERO, view: View::ZERO, height: Height::ZERO, clock: Timestamp::MAX };
    let (blocks, batches) = (list_of([fixture::block()]), list_of([fixture::batch()]));
    codec::encode(&(status, true, blocks, None::<u8>, batches, list_of([fixture::attested()])))
}

/// What is accepted of a stream is its beginning, unchanged.
fn stream_frames() -> impl Fn(&[u8]) -> bool + Sync {
    |bytes| {
        let accepted = EXECUTOR.with(|executor| executor.block_on(decoders::frames(bytes)));
        assert!(bytes.starts_with(&accepted), "frames were read that were not sent");
        !accepted.is_empty()
    }
}

thread_local! {
    static EXECUTOR: tokio::runtime::Runtime = executor();
}

#[expect(clippy::expect_used, reason = "without a clock nothing can be read with a deadline")]
fn executor() -> tokio::runtime::Runtime {
    tokio::runtime::Builder::new_current_thread().enable_time().build().expect("a runtime")
}

fn frames() -> Vec<Vec<u8>> {
    let framed = |message: &Vec<u8>| [(message.len() as u32).to_be_bytes().to_vec(), message.clone()].concat();
    let frames: Vec<Vec<u8>> = made("message").iter().map(framed).collect();
    frames.chunks(3).map(<[Vec<u8>]>::concat).collect()
}

fn addresses() -> Vec<Vec<u8>> {
    let texts = ["/ip4/127.0.0.1/tcp/7000", "/ip6/::1/tcp/7000", "/dns4/node.example/tcp/7000", "/ip4/1.2.3.4/udp/5"];
    let parsed = texts.iter().filter_map(|text| text.parse::<libp2p::Multiaddr>().ok());
    parsed.map(|address| address.to_vec()).collect()
}

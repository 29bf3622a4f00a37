//! A peer that asks for any range of a snapshot gets at most what one response may hold.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use syndic_tests::byzantine::liar::Liar;
use syndic_tests::network::processes::{Network, Node};
use syndic_types::codec;
use syndic_types::message::{ANSWER_BYTES_MAX, ASKED_PARTS_MAX, Request, Response};
use syndic_types::numbers::Height;

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];

#[test]
fn no_range_of_snapshot_parts_gets_more_than_a_response_may_hold() {
    let mut network = Network::found_with(&CODES, "idle_interval = 500\nepoch_length = 2000");
    let asker = Liar::of(&network, 3);
    network.nodes[..3].iter_mut().for_each(Node::start);
    network.wait("AB votes", || network.nodes[0].is_ready().then_some(()));
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let link = runtime.block_on(asker.connect(0));
    let answer_to = |request: Request| {
        let bytes = runtime.block_on(link.ask(&codec::encode(&request)))?;
        codec::decode::<Response>(&bytes, ANSWER_BYTES_MAX).ok()
    };
    let snapshot = network.wait("AB offers its snapshot", || match answer_to(Request::Snapshot)? {
        Response::Snapshot(snapshot) => snapshot,
        other => panic!("an answer to another question: {other:?}"),
    });
    let parts = |height, first, count| match answer_to(Request::SnapshotParts { height, first, count }) {
        Some(Response::SnapshotParts(parts)) => parts.len(),
        other => panic!("no answer about parts: {other:?}"),
    };
    let height = snapshot.block.height;
    assert!((1..=ASKED_PARTS_MAX).contains(&parts(height, 0, u32::MAX)), "more than an answer may have");
    assert_eq!([parts(height, 0, 0), parts(height, u32::MAX, u32::MAX), parts(height, u32::MAX - 1, 1)], [0; 3]);
    assert_eq!([parts(Height::ZERO, 0, u32::MAX), parts(Height::MAX, 0, u32::MAX)], [0; 2]);
}

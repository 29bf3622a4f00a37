//! An event stream skips nothing silently.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::io::{Read, Write};
use syndic_tests::byzantine::payments::Payments;
use syndic_tests::network::dev;
use syndic_tests::network::processes::Node;

/// Reads a stream up to the end of the first message that contains a text.
fn read_until(node: &Node, query: &str, wanted: &str) -> String {
    let mut stream = std::net::TcpStream::connect(("127.0.0.1", node.api)).unwrap();
    stream.set_read_timeout(Some(std::time::Duration::from_secs(60))).unwrap();
    write!(stream, "GET /v1/events?{query} HTTP/1.0\r\nhost: 127.0.0.1\r\n\r\n").unwrap();
    let (mut text, mut byte) = (String::new(), [0]);
    while !(text.contains(wanted) && text.ends_with("\n\n")) {
        stream.read_exact(&mut byte).unwrap();
        text.push(char::from(byte[0]));
    }
    text
}

#[test]
fn a_stream_has_a_cursor_at_once_and_refuses_one_that_is_not_of_this_chain() {
    let network = dev::network(&[]);
    let (node, mut payments) = (&network.nodes[0], Payments::prepare(&network));
    let opened = read_until(node, "transactions=true", "id: ");
    assert!(opened.contains("x-accel-buffering: no") && !opened.contains("data:"), "{opened}");
    let cursor = opened.trim_end().rsplit("id: ").next().unwrap();
    assert!(opened.contains(&format!("syndic-cursor: {cursor}")), "{opened}");
    payments.pay(node);
    let resumed =
        read_until(node, &format!("transactions=true&after={cursor}&chain={}", payments.chain), "event: transaction");
    assert!(resumed.contains(&format!("{} pays", payments.payer)), "{resumed}");
    for query in ["after=1000000:0".to_owned(), format!("after=1:0&chain={}", "0".repeat(64))] {
        assert_eq!(node.get(&format!("/v1/events?{query}")).unwrap().0, 404, "{query}");
    }
}

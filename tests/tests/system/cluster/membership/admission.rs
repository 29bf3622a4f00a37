//! A member cannot keep its own successor out.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't make its files has failed")]

use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::processes::Network;

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];

/// In protocol 2 it blocks the admission. With four candidates it can't be suspended or removed unless another is admitted at once.
#[test]
fn a_member_that_takes_a_newcomers_key_for_its_own_is_replaced_all_the_same() {
    let mut network = Cluster::found_with(&CODES, "protocol = 2");
    network.start_all();
    network.join("JK");
    let file = network.argument("JK/institution.json");
    let by = |code: &str, words: &[&str]| {
        network.syndic(&[words, &["--force", "--key", &network.argument(&format!("{code}.key"))]].concat())
    };
    by("AB", &["proposal", "new", "--by", "AB", "--admit", &file]).done();
    by("AB", &["proposal", "new", "--by", "AB", "--admit", &file, "--remove", "GH"]).done();
    by("GH", &["institution", "stand", "GH", "--file", &file]).done();
    let vote = |number: &str, code: &str| by(code, &["proposal", "vote", number, "--approve", "--by", code]);
    vote("1", "CD").done();
    let refused = vote("1", "EF");
    assert!(refused.status != 0 && refused.err.contains("GH"), "{refused:?}");
    vote("2", "CD").done();
    let deciding = vote("2", "EF").done();
    assert!(deciding.err.contains("proposal 2: in effect since"), "{deciding:?}");
    let shown = network.syndic(&["proposal", "show", "2"]).done().out;
    assert!(shown.contains("in effect since"), "{shown}");
}

#[test]
fn in_protocol_3_a_member_that_registers_a_newcomers_key_blocks_neither_its_node_nor_its_admission() {
    let mut network = Cluster::running(&CODES);
    let newcomer = network.join("JK");
    let file = network.argument("JK/institution.json");
    let by = |network: &Network, code: &str, words: &[&str]| {
        network.syndic(&[words, &["--force", "--key", &network.argument(&format!("{code}.key"))]].concat()).done()
    };
    by(&network, "AB", &["proposal", "new", "--by", "AB", "--admit", &file]);
    by(&network, "GH", &["institution", "stand", "GH", "--file", &file]);
    for code in ["CD", "EF"] {
        by(&network, code, &["proposal", "vote", "1", "--approve", "--by", code]);
    }
    let height = network.height();
    network.nodes[newcomer].start();
    network.wait("the newcomer follows", || (network.nodes[newcomer].height() >= height).then_some(()));
}

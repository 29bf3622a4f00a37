//! Nodes that are stopped and started again continue the chain.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::processes::Node;

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];

#[test]
fn all_nodes_stopped_and_started_again_go_on_with_the_chain() {
    let mut network = Cluster::running(&CODES);
    network.wait_height(2);
    for round in 0..2 {
        let height = network.height();
        for node in &mut network.nodes {
            assert!(node.stop().success(), "round {round}: {}", node.log());
        }
        network.start_all();
        network.wait_height(height + 2);
    }
    for node in &network.nodes {
        assert!(node.log().contains("the last shutdown was clean"), "{}", node.log());
        assert!(!node.log().contains("was killed or crashed"), "{}", node.log());
    }
    network.check_same_chain();
    network.check_logs();
}

#[test]
fn one_node_of_four_may_be_away_and_catches_up_by_itself() {
    let mut network = Cluster::running(&CODES);
    assert!(network.nodes[2].stop().success());
    let height = network.height();
    let up = &network.nodes[0];
    network.wait("three nodes finalize without the fourth", || (up.height() >= height + 5).then_some(()));
    network.nodes[2].start();
    network.wait_ready();
    network.check_same_chain();
    // Votes need two of its three peers; the third reconnects when either side dials.
    network.wait("each node has a connection to each", || {
        let is_connected = |node: &Node| {
            let status = node.status()?;
            Some(status["peers"].as_array()?.iter().all(|peer| peer["is_connected"] == true))
        };
        network.nodes.iter().all(|node| is_connected(node) == Some(true)).then_some(())
    });
}

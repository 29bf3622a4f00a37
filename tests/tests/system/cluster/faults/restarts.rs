//! Nodes that are stopped and started again continue the chain.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use syndic_tests::network::cluster::Cluster;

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

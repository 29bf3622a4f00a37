//! A validator without indexes, and its replica that has them.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::process::Command;
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::processes::{Said, programs};

fn syndic(nodes: &str, arguments: &[&str]) -> Said {
    Said::of(Command::new(programs().join("syndic")).args(["--node", nodes]).args(arguments))
}

#[test]
fn a_lean_validator_leaves_histories_to_its_replica_and_gets_them_back_by_a_resync() {
    let mut network = Cluster::found_with(&["AB", "CD", "EF", "GH"], "idle_interval = 1000");
    network.nodes[3].configure("indexes = false");
    network.start_all();
    let (operator, key, holder) =
        (network.argument("AB.key"), network.argument("holder.key"), network.new_key("holder.key"));
    let (payer, payee) = (network.open("AB", 1, &holder), network.open("AB", 2, &holder));
    let create =
        ["asset", "create", "PTS", "--issuer", "AB", "--name", "Points", "--decimals", "0", "--key", &operator];
    network.syndic(&create).done();
    network.syndic_at_head(&["asset", "mint", "PTS", "100", "--to", &payer, "--key", &operator]).done();
    let replica = network.add_replica(&[network.as_upstream(3)]);
    network.nodes[3].serve_replicas(&[&replica]);
    network.nodes[replica.place].start();
    network.wait_height(network.height());
    network.wait("the replica is ready", || network.nodes[replica.place].passes_readiness_probe().then_some(()));

    let (lean, both) = (network.nodes[3].url(), [3, replica.place].map(|place| network.nodes[place].url()).join(","));
    let pay = |nodes: &str, options: &[&str]| {
        syndic(nodes, &[&["transfer", "1", "PTS", "--from", &payer, "--to", &payee, "--key", &key], options].concat())
    };
    let unchecked = pay(&lean, &["--run", "rent", "--order", "1"]);
    assert!(unchecked.status == 2 && unchecked.err.contains("`indexes = false`"), "{unchecked:?}");
    assert!(unchecked.err.contains("use a replica") && !unchecked.err.contains("backfill"), "{unchecked:?}");
    pay(&both, &["--run", "rent", "--order", "1"]).done();
    syndic(&both, &["watch", "--account", &payee, "--after", "1:0", "--count", "2"]).done();
    assert!(syndic(&lean, &["status"]).out.contains("no account histories"));
    assert!(syndic(&lean, &["tx", &"0".repeat(64)]).err.contains("three hours"));
    network.nodes[3].kill();
    network.nodes[3].start();
    network.wait("the validator votes again", || network.nodes[3].is_ready().then_some(()));
    network.wait_height(network.height());
    pay(&lean, &["--run", "rent", "--order", "2", "--allow-similar"]).done();
    assert_eq!(network.available(&network.nodes[3], &payee, "PTS"), 2);
    let history = format!("/v1/accounts/{payee}/history");
    assert_eq!([3, replica.place].map(|place| network.nodes[place].get(&history).unwrap().0), [421, 200]);
    network.check_same_chain();
    network.check_logs();

    assert!(network.nodes[3].stop().success());
    network.nodes[3].configure("indexes = true");
    assert!(network.nodes[3].maintain(&["doctor"]).out.contains("the node refuses to start"));
    let refused = Said::of(&mut network.nodes[3].command());
    assert!(refused.status != 0 && refused.err.contains("has no indexes"), "{refused:?}");
    let data = network.nodes[3].directory.join("data");
    std::fs::rename(data.join("chain"), network.path("lean-chain")).unwrap();
    network.nodes[3].start();
    network.wait_height(network.height());
    let [own, other] = [3, 0].map(|place| network.nodes[place].get(&history).unwrap());
    assert_eq!(own, other);
}

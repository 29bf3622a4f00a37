//! Replicas follow their upstream nodes, take payments, and outlive an upstream.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::process::Command;
use std::time::Duration;
use syndic_tests::faults::crashes::payer::{Load, Payer};
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::processes::{Network, Node, Said, number, programs};
use syndic_tests::network::snapshots::newest;

const PARAMETERS: &str = "idle_interval = 1000\nepoch_length = 4000";

fn syndic(node: &Node, arguments: &[&str]) -> Said {
    Said::of(Command::new(programs().join("syndic")).args(["--node", &node.url()]).args(arguments))
}

fn wait_ready(network: &Network, place: usize) {
    network.wait("the replica is ready", || network.nodes[place].passes_readiness_probe().then_some(()));
}

fn epoch(node: &Node) -> Option<u64> {
    number(&node.status()?, "epoch")
}

#[test]
fn a_replica_follows_pays_and_fails_over_and_is_served_only_while_its_key_is_listed() {
    let mut network = Cluster::found_with(&["AB", "CD", "EF", "GH"], PARAMETERS);
    network.start_all();
    let (operator, holder) = (network.argument("AB.key"), network.new_key("holder.key"));
    let (payer, payee) = (network.open("AB", 1, &holder), network.open("AB", 2, &holder));
    network
        .syndic(&[
            "asset",
            "create",
            "PTS",
            "--issuer",
            "AB",
            "--name",
            "Points",
            "--decimals",
            "0",
            "--key",
            &operator,
        ])
        .done();
    network.syndic_at_head(&["asset", "mint", "PTS", "100", "--to", &payer, "--key", &operator]).done();
    let key = network.argument("holder.key");
    let pay = |node: &Node, amount: &str| {
        syndic(node, &["transfer", amount, "PTS", "--from", &payer, "--to", &payee, "--key", &key])
    };

    let upstreams = [network.as_upstream(0), network.as_upstream(1)];
    let replica = network.add_replica(&upstreams);
    let chained = network.add_replica(std::slice::from_ref(&replica.as_upstream));
    let (near, far) = (replica.place, chained.place);
    network.nodes[near].serve_replicas(&[&chained]);
    network.nodes[near].start();
    network.wait("AB refuses the key", || network.nodes[0].log().contains("is not in `replicas`").then_some(()));
    assert!(network.nodes[near].height() == 0 && !network.nodes[near].passes_readiness_probe());

    network.nodes[..2].iter().for_each(|node| node.serve_replicas(&[&replica]));
    network.nodes[far].start();
    network.wait_height(network.height());
    wait_ready(&network, near);
    wait_ready(&network, far);
    pay(&network.nodes[far], "1").done();
    assert_eq!(network.available(&network.nodes[far], &payee, "PTS"), 1);
    let refused = pay(&network.nodes[far], "1000");
    assert!(refused.status != 0 && refused.err.contains("insufficient funds"), "{refused:?}");
    let before = network.wait("the replica answers", || epoch(&network.nodes[far]));
    network.wait("the replica enters an epoch", || (epoch(&network.nodes[far]) > Some(before)).then_some(()));

    // The preferred upstream is sent the payment and never answers; then it dies.
    network.nodes[0].freeze(true);
    pay(&network.nodes[near], "2").done();
    network.nodes[0].kill();
    pay(&network.nodes[far], "4").done();
    assert_eq!(network.available(&network.nodes[far], &payee, "PTS"), 7);
    network.nodes[0].start();
    network.check_same_chain();

    network.nodes[..2].iter().for_each(|node| node.serve_replicas(&[]));
    network.wait("the replica is cut off", || {
        let (status, body) = network.nodes[near].get("/health/ready").ok()?;
        (status == 503 && body.contains("upstream")).then_some(())
    });
    assert_eq!(network.available(&network.nodes[near], &payee, "PTS"), 7);
    let invoice = ["--from", &payer, "--to", &payee, "--key", &key, "--end-to-end-id", "INV-1", "--timeout", "1"];
    let unchecked = syndic(&network.nodes[near], &[&["transfer", "1", "PTS"], &invoice[..]].concat());
    assert!(unchecked.status == 3 && unchecked.err.contains("duplicate payments cannot be made"), "{unchecked:?}");
    assert!(network.nodes[near].stop().success());
    network.check_logs();
}

#[test]
fn a_new_replica_starts_from_the_snapshot_of_its_upstream_and_is_ready_only_with_its_history() {
    let mut network = Cluster::found_with(&["AB", "CD", "EF", "GH"], PARAMETERS);
    network.nodes[0].configure("snapshot_every = \"4\"");
    network.start_all();
    let payer = Payer::begin(&network, &Load::of_orders(7, Duration::from_millis(20)).light());
    // In steps, because a slow machine needs long for all of them.
    for height in (0..=260).step_by(20) {
        network.wait("the chain grows", || (network.nodes[0].height() > height).then_some(()));
    }
    let account = payer.payer().to_string();
    assert!(payer.finish(&network) > 0);
    // Twice, because the newest one may be unfinished.
    for _ in 0..2 {
        let after = network.height();
        network.wait("AB has a snapshot", || (newest(&network.nodes[0]) > Some(after)).then_some(()));
    }
    let upstreams = [network.as_upstream(0)];
    let replica = network.add_replica(&upstreams);
    network.nodes[0].serve_replicas(&[&replica]);
    network.nodes[replica.place].start();
    wait_ready(&network, replica.place);
    assert!(network.nodes[replica.place].log().contains("state sync complete"));
    let (_, history) = network.nodes[replica.place].get("/v1/history").unwrap();
    assert!(history.contains("\"is_complete\":true"), "{history}");
    let statement =
        |place: usize| syndic(&network.nodes[place], &["statement", &account, "--format", "csv"]).done().out;
    assert_eq!(statement(replica.place), statement(0));
    network.wait_height(network.height() + 5);
    assert!(network.nodes[replica.place].stop().success());
    network.nodes[replica.place].maintain(&["verify"]).done();
    network.check_logs();
}

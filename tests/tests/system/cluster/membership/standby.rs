//! An institution with two machines: the standby takes the seat when the validator fails, and a mere copy never does.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::process::Command;
use syndic_tests::byzantine::payments::Payments;
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::members::{epoch, vote_key_of};
use syndic_tests::network::processes::{Network, Said, programs};

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];
/// The places of CD's machines among the nodes.
const FIRST: usize = 1;
const SECOND: usize = 4;

fn add_standby(network: &mut Network) {
    let standby = network.second_machine("CD");
    let address = |port: u16| format!("127.0.0.1:{port}");
    let peers: Vec<_> = network.nodes.iter().map(|node| format!("{}={}", node.code, address(node.listen))).collect();
    let mut init = Command::new(programs().join("syndic-node"));
    init.args(["init", "--standby", "--institution", "CD", "--reveal-links", "65536", "--peers", &peers.join(",")]);
    init.args(["--listen", &address(standby.listen), "--api", &address(standby.api)]);
    init.arg("--join").arg(network.path("genesis.json")).arg("--dir").arg(&standby.directory);
    Said::of(init.arg("--node-key").arg(network.nodes[FIRST].directory.join("node.key"))).done();
    let (file, key) = (network.argument("CD-2/standby.json"), network.argument("CD.key"));
    network.syndic_at_head(&["institution", "standby", "set", "CD", "--file", &file, "--key", &key]).done();
    standby.configure("begin = \"genesis\"");
    network.nodes.push(standby);
    network.nodes[SECOND].start();
}

/// Waits until a node has caught up with the others' present height, and follows without voting.
#[track_caller]
fn wait_following(network: &Network, place: usize) {
    let (node, height) = (&network.nodes[place], network.height());
    network.wait("the standby follows", || {
        let status = node.status()?;
        let follows = status["is_synced"] == true && status["voting"]["state"] == "observer";
        (follows && node.height() >= height).then_some(())
    });
}

#[track_caller]
fn wait_voting(network: &Network, place: usize) {
    network.wait("the machine votes", || network.nodes[place].is_ready().then_some(()));
}

#[test]
fn the_standby_takes_the_seat_and_the_former_validator_returns_as_the_standby() {
    let mut network = Cluster::found_with(&CODES, "idle_interval = 500\nepoch_length = 4000");
    network.start_all();
    let mut payments = Payments::prepare(&network);
    let first_key = vote_key_of(&network.nodes[0], "CD").unwrap();
    add_standby(&mut network);
    // On a busy machine a false alarm can swap the two at any time, so nothing here depends on which one votes.
    let height = network.height();
    network.wait("the standby is synced", || {
        let node = &network.nodes[SECOND];
        (node.height() >= height && node.status()?["is_synced"] == true).then_some(())
    });
    payments.pay(&network.nodes[FIRST]);
    payments.pay(&network.nodes[SECOND]);
    let status = network.nodes[0].status().unwrap();
    assert_eq!(status["peers"].as_array().unwrap().len(), 3, "{status}");

    network.nodes[FIRST].kill();
    payments.pay(&network.nodes[SECOND]);
    wait_voting(&network, SECOND);
    let second_key = vote_key_of(&network.nodes[SECOND], "CD").unwrap();
    assert_ne!(second_key, first_key);

    network.nodes[FIRST].start();
    wait_following(&network, FIRST);
    let (returned, logged) = (epoch(&network.nodes[FIRST]), network.nodes[FIRST].log().len());
    payments.pay(&network.nodes[FIRST]);
    network.wait("a whole epoch passes", || (epoch(&network.nodes[FIRST]) >= returned + 2).then_some(()));
    let log = network.nodes[FIRST].log();
    assert!(log[logged..].contains("votes=false") && !log[logged..].contains("votes=true"), "{log}");
    assert_eq!(vote_key_of(&network.nodes[FIRST], "CD"), Some(second_key));

    // It refuses for as long as it lags.
    network.wait("it takes the candidacy back on request", || {
        let said = network.nodes[FIRST].maintain(&["take-over"]);
        (said.status == 0 && said.out.contains("this machine is the candidate of CD")).then_some(())
    });
    wait_voting(&network, FIRST);
    assert_eq!(vote_key_of(&network.nodes[FIRST], "CD"), Some(first_key));
    assert!(network.nodes.iter().all(|node| !node.log().contains("equivocated")), "{}", network.logs());
    network.check_logs();
}

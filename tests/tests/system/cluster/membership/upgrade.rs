//! The consortium goes over to a new version of the protocol by a vote, while payments go on: a node whose program does not know
//! it says so beforehand and stops at the edge; with a newer program it comes back, and the whole chain verifies.
//!
//! The old node here is this program limited to protocol 1. `scripts/gate upgrade` runs the programs of a real release.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::process::Command;
use syndic_tests::faults::crashes::payer::{Load, Payer};
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::processes::{Node, Said, number, programs};

/// The last one runs an old program at first.
const CODES: [&str; 5] = ["AB", "CD", "EF", "GH", "JK"];
const OLD: usize = 4;

fn in_force(node: &Node) -> Option<u64> {
    node.status()?["protocol"]["in_force"].as_u64()
}

/// How many institutions' nodes have said that they know version 2.
fn ready_for_it(node: &Node) -> Option<usize> {
    let (_, body) = node.get("/v1/institutions").ok()?;
    let list: serde_json::Value = serde_json::from_str(&body).ok()?;
    Some(list["institutions"].as_array()?.iter().filter(|member| member["protocol"].as_u64() >= Some(2)).count())
}

fn set_protocol(node: &Node, version: &str) {
    let path = node.directory.join("node.toml");
    let text = std::fs::read_to_string(&path).unwrap();
    let kept = text.lines().filter(|line| !line.starts_with("protocol ")).collect::<Vec<_>>().join("\n");
    std::fs::write(&path, format!("{kept}\nprotocol = \"{version}\"\n")).unwrap();
}

/// How many blocks a stopped node has, all of which hold.
fn verified_blocks(node: &Node) -> u64 {
    let mut verify = Command::new(programs().join("syndic-node"));
    verify.arg("verify").arg("--config").arg(node.directory.join("node.toml"));
    let said = Said::of(&mut verify).done().out;
    let blocks = said.strip_prefix("verified ").and_then(|rest| rest.split(' ').next());
    blocks.unwrap_or_else(|| panic!("{said}")).parse().unwrap()
}

#[test]
fn a_new_protocol_begins_with_an_epoch_and_stops_only_who_does_not_know_it() {
    let mut network = Cluster::found_with(&CODES, "idle_interval = 1000\nepoch_length = 3000\nprotocol = 1");
    set_protocol(&network.nodes[OLD], "1");
    network.start_all();
    assert!(network.nodes.iter().all(|node| in_force(node) == Some(1)));
    network.wait("the others know version 2", || (ready_for_it(&network.nodes[0])? == OLD).then_some(()));

    // Two whole epochs lie between the present one and the switch.
    let from = number(&network.nodes[0].status().unwrap(), "epoch").unwrap() + 3;
    let (key, named) = (|code: &str| network.argument(&format!("{code}.key")), format!("protocol_from={from}"));
    let new = ["proposal", "new", "--by", "AB", "--key", &key("AB"), "--set", "protocol=2", "--set", &named];
    network.syndic(&new).done();
    let warning = format!(
        "of JK have not reported support for protocol version 2: activation waits for epoch {from} and until validators"
    );
    network.wait("the proposal warns of JK", || {
        network.syndic(&["proposal", "show", "1"]).done().out.contains(&warning).then_some(())
    });
    for code in &CODES[1..4] {
        // Who votes has read the warning.
        network.syndic(&["proposal", "vote", "1", "--approve", "--force", "--by", code, "--key", &key(code)]).done();
    }
    let warned = network.wait("JK warns while it still votes", || {
        let is_warned = network.nodes[OLD].log().contains("the network will switch to protocol version 2");
        let status = network.nodes[OLD].status()?;
        (is_warned && status["voting"]["state"] == "voting").then(|| status["protocol"].clone())
    });
    assert!(warned["in_force"] == 1 && warned["wanted"] == 2, "{warned}");
    assert!(number(&warned, "wanted_from") >= Some(from), "{warned}");

    let payer = Payer::begin(&network, &Load::in_background(7));
    let old = &mut network.nodes[OLD];
    assert_eq!(old.wait_end().code(), Some(1));
    let log = old.log();
    let end = log.lines().rfind(|line| line.starts_with("error:")).unwrap_or_default();
    assert!(end.contains("uses protocol version 2") && end.contains("install a newer release"), "{log}");
    let first = end.split("from epoch ").nth(1).and_then(|rest| rest.split(',').next()).unwrap().parse::<u64>();
    let first = first.unwrap();
    assert!(first >= from, "{end}");
    // It has all blocks before the edge, also the last one.
    let blocks = verified_blocks(&network.nodes[OLD]);
    let epoch_of = |height: u64| {
        let (_, body) = network.nodes[0].get(&format!("/v1/blocks/{height}")).ok()?;
        number(&serde_json::from_str::<serde_json::Value>(&body).ok()?["block"], "epoch")
    };
    network.wait("the next block", || epoch_of(blocks + 1));
    assert_eq!(
        (epoch_of(blocks), epoch_of(blocks + 1)),
        (Some(first - 1), Some(first)),
        "it stopped after {blocks} blocks"
    );

    network.wait("the others follow version 2", || {
        network.nodes[..OLD].iter().all(|node| in_force(node) == Some(2)).then_some(())
    });
    let before = payer.answered();

    // An old program does not even start; a new one catches up and is elected again.
    network.nodes[OLD].start();
    assert_eq!(network.nodes[OLD].wait_end().code(), Some(1));
    network.wait("payments go on", || (payer.answered() > before + 100).then_some(()));
    set_protocol(&network.nodes[OLD], "newest");
    network.nodes[OLD].start();
    network.wait_ready();
    assert!(payer.finish(&network) > 0);
    network.check_same_chain();
    network.check_logs();
    for node in &mut network.nodes {
        assert!(node.stop().success(), "{}", node.log());
        assert!(verified_blocks(node) > blocks);
    }
}

#[test]
fn under_protocol_3_an_upgrade_that_a_node_does_not_support_is_approved_only_with_force() {
    let mut network = Cluster::found_with(&CODES[..4], "protocol = 3");
    set_protocol(&network.nodes[3], "3");
    network.start_all();
    let key = |code: &str| network.argument(&format!("{code}.key"));
    network.syndic(&["proposal", "create", "--by", "AB", "--key", &key("AB"), "--set", "protocol=4"]).done();
    let warning = "GH have not reported support for protocol version 4";
    network.wait("the proposal warns of GH", || {
        network.syndic(&["proposal", "show", "1"]).out.contains(warning).then_some(())
    });
    let vote = network.syndic(&["proposal", "vote", "1", "--approve", "--by", "CD", "--key", &key("CD")]);
    assert!(vote.status == 2 && vote.err.contains(warning) && vote.err.contains("--force"), "{vote:?}");
}

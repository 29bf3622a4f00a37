//! Who belongs to the consortium changes while payments go on: an institution is admitted, votes, replaces its keys, and is
//! removed, without a restart of anybody else; no payment is lost or late. A validator that gets new keys misses no turn.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::process::Command;
use syndic_tests::faults::crashes::payer::{Load, Payer};
use syndic_tests::faults::lateness::Lateness;
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::members::{
    decide, epoch, missed_turns, replace_node_key, replace_vote_key, vote_key_of, wait_for_validators,
};
use syndic_tests::network::processes::{Network, Node, Said, programs, text};

const CODES: [&str; 5] = ["AB", "CD", "EF", "GH", "JK"];

#[test]
fn an_institution_joins_votes_gets_a_new_key_and_leaves_while_payments_go_on() {
    // A turn of a validator that is away costs the others half of what a payment may be late.
    let parameters = "idle_interval = 1000\nepoch_length = 4000\nleader_timeout = 500";
    let mut network = Cluster::found_with(&CODES[..4], parameters);
    network.start_all();
    let payer = Payer::begin(&network, &Load::in_background(7));
    let lateness = Lateness::after_quiet(&network, &payer);

    // Nobody lets a node in whose institution was not admitted.
    let joined = network.join("JK");
    network.nodes[joined].start();
    network.wait("the others refuse JK", || {
        network.nodes[0].log().contains("refused an incoming connection").then_some(())
    });
    assert_eq!(network.nodes[joined].height(), 0);
    let file = network.nodes[joined].directory.join("institution.json").display().to_string();
    decide(&network, &["--admit", &file], &["CD", "EF"]);
    wait_for_validators(&network, &network.nodes, &CODES);
    network.wait("JK votes", || network.nodes[joined].is_ready().then_some(()));

    // A payment by way of its node, and a stake that counts: JK's alone would be cut, since no weight may reach a third.
    pay_through(&network, &network.nodes[joined]);
    // From then on seats are given by the other method, which changes nothing where there are enough for all.
    let stakes = ["--stake", "AB=2", "--stake", "CD=2", "--stake", "JK=2", "--set", "election=proportional"];
    decide(&network, &stakes, &["CD", "EF", "GH"]);
    network.wait("AB, CD and JK weigh more", || {
        let (_, body) = network.nodes[0].get("/v1/validators").unwrap();
        let list: serde_json::Value = serde_json::from_str(&body).unwrap();
        (list["weight_total"] == "8").then_some(())
    });

    // Its vote key is replaced.
    let old = vote_key_of(&network.nodes[0], "JK");
    assert!(network.nodes[joined].stop().success());
    replace_vote_key(&network, &network.nodes[joined], &[]);
    network.nodes[joined].start();
    network.wait("JK votes with its new key", || {
        let now = vote_key_of(&network.nodes[0], "JK");
        (now.is_some() && now != old && network.nodes[joined].is_ready()).then_some(())
    });

    // It leaves; the chain goes on without it, and its node hears nothing more.
    decide(&network, &["--remove", "JK"], &["CD", "EF", "GH"]);
    let removed = network.nodes.remove(joined);
    wait_for_validators(&network, &network.nodes, &CODES[..4]);
    network.wait("JK is cut off", || {
        let peers = removed.status()?["peers"].as_array()?.clone();
        peers.iter().all(|peer| peer["is_connected"] == false).then_some(())
    });
    removed.maintain(&["doctor", "--if-stopped"]).done();
    network.nodes.push(removed);
    assert!(network.nodes[joined].stop().success());
    network.nodes.remove(joined);
    lateness.check("JK joined, got a new vote key and left", &payer);
    let checks = network.nodes[0].maintain(&["doctor"]).out;
    assert!(checks.contains("link to CD") && !checks.contains("link to JK"), "{checks}");

    assert!(payer.finish(&network) > 0);
    network.check_same_chain();
    network.check_logs();
}

/// The ledger counts four candidates, but one has no node yet: the election finds three, and the five go on who sat.
#[test]
fn validators_that_are_voted_out_before_others_can_take_their_seats_are_not_cut_off() {
    let mut network = Cluster::found_with(&CODES, "idle_interval = 500\nepoch_length = 3000\nleader_timeout = 500");
    network.start_all();
    decide(&network, &["--stake", "AB=100"], &["CD", "EF", "GH"]);
    let joined = network.join("LM");
    let file = network.nodes.remove(joined).directory.join("institution.json").display().to_string();
    let key = network.argument("AB.key");
    let propose =
        |changes: &[&str]| network.syndic(&[&["proposal", "new", "--by", "AB", "--key", &key], changes].concat());
    // A node that is ahead of another would find no quorum for that reason too.
    network.wait_height(network.height());
    let changes = ["--admit", &file, "--suspend", "GH", "--suspend", "JK"];
    let stopped = propose(&changes);
    assert!(stopped.status == 2 && stopped.err.contains("no quorum") && stopped.err.contains("--force"), "{stopped:?}");
    propose(&[&changes[..], &["--force"]].concat()).done();

    let present = epoch(&network.nodes[0]);
    network.wait("epochs pass", || (epoch(&network.nodes[0]) >= present + 3).then_some(()));
    wait_for_validators(&network, &network.nodes, &CODES);
    propose(&["--reinstate", "GH", "--force"]).done();
    wait_for_validators(&network, &network.nodes[..4], &CODES[..4]);
}

/// Only this node is asked to pay, so only its institution can make the batch.
fn pay_through(network: &Network, node: &Node) {
    let (operator, holder) = (network.argument("AB.key"), network.new_key("holder.key"));
    let (from, to) = (network.open("AB", 2, &holder), network.open("CD", 3, &holder));
    network.syndic(&["asset", "mint", "CZK", "1", "--to", &from, "--key", &operator]).done();
    // Other nodes took these, and a command sends nothing for which the node that it asks sees no money.
    network.wait_height(network.height());
    let mut pay = Command::new(programs().join("syndic"));
    pay.args(["--node", &node.url(), "transfer", "1", "CZK", "--from", &from, "--to", &to]);
    Said::of(pay.args(["--key", &network.argument("holder.key")])).done();
    assert_eq!(network.available(node, &to, "CZK"), 100);
}

#[test]
fn a_validator_gets_new_keys_and_misses_no_turn_while_payments_go_on() {
    // A leader that the machine holds up for less does not miss its turn; one that is slow by itself makes payments late.
    let parameters = "idle_interval = 1000\nepoch_length = 6000\nleader_timeout = 3000";
    let mut network = Cluster::found_with(&CODES, parameters);
    network.start_all();
    let payer = Payer::begin(&network, &Load::in_background(8));
    let lateness = Lateness::after_quiet(&network, &payer);
    let old = vote_key_of(&network.nodes[0], "CD");
    let first = network.height();
    payer.turned_away();

    replace_vote_key(&network, &network.nodes[1], &["--while-running"]);
    let node_key = replace_node_key(&network, &network.nodes[1], &["CD", "EF", "GH"]);
    // From the deciding vote on the old operator key signs no more.
    let new = network.new_key("CD-new.key");
    decide(&network, &["--operator-key", &format!("CD={new}")], &["CD", "EF", "GH"]);
    let delegate = |key: &str| network.syndic(&["delegate", "CD", "--to", "CD", "--key", &network.argument(key)]);
    let refused = delegate("CD.key");
    assert!(refused.status != 0 && refused.err.contains("threshold of institution CD"), "{refused:?}");
    delegate("CD-new.key").done();

    let changed = format!("another key from now on node_key={node_key}");
    network.wait("CD shows its new node key", || network.nodes[1].log().contains(&changed).then_some(()));
    network.wait("CD votes with its new key", || {
        let now = vote_key_of(&network.nodes[0], "CD").expect("CD is a validator all the time");
        let status = network.nodes[1].status().unwrap();
        let voting = &status["voting"];
        // Each epoch begins with the starts of its validators.
        let begins = text(voting, "reason").contains("have recorded its start");
        assert!(voting["state"] == "voting" || begins, "{status}");
        (Some(now) != old).then_some(())
    });
    network.wait("the old journal is retired", || {
        (!network.nodes[1].directory.join("data/next-vote-key").exists()).then_some(())
    });
    let left = std::fs::read_dir(network.nodes[1].directory.join("data")).unwrap().flatten();
    assert!(!left.into_iter().any(|entry| entry.file_name().to_string_lossy().starts_with("retired")));
    // With the end of the epoch nobody takes the old node key any more; then a whole one passes with the new keys alone.
    let present = epoch(&network.nodes[0]);
    network.wait("an epoch passes", || (epoch(&network.nodes[0]) >= present + 2).then_some(()));
    network.wait("it votes", || network.nodes[1].is_ready().then_some(()));
    assert!(network.nodes[1].is_running());
    assert_eq!(payer.turned_away(), 0, "a node was not ready for payments while CD got new keys");
    let status = network.nodes[0].status().unwrap();
    let seen = status["peers"].as_array().unwrap().iter().find(|peer| peer["institution"] == "CD").unwrap();
    assert_eq!(seen["is_connected"], true, "{status}");
    lateness.check("CD got new keys", &payer);
    let last = network.height();

    network.nodes[1].kill();
    network.nodes[1].start();
    network.wait("CD votes after a crash", || network.nodes[1].is_ready().then_some(()));
    assert!(payer.finish(&network) > 0);
    network.check_same_chain();
    network.check_logs();
    assert!(network.nodes[0].stop().success());
    let missed = missed_turns(&network, &network.nodes[0], "CD", (first, last));
    assert!(missed.is_empty(), "CD missed its turns in {missed:?}\n{}", network.logs());
}

//! A node says "healthy" only when it is, and names the cause when it is not.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use syndic_tests::byzantine::payments::Payments;
use syndic_tests::faults::links::Links;
use syndic_tests::faults::wrong_clock::Clock;
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::members::wait_for_validators;
use syndic_tests::network::processes::{Network, Node, Said, number};
use syndic_tests::network::time;
use syndic_types::codec::encode;

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];

fn wait_status(network: &Network, node: &Node, part: &str) {
    network.wait(part, || node.status()?.to_string().contains(part).then_some(()));
}

#[test]
fn a_node_without_a_quorum_or_peers_is_not_healthy_and_logs_the_halt() {
    let mut network = Cluster::found_with(&CODES, "idle_interval = 500");
    network.start_all();
    Node::kill_all(&mut network.nodes[2..]);
    let check = |network: &Network, cause: &str, serving: u16| {
        let node = &network.nodes[0];
        wait_status(network, node, cause);
        let (status, metrics) = (node.status().unwrap(), node.get("/metrics").unwrap().1);
        assert!(status["is_synced"] == false && status["voting"]["state"] == "not-voting", "{status}");
        assert!(
            ["synced 0", "voting 0", "problem 1"].iter().all(|line| metrics.contains(&format!("\nsyndic_{line}\n")))
        );
        assert_eq!([node.get("/health/ready").unwrap().0, node.get("/health/live").unwrap().0], [503, 200]);
        assert_eq!(node.get("/health/serving").unwrap().0, serving);
    };
    check(&network, "not connected or not voting: EF, GH", 200);
    wait_status(&network, &network.nodes[0], "disaster-recovery.md");
    network.wait_log(&network.nodes[0], "the chain is halted");
    let report: serde_json::Value = serde_json::from_str(&network.nodes[0].get("/v1/network").unwrap().1).unwrap();
    let voting = Vec::from_iter(report["members"].as_array().unwrap().iter().map(|link| link["is_voting"] == true));
    assert!(report["is_quorum"] == false && voting == [true, true, false, false], "{report}");
    network.nodes[1].kill();
    check(&network, "not connected to any peer", 503);
    network.nodes[1..].iter_mut().for_each(Node::start);
    network.wait_ready();
}

#[test]
fn a_stop_is_approved_only_if_the_others_vote_and_are_connected_with_each_other() {
    let mut network = Cluster::found(&CODES);
    let links = Links::between(&network);
    network.start_all();
    let wait_verdict = |network: &Network, status: i32, part: &str| {
        network.wait(part, || {
            let said = network.syndic(&["status", "--if-stopped"]);
            (said.status == status && said.out.contains(part)).then_some(())
        });
    };
    wait_verdict(&network, 0, "3 of 4");
    for (from, to) in [(1, 2), (2, 1)] {
        links.set(from, to, |link| link.is_cut = true);
    }
    wait_verdict(&network, 1, "not connected to all other validators");
    network.wait_log(&network.nodes[0], "not connected to each other (CD and EF)");
    links.mend();
    wait_verdict(&network, 0, "3 of 4");
    assert!(network.nodes[3].stop().success());
    network.nodes[3].configure("observe = true");
    network.nodes[3].start();
    wait_status(&network, &network.nodes[0], "\"is_voting\":false");
    wait_verdict(&network, 1, "already unavailable: GH");
}

#[test]
fn a_stop_is_not_approved_if_the_next_validators_would_have_no_quorum() {
    let mut network =
        Cluster::always_virtual(&["AB", "CD", "EF", "GH", "IJ"], "epoch_length = 30000\nidle_interval = 500");
    network.start_all();
    network.nodes[4].kill();
    wait_for_validators(&network, &network.nodes[..1], &CODES);
    network.nodes[4].start();
    let if_stopped = |network: &Network| network.syndic(&["status", "--if-stopped", "--node", &network.nodes[0].url()]);
    // IJ declares itself ready, and so is elected although it stops again.
    time::sleep(std::time::Duration::from_secs(15));
    if_stopped(&network).done();
    network.nodes[4].kill();
    let said = network.wait("the stop is refused", || Some(if_stopped(&network)).filter(|said| said.status == 1));
    assert!(
        said.out.contains("3 of 5, NO quorum: the chain halts when this epoch ends; already unavailable: IJ"),
        "{said:?}"
    );
}

#[test]
fn all_clocks_jump_a_day_ahead_and_chain_time_does_not() {
    let mut network = Cluster::found_with(&CODES, "idle_interval = 500");
    let clocks: Vec<Clock> = network.nodes.iter_mut().map(Clock::distrusted).collect();
    network.start_all();
    let mut payments = Payments::prepare(&network);
    clocks.iter().for_each(|clock| clock.set_ahead(86_400));
    network.wait_log(&network.nodes[0], "s ahead, and this node is ignoring the jump");
    payments.pay(&network.nodes[0]);
    let block_time = number(&network.nodes[0].status().unwrap(), "block_time").unwrap();
    assert!(block_time < time::now().get() + 60_000);
    clocks.iter().for_each(|clock| clock.set_ahead(0));

    // A node that starts with a wrong clock believes it, says so, and follows the correction.
    assert!(network.nodes[3].stop().success());
    clocks[3].set_ahead(-3_600);
    network.nodes[3].start();
    wait_status(&network, &network.nodes[3], "s ahead of this node's clock");
    wait_status(&network, &network.nodes[3], "behind relative to its peers");
    clocks[3].set_ahead(0);
    network.wait_ready();
}

#[test]
fn after_blocks_dated_a_year_ahead_the_chain_goes_on_with_the_setting_that_the_node_suggests() {
    let mut network = Cluster::found_with(&CODES, "idle_interval = 500");
    let clocks: Vec<Clock> = network.nodes.iter_mut().map(Clock::of).collect();
    network.start_all();
    clocks.iter().for_each(|clock| clock.set_ahead(365 * 86_400));
    let far = time::now().get() + 300 * 86_400_000;
    let is_far = |node: &Node| node.status().and_then(|status| number(&status, "block_time")) > Some(far);
    network.wait("blocks are dated next year", || network.nodes.iter().all(is_far).then_some(()));
    network.nodes.iter_mut().for_each(|node| assert!(node.stop().success()));

    clocks.iter().for_each(|clock| clock.set_ahead(0));
    network.nodes.iter_mut().for_each(Node::start);
    let setting = network.wait("the node suggests a setting", || {
        let status = network.nodes[0].status()?.to_string();
        Some(status.split_once("chain_time = \\\"")?.1.split_once('\\')?.0.to_owned())
    });
    for node in &mut network.nodes {
        assert!(node.stop().success());
        node.configure(&format!("chain_time = \"{setting}\""));
    }
    network.start_all();
    let key = network.argument("AB.key");
    let create = ["asset", "create", "LATE", "--issuer", "AB", "--name", "Late", "--decimals", "0", "--key", &key];
    Said::of(network.command(&create).env("SYNDIC_CHAIN_TIME", &setting)).done();
    network.check_same_chain();
}

#[test]
fn what_a_member_without_a_validator_accepted_while_cut_off_is_executed_later() {
    let mut network = Cluster::found_with(&["AB", "CD", "EF", "GH", "JK"], "validators_max = 4");
    let member = 4;
    network.nodes.iter_mut().for_each(Node::start);
    network.wait("the validators vote", || network.nodes[..member].iter().all(Node::is_ready).then_some(()));
    let payments = Payments::prepare(&network);
    network.wait_height(network.height());
    assert_eq!(network.nodes[member].status().unwrap()["voting"]["state"], "observer");
    network.nodes[..member].iter_mut().for_each(|node| assert!(node.stop().success()));
    let signed = payments.unsigned().sign(std::slice::from_ref(&payments.key));
    let (status, answer) =
        network.nodes[member].post("/v1/transactions", "application/octet-stream", &encode(&signed)).unwrap();
    assert_eq!(status, 202, "{answer}");
    network.nodes[..member].iter_mut().for_each(Node::start);
    let path = format!("/v1/transactions/{}", signed.content.id());
    network.wait("it is executed", || network.nodes[0].get(&path).ok()?.1.contains("\"applied\"").then_some(()));
}

#[test]
fn reveal_chains_that_are_running_out_are_announced() {
    let mut network = Cluster::found_with_reveal_links(&CODES, "idle_interval = 100", 1024);
    network.nodes.iter_mut().for_each(Node::start);
    network.wait_log(&network.nodes[0], "its reveal chain is never renewed");
    assert!(syndic_tests::byzantine::measure::metric(&network.nodes[0], "reveal_links_left") < 1024);
}

#[test]
fn a_validator_that_withdraws_is_told_everywhere_that_it_still_votes() {
    let network = Cluster::running(&CODES);
    let key = network.argument("AB.key");
    let said = network.syndic(&["institution", "stand", "AB", "--withdraw", "--force", "--key", &key]).done();
    assert!(said.err.contains("AB remains a validator and votes until"), "{said:?}");
    let node = &network.nodes[0];
    network.wait("AB has withdrawn", || node.get("/v1/node").ok()?.1.contains("not-candidate").then_some(()));
    for shown in [network.syndic(&["status"]).done().out, node.maintain(&["doctor"]).out] {
        for part in ["AB is not a candidate", "keep it running", "complete, from the genesis"] {
            assert!(shown.contains(part), "{part} in {shown}");
        }
    }
}

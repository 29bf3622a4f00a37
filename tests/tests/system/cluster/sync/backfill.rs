//! A state-synced node fetches the history that it lacks, and then answers like an archive.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use serde_json::Value;
use std::process::Command;
use std::time::Duration;
use syndic_tests::faults::crashes::payer::{Load, Payer};
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::processes::{Node, Said, programs};
use syndic_tests::network::snapshots::newest;

fn history(node: &Node) -> Option<Value> {
    let (_, body) = node.get("/v1/history").ok().filter(|(status, _)| *status == 200)?;
    serde_json::from_str(&body).ok()
}

fn syndic(node: &Node, arguments: &[&str]) -> String {
    Said::of(Command::new(programs().join("syndic")).args(["--node", &node.url()]).args(arguments)).done().out
}

#[test]
fn a_state_synced_node_backfills_across_a_restart_and_gives_the_statement_of_an_archive() {
    let mut network = Cluster::found_with(&["AB", "CD", "EF", "GH"], "idle_interval = 1000\nepoch_length = 4000");
    network.nodes.iter().for_each(|node| node.configure("snapshot_every = \"4\""));
    network.start_all();
    let payer = Payer::begin(&network, &Load::of_orders(7, Duration::from_millis(20)).light());
    let (holder, operator) = (network.new_key("holder.key"), network.argument("AB.key"));
    let (from, to) = (network.open("AB", 990_001, &holder), network.open("CD", 990_002, &holder));
    network.syndic_at_head(&["asset", "create", "OLD", "--issuer", "AB", "--name", "Old", "--key", &operator]).done();
    network.syndic_at_head(&["asset", "mint", "OLD", "9", "--to", &from, "--key", &operator]).done();
    network.wait_height(network.height());
    let holder = network.argument("holder.key");
    let pay_order = |node: &Node, amount: &str| {
        let mut command = Command::new(programs().join("syndic"));
        command.args(["--node", &node.url(), "transfer", amount, "OLD", "--from", &from, "--to", &to]);
        Said::of(command.args(["--run", "r", "--order", "1", "--key", &holder]))
    };
    pay_order(&network.nodes[0], "3").done();
    // In steps, because a slow machine needs long for all of them.
    for height in (0..=260).step_by(20) {
        network.wait("the chain grows", || (network.nodes[0].height() > height).then_some(()));
    }
    let account = payer.payer().to_string();
    assert!(payer.finish(&network) > 0);
    let paid = network.height();

    let joined = network.join("JK");
    network.nodes[joined].forgo_history();
    let key = |code: &str| network.argument(&format!("{code}.key"));
    let file = network.nodes[joined].directory.join("institution.json").display().to_string();
    network.syndic(&["proposal", "new", "--by", "AB", "--admit", &file, "--key", &key("AB")]).done();
    for code in ["CD", "EF"] {
        network.syndic_at_head(&["proposal", "vote", "1", "--approve", "--by", code, "--key", &key(code)]).done();
    }
    // Twice, because the newest one may be unfinished.
    for _ in 0..2 {
        let after = network.height();
        let has_snapshot = |node: &Node| newest(node) > Some(after);
        network.wait("all have a snapshot", || network.nodes[..joined].iter().all(has_snapshot).then_some(()));
    }
    network.nodes[joined].start();
    let before = network.wait("JK has a chain", || history(&network.nodes[joined]));
    assert!(before["is_complete"] == false && before["backfill"]["state"] == "off", "{before}");
    network.wait("JK is ready", || network.nodes[joined].is_ready().then_some(()));
    let (repeat, other) = (pay_order(&network.nodes[joined], "3").done(), pay_order(&network.nodes[joined], "4"));
    assert!(repeat.out.starts_with("already paid") && !repeat.out.contains("in block"), "{repeat:?}");
    assert!(other.status == 1 && other.err.contains("different details: 3.00 OLD"), "{other:?}");

    network.nodes[joined].configure("backfill = \"genesis\"");
    network.nodes[joined].reload();
    network.wait("JK has begun", || network.nodes[joined].log().contains("backfill: executed").then_some(()));
    network.nodes[joined].kill();
    network.nodes[joined].start();
    let after = network.wait("the backfill ends", || {
        history(&network.nodes[joined]).filter(|history| history["backfill"]["state"] == "done")
    });
    assert!(after["is_complete"] == true, "{after}");
    assert!(!network.nodes[joined].directory.join("data/backfill").exists());

    network.wait_height(paid);
    let statement = ["statement", account.as_str(), "--format", "csv"];
    let expected = syndic(&network.nodes[0], &statement);
    assert!(expected.lines().count() > 10, "{expected}");
    assert_eq!(syndic(&network.nodes[joined], &statement), expected);
    let (document, genesis) = (network.argument("statement.json"), network.argument("genesis.json"));
    syndic(&network.nodes[joined], &["statement", &account, "--format", "json", "--out", &document]);
    network.syndic(&["verify", &document, "--genesis", &genesis]).done();

    assert!(network.nodes[joined].stop().success());
    let verified = network.nodes[joined].maintain(&["verify"]).done().out;
    assert!(verified.contains(" blocks and ") && !verified.contains("part of the chain"), "{verified}");
    network.check_logs();
}

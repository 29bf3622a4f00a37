//! Who belongs to a running network and who validates in it, by the word of its nodes; the proposals that change it; and the turns
//! that a validator missed meanwhile.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the test that asked for it")]

use crate::network::processes::{Network, Node, Said, number, programs, text};
use serde_json::Value;
use std::process::Command;
use syndic_consensus::leader_schedule::LeaderSchedule;
use syndic_storage::ChainStore;
use syndic_types::numbers::{Epoch, Height, View};

/// The epoch that a node is in; 0 if it does not answer.
pub fn epoch(node: &Node) -> u64 {
    node.status().and_then(|status| number(&status, "epoch")).unwrap_or_default()
}

/// The validators that a node names: institution and vote key of each.
///
/// # Panics
/// It does not answer.
pub fn validators(node: &Node) -> Vec<(String, String)> {
    let (_, body) = node.get("/v1/validators").unwrap();
    let list: Value = serde_json::from_str(&body).unwrap();
    let all = list.get("validators").and_then(Value::as_array).unwrap().iter();
    all.map(|validator| (text(validator, "institution"), text(validator, "vote_key"))).collect()
}

/// The vote key with which an institution validates, if it does.
///
/// # Panics
/// The node does not answer.
pub fn vote_key_of(node: &Node, code: &str) -> Option<String> {
    validators(node).into_iter().find(|(institution, _)| institution == code).map(|(_, key)| key)
}

/// Waits until each of some nodes names just these validators.
///
/// # Panics
/// One does not, or does not answer.
#[track_caller]
pub fn wait_for_validators(network: &Network, nodes: &[Node], expected: &[&str]) {
    for node in nodes {
        let sits = || validators(node).iter().map(|(code, _)| code.as_str()).eq(expected.iter().copied());
        network.wait(&format!("{expected:?} validate by the word of {}", node.code), || sits().then_some(()));
    }
}

/// The first institution proposes changes, and others approve until they are in effect.
///
/// # Panics
/// They are not.
#[track_caller]
pub fn decide(network: &Network, changes: &[&str], voters: &[&str]) {
    let key = |code: &str| network.argument(&format!("{code}.key"));
    let first = network.nodes.first().unwrap().code.as_str();
    let made =
        network.syndic_at_head(&[&["proposal", "new", "--by", first, "--key", &key(first)], changes].concat()).done();
    let number = made.err.split("created proposal ").nth(1).unwrap().split(':').next().unwrap().to_owned();
    // Where a node is away, a vote warns of what else may go.
    let is_away = network.nodes.iter().any(|node| !node.is_started());
    let force: &[&str] = if is_away { &["--force"] } else { &[] };
    for code in voters {
        let vote = ["proposal", "vote", &number, "--approve", "--by", code, "--key", &key(code)];
        network.syndic_at_head(&[&vote, force].concat()).done();
    }
    let shown = network.syndic_at_head(&["proposal", "show", &number]).done().out;
    assert!(shown.contains("in effect since"), "{shown}");
}

/// Makes a new node key for a node, which may run, and has AB propose it and others approve. Gives the key.
///
/// # Panics
/// It can't be made, or is not approved.
#[track_caller]
pub fn replace_node_key(network: &Network, node: &Node, voters: &[&str]) -> String {
    let mut make = Command::new(programs().join("syndic-node"));
    make.arg("new-node-key").arg("--config").arg(node.directory.join("node.toml"));
    let said = Said::of(&mut make).done().out;
    let key = said.split([' ', ',']).find(|word| word.starts_with("ed25519:")).unwrap().to_owned();
    decide(network, &["--node-key", &format!("{}={key}", node.code)], voters);
    key
}

/// Makes a new vote key for a node, and registers it; `options` say whether the node runs meanwhile. Gives what `syndic-node`
/// said.
///
/// # Panics
/// It can't be made or registered.
#[track_caller]
pub fn replace_vote_key(network: &Network, node: &Node, options: &[&str]) -> String {
    let mut make = Command::new(programs().join("syndic-node"));
    make.arg("new-vote-key").args(options).arg("--config").arg(node.directory.join("node.toml"));
    let said = Said::of(&mut make).done().out;
    let (code, file) = (&node.code, node.directory.join("institution.json").display().to_string());
    assert!(said.contains(&format!("institution stand {code}")), "{said}");
    let key = network.argument(&format!("{code}.key"));
    network.syndic(&["institution", "stand", code, "--file", &file, "--key", &key]).done();
    said
}

/// The views between the blocks of two heights that an institution's validator led and that gave no block, by the chain of a node
/// that has stopped.
///
/// # Panics
/// It was no validator in one of the epochs, or the node does not have these blocks.
pub fn missed_turns(network: &Network, node: &Node, code: &str, (first, last): (u64, u64)) -> Vec<(Epoch, View)> {
    let genesis = std::fs::read_to_string(network.path("genesis.json")).unwrap();
    let genesis = syndic_client::genesis_file::parse(&genesis).unwrap();
    let (chain, _) = ChainStore::open(&node.directory.join("data"), &genesis).unwrap();
    let blocks = (first..=last).map(|height| chain.block(Height::new(height)).unwrap().unwrap());
    let blocks: Vec<_> = blocks.collect();
    let mut missed = Vec::new();
    for (before, block) in blocks.iter().zip(blocks.iter().skip(1)) {
        let set = chain.epoch(block.epoch).unwrap().unwrap().set().unwrap();
        let own = set.index_of(code.parse().unwrap());
        assert!(own.is_some(), "{code} is no validator in epoch {}", block.epoch);
        // Each epoch begins with view 1.
        let passed = if before.epoch == block.epoch { before.view.get() } else { 0 };
        let schedule = LeaderSchedule::new(&set);
        let views = (passed + 1..block.view.get()).map(View::new);
        missed.extend(views.filter(|view| Some(schedule.leader(*view)) == own).map(|view| (block.epoch, view)));
    }
    missed
}

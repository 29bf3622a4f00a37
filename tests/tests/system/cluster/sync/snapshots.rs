//! An institution joins a chain that has been going on for a while: its node begins with a snapshot, also if it is killed
//! meanwhile and a peer sends it false parts.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::ffi::OsStr;
use std::process::Command;
use std::time::Duration;
use syndic_tests::faults::crashes::payer::{Load, Payer};
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::processes::{Node, Said, programs, text};
use syndic_tests::network::snapshots::{falsify, newest, parts_in};

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];

/// Whether the newest snapshot that a node has is whole, and of a chain that is worth it.
fn has_snapshot(node: &Node) -> Option<()> {
    let heights = std::fs::read_dir(node.directory.join("data/snapshots")).ok()?;
    let newest = heights.flatten().max_by_key(|entry| entry.file_name().to_string_lossy().parse::<u64>().ok())?;
    let is_long = newest.file_name().to_string_lossy().parse::<u64>().is_ok_and(|height| height > 256);
    // Those of the state, one with ids and one with blocks.
    (is_long && std::fs::read_dir(newest.path()).ok()?.count() >= 1026).then_some(())
}

#[test]
fn a_node_joins_from_a_snapshot_though_it_is_killed_and_a_peer_lies() {
    let mut network = Cluster::found_with(&CODES, "idle_interval = 1000\nepoch_length = 4000");
    for node in &network.nodes {
        node.configure("snapshot_every = \"14\"");
        node.configure("table_every = \"16\"");
    }
    network.start_all();
    let payer = Payer::begin(&network, &Load::of_orders(7, Duration::from_millis(20)).light());
    network.wait("all nodes have a snapshot", || network.nodes.iter().try_for_each(has_snapshot));

    let joined = network.join("JK");
    // Nobody has let it in: it says so to whoever asks, and that it is well.
    network.nodes[joined].start();
    let url = network.nodes[joined].url();
    network.wait("JK says what it waits for", || {
        let said = Said::of(Command::new(programs().join("syndic")).args(["status", "--node", &url]));
        said.err.contains("the node is joining: no peer has accepted a connection from this node yet").then_some(())
    });
    assert_eq!(network.nodes[joined].get("/health/live").unwrap(), (200, "live\n".to_owned()));
    assert_eq!(network.nodes[joined].get("/health/ready").unwrap().0, 503);
    let doctor = network.nodes[joined].maintain(&["doctor"]).out;
    assert!(doctor.contains("running; the node is joining") && !doctor.contains("cannot listen"), "{doctor}");
    network.nodes[joined].kill();
    let key = |code: &str| network.argument(&format!("{code}.key"));
    let file = network.nodes[joined].directory.join("institution.json").display().to_string();
    network.syndic(&["proposal", "new", "--by", "AB", "--admit", &file, "--key", &key("AB")]).done();
    for code in ["CD", "EF"] {
        network.syndic(&["proposal", "vote", "1", "--approve", "--by", code, "--key", &key(code)]).done();
    }

    network.wait("AB and CD have the same snapshot, whole", || {
        network.nodes[..2].iter().try_for_each(has_snapshot)?;
        (newest(&network.nodes[0]) == newest(&network.nodes[1])).then_some(())
    });
    // Without a quorum there is no newer snapshot meanwhile. What CD sends of the state is false, and AB has only half of it.
    network.nodes[2..4].iter().for_each(|node| node.freeze(true));
    falsify(&network.nodes[1]);
    let parts = parts_in(&network.nodes[0], "data/snapshots").into_iter();
    let (half, rest): (Vec<_>, Vec<_>) = parts.partition(|path| path.file_name() < Some(OsStr::new("000512.part")));
    rest.iter().for_each(|path| std::fs::rename(path, path.with_extension("hidden")).unwrap());
    network.nodes[joined].start();
    let mut has_said = false;
    network.wait("JK has the half that AB gives, has said how far it is, and asks CD no more", || {
        let node = &network.nodes[joined];
        has_said |= node.get("/v1/status").is_ok_and(|(_, said)| said.contains(" parts of the snapshot of block "));
        let is_told = node.log().contains("excluding a peer from state sync");
        (has_said && is_told && parts_in(node, "data/joining").len() == 512).then_some(())
    });
    network.nodes[joined].kill();
    // From now on AB has the other half, and nobody else says anything: what was fetched before has to be there still.
    network.nodes[1].freeze(true);
    half.iter().for_each(|path| std::fs::remove_file(path).unwrap());
    rest.iter().for_each(|path| std::fs::rename(path.with_extension("hidden"), path).unwrap());
    network.nodes[joined].start();
    network.wait("JK has a chain", || network.nodes[joined].log().contains("state sync complete").then_some(()));
    network.nodes[1..4].iter().for_each(|node| node.freeze(false));
    network.wait("JK votes", || network.nodes[joined].is_ready().then_some(()));

    // It has not executed what was before, and says the same of what there is.
    assert_eq!(network.nodes[joined].get("/v1/blocks/1").unwrap().0, 404);
    let payer_account = payer.payer().to_string();
    assert!(payer.finish(&network) > 0);
    let height = network.height();
    network.wait_height(height);
    let held: Vec<u64> = network.nodes.iter().map(|node| network.available(node, &payer_account, "CZK")).collect();
    assert!(held.iter().all(|amount| *amount == held[0]), "{held:?}");
    network.wait("all have one state root at one height", || {
        let states: Option<Vec<_>> = network.nodes.iter().map(Node::status).collect();
        let states: Vec<_> =
            states?.iter().map(|status| (text(status, "height"), text(status, "state_root"))).collect();
        states.iter().all(|state| *state == states[0]).then_some(())
    });
    // A transaction that it does not know may be older than its history.
    let (unknown, key) = ("07".repeat(32), network.argument("AB.key"));
    for (arguments, status) in
        [(vec!["tx", unknown.as_str()], 4), (vec!["return", unknown.as_str(), "--key", key.as_str()], 2)]
    {
        let mut command = Command::new(programs().join("syndic"));
        let said = Said::of(command.args(["--node", &network.nodes[joined].url()]).args(&arguments));
        assert!(said.status == status && !said.out.contains("not known yet"), "{said:?}");
        assert!(said.err.contains("no history up to block ") && said.err.contains("`backfill`"), "{said:?}");
    }
    // What it can prove begins with the genesis all the same.
    let mut prove = Command::new(programs().join("syndic"));
    prove.args(["--node", &network.nodes[joined].url(), "proof", "balance", &payer_account, "CZK"]);
    let proof = Said::of(&mut prove).done().out;
    std::fs::write(network.path("proof.json"), proof).unwrap();
    network.syndic(&["verify", &network.argument("proof.json"), "--genesis", &network.argument("genesis.json")]).done();
    network.check_logs();

    // What it has is whole, and was proven by validators to whom the genesis leads.
    let node = &mut network.nodes[joined];
    assert!(node.stop().success(), "{}", node.log());
    let mut verify = Command::new(programs().join("syndic-node"));
    verify.arg("verify").arg("--config").arg(node.directory.join("node.toml"));
    let said = Said::of(&mut verify).done().out;
    assert!(said.starts_with("verified this node's part of the chain, which begins after block "), "{said}");
    assert!(!said.contains("are not stored on this node"), "{said}");
}

//! Nodes that come back without executing everything: one that was away for long with a new snapshot, by itself; one that lost its
//! chain with a backup. Both go on voting.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::process::Command;
use std::time::Duration;
use syndic_client::genesis_file;
use syndic_storage::{BatchStore, ChainStore};
use syndic_tests::byzantine::payments::Payments;
use syndic_tests::faults::crashes::payer::{Load, Payer};
use syndic_tests::faults::links::Links;
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::members::{epoch, replace_node_key};
use syndic_tests::network::processes::{Network, Node, Said, number, programs};
use syndic_tests::network::snapshots::{finished, newest, parts_in};
use syndic_types::codec::encode;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Height;
use syndic_types::transaction::{INSTRUCTIONS_MAX, Transaction};

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];
const SHORT_EPOCHS: &str = "idle_interval = 1000\nepoch_length = 4000\nleader_timeout = 200\nleader_timeout_short = 50";
/// So far the others must be ahead, so that a snapshot is worth it.
const BLOCKS: u64 = 500;

/// All others than GH get new node keys. Gives them with their institutions.
fn replace_node_keys(network: &Network) -> Vec<(&str, String)> {
    let replaced = network.nodes[..3].iter().map(|node| {
        let key = replace_node_key(network, node, &["CD", "EF"]);
        let changed = format!("another key from now on node_key={key}");
        network.wait("it shows its new node key", || node.log().contains(&changed).then_some(()));
        (node.code.as_str(), key)
    });
    replaced.collect()
}

#[test]
fn a_node_that_was_away_for_long_begins_anew_with_a_snapshot() {
    let mut network = Cluster::found_with(&CODES, SHORT_EPOCHS);
    for node in &network.nodes {
        node.configure("snapshot_every = \"8\"");
        node.configure("table_every = \"16\"");
        if node.code == "GH" {
            node.configure("keep = \"86400\"");
            node.configure("rejoin_after = \"5\"");
        }
    }
    let links = Links::between(&network);
    links.set_all(|link| link.delay = Duration::from_millis(20));
    network.start_all();
    let payer = Payer::begin(&network, &Load::of_orders(7, Duration::from_millis(20)).light());
    network.wait("some orders are paid", || (payer.answered() > 200).then_some(()));
    // As after some years: with the keys of the genesis nobody is found any more, and only GH's chain knows others.
    replace_node_keys(&network);
    network.wait_height(network.height());
    network.nodes[3].kill();
    let left = network.nodes[0].height();
    // In steps, because a slow machine needs minutes for all of them.
    for ahead in (0..=BLOCKS).step_by(50) {
        network.wait("the others go on", || (network.nodes[0].height() > left + ahead).then_some(()));
    }
    network.wait("the others are far ahead", || {
        network.nodes[..3].iter().all(|node| newest(node) > Some(left + BLOCKS)).then_some(())
    });

    // Execution takes no virtual time, so over fast links it would catch up before it learns how far behind it is.
    links.set_of(3, |link| link.delay = Duration::from_millis(150));
    network.nodes[3].start();
    // It is killed during the download. The others keep that snapshot while they write newer ones, and through a restart.
    network.wait("GH has some parts", || (parts_in(&network.nodes[3], "data/joining").len() >= 96).then_some(()));
    network.nodes[3].kill();
    let log = network.nodes[3].log();
    assert!(!log.contains("downloaded all parts"), "{log}");
    let begun = log.lines().rfind(|line| line.contains("starting state sync")).unwrap();
    let begun: u64 = begun.split(' ').find_map(|word| word.strip_prefix("height=")).unwrap().parse().unwrap();
    for _ in 0..2 {
        let after = network.nodes[0].height();
        let has_newer = |node: &Node| finished(node).into_iter().any(|height| height > after);
        network.wait("the others have a newer snapshot", || network.nodes[..3].iter().all(has_newer).then_some(()));
    }
    for node in &mut network.nodes[..3] {
        assert!(node.stop().success(), "{}", node.log());
        node.start();
    }
    network.nodes[3].start();
    network.wait_log(&network.nodes[3], "state sync complete");
    let log = network.nodes[3].log();
    assert!(log.contains(&format!("the chain starts from the snapshot height={begun}\n")), "{begun}: {log}");
    links.set_of(3, |link| link.delay = Duration::from_millis(20));
    network.wait_ready();
    assert!(network.nodes[3].is_running(), "whoever supervises it has seen nothing end");
    assert!(network.nodes[3].first_height() > left);
    assert!(!network.nodes[3].directory.join("data/chain.replaced-by-snapshot").exists());

    // They get new ones while it is away. Its chain knows none of them, so its operator names them.
    network.nodes[3].kill();
    let file = network.nodes[3].directory.join("node.toml");
    let mut text = std::fs::read_to_string(&file).unwrap();
    for (code, key) in replace_node_keys(&network) {
        text = text.replace(&format!("{code}="), &format!("{code}={key}@"));
    }
    std::fs::write(&file, text).unwrap();
    network.nodes[3].start();
    network.wait_ready();
    assert!(payer.finish(&network) > 0);
    network.check_logs();
}

/// Makes a block of about a quarter of a megabyte, with few signatures and, through long texts, few transfers.
fn pay_much(payments: &mut Payments, node: &Node) {
    let Instruction::Transfer(mut transfer) = payments.transfer(1) else { panic!("it is a transfer") };
    transfer.remittance = Some("\u{1f4b6}".repeat(140).parse().unwrap());
    let instructions = vec![Instruction::Transfer(transfer); INSTRUCTIONS_MAX];
    let (mut body, mut ids) = (Vec::new(), Vec::new());
    for _ in 0..7 {
        let content = Transaction { instructions: instructions.clone().try_into().unwrap(), ..payments.unsigned() };
        ids.push(content.id());
        let bytes = encode(&content.sign(std::slice::from_ref(&payments.key)));
        body.extend([&u32::try_from(bytes.len()).unwrap().to_le_bytes(), bytes.as_slice()].concat());
        instructions.iter().for_each(|_| payments.note_paid());
    }
    let (_, answer) = node.post("/v1/transactions/batch", "application/octet-stream", &body).unwrap();
    assert_eq!(answer.matches("\"is_accepted\":true").count(), ids.len(), "{answer}");
    let (_, outcome) = node.get(&format!("/v1/transactions/{}?wait=20000", ids[0])).unwrap();
    assert!(outcome.contains("\"applied\""), "{outcome}");
}

/// It leaves while all is quiet, so only what it executes on its way shows it how full the blocks are that it missed.
#[test]
#[ignore = "soak"]
fn a_node_that_missed_full_blocks_finds_by_itself_that_a_snapshot_is_cheaper() {
    // On processes, because the choice depends on the time that execution takes.
    let mut network = Network::found_with(&CODES, SHORT_EPOCHS);
    network.nodes.iter().for_each(|node| node.configure("snapshot_every = \"4\""));
    network.nodes[3].configure("keep = \"86400\"");
    network.start_all();
    let mut payments = Payments::prepare(&network);
    network.nodes[3].kill();
    for round in 0..1000 {
        pay_much(&mut payments, &network.nodes[round % 3]);
    }
    let height = network.nodes[0].height();
    network.wait("the others have a snapshot of all that", || {
        network.nodes[..3].iter().all(|node| newest(node) > Some(height)).then_some(())
    });
    network.nodes[3].start();
    network.wait("GH has caught up", || (network.nodes[3].height() >= height).then_some(()));
    let log = network.nodes[3].log();
    assert!(log.contains("state sync complete"), "{log}");
    payments.check(&network, &network.nodes);
    network.check_logs();
}

fn run(node: &Node, arguments: &[&str]) -> Said {
    let mut command = Command::new(programs().join("syndic-node"));
    Said::of(command.args(arguments).arg("--config").arg(node.directory.join("node.toml")))
}

#[test]
fn a_chain_that_was_lost_comes_back_from_a_backup_that_was_made_while_the_node_ran() {
    let mut network = Cluster::running(&CODES);
    let payer = Payer::begin(&network, &Load::of_orders(11, Duration::from_millis(100)));
    network.wait("some orders are paid", || (payer.answered() > 200).then_some(()));
    let (backup, manifest) = (network.argument("backup"), network.path("backup/backup.json"));
    run(&network.nodes[3], &["backup", &backup]).done();
    let text = std::fs::read_to_string(&manifest).unwrap();
    let saved = number(&serde_json::from_str(&text).unwrap(), "height").unwrap();
    assert!(saved > 0);
    network.wait("payments go on", || (network.nodes[3].height() > saved + 5).then_some(()));

    assert!(network.nodes[3].stop().success(), "{}", network.nodes[3].log());
    let data = network.nodes[3].directory.join("data");
    ["chain", "batches"].iter().for_each(|store| std::fs::remove_dir_all(data.join(store)).unwrap());
    // As one that was interrupted: this file is written last.
    std::fs::remove_file(&manifest).unwrap();
    let refused = run(&network.nodes[3], &["restore", &backup]);
    assert!(refused.status == 1 && refused.err.contains("interrupted"), "{refused:?}");
    std::fs::write(&manifest, text).unwrap();
    run(&network.nodes[3], &["restore", &backup]).done();
    network.nodes[3].start();
    network.wait_ready();
    let log = network.nodes[3].log();
    let found = log.lines().rfind(|line| line.contains("chain found")).unwrap();
    assert!(found.split(' ').any(|word| word == format!("height={saved}")), "{found}");

    assert!(payer.finish(&network) > 200);
    network.check_same_chain();
    network.check_logs();
    assert!(network.nodes[3].stop().success(), "{}", network.nodes[3].log());
    assert!(run(&network.nodes[3], &["verify"]).done().out.starts_with("verified "));
}

/// Nodes prune only what is hours old, so the test does it for them while they are stopped.
#[test]
fn a_node_whose_next_block_everybody_has_pruned_begins_anew_with_a_snapshot() {
    let mut network = Cluster::found_with(
        &CODES,
        "idle_interval = 100\nepoch_length = 2000\nleader_timeout = 200\nleader_timeout_short = 50",
    );
    network.nodes.iter().for_each(|node| node.configure("snapshot_every = \"1\""));
    network.nodes[3].configure("keep = \"86400\"");
    network.start_all();
    let mut payments = Payments::prepare(&network);
    network.nodes[3].kill();
    let left = network.nodes[0].height();
    let later = epoch(&network.nodes[0]) + 3;
    network.wait("epochs pass", || network.nodes[..3].iter().all(|node| epoch(node) >= later).then_some(()));
    // Twice, because the newest one may not be attested when the nodes stop.
    for _ in 0..2 {
        let after = network.height();
        let has_snapshot = |node: &Node| finished(node).into_iter().any(|height| height > after);
        network.wait("all have a new snapshot", || network.nodes[..3].iter().all(has_snapshot).then_some(()));
    }
    let genesis = genesis_file::parse(&std::fs::read_to_string(network.path("genesis.json")).unwrap()).unwrap();
    for node in &mut network.nodes[..3] {
        assert!(node.stop().success(), "{}", node.log());
        let data = node.directory.join("data");
        let (store, _) = ChainStore::open(&data, &genesis).unwrap();
        let batches = BatchStore::open(&data, genesis.chain()).unwrap();
        // As with a `keep` above `snapshot_every`, the blocks after the newest snapshot that it can serve stay.
        let attested = finished(node).into_iter().map(Height::new);
        let served = attested.filter(|height| store.attested(*height).unwrap().is_some()).max().unwrap();
        let keep = store.head().timestamp.since(store.block(served).unwrap().unwrap().timestamp);
        assert!(store.prune(&batches, keep, || true).unwrap().unwrap().height.get() > left + 1);
        store.close().unwrap();
    }
    // Without a quorum no epoch ends: the snapshot is one from before the restart, which has the blocks of its last hour.
    [0, 1, 3].into_iter().for_each(|node| network.nodes[node].start());
    network.wait("GH has a snapshot", || network.nodes[3].log().contains("state sync complete").then_some(()));
    network.nodes[2].start();
    network.wait_ready();
    payments.pay(&network.nodes[3]);
    payments.check(&network, &network.nodes);
    assert!(network.nodes[3].first_height() > left, "{}", network.nodes[3].log());
    network.check_logs();
}

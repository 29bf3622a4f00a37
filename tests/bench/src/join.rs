//! How long a node takes that has no chain: by executing everything since the genesis, and by taking a snapshot of its peers,
//! also where it is killed meanwhile and one of them serves false parts.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

use super::accounts::found_with;
use super::cases::{Extent, Running};
use super::load::Payees;
use super::report::{Report, rounded};
use serde_json::json;
use std::time::{Duration, Instant};
use syndic_tests::network::processes::{Node, until};
use syndic_tests::network::snapshots::{falsify, newest, parts_in};

/// Epochs are short, so that there is a snapshot soon.
const EPOCH: u64 = 10_000;
/// A founder begins with the genesis while that is younger.
const AGE: u64 = 60 * 60 * 1000;
/// Signed at a time, so that they are still valid when their turn comes.
const AT_ONCE: u32 = 100_000;
const PATIENCE: Duration = Duration::from_secs(3600);
/// Of the 1,024 that the state has.
const KILLED_AFTER_PARTS: usize = 400;

/// Measures it.
pub fn join(extent: &Extent, report: &mut Report) {
    let (accounts, transfers) = extent.joined;
    let founded = found_with(4, accounts, |genesis| {
        genesis.parameters.epoch_length = EPOCH;
        genesis.created = genesis.created.saturating_sub(AGE);
    });
    for node in &founded.network.nodes {
        node.configure("snapshot_every = \"10\"");
    }
    let mut running = Running::start_founded(founded, Payees::Everybody, None);
    let mut left = transfers;
    while left > 0 {
        let count = left.min(AT_ONCE);
        running.pay(count, Payees::Everybody);
        left -= count;
        eprintln!("  {} of {transfers} transfers", transfers - left);
    }
    let network = &mut running.founded.network;
    let height = network.height();
    let all_above = |height| until(PATIENCE, || network.nodes.iter().map(newest).min()?.filter(|all| *all > height));
    // The first one is offered by the time the next is begun; with an older one the last transfers would be executed too.
    all_above(height).and_then(all_above).unwrap();
    let [honest, liar, third, node] = network.nodes.as_mut_slice() else { panic!("there are four") };
    let snapshot = begin_with(node, "snapshot", height, |_| {});
    // Without a quorum no true snapshot takes the place of the false ones.
    node.stop();
    third.stop();
    falsify(liar);
    // The liar is asked first.
    honest.freeze(true);
    let (mut fetched, mut was_lied_to) = (0, false);
    let disturbed = begin_with(node, "snapshot", height, |node| {
        // A short chain is not worth a snapshot, and then nobody is asked for one.
        until(PATIENCE, || {
            was_lied_to = node.log().contains("excluding a peer from state sync");
            (was_lied_to || node.height() >= height).then_some(())
        });
        honest.freeze(false);
        until(PATIENCE, || {
            fetched = parts_in(node, "data/joining").len();
            (fetched >= KILLED_AFTER_PARTS || node.height() >= height).then_some(())
        });
        node.kill();
        node.start();
    });
    eprintln!("  that time it was killed with {fetched} parts; false ones were refused: {was_lied_to}");
    third.start();
    let genesis = begin_with(node, "genesis", height, |_| {});
    report.set(
        "join",
        json!({
            "transfers": transfers, "accounts": accounts, "blocks": height,
            "genesis_seconds": rounded(genesis, 1), "snapshot_seconds": rounded(snapshot, 1),
            "ratio": rounded(snapshot / genesis, 3),
            "disturbed": {
                "killed_with_parts": fetched, "was_lied_to": was_lied_to,
                "seconds": rounded(disturbed, 1), "ratio": rounded(disturbed / genesis, 3),
            },
        }),
    );
    network.check_logs();
}

/// Takes a node's chain away, and gives the seconds from its next start until it has a height again.
fn begin_with(node: &mut Node, what: &str, height: u64, meanwhile: impl FnOnce(&mut Node)) -> f64 {
    if node.is_running() {
        node.stop();
    }
    // The vote journal stays: it is not the chain's.
    for part in ["chain", "batches"] {
        std::fs::remove_dir_all(node.directory.join("data").join(part)).unwrap();
    }
    node.configure(&format!("begin = \"{what}\""));
    let begun = Instant::now();
    node.start();
    meanwhile(node);
    until(PATIENCE, || (node.height() >= height).then_some(())).unwrap_or_else(|| panic!("{}", node.log()));
    let took = begun.elapsed().as_secs_f64();
    eprintln!("  beginning with the {what}: block {height} is there after {took:.1} s");
    if what == "snapshot" {
        let log = node.log();
        eprintln!(
            "  {}",
            log.lines().rfind(|line| line.contains("starting state sync from a snapshot")).unwrap_or("it took none")
        );
    }
    took
}

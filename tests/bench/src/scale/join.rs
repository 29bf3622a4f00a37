//! A node without a chain joins three validators that have the large state, over the network.

use crate::meters;
use crate::report::rounded;
use serde_json::{Value, json};
use std::path::Path;
use std::time::{Duration, Instant};
use syndic_tests::network::processes::{Network, until};
use syndic_tests::network::snapshots::finished;
use syndic_types::genesis::Genesis;

const PATIENCE: Duration = Duration::from_secs(3600);
/// An epoch, in milliseconds: long enough for all blocks that the store was given.
const EPOCH: u64 = 24 * 60 * 60 * 1000;

/// Dates the genesis back, so that the validators' first block ends an epoch.
pub(super) fn prepare(genesis: &mut Genesis) {
    genesis.parameters.epoch_length = EPOCH;
    genesis.created = genesis.created.saturating_sub(genesis.created.get() % EPOCH + EPOCH);
}

/// Copies a directory of a store. Table files never change, so they are linked.
fn copy(from: &Path, to: &Path) {
    for file in std::fs::read_dir(from).into_iter().flatten().map(Result::unwrap) {
        std::fs::create_dir_all(to).unwrap();
        if file.path().extension().is_some_and(|extension| extension == "sst") {
            std::fs::hard_link(file.path(), to.join(file.file_name())).unwrap();
        } else {
            std::fs::copy(file.path(), to.join(file.file_name())).unwrap();
        }
    }
}

/// Gives a store to three nodes, of which one takes a snapshot, and lets the fourth join.
pub(super) fn measure(network: &mut Network, store: &Path) -> Value {
    let [source, second, third, joiner] = network.nodes.as_mut_slice() else { panic!("there are four nodes") };
    for part in ["chain", "tree"].into_iter().filter(|part| store.join(part).exists()) {
        [&second, &third].iter().for_each(|node| copy(&store.join(part), &node.directory.join("data").join(part)));
        std::fs::rename(store.join(part), source.directory.join("data").join(part)).unwrap();
    }
    for node in [second, third] {
        node.configure("snapshot_every = \"0\"");
        node.start();
    }
    let begun = Instant::now();
    source.start();
    let height = until(PATIENCE, || finished(source).pop()).unwrap_or_else(|| panic!("{}", source.log()));
    let (export, begun) = (begun.elapsed().as_secs_f64(), Instant::now());
    joiner.start();
    until(PATIENCE, || (joiner.height() >= height).then_some(())).unwrap_or_else(|| panic!("{}", joiner.log()));
    assert!(joiner.log().contains("state sync complete"), "{}", joiner.log());
    let (seconds, peak) = (begun.elapsed().as_secs_f64(), meters::peak_memory_of(joiner.process_id().unwrap()));
    eprintln!("  a snapshot takes {export:.0} s, and a node joins with it in {seconds:.0} s and {peak} MB");
    json!({ "export_seconds": rounded(export, 1), "seconds": rounded(seconds, 1), "peak_rss_mb": peak })
}

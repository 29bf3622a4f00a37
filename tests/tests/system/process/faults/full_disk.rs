//! A disk that is full, on a file system in memory that is mounted for it: only root can mount one.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};
use syndic_storage::{BatchStore, SearchIndex, StorageError};
use syndic_tests::network::conditions::wait_for_verdicts;
use syndic_tests::network::processes::{Network, text, until};
use syndic_types::batch::{BatchLabel, seal};
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, Timestamp};
use syndic_types::signature::SecretKey;

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];
/// The library flushes its own log every ten seconds; where that fails twice it aborts.
const LONGER_THAN_THE_LIBRARY_WAITS: Duration = Duration::from_secs(22);

/// A file system of so many MiB.
struct Disk(PathBuf);

impl Disk {
    fn mounted(path: &Path, mebibytes: u32) -> Self {
        let size = format!("size={mebibytes}m");
        let status =
            Command::new("mount").args(["-t", "tmpfs", "-o", &size, "syndic-test"]).arg(path).status().unwrap();
        assert!(status.success(), "mount: {status}");
        Self(path.to_owned())
    }

    fn grow(&self, mebibytes: u32) {
        let size = format!("remount,size={mebibytes}m");
        assert!(Command::new("mount").args(["-o", &size]).arg(&self.0).status().unwrap().success());
    }

    /// Fills it to the last byte.
    fn fill(&self) -> PathBuf {
        let path = self.0.join("ballast");
        let mut file = std::fs::File::create(&path).unwrap();
        while file.write_all(&[7; 65536]).is_ok() {}
        path
    }
}

impl Drop for Disk {
    fn drop(&mut self) {
        // A process that was just killed may hold it for a moment.
        let unmounted =
            || Command::new("umount").arg(&self.0).status().is_ok_and(|status| status.success()).then_some(());
        until(Duration::from_secs(10), unmounted);
    }
}

#[test]
#[ignore = "needs root"]
fn a_store_whose_disk_is_full_writes_nothing_more_and_reads_on() {
    let directory = tempfile::tempdir().unwrap();
    let disk = Disk::mounted(directory.path(), 4);
    let (chain, key) = (ChainId(Digest::from_bytes([7; 32])), SecretKey::from_seed(&[1; 32]));
    let batch = |sequence| {
        let (epoch, author, created) = (Epoch::ZERO, "AB".parse().unwrap(), Timestamp::new(1_764_000_000_000));
        seal(BatchLabel { chain, epoch, author, created, sequence }, Vec::new(), &key).unwrap()
    };
    let store = BatchStore::open(directory.path(), chain).unwrap();
    let ballast = disk.fill();
    // RocksDB itself would abort the process.
    assert!(matches!(SearchIndex::open(directory.path(), chain), Err(StorageError::Disk { .. })));
    let logged = || store.disk_usage().unwrap().log_bytes;
    let mut whole = logged();
    let stored = (0..20_000).map_while(|sequence| {
        store.put_all(&[&batch(sequence)]).ok()?;
        whole = logged();
        Some(sequence)
    });
    let last = stored.last().unwrap_or_default();
    assert!(last < 19_999, "a disk of 4 MiB took everything");
    assert!(logged() > whole, "the last room took no part of a write: none came short");
    let refused = store.put_all(&[&batch(last + 1)]).unwrap_err();
    let said = refused.to_string();
    assert!(
        matches!(refused, StorageError::Disk { .. }) && said.contains("No space left") && !said.contains('\n'),
        "{said}"
    );
    // Room does not help a store that failed: it is opened anew, as after a crash.
    std::fs::remove_file(ballast).unwrap();
    disk.grow(64);
    assert_eq!(store.put_all(&[&batch(last + 1)]).unwrap_err(), refused);
    assert_eq!(store.close().unwrap_err(), refused);
    assert!(store.contains(&batch(last).digest).unwrap(), "what was stored can't be read");
    drop(store);
    let store = BatchStore::open(directory.path(), chain).unwrap();
    assert!((0..=last).all(|sequence| store.contains(&batch(sequence).digest).unwrap()), "something was lost");
    store.put_all(&[&batch(last + 1)]).unwrap();
    drop(store);
}

#[test]
#[ignore = "needs root"]
fn a_node_whose_disk_is_full_rests_serves_reads_and_goes_on_by_itself() {
    let mut network = Network::found(&CODES);
    let data = network.nodes[1].directory.join("data");
    let kept = network.path("kept");
    std::fs::rename(&data, &kept).unwrap();
    std::fs::create_dir(&data).unwrap();
    let disk = Disk::mounted(&data, 500);
    assert!(Command::new("cp").arg("-a").arg(kept.join(".")).arg(&data).status().unwrap().success());
    network.start_all();
    let operator = network.argument("AB.key");
    let create = |network: &Network, asset: &str| {
        network.syndic(&["asset", "create", asset, "--issuer", "AB", "--name", "Mark", "--key", &operator]).done();
    };
    create(&network, "DEM");
    network.wait_height(network.height());
    let process = network.nodes[1].process_id();
    wait_for_verdicts(&network, &network.nodes[1], &[("disk", "warning"), ("node", "ok")]);

    let ballast = disk.fill();
    let why = network.wait("the node is not ready", || {
        let (status, body) = network.nodes[1].get("/health/ready").ok()?;
        (status == 503 && body.contains("disk error at")).then_some(body)
    });
    assert!(!why.contains('\n'), "{why}");
    wait_for_verdicts(&network, &network.nodes[1], &[("disk", "failed"), ("node", "failed")]);
    // The first search creates the index.
    let (status, body) = network.nodes[1].get("/v1/bookings?end_to_end_id=INV-1").unwrap();
    assert_eq!(status, 503, "{body}");
    // The others go on, and so does whoever names several nodes.
    create(&network, "CZK");
    let nodes = format!("{},{}", network.nodes[1].url(), network.nodes[0].url());
    let mut command = Command::new(syndic_tests::network::processes::programs().join("syndic"));
    command.args(["--node", &nodes, "asset", "create", "PLN", "--issuer", "AB", "--name", "Zloty", "--key", &operator]);
    syndic_tests::network::processes::Said::of(&mut command).done();
    let rests_until = Instant::now() + LONGER_THAN_THE_LIBRARY_WAITS;
    network.wait("the node has rested for long", || {
        let status = network.nodes[1].status().expect("a node that rests answers");
        assert!(text(&status["voting"], "reason").contains("disk error"), "{status}");
        (Instant::now() > rests_until).then_some(())
    });
    assert!(network.nodes[1].is_running(), "{}", network.nodes[1].log());

    std::fs::remove_file(ballast).unwrap();
    network.wait_ready();
    assert_eq!(network.nodes[1].process_id(), process);
    create(&network, "HUF");
    network.check_same_chain();
    network.check_logs();
    for node in &mut network.nodes {
        assert!(node.stop().success(), "{}", node.log());
    }
}

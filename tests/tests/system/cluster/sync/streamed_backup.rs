//! A backup that travels through standard output and input. `scripts/lib/soak-backups` does the same with object storage.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::fs::File;
use std::process::Command;
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::processes::{output, programs};

/// An age key for this test only.
const RECIPIENT: &str = "age15tjyq49008l8neawakd6f2vakc0t8ck7htzg5zms7ppkqw34yumqyt6tf6";
const IDENTITY: &str = "AGE-SECRET-KEY-1JAAGY6QSWD7W0ZPTPV5SG6448MDKX7LXSYKJ8C2YWP22TD8TMLMQ29NP8Y";

#[test]
fn a_streamed_backup_restores_another_institution_unless_it_is_truncated() {
    let mut network = Cluster::running(&["AB", "CD", "EF", "GH"]);
    let configs = [0, 3].map(|node| network.nodes[node].directory.join("node.toml"));
    let (identity, archive) = (network.path("backup.key"), network.path("archive"));
    std::fs::write(&identity, IDENTITY).unwrap();
    let command = |words: &[&str]| {
        let mut command = Command::new(programs().join("syndic-node"));
        command.args(words);
        command
    };

    let plain = network.nodes[0].maintain(&["backup", "-"]);
    assert!(plain.status == 1 && plain.out.is_empty() && plain.err.contains("--encrypt-to"), "{plain:?}");
    let made = output(command(&["backup", "-", "--encrypt-to", RECIPIENT, "--config"]).arg(&configs[0]));
    let said = String::from_utf8_lossy(&made.stderr);
    assert!(made.status.success() && said.contains("history: complete"), "{said}");
    assert!(syndic_storage::last_backup(&network.nodes[0].directory.join("data")).is_some());

    assert!(network.nodes[3].stop().success(), "{}", network.nodes[3].log());
    let data = network.nodes[3].directory.join("data");
    ["chain", "batches"].iter().for_each(|store| std::fs::remove_dir_all(data.join(store)).unwrap());
    let feed = |name: &str, bytes: &[u8]| {
        std::fs::write(&archive, bytes).unwrap();
        let mut reader = command(&[name, "-", "--identity"]);
        reader.arg(&identity).env("SYNDIC_CONFIG", &configs[1]).stdin(File::open(&archive).unwrap());
        let output = output(&mut reader);
        (output.status.code(), String::from_utf8_lossy(&output.stderr).into_owned())
    };
    for name in ["check-backup", "restore"] {
        let (status, said) = feed(name, &made.stdout[..made.stdout.len() - 1]);
        assert!(status == Some(1) && said.contains("standard input: cannot unpack"), "{said}");
        assert!(["chain", "batches", "restoring"].iter().all(|part| !data.join(part).exists()));
        let (status, said) = feed(name, &made.stdout);
        assert_eq!(status, Some(0), "{said}");
    }
    network.nodes[3].start();
    network.wait_ready();
    network.check_same_chain();
}

//! Making a node, a key and a genesis: what is refused leaves no file behind, so the command can be said again.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't make its files has failed")]

use std::ffi::OsStr;
use std::os::unix::ffi::OsStrExt;
use std::path::Path;
use std::process::Command;
use syndic_tests::network::processes::{Network, Said, programs};

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];

fn init(network: &Network, directory: &Path, options: &[&str]) -> Said {
    let key = network.syndic(&["keys", "show", &network.argument("AB.key"), "--json"]).done().json();
    let mut command = Command::new(programs().join("syndic-node"));
    command.args(["init", "--institution", "JK", "--reveal-links", "1024", "--dir"]).arg(directory);
    Said::of(command.args(["--operator-key", key["public"].as_str().unwrap()]).args(options))
}

fn names(directory: &Path) -> Vec<String> {
    let entries = std::fs::read_dir(directory).unwrap();
    let mut names: Vec<String> = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect();
    names.sort();
    names
}

#[track_caller]
fn check_refused(said: &Said, words: &str) {
    assert!(said.status != 0 && said.err.contains(words), "{}: {}", said.status, said.err);
}

#[test]
fn a_node_that_is_refused_leaves_nothing_behind() {
    let network = Network::found(&CODES);
    let home = network.path("JK");
    for (options, words) in [
        (["--api", "0.0.0.0:7100"], "--api"),
        (["--peers", "AB"], "--peers"),
        (["--name", &"n".repeat(65)], "name"),
        (["--operator-threshold", "2"], "operator"),
    ] {
        check_refused(&init(&network, &home, &options), words);
        assert!(!home.exists(), "{options:?}");
    }
    // A new key beside an old journal would be taken for the lost one.
    let old = &network.nodes[0].directory;
    ["node.toml", "node.key", "institution.json"].iter().for_each(|name| std::fs::remove_file(old.join(name)).unwrap());
    check_refused(&init(&network, old, &[]), "restore its node.toml and node.key");
    assert_eq!(names(old), ["data", "genesis.json"]);
}

#[test]
fn who_joins_may_have_put_the_genesis_into_the_directory_already() {
    let (network, other) = (Network::found(&CODES), Network::found(&CODES));
    let home = network.path("JK");
    std::fs::create_dir(&home).unwrap();
    std::fs::copy(network.path("genesis.json"), home.join("genesis.json")).unwrap();
    check_refused(&init(&network, &home, &["--join", &other.argument("genesis.json")]), "belongs to a different chain");
    assert_eq!(names(&home), ["genesis.json"]);
    let said = init(&network, &home, &["--join", &network.argument("JK/genesis.json")]).done();
    assert!(said.out.contains("by telephone"), "{}", said.out);
    // What other programs have in the environment is no text for this one.
    let mut check = Command::new(programs().join("syndic-node"));
    check.arg("check-config").arg("--config").arg(home.join("node.toml"));
    Said::of(check.env("OLDPWD", OsStr::from_bytes(b"/b\xfccher"))).done();
}

#[test]
fn neither_a_genesis_that_elects_nobody_nor_a_key_with_an_empty_passphrase_is_written() {
    let network = Network::found(&CODES);
    let (description, out) = (network.argument("genesis.toml"), network.argument("out"));
    let mut command = network.command(&["genesis", "new", &description, "--out", &out]);
    for code in &CODES[..3] {
        command.arg("--founder").arg(network.path(code).join("institution.json"));
    }
    check_refused(&Said::of(&mut command), "genesis.toml");
    assert!(!Path::new(&out).exists());

    std::fs::write(network.path("passphrase"), "\n").unwrap();
    let mut command = network.command(&["keys", "new", "--out", &out]);
    command.env("SYNDIC_PASSPHRASE_FILE", network.path("passphrase"));
    check_refused(&Said::of(&mut command), "the passphrase is empty");
    assert!(!Path::new(&out).exists());
}

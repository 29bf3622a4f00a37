//! A validator whose keys are wrapped by a key in SoftHSM, and whose vote journal has a directory of its own.
#![allow(clippy::unwrap_used, reason = "a test that can't run a command has failed")]

use std::path::Path;
use syndic_node_core::config::Config;
use syndic_node_core::keys::{identity, node_key};
use syndic_storage::VoteJournal;
use syndic_tests::network::shell::Shell;

const ENVIRONMENT: &str = "set -e; export SOFTHSM2_CONF=$PWD/softhsm.conf SYNDIC_CONFIG=$PWD/testnet/node-2/node.toml";
const URI: &str = "pkcs11:token=Bank%20CD;object=wrap?module-path=/usr/lib/softhsm/libsofthsm2.so";

/// Whether a file below a path contains a seed, as bytes or in hexadecimal digits.
fn reveals(path: &Path, seed: &[u8; 32]) -> bool {
    if path.is_dir() {
        return std::fs::read_dir(path).unwrap().any(|entry| reveals(&entry.unwrap().path(), seed));
    }
    let (bytes, digits) = (std::fs::read(path).unwrap_or_default(), hex::encode(seed));
    // Compression can merge the ends of a seed with the bytes around it.
    [&seed[8..24], digits.as_bytes()].iter().any(|form| bytes.windows(form.len()).any(|window| window == *form))
}

#[test]
#[ignore = "needs softhsm"]
fn wrapped_keys_are_in_no_file_and_survive_a_rotation_and_a_move_of_the_journal() {
    let shell = Shell::installed();
    let run = |script: &str| shell.run(&format!("{ENVIRONMENT}\n{script}"));
    let refused = |script: &str, expected: &str| {
        let said = run(&format!("timeout 120 {script}"));
        assert!(said.status != 0 && said.err.contains(expected), "{script}: {said:?}");
    };
    run("mkdir tokens; echo \"directories.tokendir = $PWD/tokens\" > softhsm.conf; echo 123456 > pin; echo 000000 > wrong
         softhsm2-util --init-token --free --label 'Bank CD' --pin 123456 --so-pin 654321
         syndic testnet up --epoch 8 --no-payment
         syndic testnet stop 2")
    .done();
    let directory = shell.path("testnet/node-2");
    let config = Config::load(&directory.join("node.toml"), std::iter::empty(), &[]).unwrap();
    let chain = identity::read_chain(&config).unwrap();
    let vote_seed = VoteJournal::open(&config.data, chain).unwrap().0.vote_key().seed();
    let seeds = [vote_seed, node_key::read(&config.node_key).unwrap().seed()];
    let revealed = || seeds.map(|seed| reveals(&directory, &seed));
    assert_eq!(revealed(), [true; 2]);

    run(&format!("sed -i -e '1i key_wrap = \"{URI}\"' -e '1i key_wrap_pin = \"../../pin\"' \"$SYNDIC_CONFIG\"")).done();
    refused("syndic-node run", "syndic-node wrap-keys");
    run("syndic-node wrap-keys; syndic-node wrap-keys; syndic-node check-config").done();
    assert_eq!(revealed(), [false; 2]);

    run("syndic testnet start 2; syndic testnet rotate 2; syndic testnet stop 2").done();
    assert!(VoteJournal::open(&config.data, chain).is_err() && node_key::read(&config.node_key).is_err());
    run("mkdir votes; sed -i '1i journal = \"../../votes\"' \"$SYNDIC_CONFIG\"").done();
    refused("syndic-node run", "syndic-node move-journal");
    run("syndic-node move-journal; syndic testnet start 2").done();
    refused("syndic-node wrap-keys --unwrap", "stop it first");
    run("syndic testnet down").done();
    for (setting, expected) in [
        ("key_wrap=".to_owned(), "set `key_wrap`"),
        ("key_wrap_pin=../../wrong".to_owned(), "rejects the PIN"),
        ("key_wrap_pin=none".to_owned(), "cannot read the PIN"),
        (format!("key_wrap={}", URI.replace("libsofthsm2", "none")), "cannot load the PKCS#11 library"),
        (format!("key_wrap={}", URI.replace("%20CD", "")), "no token is labelled"),
        (format!("key_wrap={}", URI.replace("=wrap", "=other")), "has no AES key"),
    ] {
        refused(&format!("syndic-node run --set '{setting}'"), expected);
    }
    refused("syndic-node new-vote-key --set key_wrap_pin=../../wrong", "rejects the PIN");
    run("syndic-node wrap-keys --unwrap").done();
    let rotated = VoteJournal::open(&shell.path("votes"), chain).unwrap().0.vote_key().seed();
    assert!(rotated != vote_seed && !seeds.contains(&node_key::read(&config.node_key).unwrap().seed()));
    assert!(!reveals(&config.data, &rotated));
}

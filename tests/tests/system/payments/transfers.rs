//! Payments on a network of processes: one result on every node, totals that add up, proofs that need no network.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::process::Command;
use syndic_tests::bench::accounts;
use syndic_tests::network::processes::{Network, Said, number, programs, text};

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];

/// Two accounts, and 1000.00 DEM on the first.
fn with_money(network: &Network) -> (String, String) {
    let holder = network.new_key("holder.key");
    let operator = network.argument("AB.key");
    network.syndic(&["asset", "create", "DEM", "--issuer", "AB", "--name", "Mark", "--key", &operator]).done();
    let (alice, bob) = (network.open("AB", 1, &holder), network.open("CD", 2, &holder));
    network.syndic(&["asset", "mint", "DEM", "1000", "--to", &alice, "--key", &operator]).done();
    (alice, bob)
}

#[test]
fn a_payment_is_final_on_every_node_and_all_totals_agree() {
    let network = Network::running(&CODES);
    let (alice, bob) = with_money(&network);
    let key = network.argument("holder.key");
    let pay = ["--json", "transfer", "12.50", "DEM", "--from", &alice, "--to", &bob, "--key", &key];
    let ordered: Vec<&str> = pay.iter().copied().chain(["--run", "2026-11", "--order", "7"]).collect();
    let paid = network.syndic(&ordered).done().json();
    assert_eq!(text(&paid, "state"), "applied");
    network.wait_height(number(&paid, "height").unwrap());
    for node in &network.nodes {
        assert_eq!(network.available(node, &alice, "DEM"), 98_750, "{}", node.code);
        assert_eq!(network.available(node, &bob, "DEM"), 1_250, "{}", node.code);
        let audit = Said::of(Command::new(programs().join("syndic")).args(["--json", "audit", "--node", &node.url()]));
        let audit = audit.done().json();
        assert_eq!(audit["is_sound"], true, "{audit}");
        assert_eq!(
            (text(&audit["assets"][0], "supply"), text(&audit["assets"][0], "holdings")),
            ("100000".into(), "100000".into())
        );
    }
    // The same order again, signed anew: nothing moves. More than there is: refused before anything is sent.
    assert_eq!(text(&network.syndic(&ordered).done().json(), "code"), "order_repeated");
    let too_much = ["transfer", "5000", "DEM", "--from", &alice, "--to", &bob, "--key", &key];
    let said = network.syndic(&too_much);
    assert!(said.status == 2 && said.err.contains("987.50 DEM available"), "{said:?}");
    assert_eq!(network.available(&network.nodes[3], &bob, "DEM"), 1_250);
    network.check_same_chain();
    network.check_logs();
}

#[test]
fn a_proof_holds_without_a_network_and_no_bit_of_it_can_be_changed() {
    let mut network = Network::running(&CODES);
    let (alice, _) = with_money(&network);
    let proof = network.syndic(&["proof", "balance", &alice, "DEM"]).done().out;
    for node in &mut network.nodes {
        assert!(node.stop().success(), "{}", node.log());
    }
    let genesis = network.argument("genesis.json");
    let verify = |name: &str, text: &[u8]| {
        std::fs::write(network.path(name), text).unwrap();
        network.syndic(&["--json", "verify", &network.argument(name), "--genesis", &genesis])
    };
    let proven = verify("proof.json", proof.as_bytes()).done().json();
    assert_eq!(proven["is_true"], true);
    assert_eq!(text(&proven["proven"], "available"), "100000");
    let founding = syndic_client::genesis_file::parse(&std::fs::read_to_string(&genesis).unwrap()).unwrap();
    let bytes = proof.as_bytes();
    for place in 0..bytes.len() * 8 {
        let mut changed = bytes.to_vec();
        changed[place / 8] ^= 1 << (place % 8);
        let Ok(changed) = String::from_utf8(changed) else { continue };
        let found = syndic_client::proof_file::verify(&changed, &founding);
        assert!(found.is_err(), "bit {} of byte {} was changed unnoticed", place % 8, place / 8);
    }
    // The command says so, and why; a byte that is no text any more is no exception.
    for place in [0, bytes.len() / 2, bytes.len() - 1] {
        for bit in [0, 7] {
            let mut changed = bytes.to_vec();
            changed[place] ^= 1 << bit;
            let said = verify("changed.json", &changed);
            assert_eq!((said.status, said.json()["is_true"].as_bool()), (1, Some(false)), "{said:?}");
            assert!(!text(&said.json(), "reason").is_empty());
        }
    }
    // Another consortium's genesis does not vouch for it.
    let other = Network::found(&CODES);
    let said =
        network.syndic(&["verify", &network.argument("proof.json"), "--genesis", &other.argument("genesis.json")]);
    assert!(said.status == 1 && said.out.starts_with("false"), "{said:?}");
}

#[test]
fn the_history_of_a_chain_whose_genesis_has_holdings_is_sound() {
    let mut network = accounts::found(4, 10).network;
    network.start_all();
    let audit = network.syndic(&["--json", "audit"]).done().json();
    assert!(audit["is_sound"] == true && audit["history"].is_object() && audit["accounts"] == "10", "{audit}");
}

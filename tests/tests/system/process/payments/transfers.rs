//! Payments on a network of processes: one result on every node, and totals that add up.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::process::Command;
use syndic_tests::network::accounts;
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
fn the_history_of_a_chain_whose_genesis_has_holdings_is_sound() {
    let mut network = accounts::found(4, 10).network;
    network.start_all();
    let audit = network.syndic(&["--json", "audit"]).done().json();
    assert!(audit["is_sound"] == true && audit["history"].is_object() && audit["accounts"] == "10", "{audit}");
}

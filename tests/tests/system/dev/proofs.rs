//! A proof needs only the genesis, and fails after any change.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use syndic_tests::network::dev;
use syndic_tests::network::processes::text;

#[test]
fn a_proof_holds_without_a_network_and_no_bit_of_it_can_be_changed() {
    let mut network = dev::network(&[]);
    let alice = network.open("AB", 1, &network.new_key("holder.key"));
    network.syndic(&["asset", "mint", "DEM", "1000", "--to", &alice, "--key", &network.argument("AB.key")]).done();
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
    let other = dev::network(&[]);
    let said =
        network.syndic(&["verify", &network.argument("proof.json"), "--genesis", &other.argument("genesis.json")]);
    assert!(said.status == 1 && said.out.starts_with("false"), "{said:?}");
}

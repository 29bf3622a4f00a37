//! `syndic verify` on proofs of a real network, many epochs after the checkpoint that it trusts; and on what a forger makes
//! of them.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use syndic_client::api::proof::ProofDocument;
use syndic_tests::byzantine::payments::Payments;
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::members::{decide, epoch};
use syndic_tests::network::processes::number;
use syndic_types::codec::List;
use syndic_types::epoch::EpochStep;
use syndic_types::numbers::Weight;
use syndic_types::proof::Proof;
use syndic_types::signature::SecretKey;
use syndic_types::validator_set::Validator;

fn with_last_step(proof: &Proof, change: impl FnOnce(&mut EpochStep)) -> Proof {
    let mut steps = proof.steps.to_vec();
    change(steps.last_mut().unwrap());
    Proof { steps: List::try_from(steps).unwrap(), ..proof.clone() }
}

fn with_first_validator(proof: &Proof, change: impl FnOnce(&mut Validator)) -> Proof {
    with_last_step(proof, |step| {
        let mut validators = step.validators.validators.to_vec();
        change(&mut validators[0]);
        step.validators.validators = List::try_from(validators).unwrap();
    })
}

#[test]
fn a_proof_holds_many_epochs_after_its_checkpoint_and_forgeries_are_refused_with_the_reason() {
    let mut network = Cluster::found_with(&["AB", "CD", "EF", "GH"], "idle_interval = 300\nepoch_length = 1000");
    network.start_all();
    let account = Payments::prepare(&network).payer.to_string();
    let (genesis, checkpoint) = (network.argument("genesis.json"), network.argument("checkpoint.json"));
    let followed = network.syndic(&["checkpoint", &checkpoint, "--genesis", &genesis, "--json"]).done().json();
    let trusted = number(&followed, "epoch").unwrap();
    let prove = || {
        let text = network.syndic(&["proof", "balance", &account, "CZK", "--checkpoint", &checkpoint]).done().out;
        let document: ProofDocument = serde_json::from_str(&text).unwrap();
        Proof::decode(&hex::decode(document.proof).unwrap()).unwrap()
    };
    let early = prove();
    let epochs: u64 = 101;
    for (later, stake) in (10..=epochs).step_by(13).zip(2..) {
        let stakes = ["AB", "CD", "EF", "GH"].map(|code| format!("--stake={code}={stake}"));
        decide(&network, &stakes.each_ref().map(String::as_str), &["CD", "EF"]);
        network.wait("epochs pass", || (epoch(&network.nodes[0]) > trusted + later).then_some(()));
    }
    let proof = prove();
    assert!(proof.attested.attestation.epoch.get() >= trusted + epochs - 1);
    network.check_logs();
    network.nodes.iter_mut().for_each(|node| node.kill());

    let check = |proof: &Proof, status: i32, expected: &str| {
        std::fs::write(network.path("proof.json"), ProofDocument::of(proof).unwrap().to_text()).unwrap();
        let said = network.syndic(&["verify", &network.argument("proof.json"), "--checkpoint", &checkpoint]);
        assert!(said.status == status && said.out.contains(expected), "{expected}: {said:?}");
    };
    check(&proof, 0, "true: ");
    // Every signature covers the set with its keys and weights.
    let refused = "does not hold: a signature of the certificate does not hold";
    let forged = SecretKey::from_seed(&[9; 32]).public();
    check(&with_first_validator(&proof, |seat| seat.vote_key = forged), 1, refused);
    check(&with_first_validator(&proof, |seat| seat.weight = Weight::new(seat.weight.get() + 1)), 1, refused);
    // The signatures of one set under the words of another.
    let mixed = with_last_step(&proof, |step| step.proof.signatures = early.attested.signatures.clone());
    check(&mixed, 1, refused);
    for place in 0..32 {
        let changed = with_last_step(&proof, |step| {
            let mut bytes = *step.besides.as_bytes();
            bytes[place] ^= 1;
            step.besides = syndic_types::hash::Digest::from_bytes(bytes);
        });
        check(&changed, 1, "was changed");
    }
}

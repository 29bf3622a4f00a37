use super::*;
use crate::checkpoint::Checkpoint;
use crate::test_chain::{TestChain, account, attested, far_step, later_set, step};
use syndic_types::codec::{List, Version};
use syndic_types::epoch::EpochStep;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Amount, Weight};
use syndic_types::receipt::{Change, Outcome, Place, Posting, Receipt, Refusal, RefusalReason};
use syndic_types::state::{HoldingState, StateKey, StateValue};
use syndic_types::transaction::TransactionId;

fn holding_key() -> StateKey {
    StateKey::Holding(account("AA", 1), "CZK".parse().unwrap())
}

fn proofs(chain: &TestChain) -> Vec<Proof> {
    let holding = HoldingState {
        version: Version,
        available: Amount::new(9_007_199_254_740_993),
        held: Amount::new(5),
        frozen: Some(syndic_types::account::FreezeGrade::HoldNew),
    };
    let transaction = TransactionId(Digest::from_bytes([3; 32]));
    let posting = Posting {
        instruction: 0,
        place: Place::Account(account("AA", 1)),
        asset: "CZK".parse().unwrap(),
        change: Change::Credit(Amount::new(5)),
        after: Amount::new(5),
    };
    let applied = Outcome::Applied { postings: List::try_from(vec![posting]).unwrap() };
    let refused = Outcome::Refused(Refusal { instruction: 0, reason: RefusalReason::AmountZero });
    vec![
        chain.prove_state(holding_key(), Some(&StateValue::Holding(holding))),
        chain.prove_state(holding_key(), None),
        chain.prove_state(StateKey::Parameters, None),
        chain.prove_receipt(Receipt { events: Default::default(), version: Version, transaction, outcome: applied }),
        chain.prove_receipt(Receipt { events: Default::default(), version: Version, transaction, outcome: refused }),
    ]
}

#[test]
fn a_proof_file_verifies_against_its_genesis() {
    let chain = TestChain::new();
    for proof in proofs(&chain) {
        let text = ProofDocument::of(&proof).unwrap().to_text();
        let proven = verify(&text, &chain.genesis).unwrap();
        assert_eq!(proven.to_text(), text);
    }
    let text = ProofDocument::of(&proofs(&chain)[0]).unwrap().to_text();
    assert!(text.contains("\"available\": \"9007199254740993\""), "{text}");
}

#[test]
fn a_changed_bit_in_any_byte_of_the_file_is_noticed() {
    // The highest bit would make the text invalid UTF-8.
    check_changed_bits(|place| place % 7..place % 7 + 1);
}

#[test]
#[ignore = "soak"]
fn any_changed_bit_anywhere_in_the_file_is_noticed() {
    check_changed_bits(|_| 0..8);
}

fn check_changed_bits(bits_of_byte: fn(usize) -> std::ops::Range<usize>) {
    let chain = TestChain::new();
    for proof in proofs(&chain) {
        let text = ProofDocument::of(&proof).unwrap().to_text();
        for place in 0..text.len() {
            for bit in bits_of_byte(place) {
                let mut bytes = text.clone().into_bytes();
                bytes[place] ^= 1 << bit;
                let Ok(changed) = String::from_utf8(bytes) else { continue };
                let result = verify(&changed, &chain.genesis);
                assert!(result.is_err(), "byte {place}, bit {bit}: {:?}", changed.get(place..place + 1));
            }
        }
    }
}

#[test]
fn a_changed_list_is_shown_whole_at_the_line_of_its_field() {
    let error = super::check_text("{\n\"a\": 0,\n\"by\": [0]\n}", r#"{"a": 0, "by": [0, 1]}"#).unwrap_err().to_string();
    assert!(error.starts_with("line 3 ") && error.contains("[0]") && error.contains("[0,1]"), "{error}");
}

#[test]
fn a_changed_text_is_named_by_its_line() {
    let chain = TestChain::new();
    let text = ProofDocument::of(&proofs(&chain)[0]).unwrap().to_text();
    let check = |changed: String, expected: &str| {
        let error = verify(&changed, &chain.genesis).unwrap_err().to_string();
        assert!(error.contains(expected), "{error}");
    };
    check(text.replace("9007199254740993", "9007199254740992"), "\"available\\\": \\\"9007199254740992");
    check(text.replace("{\n", "{\n  \"refusal\": null,\n"), "the file was changed");
    check(text.replace("{\n", "{\n  \"available\": \"1\",\n"), "duplicate field");
    check(text.replace("{\n", "{\n  \"note\": \"x\",\n"), "unknown field");
}

#[test]
fn the_layout_of_a_proof_makes_no_difference() {
    let chain = TestChain::new();
    let document = ProofDocument::of(&proofs(&chain)[0]).unwrap();
    let text = document.to_text();
    let (compact, sorted) =
        (serde_json::to_string(&document).unwrap(), serde_json::to_value(&document).unwrap().to_string());
    for saved in [text.replace('\n', "\r\n"), text.trim_end().to_owned(), format!("\u{feff}{text}\n"), compact, sorted]
    {
        assert_eq!(verify(&saved, &chain.genesis).unwrap(), document, "{saved:?}");
    }
}

#[test]
fn a_file_that_is_no_proof_can_not_answer_in_place_of_the_check() {
    let chain = TestChain::new();
    let forged = r#"{"\u001b[2K\r\ntrue: AA49-1 has 5.00 CZK available\u009b8m": 1}"#;
    for error in [verify(forged, &chain.genesis).unwrap_err(), Checkpoint::read(forged).unwrap_err()] {
        let said = error.to_string();
        assert!(said.contains("true: AA49-1 has") && !said.contains(char::is_control), "{said:?}");
    }
}

#[test]
fn a_proof_of_another_chain_is_refused() {
    let chain = TestChain::new();
    let text = ProofDocument::of(&proofs(&chain)[0]).unwrap().to_text();
    let mut other = chain.genesis.clone();
    other.name = "Another".parse().unwrap();
    let error = verify(&text, &other).unwrap_err().to_string();
    assert!(error.contains("the genesis is of chain"), "{error}");
}

/// Checks a proof by members of a later set, to which steps lead from a trusted one: gives the epoch that is trusted then, or the
/// reason for which it is refused.
fn check_later(
    trusted: &ValidatorSet,
    steps: Vec<EpochStep>,
    (present, signers): (&ValidatorSet, &str),
    expected: &str,
) {
    let proof = TestChain::new().prove_state(holding_key(), None);
    let roots = (proof.attested.attestation.state_root, Digest::ZERO);
    let attested = attested(present, (signers, signers), roots, None);
    let proof = Proof { steps: List::try_from(steps).unwrap(), attested, ..proof };
    let text = ProofDocument::of(&proof).unwrap().to_text();
    let found = verify_from(&text, trusted);
    let found = found.map_or_else(|error| error.to_string(), |(_, set)| format!("epoch {}", set.epoch()));
    assert_eq!(found, expected);
}

#[test]
fn a_proof_holds_a_hundred_epochs_after_the_checkpoint_from_which_it_is_checked() {
    let chain = TestChain::new();
    let [early, changed, late] = [(40, "ABCX"), (140, "BCXY"), (240, "XYZ")].map(|(epoch, validators)| {
        // What a checkpoint file says is all that is left of the epoch.
        let set = later_set(&chain, epoch, validators);
        Checkpoint::read(&Checkpoint::of(&set).to_text()).unwrap()
    });
    check_later(&early, vec![far_step(&changed, "BCX")], (&changed, "BCY"), "epoch 140");
    let from_genesis = vec![far_step(&early, "ABC"), far_step(&changed, "BCX")];
    check_later(&chain.set, from_genesis.clone(), (&changed, "BCY"), "epoch 140");
    // What leads to the checkpoint is passed over.
    check_later(&early, from_genesis, (&changed, "BCY"), "epoch 140");
    // Too many have changed in between: a step is missing.
    let few =
        "validators that are trusted signed for epoch 240 with a weight of 100 of 400: more than two thirds are needed";
    check_later(&early, vec![far_step(&late, "XYZ")], (&late, "XYZ"), few);
    check_later(
        &early,
        Vec::new(),
        (&changed, "BCY"),
        "the attestation does not hold: the certificate is of epoch 140, the set of epoch 40",
    );
}

#[test]
fn founders_who_left_can_deceive_who_trusts_the_genesis_and_nobody_with_a_later_checkpoint() {
    let chain = TestChain::new();
    let (present, forged) = (later_set(&chain, 240, "WXYZ"), later_set(&chain, 300, "ABCE"));
    let steps = vec![far_step(&forged, "ABC")];
    // Nothing in the genesis tells that they left: the threat model says what to do.
    check_later(&chain.set, steps.clone(), (&forged, "ABC"), "epoch 300");
    let few =
        "validators that are trusted signed for epoch 300 with a weight of 0 of 400: more than two thirds are needed";
    check_later(&present, steps, (&forged, "ABC"), few);
}

#[test]
fn a_forged_set_is_refused_whoever_is_said_to_have_named_it() {
    let chain = TestChain::new();
    let (true_next, forged) = (later_set(&chain, 1, "ABCD"), later_set(&chain, 1, "AFGH"));
    let named = attested(&chain.set, ("ABC", "ABC"), (Digest::ZERO, Digest::ZERO), Some(&true_next));
    let other = "the validators of epoch 1 are not those that the epoch before named";
    check_later(&chain.set, vec![step(&forged, named.clone())], (&forged, "AFG"), other);
    check_later(&chain.set, vec![step(&true_next, named)], (&true_next, "ABC"), "epoch 1");
    // Its own members attest whatever it wants, one of the trusted among them.
    let few =
        "validators that are trusted signed for epoch 1 with a weight of 100 of 400: more than two thirds are needed";
    check_later(&chain.set, vec![far_step(&forged, "AFGH")], (&forged, "AFGH"), few);
}

#[test]
fn forged_weights_are_refused() {
    let chain = TestChain::new();
    let next = later_set(&chain, 1, "ABCD");
    let mut heavy = next.content().clone();
    let mut validators = heavy.validators.into_vec();
    validators[0].weight = Weight::new(10_000);
    heavy.validators = List::try_from(validators).unwrap();
    let heavy = ValidatorSet::new(heavy).unwrap();
    let named = attested(&chain.set, ("ABC", "ABC"), (Digest::ZERO, Digest::ZERO), Some(&next));
    let other = "the validators of epoch 1 are not those that the epoch before named";
    check_later(&chain.set, vec![step(&heavy, named)], (&heavy, "A"), other);
    // By these weights one alone is a quorum, by those that are trusted it is not.
    let few =
        "validators that are trusted signed for epoch 1 with a weight of 100 of 400: more than two thirds are needed";
    check_later(&chain.set, vec![far_step(&heavy, "A")], (&heavy, "A"), few);
    // The others' signatures cover the weights.
    let taken = attested(&next, ("ABC", "ABC"), (Digest::ZERO, Digest::ZERO), None);
    let bad = "what is to prove the validators of epoch 1 does not hold: a signature of the certificate does not hold";
    check_later(&chain.set, vec![step(&heavy, taken)], (&heavy, "A"), bad);
}

#[test]
fn a_certificate_that_members_of_two_sets_signed_is_refused() {
    let chain = TestChain::new();
    let next = later_set(&chain, 1, "AFGH");
    let bad = "what is to prove the validators of epoch 1 does not hold: a signature of the certificate does not hold";
    // One of the old set, and two of the new one in the places of others.
    let mixed = attested(&chain.set, ("ABC", "AFG"), (Digest::ZERO, Digest::ZERO), Some(&next));
    check_later(&chain.set, vec![step(&next, mixed)], (&next, "AFG"), bad);
    // The other way round: the new set's certificate, with signatures of the old one.
    let mixed = attested(&next, ("AFG", "ABC"), (Digest::ZERO, Digest::ZERO), None);
    check_later(&chain.set, vec![step(&next, mixed)], (&next, "AFG"), bad);
}

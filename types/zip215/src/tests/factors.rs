//! The factors of the batch equation. A signer who can predict them can make the errors of two forgeries cancel.

use super::{expect, honest, is_valid, verifiers};
use crate::dalek::{Equation, sum_holds};
use crate::self_test::Example;
use crate::{Signed, factors};
use blake3::Hasher;
use curve25519_dalek::Scalar;
use std::collections::BTreeSet;

fn signed(examples: &[Example]) -> Vec<Signed<'_>> {
    examples.iter().map(Example::signed).collect()
}

fn factors_of(examples: &[Example]) -> Vec<u128> {
    factors(&signed(examples), Hasher::new())
}

/// Changes `s` in two signatures, so that the batch equation still holds under the predicted factors.
fn with_cancelling_errors(valid: &[Example], [first, second]: [usize; 2], predicted: &[u128]) -> Vec<Example> {
    let mut examples = valid.to_vec();
    for (index, error) in [(first, Scalar::from(predicted[second])), (second, -Scalar::from(predicted[first]))] {
        let s = examples[index].signature.last_chunk_mut().unwrap();
        *s = (Scalar::from_bytes_mod_order(*s) + error).to_bytes();
        assert!(!is_valid(&examples[index]));
    }
    assert!(sum_holds(signed(&examples).iter().map(Equation::of), predicted.to_vec()));
    examples
}

#[test]
fn each_byte_of_each_key_signature_and_message_changes_every_factor() {
    let mut examples = honest(9);
    examples[4].message = vec![7; 1100];
    let mut seen = BTreeSet::from_iter(factors_of(&examples));
    for (index, example) in examples.iter().enumerate() {
        for byte in 0..32 + 64 + example.message.len() {
            let mut changed = examples.clone();
            let Example { key, message, signature } = &mut changed[index];
            *key.iter_mut().chain(signature).chain(message).nth(byte).unwrap() ^= 1 << (byte % 8);
            assert!(factors_of(&changed).into_iter().all(|factor| seen.insert(factor)), "byte {byte} of {index}");
        }
    }
}

#[test]
fn the_context_the_order_and_the_message_boundaries_change_every_factor() {
    // Without the lengths of their messages, these two batches would be the same bytes.
    let [empty, long] = [0, 96].map(|length| Example { key: [0; 32], message: vec![0; length], signature: [0; 64] });
    let batch = [empty.signed(), long.signed()];
    let all = [
        factors(&batch, Hasher::new()),
        factors(&batch, Hasher::new_derive_key("another context")),
        factors(&[long.signed(), empty.signed()], Hasher::new()),
    ];
    assert_eq!(BTreeSet::from_iter(all.concat()).len(), 6);
}

#[test]
fn no_two_signatures_of_a_large_batch_share_a_factor() {
    let factors = factors(&vec![honest(1)[0].signed(); 5000], Hasher::new());
    assert_eq!(BTreeSet::from_iter(factors).len(), 5000);
}

#[test]
fn the_factors_of_a_known_batch_are_pinned() {
    let batch = [
        Signed { key: &[1; 32], message: b"first", signature: &[2; 64] },
        Signed { key: &[3; 32], message: b"", signature: &[4; 64] },
    ];
    // From Python's `blake3` package, over each key, signature, length (8 bytes, little-endian) and message.
    let expected = [0x0f9d_1b85_c6f0_119c_e271_42de_7bdb_352a, 0xb99e_783e_4a7b_4f8d_f6f1_2fa7_684a_f0ac];
    assert_eq!(factors(&batch, Hasher::new_derive_key("factors")), expected);
}

#[test]
fn errors_that_cancel_under_predictable_factors_are_refused_on_every_path() {
    let verifiers = Vec::from_iter(verifiers());
    // Neighbours, the same lane of two vectors, and both ends. The last two batches reach every vector backend.
    for (size, positions) in [(2, [0, 1]), (9, [0, 8]), (40, [16, 17]), (70, [0, 69])] {
        let valid = honest(size);
        // Equal factors, a counter, and those of the valid batch, which remain if the hash leaves out `s`.
        for predicted in [vec![1; size], (1..=size as u128).collect(), factors_of(&valid)] {
            let examples = with_cancelling_errors(&valid, positions, &predicted);
            let batch = signed(&examples);
            expect(&batch, false);
            assert!(!crate::verify_batch(&batch, Hasher::new()));
            assert!(!crate::verify_batch_with_dalek(&batch, Hasher::new()));
            assert_eq!(crate::find_invalid(&batch, &Hasher::new()), positions);
            for (backend, verifier) in &verifiers {
                assert!(!verifier.verify_batch(&batch, &Hasher::new()), "{backend}");
                assert_eq!(verifier.find_invalid(&batch, &Hasher::new()), positions, "{backend}");
                assert_eq!(verifier.backend(), *backend);
            }
        }
    }
}

#[test]
fn dalek_uses_every_bit_of_a_factor() {
    let predicted = factors_of(&honest(2));
    let examples = with_cancelling_errors(&honest(2), [0, 1], &predicted);
    for bit in 0..128 {
        let changed = vec![predicted[0], predicted[1] ^ (1 << bit)];
        assert!(!sum_holds(signed(&examples).iter().map(Equation::of), changed), "bit {bit}");
    }
}

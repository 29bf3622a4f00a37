//! Compares every backend, real and emulated, with ed25519-consensus, also on batches below its threshold.

mod factors;
mod faults;

use crate::self_test::{self, Example, pair};
use crate::verifier::Verifier;
use crate::{Backend, Signed, vector};
use blake3::Hasher;
use curve25519_dalek::Scalar;
use curve25519_dalek::constants::EIGHT_TORSION;
use curve25519_dalek::edwards::CompressedEdwardsY;
use serde_json::Value;
use std::cell::Cell;
use std::collections::BTreeSet;
use std::io::Write;

type Accepts = fn(&[Signed<'_>], Hasher) -> bool;

const EMULATED: [(Backend, Accepts); 3] = [
    (Backend::Ifma, vector::emulated_ifma::batch::accepts),
    (Backend::Avx512, vector::emulated_avx512::batch::accepts),
    (Backend::Avx2, vector::emulated_avx2::batch::accepts),
];

/// The number of signatures that this thread has taken through each step, on any backend.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Work {
    pub(crate) decoded: usize,
    pub(crate) batched: usize,
    pub(crate) single: usize,
}

thread_local!(static WORK: Cell<Work> = Cell::default());

pub(crate) fn count(step: impl FnOnce(&mut Work)) {
    let mut work = WORK.get();
    step(&mut work);
    WORK.set(work);
}

pub(crate) struct Random(blake3::OutputReader);

impl Random {
    pub(crate) fn new(seed: &str) -> Self {
        Self(Hasher::new_derive_key(seed).finalize_xof())
    }

    pub(crate) fn bytes<const N: usize>(&mut self) -> [u8; N] {
        let mut bytes = [0; N];
        self.0.fill(&mut bytes);
        bytes
    }

    pub(crate) fn below(&mut self, end: usize) -> usize {
        u32::from_le_bytes(self.bytes()) as usize % end
    }
}

fn is_valid(example: &Example) -> bool {
    ed25519_consensus::VerificationKey::try_from(example.key)
        .is_ok_and(|key| key.verify(&example.signature.into(), &example.message).is_ok())
}

/// Valid signatures. Some share a key, and their messages have many lengths.
fn honest(count: usize) -> Vec<Example> {
    (0..count).map(|seed| Example::sign(pair(seed * 2 / 3), pair(seed + count), &vec![7; seed % 200])).collect()
}

/// A verifier for each backend that this processor supports.
fn verifiers() -> impl Iterator<Item = (Backend, Verifier)> {
    Backend::ALL.iter().filter(|backend| backend.is_supported()).map(|&backend| {
        let verifier = Verifier::new(Backend::accepts);
        verifier.select(backend);
        (backend, verifier)
    })
}

/// Leaves out the emulation, which is slow, for tests of code that does not depend on the lanes.
fn expect_on_processor(batch: &[Signed<'_>], verdict: bool) {
    for backend in Backend::ALL.iter().filter(|backend| backend.is_supported()) {
        assert_eq!(backend.accepts(batch, Hasher::new()), verdict, "{backend}: {batch:?}");
    }
}

fn expect(batch: &[Signed<'_>], verdict: bool) {
    expect_on_processor(batch, verdict);
    for (backend, accepts) in EMULATED {
        assert_eq!(accepts(batch, Hasher::new()), verdict, "emulated {backend}: {batch:?}");
    }
}

/// Checks each example alone or among valid ones, and then all valid ones together. Returns the number of those.
fn compare(examples: &[Example]) -> usize {
    let (others, mut random, mut valid) = (honest(10), Random::new("positions"), Vec::new());
    for example in examples {
        let mut batch: Vec<_> = others[..random.below(10)].iter().map(Example::signed).collect();
        let position = random.below(batch.len() + 1);
        batch.insert(position, example.signed());
        let verdict = is_valid(example);
        expect(&batch, verdict);
        assert_eq!(crate::verify(example.signed()), verdict, "{example:?}");
        assert_eq!(crate::find_invalid(&batch, &Hasher::new()), Vec::from_iter((!verdict).then_some(position)));
        valid.extend(verdict.then(|| example.signed()));
    }
    expect(&valid, true);
    valid.len()
}

#[test]
fn the_field_and_decompression_are_right_at_their_limits() {
    vector::emulated_ifma::limits::check();
    vector::emulated_avx512::limits::check();
    vector::emulated_avx2::limits::check();
    for backend in Backend::ALL {
        if !backend.is_supported() {
            // Not `eprintln`, whose output the test harness hides.
            writeln!(std::io::stderr(), "skipped: this processor runs {backend} only in emulation").unwrap();
            continue;
        }
        #[cfg(target_arch = "x86_64")]
        #[expect(unsafe_code, reason = "calling a function with target features")]
        // SAFETY: the processor supports the backend.
        unsafe {
            match backend {
                Backend::Ifma => vector::ifma::limits::check(),
                Backend::Avx512 => vector::avx512::limits::check(),
                Backend::Avx2 => vector::avx2::limits::check(),
                Backend::Dalek => {}
            }
        }
    }
}

#[test]
fn every_backend_passes_the_self_test() {
    assert!(EMULATED.iter().all(|(_, accepts)| self_test::passes(|batch| accepts(batch, Hasher::new()))));
    assert!(Backend::ALL.iter().all(|backend| self_test::passes(|batch| backend.accepts(batch, Hasher::new()))));
    assert_eq!((crate::backend(), crate::disabled_backend()), (Backend::fastest(), None));
}

#[test]
fn points_of_small_order_are_accepted_in_every_encoding() {
    // The points of small order, and each y near 0 or p with either sign.
    let mut encodings = BTreeSet::from(EIGHT_TORSION.map(|point| point.compress().0));
    for (fill, top) in [(0, 0), (0, 0x80), (0xff, 0x7f), (0xff, 0xff)] {
        encodings.extend((0..24).map(|low| {
            let mut bytes = [fill; 32];
            (bytes[0], bytes[31]) = (low ^ fill, top);
            bytes
        }));
    }
    let odd = encodings.iter().map(|bytes| (Scalar::ZERO, *bytes));
    let small = odd
        .clone()
        .filter(|(_, bytes)| CompressedEdwardsY(*bytes).decompress().is_some_and(|point| point.is_small_order()));
    let both = small.clone().flat_map(|key| small.clone().map(move |nonce| Example::sign(key, nonce, b"both")));
    assert_eq!(compare(&Vec::from_iter(both)), 14 * 14);
    let either = odd.flat_map(|odd| [Example::sign(odd, pair(1), b"key"), Example::sign(pair(2), odd, b"nonce")]);
    assert_eq!(compare(&Vec::from_iter(either)), 2 * 14);
}

#[test]
fn every_flipped_bit_is_refused() {
    let flipped = (0..1024).map(|bit| {
        let mut example = Example::sign(pair(bit), pair(bit + 1), &[7; 32]);
        let mut bytes = example.key.iter_mut().chain(&mut example.signature).chain(&mut example.message);
        *bytes.nth(bit / 8).unwrap() ^= 1 << (bit % 8);
        example
    });
    assert_eq!(compare(&Vec::from_iter(flipped)), 0);
}

#[test]
fn s_must_be_below_the_group_order() {
    let (mut examples, identity) = (honest(8), (Scalar::ZERO, EIGHT_TORSION[0].compress().0));
    let highest = (-Scalar::ONE, curve25519_dalek::EdwardsPoint::mul_base(&-Scalar::ONE).compress().0);
    examples.extend([identity, highest].map(|nonce| Example::sign(identity, nonce, b"")));
    assert_eq!(compare(&examples), 10);
    for example in &mut examples {
        let integer = num_bigint::BigUint::from_bytes_le;
        let s = integer(&example.signature[32..]) + integer(highest.0.as_bytes()) + 1u8;
        example.signature[32..].copy_from_slice(&s.to_bytes_le());
    }
    assert_eq!(compare(&examples), 0);
}

#[test]
fn no_multiple_of_the_group_order_may_be_added_to_s() {
    let integer = num_bigint::BigUint::from_bytes_le;
    let order = integer((-Scalar::ONE).as_bytes()) + 1u8;
    // Fifteen multiples fit into 256 bits. Each satisfies the equation, so only the range check refuses it.
    let mut examples = honest(15);
    for (multiple, example) in (1u8..).zip(&mut examples) {
        let s = integer(&example.signature[32..]) + &order * multiple;
        example.signature[32..].copy_from_slice(&s.to_bytes_le());
    }
    assert_eq!(compare(&examples), 0);
}

#[test]
fn a_key_is_not_mistaken_for_one_that_differs_in_one_bit() {
    let (secret, key) = pair(5000);
    let genuine = Example::sign((secret, key), pair(1), b"");
    for bit in (0..32).map(|byte| 8 * byte + byte % 8) {
        let mut similar = key;
        similar[bit / 8] ^= 1 << (bit % 8);
        // This satisfies the equation if the cache, or the merging of equal keys, supplies the genuine key's point.
        let forged = Example::sign((secret, similar), pair(2), b"");
        expect_on_processor(&[genuine.signed(); 2], true);
        expect_on_processor(&[forged.signed()], false);
        expect_on_processor(&[genuine.signed(), forged.signed()], false);
        expect_on_processor(&[forged.signed(), genuine.signed()], false);
    }
    // Only the sign bit tells a key from its negative.
    let mut negative = key;
    negative[31] ^= 0x80;
    expect_on_processor(&[genuine.signed(), Example::sign((-secret, negative), pair(2), b"").signed()], true);
}

#[test]
fn a_forgery_is_refused_at_either_end_of_a_batch() {
    let examples = honest(257);
    for size in (1..=41).chain([63, 64, 65, 129, 257]) {
        for position in [0, size - 1] {
            let mut batch: Vec<_> = examples[..size].iter().map(Example::signed).collect();
            batch[position].message = b"forged";
            expect_on_processor(&batch, false);
        }
    }
}

#[test]
fn batches_of_many_sizes_are_refused_for_one_forgery() {
    let (examples, mut random) = (honest(300), Random::new("sizes"));
    assert!(examples.iter().all(is_valid));
    expect(&[examples[0].signed(); 400], true);
    for size in (1..70).chain([127, 250, 400, 1000, 4000]) {
        let mut batch: Vec<_> = (0..size).map(|_| examples[random.below(300)].signed()).collect();
        expect(&batch, true);
        batch[random.below(size)].message = b"forged";
        expect(&batch, false);
    }
}

#[test]
#[ignore = "needs data"]
fn published_cases_get_the_verdict_of_zip_215() {
    let [speccheck, cctv, wycheproof] = ["speccheck", "cctv", "wycheproof"].map(|name| {
        let path = syndic_testkit::data(&format!("vectors/ed25519/{name}.json"));
        serde_json::from_slice::<Value>(&std::fs::read(path).unwrap()).unwrap()
    });
    let (bytes, mut examples) = (|text: &Value| hex::decode(text.as_str().unwrap()).unwrap(), Vec::new());
    let mut add = |key, signature, message| {
        if let (Ok(key), Ok(signature)) = (bytes(key).try_into(), bytes(signature).try_into()) {
            examples.push(Example { key, message, signature });
        }
    };
    for case in speccheck.as_array().unwrap() {
        add(&case["pub_key"], &case["signature"], bytes(&case["message"]));
    }
    for case in cctv.as_array().unwrap() {
        add(&case["key"], &case["sig"], case["msg"].as_str().unwrap().into());
    }
    for group in wycheproof["testGroups"].as_array().unwrap() {
        for case in group["tests"].as_array().unwrap() {
            add(&group["publicKey"]["pk"], &case["sig"], bytes(&case["msg"]));
        }
    }
    assert!(examples.len() >= 1065 && (1..examples.len()).contains(&compare(&examples)));
}

use super::*;
use proptest::prelude::*;
use serde_json::Value;

/// A published case: key, message, signature, and what ZIP 215 says.
struct Case {
    name: String,
    key: Vec<u8>,
    message: Vec<u8>,
    signature: Vec<u8>,
    valid: bool,
}

fn vectors(file: &str) -> String {
    std::fs::read_to_string(syndic_testkit::data(&format!("vectors/{file}"))).unwrap()
}

fn json(file: &str) -> Value {
    serde_json::from_str(&vectors(&format!("ed25519/{file}"))).unwrap()
}

fn unhex(text: &str) -> Vec<u8> {
    (0..text.len()).step_by(2).map(|place| u8::from_str_radix(&text[place..place + 2], 16).unwrap()).collect()
}

fn text<'a>(value: &'a Value, key: &str) -> &'a str {
    value[key].as_str().unwrap()
}

/// The three published sets, with the answer that the ZIP 215 implementations gave (`observed.csv`).
fn published() -> Vec<Case> {
    let observed = include_str!("observed.csv");
    let zip215 = |set: &str, id: &str| {
        let row = observed.lines().find(|line| line.starts_with(&format!("{set},{id},"))).unwrap();
        row.split(',').nth(2).unwrap() == "1"
    };
    let mut cases = Vec::new();
    for (place, case) in json("speccheck.json").as_array().unwrap().iter().enumerate() {
        cases.push(Case {
            name: format!("speccheck {place}"),
            key: unhex(text(case, "pub_key")),
            message: unhex(text(case, "message")),
            signature: unhex(text(case, "signature")),
            valid: zip215("speccheck", &place.to_string()),
        });
    }
    for case in json("cctv.json").as_array().unwrap() {
        let number = case["number"].to_string();
        cases.push(Case {
            name: format!("cctv {number}"),
            key: unhex(text(case, "key")),
            message: text(case, "msg").as_bytes().to_vec(),
            signature: unhex(text(case, "sig")),
            valid: zip215("cctv", &number),
        });
    }
    for group in json("wycheproof.json")["testGroups"].as_array().unwrap() {
        let key = unhex(text(&group["publicKey"], "pk"));
        for case in group["tests"].as_array().unwrap() {
            let number = case["tcId"].to_string();
            cases.push(Case {
                name: format!("wycheproof {number}"),
                key: key.clone(),
                message: unhex(text(case, "msg")),
                signature: unhex(text(case, "sig")),
                valid: zip215("wycheproof", &number),
            });
        }
    }
    cases
}

/// Cases whose key or signature has another length than the scheme's can't even be written in our types.
fn typed(case: &Case) -> Option<Claim<'_>> {
    let key = PublicKey::Ed25519(case.key.clone().try_into().ok()?);
    let signature = Signature::Ed25519(case.signature.clone().try_into().ok()?);
    Some(Claim { key, message: &case.message, signature })
}

#[test]
#[ignore = "needs data"]
fn every_published_case_gets_the_verdict_of_zip_215_singly_and_in_a_bulk_of_one() {
    let cases = published();
    assert!(cases.len() >= 1077, "{}", cases.len());
    for case in &cases {
        let Some(claim) = typed(case) else {
            assert!(!case.valid, "{}", case.name);
            continue;
        };
        assert_eq!(verify(&claim).is_ok(), case.valid, "{}", case.name);
        assert_eq!(verify_bulk(&[claim]).is_ok(), case.valid, "{}", case.name);
        // Twice the same is a true bulk.
        assert_eq!(verify_bulk(&[claim, claim]).is_ok(), case.valid, "{}", case.name);
    }
}

#[test]
#[ignore = "needs data"]
fn wycheproof_differs_from_zip_215_in_one_named_case() {
    let mut accepted_although_invalid = Vec::new();
    let cases = published();
    for group in json("wycheproof.json")["testGroups"].as_array().unwrap() {
        for case in group["tests"].as_array().unwrap() {
            let name = format!("wycheproof {}", case["tcId"]);
            let ours = cases.iter().find(|published| published.name == name).unwrap();
            match (text(case, "result"), ours.valid) {
                ("valid", valid) => assert!(valid, "{name}"),
                (_, true) => accepted_although_invalid.push(name),
                _ => {}
            }
        }
    }
    // R is not encoded canonically, which ZIP 215 allows.
    assert_eq!(accepted_although_invalid, ["wycheproof 151"]);
}

#[test]
#[ignore = "needs data"]
fn a_valid_edge_case_is_valid_in_bulks_of_all_sizes_and_an_invalid_one_is_found() {
    let cases = published();
    let claims: Vec<(Claim<'_>, bool)> = cases.iter().filter_map(|case| Some((typed(case)?, case.valid))).collect();
    let mut valid: Vec<Claim<'_>> = claims.iter().filter(|(_, valid)| *valid).map(|(claim, _)| *claim).collect();
    for size in [2, 3, 64, 256, valid.len()] {
        // Each at every place of the small bulks, and at some of the large ones.
        for _ in 0..size.min(8) {
            valid.rotate_left(1);
            for bulk in valid.chunks(size) {
                assert_eq!(verify_bulk(bulk), Ok(()), "bulks of {size}");
            }
        }
    }
    let all: Vec<Claim<'_>> = claims.iter().map(|(claim, _)| *claim).collect();
    let bad: Vec<usize> = claims.iter().enumerate().filter(|(_, (_, valid))| !valid).map(|(place, _)| place).collect();
    assert_eq!(verify_each(&all), Err(bad));
}

/// So nothing may be known by the bytes of its signature.
#[test]
fn one_key_can_sign_one_content_in_two_ways() {
    let key = SecretKey::from_seed(&[1; 32]);
    // Made with another nonce than that of RFC 8032.
    let other = concat!(
        "ed25519:5e5309720c071b42640acf80fe66b1e6e826ea17e507753d4e5a43e31aad5bd6",
        "f77a0f39269ec0f161bfb3bcb9ef3fa0ffee53cc64dff88e63e965c71e8c9303"
    );
    let signatures = [key.sign(b"one content"), other.parse().unwrap()];
    assert_ne!(signatures[0], signatures[1]);
    let claims = signatures.map(|signature| Claim { key: key.public(), message: b"one content", signature });
    assert!(claims.iter().all(|claim| verify(claim).is_ok()));
    assert_eq!(verify_bulk(&claims), Ok(()));
}

#[test]
#[ignore = "needs data"]
fn the_authors_own_vectors_sign_and_verify() {
    let lines = vectors("ed25519/sign.input");
    let mut count = 0;
    for line in lines.lines() {
        let fields: Vec<&str> = line.split(':').collect();
        let (seed, message, signed) = (unhex(fields[0]), unhex(fields[2]), unhex(fields[3]));
        let key = SecretKey::from_seed(seed[..32].try_into().unwrap());
        assert_eq!(key.public().as_bytes().to_vec(), unhex(fields[1]));
        let signature = key.sign(&message);
        assert_eq!(signature, Signature::Ed25519(signed[..64].try_into().unwrap()));
        assert_eq!(verify(&Claim { key: key.public(), message: &message, signature }), Ok(()));
        count += 1;
    }
    assert_eq!(count, 256);
}

#[test]
fn a_key_of_small_order_or_that_is_no_point_can_not_be_registered() {
    let identity = {
        let mut bytes = [0; 32];
        bytes[0] = 1;
        bytes
    };
    assert_eq!(PublicKey::Ed25519(identity).check_registrable(), Err(UnusableKey::SmallOrder));
    assert_eq!(PublicKey::Ed25519([0; 32]).check_registrable(), Err(UnusableKey::SmallOrder));
    let no_point = {
        let mut bytes = [0; 32];
        bytes[0] = 2;
        bytes
    };
    assert_eq!(PublicKey::Ed25519(no_point).check_registrable(), Err(UnusableKey::NotAPoint));
    assert_eq!(SecretKey::from_seed(&[1; 32]).public().check_registrable(), Ok(()));
}

#[test]
#[ignore = "needs data"]
fn blake3_vectors_hold_for_the_mode_we_use() {
    let vectors: Value = serde_json::from_str(&vectors("blake3/test_vectors.json")).unwrap();
    let context = text(&vectors, "context_string");
    for case in vectors["cases"].as_array().unwrap() {
        let length = usize::try_from(case["input_len"].as_u64().unwrap()).unwrap();
        let input: Vec<u8> = (0..=250u8).cycle().take(length).collect();
        assert_eq!(blake3::derive_key(context, &input).to_vec(), unhex(&text(case, "derive_key")[..64]));
        assert_eq!(blake3::hash(&input).as_bytes().to_vec(), unhex(&text(case, "hash")[..64]));
    }
}

/// The verdict of another implementation of ZIP 215, which has curve arithmetic of its own.
fn second_opinion(claim: &Claim<'_>) -> bool {
    let (PublicKey::Ed25519(key), Signature::Ed25519(signature)) = (claim.key, claim.signature);
    ed25519_consensus::VerificationKey::try_from(key)
        .is_ok_and(|key| key.verify(&signature.into(), claim.message).is_ok())
}

#[test]
fn points_of_small_order_get_the_verdict_of_a_second_implementation_in_every_encoding() {
    let canonical = curve25519_dalek::constants::EIGHT_TORSION.map(|point| point.compress().0);
    // The values of y from p to p + 18 are the non-canonical encodings of 0 to 18.
    let above_p = (0xed..=0xff).map(|lowest| {
        let mut bytes = [0xff; 32];
        (bytes[0], bytes[31]) = (lowest, 0x7f);
        bytes
    });
    let with_either_sign = |bytes: [u8; 32]| {
        let mut flipped = bytes;
        flipped[31] ^= 0x80;
        [bytes, flipped]
    };
    let encodings: std::collections::BTreeSet<_> =
        canonical.into_iter().chain(above_p).flat_map(with_either_sign).collect();
    let mut accepted = 0;
    for (key, r) in encodings.iter().flat_map(|key| encodings.iter().map(move |r| (key, r))) {
        let signature = Signature::Ed25519([*r, [0; 32]].concat().try_into().unwrap());
        let claim = Claim { key: PublicKey::Ed25519(*key), message: b"message", signature };
        let expected = second_opinion(&claim);
        assert_eq!(verify(&claim).is_ok(), expected, "{claim:?}");
        assert_eq!(verify_bulk(&[claim, claim]).is_ok(), expected, "{claim:?}");
        accepted += usize::from(expected);
    }
    // ZIP 215 lists 14 encodings of points of small order.
    assert_eq!(accepted, 14 * 14);
}

#[test]
fn a_cached_key_is_not_taken_for_another_that_begins_with_the_same_bytes() {
    let secret = SecretKey::from_seed(&[1; 32]);
    let claim = Claim { key: secret.public(), message: b"message", signature: secret.sign(b"message") };
    for last in 0..=u8::MAX {
        let mut other = *claim.key.as_bytes();
        other[30] = last;
        // This key takes the slot, and the valid signature is then checked again.
        let other = Claim { key: PublicKey::Ed25519(other), ..claim };
        assert_eq!(verify(&other).is_ok(), other.key == claim.key);
        assert_eq!(verify(&claim), Ok(()));
    }
}

#[test]
fn two_errors_that_cancel_each_other_fail_a_batch() {
    let secret = SecretKey::from_seed(&[1; 32]);
    let shifted = |by: curve25519_dalek::Scalar| {
        let Signature::Ed25519(mut bytes) = secret.sign(b"message");
        let s = curve25519_dalek::Scalar::from_canonical_bytes(bytes[32..].try_into().unwrap()).unwrap();
        bytes[32..].copy_from_slice((s + by).as_bytes());
        Claim { key: secret.public(), message: b"message", signature: Signature::Ed25519(bytes) }
    };
    let one = curve25519_dalek::Scalar::ONE;
    assert_eq!(verify_each(&[shifted(one), shifted(one - one), shifted(-one)]), Err(vec![0, 2]));
}

proptest! {
    #[test]
    fn single_and_bulk_agree_on_damaged_signatures(
        seeds in proptest::collection::vec(any::<u8>(), 1..6),
        damages in proptest::collection::vec((0usize..6, 0usize..64, any::<u8>()), 0..3),
    ) {
        let keys: Vec<SecretKey> = seeds.iter().map(|seed| SecretKey::from_seed(&[*seed; 32])).collect();
        let mut signed: Vec<(PublicKey, [u8; 64])> = keys
            .iter()
            .map(|key| {
                let Signature::Ed25519(bytes) = key.sign(b"message");
                (key.public(), bytes)
            })
            .collect();
        let places = signed.len();
        for (place, byte, mask) in damages {
            signed[place % places].1[byte] ^= mask;
        }
        let claims: Vec<Claim<'_>> = signed
            .iter()
            .map(|(key, bytes)| Claim { key: *key, message: b"message", signature: Signature::Ed25519(*bytes) })
            .collect();
        let singly = claims.iter().all(|claim| verify(claim).is_ok());
        prop_assert_eq!(verify_bulk(&claims).is_ok(), singly);
        prop_assert_eq!(claims.iter().all(second_opinion), singly);
    }
}

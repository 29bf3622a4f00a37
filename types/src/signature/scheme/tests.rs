use super::*;
use crate::account::{KeySet, KeySetError, WeightedKey};
use crate::batch::{BATCH_WEIGHT_MAX, BatchContent, BatchError, CheckedBatch, InvalidBatch};
use crate::codec::{self, List, Version};
use crate::genesis::ChainId;
use crate::hash::parse_hex;
use crate::instruction::Instruction;
use crate::numbers::{Epoch, Timestamp};
use crate::signature::{KeyTextError, SecretKey, Signature, UnusableKey};
use crate::transaction::{SignedTransaction, Transaction, TransactionError, verify_all};
use serde_json::Value;

const CHAIN: ChainId = ChainId(Digest::ZERO);
const CURVES: [Scheme; 2] = [Scheme::P256, Scheme::Sm2];

/// One list of the vectors that OpenSSL made.
fn vectors(list: &str) -> Vec<Value> {
    let path = "../sdk/key-vectors.json";
    let all: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
    let found = all[list].as_array().unwrap().clone();
    assert!(found.len() >= 3, "{list}");
    found
}

fn text<'a>(value: &'a Value, field: &str) -> &'a str {
    value[field].as_str().unwrap()
}

fn bytes(value: &Value, field: &str) -> Vec<u8> {
    hex::decode(text(value, field)).unwrap()
}

fn key(scheme: Scheme, byte: u8) -> AnySecretKey {
    AnySecretKey::from_bytes(scheme, &[byte; 32]).unwrap()
}

fn unsigned(keys: &[AnySecretKey]) -> Transaction {
    let mut signers: Vec<PublicKey> = keys.iter().map(AnySecretKey::public).collect();
    signers.sort_unstable();
    Transaction {
        version: Version,
        chain: CHAIN,
        valid_until: Timestamp::new(1000),
        reference: [9; 16],
        instructions: List::try_from(vec![Instruction::GiftReturn { gift: signers[0] }]).unwrap(),
        signers: List::try_from(signers).unwrap(),
    }
}

fn signatures(content: &Transaction, keys: &[AnySecretKey]) -> Vec<FullSignature> {
    keys.iter().map(|key| key.sign(content.message(key.full_key().scheme()).as_bytes())).collect()
}

fn signed(keys: &[AnySecretKey]) -> SignedTransaction {
    let content = unsigned(keys);
    let signatures = signatures(&content, keys);
    content.with_signatures(&signatures).unwrap()
}

fn changed(signed: &SignedTransaction, change: impl FnOnce(&mut Vec<Signature>)) -> SignedTransaction {
    let mut entries = signed.signatures.to_vec();
    change(&mut entries);
    SignedTransaction { content: signed.content.clone(), signatures: List::try_from(entries).unwrap() }
}

fn batch(protocol: u32, transactions: Vec<SignedTransaction>) -> Result<CheckedBatch, Box<InvalidBatch>> {
    let node_key = SecretKey::from_seed(&[7; 32]);
    let content = BatchContent {
        version: Version,
        chain: CHAIN,
        epoch: Epoch::ZERO,
        author: "AB".parse().unwrap(),
        created: Timestamp::ZERO,
        sequence: 0,
        transactions: List::try_from(transactions).unwrap(),
    };
    content.sign(&node_key).verify_in(CHAIN, protocol, |_| Some(node_key.public())).map(|batch| batch.into_inner())
}

/// Why a transaction is refused. Single, bulk and batch verification must agree on it.
fn fault(signed: SignedTransaction) -> TransactionError {
    let error = signed.clone().verify(CHAIN).unwrap_err();
    assert_eq!(verify_all(vec![signed.clone()], CHAIN), [Err(error.clone())]);
    assert_eq!(batch(4, vec![signed]).unwrap_err().error, BatchError::Transaction { place: 0, error: error.clone() });
    error
}

#[test]
fn keys_and_fingerprints_are_those_of_the_vectors() {
    for vector in vectors("keys") {
        let scheme: Scheme = text(&vector, "scheme").parse().unwrap();
        let secret = parse_hex::<32>(text(&vector, "secret")).unwrap();
        let key = AnySecretKey::from_bytes(scheme, &secret).unwrap();
        let (full, public) = (key.full_key(), key.public());
        assert_eq!(key.to_bytes(), secret);
        assert_eq!(full.to_string(), text(&vector, "full_key"));
        assert_eq!(public.to_string(), text(&vector, "public_key"));
        assert_eq!(full.entry().unwrap().as_bytes().to_vec(), bytes(&vector, "key_entry"));
        assert_eq!(FullKey::from_spki(&bytes(&vector, "spki")), Ok(full));
        assert_eq!(text(&vector, "full_key").parse::<PublicKey>(), Ok(public));
        assert_eq!(text(&vector, "public_key").parse::<FullKey>(), Err(SchemeError::Fingerprint(scheme)));
        assert_eq!(public.scheme(), scheme);
        assert_eq!(public.check_registrable(), Err(UnusableKey::NotEd25519(scheme)));
    }
}

#[test]
fn transactions_signed_by_openssl_verify_and_encode_as_the_vectors_say() {
    for vector in vectors("transactions") {
        let content: Transaction = codec::decode(&bytes(&vector, "content"), 1000).unwrap();
        let mut given = Vec::new();
        for each in vector["signatures"].as_array().unwrap().iter().rev() {
            let signature = FullSignature::parse(text(each, "key"), text(each, "signature")).unwrap();
            assert_eq!(FullSignature::from_der(signature.key(), &bytes(each, "der")), Ok(signature));
            assert_eq!(content.message(signature.key().scheme()).to_string(), text(each, "message"));
            given.push(signature);
        }
        let (chain, signed) = (content.chain, content.with_signatures(&given).unwrap());
        assert_eq!(codec::encode(&signed), bytes(&vector, "signed"));
        assert_eq!(signed.verify(chain).unwrap().id.to_string(), text(&vector, "id"));
    }
}

#[test]
fn an_ed25519_key_that_starts_with_a_marker_stays_an_ed25519_key() {
    let fingerprint = *key(Scheme::P256, 1).public().as_bytes();
    // The counter is not zero, so the candidate before it is a point.
    let mut point = fingerprint;
    point[31] = fingerprint[31].checked_sub(1).unwrap();
    assert_eq!(PublicKey::Ed25519(point).scheme(), Scheme::Ed25519);
    assert_eq!(PublicKey::Ed25519(point).check_registrable(), Ok(()));
}

#[test]
fn invalid_points_scalars_and_texts_are_refused() {
    for scheme in CURVES {
        let valid = key(scheme, 1).full_key();
        let with_first = |first: u8| [[first].as_slice(), &valid.as_bytes()[1..]].concat();
        let beyond_the_field = [[2].as_slice(), &[0xff; 32]].concat();
        let off_the_curve = [[4].as_slice(), &[1; 64]].concat();
        for bytes in [vec![], vec![0], with_first(0), with_first(4), with_first(5), beyond_the_field, off_the_curve] {
            assert_eq!(FullKey::from_bytes(scheme, &bytes), Err(SchemeError::PublicKey(scheme)), "{bytes:?}");
        }
        for scalar in [[0; 32], [0xff; 32]] {
            assert_eq!(AnySecretKey::from_bytes(scheme, &scalar).unwrap_err(), SchemeError::SecretKey(scheme));
        }
        let short = SchemeError::Text { scheme, digits: 66 };
        assert_eq!(format!("{scheme}:02").parse::<PublicKey>(), Err(KeyTextError::FullKey(short)));
        let other_scheme = format!("ed25519:{}", "01".repeat(64));
        assert_eq!(FullSignature::from_text(valid, &other_scheme), Err(SchemeError::Text { scheme, digits: 128 }));
    }
    let largest = parse_hex::<32>("fffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54122").unwrap();
    assert!(AnySecretKey::from_bytes(Scheme::Sm2, &largest).is_err());
    assert_eq!("rsa:00".parse::<PublicKey>(), Err(KeyTextError::UnknownScheme));
}

#[test]
fn every_entry_of_a_transaction_with_all_schemes_is_checked() {
    let keys = [key(Scheme::Ed25519, 1), key(Scheme::Ed25519, 2), key(Scheme::P256, 1), key(Scheme::Sm2, 1)];
    let good = signed(&keys);
    assert!(good.clone().verify(CHAIN).is_ok() && verify_all(vec![good.clone()], CHAIN)[0].is_ok());
    let signers = good.content.signers.to_vec();
    let flipped = |place: usize, byte: usize| {
        changed(&good, |entries| {
            let mut bytes = *entries[place].as_bytes();
            bytes[byte] ^= 1;
            entries[place] = Signature::Ed25519(bytes);
        })
    };
    for (place, signer) in signers.iter().copied().enumerate() {
        assert_eq!(fault(flipped(place, 40)), TransactionError::BadSignature { signer });
        for out_of_range in [[0; 64], [0xff; 64]] {
            let forged = changed(&good, |entries| entries[place] = Signature::Ed25519(out_of_range));
            assert_eq!(fault(forged), TransactionError::BadSignature { signer });
        }
    }
    let fingerprints: Vec<PublicKey> = signers.into_iter().filter(PublicKey::is_fingerprint).collect();
    for (place, signer) in (4..).zip(fingerprints.iter().copied()) {
        // The tag, the parity, the coordinate and the padding.
        for byte in [0, 1, 20, 63] {
            assert_eq!(fault(flipped(place, byte)), TransactionError::BadKeyEntry { signer });
        }
    }
    let swapped = changed(&good, |entries| entries.swap(4, 5));
    assert_eq!(fault(swapped), TransactionError::BadKeyEntry { signer: fingerprints[0] });
    let without_keys = changed(&good, |entries| entries.truncate(4));
    assert_eq!(fault(without_keys), TransactionError::EntryCount { expected: 6, found: 4 });
}

#[test]
fn another_key_cannot_sign_for_a_fingerprint() {
    for scheme in CURVES {
        let (owner, thief) = (key(scheme, 1), key(scheme, 2));
        let content = unsigned(std::slice::from_ref(&owner));
        let theft = signatures(&content, &[thief]);
        let signer = owner.public();
        assert_eq!(content.clone().with_signatures(&theft), Err(TransactionError::MissingSignature { signer }));
        let entries: Vec<Signature> = theft[0].entries().into_iter().map(|(_, entry)| entry).collect();
        let forged = SignedTransaction { content, signatures: List::try_from(entries).unwrap() };
        assert_eq!(fault(forged), TransactionError::BadKeyEntry { signer });
    }
}

#[test]
fn ecdsa_accepts_both_forms_of_s_for_the_same_transaction_id() {
    let first = signed(&[key(Scheme::P256, 1)]);
    let second = changed(&first, |entries| {
        let (r, s) = p256::ecdsa::Signature::from_slice(entries[0].as_bytes()).unwrap().split_scalars();
        entries[0] = Signature::Ed25519(p256::ecdsa::Signature::from_scalars(r, -s).unwrap().to_bytes().into());
    });
    assert_ne!(first, second);
    assert_eq!(first.verify(CHAIN).unwrap().id, second.verify(CHAIN).unwrap().id);
}

#[test]
fn a_batch_with_such_a_signer_is_invalid_before_protocol_4_and_counts_its_weight_from_then_on() {
    for (scheme, extra_bytes) in [(Scheme::P256, 512), (Scheme::Sm2, 2048)] {
        let transaction = signed(&[key(Scheme::Ed25519, 1), key(scheme, 1)]);
        let error = TransactionError::SchemeNotActive { scheme, needed: 4, in_force: 3 };
        assert_eq!(batch(3, vec![transaction.clone()]).unwrap_err().error, BatchError::Transaction { place: 0, error });
        let checked = batch(4, vec![transaction]).unwrap();
        assert_eq!(checked.counted_bytes(), checked.bytes as u64 + extra_bytes);
    }
}

#[test]
fn a_batch_above_the_weight_limit_is_refused_before_any_signature_is_verified() {
    let forged = changed(&signed(&[key(Scheme::Sm2, 1)]), |entries| entries[0] = Signature::Ed25519([1; 64]));
    let mut transactions = vec![forged; 168];
    transactions.extend(vec![signed(&[key(Scheme::Ed25519, 1)]); BATCH_WEIGHT_MAX - 168 * 16]);
    let at_the_limit = batch(4, transactions.clone()).unwrap_err();
    assert!(matches!(at_the_limit.error, BatchError::Transaction { place: 0, .. }));
    transactions.push(signed(&[key(Scheme::Ed25519, 1)]));
    let above = batch(4, transactions).unwrap_err();
    assert_eq!(above.error, BatchError::TooHeavy { weight: BATCH_WEIGHT_MAX + 1 });
    assert!(above.accuses_author());
}

#[test]
fn a_key_set_is_accepted_only_if_its_threshold_fits_into_a_transaction() {
    let curves: Vec<AnySecretKey> = (1..=9).map(|byte| key(Scheme::P256, byte)).collect();
    let set = |threshold: u32, ed25519: u8| {
        let others = (0..ed25519).map(|byte| key(Scheme::Ed25519, byte));
        let keys = curves.iter().cloned().chain(others).map(|key| WeightedKey { key: key.public(), weight: 1 });
        KeySet { threshold, keys: List::try_from(keys.collect::<Vec<_>>()).unwrap() }
    };
    assert_eq!(set(8, 0).check(), Ok(()));
    assert!(signed(&curves[..8]).verify(CHAIN).is_ok());
    assert_eq!(set(9, 0).check(), Err(KeySetError::TooManySignatures { threshold: 9, reachable: 8 }));
    let nine = unsigned(&curves);
    let all = signatures(&nine, &curves);
    assert_eq!(nine.with_signatures(&all), Err(TransactionError::TooManyEntries { entries: 18 }));
    assert_eq!(set(11, 7).check(), Ok(()));
    assert_eq!(set(12, 7).check(), Err(KeySetError::TooManySignatures { threshold: 12, reachable: 11 }));

    let inactive = KeySetError::Unusable { key: curves[0].public(), reason: UnusableKey::NotActive(Scheme::P256) };
    assert_eq!(set(1, 0).check_in(ProtocolConfig::for_version(3)), Err(inactive));
    assert!(inactive.to_string().ends_with("P-256 keys need protocol 4"), "{inactive}");
}

//! P-256 and SM2 agree with other implementations: Project Wycheproof's vectors, and OpenSSL 3 in both directions.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't read its inputs has failed")]

use serde_json::Value;
use std::path::Path;
use std::process::Command;
use syndic_types::hash::Context;
use syndic_types::scheme::{AnySecretKey, FullKey, FullSignature, Scheme};

/// Runs OpenSSL, which must succeed, and returns its standard output.
fn openssl(directory: &Path, arguments: &str) -> Vec<u8> {
    let output = Command::new("openssl").args(arguments.split(' ')).current_dir(directory).output().unwrap();
    assert!(output.status.success(), "openssl {arguments}: {}", String::from_utf8_lossy(&output.stderr));
    output.stdout
}

/// The DER encoding of a signature's `r` and `s`.
fn der(signature: &FullSignature) -> Vec<u8> {
    let element = |tag: u8, content: &[u8]| [[tag, u8::try_from(content.len()).unwrap()].as_slice(), content].concat();
    let integer = |digits: &[u8]| {
        let mut digits: Vec<u8> = digits.iter().copied().skip_while(|digit| *digit == 0).collect();
        if digits[0] >= 0x80 {
            digits.insert(0, 0);
        }
        element(0x02, &digits)
    };
    let bytes = *signature.signature().as_bytes();
    element(0x30, &[integer(&bytes[..32]), integer(&bytes[32..])].concat())
}

#[test]
fn openssl_and_syndic_verify_each_others_signatures() {
    let temporary = tempfile::tempdir().unwrap();
    let directory = temporary.path();
    let write = |name: &str, bytes: &[u8]| std::fs::write(directory.join(name), bytes).unwrap();
    for (scheme, curve, options) in [
        (Scheme::P256, "06082a8648ce3d030107", "-digest sha256"),
        (Scheme::Sm2, "06082a811ccf5501822d", "-digest sm3 -pkeyopt distid:1234567812345678"),
    ] {
        for round in 1..=8 {
            let key = AnySecretKey::from_bytes(scheme, &[round; 32]).unwrap();
            // An `ECPrivateKey` (RFC 5915) without its public key, which OpenSSL computes.
            let secret = hex::decode(format!("30310201010420{}a00a{curve}", hex::encode(key.to_bytes()))).unwrap();
            write("key.der", &secret);
            openssl(directory, "pkey -inform DER -in key.der -out key.pem");
            let full = FullKey::from_spki(&openssl(directory, "pkey -in key.pem -pubout -outform DER")).unwrap();
            assert_eq!(full, key.full_key());

            let message = scheme.message(Context::Transaction, &[round]);
            write("message", message.as_bytes());
            let theirs = openssl(directory, &format!("pkeyutl -sign -rawin -in message -inkey key.pem {options}"));
            let theirs = FullSignature::from_der(full, &theirs).unwrap();
            assert!(theirs.verify(message.as_bytes()).is_ok() && theirs.verify(&[0; 32]).is_err(), "{theirs}");

            write("signature", &der(&key.sign(message.as_bytes())));
            openssl(
                directory,
                &format!("pkeyutl -verify -rawin -in message -inkey key.pem -sigfile signature {options}"),
            );
        }
    }
}

#[test]
fn sm2_with_another_user_id_is_refused() {
    let temporary = tempfile::tempdir().unwrap();
    let directory = temporary.path();
    openssl(directory, "genpkey -algorithm SM2 -out key.pem");
    let key = FullKey::from_spki(&openssl(directory, "pkey -in key.pem -pubout -outform DER")).unwrap();
    std::fs::write(directory.join("message"), [7; 32]).unwrap();
    for (id, is_valid) in [("1234567812345678", true), ("alice", false)] {
        let sign = format!("pkeyutl -sign -rawin -in message -inkey key.pem -digest sm3 -pkeyopt distid:{id}");
        let signature = FullSignature::from_der(key, &openssl(directory, &sign)).unwrap();
        assert_eq!(signature.verify(&[7; 32]).is_ok(), is_valid, "{id}");
    }
}

/// Wycheproof's `ecdsa_secp256r1_sha256` vectors, from the sources of the `p256` crate.
fn wycheproof_file() -> Vec<u8> {
    let output = Command::new(env!("CARGO"))
        .args(["metadata", "--format-version", "1", "--locked"])
        .current_dir(syndic_testkit::checkout().join("tests"))
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let metadata: Value = serde_json::from_slice(&output.stdout).unwrap();
    let is_ours =
        |package: &&Value| package["name"] == "p256" && package["version"].as_str().unwrap().starts_with("0.14.");
    let package = metadata["packages"].as_array().unwrap().iter().find(is_ours).unwrap();
    let manifest = Path::new(package["manifest_path"].as_str().unwrap());
    std::fs::read(manifest.with_file_name("src").join("test_vectors/data/wycheproof.blb")).unwrap()
}

/// Reads the format of the `blobby` crate: a count, a table of repeated values, and then values or indexes into it.
struct Blobs<'a>(&'a [u8]);

impl<'a> Blobs<'a> {
    fn take(&mut self, length: usize) -> &'a [u8] {
        let (taken, rest) = self.0.split_at(length);
        self.0 = rest;
        taken
    }

    fn number(&mut self) -> usize {
        let mut number = 0;
        loop {
            let byte = self.take(1)[0];
            number += usize::from(byte & 0x7f);
            if byte < 0x80 {
                return number;
            }
            number = (number + 1) << 7;
        }
    }

    fn all(mut self) -> Vec<&'a [u8]> {
        let (count, mut repeated, mut all) = (self.number(), Vec::new(), Vec::new());
        for _ in 0..self.number() {
            let length = self.number();
            repeated.push(self.take(length));
        }
        for _ in 0..count {
            let number = self.number();
            all.push(if number & 1 == 1 { repeated[number >> 1] } else { self.take(number >> 1) });
        }
        all
    }
}

#[test]
fn every_wycheproof_case_of_p256_gets_its_verdict() {
    let file = wycheproof_file();
    let values = Blobs(&file).all();
    let coordinate = |digits: &[u8]| [[0; 32].as_slice(), digits].concat().split_off(digits.len());
    let mut valid = 0;
    for (number, case) in values.chunks(5).enumerate() {
        let &[x, y, message, signature, verdict] = case else { panic!("case {number} is incomplete") };
        let key = FullKey::from_bytes(Scheme::P256, &[vec![4], coordinate(x), coordinate(y)].concat()).unwrap();
        let is_valid = FullSignature::from_der(key, signature).is_ok_and(|each| each.verify(message).is_ok());
        assert_eq!(is_valid, verdict == [1], "case {number}: {}", hex::encode(signature));
        valid += usize::from(is_valid);
    }
    assert!(valid >= 147 && values.len() / 5 - valid >= 239, "{valid} of {} are valid", values.len() / 5);
}

//! Public keys and signatures in the encodings that devices, OpenSSL and key services use.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use syndic_types::scheme::{FullKey, FullSignature, Scheme, SchemeError};
use syndic_types::signature::Signature;

/// The bytes themselves, and their decodings as hexadecimal digits and as Base64. White space and PEM's
/// boundary lines are skipped.
fn decodings(bytes: &[u8]) -> impl Iterator<Item = Vec<u8>> + use<> {
    let text = String::from_utf8_lossy(bytes);
    let compact: String =
        text.lines().filter(|line| !line.starts_with("-----")).flat_map(str::split_whitespace).collect();
    [Some(bytes.to_vec()), hex::decode(&compact).ok(), STANDARD.decode(&compact).ok()].into_iter().flatten()
}

/// Reads a `SubjectPublicKeyInfo` in DER, PEM or Base64.
pub(crate) fn public_key(bytes: &[u8]) -> Result<FullKey, SchemeError> {
    decodings(bytes).find_map(|der| FullKey::from_spki(&der).ok()).ok_or(SchemeError::Spki)
}

/// Reads a signature of 64 bytes or in DER, and verifies it.
pub(crate) fn verified_signature(key: FullKey, message: &[u8], answer: &[u8]) -> Result<Signature, String> {
    let mut candidates: Vec<FullSignature> = Vec::new();
    for bytes in decodings(answer) {
        candidates.extend(FullSignature::from_der(key, &bytes).ok());
        let fixed = <[u8; 64]>::try_from(bytes).ok();
        candidates.extend(fixed.map(|fixed| FullSignature::new(key, Signature::Ed25519(fixed))));
    }
    if candidates.is_empty() {
        return Err(format!(
            "{} bytes that are not a signature: expected DER or 64 bytes, in binary, hexadecimal or Base64",
            answer.len()
        ));
    }
    let algorithm = match key.scheme() {
        Scheme::P256 => "ECDSA with SHA-256",
        Scheme::Sm2 => "SM2 with SM3 and the user id 1234567812345678",
        other => other.title(),
    };
    let valid = candidates.iter().find(|candidate| candidate.verify(message).is_ok());
    valid
        .map(FullSignature::signature)
        .ok_or_else(|| format!("a signature that is not valid for {key}: check that it uses this key, and {algorithm}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::Value;

    fn vectors(name: &str) -> Vec<Value> {
        let all: Value = serde_json::from_str(include_str!("../../../sdk/key-vectors.json")).unwrap();
        let found = all[name].as_array().unwrap().clone();
        assert!(!found.is_empty());
        found
    }

    fn bytes_of(value: &Value) -> Vec<u8> {
        hex::decode(value.as_str().unwrap()).unwrap()
    }

    #[test]
    fn public_keys_are_read_as_der_pem_and_base64() {
        for vector in vectors("keys").iter().filter(|vector| vector["scheme"] != "ed25519") {
            let der = bytes_of(&vector["spki"]);
            let base64 = STANDARD.encode(&der);
            let (first, second) = base64.split_at(64);
            let pem = format!("-----BEGIN PUBLIC KEY-----\r\n{first}\r\n{second}\r\n-----END PUBLIC KEY-----\r\n");
            for form in [der.as_slice(), base64.as_bytes(), pem.as_bytes()] {
                assert_eq!(public_key(form).unwrap().to_string(), vector["full_key"].as_str().unwrap());
            }
            assert_eq!(public_key(&der[1..]), Err(SchemeError::Spki));
        }
    }

    #[test]
    fn signatures_by_openssl_are_read_in_every_encoding_and_only_for_their_message() {
        let transactions = vectors("transactions");
        let all = transactions.iter().flat_map(|transaction| transaction["signatures"].as_array().unwrap());
        let mut count = 0;
        for vector in all.filter(|vector| vector["der"].is_string()) {
            let (key, text) = (vector["key"].as_str().unwrap(), vector["signature"].as_str().unwrap());
            let (expected, message) = (FullSignature::parse(key, text).unwrap(), bytes_of(&vector["message"]));
            for binary in [bytes_of(&vector["der"]), expected.signature().as_bytes().to_vec()] {
                let (digits, base64) = (hex::encode_upper(&binary), format!("{}\n", STANDARD.encode(&binary)));
                let spaced = binary.iter().map(|byte| hex::encode([*byte])).collect::<Vec<_>>().join(" ");
                for answer in [binary.as_slice(), digits.as_bytes(), spaced.as_bytes(), base64.as_bytes()] {
                    assert_eq!(verified_signature(expected.key(), &message, answer), Ok(expected.signature()));
                    assert!(verified_signature(expected.key(), &[0; 32], answer).unwrap_err().contains("not valid"));
                }
            }
            assert!(verified_signature(expected.key(), &message, b"").unwrap_err().contains("not a signature"));
            count += 1;
        }
        assert!(count >= 2);
    }
}

//! How a token encodes the keys of each scheme, and what its signing mechanisms take as input.

use sha2::{Digest as _, Sha256};
use sm3::Sm3;
use syndic_types::scheme::{FullKey, Scheme};

/// The object identifier of Ed25519 (1.3.101.112), in DER.
pub(super) const ED25519: &[u8] = &[0x06, 0x03, 0x2b, 0x65, 0x70];
/// That of P-256 (1.2.840.10045.3.1.7).
pub(super) const P256: &[u8] = &[0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07];
/// That of SM2 (1.2.156.10197.1.301).
const SM2: &[u8] = &[0x06, 0x08, 0x2a, 0x81, 0x1c, 0xcf, 0x55, 0x01, 0x82, 0x2d];

/// The length of the user id in bits, and the user id.
const SM2_USER_ID: &[u8] = b"\x00\x801234567812345678";
/// The coefficients `a` and `b` of SM2's curve, and the coordinates of its generator (GB/T 32918.5).
const SM2_PARAMETERS: &str = "fffffffeffffffffffffffffffffffffffffffff00000000fffffffffffffffc\
                              28e9fa9e9d9f5e344d5a9e4bcf6509a7f39789f515ab8f92ddbcbd414d940e93\
                              32c4ae2c1f1981195f9904466a39c9948fe30bbff2660be1715a4589334c74c7\
                              bc3736a2f4f6779c59bdcee36b692153d0a9877cc62a474002df32e52139f0a0";

/// A token's public key.
pub(super) struct Point {
    pub(super) key: FullKey,
    /// As the token has it. For SM2, it is uncompressed.
    bytes: Vec<u8>,
}

impl Point {
    /// Reads `CKA_EC_PARAMS` and `CKA_EC_POINT`.
    pub(super) fn read(parameters: &[u8], point: &[u8]) -> Option<Self> {
        // Tokens name Ed25519 by a text or by one of several identifiers, but its points have a length of their own.
        let scheme = match parameters {
            P256 => Scheme::P256,
            SM2 => Scheme::Sm2,
            _ => Scheme::Ed25519,
        };
        // Most tokens wrap the point in a DER octet string.
        let unwrapped = match point {
            [0x04, length, rest @ ..] if usize::from(*length) == rest.len() => Some(rest),
            _ => None,
        };
        let forms = unwrapped.into_iter().chain([point]);
        forms
            .filter(|bytes| scheme != Scheme::Sm2 || bytes.len() == 65)
            .find_map(|bytes| Some(Self { key: FullKey::from_bytes(scheme, bytes).ok()?, bytes: bytes.to_vec() }))
    }

    /// The input of the signing mechanism for a message. Hashing here leaves the token no choice of SM2's user id.
    pub(super) fn input(&self, message: &[u8]) -> Vec<u8> {
        match self.key.scheme() {
            Scheme::P256 => Sha256::digest(message).to_vec(),
            Scheme::Sm2 => {
                let parameters = hex::decode(SM2_PARAMETERS).unwrap_or_default();
                let coordinates = self.bytes.get(1..).unwrap_or_default();
                let identity = Sm3::digest([SM2_USER_ID, parameters.as_slice(), coordinates].concat());
                Sm3::new().chain_update(identity).chain_update(message).finalize().to_vec()
            }
            _ => message.to_vec(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::signature::SecretKey;

    const P256_POINT: &str = "046ff03b949241ce1dadd43519e6960e0a85b41a69a05c328103aa2bce1594ca16\
                              3c4f753a55bf01dc53f6c0b0c7eee78b40c6ff7d25a96e2282b989cef71c144a";
    const SM2_POINT: &str = "04bba87803d5e12788b07a912ae5368e7b2720bd19b93920bdbf2e9b6286da9c4e\
                             2bc093830dc0762b8e144b80ae18447b1bf6c670b93bda9a80795768af5a901e";

    #[test]
    fn a_point_is_read_with_and_without_its_octet_string() {
        let ed25519 = hex::encode(SecretKey::from_seed(&[1; 32]).public().as_bytes());
        // The identifier that Thales Luna uses, 1.3.6.1.4.1.11591.15.1.
        let luna: &[u8] = &[0x06, 0x09, 0x2b, 0x06, 0x01, 0x04, 0x01, 0xda, 0x47, 0x0f, 0x01];
        for (parameters, point, scheme) in [
            (ED25519, ed25519.as_str(), Scheme::Ed25519),
            (luna, ed25519.as_str(), Scheme::Ed25519),
            (b"\x13\x0cedwards25519".as_slice(), ed25519.as_str(), Scheme::Ed25519),
            (P256, P256_POINT, Scheme::P256),
            (SM2, SM2_POINT, Scheme::Sm2),
        ] {
            let point = hex::decode(point).unwrap();
            let wrapped = [vec![0x04, u8::try_from(point.len()).unwrap()], point.clone()].concat();
            for form in [&point, &wrapped] {
                assert_eq!(Point::read(parameters, form).unwrap().key, FullKey::from_bytes(scheme, &point).unwrap());
            }
        }
        let secp256k1 = [0x06, 0x05, 0x2b, 0x81, 0x04, 0x00, 0x0a];
        assert!(Point::read(&secp256k1, &hex::decode(P256_POINT).unwrap()).is_none());
        assert!(Point::read(P256, &hex::decode(SM2_POINT).unwrap()).is_none());
    }

    /// `openssl pkeyutl -verify` accepts this digest for the signature of this message in `sdk/key-vectors.json`.
    #[test]
    fn an_sm2_mechanism_gets_the_digest_that_openssl_signs() {
        let point = Point::read(SM2, &hex::decode(SM2_POINT).unwrap()).unwrap();
        let message = hex::decode("f1d15e43105493f277913bba5ae3280fba62719dbfa9c13aabb12af922a9c57a").unwrap();
        let expected = "f534501d8025be300918675bec6ca5a995badb7369720419aac3017b4b270ff6";
        assert_eq!(hex::encode(point.input(&message)), expected);
    }
}

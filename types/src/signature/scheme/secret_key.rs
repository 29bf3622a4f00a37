//! Secret keys of any scheme, in memory. Signing is deterministic (RFC 8032, RFC 6979) and needs no randomness.

use super::full_key::Point;
use super::{FullKey, FullSignature, SM2_USER_ID, Scheme, SchemeError};
use crate::hash::parse_hex;
use crate::signature::{PublicKey, SecretKey, Signature};
use sm2::dsa::signature::Signer as _;
use std::fmt;

/// `n - 1`. SM2 divides by the secret key plus one, so this scalar is not a key.
const SM2_LARGEST_SCALAR: &str = "fffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54122";

/// A secret key of any scheme. It prints as its public half only.
#[derive(Clone)]
pub struct AnySecretKey(Secret);

#[derive(Clone)]
enum Secret {
    Ed25519(SecretKey),
    P256(p256::ecdsa::SigningKey),
    Sm2(sm2::dsa::SigningKey),
}

impl AnySecretKey {
    /// The key of an Ed25519 seed, or of a big-endian P-256 or SM2 scalar.
    ///
    /// # Errors
    /// The scalar is out of range, as about one in 2^32 random values is.
    pub fn from_bytes(scheme: Scheme, bytes: &[u8; 32]) -> Result<Self, SchemeError> {
        let secret = match scheme {
            Scheme::Ed25519 => Some(Secret::Ed25519(SecretKey::from_seed(bytes))),
            Scheme::P256 => p256::ecdsa::SigningKey::from_slice(bytes).ok().map(Secret::P256),
            Scheme::Sm2 if parse_hex::<32>(SM2_LARGEST_SCALAR) == Some(*bytes) => None,
            Scheme::Sm2 => sm2::dsa::SigningKey::from_slice(SM2_USER_ID, bytes).ok().map(Secret::Sm2),
        };
        secret.map(Self).ok_or(SchemeError::SecretKey(scheme))
    }

    /// The seed or scalar.
    pub fn to_bytes(&self) -> [u8; 32] {
        match &self.0 {
            Secret::Ed25519(key) => key.seed(),
            Secret::P256(key) => key.to_bytes().into(),
            Secret::Sm2(key) => key.to_bytes().into(),
        }
    }

    /// The public half.
    pub fn full_key(&self) -> FullKey {
        match &self.0 {
            Secret::Ed25519(key) => FullKey(Point::Ed25519(*key.public().as_bytes())),
            Secret::P256(key) => FullKey::of_p256(key.verifying_key().as_affine()),
            Secret::Sm2(key) => FullKey::of_sm2(key.verifying_key().as_affine()),
        }
    }

    /// The public half as the ledger names it.
    pub fn public(&self) -> PublicKey {
        self.full_key().public()
    }

    /// Signs a message; see [`Scheme::message`].
    pub fn sign(&self, message: &[u8]) -> FullSignature {
        let signature = match &self.0 {
            Secret::Ed25519(key) => key.sign(message),
            Secret::P256(key) => {
                let signature: p256::ecdsa::Signature = key.sign(message);
                Signature::Ed25519(signature.to_bytes().into())
            }
            Secret::Sm2(key) => {
                let signature: sm2::dsa::Signature = key.sign(message);
                Signature::Ed25519(signature.to_bytes().into())
            }
        };
        FullSignature::new(self.full_key(), signature)
    }
}

impl From<SecretKey> for AnySecretKey {
    fn from(key: SecretKey) -> Self {
        Self(Secret::Ed25519(key))
    }
}

impl fmt::Debug for AnySecretKey {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "secret key of {}", self.full_key())
    }
}

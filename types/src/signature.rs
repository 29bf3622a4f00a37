//! Keys and the signature rule.
//!
//! This module is Ed25519; [`scheme`] adds P-256 and SM2 for some keys.
//!
//! A signature is valid by the rule of ZIP 215: `A` and `R` may be encoded non-canonically and may have small order,
//! `s` must be below the group order, and the equation is checked with the cofactor.
//! Single and bulk verification accept exactly the same signatures, whatever the
//! grouping; keys that *we* make, and keys that are registered, are canonical and of large order
//! ([`PublicKey::check_registrable`]).

pub mod scheme;

/// The choice of the implementation that verifies large batches. It never changes a verdict.
pub mod backend {
    pub use syndic_zip215::{
        Backend, BackendError, backend as current, disabled_backend as disabled, on_disabled, select,
    };
}

use crate::codec::{Decode, Encode};
use crate::hash::{self, Context, Digest};
use crate::schema::Schema;
use scheme::{FullKey, Scheme, SchemeError};
use std::fmt;

/// A public key, as the ledger names it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum PublicKey {
    /// An Ed25519 key (RFC 8032), or the fingerprint of a P-256 or SM2 key; 32 bytes.
    Ed25519([u8; 32]),
}

/// An entry in a list of signatures.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Signature {
    /// An Ed25519 signature (RFC 8032), or the signature or key entry of a P-256 or SM2 key; 64 bytes.
    Ed25519([u8; 64]),
}

/// A key that signs. It prints as its public half only.
#[derive(Clone)]
pub struct SecretKey(ed25519_dalek::SigningKey);

/// A signature does not hold for its key and message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the signature does not hold for this key and content")]
pub struct BadSignature;

/// Why a key may not be registered.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum UnusableKey {
    /// The bytes are no point of the curve.
    #[error("the key is no point of the curve")]
    NotAPoint,
    /// Anybody can sign for a key of small order.
    #[error("the key has small order: anybody could sign for it")]
    SmallOrder,
    /// A key has one encoding.
    #[error("the key is not encoded canonically")]
    NotCanonical,
    /// The key's use allows only Ed25519.
    #[error("it is a key of type {}, but node, vote, link, gift and redemption keys must be Ed25519 keys", .0.title())]
    NotEd25519(Scheme),
    /// The key's scheme belongs to a later protocol version.
    #[error("{} keys need protocol {}", .0.title(), .0.since())]
    NotActive(Scheme),
}

/// One thing to verify: a key, the exact bytes that were signed, and the signature.
#[derive(Debug, Clone, Copy)]
pub struct Claim<'a> {
    /// Who is said to have signed.
    pub key: PublicKey,
    /// The bytes that were signed.
    pub message: &'a [u8],
    /// The signature.
    pub signature: Signature,
}

impl Claim<'_> {
    const fn bytes(&self) -> syndic_zip215::Signed<'_> {
        let Signature::Ed25519(signature) = &self.signature;
        syndic_zip215::Signed { key: self.key.as_bytes(), message: self.message, signature }
    }
}

impl PublicKey {
    /// The 32 bytes of the key.
    pub const fn as_bytes(&self) -> &[u8; 32] {
        let Self::Ed25519(bytes) = self;
        bytes
    }

    /// Checks that the key can be entrusted with anything: a canonical Ed25519 point that is not of small order. Keys of
    /// accounts and operators can also have another scheme; check those with `KeySet::check`.
    ///
    /// # Errors
    /// What is wrong with the key.
    pub fn check_registrable(&self) -> Result<(), UnusableKey> {
        if self.is_fingerprint() {
            return Err(UnusableKey::NotEd25519(self.scheme()));
        }
        let Self::Ed25519(bytes) = self;
        let key = ed25519_dalek::VerifyingKey::from_bytes(bytes).map_err(|_| UnusableKey::NotAPoint)?;
        if key.is_weak() {
            return Err(UnusableKey::SmallOrder);
        }
        if key.to_edwards().compress().as_bytes() != bytes {
            return Err(UnusableKey::NotCanonical);
        }
        Ok(())
    }
}

impl Signature {
    /// The 64 bytes.
    pub const fn as_bytes(&self) -> &[u8; 64] {
        let Self::Ed25519(bytes) = self;
        bytes
    }
}

impl SecretKey {
    /// The key that belongs to 32 secret bytes (RFC 8032, section 5.1.5).
    pub fn from_seed(seed: &[u8; 32]) -> Self {
        Self(ed25519_dalek::SigningKey::from_bytes(seed))
    }

    /// The 32 secret bytes.
    pub fn seed(&self) -> [u8; 32] {
        self.0.to_bytes()
    }

    /// The public half.
    pub fn public(&self) -> PublicKey {
        PublicKey::Ed25519(self.0.verifying_key().to_bytes())
    }

    /// Signs bytes, deterministically (RFC 8032).
    pub fn sign(&self, message: &[u8]) -> Signature {
        use ed25519_dalek::Signer;
        Signature::Ed25519(self.0.sign(message).to_bytes())
    }

    /// Signs a digest; see [`verify_digest`].
    pub fn sign_digest(&self, digest: &Digest) -> Signature {
        self.sign(digest.as_bytes())
    }
}

/// Verifies one signature by the rule of ZIP 215.
///
/// # Errors
/// The signature does not hold.
pub fn verify(claim: &Claim<'_>) -> Result<(), BadSignature> {
    syndic_zip215::verify(claim.bytes()).then_some(()).ok_or(BadSignature)
}

/// Verifies the signature of a digest: the digest's 32 bytes are what is signed, and its context string keeps
/// it apart from every other thing that is signed.
///
/// # Errors
/// The signature does not hold.
pub fn verify_digest(key: PublicKey, digest: &Digest, signature: Signature) -> Result<(), BadSignature> {
    verify(&Claim { key, message: digest.as_bytes(), signature })
}

/// Verifies many signatures at once, at a fraction of the cost of one by one. Empty is valid.
///
/// # Errors
/// At least one does not hold; [`verify_each`] tells which.
pub fn verify_bulk(claims: &[Claim<'_>]) -> Result<(), BadSignature> {
    verify_bulk_by(syndic_zip215::verify_batch, claims)
}

/// The same without a vector backend. Proofs rest on certificates, so these are checked independently of it.
pub(crate) fn verify_bulk_with_dalek(claims: &[Claim<'_>]) -> Result<(), BadSignature> {
    verify_bulk_by(syndic_zip215::verify_batch_with_dalek, claims)
}

fn verify_bulk_by(
    are_valid: fn(&[syndic_zip215::Signed<'_>], blake3::Hasher) -> bool,
    claims: &[Claim<'_>],
) -> Result<(), BadSignature> {
    let batch: Vec<_> = claims.iter().map(Claim::bytes).collect();
    are_valid(&batch, hash::hasher(Context::BulkVerification)).then_some(()).ok_or(BadSignature)
}

/// Verifies many signatures in bulk and, if that fails, each one singly to find the invalid ones.
///
/// # Errors
/// The indexes of the invalid signatures, in ascending order; never empty.
pub fn verify_each(claims: &[Claim<'_>]) -> Result<(), Vec<usize>> {
    let all: Vec<_> = claims.iter().map(Claim::bytes).collect();
    let invalid = syndic_zip215::find_invalid(&all, &hash::hasher(Context::BulkVerification));
    if invalid.is_empty() { Ok(()) } else { Err(invalid) }
}

impl fmt::Display for PublicKey {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self::Ed25519(bytes) = self;
        formatter.write_str("ed25519:")?;
        bytes.iter().try_for_each(|byte| write!(formatter, "{byte:02x}"))
    }
}

impl fmt::Debug for PublicKey {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, formatter)
    }
}

impl fmt::Debug for Signature {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, formatter)
    }
}

impl fmt::Display for Signature {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self::Ed25519(bytes) = self;
        formatter.write_str("ed25519:")?;
        bytes.iter().try_for_each(|byte| write!(formatter, "{byte:02x}"))
    }
}

impl fmt::Debug for SecretKey {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "secret key of {}", self.public())
    }
}

/// A text is no key or signature.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum KeyTextError {
    /// The scheme in front of the colon is not known.
    #[error("unknown signature scheme: expected ed25519:, or p256: or sm2: for a key of an account or operator")]
    UnknownScheme,
    /// The part after the colon is not what the scheme wants.
    #[error("after ed25519: there must be {digits} lower-case hexadecimal digits")]
    NotHexadecimal {
        /// How many digits are wanted.
        digits: u32,
    },
    /// The text is not a valid P-256 or SM2 key.
    #[error(transparent)]
    FullKey(SchemeError),
}

/// The text of a full P-256 or SM2 key gives its fingerprint.
impl std::str::FromStr for PublicKey {
    type Err = KeyTextError;

    fn from_str(text: &str) -> Result<Self, KeyTextError> {
        let Some(digits) = text.strip_prefix("ed25519:") else {
            return match text.parse::<FullKey>() {
                Ok(key) => Ok(key.public()),
                Err(SchemeError::Unknown) => Err(KeyTextError::UnknownScheme),
                Err(error) => Err(KeyTextError::FullKey(error)),
            };
        };
        hash::parse_hex::<32>(digits).map(Self::Ed25519).ok_or(KeyTextError::NotHexadecimal { digits: 64 })
    }
}

impl std::str::FromStr for Signature {
    type Err = KeyTextError;

    fn from_str(text: &str) -> Result<Self, KeyTextError> {
        let digits = text.strip_prefix("ed25519:").ok_or(KeyTextError::UnknownScheme)?;
        hash::parse_hex::<64>(digits).map(Self::Ed25519).ok_or(KeyTextError::NotHexadecimal { digits: 128 })
    }
}

#[cfg(test)]
mod tests;

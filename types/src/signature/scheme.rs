//! P-256 and SM2 beside Ed25519, for account, restricted and operator keys.
//!
//! - A [`PublicKey`] has 32 bytes, so it holds the *fingerprint* of such a key, and the [`FullKey`] travels beside each
//!   signature.
//! - A fingerprint is never a point of Ed25519. No protocol version accepts it as an Ed25519 key, so giving it a
//!   meaning changes nothing that was valid before.
//! - An SM2 key's fingerprint and message use SM3 alone, so its authorization depends on no other algorithm.
//!
//! `docs/reference/key-types.md` specifies the bytes.

mod der;
mod full_key;
mod full_signature;
mod secret_key;

pub use full_key::FullKey;
pub use full_signature::FullSignature;
pub use secret_key::AnySecretKey;

use super::PublicKey;
use crate::hash::{self, Context, Digest};
use crate::protocol::ProtocolConfig;
use sm3::{Digest as _, Sm3};
use std::fmt;

/// The default user id of GM/T 0009. Every SM2 signature covers it.
const SM2_USER_ID: &str = "1234567812345678";

/// A signature scheme.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Scheme {
    /// Ed25519 (RFC 8032), verified by the rule of ZIP 215.
    Ed25519,
    /// ECDSA on NIST P-256 with SHA-256 (FIPS 186-5).
    P256,
    /// SM2 with SM3 (GB/T 32918.2), and the user id `1234567812345678`.
    Sm2,
}

/// Why bytes or a text are not a key or signature of a scheme.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum SchemeError {
    /// The scheme's name is not known.
    #[error("unknown signature scheme: expected ed25519, p256 or sm2")]
    Unknown,
    /// A text has another prefix, length or alphabet.
    #[error("expected {scheme}: followed by {digits} lower-case hexadecimal digits")]
    Text {
        /// The expected scheme.
        scheme: Scheme,
        /// The expected number of digits.
        digits: u32,
    },
    /// The bytes are not a public key.
    #[error("not a valid {} public key", .0.title())]
    PublicKey(Scheme),
    /// The bytes are out of the range of secret keys.
    #[error("not a valid {} secret key", .0.title())]
    SecretKey(Scheme),
    /// A fingerprint was given where the full key is needed.
    #[error("this is the fingerprint of a key: give the full key, which starts with {0}:")]
    Fingerprint(Scheme),
    /// The bytes are not a `SubjectPublicKeyInfo` of a known scheme.
    #[error("not a DER-encoded public key (SubjectPublicKeyInfo) of Ed25519, P-256 or SM2")]
    Spki,
    /// The bytes are not the DER encoding of `r` and `s`.
    #[error("not a DER-encoded P-256 or SM2 signature")]
    Der,
}

impl Scheme {
    /// Every scheme.
    pub const ALL: &'static [Self] = &[Self::Ed25519, Self::P256, Self::Sm2];

    /// The prefix of its keys and signatures in text, without the colon.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Ed25519 => "ed25519",
            Self::P256 => "p256",
            Self::Sm2 => "sm2",
        }
    }

    /// Its name in prose.
    pub const fn title(self) -> &'static str {
        match self {
            Self::Ed25519 => "Ed25519",
            Self::P256 => "P-256",
            Self::Sm2 => "SM2",
        }
    }

    /// The cost of verifying one signature, relative to Ed25519 in bulk.
    pub const fn weight(self) -> usize {
        match self {
            Self::Ed25519 => 1,
            Self::P256 => 4,
            Self::Sm2 => 16,
        }
    }

    /// The first protocol version that accepts it.
    pub fn since(self) -> u32 {
        ProtocolConfig::first_with(|config| self.is_active_in(config))
    }

    pub(crate) const fn is_active_in(self, config: &ProtocolConfig) -> bool {
        matches!(self, Self::Ed25519) || config.keys_can_be_p256_or_sm2
    }

    /// The 32 bytes that a key of this scheme signs for a payload.
    pub fn message(self, context: Context, payload: &[u8]) -> Digest {
        match self {
            Self::Ed25519 | Self::P256 => hash::hash(context, payload),
            Self::Sm2 => {
                let hasher = Sm3::new().chain_update(context.text()).chain_update([0u8]).chain_update(payload);
                Digest::from_bytes(hasher.finalize().into())
            }
        }
    }

    /// The first byte of a key entry.
    const fn tag(self) -> u8 {
        match self {
            Self::Ed25519 => 0,
            Self::P256 => 1,
            Self::Sm2 => 2,
        }
    }
}

impl fmt::Display for Scheme {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.name())
    }
}

impl std::str::FromStr for Scheme {
    type Err = SchemeError;

    fn from_str(text: &str) -> Result<Self, SchemeError> {
        Self::ALL.iter().copied().find(|scheme| scheme.name() == text).ok_or(SchemeError::Unknown)
    }
}

/// The first bytes of a P-256 fingerprint.
const P256_MARKER: [u8; 4] = *b"p256";
/// The first bytes of an SM2 fingerprint.
const SM2_MARKER: [u8; 4] = *b"sm2\0";

fn is_ed25519_point(bytes: &[u8; 32]) -> bool {
    ed25519_dalek::VerifyingKey::from_bytes(bytes).is_ok()
}

impl PublicKey {
    /// The scheme of the key. For any but Ed25519, this value is the fingerprint of a [`FullKey`].
    pub fn scheme(&self) -> Scheme {
        let bytes = self.as_bytes();
        let marked = match bytes.first_chunk::<4>() {
            Some(&P256_MARKER) => Scheme::P256,
            Some(&SM2_MARKER) => Scheme::Sm2,
            Some(_) | None => return Scheme::Ed25519,
        };
        if is_ed25519_point(bytes) { Scheme::Ed25519 } else { marked }
    }

    /// Whether this is the fingerprint of a P-256 or SM2 key.
    pub fn is_fingerprint(&self) -> bool {
        self.scheme() != Scheme::Ed25519
    }
}

fn write_text(formatter: &mut fmt::Formatter<'_>, scheme: Scheme, bytes: &[u8]) -> fmt::Result {
    write!(formatter, "{scheme}:")?;
    bytes.iter().try_for_each(|byte| write!(formatter, "{byte:02x}"))
}

#[cfg(test)]
mod tests;

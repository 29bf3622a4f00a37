//! A signature together with the key that verifies it.
//!
//! ECDSA accepts both `s` and `n - s`, because devices produce both. Nothing is identified by its signature, so a
//! changed one replays nothing.

use super::full_key::Point;
use super::{FullKey, SM2_USER_ID, Scheme, SchemeError, der, write_text};
use crate::hash::parse_hex;
use crate::signature::{self, BadSignature, Claim, PublicKey, Signature};
use p256::elliptic_curve::sec1::ToSec1Point as _;
use ring::signature::{ECDSA_P256_SHA256_FIXED, UnparsedPublicKey};
use sm2::dsa::signature::Verifier as _;
use std::fmt;

/// A signature of any scheme and its key. It prints as the scheme's name, a colon and 128 hexadecimal digits.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FullSignature {
    key: FullKey,
    signature: Signature,
}

impl FullSignature {
    /// For P-256 and SM2, `signature` holds `r` and `s`, as 32 big-endian bytes each.
    pub const fn new(key: FullKey, signature: Signature) -> Self {
        Self { key, signature }
    }

    /// Reads a P-256 or SM2 signature in DER, as OpenSSL and key services return it.
    ///
    /// # Errors
    /// The encoding is not valid, or the key is an Ed25519 key.
    pub fn from_der(key: FullKey, der: &[u8]) -> Result<Self, SchemeError> {
        let bytes = der::signature(der).filter(|_| key.scheme() != Scheme::Ed25519).ok_or(SchemeError::Der)?;
        Ok(Self::new(key, Signature::Ed25519(bytes)))
    }

    /// Reads the text of a signature, which must name the scheme of its key.
    ///
    /// # Errors
    /// The text has another form.
    pub fn from_text(key: FullKey, text: &str) -> Result<Self, SchemeError> {
        let scheme = key.scheme();
        let digits = text.split_once(':').filter(|(name, _)| *name == scheme.name()).map(|(_, digits)| digits);
        let bytes = digits.and_then(parse_hex::<64>).ok_or(SchemeError::Text { scheme, digits: 128 })?;
        Ok(Self::new(key, Signature::Ed25519(bytes)))
    }

    /// Reads the texts of a full key and of its signature.
    ///
    /// # Errors
    /// One of them is not valid.
    pub fn parse(key: &str, signature: &str) -> Result<Self, SchemeError> {
        Self::from_text(key.parse()?, signature)
    }

    /// The key.
    pub const fn key(&self) -> FullKey {
        self.key
    }

    /// The 64 bytes of the signature, as lists of signatures hold them.
    pub const fn signature(&self) -> Signature {
        self.signature
    }

    /// The signature and then its key entry, if any, each under the key's name on the ledger.
    pub fn entries(&self) -> Vec<(PublicKey, Signature)> {
        let key = self.key.public();
        std::iter::once(self.signature).chain(self.key.entry()).map(|entry| (key, entry)).collect()
    }

    /// Verifies the signature of a message. P-256 and SM2 require `1 <= r, s < n`.
    ///
    /// # Errors
    /// The signature is not valid.
    pub fn verify(&self, message: &[u8]) -> Result<(), BadSignature> {
        let bytes = self.signature.as_bytes().as_slice();
        match &self.key.0 {
            Point::Ed25519(key) => {
                signature::verify(&Claim { key: PublicKey::Ed25519(*key), message, signature: self.signature })
            }
            Point::P256(key) => {
                // `ring` verifies four times as fast as `p256`, but reads only uncompressed points.
                let point = p256::PublicKey::from_sec1_bytes(key).map_err(|_| BadSignature)?.to_sec1_point(false);
                let key = UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, point.as_bytes());
                key.verify(message, bytes).map_err(|_| BadSignature)
            }
            Point::Sm2(key) => {
                let key = sm2::dsa::VerifyingKey::from_sec1_bytes(SM2_USER_ID, key).map_err(|_| BadSignature)?;
                let signature = sm2::dsa::Signature::from_slice(bytes).map_err(|_| BadSignature)?;
                key.verify(message, &signature).map_err(|_| BadSignature)
            }
        }
    }
}

impl fmt::Display for FullSignature {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_text(formatter, self.key.scheme(), self.signature.as_bytes())
    }
}

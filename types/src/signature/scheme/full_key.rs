//! Public keys with their scheme, and their fingerprints. A P-256 or SM2 key is always a valid point.

use super::{P256_MARKER, SM2_MARKER, Scheme, SchemeError, der, is_ed25519_point, write_text};
use crate::hash::parse_hex;
use crate::signature::{PublicKey, Signature};
use p256::elliptic_curve::sec1::ToSec1Point as _;
use sha2::{Digest as _, Sha256};
use sm3::Sm3;
use std::fmt;

const FINGERPRINT_CONTEXT: &[u8] = b"syndic 2026 key fingerprint v1\0";

/// A public key of any scheme, as a verifier needs it. Its text is the scheme's name, a colon and its bytes in
/// hexadecimal digits.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FullKey(pub(super) Point);

/// P-256 and SM2 points are compressed (SEC 1, section 2.3.3).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Point {
    Ed25519([u8; 32]),
    P256([u8; 33]),
    Sm2([u8; 33]),
}

impl FullKey {
    /// Reads an Ed25519 key of 32 bytes, or a compressed or uncompressed point of P-256 or SM2.
    ///
    /// # Errors
    /// The bytes are not such a key.
    pub fn from_bytes(scheme: Scheme, bytes: &[u8]) -> Result<Self, SchemeError> {
        let invalid = SchemeError::PublicKey(scheme);
        // The libraries also read a compact form, which is not part of SEC 1.
        let is_sec1 = matches!(bytes.first().copied(), Some(2..=4));
        match scheme {
            Scheme::Ed25519 => Self::try_from(PublicKey::Ed25519(bytes.try_into().map_err(|_| invalid)?)),
            Scheme::P256 if is_sec1 => {
                let key = p256::PublicKey::from_sec1_bytes(bytes).map_err(|_| invalid)?;
                Ok(Self::of_p256(key.as_affine()))
            }
            Scheme::Sm2 if is_sec1 => {
                let key = sm2::PublicKey::from_sec1_bytes(bytes).map_err(|_| invalid)?;
                Ok(Self::of_sm2(key.as_affine()))
            }
            Scheme::P256 | Scheme::Sm2 => Err(invalid),
        }
    }

    /// Reads a DER-encoded `SubjectPublicKeyInfo`, as `openssl pkey -pubout -outform DER` writes it.
    ///
    /// # Errors
    /// The encoding, the algorithm or the key is not valid.
    pub fn from_spki(der: &[u8]) -> Result<Self, SchemeError> {
        let (scheme, bytes) = der::public_key(der).ok_or(SchemeError::Spki)?;
        Self::from_bytes(scheme, bytes)
    }

    pub(super) fn of_p256(point: &p256::AffinePoint) -> Self {
        Self(Point::P256(point.to_compressed_point().into()))
    }

    pub(super) fn of_sm2(point: &sm2::AffinePoint) -> Self {
        Self(Point::Sm2(point.to_compressed_point().into()))
    }

    /// Its scheme.
    pub const fn scheme(&self) -> Scheme {
        match self.0 {
            Point::Ed25519(_) => Scheme::Ed25519,
            Point::P256(_) => Scheme::P256,
            Point::Sm2(_) => Scheme::Sm2,
        }
    }

    /// 32 bytes for Ed25519, and otherwise the 33 bytes of the compressed point.
    pub const fn as_bytes(&self) -> &[u8] {
        match &self.0 {
            Point::Ed25519(bytes) => bytes.as_slice(),
            Point::P256(bytes) | Point::Sm2(bytes) => bytes.as_slice(),
        }
    }

    /// The key as the ledger names it: an Ed25519 key itself, and otherwise its fingerprint.
    pub fn public(&self) -> PublicKey {
        let hashed = || [FINGERPRINT_CONTEXT, [self.scheme().tag()].as_slice(), self.as_bytes()].concat();
        match self.0 {
            Point::Ed25519(bytes) => PublicKey::Ed25519(bytes),
            Point::P256(_) => fingerprint(P256_MARKER, Sha256::digest(hashed()).into()),
            Point::Sm2(_) => fingerprint(SM2_MARKER, Sm3::digest(hashed()).into()),
        }
    }

    /// The entry that carries this key in a list of signatures. An Ed25519 key needs none.
    pub(crate) fn entry(&self) -> Option<Signature> {
        let mut entry = [0; 64];
        let bytes = [self.scheme().tag()].into_iter().chain(self.as_bytes().iter().copied());
        entry.iter_mut().zip(bytes).for_each(|(place, byte)| *place = byte);
        (self.scheme() != Scheme::Ed25519).then_some(Signature::Ed25519(entry))
    }

    /// The key in an entry, if the entry is canonical and the key has this fingerprint.
    pub(crate) fn from_entry(entry: &Signature, fingerprint: PublicKey) -> Option<Self> {
        let (tag, rest) = entry.as_bytes().split_first()?;
        let scheme = Scheme::ALL.iter().copied().find(|scheme| scheme.tag() == *tag)?;
        let key = Self::from_bytes(scheme, rest.get(..33)?).ok()?;
        (key.entry() == Some(*entry) && key.public() == fingerprint).then_some(key)
    }
}

/// The marker, 27 bytes of the hash, and the smallest last byte that makes the whole no point of Ed25519.
fn fingerprint(marker: [u8; 4], hash: [u8; 32]) -> PublicKey {
    let candidate = |counter: u8| {
        let mut bytes = [counter; 32];
        bytes.iter_mut().zip(marker.into_iter().chain(hash).take(31)).for_each(|(place, byte)| *place = byte);
        bytes
    };
    // Half of all candidates are points, so all 128 are with a probability of 2^-128. That key could not be registered.
    PublicKey::Ed25519((0..128).map(candidate).find(|bytes| !is_ed25519_point(bytes)).unwrap_or([0; 32]))
}

impl TryFrom<PublicKey> for FullKey {
    type Error = SchemeError;

    fn try_from(key: PublicKey) -> Result<Self, SchemeError> {
        if key.is_fingerprint() {
            return Err(SchemeError::Fingerprint(key.scheme()));
        }
        Ok(Self(Point::Ed25519(*key.as_bytes())))
    }
}

impl fmt::Display for FullKey {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_text(formatter, self.scheme(), self.as_bytes())
    }
}

impl fmt::Debug for FullKey {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, formatter)
    }
}

impl std::str::FromStr for FullKey {
    type Err = SchemeError;

    fn from_str(text: &str) -> Result<Self, SchemeError> {
        let (name, digits) = text.split_once(':').ok_or(SchemeError::Unknown)?;
        let scheme: Scheme = name.parse()?;
        if scheme == Scheme::Ed25519 {
            return Self::from_bytes(scheme, &parse_hex::<32>(digits).ok_or(SchemeError::Text { scheme, digits: 64 })?);
        }
        Self::from_bytes(scheme, &parse_hex::<33>(digits).ok_or(SchemeError::Text { scheme, digits: 66 })?)
    }
}

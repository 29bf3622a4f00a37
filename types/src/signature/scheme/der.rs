//! The two DER structures in which devices and libraries exchange keys and signatures. Only strict DER is accepted.

use super::Scheme;

const INTEGER: u8 = 0x02;
const BIT_STRING: u8 = 0x03;
const OBJECT_IDENTIFIER: u8 = 0x06;
const SEQUENCE: u8 = 0x30;

/// 1.3.101.112
const ED25519: &[u8] = &[0x2b, 0x65, 0x70];
/// 1.2.840.10045.2.1
const EC_PUBLIC_KEY: &[u8] = &[0x2a, 0x86, 0x48, 0xce, 0x3d, 0x02, 0x01];
/// 1.2.840.10045.3.1.7
const P256_CURVE: &[u8] = &[0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07];
/// 1.2.156.10197.1.301. Some encoders also use it as the algorithm.
const SM2_CURVE: &[u8] = &[0x2a, 0x81, 0x1c, 0xcf, 0x55, 0x01, 0x82, 0x2d];

/// The content of the first element, and what follows it. Every element here is shorter than 128 bytes.
fn element(tag: u8, bytes: &[u8]) -> Option<(&[u8], &[u8])> {
    let ([found, length], rest) = bytes.split_first_chunk::<2>()?;
    rest.split_at_checked(usize::from(*length)).filter(|_| *found == tag && *length < 0x80)
}

/// The content of an element that nothing follows.
fn last_element(tag: u8, bytes: &[u8]) -> Option<&[u8]> {
    element(tag, bytes).filter(|(_, rest)| rest.is_empty()).map(|(content, _)| content)
}

/// The scheme and the key bytes of a `SubjectPublicKeyInfo` (RFC 5480, RFC 8410).
pub(super) fn public_key(der: &[u8]) -> Option<(Scheme, &[u8])> {
    let (identifier, rest) = element(SEQUENCE, last_element(SEQUENCE, der)?)?;
    let (algorithm, parameters) = element(OBJECT_IDENTIFIER, identifier)?;
    let scheme = match (algorithm, last_element(OBJECT_IDENTIFIER, parameters)) {
        (ED25519, None) if parameters.is_empty() => Scheme::Ed25519,
        (EC_PUBLIC_KEY, Some(P256_CURVE)) => Scheme::P256,
        (EC_PUBLIC_KEY | SM2_CURVE, Some(SM2_CURVE)) => Scheme::Sm2,
        _ => return None,
    };
    // A bit string starts with the number of its unused bits.
    let (unused, key) = last_element(BIT_STRING, rest)?.split_first()?;
    (*unused == 0).then_some((scheme, key))
}

/// `r` and `s` of an `ECDSA-Sig-Value` (RFC 3279), each padded to 32 bytes.
pub(super) fn signature(der: &[u8]) -> Option<[u8; 64]> {
    let (r, rest) = element(INTEGER, last_element(SEQUENCE, der)?)?;
    let s = last_element(INTEGER, rest)?;
    [padded(r)?, padded(s)?].concat().try_into().ok()
}

/// A non-negative integer in its shortest form, as 32 bytes.
fn padded(integer: &[u8]) -> Option<[u8; 32]> {
    let digits = match integer {
        [0, 0x80..=0xff, ..] => integer.get(1..)?,
        [0] | [0x01..=0x7f, ..] => integer,
        _ => return None,
    };
    let mut bytes = [0; 32];
    bytes.get_mut(32usize.checked_sub(digits.len())?..)?.copy_from_slice(digits);
    Some(bytes)
}

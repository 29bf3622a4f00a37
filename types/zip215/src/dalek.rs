//! Verification with curve25519-dalek: the reference for every other backend.

use crate::key_cache::KeyCache;
use crate::{Signed, challenge, factors};
use curve25519_dalek::constants::ED25519_BASEPOINT_POINT;
use curve25519_dalek::edwards::{CompressedEdwardsY, EdwardsPoint};
use curve25519_dalek::scalar::Scalar;
use curve25519_dalek::traits::VartimeMultiscalarMul;
use std::collections::BTreeMap;

static KEYS: KeyCache<EdwardsPoint> = KeyCache::new();

fn decompress_key(key: &[u8; 32]) -> Option<EdwardsPoint> {
    KEYS.get(key).or_else(|| CompressedEdwardsY(*key).decompress().inspect(|point| KEYS.insert(key, point)))
}

/// The parts of one signature's equation, apart from the key.
struct Equation {
    r: EdwardsPoint,
    s: Scalar,
    k: Scalar,
}

impl Equation {
    fn of(Signed { key, message, signature }: Signed<'_>) -> Option<Self> {
        let (r, s) = signature.first_chunk::<32>().zip(signature.last_chunk::<32>())?;
        Some(Self {
            s: Scalar::from_canonical_bytes(*s).into_option()?,
            r: CompressedEdwardsY(*r).decompress()?,
            k: challenge(r, key, message),
        })
    }
}

/// Whether a signature is valid.
pub fn verify(signed: Signed<'_>) -> bool {
    let Some((Equation { r, s, k }, key)) = Equation::of(signed).zip(decompress_key(signed.key)) else { return false };
    (r + EdwardsPoint::vartime_double_scalar_mul_basepoint(&k, &key, &-s)).is_small_order()
}

/// [`crate::verify_batch`] without a vector backend, for proofs and audits.
pub fn verify_batch(batch: &[Signed<'_>], transcript: blake3::Hasher) -> bool {
    match batch {
        [single] => verify(*single),
        _ => weighted_sum(batch, factors(batch, transcript)).is_some_and(|sum| sum.is_small_order()),
    }
}

/// The sum of `z(R + kA - sB)` over the batch; `None` if a point or a scalar is malformed.
fn weighted_sum(batch: &[Signed<'_>], factors: Vec<u128>) -> Option<EdwardsPoint> {
    let (mut scalars, mut points) = (Vec::new(), Vec::new());
    let mut of_basepoint = Scalar::ZERO;
    // The signatures of one key share its term.
    let mut of_keys: BTreeMap<&[u8; 32], Scalar> = BTreeMap::new();
    for (signed, factor) in batch.iter().zip(factors) {
        let Equation { r, s, k } = Equation::of(*signed)?;
        let factor = Scalar::from(factor);
        of_basepoint -= factor * s;
        *of_keys.entry(signed.key).or_insert(Scalar::ZERO) += factor * k;
        scalars.push(factor);
        points.push(r);
    }
    for (key, scalar) in of_keys {
        scalars.push(scalar);
        points.push(decompress_key(key)?);
    }
    scalars.push(of_basepoint);
    points.push(ED25519_BASEPOINT_POINT);
    Some(EdwardsPoint::vartime_multiscalar_mul(&scalars, &points))
}

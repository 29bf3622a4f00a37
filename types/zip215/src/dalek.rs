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

/// The parts of one signature's equation. The key stays compressed, because its signatures in a batch share one term.
#[derive(Clone, Copy)]
pub(crate) struct Equation<'a> {
    key: &'a [u8; 32],
    r: EdwardsPoint,
    s: Scalar,
    k: Scalar,
}

impl<'a> Equation<'a> {
    /// `None` if `R` or `s` is malformed.
    pub(crate) fn of(&Signed { key, message, signature }: &Signed<'a>) -> Option<Self> {
        let (r, s) = signature.first_chunk::<32>().zip(signature.last_chunk::<32>())?;
        Some(Self {
            key,
            s: Scalar::from_canonical_bytes(*s).into_option()?,
            r: CompressedEdwardsY(*r).decompress()?,
            k: challenge(r, key, message),
        })
    }

    fn holds(self) -> bool {
        #[cfg(test)]
        crate::tests::count(|work| work.single += 1);
        let Self { key, r, s, k } = self;
        let Some(key) = decompress_key(key) else { return false };
        (r + EdwardsPoint::vartime_double_scalar_mul_basepoint(&k, &key, &-s)).is_small_order()
    }
}

/// Whether a signature is valid.
pub fn verify(signed: Signed<'_>) -> bool {
    Equation::of(&signed).is_some_and(Equation::holds)
}

/// [`crate::verify_batch`] without a vector backend, for proofs and audits.
pub fn verify_batch(batch: &[Signed<'_>], transcript: blake3::Hasher) -> bool {
    match batch {
        [single] => verify(*single),
        _ => sum_holds(batch.iter().map(Equation::of), factors(batch, transcript)),
    }
}

/// [`crate::find_invalid`] without a vector backend. The single checks reuse the batch's equations, which saves a tenth.
pub(crate) fn find_invalid(batch: &[Signed<'_>], transcript: blake3::Hasher) -> Vec<usize> {
    let equations: Vec<_> = batch.iter().map(Equation::of).collect();
    if batch.len() > 1 && sum_holds(equations.iter().copied(), factors(batch, transcript)) {
        return Vec::new();
    }
    invalid_among(equations)
}

/// The indexes of the invalid signatures, by one check of each.
pub(crate) fn find_singly(batch: &[Signed<'_>]) -> Vec<usize> {
    invalid_among(batch.iter().map(Equation::of))
}

fn invalid_among<'a>(equations: impl IntoIterator<Item = Option<Equation<'a>>>) -> Vec<usize> {
    (0..)
        .zip(equations)
        .filter(|(_, equation)| !equation.is_some_and(Equation::holds))
        .map(|(index, _)| index)
        .collect()
}

pub(crate) fn sum_holds<'a>(equations: impl Iterator<Item = Option<Equation<'a>>>, factors: Vec<u128>) -> bool {
    weighted_sum(equations, factors).is_some_and(|sum| sum.is_small_order())
}

/// The sum of `z(R + kA - sB)` over the batch; `None` if a point or a scalar is malformed.
fn weighted_sum<'a>(equations: impl Iterator<Item = Option<Equation<'a>>>, factors: Vec<u128>) -> Option<EdwardsPoint> {
    let (mut scalars, mut points) = (Vec::new(), Vec::new());
    let mut of_basepoint = Scalar::ZERO;
    // The signatures of one key share its term.
    let mut of_keys: BTreeMap<&[u8; 32], Scalar> = BTreeMap::new();
    for (equation, factor) in equations.zip(factors) {
        let Equation { key, r, s, k } = equation?;
        let factor = Scalar::from(factor);
        of_basepoint -= factor * s;
        *of_keys.entry(key).or_insert(Scalar::ZERO) += factor * k;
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

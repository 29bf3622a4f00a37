//! Batches with known verdicts, which a backend must reproduce on this processor before it is used.

use crate::{Signed, challenge};
use curve25519_dalek::constants::EIGHT_TORSION;
use curve25519_dalek::{EdwardsPoint, Scalar};

/// The identity with y = p + 1 and the sign bit set: not canonical in two ways.
const ODD_IDENTITY: [u8; 32] = {
    let mut bytes = [0xff; 32];
    bytes[0] = 0xee;
    bytes
};

/// A scalar, and the encoding of its multiple of the basepoint.
pub(crate) type Pair = (Scalar, [u8; 32]);

/// A signature that owns its bytes.
#[derive(Debug, Clone)]
pub(crate) struct Example {
    pub(crate) key: [u8; 32],
    pub(crate) message: Vec<u8>,
    pub(crate) signature: [u8; 64],
}

/// A publicly known pair. Seven of eight have a component of small order, which only the cofactor removes.
pub(crate) fn pair(seed: usize) -> Pair {
    let scalar = Scalar::from_bytes_mod_order(blake3::hash(&seed.to_le_bytes()).into());
    let torsion = EIGHT_TORSION.get(seed % 8).copied().unwrap_or_default();
    (scalar, (EdwardsPoint::mul_base(&scalar) + torsion).compress().0)
}

impl Example {
    pub(crate) fn sign((secret, key): Pair, (nonce, r): Pair, message: &[u8]) -> Self {
        let (s, mut signature) = (nonce + challenge(&r, &key, message) * secret, [0; 64]);
        signature.copy_from_slice([r, s.to_bytes()].as_flattened());
        Self { key, message: message.to_vec(), signature }
    }

    pub(crate) fn signed(&self) -> Signed<'_> {
        Signed { key: &self.key, message: &self.message, signature: &self.signature }
    }
}

pub(crate) fn passes(accepts: impl Fn(&[Signed<'_>]) -> bool) -> bool {
    let mut examples: Vec<_> = (0..40).map(|seed| Example::sign(pair(seed / 2), pair(seed + 99), b"valid")).collect();
    examples.push(Example::sign((Scalar::ZERO, ODD_IDENTITY), (Scalar::ZERO, ODD_IDENTITY), b""));
    let valid: Vec<_> = examples.iter().map(Example::signed).collect();
    let refuses_forgery_in = |lane| {
        let mut batch = valid.clone();
        batch.get_mut(lane).into_iter().for_each(|signed: &mut Signed<'_>| signed.message = b"forged");
        !accepts(&batch)
    };
    // The second time, the keys come from the cache.
    accepts(&valid) && (0..8usize).all(refuses_forgery_in) && accepts(&valid)
}

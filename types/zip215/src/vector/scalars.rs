//! The scalars of the batch equation.

use crate::{Signed, challenge};
use curve25519_dalek::Scalar;
use curve25519_dalek::constants::ED25519_BASEPOINT_COMPRESSED;

/// A 256-bit integer, the least significant word first.
pub(crate) type Words = [u64; 4];

/// The order of the basepoint.
const ORDER: Words = [0x5812_631a_5cf5_d3ed, 0x14de_f9de_a2f7_9cd6, 0, 1 << 60];

pub(crate) fn words(bytes: &[u8; 32]) -> Words {
    std::array::from_fn(|i| u64::from_le_bytes(bytes.as_chunks().0[i]))
}

/// The sum of `z(R + kA - sB)` over a batch, as encoded points with their scalars.
pub(super) struct Terms {
    /// Each signature's `R`.
    pub(super) commitments: Vec<([u8; 32], Words)>,
    /// Each distinct key, and the basepoint.
    pub(super) keys: Vec<([u8; 32], Words)>,
}

impl Terms {
    /// `None` if an `s` is not canonical.
    pub(super) fn of(batch: &[Signed<'_>], factors: &[u128]) -> Option<Self> {
        let (mut commitments, mut challenges) = (Vec::with_capacity(batch.len()), Vec::with_capacity(batch.len()));
        let mut of_basepoint = Sum::default();
        for (Signed { key, message, signature }, &factor) in batch.iter().zip(factors) {
            let (r, s) = (signature.first_chunk()?, words(signature.last_chunk()?));
            if s.iter().rev().ge(ORDER.iter().rev()) {
                return None;
            }
            let factor = [factor as u64, (factor >> 64) as u64];
            of_basepoint.add(factor, s);
            commitments.push((*r, [factor[0], factor[1], 0, 0]));
            challenges.push((*key, factor, words(challenge(r, key, message).as_bytes())));
        }
        challenges.sort_unstable_by_key(|(key, ..)| words(key));
        let mut keys = Vec::with_capacity(batch.len() + 1);
        keys.push((ED25519_BASEPOINT_COMPRESSED.0, words((-of_basepoint.reduced()).as_bytes())));
        for of_key in challenges.chunk_by(|one, next| one.0 == next.0) {
            let mut sum = Sum::default();
            of_key.iter().for_each(|(_, factor, challenge)| sum.add(*factor, *challenge));
            keys.push((*of_key[0].0, words(sum.reduced().as_bytes())));
        }
        Some(Self { commitments, keys })
    }
}

/// A sum of products of 128 by 256 bits, in columns of 64 bits. It has room for 2^60 products, and is reduced only once.
#[derive(Default)]
struct Sum([u128; 8]);

impl Sum {
    fn add(&mut self, factor: [u64; 2], scalar: Words) {
        for i in 0..2 {
            for j in 0..4 {
                let product = u128::from(factor[i]) * u128::from(scalar[j]);
                self.0[i + j] += u128::from(product as u64);
                self.0[i + j + 1] += product >> 64;
            }
        }
    }

    fn reduced(&self) -> Scalar {
        let (mut bytes, mut total) = ([0; 64], 0);
        for (column, word) in self.0.iter().zip(bytes.as_chunks_mut().0) {
            total = (total >> 64) + column;
            *word = (total as u64).to_le_bytes();
        }
        Scalar::from_bytes_mod_order_wide(&bytes)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::self_test::{Example, pair};

    /// A shortened factor changes no verdict that a test could find, but it makes forgery cheaper.
    #[test]
    fn every_bit_of_a_factor_weighs_its_signature() {
        let example = Example::sign(pair(1), pair(2), b"");
        for bit in 0..128 {
            let Terms { commitments, .. } = Terms::of(&[example.signed(); 2], &[1 << bit, !(1 << bit)]).unwrap();
            let weights = commitments.iter().map(|(_, weight)| *weight);
            assert!(weights.eq([1u128 << bit, !(1 << bit)].map(|factor| words(Scalar::from(factor).as_bytes()))));
        }
    }
}

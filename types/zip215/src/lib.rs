//! Ed25519 verification by the rule of ZIP 215, singly and in batches.
//!
//! A signature `(R, s)` by the key `A` is valid if `8(R + kA - sB) = 0`, where `k = SHA-512(R, A, message)`. A batch
//! checks the sum of these equations, each multiplied by a 128-bit factor that the signers could not foresee. The
//! factors come from a hash of the whole batch (Fiat-Shamir), so that no randomness is needed.
//!
//! Large batches run on a [`Backend`] that has one point in each SIMD lane. Everything else runs on curve25519-dalek, which
//! also confirms every refusal. The timing of all of it depends on the input, so it must never be given a secret.
//! `docs/internals/signatures.md` has the design and the safety argument.

mod backend;
mod dalek;
mod key_cache;
mod self_test;
#[cfg(test)]
mod tests;
#[cfg(any(test, target_arch = "x86_64"))]
mod vector;
mod verifier;

pub use backend::{Backend, BackendError};
pub use dalek::{verify, verify_batch as verify_batch_with_dalek};
pub use verifier::{backend, disabled_backend, find_invalid, on_disabled, select, verify_batch};

use curve25519_dalek::Scalar;
use sha2::{Digest, Sha512};

/// A signature with its key and message.
#[derive(Debug, Clone, Copy)]
pub struct Signed<'a> {
    /// The public key `A`.
    pub key: &'a [u8; 32],
    /// The bytes that were signed.
    pub message: &'a [u8],
    /// `R` and `s`.
    pub signature: &'a [u8; 64],
}

/// `k`, from the bytes as they were received, canonical or not.
fn challenge(r: &[u8; 32], key: &[u8; 32], message: &[u8]) -> Scalar {
    #[cfg(test)]
    tests::count(|work| work.decoded += 1);
    Scalar::from_bytes_mod_order_wide(
        &Sha512::new().chain_update(r).chain_update(key).chain_update(message).finalize().into(),
    )
}

/// The factor of each signature's equation.
fn factors(batch: &[Signed<'_>], mut transcript: blake3::Hasher) -> Vec<u128> {
    #[cfg(test)]
    tests::count(|work| work.batched += batch.len());
    // BLAKE3 is several times faster on one long input than on many short ones.
    let mut bytes = Vec::with_capacity(136 * batch.len());
    for Signed { key, message, signature } in batch {
        bytes.extend_from_slice(*key);
        bytes.extend_from_slice(*signature);
        bytes.extend_from_slice(&(message.len() as u64).to_le_bytes());
        bytes.extend_from_slice(message);
    }
    let mut factors = vec![[0; 16]; batch.len()];
    transcript.update(&bytes).finalize_xof().fill(factors.as_flattened_mut());
    factors.into_iter().map(u128::from_le_bytes).collect()
}

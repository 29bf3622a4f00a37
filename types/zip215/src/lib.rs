//! Ed25519 verification by the rule of ZIP 215, singly and in batches.
//!
//! A signature `(R, s)` by the key `A` is valid if `8(R + kA - sB) = 0`, where `k = SHA-512(R, A, message)`. A batch
//! checks the sum of these equations, each multiplied by a 128-bit factor that the signers could not foresee. The
//! factors come from a hash of the whole batch (Fiat-Shamir), so that no randomness is needed.
//!
//! This is a crate of its own so that test builds can optimise it fully.

use curve25519_dalek::constants::ED25519_BASEPOINT_POINT;
use curve25519_dalek::edwards::{CompressedEdwardsY, EdwardsPoint};
use curve25519_dalek::scalar::Scalar;
use curve25519_dalek::traits::VartimeMultiscalarMul;
use sha2::{Digest, Sha512};
use std::collections::BTreeMap;
use std::sync::Mutex;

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

/// 3.3 MB when all are in use.
const CACHED_KEYS: usize = 1 << 14;

type CachedKey = Option<([u8; 32], EdwardsPoint)>;

/// Decompressed public keys. A key's first bytes choose its slot. The cache saves a square root and changes no result.
static KEYS: [Mutex<CachedKey>; CACHED_KEYS] = [const { Mutex::new(None) }; CACHED_KEYS];

fn decompress_key(key: &[u8; 32]) -> Option<EdwardsPoint> {
    let [first, second, ..] = *key;
    let slot = KEYS.get(usize::from(u16::from_le_bytes([first, second])) % CACHED_KEYS);
    // A slot that another thread is using is not worth waiting for.
    let mut slot = slot.and_then(|slot| slot.try_lock().ok());
    if let Some(Some((cached, point))) = slot.as_deref()
        && cached == key
    {
        return Some(*point);
    }
    let point = CompressedEdwardsY(*key).decompress()?;
    if let Some(slot) = slot.as_deref_mut() {
        *slot = Some((*key, point));
    }
    Some(point)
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
        let challenge = Sha512::new().chain_update(r).chain_update(key).chain_update(message).finalize();
        Some(Self {
            s: Scalar::from_canonical_bytes(*s).into_option()?,
            r: CompressedEdwardsY(*r).decompress()?,
            k: Scalar::from_bytes_mod_order_wide(&challenge.into()),
        })
    }
}

/// Whether a signature is valid.
pub fn verify(signed: Signed<'_>) -> bool {
    let Some((Equation { r, s, k }, key)) = Equation::of(signed).zip(decompress_key(signed.key)) else { return false };
    (r + EdwardsPoint::vartime_double_scalar_mul_basepoint(&k, &key, &-s)).is_small_order()
}

/// Whether all signatures are valid. `transcript` is a fresh hasher with a context of its own.
pub fn verify_batch(batch: &[Signed<'_>], transcript: blake3::Hasher) -> bool {
    match batch {
        [single] => verify(*single),
        _ => weighted_sum(batch, factors(batch, transcript)).is_some_and(|sum| sum.is_small_order()),
    }
}

/// The sum of `z(R + kA - sB)` over the batch; `None` if a point or a scalar is malformed.
fn weighted_sum(batch: &[Signed<'_>], mut factors: blake3::OutputReader) -> Option<EdwardsPoint> {
    let (mut scalars, mut points) = (Vec::new(), Vec::new());
    let mut of_basepoint = Scalar::ZERO;
    // The signatures of one key share its term.
    let mut of_keys: BTreeMap<&[u8; 32], Scalar> = BTreeMap::new();
    for signed in batch {
        let Equation { r, s, k } = Equation::of(*signed)?;
        let mut factor = [0; 16];
        factors.fill(&mut factor);
        let factor = Scalar::from(u128::from_le_bytes(factor));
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

fn factors(batch: &[Signed<'_>], mut transcript: blake3::Hasher) -> blake3::OutputReader {
    for Signed { key, message, signature } in batch {
        transcript.update(*key).update(*signature).update(&(message.len() as u64).to_le_bytes()).update(message);
    }
    transcript.finalize_xof()
}

//! The batch equation: decompresses its points, and tests their weighted sum.

use super::LANES;
use super::curve::{Point, has_small_order, identity, negated};
use super::decompress::decompress;
use super::multiscalar::{AddendRow, multiply, to_rows};
use crate::key_cache::KeyCache;
use crate::vector::plan::Plan;
use crate::vector::scalars::Terms;
use crate::{Signed, factors};

static KEYS: KeyCache<[AddendRow; 2]> = KeyCache::new();

vectorized!(
    pub(crate) fn accepts(batch: &[Signed<'_>], transcript: blake3::Hasher) -> bool {
        let Some(terms) = Terms::of(batch, &factors(batch, transcript)) else { return false };
        matches!(weighted_sum(terms), Some(sum) if has_small_order(sum))
    }

    /// `None` if a point is not on the curve.
    fn weighted_sum(Terms { commitments, keys }: Terms) -> Option<Point> {
        // Each point with its negative.
        let mut pairs: Vec<[AddendRow; 2]> = Vec::with_capacity(1 + keys.len() + commitments.len() + LANES);
        pairs.push([to_rows(&identity())[0]; 2]);
        let (mut scalars, mut uncached) = (Vec::with_capacity(pairs.capacity()), Vec::new());
        for (key, scalar) in keys {
            if let Some(pair) = KEYS.get(&key) {
                pairs.push(pair);
                scalars.push(scalar);
            } else {
                uncached.push((key, scalar));
            }
        }
        let (encodings, more): (Vec<_>, Vec<_>) = uncached.iter().chain(&commitments).copied().unzip();
        scalars.extend(more);
        let first_uncached = pairs.len();
        for points in &decompress(&encodings)? {
            let (positive, negative) = (to_rows(points), to_rows(&negated(points)));
            for lane in 0..LANES {
                pairs.push([positive[lane], negative[lane]]);
            }
        }
        for ((key, _), pair) in uncached.iter().zip(&pairs[first_uncached..]) {
            KEYS.insert(key, pair);
        }
        Some(multiply(pairs.as_flattened(), &Plan::new(&scalars)))
    }
);

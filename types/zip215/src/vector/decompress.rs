//! Decodes points as RFC 8032, section 5.1.3 does, except that ZIP 215 allows y >= p, and x = 0 with the sign bit set.

use super::LANES;
use super::curve::{Addend, D, ONE, addend};
use super::field::{
    Element, canonical, carried, constant, difference, element, is_zero, mul, negative, product, select, square, sum,
    wide,
};
use super::lanes::{Vector, and, load, or, splat, store, xor, zero_mask};
use crate::vector::scalars::words;

const SQRT_MINUS_ONE: [u64; 5] = [0x61b274a0ea0b0, 0xd5a5fc8f189d, 0x7ef5e9cbd0c60, 0x78595a6804c9e, 0x2b8324804fc1d];
/// The square roots of so many vectors are interleaved, because each step of one waits for the last.
const GROUP: usize = 4;

type Group = [Element; GROUP];

vectorized!(
    /// y and the sign bit of x. Spare lanes repeat the last encoding.
    fn parse(encodings: &[[u8; 32]]) -> (Element, Vector) {
        let mut columns = [[0; LANES]; 6];
        for lane in 0..LANES {
            let [a, b, c, d] = words(&encodings[lane.min(encodings.len() - 1)]);
            let parts = [a, a >> 51 | b << 13, b >> 38 | c << 26, c >> 25 | d << 39, d >> 12, d >> 63];
            for (column, part) in columns.iter_mut().zip(parts) {
                column[lane] = part;
            }
        }
        let [a, b, c, d, e, sign] = columns;
        (element([load(a), load(b), load(c), load(d), load(e)]), load(sign))
    }

    /// a^(2^squarings) b, for the first `count` vectors.
    #[inline(never)]
    fn square_and_multiply(count: usize, a: &Group, squarings: u32, b: &Group) -> Group {
        let mut out = *a;
        for _ in 0..squarings {
            for a in &mut out[..count] {
                *a = carried(&square(a));
            }
        }
        for i in 0..count {
            out[i] = product(&out[i], &b[i]);
        }
        out
    }

    /// u (uv)^((p - 5)/8). If u/v is a square, the square of this is u/v or -u/v.
    fn candidate_root(count: usize, u: &Group, v: &Group) -> Group {
        let step = |a: &Group, squarings, b: &Group| square_and_multiply(count, a, squarings, b);
        // `aN` is (uv)^(2^N - 1), and (p - 5)/8 = 4 (2^250 - 1) + 1.
        let a1 = step(u, 0, v);
        let a2 = step(&a1, 1, &a1);
        let a5 = step(&step(&a2, 2, &a2), 1, &a1);
        let a10 = step(&a5, 5, &a5);
        let a25 = step(&step(&a10, 10, &a10), 5, &a5);
        let a50 = step(&a25, 25, &a25);
        let a125 = step(&step(&a50, 50, &a50), 25, &a25);
        let a250 = step(&a125, 125, &a125);
        step(&step(&a250, 2, &a1), 0, u)
    }

    /// The points, `LANES` in each addend; `None` if one is not on the curve.
    pub(super) fn decompress(encodings: &[[u8; 32]]) -> Option<Vec<Addend>> {
        let one = constant(ONE);
        let mut points = Vec::with_capacity(encodings.len().div_ceil(LANES));
        for group in encodings.chunks(LANES * GROUP) {
            let ([mut y, mut u, mut v], mut sign) = ([[one; GROUP]; 3], [splat(0); GROUP]);
            for (i, encodings) in group.chunks(LANES).enumerate() {
                // The curve's equation is v x^2 = u.
                (y[i], sign[i]) = parse(encodings);
                let yy = product(&y[i], &y[i]);
                u[i] = difference(&wide(&yy), &wide(&one));
                v[i] = sum(&mul(&yy, &constant(D)), &wide(&one));
            }
            let count = group.len().div_ceil(LANES);
            for (i, root) in candidate_root(count, &u, &v)[..count].iter().enumerate() {
                let vxx = mul(&product(root, root), &v[i]);
                let is_root = is_zero(&difference(&vxx, &wide(&u[i])));
                let is_root_of_negative = is_zero(&sum(&vxx, &wide(&u[i])));
                if store(or(is_root, is_root_of_negative)) != [u64::MAX; LANES] {
                    return None;
                }
                let x = select(is_root, root, &product(root, &constant(SQRT_MINUS_ONE)));
                let has_sign = zero_mask(xor(and(canonical(&x)[0], splat(1)), sign[i]));
                points.push(addend(&select(has_sign, &x, &negative(&x)), &y[i]));
            }
        }
        Some(points)
    }
);

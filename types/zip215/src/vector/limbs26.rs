//! Arithmetic modulo p = 2^255 - 19 in ten limbs of 26 and 25 bits in turn, for 32-bit multiplication.

use super::lanes::{Vector, add, and, mul_32, or, shift_left, shift_right, splat};
use std::hint::black_box;

pub(super) const LIMBS: usize = 10;
pub(super) type Limbs = [Vector; LIMBS];

const EVEN: u64 = ((1 << 26) - 1) << 35;
const ODD: u64 = ((1 << 25) - 1) << 35;
/// 2^35 p. Each limb exceeds that of any product, so adding it keeps a difference positive.
pub(super) const BIAS: [u64; LIMBS] = [EVEN - (18 << 35), ODD, EVEN, ODD, EVEN, ODD, EVEN, ODD, EVEN, ODD];

vectorized!(
    /// From five limbs below 2^51.
    #[inline]
    pub(super) fn from_radix_51(a: [Vector; 5]) -> Limbs {
        let mut out = [splat(0); LIMBS];
        for i in 0..5 {
            (out[2 * i], out[2 * i + 1]) = (and(a[i], splat((1 << 26) - 1)), shift_right(a[i], 26));
        }
        out
    }

    #[inline]
    pub(super) fn to_radix_51(a: &Limbs) -> [Vector; 5] {
        let mut out = [splat(0); 5];
        for i in 0..5 {
            out[i] = add(a[2 * i], shift_left(a[2 * i + 1], 26));
        }
        out
    }

    /// Two limbs below 2^32 in each word.
    #[inline]
    pub(super) fn pack(a: &Limbs) -> [Vector; 5] {
        let mut out = [splat(0); 5];
        for i in 0..5 {
            out[i] = or(a[2 * i], shift_left(a[2 * i + 1], 32));
        }
        out
    }

    #[inline]
    pub(super) fn unpack(a: &[Vector; 5]) -> Limbs {
        let mut out = [splat(0); LIMBS];
        for i in 0..5 {
            (out[2 * i], out[2 * i + 1]) = (and(a[i], splat(u32::MAX.into())), shift_right(a[i], 32));
        }
        out
    }

    /// Moves each limb's excess into the next, in two interleaved chains. That of the last wraps around, as 2^255 = 19.
    #[inline]
    pub(super) fn carry(mut a: Limbs) -> Limbs {
        unrolled!(i, [0, 4, 1, 5, 2, 6, 3, 7, 4, 8, 9, 0], {
            let bits = 26 - (i as u64 & 1);
            let excess = shift_right(a[i], bits);
            let excess = if i == 9 { add(excess, add(shift_left(excess, 1), shift_left(excess, 4))) } else { excess };
            a[i] = and(a[i], splat((1 << bits) - 1));
            a[(i + 1) % LIMBS] = add(a[(i + 1) % LIMBS], excess);
        });
        a
    }

    /// The highest limbs, from the last down, as they count in a column that wraps around. The factor and the results pass
    /// through `black_box`, because the compiler would otherwise multiply them in 64 bits.
    #[inline]
    fn times_19<const COUNT: usize>(a: &Limbs) -> [Vector; COUNT] {
        let mut out = [black_box(splat(19)); COUNT];
        for i in 0..COUNT {
            out[i] = mul_32(a[LIMBS - 1 - i], out[i]);
        }
        out
    }

    /// Schoolbook multiplication. Two odd limbs start one bit above their column, so their product counts twice.
    #[inline(never)]
    pub(super) fn mul(out: &mut Limbs, a: &Limbs, b: &Limbs) {
        let mut columns = [splat(0); LIMBS];
        let wrapped = times_19::<9>(b);
        unrolled!(i, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9], {
            // Reading these from memory in each row leaves the registers to the columns.
            let (b, wrapped) = (black_box(b), black_box(&wrapped).as_slice());
            unrolled!(j, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9], {
                let left = if i & j & 1 == 1 { add(a[i], a[i]) } else { a[i] };
                let term = mul_32(left, if i + j >= LIMBS { wrapped[LIMBS - 1 - j] } else { b[j] });
                columns[(i + j) % LIMBS] = add(columns[(i + j) % LIMBS], term);
            });
        });
        *out = columns;
    }

    /// As [`mul`], with each product of two different limbs computed once and doubled.
    #[inline]
    pub(super) fn square(a: &Limbs) -> Limbs {
        let mut columns = [splat(0); LIMBS];
        let wrapped = times_19::<5>(a);
        let wrapped = black_box(&wrapped).as_slice();
        unrolled!(i, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9], {
            unrolled!(j, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9], {
                if i <= j {
                    let left = shift_left(a[i], (i & j & 1) as u64 + u64::from(i < j));
                    let term = mul_32(left, if i + j >= LIMBS { wrapped[LIMBS - 1 - j] } else { a[j] });
                    columns[(i + j) % LIMBS] = add(columns[(i + j) % LIMBS], term);
                }
            });
        });
        columns
    }
);

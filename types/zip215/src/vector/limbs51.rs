//! Arithmetic modulo p = 2^255 - 19 in five limbs of 51 bits, for IFMA, which ignores an operand's bits above the 52nd.

use super::lanes::{Vector, add, add_high_52, add_low_52, and, shift_right, splat, times_16};

pub(super) const LIMBS: usize = 5;
pub(super) type Limbs = [Vector; LIMBS];

const MASK: u64 = (1 << 51) - 1;
/// 2^10 p. Each limb exceeds that of any product, so adding it keeps a difference positive.
pub(super) const BIAS: [u64; LIMBS] = [(MASK - 18) << 10, MASK << 10, MASK << 10, MASK << 10, MASK << 10];

// These limbs need no conversion.
pub(super) use std::convert::identity as from_radix_51;
pub(super) use {to_radix_51 as pack, to_radix_51 as unpack};

vectorized!(
    #[inline]
    pub(super) fn to_radix_51(a: &Limbs) -> [Vector; 5] {
        *a
    }

    /// Moves each limb's excess into the next, all at once. That of the last wraps around, as 2^255 = 19.
    #[inline]
    pub(super) fn carry(a: Limbs) -> Limbs {
        let mut out = a;
        out[0] = add_low_52(and(a[0], splat(MASK)), shift_right(a[4], 51), splat(19));
        unrolled!(i, [1, 2, 3, 4], {
            out[i] = add(and(a[i], splat(MASK)), shift_right(a[i - 1], 51));
        });
        out
    }

    #[inline]
    fn double(columns: &mut [Vector; 2 * LIMBS]) {
        unrolled!(i, [1, 2, 3, 4, 5, 6, 7, 8, 9], {
            columns[i] = add(columns[i], columns[i]);
        });
    }

    /// Adds 19 times the upper five columns to the lower five.
    #[inline]
    fn fold(columns: [Vector; 2 * LIMBS]) -> Limbs {
        let mut out = [splat(0); LIMBS];
        unrolled!(i, [0, 1, 2, 3, 4], {
            let high = columns[i + LIMBS];
            out[i] = add(add(columns[i], high), add(add(high, high), times_16(high)));
        });
        out
    }

    /// Schoolbook multiplication. A product's high half starts at bit 52, so it counts twice in the next column.
    #[inline]
    pub(super) fn mul(out: &mut Limbs, a: &Limbs, b: &Limbs) {
        let mut columns = [splat(0); 2 * LIMBS];
        unrolled!(i, [0, 1, 2, 3, 4], {
            unrolled!(j, [0, 1, 2, 3, 4], {
                columns[i + j + 1] = add_high_52(columns[i + j + 1], a[i], b[j]);
            });
        });
        double(&mut columns);
        unrolled!(i, [0, 1, 2, 3, 4], {
            unrolled!(j, [0, 1, 2, 3, 4], {
                columns[i + j] = add_low_52(columns[i + j], a[i], b[j]);
            });
        });
        *out = fold(columns);
    }

    /// Adds up the terms that count four times, then those that count twice, then the rest.
    #[inline]
    pub(super) fn square(a: &Limbs) -> Limbs {
        let mut columns = [splat(0); 2 * LIMBS];
        unrolled!(i, [0, 1, 2, 3], {
            unrolled!(j, [1, 2, 3, 4], {
                if i < j {
                    columns[i + j + 1] = add_high_52(columns[i + j + 1], a[i], a[j]);
                }
            });
        });
        double(&mut columns);
        unrolled!(i, [0, 1, 2, 3, 4], {
            columns[2 * i + 1] = add_high_52(columns[2 * i + 1], a[i], a[i]);
            unrolled!(j, [1, 2, 3, 4], {
                if i < j {
                    columns[i + j] = add_low_52(columns[i + j], a[i], a[j]);
                }
            });
        });
        double(&mut columns);
        unrolled!(i, [0, 1, 2, 3, 4], {
            columns[2 * i] = add_low_52(columns[2 * i], a[i], a[i]);
        });
        fold(columns)
    }
);

//! The field modulo p = 2^255 - 19, with an independent element in each lane.
//!
//! Two types keep limbs from overflowing. Only an [`Element`] can be multiplied, which gives a [`Wide`]; adding or subtracting
//! those carries, and gives an `Element` again. Their limbs are private, so the bounds that `bounds.rs` derives for the
//! functions of this file hold in every formula that is built from them.

use super::lanes::{Vector, add, and, or, shift_left, shift_right, splat, sub, xor, zero_mask};
use super::limbs::{self, BIAS, LIMBS, Limbs};

const MASK: u64 = (1 << 51) - 1;

/// An element whose limbs are carried. Its value is below 2p.
#[derive(Clone, Copy)]
pub(super) struct Element(#[cfg(not(test))] Limbs, #[cfg(test)] pub(super) Limbs);

/// An element whose limbs may be as large as those of a product.
#[derive(Clone, Copy)]
pub(super) struct Wide(#[cfg(not(test))] Limbs, #[cfg(test)] pub(super) Limbs);

vectorized!(
    /// From the low 51 bits of five limbs.
    #[inline]
    pub(super) fn element(mut a: [Vector; 5]) -> Element {
        for limb in &mut a {
            *limb = and(*limb, splat(MASK));
        }
        Element(limbs::from_radix_51(a))
    }

    /// The same value in every lane.
    #[inline]
    pub(super) fn constant([a, b, c, d, e]: [u64; 5]) -> Element {
        element([splat(a), splat(b), splat(c), splat(d), splat(e)])
    }

    #[inline]
    pub(super) fn wide(a: &Element) -> Wide {
        Wide(a.0)
    }

    #[inline]
    pub(super) fn carried(a: &Wide) -> Element {
        // A sum moves single limbs, where a copy of all would be a call of `memcpy`.
        sum(a, &Wide([splat(0); LIMBS]))
    }

    #[inline]
    pub(super) fn mul(a: &Element, b: &Element) -> Wide {
        let mut out = Wide([splat(0); LIMBS]);
        mul_into(&mut out, a, b);
        out
    }

    /// Saves the copy that assigning the result of [`mul`] would make.
    #[inline]
    pub(super) fn mul_into(out: &mut Wide, a: &Element, b: &Element) {
        limbs::mul(&mut out.0, &a.0, &b.0);
    }

    #[inline]
    pub(super) fn square(a: &Element) -> Wide {
        Wide(limbs::square(&a.0))
    }

    #[inline]
    pub(super) fn sum(a: &Wide, b: &Wide) -> Element {
        let mut out = a.0;
        for i in 0..LIMBS {
            out[i] = add(out[i], b.0[i]);
        }
        Element(limbs::carry(out))
    }

    #[inline]
    pub(super) fn difference(a: &Wide, b: &Wide) -> Element {
        let mut out = a.0;
        for i in 0..LIMBS {
            out[i] = sub(add(out[i], splat(BIAS[i])), b.0[i]);
        }
        Element(limbs::carry(out))
    }

    #[inline]
    pub(super) fn negative(a: &Element) -> Element {
        difference(&wide(&constant([0; 5])), &wide(a))
    }

    #[inline(never)]
    pub(super) fn product(a: &Element, b: &Element) -> Element {
        carried(&mul(a, b))
    }

    /// `yes` in the lanes in which the mask is all ones, and `no` where it is zero.
    pub(super) fn select(mask: Vector, yes: &Element, no: &Element) -> Element {
        let mut out = no.0;
        for i in 0..LIMBS {
            out[i] = xor(out[i], and(mask, xor(out[i], yes.0[i])));
        }
        Element(out)
    }

    /// The representative below p, in limbs of 51 bits.
    pub(super) fn canonical(a: &Element) -> [Vector; 5] {
        let mut limbs = limbs::to_radix_51(&a.0);
        // The value is at least p exactly if adding 19 carries into bit 255. Then add 19 and drop that bit.
        let mut carry = splat(19);
        for limb in limbs {
            carry = shift_right(add(limb, carry), 51);
        }
        carry = add(carry, add(shift_left(carry, 1), shift_left(carry, 4)));
        for limb in &mut limbs {
            let total = add(*limb, carry);
            (*limb, carry) = (and(total, splat(MASK)), shift_right(total, 51));
        }
        limbs
    }

    /// A mask of the lanes that are zero modulo p.
    pub(super) fn is_zero(a: &Element) -> Vector {
        let [a, b, c, d, e] = canonical(a);
        zero_mask(or(or(or(a, b), or(c, d)), e))
    }

    /// An element in five words, for storage.
    #[inline]
    pub(super) fn pack(a: &Element) -> [Vector; 5] {
        limbs::pack(&a.0)
    }

    /// Restores exactly the limbs that [`pack`] was given. Each lane must come from there.
    #[inline]
    pub(super) fn unpack(words: &[Vector; 5]) -> Element {
        Element(limbs::unpack(words))
    }
);

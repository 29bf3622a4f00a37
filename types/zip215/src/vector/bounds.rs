//! Derives the bounds of all limbs by running `field.rs` on intervals until they stop growing.
//!
//! No operation on the way may overflow, underflow or truncate, so none can for any input and in any formula.
//! `select` and `unpack` only move limbs that exist already.

use super::field::{Element, Wide, canonical, carried, difference, element, mul, square, sum, wide};
use super::lanes::{Vector, splat};
use super::limbs::{LIMBS, Limbs, to_radix_51};

fn hull<const N: usize>(all: [Limbs; N]) -> Limbs {
    std::array::from_fn(|i| Vector(0, all.iter().fold(0, |most, limbs| most.max(limbs[i].1))))
}

fn fixed_point() -> (Element, Wide) {
    let mut any = element([Vector(0, u64::MAX); 5]);
    loop {
        let product = Wide(hull([wide(&any).0, mul(&any, &any).0, square(&any).0]));
        let next = hull([any.0, carried(&product).0, sum(&product, &product).0, difference(&product, &product).0]);
        if next == any.0 {
            return (any, product);
        }
        any = Element(next);
    }
}

/// The greatest limbs of an `Element` and of a `Wide`.
pub(crate) fn greatest() -> [Vec<u64>; 2] {
    let (any, product) = fixed_point();
    [any.0, product.0].map(|limbs| limbs.iter().map(|limb| limb.1).collect())
}

#[test]
fn no_limb_can_overflow_and_every_element_is_below_2p() {
    let (any, _) = fixed_point();
    assert!(canonical(&any).iter().all(|limb| limb.1 < 1 << 51));
    assert!(to_radix_51(&any.0).iter().all(|limb| limb.1 < (1 << 51) + (1 << 45)));
    assert!(any.0.iter().all(|limb| u128::from(limb.1) < 1 << (5 * 64 / LIMBS)), "packing would lose bits");
}

#[test]
#[should_panic = "can be truncated"]
fn a_missing_carry_is_detected() {
    square(&Element(fixed_point().1.0));
}

#[test]
#[should_panic = "can underflow"]
fn a_bias_that_is_too_small_is_detected() {
    difference(&fixed_point().1, &Wide([splat(1 << 61); LIMBS]));
}

//! Points of the curve -x^2 + y^2 = 1 + d x^2 y^2, one in each lane.
//!
//! The formulas and their letters are from Hisil, Wong, Carter and Dawson, "Twisted Edwards Curves Revisited" (2008),
//! sections 3.1 and 3.3. They are complete, so they also hold for equal points and for those of small order.

use super::LANES;
use super::field::{
    Element, Wide, carried, constant, difference, is_zero, mul, mul_into, negative, product, square, sum, wide,
};
use super::lanes::{and, store, zero_mask};

const ZERO: [u64; 5] = [0; 5];
pub(super) const ONE: [u64; 5] = [1, 0, 0, 0, 0];
/// (p + 1) / 2.
const HALF: [u64; 5] = [0x7fffffffffff7, 0x7ffffffffffff, 0x7ffffffffffff, 0x7ffffffffffff, 0x3ffffffffffff];
/// -121665 / 121666.
pub(super) const D: [u64; 5] = [0x34dca135978a3, 0x1a8283b156ebd, 0x5e7a26001c029, 0x739c663a03cbb, 0x52036cee2b6ff];
const TWO_D: [u64; 5] = [0x69b9426b2f159, 0x35050762add7a, 0x3cf44c0038052, 0x6738cc7407977, 0x2406d9dc56dff];

/// Extended coordinates: X, Y, Z and T = XY/Z.
pub(super) type Point = [Wide; 4];
/// An affine point that is prepared for addition: (y + x)/2, (y - x)/2 and dxy. The halves save doubling Z.
pub(super) type Addend = [Element; 3];

vectorized!(
    pub(super) fn addend(x: &Element, y: &Element) -> Addend {
        let plus = product(&sum(&wide(y), &wide(x)), &constant(HALF));
        [plus, difference(&wide(&plus), &wide(x)), product(&product(x, y), &constant(D))]
    }

    pub(super) fn negated([plus, minus, dxy]: &Addend) -> Addend {
        [*minus, *plus, negative(dxy)]
    }

    pub(super) fn identity() -> Addend {
        [constant(HALF), constant(HALF), constant(ZERO)]
    }

    pub(super) fn extended([plus, minus, _]: &Addend) -> Point {
        let (x, y) = (difference(&wide(plus), &wide(minus)), sum(&wide(plus), &wide(minus)));
        [wide(&x), wide(&y), wide(&constant(ONE)), mul(&x, &y)]
    }

    /// The last step of every addition and doubling.
    #[inline]
    fn finish([x, y, z, t]: &mut Point, e: &Element, f: &Element, g: &Element, h: &Element) {
        mul_into(x, e, f);
        mul_into(y, g, h);
        mul_into(z, f, g);
        mul_into(t, e, h);
    }

    #[inline]
    pub(super) fn add_affine(point: &mut Point, [plus, minus, dxy]: &Addend) {
        let [x, y, z, t] = &*point;
        let a = difference(y, x);
        let b = sum(y, x);
        let c = carried(t);
        let a = mul(&a, minus);
        let b = mul(&b, plus);
        let c = mul(&c, dxy);
        let f = difference(z, &c);
        let g = sum(z, &c);
        finish(point, &difference(&b, &a), &f, &g, &sum(&b, &a));
    }

    pub(super) fn add_point(point: &mut Point, [x2, y2, z2, t2]: &Point) {
        let [x, y, z, t] = &*point;
        let a = mul(&difference(y, x), &difference(y2, x2));
        let b = mul(&sum(y, x), &sum(y2, x2));
        let c = mul(&carried(t), &product(&carried(t2), &constant(TWO_D)));
        let d = mul(&sum(z, z), &carried(z2));
        finish(point, &difference(&b, &a), &difference(&d, &c), &sum(&d, &c), &sum(&b, &a));
    }

    /// E, F, G and H all have the opposite sign of the paper's, which their products cancel.
    pub(super) fn double(point: &mut Point) {
        let [x, y, z, _] = &*point;
        let (a, b, zz, both) = (square(&carried(x)), square(&carried(y)), square(&carried(z)), square(&sum(x, y)));
        let (g, h) = (difference(&a, &b), sum(&a, &b));
        finish(point, &difference(&wide(&h), &both), &sum(&wide(&sum(&zz, &zz)), &wide(&g)), &g, &h);
    }

    /// Whether eight times the point is the identity, in every lane.
    pub(super) fn has_small_order(mut point: Point) -> bool {
        for _ in 0..3 {
            double(&mut point);
        }
        let [x, y, z, _] = &point;
        // Z is never zero, but a fault that zeroes everything must not look like the identity.
        let is_point = zero_mask(is_zero(&carried(z)));
        store(and(is_point, and(is_zero(&carried(x)), is_zero(&difference(y, z))))) == [u64::MAX; LANES]
    }
);

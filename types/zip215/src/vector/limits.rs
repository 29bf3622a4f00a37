//! Direct tests of a backend for faults that verdicts do not show.
#![cfg(test)]

use super::LANES;
use super::curve::has_small_order;
use super::decompress::decompress;
use super::field::{Element, Wide, canonical, carried, difference, is_zero, mul, pack, square, sum, unpack};
use super::lanes::{Vector, load, splat, store};
use super::limbs::{LIMBS, Limbs};
use crate::tests::Random;
use crate::vector::{intervals26, intervals51};
use curve25519_dalek::constants::ED25519_BASEPOINT_COMPRESSED;
use curve25519_dalek::edwards::CompressedEdwardsY;
use num_bigint::BigUint;
use std::array::from_fn;

const fn first_bit(limb: usize, limbs: usize) -> usize {
    (255 * limb).div_ceil(limbs)
}

vectorized!(
    pub(crate) fn check() {
        check_field();
        check_decompression();
        assert!(!has_small_order([Wide([splat(0); LIMBS]); 4]));
    }

    fn integer(limbs: &[Vector], lane: usize) -> BigUint {
        (0..limbs.len()).map(|i| BigUint::from(store(limbs[i])[lane]) << first_bit(i, limbs.len())).sum()
    }

    /// Compares with big integers, with limbs at the derived bounds and values around p. Signatures never get there.
    fn check_field() {
        let p = (BigUint::from(1u8) << 255) - 19u8;
        let [of_element, of_wide] =
            if LIMBS == 5 { intervals51::bounds::greatest() } else { intervals26::bounds::greatest() };
        let mut random = Random::new("field");
        for round in 0..3000 {
            let mut extreme = |greatest: &[u64], i: usize| {
                let full = (1 << (first_bit(i + 1, LIMBS) - first_bit(i, LIMBS))) - 1;
                let near_p = if i == 0 { full - 17 - random.below(3) as u64 } else { full };
                let choices = [greatest[i], 0, full, near_p, u64::from_le_bytes(random.bytes()) % greatest[i]];
                if round % 7 == 0 { near_p } else { choices[random.below(1 + round % 5)] }
            };
            let [a, b, c, d]: [Limbs; 4] = [&of_element, &of_element, &of_wide, &of_wide]
                .map(|greatest| from_fn(|i| load(from_fn(|_| extreme(greatest, i)))));
            let lane = round % LANES;
            let value = |limbs: Limbs, greatest: &[u64]| {
                assert!((0..LIMBS).all(|i| store(limbs[i])[lane] <= greatest[i]));
                integer(&limbs, lane) % &p
            };
            let [x, y, z, w] = [a, b, c, d].map(|limbs| value(limbs, &of_wide));
            let (a, b, c, d) = (Element(a), Element(b), Wide(c), Wide(d));
            assert_eq!(value(mul(&a, &b).0, &of_wide), &x * &y % &p);
            assert_eq!(value(square(&a).0, &of_wide), &x * &x % &p);
            assert_eq!(value(carried(&c).0, &of_element), z);
            assert_eq!(value(sum(&c, &d).0, &of_element), (&z + &w) % &p);
            assert_eq!(value(difference(&c, &d).0, &of_element), (&z + &p - &w) % &p);
            assert_eq!(value(unpack(&pack(&a)).0, &of_element), x);
            assert_eq!(integer(&canonical(&a), lane), x);
            assert_eq!(store(is_zero(&a))[lane], if x == BigUint::ZERO { u64::MAX } else { 0 });
        }
    }

    /// A point off the curve spoils the equation anyway, so a verdict does not show that decompression refused it.
    fn check_decompression() {
        let mut random = Random::new("points");
        for round in 0..400 {
            let (mut encodings, other) = ([ED25519_BASEPOINT_COMPRESSED.0; 37], random.bytes());
            encodings[round % 37] = other;
            assert_eq!(decompress(&encodings).is_some(), CompressedEdwardsY(other).decompress().is_some());
        }
    }
);

//! A lane that stands for every value of an interval. An operation panics if it could wrap or truncate for one of them.

/// The least and the greatest value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Vector(pub(super) u64, pub(super) u64);

fn checked(least: u128, greatest: u128) -> Vector {
    Vector(least as u64, greatest.try_into().expect("a lane can overflow"))
}

fn product(a: Vector, b: Vector, operand_bits: u32) -> (u128, u128) {
    assert!(a.1.max(b.1) >> operand_bits == 0, "an operand can be truncated");
    (u128::from(a.0) * u128::from(b.0), u128::from(a.1) * u128::from(b.1))
}

pub(super) fn splat(value: u64) -> Vector {
    Vector(value, value)
}

pub(super) fn add(a: Vector, b: Vector) -> Vector {
    checked(u128::from(a.0) + u128::from(b.0), u128::from(a.1) + u128::from(b.1))
}

pub(super) fn sub(a: Vector, b: Vector) -> Vector {
    Vector(a.0.checked_sub(b.1).expect("a lane can underflow"), a.1 - b.0)
}

pub(super) fn and(a: Vector, b: Vector) -> Vector {
    Vector(0, a.1.min(b.1))
}

pub(super) fn or(a: Vector, b: Vector) -> Vector {
    Vector(0, u64::MAX.unbounded_shr((a.1 | b.1).leading_zeros()))
}

pub(super) fn xor(a: Vector, b: Vector) -> Vector {
    or(a, b)
}

pub(super) fn shift_left(a: Vector, bits: u64) -> Vector {
    checked(u128::from(a.0) << bits, u128::from(a.1) << bits)
}

pub(super) fn shift_right(a: Vector, bits: u64) -> Vector {
    Vector(a.0 >> bits, a.1 >> bits)
}

pub(super) fn mul_32(a: Vector, b: Vector) -> Vector {
    let (least, greatest) = product(a, b, 32);
    checked(least, greatest)
}

pub(super) fn zero_mask(a: Vector) -> Vector {
    Vector(0, if a.0 == 0 { u64::MAX } else { 0 })
}

pub(super) fn add_low_52(sum: Vector, a: Vector, b: Vector) -> Vector {
    add(sum, checked(0, product(a, b, 52).1.min((1 << 52) - 1)))
}

pub(super) fn add_high_52(sum: Vector, a: Vector, b: Vector) -> Vector {
    let (least, greatest) = product(a, b, 52);
    add(sum, checked(least >> 52, greatest >> 52))
}

pub(super) fn times_16(a: Vector) -> Vector {
    shift_left(a, 4)
}

const _: () = assert!(super::LANES == 1);

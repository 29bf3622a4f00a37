//! Lanes in portable code, so that tests run every backend on any processor. Like the instructions, it wraps and truncates silently.

use super::LANES;

pub(super) type Vector = [u64; LANES];

const LOW_52: u64 = (1 << 52) - 1;

/// The dev profile does not inline `std::array::from_fn`, which then takes most of the tests' time.
#[inline(always)]
fn from_fn<T: Copy + Default>(value: impl Fn(usize) -> T) -> [T; LANES] {
    let mut all = [T::default(); LANES];
    for lane in 0..LANES {
        all[lane] = value(lane);
    }
    all
}

#[inline]
fn product_52(a: u64, b: u64) -> u128 {
    u128::from(a & LOW_52) * u128::from(b & LOW_52)
}

#[inline]
pub(super) fn splat(value: u64) -> Vector {
    [value; LANES]
}

#[inline]
pub(super) fn add(a: Vector, b: Vector) -> Vector {
    from_fn(|lane| a[lane].wrapping_add(b[lane]))
}

#[inline]
pub(super) fn sub(a: Vector, b: Vector) -> Vector {
    from_fn(|lane| a[lane].wrapping_sub(b[lane]))
}

#[inline]
pub(super) fn and(a: Vector, b: Vector) -> Vector {
    from_fn(|lane| a[lane] & b[lane])
}

#[inline]
pub(super) fn or(a: Vector, b: Vector) -> Vector {
    from_fn(|lane| a[lane] | b[lane])
}

#[inline]
pub(super) fn xor(a: Vector, b: Vector) -> Vector {
    from_fn(|lane| a[lane] ^ b[lane])
}

#[inline]
pub(super) fn shift_left(a: Vector, bits: u64) -> Vector {
    from_fn(|lane| a[lane] << bits)
}

#[inline]
pub(super) fn shift_right(a: Vector, bits: u64) -> Vector {
    from_fn(|lane| a[lane] >> bits)
}

/// The product of the low 32 bits of each operand.
#[inline]
pub(super) fn mul_32(a: Vector, b: Vector) -> Vector {
    from_fn(|lane| u64::from(a[lane] as u32) * u64::from(b[lane] as u32))
}

/// All ones in the lanes that are zero, and zero in the others.
#[inline]
pub(super) fn zero_mask(a: Vector) -> Vector {
    from_fn(|lane| if a[lane] == 0 { u64::MAX } else { 0 })
}

#[inline]
pub(super) fn load(values: [u64; LANES]) -> Vector {
    values
}

/// Adds the low half of the 104-bit product of the low 52 bits of each operand.
#[inline]
pub(super) fn add_low_52(sum: Vector, a: Vector, b: Vector) -> Vector {
    add(sum, from_fn(|lane| product_52(a[lane], b[lane]) as u64 & LOW_52))
}

/// Adds the high half of that product.
#[inline]
pub(super) fn add_high_52(sum: Vector, a: Vector, b: Vector) -> Vector {
    add(sum, from_fn(|lane| (product_52(a[lane], b[lane]) >> 52) as u64))
}

/// For values below 2^60. It is a rotation, because the compiler would merge a shift into a slow multiplication.
#[inline]
pub(super) fn times_16(a: Vector) -> Vector {
    from_fn(|lane| a[lane].rotate_left(4))
}

#[inline]
pub(super) fn store(a: Vector) -> [u64; LANES] {
    a
}

#[inline]
pub(super) fn transpose(a: [Vector; LANES]) -> [Vector; LANES] {
    from_fn(|row| from_fn(|lane| a[lane][row]))
}

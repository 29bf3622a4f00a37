//! Four lanes of 64 bits in AVX2. `emulated.rs` defines what each operation does.

use super::LANES;
use std::arch::x86_64::*;

pub(super) type Vector = __m256i;

vectorized!(
    #[inline]
    pub(super) fn splat(value: u64) -> Vector {
        _mm256_set1_epi64x(value.cast_signed())
    }

    #[inline]
    pub(super) fn add(a: Vector, b: Vector) -> Vector {
        _mm256_add_epi64(a, b)
    }

    #[inline]
    pub(super) fn sub(a: Vector, b: Vector) -> Vector {
        _mm256_sub_epi64(a, b)
    }

    #[inline]
    pub(super) fn and(a: Vector, b: Vector) -> Vector {
        _mm256_and_si256(a, b)
    }

    #[inline]
    pub(super) fn or(a: Vector, b: Vector) -> Vector {
        _mm256_or_si256(a, b)
    }

    #[inline]
    pub(super) fn xor(a: Vector, b: Vector) -> Vector {
        _mm256_xor_si256(a, b)
    }

    #[inline]
    pub(super) fn shift_left(a: Vector, bits: u64) -> Vector {
        _mm256_sllv_epi64(a, splat(bits))
    }

    #[inline]
    pub(super) fn shift_right(a: Vector, bits: u64) -> Vector {
        _mm256_srlv_epi64(a, splat(bits))
    }

    #[inline]
    pub(super) fn mul_32(a: Vector, b: Vector) -> Vector {
        _mm256_mul_epu32(a, b)
    }

    #[inline]
    pub(super) fn zero_mask(a: Vector) -> Vector {
        _mm256_cmpeq_epi64(a, splat(0))
    }

    #[inline]
    pub(super) fn load(values: [u64; LANES]) -> Vector {
        let [a, b, c, d] = values.map(u64::cast_signed);
        _mm256_setr_epi64x(a, b, c, d)
    }

    #[inline]
    pub(super) fn store(a: Vector) -> [u64; LANES] {
        [
            _mm256_extract_epi64::<0>(a),
            _mm256_extract_epi64::<1>(a),
            _mm256_extract_epi64::<2>(a),
            _mm256_extract_epi64::<3>(a),
        ]
        .map(i64::cast_unsigned)
    }

    #[inline]
    pub(super) fn transpose(a: [Vector; LANES]) -> [Vector; LANES] {
        let (mut b, mut c) = (a, a);
        unrolled!(i, [0, 2], {
            b[i] = _mm256_unpacklo_epi64(a[i], a[i + 1]);
            b[i + 1] = _mm256_unpackhi_epi64(a[i], a[i + 1]);
        });
        unrolled!(i, [0, 1], {
            c[i] = _mm256_permute2x128_si256::<0x20>(b[i], b[i + 2]);
            c[i + 2] = _mm256_permute2x128_si256::<0x31>(b[i], b[i + 2]);
        });
        c
    }
);

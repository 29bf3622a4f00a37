//! Eight lanes of 64 bits in AVX-512. `emulated.rs` defines what each operation does.

use super::LANES;
use std::arch::x86_64::*;

pub(super) type Vector = __m512i;

vectorized!(
    #[inline]
    pub(super) fn splat(value: u64) -> Vector {
        _mm512_set1_epi64(value.cast_signed())
    }

    #[inline]
    pub(super) fn add(a: Vector, b: Vector) -> Vector {
        _mm512_add_epi64(a, b)
    }

    #[inline]
    pub(super) fn sub(a: Vector, b: Vector) -> Vector {
        _mm512_sub_epi64(a, b)
    }

    #[inline]
    pub(super) fn and(a: Vector, b: Vector) -> Vector {
        _mm512_and_si512(a, b)
    }

    #[inline]
    pub(super) fn or(a: Vector, b: Vector) -> Vector {
        _mm512_or_si512(a, b)
    }

    #[inline]
    pub(super) fn xor(a: Vector, b: Vector) -> Vector {
        _mm512_xor_si512(a, b)
    }

    #[inline]
    pub(super) fn shift_left(a: Vector, bits: u64) -> Vector {
        _mm512_sllv_epi64(a, splat(bits))
    }

    #[inline]
    pub(super) fn shift_right(a: Vector, bits: u64) -> Vector {
        _mm512_srlv_epi64(a, splat(bits))
    }

    #[inline]
    pub(super) fn mul_32(a: Vector, b: Vector) -> Vector {
        _mm512_mul_epu32(a, b)
    }

    #[inline]
    pub(super) fn zero_mask(a: Vector) -> Vector {
        _mm512_maskz_set1_epi64(_mm512_testn_epi64_mask(a, a), -1)
    }

    #[inline]
    pub(super) fn load(values: [u64; LANES]) -> Vector {
        let [a, b, c, d, e, f, g, h] = values.map(u64::cast_signed);
        _mm512_setr_epi64(a, b, c, d, e, f, g, h)
    }

    #[inline]
    #[target_feature(enable = "avx512ifma")]
    pub(super) fn add_low_52(sum: Vector, a: Vector, b: Vector) -> Vector {
        _mm512_madd52lo_epu64(sum, a, b)
    }

    #[inline]
    #[target_feature(enable = "avx512ifma")]
    pub(super) fn add_high_52(sum: Vector, a: Vector, b: Vector) -> Vector {
        _mm512_madd52hi_epu64(sum, a, b)
    }

    #[inline]
    pub(super) fn times_16(a: Vector) -> Vector {
        _mm512_rol_epi64::<4>(a)
    }

    #[inline]
    pub(super) fn store(a: Vector) -> [u64; LANES] {
        let (low, high) = (_mm512_castsi512_si256(a), _mm512_extracti64x4_epi64::<1>(a));
        [
            _mm256_extract_epi64::<0>(low),
            _mm256_extract_epi64::<1>(low),
            _mm256_extract_epi64::<2>(low),
            _mm256_extract_epi64::<3>(low),
            _mm256_extract_epi64::<0>(high),
            _mm256_extract_epi64::<1>(high),
            _mm256_extract_epi64::<2>(high),
            _mm256_extract_epi64::<3>(high),
        ]
        .map(i64::cast_unsigned)
    }

    #[inline]
    pub(super) fn transpose(a: [Vector; LANES]) -> [Vector; LANES] {
        let (mut b, mut c, mut d) = (a, a, a);
        unrolled!(i, [0, 2, 4, 6], {
            b[i] = _mm512_unpacklo_epi64(a[i], a[i + 1]);
            b[i + 1] = _mm512_unpackhi_epi64(a[i], a[i + 1]);
        });
        unrolled!(i, [0, 1, 4, 5], {
            c[i] = _mm512_shuffle_i64x2::<0x88>(b[i], b[i + 2]);
            c[i + 2] = _mm512_shuffle_i64x2::<0xdd>(b[i], b[i + 2]);
        });
        unrolled!(i, [0, 1, 2, 3], {
            d[i] = _mm512_shuffle_i64x2::<0x88>(c[i], c[i + 4]);
            d[i + 4] = _mm512_shuffle_i64x2::<0xdd>(c[i], c[i + 4]);
        });
        d
    }
);

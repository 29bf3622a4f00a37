//! The batch equation with one point in each SIMD lane.
//!
//! The formulas are written once and compiled for each backend, from its `lanes` and its `limbs`. They are modules and not
//! generic functions because a trait method cannot enable target features: every intrinsic would then need `unsafe`.
#![allow(clippy::duplicate_mod, reason = "each backend compiles the same formulas")]
#![allow(clippy::indexing_slicing, reason = "indexes are limbs, lanes, or rows that the plan has counted")]
#![allow(clippy::needless_range_loop, reason = "iterator adapters lack the target features, which prevents inlining")]

mod plan;
pub(crate) mod scalars;

/// Repeats a block for each listed index, so that limbs stay in registers.
macro_rules! unrolled {
    ($index:ident, [$($value:literal),*], $body:block) => { $({ let $index: usize = $value; $body })* };
}

/// Defines a backend's module. Its macro `vectorized` gives functions the attribute that enables the target features.
macro_rules! backend {
    ($d:tt $name:ident, #[$features:meta], $count:literal lanes of $lanes:literal, $limbs:literal, [$($module:ident),*]) => {
        #[path = "vector"]
        pub(crate) mod $name {
            macro_rules! vectorized {
                ($d($d function:item)*) => { $d(#[$features] $d function)* };
            }
            const LANES: usize = $count;
            #[path = $lanes]
            #[allow(dead_code, reason = "each kind of limbs has its own multiplication")]
            mod lanes;
            #[path = $limbs]
            mod limbs;
            mod field;
            $(pub(crate) mod $module;)*
        }
    };
    ($d:tt $name:ident, #[$features:meta], $count:literal lanes of $lanes:literal, $limbs:literal) => {
        backend!($d $name, #[$features], $count lanes of $lanes, $limbs, [batch, curve, decompress, limits, multiscalar]);
    };
}

#[cfg(target_arch = "x86_64")]
backend!($ ifma, #[target_feature(enable = "avx512f,avx512ifma")], 8 lanes of "lanes/avx512.rs", "limbs51.rs");
#[cfg(target_arch = "x86_64")]
backend!($ avx512, #[target_feature(enable = "avx512f")], 8 lanes of "lanes/avx512.rs", "limbs26.rs");
#[cfg(target_arch = "x86_64")]
backend!($ avx2, #[target_feature(enable = "avx2")], 4 lanes of "lanes/avx2.rs", "limbs26.rs");

#[cfg(test)]
backend!($ emulated_ifma, #[cfg(test)], 8 lanes of "lanes/emulated.rs", "limbs51.rs");
#[cfg(test)]
backend!($ emulated_avx512, #[cfg(test)], 8 lanes of "lanes/emulated.rs", "limbs26.rs");
#[cfg(test)]
backend!($ emulated_avx2, #[cfg(test)], 4 lanes of "lanes/emulated.rs", "limbs26.rs");

#[cfg(test)]
backend!($ intervals51, #[allow(dead_code)], 1 lanes of "lanes/intervals.rs", "limbs51.rs", [bounds]);
#[cfg(test)]
backend!($ intervals26, #[allow(dead_code)], 1 lanes of "lanes/intervals.rs", "limbs26.rs", [bounds]);

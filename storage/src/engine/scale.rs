//! Smaller size limits for a whole process, with which a benchmark reaches an old store's shape in minutes.

use std::sync::OnceLock;

/// The divisors of capacities and of buffers.
static DIVISORS: OnceLock<[u64; 2]> = OnceLock::new();

/// Internal: divides the sizes of levels and caches by one factor, and those of write buffers and table files by another. Only
/// the first call counts, and it must come before any store is opened.
#[doc(hidden)]
pub fn divide_size_limits(capacities: u64, buffers: u64) {
    DIVISORS.get_or_init(|| [capacities.max(1), buffers.max(1)]);
}

/// The size of a level or a cache.
pub(crate) fn capacity(bytes: u64) -> u64 {
    DIVISORS.get().map_or(bytes, |[divisor, _]| bytes.div_ceil(*divisor))
}

/// The size of a write buffer or a table file.
pub(crate) fn buffer(bytes: u64) -> u64 {
    DIVISORS.get().map_or(bytes, |[_, divisor]| bytes.div_ceil(*divisor))
}

/// The size of something that grows with the number of table files.
pub(crate) fn with_files(bytes: u64) -> u64 {
    DIVISORS.get().map_or(bytes, |[capacities, buffers]| bytes.saturating_mul(*buffers).div_ceil(*capacities))
}

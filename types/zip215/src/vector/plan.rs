//! Splits scalars into signed digits, and sorts their points into a bucket for each window and magnitude.

use super::scalars::Words;
use std::cmp::Reverse;

const SCALAR_BITS: usize = 253;
const FACTOR_BITS: usize = 128;

/// Row 0 is the identity. The point of scalar `i` is row `2i + 2`, and its negative is the next row.
pub(super) struct Plan {
    /// The bits of a window.
    pub(super) width: usize,
    pub(super) windows: usize,
    /// By window, then by magnitude from 1.
    pub(super) buckets: Vec<Bucket>,
    /// The buckets that have points. In this order, neighbouring lanes finish at about the same time.
    pub(super) longest_first: Vec<usize>,
    /// Every list ends in link 0, which repeats the identity.
    links: Vec<Link>,
}

/// A linked list of rows.
#[derive(Clone, Copy, Default)]
pub(super) struct Bucket {
    pub(super) first: u32,
    pub(super) length: u32,
}

#[derive(Clone, Copy, Default)]
struct Link {
    row: u32,
    next: u32,
}

/// The top window has a spare bit, so its digit is never negative.
const fn windows_of(bits: usize, width: usize) -> usize {
    bits / width + 1
}

impl Plan {
    /// The scalars are below 2^253.
    pub(super) fn new(scalars: &[Words]) -> Self {
        let is_short = |scalar: &Words| matches!(scalar, [_, _, 0, 0]);
        let short = scalars.iter().filter(|scalar| is_short(scalar)).count();
        let digits =
            |width| short * windows_of(FACTOR_BITS, width) + (scalars.len() - short) * windows_of(SCALAR_BITS, width);
        // A digit costs one addition, and a bucket two.
        let width =
            (2..=12).min_by_key(|&width| digits(width) + (windows_of(SCALAR_BITS, width) << width)).unwrap_or(2);
        assert!(digits(width) < u32::MAX as usize, "too many signatures for one batch");
        let (windows, half) = (windows_of(SCALAR_BITS, width), 1 << (width - 1));
        let mut buckets = vec![Bucket::default(); windows * half];
        let mut links = Vec::with_capacity(digits(width) + 1);
        links.push(Link::default());
        for (i, scalar @ &[a, b, c, d]) in scalars.iter().enumerate() {
            let pairs = [(a, b), (b, c), (c, d), (d, 0)].map(|(low, high)| u128::from(high) << 64 | u128::from(low));
            let mut borrow = 0;
            for window in 0..if is_short(scalar) { windows_of(FACTOR_BITS, width) } else { windows } {
                let bit = window * width;
                let digit = ((pairs[bit / 64] >> (bit % 64)) as usize & (2 * half - 1)) + borrow;
                // A digit above half becomes negative, and the next one makes up for it.
                borrow = usize::from(digit > half);
                let magnitude = digit.min(2 * half - digit);
                if magnitude != 0 {
                    let bucket = &mut buckets[window * half + magnitude - 1];
                    let link = Link { row: (2 * i + 2 + borrow) as u32, next: bucket.first };
                    *bucket = Bucket { first: links.len() as u32, length: bucket.length + 1 };
                    links.push(link);
                }
            }
        }
        let mut longest_first: Vec<_> = (0..buckets.len()).filter(|&bucket| buckets[bucket].length > 0).collect();
        longest_first.sort_unstable_by_key(|&bucket| Reverse(buckets[bucket].length));
        Self { width, windows, buckets, longest_first, links }
    }

    pub(super) const fn buckets_per_window(&self) -> usize {
        1 << (self.width - 1)
    }

    /// Takes one row from each of some lists.
    #[inline]
    pub(super) fn next_rows<const LANES: usize>(&self, cursors: &mut [u32; LANES]) -> [usize; LANES] {
        std::array::from_fn(|lane| {
            let Link { row, next } = self.links[cursors[lane] as usize];
            cursors[lane] = next;
            row as usize
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use num_bigint::BigInt;

    #[test]
    fn the_digits_add_up_to_the_scalars_at_every_width() {
        let (ones, mut widths) = (u64::MAX, std::collections::BTreeSet::new());
        let extremes = [
            [ones, ones, ones, ones >> 3],
            [ones, ones, 0, 0],
            [0, 1 << 63, 0, 0],
            [0, 0, 1, 0],
            [ones, ones, ones, 0],
            [0, 0, 0, 1 << 60],
            [0; 4],
        ];
        for count in (0..30).map(|step| 1.45f64.powi(step) as usize) {
            let scalars: Vec<_> = extremes.into_iter().cycle().take(count).collect();
            let (plan, mut sums) = (Plan::new(&scalars), vec![BigInt::ZERO; count]);
            for &bucket in &plan.longest_first {
                let (window, magnitude) = (bucket / plan.buckets_per_window(), bucket % plan.buckets_per_window() + 1);
                let (weight, mut cursor) =
                    (BigInt::from(magnitude) << (window * plan.width), [plan.buckets[bucket].first]);
                for _ in 0..plan.buckets[bucket].length {
                    let [row] = plan.next_rows(&mut cursor);
                    sums[row / 2 - 1] += &weight * if row % 2 == 0 { 1 } else { -1 };
                }
                assert_eq!(cursor, [0]);
            }
            let expected = extremes.map(|words| words.iter().rfold(BigInt::ZERO, |sum, word| (sum << 64) + word));
            assert!(sums.iter().eq(expected.iter().cycle().take(count)), "width {}", plan.width);
            widths.insert(plan.width);
        }
        assert_eq!(widths, (2..=12).collect());
    }
}

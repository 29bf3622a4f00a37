//! Multiscalar multiplication by Pippenger's method: a lane adds up one bucket, and later weighs the buckets of one window.
//!
//! A single point is stored as a *row* of consecutive words. Transposing any `LANES` rows puts one point in each lane.

use super::LANES;
use super::curve::{Addend, Point, add_affine, add_point, double, extended, identity};
use super::field::{Element, carried, pack, unpack, wide};
use super::lanes::{Vector, splat, transpose};
use crate::vector::plan::Plan;
use std::array::from_fn;

pub(super) type AddendRow = [Vector; 15usize.div_ceil(LANES)];
type PointRow = [Vector; 20usize.div_ceil(LANES)];

vectorized!(
    /// The row of each lane.
    #[inline]
    pub(super) fn to_rows<const N: usize, const ROW: usize>(elements: &[Element; N]) -> [[Vector; ROW]; LANES] {
        let mut words = [[splat(0); LANES]; ROW];
        for i in 0..N {
            words.as_flattened_mut().as_chunks_mut().0[i] = pack(&elements[i]);
        }
        let mut rows = [[splat(0); ROW]; LANES];
        for part in 0..ROW {
            let block = transpose(words[part]);
            for lane in 0..LANES {
                rows[lane][part] = block[lane];
            }
        }
        rows
    }

    /// The words of the rows at some indexes, one row in each lane.
    #[inline]
    fn gather<const ROW: usize>(rows: &[[Vector; ROW]], indexes: [usize; LANES]) -> [[Vector; LANES]; ROW] {
        let mut words = [[splat(0); LANES]; ROW];
        unrolled!(part, [0, 1, 2, 3, 4], {
            if let Some(block) = words.get_mut(part) {
                for lane in 0..LANES {
                    block[lane] = rows[indexes[lane]][part % ROW];
                }
                *block = transpose(*block);
            }
        });
        words
    }

    #[inline]
    fn gather_addends(rows: &[AddendRow], indexes: [usize; LANES]) -> Addend {
        let words = gather(rows, indexes);
        let packed = words.as_flattened().as_chunks().0;
        [unpack(&packed[0]), unpack(&packed[1]), unpack(&packed[2])]
    }

    fn gather_points(rows: &[PointRow], indexes: [usize; LANES]) -> Point {
        let words = gather(rows, indexes);
        let coordinate = |i: usize| wide(&unpack(&words.as_flattened().as_chunks().0[i]));
        [coordinate(0), coordinate(1), coordinate(2), coordinate(3)]
    }

    fn point_rows([x, y, z, t]: &Point) -> [PointRow; LANES] {
        to_rows(&[carried(x), carried(y), carried(z), carried(t)])
    }

    /// The sums of the buckets, and the index of each bucket's sum. Empty buckets share the identity, at index 0.
    #[inline(never)]
    fn bucket_sums(rows: &[AddendRow], plan: &Plan) -> (Vec<PointRow>, Vec<usize>) {
        let mut total = extended(&identity());
        let mut sums = Vec::with_capacity(plan.longest_first.len() + LANES);
        sums.push(point_rows(&total)[0]);
        let mut indexes = vec![0; plan.windows.next_multiple_of(LANES) * plan.buckets_per_window()];
        for group in plan.longest_first.chunks(LANES) {
            let mut cursors = [0; LANES];
            for (lane, &bucket) in group.iter().enumerate() {
                cursors[lane] = plan.buckets[bucket].first;
                indexes[bucket] = sums.len() + lane;
            }
            for turn in 0..plan.buckets[group[0]].length {
                let addend = gather_addends(rows, plan.next_rows(&mut cursors));
                if turn == 0 { total = extended(&addend) } else { add_affine(&mut total, &addend) }
            }
            sums.extend(point_rows(&total));
        }
        (sums, indexes)
    }

    /// For each window, the sum of its buckets times their magnitudes, as a sum of running sums.
    #[inline(never)]
    fn window_sums(sums: &[PointRow], indexes: &[usize], buckets: usize) -> Vec<PointRow> {
        let mut windows = Vec::with_capacity(indexes.len() / buckets);
        for group in indexes.chunks(LANES * buckets) {
            let sum_of = |bucket: usize| gather_points(sums, from_fn(|lane| group[lane * buckets + bucket]));
            let mut running = sum_of(buckets - 1);
            let mut total = running;
            for bucket in (0..buckets - 1).rev() {
                add_point(&mut running, &sum_of(bucket));
                add_point(&mut total, &running);
            }
            windows.extend(point_rows(&total));
        }
        windows
    }

    /// The sum of the plan's scalars times their points, in every lane. [`Plan`] gives the order of the rows.
    pub(super) fn multiply(rows: &[AddendRow], plan: &Plan) -> Point {
        let (sums, indexes) = bucket_sums(rows, plan);
        let windows = window_sums(&sums, &indexes, plan.buckets_per_window());
        // All lanes do the same work here. This fixed cost is why dalek is faster for small batches.
        let mut total = gather_points(&windows, [plan.windows - 1; LANES]);
        for window in (0..plan.windows - 1).rev() {
            for _ in 0..plan.width {
                double(&mut total);
            }
            add_point(&mut total, &gather_points(&windows, [window; LANES]));
        }
        total
    }
);

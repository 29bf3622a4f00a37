//! The overlay's index from keys to slots: a hash table without a seed, and a tree for the keys that collide too often.
//!
//! It is never iterated, so no result depends on the hash. Keys that were chosen to collide cost as much as in a tree alone.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use syndic_types::state::StateKey;

/// A key is in one of so many consecutive cells, or in the tree.
const PROBES: usize = 8;
/// Enough for the dry run of a payment.
const CELLS_MIN: usize = 64;

#[derive(Default)]
pub(super) struct Slots {
    /// The key of each slot.
    keys: Vec<StateKey>,
    /// A power of two of them, at most half in use. Each has the high bits of a key's hash, and its slot.
    cells: Vec<Option<(u16, u32)>>,
    collided: BTreeMap<StateKey, usize>,
}

impl Slots {
    /// Makes room for so many more keys.
    pub(super) fn reserve(&mut self, more: usize) {
        let cells = self.keys.len().saturating_add(more).saturating_mul(2).max(CELLS_MIN);
        if cells > self.cells.len() {
            let cells = cells.next_power_of_two();
            let larger =
                Self { keys: Vec::with_capacity(cells / 2), cells: vec![None; cells], collided: BTreeMap::new() };
            for key in &std::mem::replace(self, larger).keys {
                self.of(key);
            }
        }
    }

    /// The slot of a key. A new key gets the next one.
    pub(super) fn of(&mut self, key: &StateKey) -> usize {
        self.reserve(1);
        let (mut hasher, next, mask) = (Folded(0), self.keys.len(), self.cells.len().saturating_sub(1));
        key.hash(&mut hasher);
        let tag = (hasher.0 >> 48) as u16;
        for probe in 0..PROBES {
            match (self.cells.get_mut((hasher.0 as usize).wrapping_add(probe) & mask), u32::try_from(next)) {
                (Some(Some((own, slot))), _) if *own == tag && self.keys.get(*slot as usize) == Some(key) => {
                    return *slot as usize;
                }
                (Some(cell @ None), Ok(slot)) => {
                    *cell = Some((tag, slot));
                    self.keys.push(*key);
                    return next;
                }
                _ => {}
            }
        }
        *self.collided.entry(*key).or_insert_with(|| {
            self.keys.push(*key);
            next
        })
    }
}

/// Multiplies each word by an odd constant, and folds the halves of the product together.
struct Folded(u64);

impl Hasher for Folded {
    fn finish(&self) -> u64 {
        self.0
    }

    #[inline]
    fn write(&mut self, bytes: &[u8]) {
        let (words, rest) = bytes.as_chunks();
        words.iter().for_each(|word| self.write_u64(u64::from_le_bytes(*word)));
        if !rest.is_empty() {
            self.write_u64(rest.iter().fold(0, |word, byte| word << 8 | u64::from(*byte)));
        }
    }

    #[inline]
    fn write_u64(&mut self, word: u64) {
        let product = u128::from(self.0 ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        self.0 = product as u64 ^ (product >> 64) as u64;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_key_keeps_its_slot_through_growth_and_collisions() {
        let collides = |key: &StateKey| {
            let mut hasher = Folded(0);
            key.hash(&mut hasher);
            hasher.0.is_multiple_of(1024)
        };
        let crowd = (0..).map(StateKey::Ending).filter(collides).take(50);
        let (keys, mut slots): (Vec<_>, _) =
            (crowd.chain((0..400).map(StateKey::TransactionIds)).collect(), Slots::default());
        for _ in 0..2 {
            assert!(keys.iter().map(|key| slots.of(key)).eq(0..keys.len()));
        }
        assert!(slots.collided.len() >= 50 - PROBES);
    }
}

//! A map that only grows, in which each key keeps an index: a hash table without a seed, and a tree for the keys that collide
//! too often.
//!
//! No result depends on the hash. Keys that were chosen to collide cost as much as in a tree alone.
#![allow(clippy::indexing_slicing, reason = "an index is that of an entry, and entries are never removed")]

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

/// A key is in one of so many consecutive cells, or in the tree.
const PROBES: usize = 8;
/// So few entries are searched without cells, as in the dry run of a payment.
const LINEAR_MAX: usize = 4;

pub(crate) struct IndexMap<K, V> {
    entries: Vec<(K, V)>,
    /// A power of two of them, at most half in use. Each has a tag from a key's hash, which is never zero, and its index.
    cells: Vec<(u32, u32)>,
    /// `None` while it is empty, which makes a small map cheaper to drop.
    collided: Option<BTreeMap<K, usize>>,
}

impl<K, V> Default for IndexMap<K, V> {
    fn default() -> Self {
        Self { entries: Vec::new(), cells: Vec::new(), collided: None }
    }
}

impl<K: Ord, V> IndexMap<K, V> {
    pub(crate) const fn len(&self) -> usize {
        self.entries.len()
    }

    #[inline]
    pub(crate) fn at(&self, index: usize) -> &V {
        &self.entries[index].1
    }

    #[inline]
    pub(crate) fn at_mut(&mut self, index: usize) -> &mut V {
        &mut self.entries[index].1
    }

    pub(crate) fn values(&self) -> impl Iterator<Item = &V> {
        self.entries.iter().map(|(_, value)| value)
    }

    /// Some entries, in the order of their keys.
    pub(crate) fn sorted(&mut self, is_wanted: fn(&V) -> bool) -> impl Iterator<Item = (&K, &mut V)> {
        let mut wanted: Vec<_> = self.entries.iter_mut().filter(|(_, value)| is_wanted(value)).collect();
        wanted.sort_unstable_by(|one, other| Ord::cmp(&one.0, &other.0));
        wanted.into_iter().map(|(key, value)| (&*key, value))
    }
}

impl<K: Hash + Ord + Copy, V: Default> IndexMap<K, V> {
    /// A key's tag, and the cells in which it may be.
    #[inline]
    fn probe(&self, key: &K) -> (u32, impl Iterator<Item = usize> + use<K, V>) {
        let (mut hasher, mask) = (Folded(0), self.cells.len().wrapping_sub(1));
        key.hash(&mut hasher);
        let hash = hasher.finish();
        ((hash >> 32) as u32 | 1, (0..PROBES).map(move |probe| (hash as usize).wrapping_add(probe) & mask))
    }

    #[inline]
    pub(crate) fn find(&self, key: &K) -> Option<usize> {
        if self.cells.is_empty() {
            return self.entries.iter().position(|(own, _)| own == key);
        }
        let (tag, cells) = self.probe(key);
        for (own, index) in cells.map(|cell| self.cells[cell]) {
            if own == tag && self.entries[index as usize].0 == *key {
                return Some(index as usize);
            } else if own == 0 {
                return None;
            }
        }
        self.collided.as_ref()?.get(key).copied()
    }

    /// The index of a key, and whether it is new. A new key gets the default value.
    #[inline]
    pub(crate) fn entry(&mut self, key: &K) -> (usize, bool) {
        self.find(key).map_or_else(|| (self.push(key), true), |index| (index, false))
    }

    pub(crate) fn or_default(&mut self, key: &K) -> &mut V {
        let (index, _) = self.entry(key);
        self.at_mut(index)
    }

    #[inline(never)]
    fn push(&mut self, key: &K) -> usize {
        let index = self.entries.len();
        self.entries.push((*key, V::default()));
        if self.entries.len() < self.cells.len() / 2 {
            self.place(index);
        } else if index >= LINEAR_MAX {
            (self.cells, self.collided) = (vec![(0, 0); index.saturating_mul(8).next_power_of_two()], None);
            self.entries.reserve((self.cells.len() / 2).saturating_sub(self.entries.len()));
            (0..=index).for_each(|index| self.place(index));
        }
        index
    }

    fn place(&mut self, index: usize) {
        let key = &self.entries[index].0;
        let (tag, mut cells) = self.probe(key);
        match cells.find(|cell| self.cells[*cell].0 == 0) {
            // Memory ends long before 2^32 entries.
            Some(cell) => self.cells[cell] = (tag, index as u32),
            None => drop(self.collided.get_or_insert_default().insert(*key, index)),
        }
    }
}

/// Multiplies each word by an odd constant, and folds the halves of the product together.
struct Folded(u64);

impl Hasher for Folded {
    fn finish(&self) -> u64 {
        self.0
    }

    /// Lengths of arrays and discriminants need no round of their own.
    #[inline(always)]
    fn write_usize(&mut self, word: usize) {
        self.0 = self.0.rotate_left(8) ^ word as u64;
    }

    #[inline(always)]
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
    use syndic_types::state::StateKey;

    #[test]
    fn every_key_keeps_its_index_through_growth_and_collisions() {
        let collides = |key: &StateKey| {
            let mut hasher = Folded(0);
            key.hash(&mut hasher);
            hasher.0.is_multiple_of(2048)
        };
        let crowd = (0..).map(StateKey::Ending).filter(collides).take(50);
        let (keys, mut map): (Vec<_>, IndexMap<_, ()>) =
            (crowd.chain((0..400).map(StateKey::TransactionIds)).collect(), IndexMap::default());
        for is_new in [true, false] {
            assert!(keys.iter().map(|key| map.entry(key)).eq((0..keys.len()).map(|index| (index, is_new))));
        }
        assert!(map.collided.unwrap().len() >= 50 - PROBES);
    }
}

//! A cache with a size in bytes, for pages of the state tree and for long state values.
//!
//! It has two generations. What is asked for moves to the young one; when that is full, the old one is dropped.
//! Pinned values stay until they are replaced, and take their room from the generations.

use foldhash::fast::RandomState;
use std::collections::HashMap;
use std::hash::{BuildHasher, Hash};
use std::sync::{Mutex, MutexGuard, PoisonError};

/// Readers rarely meet at one of so many locks.
const SHARDS: usize = 16;

/// Values with their sizes, and the sum of those.
struct Generation<K, V>(HashMap<K, (V, usize), RandomState>, usize);

impl<K, V> Default for Generation<K, V> {
    fn default() -> Self {
        Self(HashMap::default(), 0)
    }
}

impl<K: Hash + Eq, V> Generation<K, V> {
    fn remove(&mut self, key: &K) -> Option<(V, usize)> {
        self.0.remove(key).inspect(|(_, bytes)| self.1 -= bytes)
    }
}

struct Shard<K, V> {
    pinned: Generation<K, V>,
    young: Generation<K, V>,
    old: Generation<K, V>,
}

impl<K: Hash + Eq, V> Shard<K, V> {
    fn remove(&mut self, key: &K) {
        self.pinned.remove(key);
        self.young.remove(key);
        self.old.remove(key);
    }

    const fn bytes(&self) -> usize {
        self.pinned.1 + self.young.1 + self.old.1
    }
}

pub(crate) struct Cache<K, V> {
    shards: [Mutex<Shard<K, V>>; SHARDS],
    hasher: RandomState,
    shard_bytes: usize,
}

impl<K: Hash + Eq + Copy, V: Clone> Cache<K, V> {
    pub(crate) fn new(bytes: usize) -> Self {
        let shard =
            || Shard { pinned: Generation::default(), young: Generation::default(), old: Generation::default() };
        let shards = std::array::from_fn(|_| Mutex::new(shard()));
        Self { shards, hasher: RandomState::default(), shard_bytes: bytes / SHARDS }
    }

    fn shard(&self, key: &K) -> Option<MutexGuard<'_, Shard<K, V>>> {
        self.shards.get(self.hasher.hash_one(key) as usize % SHARDS).map(lock)
    }

    /// The value, if the cache has it.
    pub(crate) fn get(&self, key: &K) -> Option<V> {
        let mut shard = self.shard(key)?;
        if let Some((value, _)) = shard.pinned.0.get(key).or_else(|| shard.young.0.get(key)) {
            return Some(value.clone());
        }
        let (value, bytes) = shard.old.remove(key)?;
        self.insert(&mut shard, *key, value.clone(), bytes);
        Some(value)
    }

    /// Keeps a value that takes so many bytes, in place of an earlier one.
    pub(crate) fn keep(&self, key: K, value: V, bytes: usize) {
        if let Some(mut shard) = self.shard(&key) {
            shard.remove(&key);
            self.insert(&mut shard, key, value, bytes);
        }
    }

    /// The same, but the value is not evicted, provided that all pinned values fit in three quarters of the cache.
    pub(crate) fn pin(&self, key: K, value: V, bytes: usize) {
        let Some(mut shard) = self.shard(&key) else { return };
        shard.remove(&key);
        if shard.pinned.1 + bytes > self.shard_bytes / 4 * 3 {
            return self.insert(&mut shard, key, value, bytes);
        }
        shard.pinned.1 += bytes;
        shard.pinned.0.insert(key, (value, bytes));
        if shard.bytes() > self.shard_bytes {
            shard.old = std::mem::take(&mut shard.young);
        }
    }

    fn insert(&self, shard: &mut Shard<K, V>, key: K, value: V, bytes: usize) {
        if shard.young.1 + bytes > (self.shard_bytes - shard.pinned.1) / 2 || shard.bytes() + bytes > self.shard_bytes {
            shard.old = std::mem::take(&mut shard.young);
        }
        shard.young.1 += bytes;
        shard.young.0.insert(key, (value, bytes));
    }

    /// The size of all values.
    pub(crate) fn bytes(&self) -> usize {
        self.shards.iter().map(lock).map(|shard| shard.bytes()).sum()
    }
}

/// No code panics while it holds a shard, so what a poisoned one holds is whole.
fn lock<T>(shard: &Mutex<T>) -> MutexGuard<'_, T> {
    shard.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_used_stays_and_the_rest_goes() {
        const BYTES: usize = 1024 * 1024;
        let cache = Cache::new(BYTES);
        cache.keep(0, 0, 100);
        for number in 1..100_000usize {
            cache.keep(number, number, number % 500);
            assert_eq!(cache.get(&0), Some(0), "{number}");
        }
        assert_eq!(cache.get(&1), None);
        assert!((BYTES / 3..=BYTES).contains(&cache.bytes()), "{}", cache.bytes());
    }

    #[test]
    fn pinned_values_outlast_the_others_within_the_size() {
        const BYTES: usize = 1024 * 1024;
        let cache = Cache::new(BYTES);
        (0..1_000usize).for_each(|number| cache.pin(number, number, 100));
        for number in 1_000..100_000 {
            if number % 3 == 0 {
                cache.pin(number, number, 100)
            } else {
                cache.keep(number, number, 400)
            }
            assert!(cache.bytes() <= BYTES, "{number}");
        }
        assert!((0..1_000).all(|number| cache.get(&number) == Some(number)));
        assert_eq!((cache.get(&1_000), cache.get(&99_998)), (None, Some(99_998)));
        cache.keep(0, 7, 100);
        assert_eq!(cache.get(&0), Some(7));
    }

    #[test]
    fn a_replaced_value_never_comes_back() {
        let cache = Cache::new(SHARDS * 2 * 300);
        for round in 0..200 {
            (0..40).for_each(|key| cache.keep(key, round, 100));
            assert!((0..40).all(|key| cache.get(&key).is_none_or(|value| value == round)));
        }
    }
}

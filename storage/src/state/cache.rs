//! Values of the state that were read lately and are too long for the state tree to keep, in memory, by their digests:
//! what a digest stands for never changes.
//!
//! - two generations: what is asked for moves to the young one; when that is full, the old one goes. So what is
//!   used stays, at a constant cost.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use syndic_types::codec::encoded_length;
use syndic_types::hash::Digest;
use syndic_types::state::StateValue;

/// What one generation takes, in all shards, in bytes: institutions, parameters, accounts with many keys.
const GENERATION_BYTES_MAX: usize = 8 * 1024 * 1024;
/// What an entry takes beside twice its encoding. Most are short; an auction with all its sealed bids has some ten thousand bytes.
const ENTRY_BYTES: usize = 300;
/// Readers rarely meet at one of so many locks.
const SHARDS: usize = 16;
const SHARD_BYTES_MAX: usize = GENERATION_BYTES_MAX / SHARDS;

#[derive(Default)]
struct Shard {
    young: HashMap<Digest, StateValue>,
    young_bytes: usize,
    old: HashMap<Digest, StateValue>,
}

#[derive(Default)]
pub(crate) struct StateCache {
    shards: [Mutex<Shard>; SHARDS],
}

impl StateCache {
    fn shard(&self, digest: &Digest) -> Option<MutexGuard<'_, Shard>> {
        let [first, ..] = *digest.as_bytes();
        let shard = self.shards.get(usize::from(first) % SHARDS)?;
        // No code panics while it holds a shard, so what a poisoned one holds is whole.
        Some(shard.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// The value, if the cache has it.
    pub(crate) fn get(&self, digest: &Digest) -> Option<StateValue> {
        let mut shard = self.shard(digest)?;
        if let Some(value) = shard.young.get(digest) {
            return Some(value.clone());
        }
        let value = shard.old.remove(digest)?;
        shard.keep(*digest, value.clone());
        Some(value)
    }

    /// Keeps what a reader found.
    pub(crate) fn keep(&self, digest: Digest, value: StateValue) {
        if let Some(mut shard) = self.shard(&digest) {
            shard.keep(digest, value);
        }
    }
}

impl Shard {
    fn keep(&mut self, digest: Digest, value: StateValue) {
        if self.young_bytes >= SHARD_BYTES_MAX {
            (self.old, self.young_bytes) = (std::mem::take(&mut self.young), 0);
        }
        let bytes = encoded_length(&value).saturating_mul(2).saturating_add(ENTRY_BYTES);
        self.young_bytes = self.young_bytes.saturating_add(bytes);
        self.young.insert(digest, value);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::hash::{Context, hash};

    const GENERATION_ENTRIES_MAX: usize = GENERATION_BYTES_MAX / ENTRY_BYTES;

    #[test]
    fn of_long_values_fewer_are_kept() {
        let institutions = vec!["AB".parse().unwrap(); syndic_types::institution::INSTITUTIONS_MAX].try_into().unwrap();
        let version = syndic_types::codec::Version;
        let value = StateValue::Roster(syndic_types::state::RosterState { version, institutions, proposals: 0 });
        let mut shard = Shard::default();
        (0..10_000usize).for_each(|number| shard.keep(hash(Context::StateValue, &number.to_be_bytes()), value.clone()));
        assert!((shard.old.len() - 1) * 2 * encoded_length(&value) <= SHARD_BYTES_MAX, "{}", shard.old.len());
    }

    #[test]
    fn what_is_used_stays_and_the_rest_goes() {
        let cache = StateCache::default();
        let state = syndic_types::state::EndingState { version: syndic_types::codec::Version, noted: 1, cleared: 0 };
        let value = StateValue::Ending(state);
        let digest = |number: usize| hash(Context::StateValue, &number.to_be_bytes());
        cache.keep(digest(0), value.clone());
        for number in 1..8 * GENERATION_ENTRIES_MAX {
            cache.keep(digest(number), value.clone());
            if number % 256 == 0 {
                assert_eq!(cache.get(&digest(0)), Some(value.clone()), "{number}");
            }
        }
        assert_eq!(cache.get(&digest(1)), None);
        let held = |shard: &Mutex<Shard>| shard.lock().map(|shard| shard.young.len() + shard.old.len()).unwrap();
        assert!(cache.shards.iter().map(held).sum::<usize>() <= 2 * GENERATION_ENTRIES_MAX);
    }
}

//! The store of used order keys and idempotency keys, which are not in the state tree.
//!
//! - A block's keys are in its run, and so in its atomic write. From the runs they move to the newest generation.
//! - A generation takes keys for half of their retention, so a lookup meets three or four of them at any age of the chain.
//! - Chain time alone decides whether a key is retained. A generation is dropped only after a later day is durable.

use crate::chain::store::ChainStore;
use crate::engine::database::{Database, Db, Generation, KeyRange, RawEntry};
use crate::engine::error::StorageError;
use crate::engine::options::Reads;
use crate::engine::sorted_run::{Change, Scattered};
use crate::engine::table::Table;
use crate::tables::state::State;
use rocksdb::{IteratorMode, SnapshotWithThreadMode};
use std::collections::BTreeMap;
use syndic_types::codec;
use syndic_types::families::payment_order::Key;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};
use syndic_types::used_keys::{self, KeySum};

pub(crate) const KEYS_DIFFER: &str = "its order keys and idempotency keys do not match their digests in the state";

/// A key sets three bits of one word. About one new key in a thousand passes when the runs are at their fullest.
const RECENT_BITS: usize = 1 << 22;

/// Bounds the memory for digests that a peer made up: 90 years of them.
const DAYS_MAX: usize = 1 << 15;

/// The used keys in the runs. They are encoded like the state.
pub(crate) struct UsedKeys;

impl Table for UsedKeys {
    const NAME: &'static str = "used_keys";
    const READS: Reads = Reads::Misses;
    type Key = StateKey;
    type Value = StateValue;

    fn encode_key(key: &StateKey) -> Vec<u8> {
        State::encode_key(key)
    }

    fn decode_key(bytes: &[u8]) -> Option<StateKey> {
        State::decode_key(bytes)
    }

    fn encode_value(value: &StateValue) -> Vec<u8> {
        State::encode_value(value)
    }

    fn decode_value(bytes: &[u8]) -> Result<StateValue, String> {
        codec::decode_trusted(bytes).map_err(|error| error.to_string())
    }
}

impl Scattered for UsedKeys {
    const TAG: u8 = 3;
}

impl ChainStore {
    /// Sets the memory for finding used order keys and idempotency keys, in bytes.
    pub fn set_key_cache(&self, bytes: usize) {
        self.database.set_key_memory(bytes);
    }
}

/// The range of all used keys.
pub(crate) fn all() -> KeyRange {
    KeyRange { is_read_once: true, ..KeyRange::prefix(KeyPrefix::PaymentOrder.as_bytes()) }
}

/// Decodes a stored value; `None` if its key is not retained at `now`.
pub(crate) fn retained(database: &Database, value: &[u8], now: Timestamp) -> Result<Option<StateValue>, StorageError> {
    let value = database.decode::<UsedKeys>(value)?;
    Ok((last_day(database, &value)? >= used_keys::day_of(now)).then_some(value))
}

fn last_day(database: &Database, value: &StateValue) -> Result<u64, StorageError> {
    used_keys::last_day(value).ok_or_else(|| database.damaged("a used key has a value of another kind"))
}

/// Stores the keys of some runs, and drops the generations that have ended. The block of time `now` must be durable.
pub(crate) fn write(database: &Database, keys: &[Change<'_>], now: Timestamp) -> Result<(), StorageError> {
    let (today, mut last) = (used_keys::day_of(now), None);
    for (_, value) in keys {
        last = last.max(Some(last_day(database, &database.decode::<UsedKeys>(value.unwrap_or_default())?)?));
    }
    let _frozen = database.freeze_generations();
    if let Some(last) = last {
        // Under universal compaction, RocksDB 7 can place an ingested file that does not overlap a level behind older values
        // of its keys (facebook/rocksdb#12257). A lowest and a highest key make all files overlap.
        let [low, high]: [Change<'_>; 2] = [(&[u8::MIN], Some(&[])), (&[u8::MAX], Some(&[]))];
        database.add_expiring(&[&[low], keys, &[high]].concat(), last, last.saturating_sub(today) / 2)?;
    }
    database.drop_generations_before(today)
}

/// Sets each value that is `None` to the newest one that the generations have for its key.
pub(crate) fn find_each(
    database: &Database,
    keys: &[impl AsRef<[u8]>],
    values: &mut [Option<Vec<u8>>],
) -> Result<(), StorageError> {
    // Before RocksDB 9, MultiGet can answer a repeated key wrongly (facebook/rocksdb#12295).
    let mut asked: Vec<(&[u8], _)> = keys.iter().map(AsRef::as_ref).zip(values).collect();
    asked.sort_unstable_by_key(|(key, _)| *key);
    let mut distinct: Vec<&[u8]> = asked.iter().map(|(key, _)| *key).collect();
    distinct.dedup();
    for Generation { family, .. } in database.generations()? {
        let answers = database.library().batched_multi_get_cf(&family, &distinct, true);
        for (same, found) in asked.chunk_by_mut(|one, next| one.0 == next.0).zip(answers) {
            if let Some(found) = found.map_err(|error| database.error(&error))? {
                for (_, value) in same {
                    value.get_or_insert_with(|| found.to_vec());
                }
            }
        }
    }
    Ok(())
}

/// The entries of a range in some generations, ascending, each key with its newest value.
pub(crate) fn scan<'a>(
    database: &'a Database,
    snapshot: &'a SnapshotWithThreadMode<'_, Db>,
    generations: &[Generation<'_>],
    range: &KeyRange,
) -> impl Iterator<Item = Result<RawEntry, StorageError>> + use<'a> {
    let open =
        |each: &Generation<'_>| snapshot.iterator_cf_opt(&each.family, range.read_options(), IteratorMode::Start);
    let mut sources: Vec<_> = generations.iter().map(|each| open(each).peekable()).collect();
    std::iter::from_fn(move || {
        // An error sorts before any key.
        let heads = sources.iter_mut().enumerate();
        let heads = heads.filter_map(|(age, source)| Some((source.peek()?.as_ref().ok().map(|(key, _)| key), age)));
        let (_, age) = heads.min()?;
        let entry = sources.get_mut(age)?.next()?;
        for older in sources.iter_mut().skip(age + 1) {
            older.next_if(|other| matches!((other, &entry), (Ok((other, _)), Ok((key, _))) if other == key));
        }
        Some(entry.map_err(|error| database.error(&error)))
    })
}

/// A filter of the keys in the runs, so that a new key needs no binary search in each.
pub(crate) struct RecentKeys {
    /// For all runs.
    all: Vec<u64>,
    /// For the runs that are not being written to the tables.
    staying: Vec<u64>,
}

impl Default for RecentKeys {
    fn default() -> Self {
        Self { all: vec![0; RECENT_BITS / 64], staying: vec![0; RECENT_BITS / 64] }
    }
}

impl RecentKeys {
    /// A key ends with a digest or with the slot of a payment identity. The last bytes of such a slot are nearly always the
    /// same, so all 32 are mixed.
    fn word_and_bits(key: &[u8]) -> (usize, u64) {
        let (words, _) = key.last_chunk::<32>().map_or(key, <[u8; 32]>::as_slice).as_chunks::<8>();
        let mix = |sum: u64, word: &[u8; 8]| {
            (sum ^ u64::from_le_bytes(*word)).wrapping_mul(0x9e37_79b9_7f4a_7c15).rotate_left(32)
        };
        let [a, b, c, _, word @ ..] = words.iter().fold(0, mix).to_be_bytes();
        (u32::from_le_bytes(word) as usize % (RECENT_BITS / 64), 1 << (a % 64) | 1 << (b % 64) | 1 << (c % 64))
    }

    pub(crate) fn insert(&mut self, key: &[u8]) {
        let (word, bits) = Self::word_and_bits(key);
        self.all.get_mut(word).into_iter().chain(self.staying.get_mut(word)).for_each(|word| *word |= bits);
    }

    pub(crate) fn may_contain(&self, key: &[u8]) -> bool {
        let (word, bits) = Self::word_and_bits(key);
        self.all.get(word).is_none_or(|word| word & bits == bits)
    }

    /// All runs so far are being written to the tables.
    pub(crate) fn leave(&mut self) {
        self.staying.fill(0);
    }

    /// The tables have them.
    pub(crate) fn forget(&mut self) {
        self.all.clone_from(&self.staying);
    }
}

/// Compares used keys with the digests in the state tree, which must come first.
pub(crate) struct KeyCheck {
    today: u64,
    /// Each day's digest, less the keys that were seen.
    unseen: BTreeMap<u64, KeySum>,
    prefix: KeyPrefix,
}

impl KeyCheck {
    pub(crate) fn at(now: Timestamp) -> Self {
        Self { today: used_keys::day_of(now), unseen: BTreeMap::new(), prefix: used_keys::days_prefix() }
    }

    /// Takes any encoded entry of the state tree.
    pub(crate) fn expect(&mut self, key: &[u8], value: &[u8]) {
        if key.starts_with(self.prefix.as_bytes())
            && let Some(StateKey::PaymentOrder(Key::Day(day))) = State::decode_key(key)
            && day >= self.today
            && self.unseen.len() < DAYS_MAX
            && let Some(digest) = State::decode_value(value).ok().as_ref().and_then(used_keys::key_day)
        {
            self.unseen.entry(day).or_default().add_day(digest);
        }
    }

    /// Takes an encoded used key. Returns false if no digest can cover it.
    pub(crate) fn take(&mut self, key: &[u8], value: &[u8]) -> bool {
        let day = UsedKeys::decode_value(value).ok().as_ref().and_then(used_keys::last_day);
        day.and_then(|day| self.unseen.get_mut(&day)).map(|unseen| unseen.remove(key, value)).is_some()
    }

    /// How many keys the digests count, less those that were taken.
    pub(crate) fn unseen_keys(&self) -> u64 {
        self.unseen.values().filter_map(|sum| used_keys::key_day(&sum.to_value()).map(|day| day.keys)).sum()
    }

    /// The last day on which a key expires.
    pub(crate) fn last_day(&self) -> u64 {
        self.unseen.last_key_value().map_or(self.today, |(day, _)| *day)
    }

    /// Whether the keys were exactly those of the digests.
    pub(crate) fn is_complete(&self) -> bool {
        self.unseen.values().all(|unseen| *unseen == KeySum::default())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::hash::{Context, hash_of};
    use syndic_types::identity::Identity;

    /// The invoices of one supplier differ only in the middle of their keys.
    #[test]
    fn the_filter_of_recent_keys_tells_payment_identities_apart() {
        let owner = "YZ17-87144583".parse().unwrap();
        let key = |invoice: u32| {
            let mut subject = [0; 12];
            subject.copy_from_slice(&hash_of(Context::Name, &invoice).as_bytes()[..12]);
            UsedKeys::encode_key(&used_keys::paid(owner, Identity::new(subject, [7; 8], 1).slot()))
        };
        let mut recent = RecentKeys::default();
        (0..50_000).for_each(|invoice| recent.insert(&key(invoice)));
        assert!((0..50_000).all(|invoice| recent.may_contain(&key(invoice))));
        let false_positives = (50_000..60_000).filter(|invoice| recent.may_contain(&key(*invoice))).count();
        assert!(false_positives < 50, "{false_positives} of 10,000");
    }
}

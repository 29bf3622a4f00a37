//! The store of used order keys and idempotency keys, which are not in the state tree.
//!
//! - A block's keys are in its run, and so in its atomic write. From the runs they move to the newest generation.
//! - A generation takes keys for half of their retention, so a lookup meets three or four of them at any age of the chain.
//! - Chain time alone decides whether a key is retained. A generation is dropped only after a later day is durable.
//! - Dated keys move to a table for their date instead. The window in the state decides whether they are retained.

use crate::chain::store::ChainStore;
use crate::engine::database::{Database, Db, Generation, Handle, KeyRange, RawEntry};
use crate::engine::error::StorageError;
use crate::engine::options::Reads;
use crate::engine::sorted_run::{Change, Scattered};
use crate::engine::table::Table;
use crate::tables::state::State;
use rocksdb::{IteratorMode, SnapshotWithThreadMode};
use std::collections::BTreeMap;
use syndic_types::codec;
use syndic_types::dated_keys::{KeyDate, KeyWindow, WINDOW_DAYS_MAX};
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

/// Which keys the state after a block retains.
#[derive(Clone, Copy)]
pub(crate) struct Retention {
    today: u64,
    oldest: KeyDate,
}

impl Retention {
    /// Takes the block's time, and the value of [`WINDOW`](syndic_types::used_keys::WINDOW) after it.
    pub(crate) fn at(database: &Database, now: Timestamp, window: Option<&StateValue>) -> Result<Self, StorageError> {
        let window = KeyWindow::stored(window).ok_or_else(|| database.damaged("the key window is of another kind"))?;
        Ok(Self { today: used_keys::day_of(now), oldest: window.oldest(now) })
    }

    /// Decodes the stored value of an encoded key; `None` if that is not retained.
    pub(crate) fn value(
        self,
        database: &Database,
        key: &[u8],
        value: &[u8],
    ) -> Result<Option<StateValue>, StorageError> {
        let value = database.decode::<UsedKeys>(value)?;
        let is_retained = match used_keys::date_of(key) {
            Some(date) => date >= self.oldest,
            None => last_day(database, &value)? >= self.today,
        };
        Ok(is_retained.then_some(value))
    }
}

fn last_day(database: &Database, value: &StateValue) -> Result<u64, StorageError> {
    used_keys::last_day(value).ok_or_else(|| database.damaged("a used key has a value of another kind"))
}

/// Ascending keys, in groups: the undated ones, and those of each date.
pub(crate) fn by_date<'a, 'k>(keys: &'a [Change<'k>]) -> impl Iterator<Item = (Option<KeyDate>, &'a [Change<'k>])> {
    let groups = keys.chunk_by(|one, next| used_keys::date_of(one.0) == used_keys::date_of(next.0));
    groups.map(|group| (group.first().and_then(|(key, _)| used_keys::date_of(key)), group))
}

/// Stores the keys of some runs, and drops the tables that have ended. The block that `retention` is of must be durable.
pub(crate) fn write(database: &Database, keys: &[Change<'_>], retention: Retention) -> Result<(), StorageError> {
    let (Retention { today, oldest }, _frozen) = (retention, database.freeze_generations());
    for (date, keys) in by_date(keys) {
        // Under universal compaction, RocksDB 7 can place an ingested file that does not overlap a level behind older values
        // of its keys (facebook/rocksdb#12257). A lowest and a highest key make all files overlap.
        let [low, high]: [Change<'_>; 2] = [(&[u8::MIN], Some(&[])), (&[u8::MAX], Some(&[]))];
        let file = [&[low], keys, &[high]].concat();
        if let Some(date) = date {
            database.add_dated(date, &file)?;
            continue;
        }
        let mut last = 0;
        for (_, value) in keys {
            last = last.max(last_day(database, &database.decode::<UsedKeys>(value.unwrap_or_default())?)?);
        }
        database.add_expiring(&file, last, last.saturating_sub(today) / 2)?;
    }
    database.drop_dates_before(oldest)?;
    database.drop_generations_before(today)
}

/// Sets each value that is `None` to the newest one that the tables have for its key.
pub(crate) fn find_each(
    database: &Database,
    keys: &[impl AsRef<[u8]>],
    values: &mut [Option<Vec<u8>>],
) -> Result<(), StorageError> {
    let mut asked: Vec<(&[u8], _)> = keys.iter().map(AsRef::as_ref).zip(values).collect();
    asked.sort_unstable_by_key(|(key, _)| *key);
    for group in asked.chunk_by_mut(|one, next| used_keys::date_of(one.0) == used_keys::date_of(next.0)) {
        let families = match group.first().and_then(|(key, _)| used_keys::date_of(key)) {
            Some(date) => Vec::from_iter(database.family_of_date(date)?),
            None => database.generations()?.into_iter().map(|generation| generation.family).collect(),
        };
        // Before RocksDB 9, MultiGet can answer a repeated key wrongly (facebook/rocksdb#12295).
        let mut distinct: Vec<&[u8]> = group.iter().map(|(key, _)| *key).collect();
        distinct.dedup();
        for family in families {
            let answers = database.library().batched_multi_get_cf(&family, &distinct, true);
            for (same, found) in group.chunk_by_mut(|one, next| one.0 == next.0).zip(answers) {
                if let Some(found) = found.map_err(|error| database.error(&error))? {
                    for (_, value) in same {
                        value.get_or_insert_with(|| found.to_vec());
                    }
                }
            }
        }
    }
    Ok(())
}

/// The tables of used keys at one moment. Holding them keeps their files.
pub(crate) struct KeyTables<'a> {
    /// Newest first.
    generations: Vec<Generation<'a>>,
    dated: Vec<(KeyDate, Handle<'a>)>,
}

impl<'a> KeyTables<'a> {
    pub(crate) fn of(database: &'a Database) -> Result<Self, StorageError> {
        Ok(Self { generations: database.generations()?, dated: database.dated_families()? })
    }

    /// Those that can have an encoded key, newest first.
    pub(crate) fn of_key(&self, key: &[u8]) -> Vec<&Handle<'a>> {
        match used_keys::date_of(key) {
            Some(date) => self.dated.iter().filter(|(own, _)| *own == date).map(|(_, family)| family).collect(),
            None => self.generations.iter().map(|each| &each.family).collect(),
        }
    }

    /// The same for the keys of a range.
    pub(crate) fn of_range(&self, range: &KeyRange) -> Vec<&Handle<'a>> {
        let has_dated = range.to.as_deref().is_none_or(|to| to > used_keys::dated_prefix().as_bytes());
        let dated = self.dated.iter().filter(|_| has_dated).map(|(_, family)| family);
        self.generations.iter().map(|each| &each.family).chain(dated).collect()
    }
}

/// The entries of a range in some tables, ascending, each key with its newest value.
pub(crate) fn scan<'a>(
    database: &'a Database,
    snapshot: &'a SnapshotWithThreadMode<'_, Db>,
    tables: Vec<&Handle<'_>>,
    range: &KeyRange,
) -> impl Iterator<Item = Result<RawEntry, StorageError>> + use<'a> {
    let open = |family: &Handle<'_>| snapshot.iterator_cf_opt(family, range.read_options(), IteratorMode::Start);
    let mut sources: Vec<_> = tables.into_iter().map(|family| open(family).peekable()).collect();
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
    /// Each day's and each date's digest, less the keys that were seen.
    unseen: BTreeMap<Key, KeySum>,
}

impl KeyCheck {
    pub(crate) const fn at(now: Timestamp) -> Self {
        Self { today: used_keys::day_of(now), unseen: BTreeMap::new() }
    }

    /// Whether a digest's keys can be retained. This also bounds the tables that a peer can have made for dates.
    fn is_current(&self, digest: Key) -> bool {
        match digest {
            Key::Day(day) => day >= self.today,
            Key::Date(date) => self.today.abs_diff(date.get().into()) <= WINDOW_DAYS_MAX.into(),
            _ => false,
        }
    }

    /// Takes any encoded entry of the state tree.
    pub(crate) fn expect(&mut self, key: &[u8], value: &[u8]) {
        if used_keys::is_digest(key)
            && let Some(StateKey::PaymentOrder(key)) = State::decode_key(key)
            && self.is_current(key)
            && self.unseen.len() < DAYS_MAX
            && let Some(digest) = State::decode_value(value).ok().as_ref().and_then(used_keys::key_day)
        {
            self.unseen.entry(key).or_default().add_day(digest);
        }
    }

    /// Takes an encoded used key. Returns false if no digest can cover it.
    pub(crate) fn take(&mut self, key: &[u8], value: &[u8]) -> bool {
        let day = || UsedKeys::decode_value(value).ok().as_ref().and_then(used_keys::last_day).map(Key::Day);
        let digest = used_keys::date_of(key).map(Key::Date).or_else(day);
        digest.and_then(|digest| self.unseen.get_mut(&digest)).map(|unseen| unseen.remove(key, value)).is_some()
    }

    /// How many keys the digests count, less those that were taken.
    pub(crate) fn unseen_keys(&self) -> u64 {
        self.unseen.values().filter_map(|sum| used_keys::key_day(&sum.to_value()).map(|day| day.keys)).sum()
    }

    /// The last day on which an undated key expires.
    pub(crate) fn last_day(&self) -> u64 {
        self.unseen
            .keys()
            .rev()
            .find_map(|key| if let Key::Day(day) = key { Some(*day) } else { None })
            .unwrap_or(self.today)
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

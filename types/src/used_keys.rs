//! Used keys: the order keys and idempotency keys of protocol 4, which are state entries outside the state tree. Internal to
//! Syndic's crates.
//!
//! - The tree commits to them with one running digest for each day on which some expire.
//! - That digest is LtHash, a multiset hash, with 1,024 lanes of 16 bits. The keys can be checked against it in any order, and
//!   a key that is used again after its expiry can be taken out.
//! - A key is *retained* until the end of that day by chain time. Afterwards it counts as absent, even if it is still stored.
//! - [Dated keys](crate::dated_keys) have a digest for each date instead, and are retained while that date is in the window.

use crate::account::AccountId;
use crate::codec::{self, Bytes, Version};
use crate::dated_keys::{KeyDate, KeyWindow, WINDOW_DAYS_DEFAULT};
use crate::families::idempotency;
use crate::families::payment_order::{DAY_DIGEST_BYTES, Key, State, UsedKeys};
use crate::hash::{self, Context, Digest};
use crate::instruction::Instruction;
use crate::numbers::Timestamp;
use crate::state::{KeyPrefix, StateKey, StateValue};
use crate::transaction::Transaction;
use syndic_blake3::{EXTENDED_WORDS, interleaved};

const DAY_MILLISECONDS: u64 = 24 * 60 * 60 * 1000;
const LANES: usize = DAY_DIGEST_BYTES / 2;

/// The tags of [`Key`].
const PAID: u8 = 1;
const CLAIMED: u8 = 2;
const DAY: u8 = 3;
const CLAIMED_ON: u8 = 4;
const DATE: u8 = 5;

/// The state key of the [`KeyWindow`].
pub const WINDOW: StateKey = StateKey::PaymentOrder(Key::Window);

impl KeyWindow {
    /// The window in the value of [`WINDOW`]; `None` for a value of another kind.
    pub fn stored(value: Option<&StateValue>) -> Option<Self> {
        let Some(value) = value else {
            return Some(Self { version: Version, days: WINDOW_DAYS_DEFAULT, floor: KeyDate::default() });
        };
        let StateValue::PaymentOrder(state) = value else { return None };
        if let State::Window(window) = **state { Some(window) } else { None }
    }

    /// Why the keys of a date are refused at `now`, if they are.
    pub fn refusal(self, date: KeyDate, now: Timestamp) -> Option<idempotency::Refusal> {
        if date < self.oldest(now) {
            return Some(idempotency::Refusal::TooOld(date));
        }
        (date > Self::newest(now)).then_some(idempotency::Refusal::TooNew(date))
    }
}

impl Transaction {
    /// The oldest date of its dated keys, if it has any.
    pub fn key_date(&self) -> Option<KeyDate> {
        let date = |each: &Instruction| if let Instruction::Idempotency(claim) = each { claim.date() } else { None };
        self.instructions.iter().filter_map(date).min()
    }
}

/// The state key of a paid order.
pub const fn paid(owner: AccountId, slot: Digest) -> StateKey {
    StateKey::PaymentOrder(Key::Paid(owner, slot))
}

/// The state key of a claimed idempotency key.
pub const fn claimed(key: idempotency::Key) -> StateKey {
    StateKey::PaymentOrder(Key::Claimed(key.0))
}

/// The state key that a claim writes from protocol 4 on. `key` is the hash of its owner and its text.
pub const fn claimed_on(date: Option<KeyDate>, key: idempotency::Key) -> StateKey {
    match date {
        Some(date) => StateKey::PaymentOrder(Key::ClaimedOn(date, key.0)),
        None => claimed(key),
    }
}

/// Looks up an undated idempotency key of any protocol version. It may have expired.
///
/// # Errors
/// Those of `get`.
pub fn find_claim<E>(
    key: idempotency::Key,
    mut get: impl FnMut(&StateKey) -> Result<Option<StateValue>, E>,
) -> Result<Option<StateValue>, E> {
    get(&claimed(key))?.map_or_else(|| get(&StateKey::Idempotency(key)), |found| Ok(Some(found)))
}

/// The use of a claim's key, if that has not expired at `now`. For a date outside the window, `None` says nothing.
///
/// # Errors
/// Those of `get`.
pub fn first_use<E>(
    claim: &idempotency::Instruction,
    now: Timestamp,
    mut get: impl FnMut(&StateKey) -> Result<Option<StateValue>, E>,
) -> Result<Option<idempotency::State>, E> {
    let key = idempotency::Key::of(claim.owner(), claim.text());
    let found = if claim.date().is_some() { get(&claimed_on(claim.date(), key))? } else { find_claim(key, get)? };
    let Some(StateValue::Idempotency(first)) = found else { return Ok(None) };
    Ok((now < first.until).then_some(*first))
}

/// The prefix of an account's paid orders.
pub fn paid_prefix(owner: AccountId) -> KeyPrefix {
    KeyPrefix::PaymentOrder.then(&PAID).then(&owner)
}

/// The prefix of the days' digests.
pub fn days_prefix() -> KeyPrefix {
    KeyPrefix::PaymentOrder.then(&DAY)
}

/// The prefix of the dates' digests.
pub fn dates_prefix() -> KeyPrefix {
    KeyPrefix::PaymentOrder.then(&DATE)
}

/// The prefix of the dated keys.
pub fn dated_prefix() -> KeyPrefix {
    KeyPrefix::PaymentOrder.then(&CLAIMED_ON)
}

/// Whether an encoded state key, or every key with this prefix, is a used key.
pub fn is_used_key(encoded: &[u8]) -> bool {
    matches!(encoded.strip_prefix(KeyPrefix::PaymentOrder.as_bytes()), Some([PAID | CLAIMED | CLAIMED_ON, ..]))
}

/// Whether an encoded state key is that of a day's or a date's digest.
pub fn is_digest(encoded: &[u8]) -> bool {
    matches!(encoded.strip_prefix(KeyPrefix::PaymentOrder.as_bytes()), Some([DAY | DATE, ..]))
}

/// The date of an encoded state key, if it is a dated key.
pub fn date_of(encoded: &[u8]) -> Option<KeyDate> {
    let [CLAIMED_ON, rest @ ..] = encoded.strip_prefix(KeyPrefix::PaymentOrder.as_bytes())? else { return None };
    codec::decode_trusted::<(KeyDate, Digest)>(rest).ok().map(|(date, _)| date)
}

/// The day of a time, counted from 1970.
pub const fn day_of(time: Timestamp) -> u64 {
    time.get() / DAY_MILLISECONDS
}

/// The first instant after a day.
pub const fn end_of(day: u64) -> Timestamp {
    Timestamp::new(day.saturating_add(1).saturating_mul(DAY_MILLISECONDS))
}

/// The day on which an undated key expires; `None` for the value of another entry.
pub fn last_day(value: &StateValue) -> Option<u64> {
    if let StateValue::Idempotency(claim) = value {
        return Some(day_of(claim.until));
    }
    let StateValue::PaymentOrder(state) = value else { return None };
    state.paid().map(|paid| day_of(paid.until))
}

/// Whether an undated key is retained at a time.
pub fn is_retained(value: &StateValue, now: Timestamp) -> bool {
    last_day(value).is_some_and(|day| day >= day_of(now))
}

/// The commitment in a state value, if it is one.
pub fn key_day(value: &StateValue) -> Option<&UsedKeys> {
    let StateValue::PaymentOrder(state) = value else { return None };
    if let State::Day(day) = &**state { Some(day) } else { None }
}

/// A running digest. All its arithmetic wraps, so it can also be the difference between two.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KeySum {
    keys: u64,
    bytes: u64,
    /// In pairs, which are in the order of [`interleaved`].
    lanes: Box<[u16; LANES]>,
}

impl Default for KeySum {
    fn default() -> Self {
        Self { keys: 0, bytes: 0, lanes: Box::new([0; LANES]) }
    }
}

impl KeySum {
    /// Adds an encoded entry.
    pub fn add(&mut self, key: &[u8], value: &[u8]) {
        self.add_entry(key, value, 1);
    }

    /// Takes an encoded entry out.
    pub fn remove(&mut self, key: &[u8], value: &[u8]) {
        self.add_entry(key, value, -1);
    }

    /// Adds all that another sum has.
    pub fn add_sum(&mut self, other: &Self) {
        (self.keys, self.bytes) = (self.keys.wrapping_add(other.keys), self.bytes.wrapping_add(other.bytes));
        self.lanes.iter_mut().zip(other.lanes.iter()).for_each(|(lane, more)| *lane = lane.wrapping_add(*more));
    }

    /// Adds all entries of a stored commitment.
    pub fn add_day(&mut self, day: &UsedKeys) {
        let mut words = [[0; 4]; EXTENDED_WORDS];
        for (index, stored) in day.digest.as_chunks().0.iter().enumerate() {
            words.get_mut(interleaved(index)).into_iter().for_each(|word| *word = *stored);
        }
        self.add_times(day.keys, day.length, words.as_flattened(), 1);
    }

    #[inline(always)]
    fn add_entry(&mut self, key: &[u8], value: &[u8], times: i16) {
        let mut element = [[0; 4]; DAY_DIGEST_BYTES / 4];
        let length = (key.len() as u64).to_le_bytes();
        hash::mode(Context::UsedKey).extend(&[&length, key, value].concat(), &mut element);
        self.add_times(1, key.len().saturating_add(value.len()) as u64, element.as_flattened(), times);
    }

    #[inline(always)]
    fn add_times(&mut self, keys: u64, bytes: u64, digest: &[u8], times: i16) {
        let wide = i64::from(times).cast_unsigned();
        self.keys = self.keys.wrapping_add(keys.wrapping_mul(wide));
        self.bytes = self.bytes.wrapping_add(bytes.wrapping_mul(wide));
        for (lane, pair) in self.lanes.iter_mut().zip(digest.as_chunks().0) {
            *lane = lane.wrapping_add(u16::from_le_bytes(*pair).wrapping_mul(times.cast_unsigned()));
        }
    }

    /// The state value that commits to these entries.
    pub fn to_value(&self) -> StateValue {
        let pairs = (0..EXTENDED_WORDS).filter_map(|index| self.lanes.as_chunks::<2>().0.get(interleaved(index)));
        let digest: Vec<u8> = pairs.flatten().flat_map(|lane| lane.to_le_bytes()).collect();
        let digest = Bytes::try_from(digest).unwrap_or_default();
        let day = UsedKeys { version: Version, keys: self.keys, length: self.bytes, digest };
        StateValue::PaymentOrder(Box::new(State::Day(day)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::codec::encode;

    fn sum(entries: &[(&str, &str)]) -> KeySum {
        let mut sum = KeySum::default();
        entries.iter().for_each(|(key, value)| sum.add(key.as_bytes(), value.as_bytes()));
        sum
    }

    #[test]
    fn a_digest_depends_on_the_entries_but_not_on_their_order() {
        let both = sum(&[("ab", "1"), ("c", "2")]);
        assert_eq!(both, sum(&[("c", "2"), ("ab", "1")]));
        assert_ne!(both, sum(&[("ab", "2"), ("c", "1")]));
        assert_ne!(both, sum(&[("a", "b1"), ("c", "2")]));
        let mut rest = KeySum::default();
        rest.remove(b"ab", b"1");
        rest.add_day(key_day(&both.to_value()).unwrap());
        assert_eq!(rest, sum(&[("c", "2")]));
    }

    #[test]
    fn the_prefixes_are_those_of_the_encoded_keys() {
        let (owner, digest) = ("AB42-5002".parse().unwrap(), Digest::ZERO);
        let (date, undated) = (KeyDate::new(20_823), [Key::Paid(owner, digest), Key::Claimed(digest), Key::Day(1)]);
        let others = [Key::Ended(owner, digest), Key::ClaimedOn(date, digest), Key::Date(date), Key::Window];
        for key in undated.into_iter().chain(others) {
            let encoded = encode(&StateKey::PaymentOrder(key));
            assert_eq!(is_used_key(&encoded), !StateKey::PaymentOrder(key).is_in_tree());
            assert_eq!(encoded.starts_with(paid_prefix(owner).as_bytes()), matches!(key, Key::Paid(..)));
            assert_eq!(encoded.starts_with(days_prefix().as_bytes()), matches!(key, Key::Day(_)));
            assert_eq!(encoded.starts_with(dates_prefix().as_bytes()), matches!(key, Key::Date(_)));
            assert_eq!(is_digest(&encoded), matches!(key, Key::Day(_) | Key::Date(_)));
            assert_eq!(date_of(&encoded), encoded.starts_with(dated_prefix().as_bytes()).then_some(date));
            assert_eq!(date_of(&encoded).is_some(), matches!(key, Key::ClaimedOn(..)));
        }
    }
}

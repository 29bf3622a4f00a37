//! Which transactions were executed and are not yet expired, in memory, by the minute of their end of validity.
//!
//! Of each id 28 bits are known, 16 of them stored: an id that is not here was not executed; one that seems to be is looked up
//! exactly. So an hour at 5,000 transactions a second takes about 50 MB, and one new id in a thousand is looked up for nothing.
//! Whoever chooses ids can have each of theirs looked up, which costs about as much as checking its signature.

use crate::tables::executed_ids::minute_of;
use std::collections::BTreeMap;
use syndic_types::numbers::Timestamp;
use syndic_types::transaction::TransactionId;

/// Twelve bits of an id name its list.
const LISTS: usize = 1 << 12;
/// A list grows by an eighth, and by so many at least: doubling would leave a third of the memory unused.
const GROWTH_MIN: usize = 4;

#[derive(Debug, Default)]
pub(crate) struct ExecutedIdSet {
    /// Each list is ascending.
    minutes: BTreeMap<u64, Vec<Vec<u16>>>,
}

/// The list of an id, and what stands for it there.
fn fingerprint(id: &TransactionId) -> (usize, u16) {
    let [a, b, c, d, ..] = *id.0.as_bytes();
    (usize::from(u16::from_be_bytes([a, b])) % LISTS, u16::from_be_bytes([c, d]))
}

impl ExecutedIdSet {
    pub(crate) fn insert(&mut self, minute: u64, ids: &[TransactionId]) {
        let lists = self.minutes.entry(minute).or_insert_with(|| vec![Vec::new(); LISTS]);
        for (list, rest) in ids.iter().map(fingerprint) {
            if let Some(list) = lists.get_mut(list)
                && let Err(place) = list.binary_search(&rest)
            {
                if list.len() == list.capacity() {
                    list.reserve_exact(GROWTH_MIN.max(list.len() / 8));
                }
                list.insert(place, rest);
            }
        }
    }

    pub(crate) fn forget(&mut self, minute: u64) {
        self.minutes.remove(&minute);
    }

    /// Whether the id may be one of those executed; if not, it surely is none.
    pub(crate) fn may_contain(&self, id: &TransactionId, valid_until: Timestamp) -> bool {
        let (list, rest) = fingerprint(id);
        let list = self.minutes.get(&minute_of(valid_until)).and_then(|lists| lists.get(list));
        list.is_some_and(|list| list.binary_search(&rest).is_ok())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::hash::{self, Context};

    #[test]
    fn a_busy_minute_takes_under_three_bytes_an_id_forgets_none_and_mistakes_few() {
        const IDS: u32 = 300_000;
        let id = |number: u32| TransactionId(hash::hash(Context::Document, &number.to_be_bytes()));
        let (ids, mut set): (Vec<_>, _) = ((0..IDS).map(id).collect(), ExecutedIdSet::default());
        ids.chunks(1_000).for_each(|block| set.insert(1, block));
        let count = |numbers: std::ops::Range<u32>, set: &ExecutedIdSet, valid_until| {
            numbers.filter(|number| set.may_contain(&id(*number), Timestamp::new(valid_until))).count()
        };
        assert_eq!((count(0..IDS, &set, 60_000), count(0..IDS, &set, 120_000)), (ids.len(), 0));
        assert!(count(IDS..2 * IDS, &set, 60_000) < ids.len() / 500);
        let bytes: usize = set.minutes[&1].iter().map(|list| size_of_val(list) + 2 * list.capacity()).sum();
        assert!(bytes < 3 * ids.len(), "{bytes}");
        set.forget(1);
        assert_eq!(count(0..IDS, &set, 60_000), 0);
    }
}

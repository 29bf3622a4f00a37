//! The histories of many accounts as one, in the order of the chain: a k-way merge that reads each account's entries in steps.

use std::cmp::Reverse;
use std::collections::BinaryHeap;
use syndic_types::account::AccountId;
use syndic_types::numbers::Height;

/// The entries of an account's first read. Each further one doubles that, so little is read that nobody takes.
const STEP_MIN: usize = 16;
const STEP_MAX: usize = 4096;

/// A transaction, by its height and position.
type Place = (Height, u32);

/// One account's history.
struct Source {
    account: AccountId,
    buffered: std::vec::IntoIter<Place>,
    /// Where its next read begins; none after its end.
    from: Option<Height>,
    step: usize,
}

/// `read` gives an account's transactions from a height on: whole blocks, until there are at least so many.
pub(crate) struct MergedHistory<R> {
    read: R,
    sources: Vec<Source>,
    /// The next transaction of each source, with the source's index.
    heads: BinaryHeap<Reverse<(Place, usize)>>,
    /// How many entries were taken. A transaction has one for each of its accounts.
    pub taken: usize,
}

impl<E, R: FnMut(&AccountId, Height, usize) -> Result<Vec<Place>, E>> MergedHistory<R> {
    pub(crate) fn new(accounts: &[AccountId], from: Height, read: R) -> Result<Self, E> {
        let source = |&account| Source { account, buffered: Vec::new().into_iter(), from: Some(from), step: STEP_MIN };
        let sources = accounts.iter().map(source).collect();
        let mut merged = Self { read, sources, heads: BinaryHeap::new(), taken: 0 };
        (0..accounts.len()).try_for_each(|index| merged.advance(index))?;
        Ok(merged)
    }

    /// The next transaction. One that concerns several of the accounts comes once.
    pub(crate) fn next_place(&mut self) -> Result<Option<Place>, E> {
        let next = self.heads.peek().map(|Reverse((place, _))| *place);
        while let Some(&Reverse((place, index))) = self.heads.peek()
            && Some(place) == next
        {
            self.heads.pop();
            self.taken += 1;
            self.advance(index)?;
        }
        Ok(next)
    }

    fn advance(&mut self, index: usize) -> Result<(), E> {
        let Some(source) = self.sources.get_mut(index) else { return Ok(()) };
        if let Some(from) = source.from.filter(|_| source.buffered.as_slice().is_empty()) {
            let places = (self.read)(&source.account, from, source.step)?;
            let last = places.last().filter(|_| places.len() >= source.step);
            source.from = last.map(|(height, _)| height.saturating_add(1));
            source.step = STEP_MAX.min(source.step * 2);
            source.buffered = places.into_iter();
        }
        self.heads.extend(source.buffered.next().map(|place| Reverse((place, index))));
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::cell::Cell;
    use std::collections::BTreeSet;

    #[test]
    fn each_transaction_comes_once_in_order_and_little_more_is_read_than_taken() {
        let accounts: [AccountId; 3] = ["AB42-5002", "AB69-5001", "CD11-6001"].map(|text| text.parse().unwrap());
        // One account is in every block, one in every seventh with more than a step's transactions, and one in none.
        let block = |account: &AccountId, height: u64| {
            let positions = match accounts.iter().position(|own| own == account) {
                Some(0) => 0..2,
                Some(1) if height.is_multiple_of(7) => 1..40,
                _ => 0..0,
            };
            positions.map(move |position| (Height::new(height), position))
        };
        let entries_read = Cell::new(0);
        let read = |account: &AccountId, from: Height, limit: usize| {
            let mut places = Vec::new();
            for height in from.get()..5_000 {
                if places.len() < limit {
                    places.extend(block(account, height));
                }
            }
            entries_read.set(entries_read.get() + places.len());
            Ok::<_, ()>(places)
        };
        let all = accounts.iter().flat_map(|account| (10..5_000).flat_map(move |height| block(account, height)));
        let mut merged = MergedHistory::new(&accounts, Height::new(10), read).unwrap();
        for expected in BTreeSet::from_iter(all) {
            assert_eq!(merged.next_place(), Ok(Some(expected)));
            assert!(entries_read.get() <= 3 * merged.taken + 200, "{} for {}", entries_read.get(), merged.taken);
        }
        assert_eq!((merged.next_place(), merged.taken), (Ok(None), entries_read.get()));
    }
}

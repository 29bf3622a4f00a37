//! The rows of an index on disk.
//!
//! A row's key is its head (an account and a term, encoded to sort as they do) and the entry's key. Its value is the height that
//! removed it, if any. Beside the rows, each entry has the list of its heads.

use super::Content;
use std::collections::VecDeque;
use std::ops::{Bound, ControlFlow, RangeInclusive};
use std::time::Duration;
use syndic_storage::{ScratchMap, StatePrefix, StateSnapshot, StorageError};
use syndic_types::account::{AccountId, AccountNumber};
use syndic_types::codec;
use syndic_types::families::payment_order::OrderKind;
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::state::{STATE_ENTRY_BYTES_MAX, StateKey};
use tokio::time::Instant;

/// For how long a removed row still serves older snapshots. An even older snapshot costs a scan.
pub(super) const RETIRED_FOR: Duration = Duration::from_secs(120);
/// A scan sorts so many writes at a time, because neighbours share a page.
const SORTED_WRITES: usize = 1 << 18;

/// The first byte of a key: a list of heads, or a row. The rows sort last.
const HEADS: u8 = 0;
const ROW: u8 = 1;

#[derive(Clone, Copy)]
pub(super) enum Term {
    Run([u8; 8]),
    LiveUntil(Timestamp),
}

impl Term {
    pub(super) fn run(label: &str) -> Self {
        Self::Run(OrderKind::Payment.run_prefix(label))
    }
}

/// Where an entry is found.
pub(super) type Terms = Vec<(AccountId, Term)>;
/// A block's changes. A deleted entry has no terms.
pub(super) type Changes = (Height, Vec<(StateKey, Terms)>);

/// The letters, a zero, the number of digits, and the digits.
fn account_prefix(account: AccountId) -> Vec<u8> {
    let digits = account.number.to_string();
    [&[ROW], account.institution.as_str().as_bytes(), &[0, digits.len() as u8], digits.as_bytes()].concat()
}

fn account_of(row: &[u8]) -> Option<AccountId> {
    let (letters, rest) = row.split_at_checked(row.iter().position(|byte| *byte == 0)?)?;
    let digits = rest.get(2..2 + usize::from(*rest.get(1)?))?;
    let institution = str::from_utf8(letters.get(1..)?).ok()?.parse().ok()?;
    Some(AccountId { institution, number: AccountNumber::parse(str::from_utf8(digits).ok()?).ok()? })
}

fn head(account: AccountId, term: Term) -> Vec<u8> {
    let (kind, bytes) = match term {
        Term::Run(prefix) => (0, prefix),
        Term::LiveUntil(time) => (1, time.get().to_be_bytes()),
    };
    [account_prefix(account).as_slice(), &[kind], &bytes].concat()
}

/// The heads of some terms, each behind its length.
fn heads(terms: &Terms) -> Vec<u8> {
    let each = terms.iter().map(|(account, term)| head(*account, *term));
    each.flat_map(|head| [head.len() as u8].into_iter().chain(head)).collect()
}

/// The rows of an entry, from its encoded key and its list of heads.
fn rows<'a>(key: &'a [u8], mut heads: &'a [u8]) -> impl Iterator<Item = Vec<u8>> + 'a {
    std::iter::from_fn(move || {
        let (length, rest) = heads.split_first()?;
        let head;
        (head, heads) = rest.split_at_checked(usize::from(*length))?;
        Some([head, key].concat())
    })
}

fn unreadable() -> StorageError {
    StorageError::defect("a row of a temporary index is unreadable")
}

/// The index for the heights from `oldest` to `newest`.
pub(super) struct Table {
    pub(super) oldest: Height,
    pub(super) newest: Height,
    map: ScratchMap,
    retired: VecDeque<(Height, Instant, Vec<u8>)>,
}

impl Table {
    pub(super) fn scan(snapshot: &StateSnapshot<'_>, content: &Content) -> Result<Self, StorageError> {
        let (map, mut writes) = (snapshot.scratch_map()?, Vec::new());
        let write = |writes: &mut Vec<(Vec<u8>, Vec<u8>)>| {
            writes.sort_unstable();
            writes.drain(..).try_for_each(|(key, value)| map.put(&key, &value))
        };
        for kind in &content.kinds {
            for entry in snapshot.scan(StatePrefix::Of(*kind), None)? {
                let (key, value) = entry?;
                let (heads, key) = (heads(&(content.terms_of)(key, &value)), codec::encode(&key));
                if !heads.is_empty() {
                    writes.extend(rows(&key, &heads).map(|row| (row, Vec::new())));
                    writes.push(([&[HEADS], key.as_slice()].concat(), heads));
                }
                if writes.len() >= SORTED_WRITES {
                    map.check_room()?;
                    write(&mut writes)?;
                }
            }
        }
        write(&mut writes)?;
        let height = snapshot.head().height;
        Ok(Self { oldest: height, newest: height, map, retired: VecDeque::new() })
    }

    /// Applies a block if it is the next one.
    pub(super) fn apply(&mut self, (height, changes): Changes) -> Result<(), StorageError> {
        if self.newest.next() != Some(height) {
            return Ok(());
        }
        self.newest = height;
        changes.iter().try_for_each(|(key, terms)| self.put(&codec::encode(key), &heads(terms)))?;
        while self.retired.front().is_some_and(|(_, since, _)| since.elapsed() > RETIRED_FOR)
            && let Some((at, _, row)) = self.retired.pop_front()
        {
            self.oldest = at;
            // It may have been added again.
            if self.map.get(&row)?.is_some_and(|removed| removed == at.get().to_be_bytes()) {
                self.map.remove(&row)?;
            }
        }
        Ok(())
    }

    fn put(&mut self, key: &[u8], heads: &[u8]) -> Result<(), StorageError> {
        let place = [&[HEADS], key].concat();
        let old = self.map.get(&place)?.unwrap_or_default();
        if old == heads {
            return Ok(());
        }
        for row in rows(key, &old) {
            self.map.put(&row, &self.newest.get().to_be_bytes())?;
            self.retired.push_back((self.newest, Instant::now(), row));
        }
        rows(key, heads).try_for_each(|row| self.map.put(&row, &[]))?;
        if heads.is_empty() { self.map.remove(&place) } else { self.map.put(&place, heads) }
    }

    /// An account's entries under some terms that were not removed by a height.
    pub(super) fn entries(
        &self,
        account: AccountId,
        terms: &RangeInclusive<Term>,
        height: Height,
    ) -> Result<Vec<StateKey>, StorageError> {
        let (last, height, mut keys) = (head(account, *terms.end()), height.get().to_be_bytes(), Vec::new());
        self.map.scan(&head(account, *terms.start()), |row, removed| {
            let Some((_, key)) = row.split_at_checked(last.len()).filter(|(head, _)| *head <= last.as_slice()) else {
                return ControlFlow::Break(());
            };
            if removed.is_empty() || height.as_slice() < removed {
                keys.push(codec::decode(key, STATE_ENTRY_BYTES_MAX).map_err(|_| unreadable()));
            }
            ControlFlow::Continue(())
        })?;
        keys.into_iter().collect()
    }

    /// The first account from a bound on that has a row.
    pub(super) fn first_account(&self, from: Bound<AccountId>) -> Result<Option<AccountId>, StorageError> {
        let from = match from {
            Bound::Unbounded => vec![ROW],
            Bound::Included(account) => account_prefix(account),
            Bound::Excluded(account) => [account_prefix(account), vec![u8::MAX]].concat(),
        };
        let mut found = None;
        self.map.scan(&from, |row, _| {
            found = Some(account_of(row).ok_or_else(unreadable));
            ControlFlow::Break(())
        })?;
        found.transpose()
    }
}

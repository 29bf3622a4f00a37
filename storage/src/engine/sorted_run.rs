//! A sorted run: the changes of one table by one or more blocks, in the order of their keys.

use crate::engine::table::Table;

/// A key and its value; none if the key was deleted.
pub(crate) type Change<'a> = (&'a [u8], Option<&'a [u8]>);

/// Stands in place of a value's length where there is none.
pub(crate) const DELETED: u32 = u32::MAX;

/// Changes of several tables.
#[derive(Default)]
pub(crate) struct Run {
    /// One after another: the lengths of key and value, the table's tag, the key, the value.
    pub(crate) bytes: Vec<u8>,
    /// Where each begins, ascending by tag and key.
    pub(crate) starts: Vec<u32>,
}

/// The entry at the beginning of some bytes, its key with the tag, and what follows it.
pub(crate) fn first_of(bytes: &[u8]) -> Option<(Change<'_>, &[u8])> {
    let (key, rest) = bytes.split_first_chunk::<4>()?;
    let (value, rest) = rest.split_first_chunk::<4>()?;
    let (key, rest) = rest.split_at_checked(u32::from_le_bytes(*key) as usize)?;
    match u32::from_le_bytes(*value) {
        DELETED => Some(((key, None), rest)),
        length => {
            let (value, rest) = rest.split_at_checked(length as usize)?;
            Some(((key, Some(value)), rest))
        }
    }
}

pub(crate) fn at(bytes: &[u8], start: u32) -> Change<'_> {
    // A start is where an entry was put or parsed.
    bytes.get(start as usize..).and_then(first_of).map_or((&[], None), |(entry, _)| entry)
}

/// Sorts as the key does. Its first sixteen bytes nearly always decide, and compare as one number.
#[inline]
pub(crate) fn sort_key(key: &[u8]) -> (u128, &[u8]) {
    let mut first = [0; 16];
    first.iter_mut().zip(key).for_each(|(place, byte)| *place = *byte);
    (u128::from_be_bytes(first), key)
}

impl Run {
    /// Adds a change; each key once.
    pub(crate) fn put<T: Scattered>(&mut self, key: &[u8], value: Option<&[u8]>) {
        self.append(&[&[T::TAG], key], value);
    }

    pub(crate) fn append(&mut self, key: &[&[u8]], value: Option<&[u8]>) {
        let length = |bytes: usize| u32::try_from(bytes).unwrap_or(DELETED).to_le_bytes();
        // A block's changes, and those of runs that are merged, are far below 4 GiB.
        self.starts.push(u32::try_from(self.bytes.len()).unwrap_or(DELETED));
        self.bytes.extend_from_slice(&length(key.iter().map(|part| part.len()).sum()));
        self.bytes.extend_from_slice(&value.map_or(DELETED.to_le_bytes(), |value| length(value.len())));
        key.iter().for_each(|part| self.bytes.extend_from_slice(part));
        self.bytes.extend_from_slice(value.unwrap_or_default());
    }

    /// Puts the changes in order, after the last one was added.
    pub(crate) fn sorted(mut self) -> Self {
        let bytes = &self.bytes;
        let mut keys: Vec<_> = self.starts.iter().map(|start| (sort_key(at(bytes, *start).0), *start)).collect();
        keys.sort_unstable();
        self.starts = keys.iter().map(|(_, start)| *start).collect();
        self.bytes.shrink_to_fit();
        self
    }

    pub(crate) fn bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// Reads what [`Self::bytes`] gave.
    pub(crate) fn parse(bytes: Vec<u8>) -> Option<Self> {
        let (mut starts, mut rest) = (Vec::new(), bytes.as_slice());
        while !rest.is_empty() {
            starts.push(u32::try_from(bytes.len().checked_sub(rest.len())?).ok()?);
            (_, rest) = first_of(rest)?;
        }
        Some(Self { bytes, starts }.sorted())
    }

    /// The change of a tagged key.
    pub(crate) fn get(&self, key: &[u8]) -> Option<Option<&[u8]>> {
        let place = self.starts.binary_search_by(|start| at(&self.bytes, *start).0.cmp(key)).ok()?;
        Some(at(&self.bytes, *self.starts.get(place)?).1)
    }

    /// The changes from one tagged key (inclusive) to another (exclusive).
    pub(crate) fn range(&self, from: &[u8], to: &[u8]) -> impl ExactSizeIterator<Item = Change<'_>> {
        let place = |key: &[u8]| self.starts.partition_point(|start| at(&self.bytes, *start).0 < key);
        let starts = self.starts.get(place(from)..place(to)).unwrap_or_default();
        starts.iter().map(|start| at(&self.bytes, *start))
    }
}

/// A table whose changes go through runs.
pub(crate) trait Scattered: Table {
    /// What its keys begin with in a run.
    const TAG: u8;
}

//! A sorted run: the changes of one table by one or more blocks, in the order of their keys.

use crate::engine::table::Table;
use syndic_types::codec::{self, Encode};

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
    let first = key.first_chunk().copied().unwrap_or_else(|| {
        let mut first = [0; 16];
        first.split_at_mut(key.len()).0.copy_from_slice(key);
        first
    });
    (u128::from_be_bytes(first), key)
}

impl Run {
    pub(crate) fn with_capacity(changes: usize) -> Self {
        Self { bytes: Vec::with_capacity(96 * changes), starts: Vec::with_capacity(changes) }
    }

    /// Adds a change of a table that stores the codec's encodings; each key once.
    pub(crate) fn encode<T: Scattered<Value: Encode>>(&mut self, key: &impl Encode, value: Option<&T::Value>) {
        let write_key = |bytes: &mut Vec<u8>| codec::append(&(T::TAG, key), bytes);
        self.write(write_key, value.map(|value| move |bytes: &mut Vec<u8>| codec::append(value, bytes)));
    }

    /// The changes in the order in which they were added, without their tags.
    pub(crate) fn as_put(&self) -> impl Iterator<Item = Change<'_>> {
        let entries = std::iter::successors(first_of(&self.bytes), |(_, rest)| first_of(rest));
        entries.map(|((key, value), _)| (key.get(1..).unwrap_or_default(), value))
    }

    /// Adds a change that is encoded already.
    pub(crate) fn put<T: Scattered>(&mut self, key: &[u8], value: Option<&[u8]>) {
        self.append(&[&[T::TAG], key], value);
    }

    pub(crate) fn append(&mut self, key: &[&[u8]], value: Option<&[u8]>) {
        let write_key = |bytes: &mut Vec<u8>| key.iter().for_each(|part| bytes.extend_from_slice(part));
        self.write(write_key, value.map(|value| move |bytes: &mut Vec<u8>| bytes.extend_from_slice(value)));
    }

    fn write(&mut self, key: impl FnOnce(&mut Vec<u8>), value: Option<impl FnOnce(&mut Vec<u8>)>) {
        // A block's changes, and those of runs that are merged, are far below 4 GiB.
        let (start, narrow) = (self.bytes.len(), |number: usize| u32::try_from(number).unwrap_or(DELETED));
        self.starts.push(narrow(start));
        self.bytes.extend_from_slice(&[0; 8]);
        key(&mut self.bytes);
        let key_end = self.bytes.len();
        let value_length = value.map_or(DELETED, |value| {
            value(&mut self.bytes);
            narrow(self.bytes.len() - key_end)
        });
        if let Some(lengths) = self.bytes.get_mut(start..start + 8) {
            lengths.copy_from_slice([narrow(key_end - start - 8), value_length].map(u32::to_le_bytes).as_flattened());
        }
    }

    /// Puts the changes in order, after the last one was added.
    pub(crate) fn sorted(mut self) -> Self {
        let bytes = &self.bytes;
        let key = |start: u32| at(bytes, start).0;
        let mut keys: Vec<_> = self.starts.iter().map(|start| (sort_key(key(*start)).0, *start)).collect();
        // The stable sort only merges the parts that are in order already.
        keys.sort_by(|one, other| one.0.cmp(&other.0).then_with(|| key(one.1).cmp(key(other.1))));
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

//! The entries of a leaf of the state tree, packed into one piece of memory, ascending by key digest.
//!
//! A short value is kept whole, so that reading it needs no second lookup. Of a longer one the digest is kept.

use syndic_types::hash::{self, Context, Digest};
use syndic_types::proof::bucket_hashes;

/// Values up to this many bytes are kept: accounts with one key, holdings, orders, payments.
const VALUE_BYTES_KEPT: usize = 96;
/// Stands in place of a length where the value's digest is kept.
const DIGEST_MARK: u8 = u8::MAX;
const DIGEST_BYTES: usize = 32;
/// The length of the longest entry.
pub(super) const ENTRY_BYTES_MAX: usize = DIGEST_BYTES + 1 + VALUE_BYTES_KEPT;

const _: () = assert!(VALUE_BYTES_KEPT < DIGEST_MARK as usize);

/// An entry: the digests of its key and of its value.
pub type Entry = (Digest, Digest);

/// What is to become of one key.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Change<'a> {
    /// The digest of the key.
    pub(crate) key: Digest,
    /// The value to set; none to remove.
    pub(crate) value: Option<Kept<'a>>,
}

impl<'a> Change<'a> {
    /// The change of an encoded key to an encoded value.
    pub(crate) fn of(key: &[u8], value: Option<&'a [u8]>) -> Self {
        Self { key: hash::hash(Context::StateKey, key), value: value.map(Kept::of) }
    }
}

/// What is kept of a value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kept<'a> {
    /// All of it.
    Value(&'a [u8]),
    /// Its digest.
    Digest(Digest),
}

impl<'a> Kept<'a> {
    /// What is kept of an encoded value.
    pub(crate) fn of(value: &'a [u8]) -> Self {
        if is_kept(value) { Self::Value(value) } else { Self::Digest(hash::hash(Context::StateValue, value)) }
    }

    pub(crate) fn digest(&self) -> Digest {
        match self {
            Self::Value(bytes) => hash::hash(Context::StateValue, bytes),
            Self::Digest(digest) => *digest,
        }
    }
}

/// Whether a value is kept.
pub(super) const fn is_kept(value: &[u8]) -> bool {
    value.len() <= VALUE_BYTES_KEPT
}

/// The keys and what is kept of their values.
pub(super) const fn entries(packed: &[u8]) -> Entries<'_> {
    Entries { rest: packed }
}

/// The entries as a leaf's hash covers them.
pub(super) fn digests(packed: &[u8]) -> Vec<Entry> {
    entries(packed).map(|(key, kept, _)| (key, kept.digest())).collect()
}

/// The hashes of some leaves, faster than one by one.
pub(super) fn hashes<'a>(leaves: impl ExactSizeIterator<Item = &'a [u8]>) -> Vec<Digest> {
    let (mut all, mut ranges) = (Vec::with_capacity(leaves.len()), Vec::with_capacity(leaves.len()));
    for leaf in leaves {
        let first = all.len();
        all.extend(entries(leaf).map(|(key, kept, _)| (key, kept)));
        ranges.push(first..all.len());
    }
    let values = all.iter().filter_map(|(_, kept)| if let Kept::Value(bytes) = kept { Some(*bytes) } else { None });
    let mut of_values = hash::hash_each(Context::StateValue, &Vec::from_iter(values)).into_iter();
    let all = Vec::from_iter(all.iter().map(|&(key, kept)| match kept {
        Kept::Value(_) => (key, of_values.next().unwrap_or_default()),
        Kept::Digest(digest) => (key, digest),
    }));
    bucket_hashes(ranges.into_iter().map(|range| all.get(range).unwrap_or_default()))
}

pub(super) fn find<'a>(packed: &'a [u8], key: &Digest) -> Option<Kept<'a>> {
    entries(packed).find(|(entry, _, _)| entry == key).map(|(_, kept, _)| kept)
}

/// The entries after some changes, which are sorted by key. Of two changes of one key the later counts.
pub(super) fn merge(packed: &[u8], changes: &[Change<'_>]) -> Vec<u8> {
    let mut merged = Vec::with_capacity(packed.len() + changes.len() * ENTRY_BYTES_MAX);
    let mut before = entries(packed).peekable();
    for change in changes.chunk_by(|left, right| left.key == right.key).filter_map(<[_]>::last) {
        while let Some((_, _, raw)) = before.next_if(|(key, _, _)| *key < change.key) {
            merged.extend_from_slice(raw);
        }
        before.next_if(|(key, _, _)| *key == change.key);
        if let Some(kept) = change.value {
            pack(&mut merged, &change.key, kept);
        }
    }
    before.for_each(|(_, _, raw)| merged.extend_from_slice(raw));
    merged
}

pub(super) fn pack(packed: &mut Vec<u8>, key: &Digest, kept: Kept<'_>) {
    packed.extend_from_slice(key.as_bytes());
    match kept {
        Kept::Value(bytes) => {
            // At most `VALUE_BYTES_KEPT`.
            packed.push(bytes.len() as u8);
            packed.extend_from_slice(bytes);
        }
        Kept::Digest(digest) => {
            packed.push(DIGEST_MARK);
            packed.extend_from_slice(digest.as_bytes());
        }
    }
}

/// Takes a leaf apart: key, what is kept of the value, and the bytes of both together.
pub(super) struct Entries<'a> {
    rest: &'a [u8],
}

impl<'a> Iterator for Entries<'a> {
    type Item = (Digest, Kept<'a>, &'a [u8]);

    #[inline]
    fn next(&mut self) -> Option<Self::Item> {
        let whole = self.rest;
        let (key, rest) = whole.split_first_chunk::<DIGEST_BYTES>()?;
        let (length, rest) = rest.split_first()?;
        let (kept, rest) = if *length == DIGEST_MARK {
            let (digest, rest) = rest.split_first_chunk::<DIGEST_BYTES>()?;
            (Kept::Digest(Digest::from_bytes(*digest)), rest)
        } else {
            let (value, rest) = rest.split_at_checked(usize::from(*length))?;
            (Kept::Value(value), rest)
        };
        self.rest = rest;
        let raw = whole.get(..whole.len().saturating_sub(rest.len()))?;
        Some((Digest::from_bytes(*key), kept, raw))
    }
}

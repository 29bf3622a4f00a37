//! The entries of one bucket of the state tree, packed into one piece of memory, ascending by key.
//!
//! - of a short value its bytes are kept, so that it can be read here; of a longer one its digest;
//! - a bucket notes where each eighth of its keys ends, so that a read fetches little of it from memory;
//! - a large bucket keeps digests only, so that its entries have one length and a key is found without reading them all;
//! - what a bucket's hash covers can always be worked out of what is kept.

use std::cmp::Ordering;
use std::ops::Range;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::proof::BUCKET_BITS;

/// Values up to this many bytes are kept: accounts with one key, holdings, orders, payments.
const VALUE_BYTES_KEPT: usize = 96;
/// Stands in place of a length where the value's digest is kept.
const DIGEST_MARK: u8 = u8::MAX;
const DIGEST_BYTES: usize = 32;
/// The length of an entry with the digest of its value.
const ENTRY_BYTES: usize = DIGEST_BYTES + 1 + DIGEST_BYTES;
/// The length of the longest entry.
pub(super) const ENTRY_BYTES_MAX: usize = DIGEST_BYTES + 1 + VALUE_BYTES_KEPT;
/// A bucket that would be longer keeps no values. Keys spread by chance fill none so far below 100 million of them; whoever
/// chooses keys can have any number in one.
const WITH_VALUES_BYTES_MAX: usize = u16::MAX as usize;

const _: () = assert!(VALUE_BYTES_KEPT < DIGEST_MARK as usize);

/// An entry: the digests of its key and of its value.
pub type Entry = (Digest, Digest);

/// What is to become of one key.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Change<'a> {
    /// The digest of the key.
    pub(crate) key: Digest,
    /// The value to set; none to remove.
    pub(crate) value: Option<NewValue<'a>>,
}

/// A value to set.
#[derive(Debug, Clone, Copy)]
pub(crate) struct NewValue<'a> {
    /// Its digest.
    pub(crate) digest: Digest,
    /// Its encoding, if it shall be readable here.
    pub(crate) bytes: Option<&'a [u8]>,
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
    pub(super) fn of(value: &'a [u8]) -> Self {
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

/// The entries of a bucket.
#[derive(Debug, Clone, Default)]
pub(super) struct Bucket {
    packed: Box<[u8]>,
    /// Where the entries of each eighth end; of no use in a large bucket.
    ends: [u16; 8],
}

/// The three bits of a key after those that name its bucket.
#[inline]
fn eighth_of(key: &Digest) -> usize {
    let [first, second, third, fourth, ..] = *key.as_bytes();
    (u32::from_be_bytes([first, second, third, fourth]) << BUCKET_BITS >> 29) as usize
}

impl Bucket {
    #[inline]
    pub(super) fn packed(&self) -> &[u8] {
        &self.packed
    }

    /// The entries among which a key is, if it is here.
    #[inline]
    pub(super) fn around(&self, key: &Digest) -> &[u8] {
        if self.packed.len() > WITH_VALUES_BYTES_MAX {
            return &self.packed;
        }
        let end = |eighth: usize| self.ends.get(eighth).copied().map_or(0, usize::from);
        let eighth = eighth_of(key);
        self.packed.get(eighth.checked_sub(1).map_or(0, end)..end(eighth)).unwrap_or_default()
    }

    /// Puts other entries in the place of some. Most changes leave all keys and lengths, and then the bucket stays where it is:
    /// else a large state would move, bucket by bucket, and leave holes that are of no use to anybody.
    pub(super) fn splice(&mut self, old: Range<usize>, new: &[u8]) {
        let was_large = self.packed.len() > WITH_VALUES_BYTES_MAX;
        let new = if was_large { &without_values(new) } else { new };
        let shape = |(key, _, raw): (Digest, Kept<'_>, &[u8])| (key, raw.len());
        if let Some(place) = self.packed.get_mut(old.clone())
            && entries(place).map(shape).eq(entries(new).map(shape))
        {
            return place.copy_from_slice(new);
        }
        let (before, after) = (self.packed.get(..old.start), self.packed.get(old.end..));
        let packed = [before.unwrap_or_default(), new, after.unwrap_or_default()].concat();
        let grows_large = !was_large && packed.len() > WITH_VALUES_BYTES_MAX;
        self.packed = if grows_large { without_values(&packed) } else { packed }.into();
        self.ends = [0; 8];
        // No sum is more than the bucket's length, which fits 16 bits here.
        if self.packed.len() <= WITH_VALUES_BYTES_MAX {
            for (key, _, raw) in entries(&self.packed) {
                self.ends.iter_mut().skip(eighth_of(&key)).for_each(|end| *end += raw.len() as u16);
            }
        }
    }
}

/// The keys and what is kept of their values.
pub(super) const fn entries(packed: &[u8]) -> Entries<'_> {
    Entries { rest: packed }
}

pub(super) fn find<'a>(packed: &'a [u8], key: &Digest) -> Option<Kept<'a>> {
    if packed.len() <= WITH_VALUES_BYTES_MAX {
        return entries(packed).find(|(entry, _, _)| entry == key).map(|(_, kept, _)| kept);
    }
    let (mut from, mut to) = (0, packed.len() / ENTRY_BYTES);
    while from < to {
        let middle = usize::midpoint(from, to);
        let (entry, kept, _) = entries(packed.get(middle * ENTRY_BYTES..)?).next()?;
        match entry.cmp(key) {
            Ordering::Less => from = middle + 1,
            Ordering::Equal => return Some(kept),
            Ordering::Greater => to = middle,
        }
    }
    None
}

/// Works out what changes, which are sorted by key, make of a bucket; of two of one key the later counts. Gives the bytes from the
/// first change to the last, and appends to `new` what takes their place. All entries of the result are put into `after`.
pub(super) fn merge(packed: &[u8], changes: &[Change<'_>], new: &mut Vec<u8>, after: &mut Vec<Entry>) -> Range<usize> {
    let mut before = entries(packed).peekable();
    let (mut start, mut end) = (None, 0);
    for change in changes.chunk_by(|left, right| left.key == right.key).filter_map(<[_]>::last) {
        while let Some((key, kept, raw)) = before.next_if(|(key, _, _)| *key < change.key) {
            after.push((key, kept.digest()));
            end += raw.len();
            if start.is_some() {
                new.extend_from_slice(raw);
            }
        }
        start.get_or_insert(end);
        end += before.next_if(|(key, _, _)| *key == change.key).map_or(0, |(_, _, raw)| raw.len());
        if let Some(NewValue { digest, bytes }) = change.value {
            after.push((change.key, digest));
            pack(new, &change.key, bytes.filter(|bytes| is_kept(bytes)).map_or(Kept::Digest(digest), Kept::Value));
        }
    }
    after.extend(before.map(|(key, kept, _)| (key, kept.digest())));
    start.unwrap_or(end)..end
}

fn without_values(packed: &[u8]) -> Vec<u8> {
    let mut digests = Vec::new();
    entries(packed).for_each(|(key, kept, _)| pack(&mut digests, &key, Kept::Digest(kept.digest())));
    digests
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

/// Takes a bucket apart: key, what is kept of the value, and the bytes of both together.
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

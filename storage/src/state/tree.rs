//! The state tree: a complete binary tree over the buckets of `syndic_types::proof`, in memory, rebuilt from the
//! stored state at every start.
//!
//! - the root is a function of the set of entries alone: not of the order, number or grouping of the changes;
//! - changes are first worked out beside the tree ([`StateTree::update`]) and then put in
//!   ([`StateTree::install`]), so a write that fails in between leaves nothing to undo;
//! - only the paths of touched buckets are computed; subtrees without entries take no memory;
//! - short values lie in it (`bucket.rs`), so that what a payment reads needs neither the disk nor a cache.
//!
//! Measured costs and the choice of the form: `docs/decisions/0002-state-tree.md`.

mod bucket;
mod builder;

use bucket::Bucket;
pub use bucket::Entry;
pub(crate) use bucket::{Change, Kept, NewValue};
pub(crate) use builder::TreeBuilder;
use std::ops::Range;
use syndic_types::hash::Digest;
use syndic_types::proof::{BUCKET_BITS, bucket_hash, bucket_hashes, bucket_of, node_hash, node_hashes};
use syndic_types::snapshot::SUBTREE_BITS;

/// Nodes and buckets are allocated in pages of this many, the first time one of them differs from empty.
const PAGE: usize = 64;
/// So many buckets or nodes are fetched and hashed together: they fit into the processor's own cache.
const TOGETHER: usize = 128;
/// What the processor fetches at a time, in bytes.
const CACHE_LINE: usize = 64;
/// Of a longer bucket the processor fetches the rest by itself while it is read.
const PREFETCHED_BYTES_MAX: usize = 1024;

/// The nodes of one level of the tree, of which most may be those of an empty tree.
#[derive(Debug, Clone)]
struct Level {
    empty: Digest,
    pages: Vec<Option<Box<[Digest; PAGE]>>>,
}

impl Level {
    fn new(empty: Digest, nodes: usize) -> Self {
        Self { empty, pages: vec![None; nodes.div_ceil(PAGE)] }
    }

    #[inline]
    fn get(&self, index: u32) -> &Digest {
        let (page, place) = page_and_place(index);
        let page = self.pages.get(page).and_then(Option::as_ref);
        page.and_then(|page| page.get(place)).unwrap_or(&self.empty)
    }

    fn set(&mut self, index: u32, digest: Digest) {
        let (page, place) = page_and_place(index);
        let empty = self.empty;
        if let Some(page) = self.pages.get_mut(page) {
            let page = page.get_or_insert_with(|| Box::new([empty; PAGE]));
            if let Some(node) = page.get_mut(place) {
                *node = digest;
            }
        }
    }
}

#[inline]
fn page_and_place(index: u32) -> (usize, usize) {
    let index = index as usize;
    (index / PAGE, index % PAGE)
}

/// The tree.
#[derive(Debug, Clone)]
pub struct StateTree {
    buckets: Vec<Option<Box<[Bucket; PAGE]>>>,
    /// The buckets' hashes first, the root last.
    levels: Vec<Level>,
    entries: u64,
}

/// What changes would make of a tree.
#[derive(Debug)]
pub struct TreeUpdate {
    root: Digest,
    /// The changed buckets, which of their bytes go, and which of `packed` take their place.
    buckets: Vec<(u32, Range<usize>, Range<usize>)>,
    packed: Vec<u8>,
    levels: Vec<Vec<(u32, Digest)>>,
    entries: u64,
}

impl TreeUpdate {
    /// The root after the changes.
    pub const fn root(&self) -> Digest {
        self.root
    }
}

impl Default for StateTree {
    fn default() -> Self {
        Self::new()
    }
}

impl StateTree {
    /// The tree without entries.
    pub fn new() -> Self {
        let mut empty = bucket_hash(&[]);
        let mut levels = Vec::new();
        for height in 0..=BUCKET_BITS {
            levels.push(Level::new(empty, 1usize << (BUCKET_BITS - height)));
            empty = node_hash(&empty, &empty);
        }
        Self { buckets: vec![None; (1usize << BUCKET_BITS).div_ceil(PAGE)], levels, entries: 0 }
    }

    /// The root.
    pub fn root(&self) -> Digest {
        self.levels.last().map_or(Digest::ZERO, |top| *top.get(0))
    }

    /// The roots of the subtrees of which each is a part of a snapshot.
    pub fn subtrees(&self) -> Vec<Digest> {
        let level = self.levels.get((BUCKET_BITS - SUBTREE_BITS) as usize);
        (0..1u32 << SUBTREE_BITS).filter_map(|index| level.map(|level| *level.get(index))).collect()
    }

    /// How many entries there are.
    pub const fn entries(&self) -> u64 {
        self.entries
    }

    /// The digest of the value of a key, if it has one.
    pub fn get(&self, key: &Digest) -> Option<Digest> {
        self.kept(key).map(|kept| kept.digest())
    }

    /// What is kept of the value of a key, if it has one.
    pub(crate) fn kept(&self, key: &Digest) -> Option<Kept<'_>> {
        bucket::find(self.around(key), key)
    }

    /// Has the processor fetch what it takes to read some keys.
    pub(crate) fn prefetch(&self, keys: &[Digest]) {
        self.prefetch_places(keys.iter().map(bucket_of));
        prefetch(keys.iter().map(|key| self.around(key)));
    }

    /// Has the processor fetch where some buckets lie. The less there is between two reads, the more of them wait together.
    fn prefetch_places(&self, indices: impl Iterator<Item = u32>) {
        let buckets: Vec<Option<&Bucket>> = indices.map(|index| self.bucket(index)).collect();
        std::hint::black_box(buckets.iter().flatten().fold(0, |read, bucket| read ^ bucket.packed().len()));
    }

    /// All entries of a key's bucket, and the siblings on the way from it to the root.
    pub fn path(&self, key: &Digest) -> (Vec<Entry>, Vec<Digest>) {
        let bucket = bucket_of(key);
        let below_the_root = self.levels.iter().take(BUCKET_BITS as usize);
        let siblings = (0u32..).zip(below_the_root).map(|(height, level)| *level.get((bucket >> height) ^ 1)).collect();
        (bucket::entries(self.packed(bucket)).map(|(key, kept, _)| (key, kept.digest())).collect(), siblings)
    }

    /// Works out what changes make of the tree: a digest of a value to set, none to remove. Of two changes of
    /// one key the later one counts. No value can be read from a tree that is made so.
    pub fn update(&self, changes: impl IntoIterator<Item = (Digest, Option<Digest>)>) -> TreeUpdate {
        let value = |digest| NewValue { digest, bytes: None };
        self.update_values(changes.into_iter().map(|(key, digest)| Change { key, value: digest.map(value) }))
    }

    /// The same with the values themselves.
    pub(crate) fn update_values<'a>(&self, changes: impl IntoIterator<Item = Change<'a>>) -> TreeUpdate {
        let mut sorted: Vec<Change<'a>> = changes.into_iter().collect();
        // Stable, so that of two changes of a key the later stays behind. Keys sort by bucket first.
        sorted.sort_by_key(|change| change.key);
        let groups = sorted.chunk_by(|left, right| bucket_of(&left.key) == bucket_of(&right.key));
        let groups: Vec<_> = groups.filter_map(|group| Some((bucket_of(&group.first()?.key), group))).collect();
        let mut packed = Vec::with_capacity(sorted.len() * bucket::ENTRY_BYTES_MAX);
        let (mut buckets, mut lowest) = (Vec::with_capacity(groups.len()), Vec::with_capacity(groups.len()));
        let (mut entries, mut after, mut places) = (self.entries, Vec::new(), Vec::new());
        for some in groups.chunks(TOGETHER) {
            self.prefetch_places(some.iter().map(|(index, _)| *index));
            prefetch(some.iter().map(|(index, _)| self.packed(*index)));
            after.clear();
            for &(index, group) in some {
                let (start, first) = (packed.len(), after.len());
                let before = self.packed(index);
                let old = bucket::merge(before, group, &mut packed, &mut after);
                let count = |packed: Option<&[u8]>| bucket::entries(packed.unwrap_or_default()).count() as u64;
                entries =
                    entries.saturating_sub(count(before.get(old.clone()))).saturating_add(count(packed.get(start..)));
                places.push(first..after.len());
                buckets.push((index, old, start..packed.len()));
            }
            let hashes = bucket_hashes(places.drain(..).map(|place| after.get(place).unwrap_or_default()));
            lowest.extend(some.iter().map(|(index, _)| *index).zip(hashes));
        }
        let mut levels = vec![lowest];
        for level in self.levels.iter().take(BUCKET_BITS as usize) {
            let above = levels.last().map(|below| parents(level, below)).unwrap_or_default();
            levels.push(above);
        }
        let root = levels.last().and_then(|top| top.first()).map_or_else(|| self.root(), |(_, root)| *root);
        TreeUpdate { root, buckets, packed, levels, entries }
    }

    /// Puts in an update that was worked out from this tree as it is now.
    pub fn install(&mut self, update: TreeUpdate) {
        for some in update.buckets.chunks(TOGETHER) {
            self.prefetch_places(some.iter().map(|(index, _, _)| *index));
            prefetch(some.iter().map(|(index, old, _)| self.packed(*index).get(old.clone()).unwrap_or_default()));
            for (index, old, new) in some.iter().cloned() {
                self.splice(index, old, update.packed.get(new).unwrap_or_default());
            }
        }
        for (level, changed) in self.levels.iter_mut().zip(update.levels) {
            changed.into_iter().for_each(|(index, digest)| level.set(index, digest));
        }
        self.entries = update.entries;
    }

    fn splice(&mut self, index: u32, old: Range<usize>, new: &[u8]) {
        let (page, place) = page_and_place(index);
        if let Some(page) = self.buckets.get_mut(page) {
            let page = page.get_or_insert_with(|| Box::new(std::array::from_fn(|_| Bucket::default())));
            if let Some(slot) = page.get_mut(place) {
                slot.splice(old, new);
            }
        }
    }

    #[inline]
    fn bucket(&self, index: u32) -> Option<&Bucket> {
        let (page, place) = page_and_place(index);
        self.buckets.get(page)?.as_ref()?.get(place)
    }

    #[inline]
    fn packed(&self, index: u32) -> &[u8] {
        self.bucket(index).map_or(&[], Bucket::packed)
    }

    #[inline]
    fn around(&self, key: &Digest) -> &[u8] {
        self.bucket(bucket_of(key)).map_or(&[], |bucket| bucket.around(key))
    }
}

/// Has the processor fetch some entries. Who reads them learns from each where the next begins, and so waits for memory again and
/// again; these reads do not depend on each other, and wait together.
fn prefetch<'a>(pieces: impl Iterator<Item = &'a [u8]>) {
    let pieces: Vec<&[u8]> = pieces.collect();
    // One byte of each first: finding a page takes longer than reading on in it.
    let mut read = pieces.iter().filter_map(|piece| piece.last()).fold(0, |read, byte| read ^ byte);
    for piece in pieces {
        let mut at = 0;
        while let Some(byte) = piece.get(at).filter(|_| at < PREFETCHED_BYTES_MAX) {
            read ^= byte;
            at += CACHE_LINE;
        }
    }
    std::hint::black_box(read);
}

/// The nodes above changed ones (ascending by index), each computed once; a sibling that did not change is read
/// from the level as it is.
fn parents(level: &Level, changed: &[(u32, Digest)]) -> Vec<(u32, Digest)> {
    let mut pairs = Vec::with_capacity(changed.len());
    pairs.extend(
        changed
            .chunk_by(|left, right| left.0 >> 1 == right.0 >> 1)
            .filter_map(|pair| Some((pair.first()?, pair.get(1)))),
    );
    let mut above = Vec::with_capacity(pairs.len());
    for some in pairs.chunks(TOGETHER) {
        // All siblings before anything else: they lie far apart in memory, and so the processor fetches several at once.
        let siblings: Vec<&Digest> = some.iter().map(|((index, _), _)| level.get(index ^ 1)).collect();
        let siblings: Vec<Digest> = siblings.iter().map(|sibling| **sibling).collect();
        let children = some.iter().zip(siblings).map(|(((index, digest), right), sibling)| match right {
            Some((_, right)) => (*digest, *right),
            None if index & 1 == 0 => (*digest, sibling),
            None => (sibling, *digest),
        });
        above.extend(some.iter().map(|((index, _), _)| index >> 1).zip(node_hashes(&children.collect::<Vec<_>>())));
    }
    above
}

/// The root of a subtree that has exactly these entries; none if one is of another subtree, or there twice.
pub(crate) fn subtree_root(number: usize, mut entries: Vec<Entry>) -> Option<Digest> {
    entries.sort_unstable();
    if !entries.is_sorted_by(|left, right| left.0 < right.0) || entries.iter().any(|(key, _)| subtree_of(key) != number)
    {
        return None;
    }
    let buckets = entries.chunk_by(|left, right| bucket_of(&left.0) == bucket_of(&right.0));
    let mut hashed: Vec<_> =
        buckets.filter_map(|bucket| Some((bucket_of(&bucket.first()?.0), bucket_hash(bucket)))).collect();
    let mut empty = bucket_hash(&[]);
    for _ in SUBTREE_BITS..BUCKET_BITS {
        hashed = parents(&Level::new(empty, 0), &hashed);
        empty = node_hash(&empty, &empty);
    }
    Some(hashed.first().map_or(empty, |(_, root)| *root))
}

/// The subtree of a key digest.
pub(crate) fn subtree_of(key: &Digest) -> usize {
    (bucket_of(key) >> (BUCKET_BITS - SUBTREE_BITS)) as usize
}

#[cfg(test)]
mod tests;
